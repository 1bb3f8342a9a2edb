// Chooses the certificate that an ingress controller shows, and validates it as the client does. Models the choice of
// ingress-nginx, which shows a self-signed certificate of its own where a host has no usable one. Leaves out intermediate
// authorities and revocation.
import { decodeBase64 } from '../../../linux/encodings/base64.ts'
import type { Certificate } from '../../../linux/encodings/x509.ts'
import { attributesOf, parseCertificate, publicKeyOf } from '../../../linux/encodings/x509.ts'
import type { Distrust, NetworkAnswer, NetworkRequest } from '../../../linux/sockets/requests.ts'
import type { Secret } from '../../api/objects.ts'
import type { Ingress } from '../../apiserver/kinds/index.ts'
import { fitsHost, hostOf } from './ingress.ts'

/** Null: the client goes on with its request. */
export function refusedCertificate(
  ingresses: readonly Ingress[],
  request: NetworkRequest,
  secretAt: (key: string) => Secret | undefined,
  now: number,
): NetworkAnswer | null {
  const trusted = request.tls?.trusted
  if (trusted === undefined) return null
  const host = hostOf(request)
  const [shown] = ingresses.flatMap(({ metadata, spec }) =>
    (spec.tls ?? [])
      .filter(({ hosts = [] }) => hosts.some((one) => fitsHost(one, host)))
      .flatMap(({ secretName }) => certificateIn(secretAt(`${metadata.namespace}/${secretName}`)) ?? []),
  )
  const distrust = shown === undefined ? 'self-signed' : distrustOf(shown, host, trusted, now)
  return distrust === null ? null : { kind: 'refused', address: request.host, distrust }
}

/** Undefined: the Secret has none, or has the key of another one. */
function certificateIn(secret: Secret | undefined): Certificate | undefined {
  const read = (name: string): string => decodeBase64(secret?.data?.[name] ?? '') ?? ''
  const certificate = parseCertificate(read('tls.crt'))
  return String(certificate?.publicKey) === String(publicKeyOf(read('tls.key'))) ? certificate : undefined
}

const END = '-----END CERTIFICATE-----'

/** An authority's own signature is on its certificate, so both signatures can be compared. */
function distrustOf(shown: Certificate, host: string, trusted: string, now: number): Distrust | null {
  const { subject, issuer, signedBy, notBefore, notAfter, more } = shown
  if (!trusted.split(END).some((pem) => parseCertificate(pem + END)?.signedBy === signedBy))
    return String(issuer) === String(subject) ? 'self-signed' : 'unknown-authority'
  if (now < notBefore) return 'not-yet-valid'
  if (now > notAfter) return 'expired'
  const others = (more?.names ?? []).map((name) => name.replace(/^(?:DNS|IP Address):/, ''))
  const names = others.length > 0 ? others : attributesOf(subject, 'CN')
  return names.some((name) => fitsHost(name, host)) ? null : 'other-name'
}
