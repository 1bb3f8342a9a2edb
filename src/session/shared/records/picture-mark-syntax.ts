// The syntax of picture marks, `[[NAME]]`, which lessons have since format version 1. A backslash before a mark
// keeps its brackets as text, so migrating a lesson or a draft adds one.

import { isJsonObject } from '../../../simulator/json.ts'
import type { Fields } from './record-format.ts'

/**
 * Captures a mark's backslash and its name. Code is matched first and left alone, because the shell also uses
 * double brackets.
 */
export const CODE_OR_MARK = /`[^`]*`|(\\)?\[\[([^[\]\n]+)\]\]/g

function escapeText(value: unknown): unknown {
  if (typeof value === 'string')
    return value.replaceAll(CODE_OR_MARK, (match) => (match.startsWith('`') ? match : `\\${match}`))
  if (!isJsonObject(value)) return value
  return Object.fromEntries(Object.entries(value).map(([language, text]) => [language, escapeText(text)]))
}

/** Escapes the double brackets in the text under `key`, which is a string or a map of languages. */
export const escapeMarks = (fields: Fields, key: string): Fields =>
  fields[key] === undefined ? fields : { ...fields, [key]: escapeText(fields[key]) }
