// Validation errors with field paths and the apiserver's messages. Models
// apimachinery/pkg/util/validation/field. A path is a linked list that is only formatted when an error
// occurs, so validating a correct object builds no strings.

export type FieldErrorType =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueTypeInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'InternalError'

export interface FieldError {
  readonly type: FieldErrorType
  readonly field: string
  /** The message without the field, such as `Invalid value: -1: must be greater than or equal to 0`. */
  readonly body: string
}

export class FieldPath {
  private readonly parent: FieldPath | undefined
  private readonly segment: string | number
  /** True for a list index or map key, which is printed in brackets. */
  private readonly isKey: boolean

  private constructor(parent: FieldPath | undefined, segment: string | number, isKey: boolean) {
    this.parent = parent
    this.segment = segment
    this.isKey = isKey
  }

  static root(name: string): FieldPath {
    return new FieldPath(undefined, name, false)
  }

  /** The path of the object itself. Its children are printed without a prefix. */
  static readonly EMPTY = FieldPath.root('')

  child(name: string, ...moreNames: readonly string[]): FieldPath {
    let path = new FieldPath(this, name, false)
    for (const next of moreNames) path = new FieldPath(path, next, false)
    return path
  }

  index(index: number): FieldPath {
    return new FieldPath(this, index, true)
  }

  key(key: string): FieldPath {
    return new FieldPath(this, key, true)
  }

  toString(): string {
    if (this === FieldPath.EMPTY) return '<nil>'
    const prefix = this.parent === FieldPath.EMPTY ? '' : (this.parent?.toString() ?? '')
    if (this.isKey || (this.parent === undefined && this.segment === '')) return `${prefix}[${this.segment}]`
    return prefix === '' ? String(this.segment) : `${prefix}.${this.segment}`
  }
}

const TYPE_TEXT: Readonly<Record<FieldErrorType, string>> = {
  FieldValueNotFound: 'Not found',
  FieldValueRequired: 'Required value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueInvalid: 'Invalid value',
  FieldValueTypeInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  InternalError: 'Internal error',
}

export function required(path: FieldPath, detail = ''): FieldError {
  return createError('FieldValueRequired', path, detail)
}

export function forbidden(path: FieldPath, detail: string): FieldError {
  return createError('FieldValueForbidden', path, detail)
}

export function tooLong(path: FieldPath, maxBytes: number): FieldError {
  return createError('FieldValueTooLong', path, `may not be more than ${maxBytes} bytes`)
}

export function invalid(path: FieldPath, value: unknown, detail: string): FieldError {
  return createValueError('FieldValueInvalid', path, value, detail)
}

/** The error for a value whose type does not match the schema. */
export function typeInvalid(path: FieldPath, value: unknown, detail: string): FieldError {
  return createValueError('FieldValueTypeInvalid', path, value, detail)
}

/** The maximum number of errors reported for one object. Upstream has no limit. */
const MAX_ERRORS = 1_000

/**
 * Appends errors, up to `MAX_ERRORS` in total. Avoids `push(...list)`, which can overflow the stack for a
 * long list.
 */
export function addErrors(errors: FieldError[], ...lists: readonly (readonly FieldError[])[]): void {
  for (const list of lists)
    for (let i = 0; i < list.length && errors.length < MAX_ERRORS; i++) {
      const error = list[i]
      if (error !== undefined) errors.push(error)
    }
}

/** Adds an error for each message about a value. */
export function addInvalid(
  errors: FieldError[],
  path: FieldPath,
  value: unknown,
  messages: readonly string[],
): void {
  // `messages` is almost always empty, so avoid allocating an iterator.
  for (let i = 0; i < messages.length; i++) errors.push(invalid(path, value, messages[i] ?? ''))
}

export function duplicate(path: FieldPath, value: unknown): FieldError {
  return createValueError('FieldValueDuplicate', path, value, '')
}

export function notFound(path: FieldPath, value: unknown): FieldError {
  return createValueError('FieldValueNotFound', path, value, '')
}

export function tooMany(path: FieldPath, actual: number, max: number): FieldError {
  const items = max === 1 ? 'item' : 'items'
  return createValueError('FieldValueTooMany', path, actual, `must have at most ${max} ${items}`)
}

/** Lists the supported values in the given order, because upstream sorts only some of these lists. */
export function notSupported(path: FieldPath, value: unknown, supported: readonly string[]): FieldError {
  const quoted = supported.map((name) => JSON.stringify(name))
  const detail = quoted.length === 0 ? '' : `supported values: ${quoted.join(', ')}`
  return createValueError('FieldValueNotSupported', path, value, detail)
}

export function validateNonnegativeField(value: number | undefined, path: FieldPath): FieldError[] {
  return value !== undefined && value < 0 ? [invalid(path, value, 'must be greater than or equal to 0')] : []
}

/** Formats a single error, such as `spec.replicas: Invalid value: -1: …`. */
export function formatFieldError(error: FieldError): string {
  return `${error.field}: ${error.body}`
}

/** Formats errors as `[a, b]` without duplicates. A single error is printed without brackets. */
export function formatAggregateError(errors: readonly FieldError[]): string {
  const messages = [...new Set(errors.map(formatFieldError))]
  const [first] = messages
  return messages.length === 1 && first !== undefined ? first : `[${messages.join(', ')}]`
}

function createError(type: FieldErrorType, path: FieldPath, detail: string): FieldError {
  return { type, field: path.toString(), body: joinDetail(TYPE_TEXT[type], detail) }
}

function createValueError(type: FieldErrorType, path: FieldPath, value: unknown, detail: string): FieldError {
  const text = `${TYPE_TEXT[type]}: ${value === undefined ? 'null' : formatValue(value)}`
  return { type, field: path.toString(), body: joinDetail(text, detail) }
}

/** Formats objects like Go's JSON encoder, which escapes HTML characters. Strings are only quoted. */
function formatValue(value: unknown): string {
  const text = JSON.stringify(value)
  return typeof value === 'object' ? text.replace(/[<>&]/g, (char) => HTML_ESCAPES[char] ?? char) : text
}

const HTML_ESCAPES: Readonly<Record<string, string>> = { '<': '\\u003c', '>': '\\u003e', '&': '\\u0026' }

function joinDetail(text: string, detail: string): string {
  return detail === '' ? text : `${text}: ${detail}`
}
