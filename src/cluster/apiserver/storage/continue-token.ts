// Continue tokens for paginated lists. A token is opaque to clients, and encodes the start key and revision
// of the next page in URL-safe base64. Models apiserver/pkg/storage/continue.go.

import { decodeBase64, encodeBase64 } from '../../../linux/encodings/base64.ts'
import { isJsonObject, parseJson } from '../../../simulator/json.ts'

export interface ContinueToken {
  /** The revision to list at, or 0 for the latest. */
  readonly revision: number
  /** The key after which the next page starts, relative to the kind's etcd prefix. */
  readonly start: string
}

const VERSION = 'meta.k8s.io/v1'
/** The encoded value for the latest revision. It can't be 0, because a token with revision 0 is invalid. */
const ENCODED_LATEST_REVISION = -1

const encodeUrlSafeBase64 = (text: string): string =>
  encodeBase64(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')

/** Returns undefined for invalid input, which includes padding, whitespace, `+` and `/`. */
function decodeUrlSafeBase64(text: string): string | undefined {
  if (/[+/=\s]/.test(text)) return undefined
  return decodeBase64(text.replaceAll('-', '+').replaceAll('_', '/'))
}

export function encodeContinue({ revision, start }: ContinueToken): string {
  const rv = revision === 0 ? ENCODED_LATEST_REVISION : revision
  // Appending NUL gives the first possible key after `start`.
  const token = { v: VERSION, rv, start: `${start}\u0000` }
  return encodeUrlSafeBase64(JSON.stringify(token))
}

export function decodeContinue(text: string): ContinueToken | { readonly error: string } {
  const decoded = decodeUrlSafeBase64(text)
  const value = decoded === undefined ? undefined : parseJson(decoded)
  if (!isJsonObject(value)) return { error: `${INVALID_TOKEN_MESSAGE}: illegal base64 data or JSON` }
  const { v = '', rv = 0, start = '' } = value
  if (v !== VERSION)
    return { error: `${INVALID_TOKEN_MESSAGE}: server does not recognize this encoded version ${String(v)}` }
  if (typeof rv !== 'number' || rv === 0)
    return { error: `${INVALID_TOKEN_MESSAGE}: incorrect encoded start resourceVersion (version ${VERSION})` }
  if (typeof start !== 'string' || start === '')
    return { error: `${INVALID_TOKEN_MESSAGE}: encoded start key empty (version ${VERSION})` }
  if (!isCleanPath(start)) return { error: `${INVALID_TOKEN_MESSAGE}: ${start}` }
  return { revision: Math.max(rv, 0), start: start.endsWith('\u0000') ? start.slice(0, -1) : start }
}

const INVALID_TOKEN_MESSAGE = 'continue key is not valid'

/** Reports whether the key has no empty, `.` or `..` segments. */
const isCleanPath = (key: string): boolean =>
  key
    .replace(/^\//, '')
    .split('/')
    .every((part) => part !== '' && part !== '.' && part !== '..')
