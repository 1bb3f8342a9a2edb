// Finds the damage in a backup's record that parsing doesn't report: tolerant schemas drop invalid entries, and only
// the worker reads a session's text.

import { decompress, SizeBudget } from '../../../linux/encodings/decompress.ts'
import { MAX_FILE_BYTES } from '../../../session/protocol/calls.ts'
import { fromBase64Url } from '../../../session/shared/records/base64url.ts'
import type { RecordFormat } from '../../../session/shared/records/record-format.ts'
import { migrateRecord } from '../../../session/shared/records/record-format.ts'
import { getNested, isJsonObject, parseJson } from '../../../simulator/json.ts'

/** A snapshot is JSON, which is compressed for an exercise. */
export function isDecodable(text: string): boolean {
  if (parseJson(text) !== undefined) return true
  try {
    const bytes = decompress('deflate', fromBase64Url(text), new SizeBudget(MAX_FILE_BYTES))
    return parseJson(new TextDecoder().decode(bytes)) !== undefined
  } catch {
    return false
  }
}

function includesAll(parsed: unknown, stored: unknown): boolean {
  if (parsed === stored) return true
  if (typeof stored !== 'object' || stored === null || typeof parsed !== 'object' || parsed === null)
    return false
  const members = new Map(Object.entries(parsed))
  return Object.entries(stored).every(([key, member]) => includesAll(members.get(key), member))
}

/** True if parsing has dropped or replaced a part of the stored record. */
export function hasLostParts(format: RecordFormat<object>, stored: unknown, parsed: object): boolean {
  const migrated = migrateRecord(format, stored)
  if (migrated.status !== 'ok' || !isJsonObject(stored) || !isJsonObject(migrated.value)) return false
  if (getNested(stored, 'formatVersion') === format.version) return !includesAll(parsed, migrated.value)
  // An earlier version may have fields that no longer exist.
  const known = Object.entries(migrated.value).filter(([key]) => key in parsed)
  return known.length === 0 || !includesAll(parsed, Object.fromEntries(known))
}
