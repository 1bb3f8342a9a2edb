// Lists the sessions, exams and lesson drafts in this browser, including those that this version can't read.

import { parseRecord } from '../../../session/shared/records/record-format.ts'
import type { Language } from '../../../simulator/localized-text.ts'
import { removeStored } from '../../../ui/store/storage.ts'
import { waitForWrites } from '../autosave/session-writer.ts'
import type { WorkItem } from './collections.ts'
import { COLLECTIONS, listRecords } from './collections.ts'

export interface WorkRow {
  readonly key: string
  readonly item: WorkItem | 'newer' | 'damaged'
  /** Resolves with false if the record stays. */
  delete(): Promise<boolean>
}

export interface WorkList {
  /** Newest first. */
  readonly rows: readonly WorkRow[]
  /** False if storage has failed, so that there may be more work. */
  readonly isComplete: boolean
}

const getTime = ({ item }: WorkRow): number => (typeof item === 'string' ? 0 : item.changedAt)

export async function listWorkRows(language: Language): Promise<WorkList> {
  await waitForWrites()
  const rows: WorkRow[] = []
  let isComplete = true
  for (const collection of COLLECTIONS) {
    if (collection.describe === undefined) continue
    const listing = await listRecords(collection)
    isComplete &&= listing.isComplete
    for (const [key, stored] of listing.records) {
      const result = parseRecord(collection.format, stored)
      const item = result.status === 'ok' ? collection.describe(result.value, key, language) : result.status
      if (item === null) continue
      const remove = async (): Promise<boolean> =>
        typeof item === 'string' || item.delete === undefined
          ? (collection.remove ?? removeStored)(key)
          : item.delete()
      rows.push({ key, item, delete: remove })
    }
  }
  return { rows: rows.sort((a, b) => getTime(b) - getTime(a)), isComplete }
}
