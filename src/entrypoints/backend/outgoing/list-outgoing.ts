// Lists the commands and files that a link or an export would contain, so that the user can read them first.

import type { SessionCommand } from '../../../session/commands/commands.ts'
import type { OutgoingContents, OutgoingEntry } from '../../../session/protocol/outgoing.ts'
import { splitAtPlaceholders } from '../../../session/secrets/placeholders.ts'
import { redactYaml } from '../../../session/secrets/redact-yaml.ts'
import type { OpenedSession } from '../opened-session.ts'
import { findSecrets, listUserInput, redactCommand } from './user-input.ts'

/** The page lays out this many characters without a noticeable pause. */
const MAX_LENGTH = 300_000

type Text = readonly [name: string | null, text: string]

/** A fault or a new node has nothing that the user has typed. */
function listTexts(command: SessionCommand): readonly Text[] {
  if (command.do === 'kubectl') return [[null, command.line], ...Object.entries(command.files)]
  if (command.do === 'script') return [[command.name, command.text]]
  const isFromProgram = ['request', 'forward', 'pass-input', 'answer-call'].includes(command.do)
  return isFromProgram ? [[null, JSON.stringify(command)]] : []
}

export function listOutgoing(opened: OpenedSession, includeSecrets: boolean): OutgoingContents {
  const redactor = includeSecrets ? null : findSecrets(opened)
  const { file, images } = opened.rawOptions
  const sources = Object.entries({ 'scenario.yaml': file, 'images.yaml': images }).flatMap(
    ([name, text]): Text[] => (text ? [[name, redactor === null ? text : redactYaml(text, redactor)]] : []),
  )
  const texts = listUserInput(opened).commands.flatMap((command) =>
    listTexts(redactor === null ? command : redactCommand(command, redactor)),
  )
  const entries: OutgoingEntry[] = []
  const listedFiles = new Set<string>()
  let [length, omittedCount] = [0, 0]
  for (const [name, text] of [...texts, ...sources]) {
    // Several commands may carry the same file.
    if (name !== null && listedFiles.has(`${name}\n${text}`)) continue
    if (name !== null) listedFiles.add(`${name}\n${text}`)
    if (length + text.length > MAX_LENGTH) omittedCount++
    else {
      length += text.length
      entries.push({ name, parts: splitAtPlaceholders(text) })
    }
  }
  return { entries, omittedCount }
}
