// CertificateSigningRequest: a client requests a certificate, an approver approves it, and a signer issues
// it. Models kubernetes/pkg/registry/certificates/certificates and its printer.
import type * as certificatesV1 from 'kubernetes-types/certificates/v1'
import { decodeBase64 } from '../../../../linux/encodings/base64.ts'
import type { CertificateRequest } from '../../../../linux/encodings/x509.ts'
import { parseCertificateRequest } from '../../../../linux/encodings/x509.ts'
import { shallowMerge } from '../../../../simulator/json.ts'
import { findCondition, isConditionTrue } from '../../../api/conditions.ts'
import { formatAge } from '../../../api/formats/duration.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'
import { validateRbacName } from '../shared/rbac.ts'

export type CsrStatus = Immutable<certificatesV1.CertificateSigningRequestStatus>
export interface CertificateSigningRequest
  extends StoredObject<'certificates.k8s.io/v1', 'CertificateSigningRequest', ObjectMeta> {
  readonly spec: Immutable<certificatesV1.CertificateSigningRequestSpec>
  readonly status: CsrStatus
}

export const CERTIFICATE_SIGNING_REQUESTS = resourceRef<CertificateSigningRequest>(
  'certificates.k8s.io',
  'certificatesigningrequests',
  'CertificateSigningRequest',
  false,
)

/** Decodes `spec.request`. Returns undefined if it is malformed. */
export const decodeCertificateRequest = ({
  spec,
}: CertificateSigningRequest): CertificateRequest | undefined =>
  parseCertificateRequest(decodeBase64(spec.request ?? '') ?? '')

/** The signer of client certificates for authenticating to the apiserver. */
export const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client'

export const APPROVAL_CONDITIONS = ['Approved', 'Denied']

export const certificateSigningRequestKind = defineKind(CERTIFICATE_SIGNING_REQUESTS, {
  shortNames: ['csr'],
  subresources: ['status', 'approval'],
  nameRule: validateRbacName,
  selectableFields: { 'spec.signerName': ({ spec }) => spec.signerName },
  columns: [
    NAME_COLUMN,
    AGE_COLUMN,
    textColumn('SignerName'),
    textColumn('Requestor'),
    textColumn('RequestedDuration'),
    textColumn('Condition'),
  ],
  applyDefaults: (csr) =>
    csr.spec === undefined ? shallowMerge(csr, { spec: { request: '', signerName: '' } }) : csr,
  prepareForCreate: (csr) => shallowMerge(csr, { status: {} }),
  setRequester: (csr, { name, groups }) =>
    shallowMerge(csr, { spec: shallowMerge(csr.spec, { username: name, groups }) }),
  prepareForUpdate: (csr, { spec, status }) => shallowMerge(csr, { spec, status }),
  prepareForStatusUpdate: (csr, { spec, status }) =>
    shallowMerge(csr, {
      spec,
      status: preserveApprovalConditions(csr.status ?? {}, status),
    }),
  hasLazyValidation: true,
  row: (csr, now) => [
    csr.metadata.name,
    ageOf(csr, now),
    orNone(csr.spec.signerName),
    csr.spec.username ?? '',
    formatRequestedDuration(csr.spec.expirationSeconds),
    formatCsrCondition(csr.status),
  ],
})

const formatRequestedDuration = (seconds: number | undefined): string =>
  seconds === undefined ? '<none>' : formatAge(seconds * 1_000_000)

/** Formats the CONDITION column of `kubectl get`, such as `Approved,Issued`. */
export function formatCsrCondition({ conditions, certificate = '' }: Partial<CsrStatus>): string {
  const decision = ['Denied', 'Approved'].find((type) => isConditionTrue(conditions, type)) ?? 'Pending'
  const isFailed = findCondition(conditions, 'Failed') !== undefined
  return `${decision}${isFailed ? ',Failed' : ''}${certificate === '' ? '' : ',Issued'}`
}

/** Returns the updated status with its Approved and Denied conditions replaced by the old ones. */
function preserveApprovalConditions(
  { conditions = [], ...otherFields }: CsrStatus,
  { conditions: old = [] }: CsrStatus,
): CsrStatus {
  const isApprovalCondition = ({ type }: { readonly type: string }): boolean =>
    APPROVAL_CONDITIONS.includes(type)
  const merged = [
    ...old.filter(isApprovalCondition),
    ...conditions.filter((condition) => !isApprovalCondition(condition)),
  ]
  return merged.length === 0 ? otherFields : { ...otherFields, conditions: merged }
}
