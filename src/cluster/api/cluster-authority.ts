// The certificate authority of the cluster: it vouches for the apiserver's certificate and for those of its clients.
import { bytesOfText } from '../../linux/encodings/byte-text.ts'
import type { CertificateRequest, Name } from '../../linux/encodings/x509.ts'
import { certificateText, publicKeyOf, signatureOf, toPem } from '../../linux/encodings/x509.ts'

const NAME: Name = [['CN', 'kubernetes']]
/** The private key of the cluster's certificate authority. */
export const CLUSTER_KEY = toPem('PRIVATE KEY', [
  ...bytesOfText('The simulated key of the cluster. '.repeat(36)),
])
const YEAR_MICROS = 365 * 86_400_000_000

/** The signature that the apiserver trusts. */
export const CLUSTER_SIGNATURE = signatureOf(CLUSTER_KEY)

interface Terms {
  /** In hexadecimal digits. */
  readonly serial: string
  /** In virtual microseconds. */
  readonly notBefore: number
  readonly notAfter: number
}

export const issue = ({ subject, publicKey }: CertificateRequest, terms: Terms): string =>
  certificateText({ ...terms, subject, publicKey, issuer: NAME, signedBy: CLUSTER_SIGNATURE })

/** The authority's own certificate, as in Pods and kubeconfig files. */
export const CLUSTER_CERTIFICATE = issue(
  { subject: NAME, publicKey: publicKeyOf(CLUSTER_KEY) },
  { serial: '01', notBefore: 0, notAfter: 10 * YEAR_MICROS },
)
