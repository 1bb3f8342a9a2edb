// Everything that a user keeps or shares is a *record*: JSON with a schema and a version number. A format lives in a
// file named `*-format.ts`, together with the migrations from its earlier versions, so no other code sees an old
// shape. `entrypoints/page/saved-work/stored-formats.test.ts` fails if no fixture runs one of the migrations.

import type * as z from 'zod/mini'
import { isJsonObject } from '../../../simulator/json.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'

export type Fields = Readonly<Record<string, unknown>>

export interface RecordFormat<Value> {
  /** The version that this release writes. Data without a number has version 0. */
  readonly version: number
  /** Describes the current version, without `formatVersion`. */
  readonly schema: z.ZodMiniType<Value>
  /**
   * The function under `n` converts version `n - 1` to `n`. Its input isn't validated yet, so it passes on whatever
   * it doesn't recognize, for the schema to reject.
   */
  readonly migrations: Readonly<Record<number, (value: unknown) => unknown>>
}

export type RecordResult<Value> =
  | { readonly status: 'ok'; readonly value: Value }
  /** A later release has written the record. */
  | { readonly status: 'newer' }
  | { readonly status: 'damaged'; readonly issues: readonly z.core.$ZodIssue[] }

export const NEWER_RECORD: LocalizedText = {
  en: 'it was made with a newer version, so update Vitrine to open it',
  'zh-CN': '它由更新的版本生成，请更新 Vitrine 后再打开',
}

/** Adapts a migration that applies only to objects. */
export const migrateFields =
  (migrate: (fields: Fields) => unknown) =>
  (value: unknown): unknown =>
    isJsonObject(value) ? migrate(value) : value

/** If both names are present, the old one stays, so that a strict schema rejects it. */
export function renameField(fields: Fields, oldName: string, newName: string): Fields {
  const { [oldName]: value, ...others } = fields
  return value === undefined || newName in fields ? fields : { ...others, [newName]: value }
}

/**
 * Migrates each object in the list under `key`. Any other value is left unchanged, so that the schema reports
 * it.
 */
export function migrateItems(fields: Fields, key: string, migrate: (item: Fields) => Fields): Fields {
  const items = fields[key]
  if (!Array.isArray(items)) return fields
  return { ...fields, [key]: items.map((item: unknown) => (isJsonObject(item) ? migrate(item) : item)) }
}

/** Like `migrateItems`, for a single object. */
export function migrateChild(fields: Fields, key: string, migrate: (child: Fields) => Fields): Fields {
  const child = fields[key]
  return isJsonObject(child) ? { ...fields, [key]: migrate(child) } : fields
}

/** Returns the current version of a record, which isn't validated yet. */
export function migrateRecord(
  { version, migrations }: Omit<RecordFormat<unknown>, 'schema'>,
  stored: unknown,
): Exclude<RecordResult<unknown>, { status: 'damaged' }> {
  let value = stored
  let storedVersion = 0
  if (isJsonObject(stored) && typeof stored.formatVersion === 'number' && stored.formatVersion >= 0) {
    const { formatVersion, ...fields } = stored
    value = fields
    storedVersion = Math.floor(formatVersion)
  }
  if (storedVersion > version) return { status: 'newer' }
  for (let next = storedVersion + 1; next <= version; next++) value = migrations[next]?.(value) ?? value
  return { status: 'ok', value }
}

export function parseRecord<Value>(format: RecordFormat<Value>, stored: unknown): RecordResult<Value> {
  const migrated = migrateRecord(format, stored)
  if (migrated.status === 'newer') return migrated
  const { success, data, error } = format.schema.safeParse(migrated.value)
  return success ? { status: 'ok', value: data } : { status: 'damaged', issues: error.issues }
}

/** Returns null unless the record can be read. */
export function readRecord<Value>(format: RecordFormat<Value>, stored: unknown): Value | null {
  const result = parseRecord(format, stored)
  return result.status === 'ok' ? result.value : null
}

/** Adds the version number. */
export const toRecord = <Value extends object>(
  { version }: Pick<RecordFormat<Value>, 'version'>,
  value: Value,
): Value & { readonly formatVersion: number } => ({ formatVersion: version, ...value })
