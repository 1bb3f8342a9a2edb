// Runs a kubectl command line: resolves the command and subcommand, parses flags and prints help. Unknown
// commands fail with the same message as in real kubectl. A real command or flag that isn't implemented is
// reported as not simulated.

import { editDistance } from '../../cluster/api/edit-distance.ts'
import { parseDuration } from '../../cluster/api/formats/duration.ts'
import type { RequestEffect } from '../../cluster/client/index.ts'
import { joinPath } from '../../linux/files/files.ts'
import { getOwn } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { getLazyCode } from '../../simulator/task.ts'
import { print, printError } from '../shared/effects.ts'
import { CommandFailure, failure, notSimulated, usageError } from '../shared/failure.ts'
import type { FlagSpec, Flags } from '../shared/flags.ts'
import { findFirstPositional, GLOBAL_FLAGS, parseFlags } from '../shared/flags.ts'
import { withIdentity } from '../shared/identity.ts'
import { formatIgnoredFlags } from '../shared/ignored-flags.ts'
import { alignTabs, DESCRIBE_TABS } from '../shared/print/tab-writer.ts'
import type { Command, LazyFeatures, UpstreamFlag } from './command.ts'
import { COMMAND_NAMES, commandsFor } from './commands/lazy.ts'
import type { ClientConfig } from './kubeconfig.ts'
import { resolveClientConfig } from './kubeconfig.ts'
import type { CommandFiles } from './manifests/files.ts'
import { withStrayTextHints } from './manifests/manifest-files.ts'

export interface KubectlCommandLine {
  /** The arguments after `kubectl`. */
  readonly args: readonly string[]
  readonly files: CommandFiles
  readonly lazy: LazyFeatures
  readonly directory: string
  readonly stdin: string | null
  /** The kubeconfig files to use if `--kubeconfig` is not set. */
  readonly configFiles: readonly string[]
  /** The user's text editor. */
  readonly editor: string
}

/** Real kubectl commands that are not implemented, each with a suggested alternative or an empty string. */
const UNSUPPORTED_COMMANDS: Readonly<Record<string, string>> = {
  alpha: '',
  plugin: '',
  options: '"kubectl COMMAND --help" lists the flags of a command',
}

/** Runs a kubectl command line and returns its exit code. */
export function* runKubectl(line: KubectlCommandLine): Task<number> {
  try {
    yield* dispatch(line)
    return 0
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    if (error.stderr !== '') yield* printError(error.stderr)
    return error.exitCode
  }
}

/** Whether `name` is a kubectl command, including those that are not implemented. */
export const isCommand = (name: string): boolean =>
  COMMAND_NAMES.has(name) || Object.hasOwn(UNSUPPORTED_COMMANDS, name) || name === 'help'

function* dispatch(line: KubectlCommandLine): Task<void> {
  const { args } = line
  const getUpstreamFlags = () => line.lazy.findUpstreamCommand('kubectl')?.flags ?? []
  const commandIndex = findFirstPositional(args, GLOBAL_FLAGS, getUpstreamFlags)
  const verb = args[commandIndex]
  const rest = args.filter((_arg, i) => i !== commandIndex)
  // Reject invalid flags before printing the help.
  if (verb === undefined) parseFlags('kubectl', args, [], getUpstreamFlags)
  const commands = commandsFor(yield* getLazyCode(), args)
  if (verb === undefined || verb === 'help') {
    yield* printHelp(commands, verb === 'help' ? rest : [], line.lazy)
    return
  }
  const command = findCommand(commands, verb)
  if (command === undefined) throw unknownCommand(commands, verb)
  yield* runCommand(command, rest, line)
}

function unknownCommand(commands: readonly Command[], verb: string): CommandFailure {
  const alternative = getOwn(UNSUPPORTED_COMMANDS, verb)
  if (alternative !== undefined) return notSimulated(`"kubectl ${verb}"`, alternative)
  const suggestions = commands
    .filter(({ name, suggestedFor = [] }) => isSimilar(name, verb) || suggestedFor.includes(verb))
    .map(({ name }) => `\t${name}\n`)
  const hint = suggestions.length === 0 ? '' : `\nDid you mean this?\n${suggestions.join('')}`
  return new CommandFailure(`error: unknown command "${verb}" for "kubectl"\n${hint}`)
}

