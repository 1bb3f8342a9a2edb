// Finds the last simple commands of a script. A server among them is the reason why the script exists.
import type { CommandNode, Statement } from 'unbash'

export function lastCommands(statements: readonly Statement[]): ReadonlySet<CommandNode> {
  const found = new Set<CommandNode>()
  collect(statements, found)
  return found
}

/** Like `lastCommands`, for a single command such as a function's body. */
export function lastOf(node: CommandNode): ReadonlySet<CommandNode> {
  const found = new Set<CommandNode>()
  collectFrom(node, found)
  return found
}

function collect(statements: readonly Statement[], found: Set<CommandNode>): void {
  const last = statements.at(-1)
  if (last === undefined) return
  const { command } = last
  const end = command.type === 'AndOr' ? command.commands.at(-1) : command
  if (end === undefined) return
  // All parts of a pipe end together.
  for (const one of end.type === 'Pipeline' ? end.commands : [end]) collectFrom(one as CommandNode, found)
}

function collectFrom(node: CommandNode, found: Set<CommandNode>): void {
  switch (node.type) {
    case 'Command':
      found.add(node)
      return
    case 'Redirected':
      return collectFrom(node.command, found)
    case 'BraceGroup':
    case 'Subshell':
      return collect(node.body.commands, found)
    case 'If':
      for (const { then } of [node, ...node.elif]) collect(then.commands, found)
      return collect(node.else?.commands ?? [], found)
    case 'Case':
      for (const { body } of node.items) collect(body?.commands ?? [], found)
      return
    default:
      return
  }
}
