// Tells what the user has brought into a session from its own content, and redacts the user's commands.

import type { SessionCommand } from '../../../session/commands/commands.ts'
import { parseRawScenario } from '../../../session/scenarios/scenario-file.ts'
import type { Redactor } from '../../../session/secrets/redactor.ts'
import { listStrings, mapStrings } from '../../../session/secrets/redactor.ts'
import type { OpenedSession } from '../opened-session.ts'
import type { UserInput } from './session-secrets.ts'
import { findSessionSecrets } from './session-secrets.ts'

export function listUserInput({ session, practice, rawOptions: { file, images } }: OpenedSession): UserInput {
  const actions =
    practice?.record.acts.flatMap((action) => ('command' in action ? [action] : [])) ??
    session.actions.filter(({ at, scripted }) => at <= session.cursor && !scripted)
  const isCustom = file !== undefined
  return {
    commands: (isCustom ? session.actions : actions).map(({ command }) => command),
    texts: listStrings([file, images, isCustom && parseRawScenario(file)]),
    since: isCustom ? 0 : (actions[0]?.at ?? session.cursor + 1),
    course: practice?.exercise ?? (isCustom ? null : session.scenario),
  }
}

export const findSecrets = (opened: OpenedSession): Redactor =>
  findSessionSecrets(opened.session, listUserInput(opened))

/** The names of objects in the copy, by their different names in the original. */
export type Renames = ReadonlyMap<string, string>

export function redactCommand(
  command: SessionCommand,
  redactor: Redactor,
  renames: Renames = new Map(),
): SessionCommand {
  const rename = (text: string): string => text.replace(/[a-z\d-]+/g, (word) => renames.get(word) ?? word)
  if (command.do !== 'kubectl') return mapStrings(command, (text) => rename(redactor.redact(text)))
  const files = mapStrings(command.files, (text) => redactor.redactFile(text))
  return { ...command, line: rename(redactor.redact(command.line)), files }
}
