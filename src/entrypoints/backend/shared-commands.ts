// Lists the commands that a link or a file has replayed.

import type { StampedCommand } from '../../session/commands/commands.ts'
import { withKubectlPrefix } from '../../session/commands/kubectl-prefix.ts'
import type { SharedCommand } from '../../session/protocol/replay-report.ts'
import { actionLabel } from '../../session/readers/frames/action-labels.ts'
import { quoteValue, revealHiddenCharacters } from '../../session/shared/quote-value.ts'
import { mapLanguages } from '../../simulator/localized-text.ts'

/** Includes the commands that are marked as a lesson's script, because a link's author can set that mark. */
export function describeSharedCommands(commands: readonly StampedCommand[]): readonly SharedCommand[] {
  const branch = { commands: [...commands] }
  return commands.flatMap(({ command }) => {
    const label = actionLabel(
      command.do === 'kubectl' ? { ...command, line: withKubectlPrefix(command.line) } : command,
      branch,
    )
    if (label === null) return []
    const script = command.do === 'script' ? `\n${command.text}` : ''
    const text = mapLanguages((language) =>
      `${label[language]}${script}`.split('\n').map(revealHiddenCharacters).join('\n'),
    )
    const files = command.do === 'kubectl' ? Object.keys(command.files) : []
    return { text, files: files.map((name) => quoteValue(name)) }
  })
}
