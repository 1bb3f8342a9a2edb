// Moves generated data, such as the lessons' first frames and the search indexes, from the page's script into the
// archive. It would be half of the script, which the browser inflates, hashes and parses before it shows anything.

import { createHash } from 'node:crypto'
import { READ_PACKED_TEXT } from '../../../src/entrypoints/page/single-file/parts.ts'

/** Matches the string in a generated data module. */
const JSON_LITERAL = /(?<=^export default JSON\.parse\()".*"/
/** For less data, a lookup in the archive costs more than it saves. */
const MIN_LENGTH = 20_000

/** Returns a module's data, and code that reads it from `path` on first import. Returns null for other modules. */
export function extractData(code: string): { code: string; path: string; json: string } | null {
  const [literal = ''] = JSON_LITERAL.exec(code) ?? []
  if (literal.length < MIN_LENGTH) return null
  const path = `data/${createHash('sha256').update(literal).digest('hex').slice(0, 16)}.json`
  return {
    code: code.replace(JSON_LITERAL, `${READ_PACKED_TEXT}('${path}')`),
    path,
    json: JSON.parse(literal),
  }
}
