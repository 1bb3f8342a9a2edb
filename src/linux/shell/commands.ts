// Runs a simple command: applies its assignments, expands its words, and invokes the function, builtin or
// program that it names.
import type { Assignment, Command, CommandArgument } from 'unbash'
import type { Task } from '../../simulator/task.ts'
import { BUILTINS } from './builtins/index.ts'
import { ExpansionError, ShellError } from './control-flow.ts'
import { ALSO_BUILT_IN, DEFAULT_PATH, findProgram } from './path-lookup.ts'
import type { ContextOverrides, ProgramContext } from './program.ts'
import { runQuickProgram } from './quick-program.ts'
import { applyRedirections } from './redirection.ts'
import type { ShellContext } from './shell-context.ts'
import type { Streams } from './streams.ts'
import { WriteFailure } from './streams.ts'
import { Killed, step } from './system.ts'
import { runUnknownProgram } from './unknown-program.ts'
import { Variables } from './variables.ts'
import { ARRAY_MARKER } from './words/arrays.ts'
import { expandText, expandWords } from './words/expansion.ts'
import { assign, evaluateArrayLiteral } from './words/references.ts'
import { traceAssignments, traceWords } from './xtrace.ts'

export function* runCommand(shell: ShellContext, node: Command): Task<void> {
  const assignments = node.prefix.filter((prefixNode) => prefixNode.type === 'Assignment')
  shell.substitutionStatus = null
  const words = node.name === undefined ? [] : yield* expandWords([node.name], shell)
  for (const arg of node.args) words.push(...(yield* expandArgument(shell, arg, words)))
  if (words.length === 0) {
    for (const assignment of assignments) yield* assign(shell, assignment)
    yield* traceAssignments(shell, assignments)
    // Without a command, the exit code is that of the last command substitution, or 0.
    const streams = yield* applyRedirections(shell, node.redirects)
    if (streams === null) return
    // `$(< file)` prints the file.
    const [firstRedirect] = node.redirects
    if (assignments.length === 0 && node.redirects.length === 1 && firstRedirect?.operator === '<')
      yield* streams.stdout.write(yield* streams.stdin.readAll())
    shell.status = shell.substitutionStatus ?? 0
    return
  }
  const streams =
    node.redirects.length === 0 ? shell.streams : yield* applyRedirections(shell, node.redirects)
  if (streams === null) return
  yield* traceWords(shell, words)
  // `exec > file` redirects all subsequent commands.
  if (words.length === 1 && words[0] === 'exec') {
    shell.streams = streams
    shell.status = 0
    return
  }
  yield* withTemporaryVariables(shell, assignments, () => runWords(shell, words, streams))
  shell.lastWord = words.at(-1) ?? ''
}

/** Applies the assignments that precede a command for that command only. */
function* withTemporaryVariables(
  shell: ShellContext,
  assignments: readonly Assignment[],
  run: () => Task<void>,
): Task<void> {
  const savedVariables = assignments.map(({ name }) => [name, shell.variables.getRaw(name)] as const)
  for (const assignment of assignments) {
    try {
      yield* assign(shell, assignment)
      shell.variables.updateAttributes(assignment.name, 'x')
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error
      yield* shell.printError(error.message)
    }
  }
  try {
    yield* run()
  } finally {
    for (const [name, saved] of savedVariables) shell.variables.restore(name, saved)
  }
}

/**
 * Expands an argument. In an assignment argument such as `export A=b`, the value isn't split into words and
 * may be an array.
 */
function* expandArgument(
  shell: ShellContext,
  node: CommandArgument,
  precedingWords: readonly string[],
): Task<readonly string[]> {
  if (node.type === 'Word') return yield* expandWords([node], shell)
  const { name, value, append = false, index } = node
  const target = index === undefined ? name : `${name}[${yield* expandText(index, shell)}]`
  const prefix = `${target}${append ? '+=' : '='}`
  if (value.type === 'Word') return [prefix + (yield* expandText(value, shell, true))]
  if (shell.dialect !== 'bash') throw new ShellError('Syntax error: "(" unexpected')
  const isAssociative =
    precedingWords.some((word) => /^-\w*A/.test(word)) ||
    shell.variables.find(name)?.attributes.includes('A') === true
  return [
    prefix + ARRAY_MARKER + JSON.stringify(yield* evaluateArrayLiteral(shell, value.elements, isAssociative)),
  ]
}

/** Runs a command from its expanded words and stores the exit code in `shell.status`. */
export function* runWords(shell: ShellContext, rawWords: readonly string[], streams: Streams): Task<void> {
  const shellFunction = shell.functions.get(rawWords[0] ?? '')
  // A shorthand such as `get pods` for `kubectl get pods` is only allowed in an interactive shell.
  const allowsShorthand = shellFunction === undefined && shell.isInteractive
  const words = (allowsShorthand ? shell.programs.expandShorthand?.(rawWords) : undefined) ?? rawWords
  const [name = '', ...args] = words
  try {
    if (shellFunction !== undefined)
      yield* shell.withStreams(streams, () => shell.callFunction(name, shellFunction, args))
    else yield* runWithoutFunctions(shell, words, streams)
  } catch (error) {
    if (!(error instanceof WriteFailure)) throw error
    yield* shell.printError(`${name}: write error: ${error.message}`)
    shell.status = 1
  }
}

/** Like `runWords`, but skips functions, as `command` does. */
export function* runWithoutFunctions(
  shell: ShellContext,
  words: readonly string[],
  streams: Streams,
): Task<void> {
  const [name = '', ...args] = words
  const builtin = Object.hasOwn(BUILTINS, name) ? BUILTINS[name] : undefined
  if (builtin === undefined) shell.status = yield* runProgram(shell, words, streams, shell.replacesProcess)
  else
    yield* shell.withStreams(streams, function* () {
      const result = builtin(shell, args)
      shell.status = typeof result === 'number' ? result : yield* result
    })
}

