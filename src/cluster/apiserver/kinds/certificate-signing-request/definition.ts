// CertificateSigningRequest: a client requests a certificate, an approver approves it, and a signer issues
// it. Models kubernetes/pkg/registry/certificates/certificates and its printer.
import { shallowMerge } from '../../../../simulator/json.ts'
import { formatAge } from '../../../api/formats/duration.ts'
import type { CsrStatus } from '../../../api/groups/certificates.ts'
import { CERTIFICATE_SIGNING_REQUESTS, formatCsrCondition } from '../../../api/groups/certificates.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'
import { validateRbacName } from '../shared/rbac.ts'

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
