// Helm's command definitions, argument parsing and usage errors. Models the user-visible parts of cobra.

import type { Task } from '../../simulator/task.ts'
import { print, printError } from '../shared/effects.ts'
import { CommandFailure } from '../shared/failure.ts'
import type { FlagSpec, Flags } from '../shared/flags.ts'
import { findFirstPositional, flag, GLOBAL_FLAGS, parseFlags } from '../shared/flags.ts'
import { formatIgnoredFlags } from '../shared/ignored-flags.ts'
import { HelmError } from './errors.ts'
import { findIgnoredFlags } from './ignored-flags.ts'

/** The upper bound of `argCountRange` for a command that takes a list of arguments. */
export const MAX_ARGS = 100

export interface Invocation {
  readonly args: readonly string[]
  readonly flags: Flags
  /** The namespace from `--namespace`, `HELM_NAMESPACE` or the kubeconfig. */
  readonly namespace: string
  readonly directory: string
  readonly environment: ReadonlyMap<string, string>
  /** The text that was piped in. */
  readonly stdin: () => Task<string>
}

export interface Command {
  readonly name: string
  readonly aliases?: readonly string[]
  readonly summary: string
  /** The arguments, such as `[NAME] [CHART]`. */
  readonly usage?: string
  /** The minimum and maximum number of arguments. */
  readonly argCountRange?: readonly [min: number, max: number]
  readonly flags?: readonly FlagSpec[]
  readonly run?: (invocation: Invocation) => Task<void>
  readonly subcommands?: readonly Command[]
}

/** Flags that every command accepts, in addition to the global flags shared with kubectl. */
const HELM_GLOBAL_FLAGS: readonly FlagSpec[] = [
  ...['kube-context', 'kube-apiserver', 'kube-token', 'kube-as-user', 'registry-config'].map((name) =>
    flag(name),
  ),
  ...['repository-cache', 'repository-config', 'burst-limit', 'qps'].map((name) => flag(name)),
  flag('debug', 'bool'),
]

const findCommand = (commands: readonly Command[], name: string): Command | undefined =>
  commands.find((command) => command.name === name || command.aliases?.includes(name) === true)

export interface ParsedCommand {
  readonly command: Command
  readonly args: readonly string[]
  readonly flags: Flags
}

/** Resolves the subcommand and parses its flags. Returns null if it printed help instead. */
export function* parseCommand(
  command: Command,
  argv: readonly string[],
  path = command.name,
): Task<ParsedCommand | null> {
  const specs = [...(command.flags ?? []), ...HELM_GLOBAL_FLAGS]
  const nameIndex = findFirstPositional(argv, [...specs, ...GLOBAL_FLAGS])
  const subcommand = findCommand(command.subcommands ?? [], argv[nameIndex] ?? '')
  if (subcommand !== undefined)
    return yield* parseCommand(
      subcommand,
      argv.filter((_arg, i) => i !== nameIndex),
      `${path} ${subcommand.name}`,
    )
  const { args, flags, rest } = parseFlags(path, argv, specs)
  if (flags.bool('help') || (command.run === undefined && args.length === 0)) {
    yield* print(formatHelp(command, path))
    return null
  }
  if (command.run === undefined) throw unknownCommandError(command, path, args[0] ?? '')
  const allArgs = [...args, ...(rest ?? [])]
  validateArgCount(command, path, allArgs.length)
  const ignored = findIgnoredFlags(path, flags)
  if (ignored.length > 0) yield* printError(formatIgnoredFlags(ignored))
  return { command, args: allArgs, flags }
}

function unknownCommandError({ subcommands = [] }: Command, path: string, name: string): HelmError {
  const suggestions = subcommands.filter((subcommand) => name.length > 1 && subcommand.name.startsWith(name))
  const hint =
    suggestions.length === 0
      ? ''
      : `\nDid you mean this?\n${suggestions.map((subcommand) => `\t${subcommand.name}\n`).join('')}\n`
  return new HelmError(
    `unknown command ${JSON.stringify(name)} for "${path}"\n${hint}Run '${path} --help' for usage.`,
  )
}

function validateArgCount(
  { usage = '', argCountRange = [0, 0] }: Command,
  path: string,
  count: number,
): void {
  const [min, max] = argCountRange
  if (count >= min && count <= max) return
  const plural = (number: number): string => `${number} argument${number === 1 ? '' : 's'}`
  let requirement: string
  if (min === max) requirement = min === 0 ? 'accepts no arguments' : `requires ${plural(min)}`
  else if (count < min) requirement = `requires at least ${plural(min)}`
  else requirement = `accepts at most ${plural(max)}`
  throw new HelmError(`"${path}" ${requirement}\n\nUsage:  ${path} ${usage === '' ? '' : `${usage} `}[flags]`)
}

function formatHelp({ summary, usage = '', flags = [], subcommands = [] }: Command, path: string): string {
  const width = Math.max(0, ...subcommands.map(({ name }) => name.length))
  const commands = subcommands
    .map((subcommand) => `  ${subcommand.name.padEnd(width)}  ${subcommand.summary}\n`)
    .join('')
  const synopsis = subcommands.length > 0 ? '[command]' : `${usage} [flags]`.trim()
  const options = flags.map(
    ({ name, short, type }) =>
      `  ${short === undefined ? '   ' : `-${short},`} --${name}${type === 'bool' ? '' : ` ${type}`}\n`,
  )
  return [
    `\n${summary.charAt(0).toUpperCase()}${summary.slice(1)}.\n\nUsage:\n  ${path} ${synopsis}\n`,
    commands === '' ? '' : `\nAvailable Commands:\n${commands}`,
    options.length === 0 ? '' : `\nFlags:\n${options.join('')}`,
    subcommands.length === 0
      ? ''
      : `\nUse "${path} [command] --help" for more information about a command.\n`,
  ].join('')
}

/** Returns the message to print after `Error: `, or undefined for an unexpected error. */
export function getHelmErrorMessage(error: unknown): string | undefined {
  if (error instanceof HelmError) return error.message
  if (!(error instanceof CommandFailure)) return undefined
  return error.stderr
    .replace(/^(?:error: |Error from server[^:]*: )/i, '')
    .replace(/\nSee '.*$/s, '')
    .trimEnd()
}
