// Lists the commands with which the learner changed the cluster during an incident.

import type { CommandView } from '../../../../session/protocol/views.ts'
import { CONTINUATION_PROMPT, EDITOR_PROMPT } from '../../../../ui/store/terminal.ts'

type Command = Pick<CommandView, 'seq' | 'at' | 'line' | 'linePrompt'>

interface Marker {
  readonly at: number
  readonly isReadOnly?: boolean
}

/** Input that closes an editor or a here-document makes the change, but is named after the line that opened it. */
export function listChanges(
  commands: readonly Command[],
  markers: readonly Marker[],
): readonly Pick<Command, 'seq' | 'line'>[] {
  let openingLine = ''
  return commands.flatMap(({ seq, at, line, linePrompt }) => {
    if (linePrompt !== EDITOR_PROMPT && linePrompt !== CONTINUATION_PROMPT) openingLine = line
    const isChange = markers.some((marker) => marker.at === at && !marker.isReadOnly)
    return isChange ? [{ seq, line: openingLine || line }] : []
  })
}
