// Validates names, labels, ports and keys with the apiserver's error messages. Models
// apimachinery/pkg/util/validation and pkg/api/validate/content. As upstream, each exported function returns
// a list of errors, which is empty for a valid value.

import { utf8Length } from '../../../linux/encodings/utf8.ts'

const LABEL_1123 = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const SUBDOMAIN_1123 = `${LABEL_1123}(\\.${LABEL_1123})*`
const LABEL_1035 = '[a-z]([-a-z0-9]*[a-z0-9])?'
const LABEL_KEY = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'
const LABEL_VALUE = `(${LABEL_KEY})?`
const CONFIG_KEY = '[-._a-zA-Z0-9]+'
const PERCENT = '[0-9]+%'

const label1123 = new RegExp(`^${LABEL_1123}$`)
const subdomain1123 = new RegExp(`^${SUBDOMAIN_1123}$`)
const label1035 = new RegExp(`^${LABEL_1035}$`)
const labelKey = new RegExp(`^${LABEL_KEY}$`)
const labelValue = new RegExp(`^${LABEL_VALUE}$`)
const configKey = new RegExp(`^${CONFIG_KEY}$`)
const percent = new RegExp(`^${PERCENT}$`)

const DNS1123_LABEL_MAX = 63
const DNS1123_SUBDOMAIN_MAX = 253
const QUALIFIED_NAME_MAX = 63
const LABEL_VALUE_MAX = 63

const VALID: readonly string[] = Object.freeze([])

/**
 * Tests a pattern and a limit in bytes. The patterns match only ASCII, so the length of a matching value
 * equals its size in bytes.
 */
const matchesWithinLimit = (value: string, pattern: RegExp, limit: number): boolean =>
  value.length <= limit && pattern.test(value)

/**
 * A fast equivalent of the DNS-1123 patterns. Accepts lowercase letters, digits, hyphens and optionally dots.
 * Each label must start and end with a letter or digit.
 */
function isValidDnsName(value: string, limit: number, allowDots: boolean): boolean {
  if (value.length > limit) return false
  let previous = DOT
  for (let i = 0; i < value.length; i++) {
    const code = value.charCodeAt(i)
    const isSeparator = code === HYPHEN || (allowDots && code === DOT)
    if (!isSeparator && !isLowerOrDigit(code)) return false
    const isLabelStart = previous === DOT
    const endsLabelWithHyphen = code === DOT && previous === HYPHEN
    if ((isLabelStart && isSeparator) || endsLabelWithHyphen) return false
    previous = code
  }
  return previous !== DOT && previous !== HYPHEN
}

const HYPHEN = 45
const DOT = 46

const isLowerOrDigit = (code: number): boolean => (code >= 97 && code <= 122) || (code >= 48 && code <= 57)

export function isDNS1123Label(value: string): readonly string[] {
  if (isValidDnsName(value, DNS1123_LABEL_MAX, false)) return VALID
  const errors: string[] = []
  if (utf8Length(value) > DNS1123_LABEL_MAX) errors.push(maxLenError(DNS1123_LABEL_MAX))
  if (label1123.test(value)) return errors
  if (subdomain1123.test(value)) {
    errors.push('must not contain dots')
    return errors
  }
  const message =
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character"
  errors.push(regexError(message, LABEL_1123, 'my-name', '123-abc'))
  return errors
}

export function isDNS1123Subdomain(value: string): readonly string[] {
  return validateSubdomain(value, 'characters')
}

/**
 * Upstream implements this check twice, with error messages that use different units for the length limit.
 */
function validateSubdomain(value: string, unit: 'characters' | 'bytes'): readonly string[] {
  if (isValidDnsName(value, DNS1123_SUBDOMAIN_MAX, true)) return VALID
  const errors: string[] = []
  if (utf8Length(value) > DNS1123_SUBDOMAIN_MAX)
    errors.push(`must be no more than ${DNS1123_SUBDOMAIN_MAX} ${unit}`)
  if (!subdomain1123.test(value)) {
    const message =
      "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character"
    errors.push(regexError(message, SUBDOMAIN_1123, 'example.com'))
  }
  return errors
}

export function isDNS1035Label(value: string): readonly string[] {
  if (matchesWithinLimit(value, label1035, DNS1123_LABEL_MAX)) return VALID
  const errors: string[] = []
  if (utf8Length(value) > DNS1123_LABEL_MAX) errors.push(maxLenError(DNS1123_LABEL_MAX))
  if (!label1035.test(value)) {
    const message =
      "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character"
    errors.push(regexError(message, LABEL_1035, 'my-name', 'abc-123'))
  }
  return errors
}

/** Validates label keys, annotation keys (after lowercasing), finalizers and taint keys. */
export function isQualifiedName(value: string): readonly string[] {
  const slash = value.indexOf('/')
  const isPrefixValid = slash < 0 || isValidDnsName(value.slice(0, slash), DNS1123_SUBDOMAIN_MAX, true)
  if (isPrefixValid && matchesWithinLimit(value.slice(slash + 1), labelKey, QUALIFIED_NAME_MAX)) return VALID
  return validateQualifiedName(value)
}

