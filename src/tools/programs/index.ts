// The programs on the user's computer: the standard Linux programs, kubectl, docker, jq, ssh, and local
// cluster tools such as minikube.

import type { Programs } from '../../linux/shell/program.ts'
import { PROGRAMS } from '../../linux/shell/programs/index.ts'
import { isCommand } from '../kubectl/command-line.ts'
import { CLIENT_PROGRAMS } from './kubectl-and-editors.ts'
import { TOOL_STUBS } from './lazy.ts'

/**
 * Names that are both kubectl subcommands and shell commands. A command line that matches the pattern goes to
 * kubectl.
 */
const AMBIGUOUS_COMMANDS: Readonly<Record<string, RegExp>> = {
  set: /^set (?:image|env|resources|selector|serviceaccount|subject|sa)\b/,
  wait: /--for\b/,
  exec: / -- /,
  top: /^top (?:no|po)/,
  cp: /\S:\//,
  diff: / -f ?/,
  // Matches no command line, so `test` always runs the shell command.
  test: /^$/,
}

/** True if the command is a kubectl subcommand typed without `kubectl`, such as `get pods`. */
function isImplicitKubectl(args: readonly string[]): boolean {
  const [name = ''] = args
  if (Object.hasOwn(AMBIGUOUS_COMMANDS, name)) return AMBIGUOUS_COMMANDS[name]?.test(args.join(' ')) === true
  return isCommand(name) && !Object.hasOwn(PROGRAMS.quick, name) && !Object.hasOwn(PROGRAMS.long, name)
}

/** `quick` programs are synchronous functions. `long` programs are tasks, which can wait. */
export const LAPTOP_PROGRAMS: Programs = {
  quick: { ...PROGRAMS.quick, ...TOOL_STUBS.quick },
  long: { ...PROGRAMS.long, ...CLIENT_PROGRAMS, ...TOOL_STUBS.long },
  expandShorthand: (args) => (isImplicitKubectl(args) ? ['kubectl', ...args] : args),
}
