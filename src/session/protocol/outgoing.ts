// What leaves the browser or the test, or stays where others can read it.

/**
 * The option of every call whose result may leave the browser. By default, such a call replaces Secret values and
 * passwords, and rejects with `SECRETS_REMAIN` if it can't.
 */
export interface OutgoingOptions {
  /** True if the user has chosen to include them, or if the result stays in the browser. */
  readonly includeSecrets?: boolean
}

export interface OutgoingEntry {
  /** The name of a file, or null for a command. */
  readonly name: string | null
  /** The text, split so that every second part is a placeholder. */
  readonly parts: readonly string[]
}

/** The user's commands and files, as a link or an export contains them. */
export interface OutgoingContents {
  readonly entries: readonly OutgoingEntry[]
  /** The number of further entries, which would be too much to display. */
  readonly omittedCount: number
}

/** The parts of a saved session that the user has typed. */
export interface SavedTexts {
  /** As in a `Snapshot`. */
  readonly text: string
  readonly timelines?: string | undefined
  /** The files that only the page has, such as an editor's unsaved text. */
  readonly files: readonly (readonly [path: string, text: string])[]
}