/** The default of Cobra's `SuggestionsMinimumDistance`. */
const MAX_SUGGESTION_DISTANCE = 2

function isSimilar(name: string, input: string): boolean {
  return name.startsWith(input) || editDistance(name, input) <= MAX_SUGGESTION_DISTANCE
}

export function findCommand(commands: readonly Command[], name: string): Command | undefined {
  return commands.find((command) => command.name === name || command.aliases?.includes(name) === true)
}

/** Throws if only the real kubectl has the subcommand. */
function findSubcommand(
  { subcommands }: Command,
  path: string,
  name: string | undefined,
  lazy: LazyFeatures,
): Command | undefined {
  if (subcommands === undefined || name === undefined) return undefined
  const subcommand = findCommand(subcommands, name)
  if (subcommand === undefined && lazy.findUpstreamCommand(`${path} ${name}`) !== undefined)
    throw notSimulated(`"${path} ${name}"`)
  return subcommand
}

/** Warns about ignorable flags, and throws for any other, because ignoring it would change the result. */
function* reportUnsimulatedFlags(
  path: string,
  names: readonly string[],
  specs: readonly UpstreamFlag[],
): Task<void> {
  const rejected = specs.find(({ name, isIgnorable }) => !isIgnorable && names.includes(name))
  if (rejected !== undefined) throw notSimulated(`"${path} --${rejected.name}"`)
  yield* printError(formatIgnoredFlags(names.map((name) => `--${name}`)))
}

function parseCommandFlags(
  { flags, convertFlagError }: Command,
  path: string,
  argv: readonly string[],
  getUpstreamFlags: () => readonly UpstreamFlag[],
): ReturnType<typeof parseFlags> {
  try {
    return parseFlags(path, argv, flags, getUpstreamFlags)
  } catch (error) {
    throw error instanceof CommandFailure ? (convertFlagError?.(error) ?? error) : error
  }
}

function* runCommand(
  command: Command,
  argv: readonly string[],
  line: KubectlCommandLine,
  parentPath = 'kubectl',
): Task<void> {
  const commandPath = `${parentPath} ${command.name}`
  const getUpstreamFlags = () => line.lazy.findUpstreamCommand(commandPath)?.flags ?? []
  const commandIndex = findFirstPositional(argv, [...command.flags, ...GLOBAL_FLAGS], getUpstreamFlags)
  const subcommand = findSubcommand(command, commandPath, argv[commandIndex], line.lazy)
  if (subcommand !== undefined) {
    const rest = argv.filter((_arg, i) => i !== commandIndex)
    yield* runCommand(subcommand, rest, line, commandPath)
    return
  }
  const { args, flags, rest, normalizedFlags, fallbackFlags } = parseCommandFlags(
    command,
    commandPath,
    argv,
    getUpstreamFlags,
  )
  if (flags.bool('help')) {
    yield* print(formatCommandHelp(command, commandPath, line.lazy))
    return
  }
  if (fallbackFlags.length > 0) yield* reportUnsimulatedFlags(commandPath, fallbackFlags, getUpstreamFlags())
  if (command.run === undefined) {
    if (args.length > 0) throw usageError(commandPath, `unknown command "${args.join(' ')}"`)
    throw new CommandFailure(formatCommandHelp(command, commandPath, line.lazy))
  }
  const { files, lazy, directory, stdin, editor } = line
  const kubeconfigFlag = flags.text('kubeconfig')
  const configFiles = kubeconfigFlag === '' ? line.configFiles : [joinPath(directory, kubeconfigFlag)]
  // `kubectl config` must work without a reachable server, or it couldn't repair a broken kubeconfig.
  const clientConfig = parentPath === 'kubectl config' ? null : yield* connect(configFiles, command, flags)
  if (flags.has('record'))
    yield* printError('Flag --record has been deprecated, --record will be removed in the future\n')
  const changeCause = flags.bool('record') ? [commandPath, ...args, ...normalizedFlags].join(' ') : ''
  const invocation = {
    command: commandPath,
    args,
    flags,
    rest,
    files,
    lazy,
    directory,
    stdin,
    editor,
    namespace: clientConfig?.namespace ?? '',
    configFiles,
    isAdministrator: Object.keys(clientConfig?.headers ?? {}).length === 0,
    changeCause,
  }
  const task = withRequestTimeout(
    requestTimeout(flags),
    withStrayTextHints(invocation, command.run(invocation)),
  )
  if (clientConfig === null) return yield* task
  yield* withIdentity(clientConfig.headers, flags.has('v') ? lazy.logRequests(invocation, task) : task)
}

