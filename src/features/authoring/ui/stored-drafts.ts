// Keeps drafts in localStorage, each under a key of its own, so that two tabs never overwrite each other's.

import type { Draft } from './draft.ts'

const PREFIX = 'vitrine.lesson-draft '

/** Null if there is none, or if storage holds something else. */
export function readDraft(id: string): Draft | null {
  try {
    const draft: Draft = JSON.parse(localStorage.getItem(PREFIX + id) ?? '')
    const isWhole = [draft.entries, draft.leftOut, draft.different].every(Array.isArray) && draft.id === id
    return isWhole && typeof draft.head.name === 'string' && draft.entries.every(({ step }) => step)
      ? draft
      : null
  } catch {
    return null
  }
}

/** The newest first. */
export function storedDrafts(): readonly Draft[] {
  try {
    return Object.keys(localStorage)
      .flatMap((key) => (key.startsWith(PREFIX) ? (readDraft(key.slice(PREFIX.length)) ?? []) : []))
      .toSorted((a, b) => b.changedAt - a.changedAt)
  } catch {
    return []
  }
}

/** False if storage is full or refused. */
export function storeDraft(draft: Draft): boolean {
  try {
    localStorage.setItem(PREFIX + draft.id, JSON.stringify(draft))
    return true
  } catch {
    return false
  }
}

export const deleteDraft = (id: string): void => localStorage.removeItem(PREFIX + id)
