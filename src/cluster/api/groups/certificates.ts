// The `certificates.k8s.io` API group: CertificateSigningRequests.

import type * as certificatesV1 from 'kubernetes-types/certificates/v1'
import { decodeBase64 } from '../../../linux/encodings/base64.ts'
import type { CertificateRequest } from '../../../linux/encodings/x509.ts'
import { parseCertificateRequest } from '../../../linux/encodings/x509.ts'
import { findCondition, isConditionTrue } from '../conditions.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'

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

/** Formats the CONDITION column of `kubectl get`, such as `Approved,Issued`. */
export function formatCsrCondition({ conditions, certificate = '' }: Partial<CsrStatus>): string {
  const decision = ['Denied', 'Approved'].find((type) => isConditionTrue(conditions, type)) ?? 'Pending'
  const isFailed = findCondition(conditions, 'Failed') !== undefined
  return `${decision}${isFailed ? ',Failed' : ''}${certificate === '' ? '' : ',Issued'}`
}
