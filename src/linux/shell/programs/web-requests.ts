// Helpers shared by `wget` and `curl` for parsing URLs, building headers and saving responses.

import type { Task } from '../../../simulator/task.ts'
import { joinPath } from '../../files/files.ts'
import { HTTP_REASONS, isRedirectStatus } from '../../sockets/http-reasons.ts'
import type { NetworkRequest, NetworkResponse } from '../../sockets/requests.ts'
import { enforceLengthLimit } from '../limits.ts'
import type { Run } from '../program.ts'
import { findNamedOutput, tryOverwriteFile } from '../program.ts'
import type { HttpAnswer } from '../response-body.ts'
import { readNextChunk } from '../response-body.ts'

/** The time after which an unanswered connection attempt fails. */
export const CONNECT_TIMEOUT_SECONDS = 130

export interface ParsedUrl {
  readonly host: string
  readonly port: number
  readonly path: string
  readonly isSecure: boolean
}

/** Returns null if the URL has no host. The scheme defaults to `http`. */
export function parseUrl(url: string): ParsedUrl | null {
  const [, scheme = 'http', host, port, path = '/'] =
    /^(?:(https?):\/\/)?(?:[^/@]*@)?(\[[^\]]+\]|[^/:?#]+)(?::(\d+))?([/?][^#]*)?/i.exec(url) ?? []
  if (host === undefined) return null
  const isSecure = scheme.toLowerCase() === 'https'
  return {
    host: host.replace(/^\[|\]$/g, ''),
    port: port === undefined ? (isSecure ? 443 : 80) : Number(port),
    path: path.startsWith('?') ? `/${path}` : path,
    isSecure,
  }
}

/** Returns the URL that a response redirects to, or null if it isn't a redirect. */
function getRedirectTarget({ status, headers: { location } }: HttpAnswer, base: ParsedUrl): ParsedUrl | null {
  if (!isRedirectStatus(status) || location === undefined) return null
  if (/^https?:/i.test(location)) return parseUrl(location)
  if (location.startsWith('//')) return parseUrl(`${base.isSecure ? 'https' : 'http'}:${location}`)
  const [basePath = ''] = base.path.split('?')
  const directory = location.startsWith('/') ? '' : basePath.slice(0, basePath.lastIndexOf('/') + 1)
  return { ...base, path: directory + location }
}

interface RedirectChain {
  readonly target: ParsedUrl
  readonly response: NetworkResponse
  /** The redirects that were followed to reach `target`. */
  readonly redirects: readonly HttpAnswer[]
  /** True if `response` is yet another redirect. */
  readonly exceedsLimit: boolean
}

/** Requests `url`, and follows at most `maxRedirects` redirects. */
export function* followRedirects(
  url: ParsedUrl,
  maxRedirects: number,
  send: (target: ParsedUrl) => Task<NetworkResponse>,
): Task<RedirectChain> {
  const redirects: HttpAnswer[] = []
  for (let target = url; ; ) {
    const response = yield* send(target)
    if (response.kind !== 'answered') return { target, response, redirects, exceedsLimit: false }
    const next = getRedirectTarget(response, target)
    if (next === null || redirects.length >= maxRedirects)
      return { target, response, redirects, exceedsLimit: next !== null }
    redirects.push(response)
    target = next
  }
}

export const reasonPhraseOf = (status: number): string => HTTP_REASONS[status] ?? 'Unknown'

export function* fail({ name, streams }: Run, message: string, exitCode = 1): Task<number> {
  yield* streams.stderr.write(`${name}: ${message}\n`)
  return exitCode
}

/** How a download ended, and how many bytes of the body had arrived. */
interface Download {
  readonly outcome: 'complete' | 'timed-out' | 'disconnected' | 'unwritable'
  readonly bytes: number
}

/**
 * Writes a response's body as it arrives, to the named file or to standard output for `-`.
 * @param deadline The time at which to stop waiting for more, in microseconds.
 */
export function* saveBody(
  run: Run,
  name: string,
  request: NetworkRequest,
  response: HttpAnswer,
  deadline: number | null,
): Task<Download> {
  const stream = name === '-' ? run.streams.stdout : findNamedOutput(run, name)
  let fileText = ''
  let bytes = 0
  let chunk: NetworkResponse | null = response
  for (; chunk?.kind === 'answered'; chunk = yield* readNextChunk(request, chunk, deadline)) {
    bytes += chunk.body.length
    if (stream !== undefined) {
      yield* stream.write(chunk.body)
      continue
    }
    fileText = chunk === response ? chunk.body : enforceLengthLimit(fileText + chunk.body)
    const error = yield* tryOverwriteFile(joinPath(run.directory, name), fileText)
    if (error === '') continue
    yield* fail(run, `can't open '${name}': ${error}`)
    return { outcome: 'unwritable', bytes }
  }
  if (chunk === null) return { outcome: 'complete', bytes }
  return { outcome: chunk.kind === 'timed-out' ? 'timed-out' : 'disconnected', bytes }
}

export function buildHeaders(lines: readonly string[], userAgent: string): Record<string, string> {
  const headers: Record<string, string> = { 'user-agent': userAgent, accept: '*/*' }
  for (const line of lines) {
    const colon = line.indexOf(':')
    if (colon > 0) headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim()
  }
  return headers
}
