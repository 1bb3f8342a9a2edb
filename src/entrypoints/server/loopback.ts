// Restricts a loopback server to local programs and the pages that it serves. Any website can make a browser
// send requests to 127.0.0.1, so the Origin and Sec-Fetch-Site headers are checked to block cross-origin
// requests, and the Host header to block DNS rebinding.
import type { IncomingMessage } from 'node:http'
import { TLSSocket } from 'node:tls'

const LOOPBACK_NAMES = ['127.0.0.1', 'localhost']

/**
 * `none` means that the user or a local program opened the URL. A browser sends no Origin with an image, a frame or
 * a link, and it counts other ports of this computer as `same-site`.
 */
const ALLOWED_SITES = ['same-origin', 'none']

/** Returns the reason for rejecting a request, or null if it is allowed. */
export function getRejectionReason({ headers, socket }: IncomingMessage): string | null {
  // TLS clients authenticate with credentials, which websites don't have.
  if (socket instanceof TLSSocket) return null
  const port = socket.localPort
  const allowedHosts = LOOPBACK_NAMES.map((name) => `${name}:${port}`)
  const { host = '', origin, 'sec-fetch-site': site = 'none' } = headers
  if (!allowedHosts.includes(host.toLowerCase()))
    return `invalid Host header ${JSON.stringify(host)}: expected ${allowedHosts[0]}`
  if (!ALLOWED_SITES.includes(site))
    return 'requests from other sites are not allowed: paste this URL into the address bar instead'
  if (
    origin === undefined ||
    allowedHosts.some((allowedHost) => origin.toLowerCase() === `http://${allowedHost}`)
  )
    return null
  return `origin ${JSON.stringify(origin)} is not allowed`
}