function validateQualifiedName(value: string): string[] {
  const parts = value.split('/')
  const name = parts[parts.length - 1] ?? ''
  if (parts.length > 2) {
    return [
      `a valid label key ${qualifiedNameError()} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ]
  }
  const errors: string[] = []
  const prefix = parts.length === 2 ? parts[0] : undefined
  if (prefix === '') errors.push('prefix part must be non-empty')
  else if (prefix !== undefined)
    errors.push(...validateSubdomain(prefix, 'bytes').map((error) => `prefix part ${error}`))
  if (name === '') errors.push('name part must be non-empty')
  else if (utf8Length(name) > QUALIFIED_NAME_MAX) errors.push('name part must be no more than 63 bytes')
  if (!labelKey.test(name)) errors.push(`name part ${qualifiedNameError()}`)
  return errors
}

function qualifiedNameError(): string {
  const message =
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
  return regexError(message, LABEL_KEY, 'MyName', 'my.name', '123-abc')
}

export function isLabelValue(value: string): readonly string[] {
  if (matchesWithinLimit(value, labelValue, LABEL_VALUE_MAX)) return VALID
  const errors: string[] = []
  if (utf8Length(value) > LABEL_VALUE_MAX) errors.push('must be no more than 63 bytes')
  if (!labelValue.test(value)) {
    const message =
      "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
    errors.push(regexError(message, LABEL_VALUE, 'MyValue', 'my_value', '12345'))
  }
  return errors
}

export function isValidPortNumber(port: number): string[] {
  return isInRange(port, 1, 65535)
}

export function isInRange(value: number, low: number, high: number): string[] {
  return value >= low && value <= high ? [] : [`must be between ${low} and ${high}, inclusive`]
}

export function isValidPortName(name: string): string[] {
  const errors: string[] = []
  if (utf8Length(name) > 15) errors.push(maxLenError(15))
  if (!/^[-a-z0-9]+$/.test(name)) {
    errors.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)')
  }
  if (!/[a-z]/.test(name)) errors.push('must contain at least one letter (a-z)')
  if (name.includes('--')) errors.push('must not contain consecutive hyphens')
  if (name.startsWith('-') || name.endsWith('-')) errors.push('must not begin or end with a hyphen')
  return errors
}

/**
 * Since Kubernetes 1.34, an environment variable name may contain any printable ASCII character except `=`.
 */
export function isEnvVarName(name: string): string[] {
  if (name === '') return ['environment variable name must be non-empty']
  if (/^[ -<>-~]+$/.test(name)) return []
  return ["a valid environment variable name must consist only of printable ASCII characters other than '='"]
}

export function isConfigMapKey(key: string): string[] {
  const errors: string[] = []
  if (utf8Length(key) > DNS1123_SUBDOMAIN_MAX) errors.push(maxLenError(DNS1123_SUBDOMAIN_MAX))
  if (!configKey.test(key)) {
    const message = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'"
    errors.push(regexError(message, CONFIG_KEY, 'key.name', 'KEY_NAME', 'key-name'))
  }
  if (key === '.') errors.push("must not be '.'")
  else if (key === '..') errors.push("must not be '..'")
  else if (key.startsWith('..')) errors.push("must not start with '..'")
  return errors
}

export function isValidPercent(value: string): string[] {
  if (percent.test(value)) return []
  const message = "a valid percent string must be a numeric string followed by an ending '%'"
  return [regexError(message, PERCENT, '1%', '93%')]
}

/** Validates a name for use in a URL path. It must not be `.` or `..`, or contain `/` or `%`. */
export function isValidPathSegment(name: string): readonly string[] {
  if (name.length > 2 && !name.includes('/') && !name.includes('%')) return VALID
  if (name === '.') return ["may not be '.'"]
  if (name === '..') return ["may not be '..'"]
  return ['/', '%']
    .filter((character) => name.includes(character))
    .map((character) => `may not contain '${character}'`)
}

function regexError(message: string, regex: string, ...examples: readonly string[]): string {
  const quoted = examples.map((example) => `'${example}', `)
  const tail = `regex used for validation is '${regex}')`
  return quoted.length === 0 ? `${message} (${tail}` : `${message} (e.g. ${quoted.join(' or ')}${tail}`
}

function maxLenError(length: number): string {
  return `must be no more than ${length} characters`
}

/** Validates a controller name such as `acme.io/foo`. */
export function isDomainPrefixedPath(value: string): readonly string[] {
  const [, domain, path = ''] = /^([^/]+)\/(.+)$/s.exec(value) ?? []
  if (domain === undefined) return ['must be a domain-prefixed path (such as "acme.io/foo")']
  const pattern = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+"
  const isPath = new RegExp(`^${pattern}$`).test(path)
  return [...isDNS1123Subdomain(domain), ...(isPath ? [] : [regexError('Invalid path', pattern)])]
}

/** Validates a host name whose first label may be `*`. */
export function isHostPattern(value: string): readonly string[] {
  if (!value.includes('*')) return isDNS1123Subdomain(value)
  if (value.length > DNS1123_SUBDOMAIN_MAX) return [maxLenError(DNS1123_SUBDOMAIN_MAX)]
  if (value.startsWith('*.') && subdomain1123.test(value.slice(2))) return VALID
  const message =
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character"
  return [regexError(message, `\\*\\.${SUBDOMAIN_1123}`, '*.example.com')]
}

export function isHeaderName(value: string): readonly string[] {
  if (/^[-A-Za-z0-9]+$/.test(value)) return VALID
  return [
    regexError(
      "a valid HTTP header must consist of alphanumeric characters or '-'",
      '[-A-Za-z0-9]+',
      'X-Header-Name',
    ),
  ]
}
