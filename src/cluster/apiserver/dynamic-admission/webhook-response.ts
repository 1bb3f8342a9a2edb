// Parses the HTTP response of a webhook. Models how client-go's REST client handles responses that are not
// Kubernetes API objects.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject, parseJson } from '../../../simulator/json.ts'
import type { WebhookResponse, WebhookTarget } from '../admission-attributes.ts'

type ReceivedResponse = Exclude<WebhookResponse, { readonly error: string }>

/** Returns the JSON object in the response body, or an error message. */
export function parseWebhookResponse({ status, body, contentType }: ReceivedResponse): JsonObject | string {
  if (status < 200 || status > 206)
    return formatHttpError(status, isText(contentType) ? body.trim() : 'unknown')
  if (body === '') return `0-length response with status code: ${status} and content type: ${contentType}`
  const parsed = parseJson(body)
  if (isJsonObject(parsed ?? null)) return parsed as JsonObject
  const cause =
    parsed === undefined && body.trimStart().startsWith('{')
      ? 'unexpected end of JSON input'
      : `json: cannot unmarshal ${jsonTypeName(parsed ?? '')} into Go value of type ${TYPE_META}`
  return `couldn't get version/kind; json parse error: ${cause}`
}

/**
 * Reports whether an in-cluster webhook responded with a status below 400, but not with a review of the
 * expected kind. This indicates that its Pod runs a program that the simulator doesn't implement.
 */
export function isFromUnknownProgram(
  { service }: WebhookTarget,
  response: WebhookResponse,
  kind: string,
): boolean {
  if (service === null || 'error' in response || response.status >= 400) return false
  const review = parseWebhookResponse(response)
  return typeof review === 'string' || review.kind !== kind
}

const TYPE_META = `struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`

const isText = (contentType: string): boolean => contentType === '' || contentType.startsWith('text/')

function jsonTypeName(value: Json): string {
  if (isJsonArray(value)) return 'array'
  return typeof value === 'boolean' ? 'bool' : typeof value
}

const MESSAGE_BY_STATUS: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  409: 'the server reported a conflict',
  422: 'the server rejected our request due to an error in our request',
  429: 'the server has received too many requests and has asked us to try again later',
  503: 'the server is currently unable to handle the request',
  504: 'the server was unable to return a response in the time allotted, but may still be processing the request',
}

function formatHttpError(status: number, serverMessage: string): string {
  if (status === 403 || status === 415) return serverMessage
  const standardMessage = MESSAGE_BY_STATUS[status]
  if (standardMessage !== undefined) return standardMessage
  return status >= 500
    ? `an error on the server (${JSON.stringify(serverMessage)}) has prevented the request from succeeding`
    : `the server responded with the status code ${status} but did not return more information`
}
