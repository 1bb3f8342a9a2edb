// `curl` sends requests and prints the responses in the real program's format. It accepts every option that
// the exercises use.
import { seconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import { joinPath } from '../../files/files.ts'
import type { CertificateErrorReason, NetworkRequest, NetworkResponse } from '../../sockets/requests.ts'
import { withResolvedAddress } from '../../sockets/requests.ts'
import type { Options } from '../options.ts'
import { parseOptions } from '../options.ts'
import type { LongProgram, Run } from '../program.ts'
import { request, sleep, step } from '../system.ts'
import type { ParsedUrl } from './web-requests.ts'
import {
  buildHeaders,
  CONNECT_TIMEOUT_SECONDS,
  fail,
  followRedirects,
  parseUrl,
  reasonPhraseOf,
  saveBody,
} from './web-requests.ts'

/** The real curl's short options, in getopt syntax. */
const SHORT_OPTIONS = '012346aA:b:Bc:C:d:D:e:E:fF:gGhH:iIjJkK:lLm:MnNo:OpP:qQ:r:RsSt:T:u:U:vVw:x:X:y:Y:z:Z#'
const TLS_VERSIONS = ['tlsv1.0', 'tlsv1.1', 'tlsv1.2', 'tlsv1.3']

/** Long options that aren't mapped to a letter. Most are accepted but ignored. */
const VALUE_OPTIONS = [
  'connect-timeout data-urlencode json oauth2-bearer resolve retry retry-delay tls-max url',
  'cacert capath cert cert-type ciphers config connect-to continue-at cookie-jar crlfile dump-header form form-string interface key',
  'key-type keepalive-time limit-rate local-port max-filesize max-redirs noproxy output-dir pass proto proxy proxy-user range referer',
  'retry-max-time speed-limit speed-time stderr tls13-ciphers trace trace-ascii unix-socket upload-file dns-servers',
].flatMap((names) => names.split(' '))
const BOOLEAN_OPTIONS = [
  'retry-all-errors retry-connrefused',
  'anyauth basic compressed create-dirs digest globoff http0.9 http1.0 http1.1 http2 http3 ipv4 ipv6 netrc no-buffer no-keepalive parallel',
  'path-as-is post301 post302 progress-bar remote-header-name remote-time sslv3 ssl-reqd styled-output tcp-nodelay trace-time',
].flatMap((names) => names.split(' '))

const LONG_OPTIONS = {
  silent: 's',
  'show-error': 'S',
  output: 'o',
  'remote-name': 'O',
  head: 'I',
  verbose: 'v',
  location: 'L',
  insecure: 'k',
  request: 'X',
  data: 'd',
  header: 'H',
  'write-out': 'w',
  'max-time': 'm',
  fail: 'f',
  include: 'i',
  'data-raw': 'd',
  'data-binary': 'd',
  'data-ascii': 'd',
  user: 'u',
  'user-agent': 'A',
  'fail-with-body': 'f',
  'no-progress-meter': 's',
  get: 'G',
  cookie: 'b',
  tlsv1: 'tlsv1.0',
  ...Object.fromEntries([...BOOLEAN_OPTIONS, ...TLS_VERSIONS].map((name) => [name, name])),
  ...Object.fromEntries(VALUE_OPTIONS.map((name) => [name, `${name}:`])),
}

/** Whether `--retry` considers the failure transient. */
const isRetryable = (response: NetworkResponse, retryConnRefused: boolean): boolean =>
  response.kind === 'answered'
    ? [408, 429, 500, 502, 503, 504].includes(response.status)
    : response.kind === 'timed-out' || (response.kind === 'refused' && retryConnRefused)

const DEFAULT_MAX_REDIRECTS = 50
/** Bounds `--max-redirs`, including -1, with which the real curl follows a loop forever. */
const REDIRECT_LIMIT = 1_000

function getMaxRedirects(options: Options): number {
  if (!options.has('L')) return 0
  const count = Number(options.get('max-redirs') ?? DEFAULT_MAX_REDIRECTS)
  return count >= 0 ? Math.min(count, REDIRECT_LIMIT) : REDIRECT_LIMIT
}

export const curl: LongProgram = function* (run) {
  const options = parseOptions(run.args, SHORT_OPTIONS, LONG_OPTIONS)
  const urls = [...options.operands, ...options.all('url')]
  if (urls.length === 0) return yield* fail(run, "try 'curl --help' for more information", 2)
  let exitCode = 0
  const pool: ConnectionPool = { connections: new Map(), pendingUrls: urls.map(parseUrl) }
  for (const url of urls) {
    pool.pendingUrls.shift()
    exitCode = yield* fetchWithCurl(run, options, url, pool)
  }
  return exitCode
}

/** The open connections of one invocation by `host:port`, and the URLs that remain to be fetched. */
interface ConnectionPool {
  readonly connections: Map<string, { readonly address: string; readonly localPort: number }>
  readonly pendingUrls: (ParsedUrl | null)[]
}

/**
 * Sends a request, reusing an open connection if there is one. The connection stays open if a pending URL has
 * the same host and port, unless the request has `Connection: close`.
 */
function* sendPooled(
  { connections, pendingUrls }: ConnectionPool,
  { host, port }: ParsedUrl,
  baseRequest: NetworkRequest,
): Task<NetworkResponse> {
  const key = `${host}:${port}`
  const connection = connections.get(key)
  connections.delete(key)
  const willReuse = pendingUrls.some((url) => url?.host === host && url.port === port)
  const requestsClose = baseRequest.headers?.connection?.toLowerCase() === 'close'
  const outgoingRequest: NetworkRequest =
    willReuse && !requestsClose ? { ...baseRequest, keepsAlive: true } : baseRequest
  let response =
    connection &&
    (yield* request({
      ...withResolvedAddress(connection.address, outgoingRequest),
      localPort: connection.localPort,
    }))
  // If the server has closed the connection meanwhile, curl opens a new one.
  if (response === undefined || response.kind === 'refused') response = yield* request(outgoingRequest)
  if (response.kind === 'answered' && response.localPort !== undefined)
    connections.set(key, { address: response.address, localPort: response.localPort })
  return response
}

/**
 * Applies `--resolve shop.com:80:172.18.0.12`, which connects to the given IP address but keeps the hostname
 * in the request.
 */
function applyResolveOverrides(baseRequest: NetworkRequest, overrides: readonly string[]): NetworkRequest {
  const prefix = `${baseRequest.host}:${baseRequest.port}:`
  const address = overrides.find((entry) => entry.startsWith(prefix))?.slice(prefix.length)
  return address === undefined ? baseRequest : withResolvedAddress(address, baseRequest)
}

/** Builds the request body and its content type. */
function buildBody(options: Options): {
  readonly body: string
  readonly type?: string
} {
  const json = options.all('json')
  if (json.length > 0) return { body: json.join(''), type: 'application/json' }
  const encodedFields = options.all('data-urlencode').map((text) => {
    const [, name = '', value = text] = /^([^=]*=)([\s\S]*)$/.exec(text) ?? []
    return name + encodeURIComponent(value)
  })
  const body = [...options.all('d'), ...encodedFields].join('&')
  return body === '' ? { body } : { body, type: 'application/x-www-form-urlencoded' }
}

/** The versions of TLS that the options allow. */
function getTlsRange(options: Options): { readonly from: number; readonly to: number } {
  // An option's index in `TLS_VERSIONS` is its minor version.
  const minIndex = TLS_VERSIONS.findLastIndex((version) => options.has(version))
  const from = minIndex < 0 ? 1.2 : 1 + minIndex / 10
  const to = Number(options.get('tls-max')) || 1.3
  return { from, to }
}

/** The system's trusted CA certificates. */
const CA_BUNDLE_PATH = '/etc/ssl/certs/ca-certificates.crt'

function* readCaBundle({ directory }: Run, options: Options): Task<string> {
  const file = yield* step(({ files }) =>
    files.find(joinPath(directory, options.get('cacert') ?? CA_BUNDLE_PATH)),
  )
  return file?.kind === 'file' ? file.text : ''
}

const CERTIFICATE_ERRORS: Readonly<Record<CertificateErrorReason, (host: string) => string>> = {
  'self-signed': () => 'SSL certificate problem: self-signed certificate',
  'unknown-authority': () => 'SSL certificate problem: unable to get local issuer certificate',
  expired: () => 'SSL certificate problem: certificate has expired',
  'not-yet-valid': () => 'SSL certificate problem: certificate is not yet valid',
  'other-name': (host) => `SSL: no alternative certificate subject name matches target hostname '${host}'`,
}

function* fetchWithCurl(run: Run, options: Options, url: string, pool: ConnectionPool): Task<number> {
  const parsedUrl = parseUrl(url)
  if (parsedUrl === null) return yield* fail(run, '(3) URL rejected: No host part in the URL', 3)
  const { body, type } = buildBody(options)
  const isQuery = options.has('G') && body !== ''
  const defaultMethod = body === '' || isQuery ? 'GET' : 'POST'
  const method = options.get('X') ?? (options.has('I') ? 'HEAD' : defaultMethod)
  const timeoutSeconds = Number(options.get('connect-timeout') ?? options.get('m') ?? CONNECT_TIMEOUT_SECONDS)
  const startedAt = yield* step((system) => system.now)
  const headers = {
    ...buildHeaders(options.all('H'), options.get('A') ?? 'curl/8.14.1'),
    ...(options.has('b') ? { cookie: options.get('b') ?? '' } : {}),
    ...(options.has('oauth2-bearer') ? { authorization: `Bearer ${options.get('oauth2-bearer')}` } : {}),
  }
  const caBundleField = options.has('k') ? {} : { trusted: yield* readCaBundle(run, options) }
  const buildRequest = ({ host, port, path, isSecure }: ParsedUrl): NetworkRequest => ({
    host,
    port,
    method,
    timeoutSeconds,
    protocol: 'http',
    path: isQuery ? `${path}${path.includes('?') ? '&' : '?'}${body}` : path,
    headers: type === undefined || isQuery ? headers : { 'content-type': type, ...headers },
    ...(body === '' || isQuery ? {} : { body }),
    ...(isSecure ? { tls: { ...getTlsRange(options), ...caBundleField } } : {}),
  })
  const send = (target: ParsedUrl): Task<NetworkResponse> =>
    sendPooled(pool, target, applyResolveOverrides(buildRequest(target), options.all('resolve')))
  const retryConnRefused = options.has('retry-connrefused') || options.has('retry-all-errors')
  const maxRedirects = getMaxRedirects(options)
  let chain = yield* followRedirects(parsedUrl, maxRedirects, send)
  for (
    let remainingRetries = Number(options.get('retry') ?? 0);
    remainingRetries > 0 && isRetryable(chain.response, retryConnRefused);
    remainingRetries--
  ) {
    yield* sleep(seconds(Number(options.get('retry-delay') ?? 1)))
    chain = yield* followRedirects(parsedUrl, maxRedirects, send)
  }
  const { target, response, redirects } = chain
  const hasTooManyRedirects = chain.exceedsLimit && options.has('L')
  const { host, port, path } = target
  const elapsedMs = Math.round(((yield* step((system) => system.now)) - startedAt) / 1000)
  const isSilent = options.has('s') && !options.has('S')
  const error = toCurlError(response, host, port, elapsedMs)
  if (response.kind !== 'answered' || error !== null) {
    if (options.has('w'))
      yield* run.streams.stdout.write(formatWriteOut(options.get('w') ?? '', 0, elapsedMs))
    const [code = 0, text = ''] = error ?? []
    return isSilent ? code : yield* fail(run, `(${code}) ${text}`, code)
  }
  const { status, headers: responseHeaders } = response
  if (options.has('v'))
    yield* run.streams.stderr.write(
      formatVerboseLog(buildRequest(target), response.address, status, responseHeaders),
    )
  if (options.has('f') && status >= 400) {
    if (options.has('w'))
      yield* run.streams.stdout.write(formatWriteOut(options.get('w') ?? '', status, elapsedMs))
    return isSilent ? 22 : yield* fail(run, `(22) The requested URL returned error: ${status}`, 22)
  }
  const printedResponses = options.has('I') || options.has('i') ? [...redirects, response] : []
  const head = printedResponses.map((hop) => formatResponseHead(hop.status, hop.headers)).join('')
  const text = head + (options.has('I') || hasTooManyRedirects ? '' : response.body)
  const name = options.get('o') ?? (options.has('O') ? (path.split('/').at(-1) ?? '') : '-')
  const maxSeconds = Number(options.get('m'))
  const deadline = maxSeconds > 0 ? startedAt + seconds(maxSeconds) : null
  const { outcome, bytes } = yield* saveBody(
    run,
    name,
    buildRequest(target),
    { ...response, body: text },
    deadline,
  )
  if (options.has('w'))
    yield* run.streams.stdout.write(formatWriteOut(options.get('w') ?? '', status, elapsedMs))
  if (hasTooManyRedirects)
    return isSilent ? 47 : yield* fail(run, `(47) Maximum (${maxRedirects}) redirects followed`, 47)
  if (outcome === 'complete') return 0
  const errors = {
    'timed-out': [
      28,
      `Operation timed out after ${maxSeconds * 1000} milliseconds with ${bytes} bytes received`,
    ],
    disconnected: [18, 'transfer closed with outstanding read data remaining'],
    unwritable: [23, 'Failure writing output to destination'],
  } as const
  const [code, message] = errors[outcome]
  return isSilent ? code : yield* fail(run, `(${code}) ${message}`, code)
}

/**
 * Returns curl's exit code and message for a DNS, connection or TLS failure, or null if an HTTP response
 * arrived.
 */
function toCurlError(
  response: NetworkResponse,
  host: string,
  port: number,
  elapsedMs: number,
): readonly [number, string] | null {
  switch (response.kind) {
    case 'unknown-host':
      return [6, `Could not resolve host: ${host}`]
    case 'refused':
      // `distrust` is the reason why the server's certificate was rejected.
      if (response.distrust !== undefined) return [60, CERTIFICATE_ERRORS[response.distrust](host)]
      return [
        7,
        `Failed to connect to ${host} port ${port} after ${elapsedMs} ms: Could not connect to server`,
      ]
    case 'timed-out':
      return [
        28,
        `${response.address === '' ? 'Resolving' : 'Connection'} timed out after ${elapsedMs} milliseconds`,
      ]
    case 'answered':
      if (response.alert === 'not TLS')
        return [35, 'OpenSSL/3.0.13: error:0A00010B:SSL routines::wrong version number']
      return response.alert === undefined
        ? null
        : [35, 'OpenSSL/3.0.13: error:0A00042E:SSL routines::tlsv1 alert protocol version']
  }
}

const formatResponseHead = (status: number, headers: Readonly<Record<string, string>>): string =>
  [
    `HTTP/1.1 ${status} ${reasonPhraseOf(status)}`,
    ...Object.entries(headers).map(([name, value]) => `${toHeaderCase(name)}: ${value}`),
    '',
    '',
  ].join('\r\n')
const toHeaderCase = (name: string): string => name.replace(/(^|-)[a-z]/g, (start) => start.toUpperCase())

const formatVerboseLog = (
  { host, port, method = 'GET', path = '/', headers = {} }: NetworkRequest,
  address: string,
  status: number,
  responseHeaders: Readonly<Record<string, string>>,
): string => {
  const requestLines = [`${method} ${path} HTTP/1.1`, `Host: ${host}${port === 80 ? '' : `:${port}`}`]
  for (const [name, value] of Object.entries(headers)) requestLines.push(`${toHeaderCase(name)}: ${value}`)
  const responseLines = formatResponseHead(status, responseHeaders).split('\r\n').slice(0, -1)
  const requestText = [...requestLines, ''].map((line) => `> ${line}\n`).join('')
  const responseText = responseLines.map((line) => `< ${line}\n`).join('')
  return `*   Trying ${address}:${port}...\n* Connected to ${host} (${address}) port ${port}\n${requestText}${responseText}`
}

const formatWriteOut = (format: string, status: number, elapsedMs: number): string =>
  format
    .replace(/%\{(\w+)\}/g, (_match: string, name: string) => {
      if (name === 'http_code' || name === 'response_code') return String(status).padStart(3, '0')
      return name.startsWith('time_') ? (elapsedMs / 1000).toFixed(6) : ''
    })
    .replaceAll('\\n', '\n')
    .replaceAll('\\t', '\t')
