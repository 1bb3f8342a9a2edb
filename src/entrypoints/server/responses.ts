// Writes HTTP responses as JSON, YAML or plain text, and streams watch events line by line.
import type { IncomingMessage, ServerResponse } from 'node:http'
import { stringify } from 'yaml'
import { CONTENT_JSON } from '../../cluster/api/http.ts'
import { withManagedFields } from '../../cluster/api/managed-fields/managers.ts'
import { withNulls } from '../../cluster/api/nulls.ts'
import type { Status } from '../../cluster/api/status.ts'
import { textToBytes } from '../../linux/encodings/byte-text.ts'
import type { JsonObject } from '../../simulator/json.ts'
import type { ResponseListener } from './cluster.ts'
import { CONTENT_OPENAPI_2, encodeOpenapi2, OPENAPI_2_RESPONSE_TYPE } from './protobuf/openapi-2.ts'

export const CONTENT_YAML = 'application/yaml'

const MAX_UNREAD_BYTES = 16 * 1024 * 1024

/**
 * Closes a streaming response whose client has stopped reading, to bound memory use. A watch client then
 * relists, as it does upstream.
 * @param initialBytes the size of the initial payload, which doesn't count toward the limit
 */
export function closeIfClientStalled(response: ServerResponse, initialBytes = 0): void {
  if (response.writableLength > initialBytes + MAX_UNREAD_BYTES) response.destroy()
}

export type Format = typeof CONTENT_JSON | typeof CONTENT_YAML | typeof CONTENT_OPENAPI_2

/** Returns the first supported format in the `Accept` header, or null if there is none. */
export function negotiateFormat(accept = '', path = ''): Format | null {
  if (accept.trim() === '') return CONTENT_JSON
  for (const part of accept.split(',')) {
    const type = part.split(';')[0]?.trim().toLowerCase()
    if (type === CONTENT_JSON || type === '*/*' || type === 'application/*') return CONTENT_JSON
    if (type === CONTENT_YAML) return CONTENT_YAML
    if (type === CONTENT_OPENAPI_2 && path.startsWith('/openapi/v2')) return CONTENT_OPENAPI_2
  }
  return null
}

/**
 * Sends a string body as is, and serializes any other body in `format`. Does nothing if the response has
 * already started or the client has disconnected.
 */
export function send(
  response: ServerResponse,
  status: number,
  body: unknown,
  format: Format = CONTENT_JSON,
  headers: Readonly<Record<string, string>> = {},
  toJson: (body: unknown) => string = JSON.stringify,
): void {
  if (response.headersSent || response.destroyed) return
  const isText = typeof body === 'string'
  const payload = isText ? body : encodeBody(toJson(body), format)
  const contentType = format === CONTENT_OPENAPI_2 ? OPENAPI_2_RESPONSE_TYPE : format
  const responseHeaders = isText ? headers : { ...headers, 'content-type': contentType }
  const bytes = typeof payload === 'string' ? Buffer.from(payload) : payload
  response.writeHead(status, { ...encodeHeaders(responseHeaders), 'content-length': bytes.length })
  endAfterDrain(response, bytes)
}

/**
 * Holds back the last byte until the rest has been flushed. Otherwise Node.js would pause the connection when
 * the client's next request arrives, and fail with HPE_PAUSED if that request is large.
 */
function endAfterDrain(response: ServerResponse, bytes: Buffer): void {
  if (bytes.length < response.writableHighWaterMark / 2) response.end(bytes)
  else response.write(bytes.subarray(0, -1), () => response.end(bytes.subarray(-1)))
}

function encodeBody(json: string, format: Format): string | Buffer {
  if (format === CONTENT_OPENAPI_2) return encodeOpenapi2(JSON.parse(json) as JsonObject)
  return format === CONTENT_YAML ? stringify(JSON.parse(json)) : `${json}\n`
}

export const sendStatus = (response: ServerResponse, status: Status, format: Format = CONTENT_JSON): void =>
  send(response, status.code ?? 500, status, format)

/** Node.js expects each character of a header value to be one byte, so other characters are encoded as UTF-8. */
function encodeHeaders(headers: Readonly<Record<string, string>>): Record<string, string> {
  const nonEmptyHeaders = Object.entries(headers).filter(([, value]) => value !== '')
  return Object.fromEntries(
    nonEmptyHeaders.map(([name, value]) => [
      name,
      Buffer.from(value.replaceAll(/\p{Cc}/gu, ' ')).toString('latin1'),
    ]),
  )
}

/** Returns a listener that writes the simulated response to the HTTP connection. */
export function createResponseWriter(
  { method }: IncomingMessage,
  response: ServerResponse,
  format: Format,
  adaptForClient: (json: string) => string,
): ResponseListener {
  const toJson = (value: unknown): string =>
    adaptForClient(JSON.stringify(withNulls(withManagedFields(value))))
  let isComplete = false
  return {
    onResponse({ status, headers, body }) {
      const startsWatch = status === 200 && body === null
      isComplete = !startsWatch
      if (isComplete) return send(response, status, body, format, headers, toJson)
      response.writeHead(200, { 'content-type': CONTENT_JSON })
      if (method === 'HEAD') response.end()
      else response.flushHeaders()
    },
    onWatchEvent(event) {
      if (response.destroyed || response.writableEnded) return
      response.write(`${toJson(event)}\n`)
      closeIfClientStalled(response)
    },
    onStreamPart({ stdout = '', exitCode, error }) {
      if (response.destroyed || response.writableEnded) return
      if (!response.headersSent) response.writeHead(200, { 'content-type': 'text/plain' })
      response.flushHeaders()
      if (stdout !== '') response.write(textToBytes(stdout))
      closeIfClientStalled(response)
      if (error !== undefined) response.destroy()
      else if (exitCode !== undefined) response.end()
    },
    onEnd() {
      if (!isComplete && !response.writableEnded) response.end()
    },
    onConnectionError: () => response.destroy(),
  }
}
