// Selects the certificate that an Ingress or Gateway presents, and validates it as a client would. As in
// ingress-nginx, a host without a usable certificate gets a self-signed default. Intermediate CAs and
// revocation are not modeled.
import { decodeBase64 } from '../../../linux/encodings/base64.ts'
import type { Certificate } from '../../../linux/encodings/x509.ts'
import { derivePublicKey, getAttributeValues, parseCertificate } from '../../../linux/encodings/x509.ts'
import type {
  CertificateErrorReason,
  NetworkRequest,
  NetworkResponse,
} from '../../../linux/sockets/requests.ts'
import type { Ingress } from '../../api/groups/networking.ts'
import type { Secret } from '../../api/objects.ts'
import { matchesHost, requestHostOf } from './ingress.ts'

/** Returns the keys of the Secrets that the Ingresses name for the request's host. */
export const listIngressSecrets = (
  ingresses: readonly Ingress[],
  request: NetworkRequest,
): readonly string[] =>
  ingresses.flatMap(({ metadata, spec }) =>
    (spec.tls ?? [])
      .filter(({ hosts = [] }) => hosts.some((pattern) => matchesHost(pattern, requestHostOf(request))))
      .map(({ secretName }) => `${metadata.namespace}/${secretName}`),
  )

/**
 * Returns a failed response, with the reason in `distrust`, if the client rejects the first usable certificate
 * in `secrets`. Returns null if the request can proceed.
 */
export function verifyServerCertificate(
  secrets: readonly (Secret | undefined)[],
  request: NetworkRequest,
  now: number,
): NetworkResponse | null {
  const trustedCaBundle = request.tls?.trusted
  if (trustedCaBundle === undefined) return null
  const host = requestHostOf(request)
  const [serverCertificate] = secrets.flatMap((secret) => loadCertificate(secret) ?? [])
  const validationError =
    serverCertificate === undefined
      ? 'self-signed'
      : validateCertificate(serverCertificate, host, trustedCaBundle, now)
  return validationError === null
    ? null
    : { kind: 'refused', address: request.host, distrust: validationError }
}

/** Returns the Secret's certificate, or undefined if it is missing or doesn't match the private key. */
function loadCertificate(secret: Secret | undefined): Certificate | undefined {
  const read = (name: string): string => decodeBase64(secret?.data?.[name] ?? '') ?? ''
  const certificate = parseCertificate(read('tls.crt'))
  return String(certificate?.publicKey) === String(derivePublicKey(read('tls.key'))) ? certificate : undefined
}

const PEM_FOOTER = '-----END CERTIFICATE-----'

/**
 * Returns the reason why the certificate is invalid (`other-name` for a hostname mismatch), or null. A CA
 * certificate is self-signed, so it has the same `signedBy` as the certificates that it issued.
 */
function validateCertificate(
  serverCertificate: Certificate,
  host: string,
  trustedCaBundle: string,
  now: number,
): CertificateErrorReason | null {
  const { subject, issuer, signedBy, notBefore, notAfter, extensions } = serverCertificate
  const isTrusted = trustedCaBundle
    .split(PEM_FOOTER)
    .some((pem) => parseCertificate(pem + PEM_FOOTER)?.signedBy === signedBy)
  if (!isTrusted) return String(issuer) === String(subject) ? 'self-signed' : 'unknown-authority'
  if (now < notBefore) return 'not-yet-valid'
  if (now > notAfter) return 'expired'
  const altNames = (extensions?.altNames ?? []).map((name) => name.replace(/^(?:DNS|IP Address):/, ''))
  const names = altNames.length > 0 ? altNames : getAttributeValues(subject, 'CN')
  return names.some((name) => matchesHost(name, host)) ? null : 'other-name'
}
