// Replaces the user's secrets in a saved session. It runs after every action, so it doesn't replay the result.

import type * as Exercises from '../../../features/practice/model/open-exercise.ts'
import type { SessionCommand } from '../../../session/commands/commands.ts'
import { HISTORY_FILE_PREFIX } from '../../../session/protocol/calls.ts'
import type { SavedTexts } from '../../../session/protocol/outgoing.ts'
import { formatHistoryFile } from '../../../session/share-links/compressed-link.ts'
import type { SharedSession } from '../../../session/share-links/write-link.ts'
import { deepEqual } from '../../../simulator/json.ts'
import type { OpenedSession } from '../opened-session.ts'
import { findSessionSecrets } from './session-secrets.ts'
import { listUserInput, redactCommand } from './user-input.ts'

type Action = object & { readonly command?: SessionCommand }

interface History {
  readonly actions: readonly Action[]
  write(actions: readonly Action[]): string
}

function readHistory(text: string, getExercises: () => typeof Exercises): History {
  if (text.startsWith(HISTORY_FILE_PREFIX)) {
    const shared = JSON.parse(text.slice(HISTORY_FILE_PREFIX.length, text.lastIndexOf('}'))) as SharedSession
    return {
      actions: shared.commands,
      write: (commands) => formatHistoryFile(JSON.stringify({ ...shared, commands })),
    }
  }
  const { decodeRecord, encodeRecord } = getExercises()
  const record = decodeRecord(text)
  return {
    actions: record.acts,
    write: (acts) => encodeRecord({ ...record, acts: acts as typeof record.acts }),
  }
}

/** Returns null if the texts have no secret. A lesson's or an exercise's own values stay, also a custom one's. */
export function redactSaved(
  opened: OpenedSession,
  { text, timelines, files }: SavedTexts,
  getExercises: () => typeof Exercises,
): SavedTexts | null {
  const history = readHistory(text, getExercises)
  const others = timelines === undefined ? undefined : (JSON.parse(timelines) as { actions: string[] })
  const otherActions = others?.actions.map((action) => JSON.parse(action) as Action) ?? []
  const redactor = findSessionSecrets(opened.session, {
    commands: [...history.actions, ...otherActions].flatMap(({ command }) => command ?? []),
    texts: [],
    files,
    since: listUserInput(opened).since,
    course: opened.practice?.exercise ?? opened.session.scenario,
  })
  if (redactor.isEmpty) return null
  const redactAction = (action: Action): Action =>
    action.command === undefined ? action : { ...action, command: redactCommand(action.command, redactor) }
  const actions = history.actions.map(redactAction)
  // A timeline's title may quote its first command.
  const redactTitle = (key: string, value: unknown): unknown =>
    typeof value === 'string' && (key === 'en' || key === 'zh-CN' || key === 'label')
      ? redactor.redactDisplayed(value)
      : value
  const redactedOthers = others && {
    ...others,
    actions: otherActions.map((action) => JSON.stringify(redactAction(action))),
  }
  const saved: SavedTexts = {
    text: deepEqual(actions, history.actions) ? text : history.write(actions),
    timelines: redactedOthers && JSON.stringify(redactedOthers, redactTitle),
    files: files.map(([path, content]) => [path, redactor.redactFile(content)]),
  }
  const isSame = saved.text === text && saved.timelines === timelines && deepEqual(saved.files, files)
  return isSame ? null : saved
}
