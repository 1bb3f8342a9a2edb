// Validates CertificateSigningRequests. Models kubernetes/pkg/apis/certificates/validation.

import { decodeBase64 } from '../../../../linux/encodings/base64.ts'
import { parseCertificate } from '../../../../linux/encodings/x509.ts'
import { findCondition } from '../../../api/conditions.ts'
import { isDNS1123Label, isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { CertificateSigningRequest, CsrStatus } from '../../../api/groups/certificates.ts'
import { decodeCertificateRequest } from '../../../api/groups/certificates.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC, STATUS } from '../../strategy/kind-definition.ts'
import { APPROVAL_CONDITIONS } from './definition.ts'

const LEGACY_SIGNER = 'kubernetes.io/legacy-unknown'

export const certificateSigningRequestValidation: Partial<KindValidation<CertificateSigningRequest>> = {
  validate: validateRequest,
  validateStatusUpdate: ({ status }, { status: old }) => [
    ...validateConditions(status, old),
    ...validateCertificate(status, old),
  ],
}

const USAGES = [
  'any',
  'cert sign',
  'client auth',
  'code signing',
  'content commitment',
  'crl sign',
  'data encipherment',
  'decipher only',
  'digital signature',
  'email protection',
  'encipher only',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'key agreement',
  'key encipherment',
  'microsoft sgc',
  'netscape sgc',
  'ocsp signing',
  's/mime',
  'server auth',
  'signing',
  'timestamping',
]
const MIN_EXPIRATION_SECONDS = 600

function validateRequest(csr: CertificateSigningRequest): FieldError[] {
  const { request: encodedRequest = '', usages = [], signerName = '', expirationSeconds: seconds } = csr.spec
  const errors: FieldError[] = []
  if (decodeCertificateRequest(csr) === undefined)
    errors.push(invalid(SPEC.child('request'), encodedRequest, 'PEM block type must be CERTIFICATE REQUEST'))
  if (usages.length === 0) errors.push(required(SPEC.child('usages')))
  for (const [index, usage] of usages.entries()) {
    const path = SPEC.child('usages').index(index)
    if (!USAGES.includes(usage)) errors.push(notSupported(path, usage, USAGES))
    if (usages.indexOf(usage) < index) errors.push(duplicate(path, usage))
  }
  addErrors(errors, validateSigner(signerName))
  if (seconds !== undefined && seconds < MIN_EXPIRATION_SECONDS) {
    const detail = 'may not specify a duration less than 600 seconds (10 minutes)'
    errors.push(invalid(SPEC.child('expirationSeconds'), seconds, detail))
  }
  return errors
}

function validateSigner(name: string): FieldError[] {
  const path = SPEC.child('signerName')
  if (name === '') return [required(path)]
  if (name === LEGACY_SIGNER)
    return [invalid(path, name, 'the legacy signerName is not allowed via this API version')]
  const [domain = '', signer, extraSegment] = name.split('/')
  if (signer === undefined || extraSegment !== undefined) {
    const detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'"
    return [invalid(path, name, detail)]
  }
  const errors = validateDnsLabels(domain, isDNS1123Label)
  if (!domain.includes('.'))
    errors.push(invalid(path, domain, 'should be a domain with at least two segments separated by dots'))
  return [...errors, ...validateDnsLabels(signer, isDNS1123Subdomain)]
}

function validateDnsLabels(segment: string, rule: (label: string) => readonly string[]): FieldError[] {
  const invalidLabel = segment.split('.').find((label) => rule(label).length > 0)
  if (invalidLabel === undefined) return []
  const detail = `validating label ${JSON.stringify(invalidLabel)}: `
  return rule(invalidLabel).map((message) => invalid(SPEC.child('signerName'), segment, detail + message))
}

function validateConditions({ conditions = [] }: CsrStatus, { conditions: old }: CsrStatus): FieldError[] {
  const path = STATUS.child('conditions')
  const errors: FieldError[] = []
  for (const [index, { type, status }] of conditions.entries()) {
    const isFinal = [...APPROVAL_CONDITIONS, 'Failed'].includes(type)
    const supported = isFinal ? ['True'] : ['False', 'True', 'Unknown']
    if (!supported.includes(status))
      errors.push(notSupported(path.index(index).child('status'), status, supported))
    if (conditions.findIndex((other) => other.type === type) < index)
      errors.push(duplicate(path.index(index).child('type'), type))
  }
  if (APPROVAL_CONDITIONS.every((type) => findCondition(conditions, type) !== undefined))
    errors.push(invalid(path, 'Denied', 'Approved and Denied conditions are mutually exclusive'))
  for (const type of [...APPROVAL_CONDITIONS, 'Failed'])
    if (findCondition(old, type) !== undefined && findCondition(conditions, type) === undefined)
      errors.push(forbidden(path, `updates may not remove a condition of type "${type}"`))
  return errors
}

function validateCertificate(
  { certificate = '' }: CsrStatus,
  { certificate: old = '' }: CsrStatus,
): FieldError[] {
  const path = STATUS.child('certificate')
  if (certificate === old) return []
  if (old !== '') return [forbidden(path, 'updates may not modify existing certificate content')]
  const isCertificate = parseCertificate(decodeBase64(certificate) ?? '') !== undefined
  const detail = 'must contain at least one CERTIFICATE PEM block'
  return isCertificate ? [] : [invalid(path, '<certificate data>', detail)]
}
