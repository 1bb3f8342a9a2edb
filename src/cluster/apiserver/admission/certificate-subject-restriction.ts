// Rejects client CertificateSigningRequests for the `system:masters` group. Models
// plugin/pkg/admission/certificates/subjectrestriction.
import { getAttributeValues } from '../../../linux/encodings/x509.ts'
import type { CertificateSigningRequest } from '../../api/groups/certificates.ts'
import { CLIENT_SIGNER, decodeCertificateRequest } from '../../api/groups/certificates.ts'
import { MASTERS_GROUP } from '../authentication/users.ts'
import type { AdmissionPlugin } from './shared/plugin.ts'
import { admissionForbidden } from './shared/plugin.ts'

export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  handles: ({ resource, operation }) =>
    resource === 'certificatesigningrequests.certificates.k8s.io' && operation === 'CREATE',
  validate(request) {
    const csr = request.object as CertificateSigningRequest
    const groups = getAttributeValues(decodeCertificateRequest(csr)?.subject ?? [], 'O')
    if (csr.spec.signerName !== CLIENT_SIGNER || !groups.includes(MASTERS_GROUP)) return null
    return admissionForbidden(request, [
      `use of ${CLIENT_SIGNER} signer with ${MASTERS_GROUP} group is not allowed`,
    ])
  },
}
