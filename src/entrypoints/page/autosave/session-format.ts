// The formats of a saved session, of the files that it was built from, and of a tab's references to its sessions.

import * as z from 'zod/mini'
import type { Fields, RecordFormat } from '../../../session/shared/records/record-format.ts'
import { migrateFields } from '../../../session/shared/records/record-format.ts'
import {
  folderFiles,
  list,
  localizedText,
  textsByName,
  tolerantList,
} from '../../../session/shared/records/record-schemas.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import { editorDraft } from '../../../ui/store/editor-draft-format.ts'

const session = z.object({
  /** The serialized session and its other timelines (see `Snapshot`), which the worker validates. */
  text: z.string(),
  timelines: z.optional(z.string()),
  isPlaying: z.boolean(),
  /** The query string of the session's page, including the `?`, and the URL fragment that the session started from. */
  query: z.string(),
  initialFragment: z.string(),
  /** Null until the page has shown the session. */
  title: z.nullable(localizedText),
  /** When the user last acted, in milliseconds since the Unix epoch. */
  changedAt: z.number(),
  /** False if a link or a file would give the same session. It is then kept only for a reload. */
  isWork: z.boolean(),
  /** True for a cluster without a lesson or an exercise. */
  isLab: z.boolean(),
  /** True if the user has declined the offer to restore it. */
  isDismissed: z.boolean(),
  /** False if the session began with the commands of a link or a file. */
  isOwn: z.boolean(),
  hasRunCommand: z.boolean(),
  /** True if the user's secrets were replaced before it was stored. */
  hasPlaceholders: z.optional(z.boolean()),
  /** The files of the YAML editor. */
  files: textsByName,
  /** The unsaved text of the terminal's editors, by file name. */
  editorDrafts: z.readonly(z.record(z.string(), editorDraft)),
  /** The files that the page offers to restore. */
  lostFiles: list(
    z.object({
      machine: z.optional(z.string()),
      path: z.string(),
      text: z.string(),
      isExecutable: z.boolean(),
    }),
  ),
  /** When the learner started the exercise, and which hints or solution they have seen. */
  attempt: z.object({ startedAt: z.number(), hints: list(z.string()), sawSolution: z.boolean() }),
})

export type SavedSession = Readonly<z.infer<typeof session>>

/** Version 0 gained fields over several releases, and has none of those for the list of saved work. */
function completeSession(stored: Fields): Fields {
  const {
    query = '?scenario=lab',
    initialFragment,
    isUnchanged,
    hasRunCommand,
    hadSourceFiles,
    timelines,
    attempt,
  } = stored
  return {
    query,
    isOwn: initialFragment === '',
    hasRunCommand: false,
    files: {},
    lostFiles: [],
    ...stored,
    title: null,
    changedAt: isJsonObject(attempt) ? attempt.startedAt : undefined,
    isWork:
      isUnchanged !== true ||
      [hasRunCommand, hadSourceFiles].includes(true) ||
      timelines !== undefined ||
      Object.keys(stored.files ?? {}).length > 0,
    isLab: new URLSearchParams(String(query)).get('scenario') === 'lab',
    isDismissed: false,
    editorDrafts: {},
  }
}

export const sessionFormat: RecordFormat<SavedSession> = {
  version: 1,
  schema: session,
  migrations: { 1: migrateFields(completeSession) },
}

const machines = z.object({
  nodes: z.number(),
  zones: z.number(),
  nodeCpu: z.union([z.string(), z.number()]),
  nodeMemory: z.string(),
})

/** A `UserApplication`, with its Secret values replaced. */
const sources = z.object({
  changedAt: z.number(),
  files: folderFiles,
  /** Absent if the files haven't been edited since they were applied. */
  appliedFiles: z.optional(folderFiles),
  fixedPaths: list(z.string()),
  /** The files in which something was replaced. If absent, that may be any of them. */
  redactedPaths: z.optional(list(z.string())),
  machines,
  report: z.object({
    objects: z.number(),
    workloads: z.number(),
    machines: z.nullable(machines),
    assumptions: list(z.object({ kind: z.string(), text: localizedText, subjects: list(z.string()) })),
    mistakes: list(
      z.object({
        file: z.string(),
        line: z.nullable(z.number()),
        subject: z.nullable(z.string()),
        text: localizedText,
      }),
    ),
  }),
})

export type SavedSources = Readonly<z.infer<typeof sources>>

export const sourcesFormat: RecordFormat<SavedSources> = { version: 1, schema: sources, migrations: {} }

const presentation = z.object({
  url: z.string(),
  session,
  lecture: z.object({
    shownIds: list(z.string()),
    ownActions: list(z.string()),
    componentIndex: z.number(),
    isClosing: z._default(z.boolean(), false),
  }),
})

export const presentationFormat: RecordFormat<z.infer<typeof presentation>> = {
  version: 1,
  schema: presentation,
  migrations: {
    1: migrateFields((stored) => ({ ...stored, session: migrateFields(completeSession)(stored.session) })),
  },
}

export type PageEntry = readonly [url: string, key: string]

/** The key of the session at each URL in the tab's history, newest first. */
export const tabPagesFormat: RecordFormat<{ readonly pages: readonly PageEntry[] }> = {
  version: 1,
  schema: z.object({ pages: tolerantList(z.tuple([z.string(), z.string()])) }),
  migrations: { 1: (pages) => ({ pages }) },
}

export const lastLabFormat: RecordFormat<{ readonly key: string }> = {
  version: 1,
  schema: z.object({ key: z.string() }),
  migrations: { 1: (key) => ({ key }) },
}
