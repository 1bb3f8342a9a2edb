// Validates the addresses of Endpoints and EndpointSlices, and a Service's external IPs.

import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { invalid } from '../../../api/schema/field-errors.ts'
import { validateIP } from '../../pod-spec/dns-validation.ts'

const SPECIAL_IP_RANGES: readonly (readonly [RegExp, string])[] = [
  [/^127\.|^::1$/, 'may not be in the loopback range (127.0.0.0/8, ::1/128)'],
  [/^169\.254\.|^fe[89ab].:/i, 'may not be in the link-local range (169.254.0.0/16, fe80::/10)'],
  [/^224\.0\.0\.|^ff02:/i, 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)'],
]

/**
 * Validates an IP address that other hosts must be able to reach, so it cannot be unspecified, loopback or
 * link-local.
 */
export function validateEndpointIP(address: string, path: FieldPath): FieldError[] {
  const errors = validateIP(address, path)
  if (errors.length > 0) return errors
  if (address === '0.0.0.0' || address === '::')
    return [invalid(path, address, `may not be unspecified (${address})`)]
  return SPECIAL_IP_RANGES.flatMap(([range, detail]) =>
    range.test(address) ? [invalid(path, address, detail)] : [],
  )
}
