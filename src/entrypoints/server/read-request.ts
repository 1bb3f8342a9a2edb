// Converts an HTTP request from an external client to a session request.

import type { IncomingMessage } from 'node:http'
import { CONTENT_JSON } from '../../cluster/api/http.ts'
import type { Status } from '../../cluster/api/status.ts'
import { badRequest, methodNotAllowed, requestEntityTooLarge } from '../../cluster/api/status.ts'
import type { ExternalRequest } from '../../session/input/external-request.ts'
import { externalRequest, FORWARDED_HEADERS } from '../../session/input/external-request.ts'
import { LIMITS } from '../../session/input/limits.ts'
import type { Caller } from './access/callers.ts'
import { CONTENT_PROTOBUF, decodeProtobuf, ProtobufError } from './protobuf/decode.ts'

/** Returns the request without its body, or an error `Status` if it is invalid. */
export function readRequest(
  { method, url = '', headers }: IncomingMessage,
  caller: Caller,
): ExternalRequest | Status {
  const [path = '', ...queryParts] = url.split('?')
  const requestPath = decodePath(path)
  if (requestPath === null) return badRequest(`invalid URL escape in ${JSON.stringify(path)}`)
  const forwardedHeaders = FORWARDED_HEADERS.flatMap((name) =>
    headers[name] === undefined ? [] : [[name, headers[name]]],
  )
  // Overrides the client's header, because `decodeBody` converts protobuf to JSON.
  if (isProtobuf(headers['content-type'])) forwardedHeaders.push(['content-type', CONTENT_JSON])
  const result = externalRequest.safeParse({
    user: caller.user,
    method,
    path: requestPath,
    query: Object.fromEntries(new URLSearchParams(queryParts.join('?'))),
    headers: { ...Object.fromEntries(forwardedHeaders), ...caller.headers },
    body: null,
  })
  if (result.success) return result.data
  const [issue] = result.error.issues
  if (issue?.path[0] === 'method') return methodNotAllowed()
  return badRequest(`${issue?.path.join('.') ?? 'request'}: ${issue?.message ?? 'it cannot be read'}`)
}

export const bodyTooLarge = (): Status =>
  requestEntityTooLarge(`Request entity too large: limit is ${LIMITS.body}`)

const isProtobuf = (type = ''): boolean => type.split(';')[0]?.trim() === CONTENT_PROTOBUF

/** Returns the body as text, with protobuf converted to JSON, or an error `Status` if it is invalid. */
export function decodeBody(body: Buffer, type: string | undefined): string | Status {
  if (body.length === 0 || !isProtobuf(type)) return body.toString('utf8')
  try {
    const json = decodeProtobuf(body)
    return json.length > LIMITS.body ? bodyTooLarge() : json
  } catch (error) {
    if (error instanceof ProtobufError) return badRequest(error.message)
    throw error
  }
}

function decodePath(path: string): string | null {
  try {
    return decodeURIComponent(path)
  } catch {
    return null
  }
}
