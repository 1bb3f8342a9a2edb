// Builds HTTP responses, with their warnings, and sends them to a client.

import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context, ProcessId } from '../../../simulator/process.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { ResponseMessage } from '../../api/messages.ts'
import type { Status } from '../../api/status.ts'

const JSON_HEADERS: Readonly<Record<string, string>> = Object.freeze({ 'content-type': 'application/json' })

export function respond(body: unknown, status = 200, headers = JSON_HEADERS): HttpResponse {
  return { status, headers, body }
}

/** 299 is the code of a "miscellaneous persistent warning" in RFC 7234, and `-` is an unnamed agent. */
export const formatWarningHeader = (warnings: readonly string[]): string =>
  warnings.map((warning) => `299 - ${JSON.stringify(warning)}`).join(', ')

/** Prepends a warning to the response's Warning header. */
export function withWarning(response: HttpResponse, text: string): HttpResponse {
  const { warning } = response.headers
  const newWarning = formatWarningHeader([text])
  const headers = {
    ...response.headers,
    warning: warning === undefined ? newWarning : `${newWarning}, ${warning}`,
  }
  return { ...response, headers }
}

export function respondStatus(status: Status, warnings: readonly string[] = []): HttpResponse {
  const seconds = status.details?.retryAfterSeconds
  const retry = seconds === undefined || seconds === 0 ? undefined : { 'retry-after': String(seconds) }
  const warning = warnings.length === 0 ? undefined : { warning: formatWarningHeader(warnings) }
  const headers = (retry ?? warning) ? { ...JSON_HEADERS, ...retry, ...warning } : JSON_HEADERS
  return { status: status.code ?? 200, headers, body: status }
}

export function sendResponse(client: ProcessId, id: number, response: HttpResponse, context: Context): void {
  const message: ResponseMessage = Object.freeze({ type: 'response', id, response: deepFreeze(response) })
  context.send(client, message)
}
