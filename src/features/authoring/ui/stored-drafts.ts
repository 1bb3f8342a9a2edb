// Stores drafts in localStorage under separate keys, so that tabs editing different drafts do not overwrite
// each other.

import { listStoredKeys, readStored, removeStored, writeStored } from '../../../ui/store/storage.ts'
import type { Draft } from './draft.ts'
import { draftFormat } from './draft-format.ts'

export const DRAFT_PREFIX = 'vitrine.lesson-draft '

/** Returns null if the draft does not exist or can't be read. */
export const readStoredDraft = (id: string): Draft | null => readStored(draftFormat, DRAFT_PREFIX + id)

/** Returns all stored drafts, most recently modified first. */
export const listStoredDrafts = (): readonly Draft[] =>
  listStoredKeys(DRAFT_PREFIX)
    .flatMap((key) => readStored(draftFormat, key) ?? [])
    .toSorted((a, b) => b.changedAt - a.changedAt)

/** Returns false if storage is full or unavailable. */
export const storeDraft = (draft: Draft): boolean => writeStored(draftFormat, DRAFT_PREFIX + draft.id, draft)

export const deleteDraft = (id: string): void => void removeStored(DRAFT_PREFIX + id)
