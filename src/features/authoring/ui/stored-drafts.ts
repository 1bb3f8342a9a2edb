// Stores drafts in localStorage under separate keys, so that tabs editing different drafts do not overwrite
// each other.

import type { Draft } from './draft.ts'

const STORAGE_KEY_PREFIX = 'vitrine.lesson-draft '

/** Returns null if the draft does not exist or the stored value is malformed. */
export function readStoredDraft(id: string): Draft | null {
  try {
    const draft: Draft = JSON.parse(localStorage.getItem(STORAGE_KEY_PREFIX + id) ?? '')
    const isWellFormed =
      [draft.entries, draft.leftOut, draft.different].every(Array.isArray) &&
      draft.id === id &&
      typeof draft.head.name === 'string' &&
      draft.entries.every(({ step }) => step)
    return isWellFormed ? draft : null
  } catch {
    return null
  }
}

/** Returns all stored drafts, most recently modified first. */
export function listStoredDrafts(): readonly Draft[] {
  try {
    return Object.keys(localStorage)
      .filter((key) => key.startsWith(STORAGE_KEY_PREFIX))
      .flatMap((key) => readStoredDraft(key.slice(STORAGE_KEY_PREFIX.length)) ?? [])
      .toSorted((a, b) => b.changedAt - a.changedAt)
  } catch {
    return []
  }
}

/** Returns false if storage is full or unavailable. */
export function storeDraft(draft: Draft): boolean {
  try {
    localStorage.setItem(STORAGE_KEY_PREFIX + draft.id, JSON.stringify(draft))
    return true
  } catch {
    return false
  }
}

export const deleteDraft = (id: string): void => localStorage.removeItem(STORAGE_KEY_PREFIX + id)
