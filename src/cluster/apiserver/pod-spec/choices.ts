// Values and ports as fields of several kinds take them.

import { isValidPortName, isValidPortNumber } from '../../api/formats/name-formats.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import { isBlank } from '../kinds/shared/object-meta.ts'

export const PROTOCOLS: readonly string[] = ['SCTP', 'TCP', 'UDP']
export const TAINT_EFFECTS: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute']

export function oneOf(
  value: string | undefined,
  supported: readonly string[],
  path: FieldPath,
): FieldError[] {
  if (isBlank(value)) return [required(path)]
  return supported.includes(value) ? [] : [notSupported(path, value, supported)]
}

export function portNumber(port: number, path: FieldPath): FieldError[] {
  return isValidPortNumber(port).map((message) => invalid(path, port, message))
}

/** A port by number or by the name of a container port. */
export function validatePortReference(port: number | string | undefined, path: FieldPath): FieldError[] {
  if (typeof port === 'string') return isValidPortName(port).map((message) => invalid(path, port, message))
  return portNumber(port ?? 0, path)
}