/**
 * Runs a program and returns its exit code, 127 if it isn't found, or 126 if it isn't executable.
 * @param replacesProcess true if the program replaces the current process, as with `exec`
 */
function* runProgram(
  shell: ShellContext,
  words: readonly string[],
  streams: Streams,
  replacesProcess: boolean,
): Task<number> {
  const [name = ''] = words
  const { directory, programs } = shell
  const environment = shell.variables.environment()
  const searchPath = ALSO_BUILT_IN.has(name) ? DEFAULT_PATH : (shell.get('PATH') ?? DEFAULT_PATH)
  const { lookup, purpose, hasUnknownPrograms, hasPids } = yield* step(
    ({ files, purpose, installed, foreground }) => ({
      lookup: findProgram(files, name, searchPath, directory),
      purpose,
      hasUnknownPrograms: installed.hasUnknownPrograms === true,
      hasPids: foreground !== undefined,
    }),
  )
  const runAsProcess = (run: (pid?: number) => Task<number>): Task<number> =>
    hasPids ? runInForeground(words, replacesProcess, run) : run()
  const runAsUnknown = (): Task<number> =>
    runAsProcess(() => runUnknownProgram(name, shell.isLastCommand, streams))
  if (lookup.kind === 'script') {
    const shebang = /^#![ \t]*(\S+)[ \t]*(.*)/.exec(lookup.text)
    const defaultInterpreter = shell.dialect === 'bash' ? 'bash' : 'sh'
    const interpreterArgv =
      shebang === null
        ? [defaultInterpreter]
        : [shebang[1] ?? '', shebang[2] ?? ''].filter((part) => part !== '')
    return yield* runProgram(
      shell,
      [...interpreterArgv, name.includes('/') ? name : lookup.path, ...words.slice(1)],
      streams,
      replacesProcess,
    )
  }
  // If the image isn't fully modeled, assume that it has the program, unless the output is shown to the user
  // (`show`).
  if (lookup.kind === 'missing' && hasUnknownPrograms && purpose !== 'show') return yield* runAsUnknown()
  if (lookup.kind !== 'program') {
    yield* shell.withStreams(streams, () =>
      shell.printError(`${name}: ${formatLookupError(shell, lookup.kind, name)}`),
    )
    return lookup.kind === 'missing' ? 127 : 126
  }
  // A quick program runs synchronously. A long program is a generator that can block.
  const quickProgram = Object.hasOwn(programs.quick, lookup.name) ? programs.quick[lookup.name] : undefined
  const context: ProgramContext = {
    environment,
    directory,
    streams,
    budget: shell.budget,
    dialect: shell.dialect,
  }
  if (quickProgram !== undefined) return yield* runQuickProgram(quickProgram, words, context)
  const longProgram = Object.hasOwn(programs.long, lookup.name) ? programs.long[lookup.name] : undefined
  if (longProgram === undefined) {
    if (purpose !== 'show') return yield* runAsUnknown()
    yield* streams.stderr.write(`${name}: this program does nothing here\n`)
    return 1
  }
  return yield* runAsProcess((pid) =>
    longProgram({
      ...context,
      name: lookup.name,
      args: words.slice(1),
      programs,
      isLast: shell.isLastCommand,
      pid,
      run: (command, overrides) => runNestedCommand(shell, command, { streams, ...overrides }, false),
      exec: (command, overrides) => runNestedCommand(shell, command, { streams, ...overrides }, true),
      runQuick: (program) => runQuickProgram(program, words, context),
    }),
  )
}

/** Runs a long-running program as a foreground process that other processes can list and signal. */
function* runInForeground(
  words: readonly string[],
  replacesProcess: boolean,
  run: (pid: number) => Task<number>,
): Task<number> {
  const pid = yield* step(({ foreground }) => foreground?.[replacesProcess ? 'exec' : 'fork'](words) ?? 0)
  if (replacesProcess) return yield* run(pid)
  const reap = (): Task<void> => step(({ foreground }) => foreground?.reap(pid))
  // Avoid `finally`, because it would also run when a pipeline stops this generator after the reader has
  // exited, at which point the task must not yield.
  try {
    const exitCode = yield* run(pid)
    yield* reap()
    return exitCode
  } catch (error) {
    yield* reap()
    if (error instanceof Killed && error.signal.killedPid === pid) return error.signal.exitCode
    throw error
  }
}

/**
 * Runs a command on behalf of a program, with the program's environment and without the shell's functions.
 */
function* runNestedCommand(
  shell: ShellContext,
  command: readonly string[],
  { streams, environment }: ContextOverrides & { readonly streams: Streams },
  replacesProcess: boolean,
): Task<number> {
  if (environment === undefined) return yield* runProgram(shell, command, streams, replacesProcess)
  return yield* shell.runInSubshell(streams, function* (subshell) {
    subshell.variables = Variables.from(environment)
    subshell.variables.set('PWD', shell.directory)
    subshell.status = yield* runProgram(subshell, command, streams, replacesProcess)
  })
}

function formatLookupError(
  { dialect }: ShellContext,
  kind: 'missing' | 'denied' | 'directory',
  name: string,
): string {
  if (kind === 'denied') return 'Permission denied'
  if (kind === 'directory') return dialect === 'bash' ? 'Is a directory' : 'Permission denied'
  if (dialect !== 'bash') return 'not found'
  return name.includes('/') ? 'No such file or directory' : 'command not found'
}
