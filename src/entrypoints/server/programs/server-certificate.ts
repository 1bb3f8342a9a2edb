// Validates a server certificate in the same order and with the same messages as Go's crypto/x509: validity
// period, hostname, then chain.
import type { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import type { TLSSocket } from 'node:tls'

/** Returns an error message, or null if the certificate is valid. */
export function validateServerCertificate(socket: TLSSocket, host: string): string | null {
  const certificate = socket.getPeerX509Certificate()
  if (certificate === undefined) return 'certificate signed by unknown authority'
  return (
    validateDates(certificate) ??
    validateHostname(certificate, host) ??
    (socket.authorized ? null : describeChainError(socket))
  )
}

/** `authorizationError` is an error code at runtime, although Node.js types it as `Error`. */
const describeChainError = ({ authorizationError }: TLSSocket): string =>
  String(authorizationError) === 'INVALID_PURPOSE'
    ? 'certificate specifies an incompatible key usage'
    : 'certificate signed by unknown authority'

const formatRfc3339 = (time: number): string => `${new Date(time).toISOString().slice(0, 19)}Z`

function validateDates({ validFrom, validTo }: X509Certificate): string | null {
  const [now, from, to] = [Date.now(), Date.parse(validFrom), Date.parse(validTo)]
  const prefix = `certificate has expired or is not yet valid: current time ${formatRfc3339(now)}`
  if (now < from) return `${prefix} is before ${formatRfc3339(from)}`
  if (now > to) return `${prefix} is after ${formatRfc3339(to)}`
  return null
}

function validateHostname(certificate: X509Certificate, host: string): string | null {
  const { subjectAltName = '' } = certificate
  const listSans = (prefix: string): readonly string[] =>
    subjectAltName
      .split(', ')
      .flatMap((entry) => (entry.startsWith(prefix) ? [entry.slice(prefix.length)] : []))
  const [names, addresses] = [listSans('DNS:'), listSans('IP Address:')]
  if (isIP(host) !== 0) {
    if (certificate.checkIP(host) !== undefined) return null
    return addresses.length === 0
      ? `cannot validate certificate for ${host} because it doesn't contain any IP SANs`
      : `certificate is valid for ${addresses.join(', ')}, not ${host}`
  }
  if (certificate.checkHost(host, { subject: 'never' }) !== undefined) return null
  if (subjectAltName === '' && certificate.checkHost(host) !== undefined)
    return 'certificate relies on legacy Common Name field, use SANs instead'
  return names.length === 0
    ? `certificate is not valid for any names, but wanted to match ${host}`
    : `certificate is valid for ${names.join(', ')}, not ${host}`
}