/**
 * Returns `--request-timeout` in microseconds, or 0 for the default timeout. A flag value without a unit is
 * in seconds.
 */
function requestTimeout(flags: Flags): number {
  const timeout = flags.text('request-timeout')
  return /^\d+$/.test(timeout) ? Number(timeout) * 1_000_000 : (parseDuration(timeout) ?? 0)
}

/** Applies a timeout to every request that the task makes. */
function* withRequestTimeout(timeoutMicros: number, task: Task<void>): Task<void> {
  if (timeoutMicros === 0) return yield* task
  for (let next = task.next(); next.done !== true; ) {
    const { value } = next
    const limit: Pick<RequestEffect, 'timeoutMicros'> = { timeoutMicros }
    next = task.next(yield value.effect === 'request' ? Object.assign({}, value, limit) : value)
  }
}

/** Resolves the credentials, the impersonation headers and the namespace for the command's requests. */
function* connect(configFiles: readonly string[], command: Command, flags: Flags): Task<ClientConfig> {
  // A command's own flag may share its name with a connection flag, as in `create rolebinding --user`. It
  // must not affect the connection.
  const isLocalFlag = (name: string): boolean => command.flags.some((flag) => flag.name === name)
  const clientConfig = yield* resolveClientConfig(configFiles, (name) =>
    isLocalFlag(name) ? '' : flags.text(name),
  )
  const [user, groups, token] = [flags.text('as'), flags.list('as-group'), flags.text('token')]
  if (user === '' && groups.length > 0)
    throw failure('requesting groups or user-extra for  without impersonating a user')
  const headers = {
    ...clientConfig.headers,
    ...(user === '' ? {} : { 'impersonate-user': user }),
    ...(groups.length === 0 ? {} : { 'impersonate-group': groups.join(',') }),
    ...(token === '' ? {} : { authorization: `Bearer ${token}` }),
  }
  return { namespace: flags.text('namespace') || clientConfig.namespace, headers }
}

function* printHelp(
  rootCommands: readonly Command[],
  argv: readonly string[],
  lazy: LazyFeatures,
): Task<void> {
  let commands = rootCommands
  let command: Command | undefined
  let path = 'kubectl'
  for (const arg of argv) {
    command = findCommand(commands, arg)
    if (command === undefined) throw failure(`unknown help topic "${argv.join(' ')}"`)
    commands = command.subcommands ?? []
    path = `${path} ${command.name}`
  }
  yield* print(command === undefined ? formatRootHelp(rootCommands) : formatCommandHelp(command, path, lazy))
}

function formatRootHelp(commands: readonly Command[]): string {
  const lines = commands.map(({ name, summary }) => `  ${name}\t${summary}\n`)
  return `kubectl controls the Kubernetes cluster manager.\n\nCommands:\n${alignTabs(lines.join(''), DESCRIBE_TABS)}\nUsage:\n  kubectl [flags] [options]\n\nUse "kubectl <command> --help" for more information about a given command.\n`
}

function formatCommandHelp(command: Command, path: string, { formatExamples }: LazyFeatures): string {
  const subcommands = (command.subcommands ?? []).map(({ name, summary }) => `  ${name}\t${summary}\n`)
  const flags = [...command.flags, ...GLOBAL_FLAGS].map(formatFlagUsage)
  return [
    `${command.summary}.\n\n`,
    formatExamples(path),
    subcommands.length === 0
      ? ''
      : `Available Commands:\n${alignTabs(subcommands.join(''), DESCRIBE_TABS)}\n`,
    `Options:\n${flags.join('')}\n`,
    `Usage:\n  ${command.usage}\n`,
    subcommands.length === 0
      ? ''
      : `\nUse "${path} <command> --help" for more information about a given command.\n`,
  ].join('')
}

function formatFlagUsage({ name, short, type }: FlagSpec): string {
  const placeholders: Readonly<Record<string, string>> = { bool: '', number: '=N', duration: '=0s' }
  const value = placeholders[type] ?? "=''"
  return `    ${short === undefined ? '' : `-${short}, `}--${name}${value}\n`
}
