// Judges a value by its looks: whether it is a literal at all, an ordinary name, or something generated.

import { decodeBase64 } from '../../linux/encodings/base64.ts'
import type { Rating } from './secret-names.ts'
import { rateName } from './secret-names.ts'

export const isBase64 = (text: string): boolean =>
  text.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text)

/** Returns undefined unless `encoded` is the base64 encoding of readable text. */
export function decodeText(encoded: string): string | undefined {
  if (!isBase64(encoded)) return undefined
  const decoded = decodeBase64(encoded)
  return decoded === undefined || /(?![\t\n\r])[\p{Cc}\ufffd]/u.test(decoded) ? undefined : decoded
}

const SWITCH =
  /^(?:true|false|yes|no|on|off|null|nil|none|undefined|(?:en|dis)abled?|required|optional|auto|basic|bearer|ldap|oidc|str(?:ing)?|~|[01]|[*.…-]*|\[\]|\{\})$/i
/** What a shell, a template or the reader is to fill in. */
const SUBSTITUTION =
  /^\$[({]|\$\([^()]+\)|\$\{[^{}]+\}|^\{\{|\{\{[^{}]+\}\}|^`|^%(?:s|\w+%)$|^<[\w -]+>$|^#?\{[\w.]+\}$/
const FILE =
  /^(?:[.~]{1,2}|\/(?:etc|var|run|root|home|tmp|opt|mnt|usr|dev|app|data|vault|secrets?|certs?|config))\/[\w./-]+$|^[$A-Za-z.][\w./$-]*\.(?:txt|pem|key|crt|json|ya?ml|env|conf|properties|p12|jks)$/

/** A password may also start with `$`, but is then rarely spelled like a variable. */
const isVariable = (value: string): boolean =>
  /^\$(?:\w?\w?|[A-Z_]+\d?|[A-Z\d]*_[A-Z\d_]+|[a-z]+_[a-z_]+|env:\w+|(?:db)?(?:[Pp]ass(?:word|wd)?|pwd|token|secret|key))$/.test(
    value,
  )

/** False for a switch such as `ALLOW_EMPTY_PASSWORD=yes`, and for a value that refers to a variable or a file. */
export const isLiteral = (value: string): boolean =>
  !SWITCH.test(value) && !SUBSTITUTION.test(value) && !FILE.test(value) && !isVariable(value)

const WORD_OR_NUMBER = /^(?:[A-Z]?[a-z]+(?:[A-Z][a-z]+)*|[A-Z]+|\d{1,5}[a-z]{0,2}|v\d\w*|k8s|s3|ec2|oauth2|)$/

/** True for `db-credentials`, `created_at`, `30s` and `example.com/zone`, but not for `hunter2`. */
export const isPlainName = (value: string): boolean =>
  value.split(/[\s_./:,-]/).every((part) => part.length < 24 && WORD_OR_NUMBER.test(part))

/** Random text switches between digits, capitals and small letters about every second character. Words don't. */
const MAX_RANDOM_RUN = 3
const MIN_RANDOM_RUNS = 5

export function looksGenerated(value: string): boolean {
  const runs = value.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? []
  const separatorCount = value.match(/[_./:-]/g)?.length ?? 0
  const isHex = /^[\da-f]{16,}$/i.test(value.replaceAll('-', ''))
  const switchCount = runs.length - separatorCount
  return isHex || (switchCount >= MIN_RANDOM_RUNS && runs.join('').length < MAX_RANDOM_RUN * runs.length)
}

export const hasMixedCharacters = (value: string): boolean =>
  /[a-z]/.test(value) && /[A-Z]/.test(value) && /\d/.test(value)

export function fitsRating(rating: Rating | null, value: string): boolean {
  if (rating === null || !isLiteral(value)) return false
  if (rating === 'certain') return true
  if (/\s|:\/\//.test(value) || isPlainName(value)) return false
  if (rating === 'likely') return true
  return value.length >= 8 && (looksGenerated(value) || /^[\w.-]+[!@#$%^&*+][\w!@#$%^&*+.-]*$/.test(value))
}

export const isSecretUnder = (name: string, value: string): boolean => fitsRating(rateName(name), value)
