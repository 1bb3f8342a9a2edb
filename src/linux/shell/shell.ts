// A tree-walking shell interpreter. It models bash, plus dash and BusyBox ash where they differ. Coprocesses
// are not supported. A script takes no simulated time unless a command waits, but the system limits how many
// commands run in one instant. `src/tools/terminal/recorded-cases.test.ts` compares it with the output of the
// real shells, recorded in `testdata/recorded/`.
import type { CommandNode, ParsedScript, Pipeline, PipelineNode, Statement } from 'unbash'
import type { Task } from '../../simulator/task.ts'
import { catchFileError } from '../files/files.ts'
import { runCommand, runWithoutFunctions, runWords } from './commands.ts'
import { runCompound, runLoop } from './compound.ts'
import { ControlFlow, ExpansionError, ShellError } from './control-flow.ts'
import { parseFunctionBody } from './functions.ts'
import {
  findImplicitExecCommands,
  findJobCommands,
  findLastCommands,
  findLastCommandsInNode,
} from './last-commands.ts'
import { LimitExceededError } from './limits.ts'
import { expandGlob } from './pathname-expansion.ts'
import { runPipeline } from './pipes.ts'
import { applyRedirections } from './redirection.ts'
import { parseScript } from './script-parser.ts'
import type { ShellContext } from './shell-context.ts'
import { ShellState } from './shell-state.ts'
import { exitCodeForSignal } from './signals.ts'
import type { Source } from './source.ts'
import { sliceSource } from './source.ts'
import type { Streams } from './streams.ts'
import { BrokenPipe, CapturedOutput, TextInput } from './streams.ts'
import { Killed, startProcess, step } from './system.ts'
import { runTimed } from './timed.ts'
import type { Variable } from './variables.ts'
import { readReference, setReference } from './words/references.ts'

/**
 * The cost of starting a process, measured in commands. `few` applies while there are fewer than
 * `CHEAP_FORK_LIMIT` processes. The higher cost, `many`, slows down fork bombs.
 */
const FORK_COST = { few: 10, many: 100 } as const
const CHEAP_FORK_LIMIT = 12

/** A temporary file for `<( )` or `>( )`, which is removed when its command finishes. */
interface SubstitutionFile {
  readonly path: string
  /** For `>( )`, the script that reads the file. */
  readonly reader?: ParsedScript
}

export class Shell extends ShellState implements ShellContext {
  private substitutionFiles: readonly SubstitutionFile[] = []

  valueAt(reference: string): Task<string | undefined> {
    return readReference(this, reference)
  }

  assignTo(reference: string, text: string): Task<void> {
    return setReference(this, reference, text)
  }

  *substitute(script: ParsedScript): Task<string> {
    const text = yield* this.captureOutput(script)
    // Shell variables can't contain NUL bytes.
    return (text.includes('\0') ? text.replaceAll('\0', '') : text).replace(/\n+$/, '')
  }

  private *captureOutput(script: ParsedScript): Task<string> {
    const captured = new CapturedOutput()
    const { status } = this
    const source = script.source === undefined ? this.source : { ...this.source, text: script.source }
    this.substitutionStatus = yield* this.runInSubshell(
      { ...this.streams, stdout: captured },
      function* (subshell) {
        // Bash clears `set -e` in a command substitution by default. The other shells inherit it.
        if (subshell.dialect === 'bash' && !subshell.settings.has('inherit_errexit'))
          subshell.options.delete('e')
        subshell.nestingDepth++
        yield* subshell.runList(script.commands, source)
      },
    )
    // In bash, the next word of the same command already sees the new `$?`.
    this.status = this.dialect === 'bash' ? this.substitutionStatus : status
    return captured.text
  }

  *substituteProcess(script: ParsedScript, scriptReads: boolean): Task<string> {
    const path = `/tmp/sh-np.${this.substitutionFiles.length}`
    this.substitutionFiles = [...this.substitutionFiles, scriptReads ? { path, reader: script } : { path }]
    const { status } = this
    const text = scriptReads ? '' : yield* this.captureOutput(script)
    this.status = status
    const error = yield* step(({ files }) => catchFileError(() => files.write(path, text)))
    if (error !== '') throw new ShellError(`${path}: ${error}`)
    return path
  }

  glob(pattern: string): Task<readonly string[]> {
    const { directory, settings } = this
    return step(({ files }) => expandGlob(pattern, directory, files, settings))
  }

  // ── scripts ───────────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Runs a script as this process's main script, from the top-level statement at `startIndex`. Returns the
   * exit code.
   */
  *main(script: string, startIndex = 0): Task<number> {
    return yield* this.runUntilExit(() => this.runTopLevel(script, startIndex))
  }

  /** Runs one program as this process's main program. */
  *runProgram(words: readonly string[]): Task<number> {
    return yield* this.runUntilExit(() => this.exec(words))
  }

  exec(words: readonly string[]): Task<void> {
    this.isLastCommand = true
    this.replacesProcess = !this.isSubshell
    return runWithoutFunctions(this, words, this.streams)
  }

  /** Runs the top-level commands. A top-level loop may continue in another task. */
  protected *runTopLevel(text: string, startIndex: number): Task<void> {
    this.source = { text, line: 1 }
    const { statements, syntaxError } = parseScript(this.source, this.dialect)
    // `set -n` (`noexec`) only checks the syntax.
    if (this.options.has('n')) {
      if (syntaxError !== null) throw syntaxError
      return
    }
    this.lastCommands = findLastCommands(statements)
    if (this.parentShellPid !== undefined) this.tailCommands = findJobCommands(statements)
    else if (this.isCommandString)
      this.tailCommands = findImplicitExecCommands(statements, text, this.dialect)
    let skipUntil = 0
    for (const [index, statement] of statements.entries()) {
      if (index < startIndex || statement.pos < skipUntil) continue
      const { command, background } = statement
      try {
        if (command.type === 'While' && background !== true && this.canResumeInNewTask)
          yield* runLoop(this, command, () => ({
            ...this.snapshot(text, index),
            unread: this.streams.stdin.unread,
          }))
        else yield* this.runStatement(statement)
      } catch (error) {
        if (!(error instanceof ExpansionError) || this.dialect !== 'bash') throw error
        yield* this.printError(error.message)
        this.status = 1
        // Bash discards the rest of the line after an expansion error.
        const end = text.indexOf('\n', statement.end)
        skipUntil = end < 0 ? Infinity : end
      }
    }
    if (syntaxError !== null) throw syntaxError
  }

  *runScript(text: string, file?: string): Task<void> {
    const source = file === undefined ? { ...this.source, text, line: this.line } : { text, line: 1, file }
    const { statements, syntaxError } = parseScript(source, this.dialect)
    const outerCallStack = this.callStack
    if (file !== undefined)
      this.callStack = [{ name: 'source', callerLine: this.line, source }, ...outerCallStack]
    this.nestingDepth++
    try {
      yield* this.budget.runNested(() => this.runList(statements, source))
    } finally {
      this.nestingDepth--
      this.callStack = outerCallStack
    }
    if (syntaxError !== null) throw syntaxError
  }

  run(words: readonly string[]): Task<void> {
    return runWords(this, words, this.streams)
  }

  runWithoutFunctions(words: readonly string[]): Task<void> {
    return runWithoutFunctions(this, words, this.streams)
  }

  /** Calls `run`, handles `exit` and shell errors, and runs the `EXIT` trap. Returns the exit code. */
  private *runUntilExit(run: () => Task<void>): Task<number> {
    try {
      yield* run()
      return yield* this.runExitTrap(this.status)
    } catch (error) {
      if (error instanceof ControlFlow) {
        this.hasExited = error.kind === 'exit'
        return yield* this.runExitTrap(error.value)
      }
      if (error instanceof BrokenPipe) return exitCodeForSignal('PIPE')
      if (error instanceof Killed && (yield* this.shouldRunExitTrap(error)))
        return yield* this.runExitTrap(error.signal.exitCode)
      if (!(error instanceof ShellError)) throw error
      if (error instanceof LimitExceededError && this.budget.isNested) throw error
      yield* this.reportError(error)
      return yield* this.runExitTrap(this.exitCodeFor(error))
    }
  }

  /** Only bash runs its `EXIT` trap when a signal terminates it. */
  private *shouldRunExitTrap({ signal }: Killed): Task<boolean> {
    if (this.dialect !== 'bash' || this.isSubshell) return false
    return String(signal.killedPid) === (yield* this.getDynamic('BASHPID'))
  }

  /** Runs the `EXIT` trap, if any, and returns the final exit code. */
  private *runExitTrap(status: number): Task<number> {
    const exitTrap = this.traps.get('EXIT')
    this.traps.delete('EXIT')
    this.status = status
    if (exitTrap === undefined || exitTrap === '') return status
    try {
      yield* this.runScript(exitTrap)
    } catch (error) {
      if (!(error instanceof ControlFlow)) throw error
      return error.value
    }
    return status
  }

  /** @param source the text that the statements' positions refer to, if it isn't the current one */
  *runList(statements: readonly Statement[], source = this.source): Task<void> {
    const outerSource = this.source
    this.source = source
    try {
      for (const statement of statements) yield* this.runStatement(statement)
    } finally {
      this.source = outerSource
    }
  }

  private *runStatement({ command, background }: Statement): Task<void> {
    if (background === true) return yield* this.runInBackground(command)
    if (command.type !== 'AndOr') return yield* this.runPipelineWithErrexit(command)
    const { commands, operators } = command
    for (const [index, pipeline] of commands.entries()) {
      const operator = operators[index - 1]
      const shortCircuits = operator === '&&' ? this.status !== 0 : this.status === 0
      if (operator !== undefined && shortCircuits) continue
      const isLast = index === commands.length - 1
      if (isLast) yield* this.runPipelineWithErrexit(pipeline)
      else yield* this.runAsCondition(() => this.runPipelineNode(pipeline))
    }
  }

  private *runPipelineWithErrexit(command: PipelineNode): Task<void> {
    yield* this.runPipelineNode(command)
    if (this.status === 0 || this.conditionDepth > 0 || !canTriggerErrexit(command)) return
    yield* this.runTrap('ERR')
    if (this.options.has('e')) throw new ControlFlow('exit', this.status)
  }

  /**
   * Runs the `ERR` or `DEBUG` trap. Functions inherit these traps only with `set -E` or `set -T`,
   * respectively.
   */
  private *runTrap(event: 'ERR' | 'DEBUG'): Task<void> {
    const command = this.traps.get(event)
    const isInherited = this.locals === null || this.options.has(event === 'ERR' ? 'E' : 'T')
    if (command === undefined || this.trapLocation !== null || !isInherited) return
    const { status, source } = this
    this.trapLocation = this.location
    this.source = this.location.source
    try {
      yield* this.runScript(command)
    } finally {
      this.trapLocation = null
      this.source = source
    }
    this.status = status
  }

  /** Runs a command as a condition, so that a failure triggers neither `set -e` nor the `ERR` trap. */
  *runAsCondition(run: () => Task<void>): Task<void> {
    this.conditionDepth++
    try {
      yield* run()
    } finally {
      this.conditionDepth--
    }
  }

  private *runInBackground(command: Statement['command']): Task<void> {
    const script = this.source.text.slice(command.pos, command.end)
    const environment = [...this.variables.environment()]
    // A background job doesn't inherit traps, but ignored signals stay ignored.
    const ignoredSignals = [...this.traps].filter(([, command]) => command === '')
    const parentShellPid = Number(yield* this.getDynamic('$'))
    const snapshot = { ...this.snapshot(script, 0), traps: ignoredSignals, leader: parentShellPid }
    const start = {
      command: [this.name],
      environment,
      directory: this.directory,
      input: null,
      terminal: false,
    }
    const processCount = yield* step(({ processes }) => processes.length)
    yield* this.budget.spend(FORK_COST[processCount < CHEAP_FORK_LIMIT ? 'few' : 'many'])
    const pid = yield* startProcess({ ...start, shell: snapshot })
    if (pid === 0) throw new ShellError("can't fork: Resource temporarily unavailable")
    if (this.isInteractive && this.dialect === 'bash') yield* this.printJob(pid)
    this.lastBackgroundPid = pid
    this.status = 0
  }

  /** Prints the job number and pid. A short job may have ended already. */
  private *printJob(pid: number): Task<void> {
    const job = yield* step(({ processes }) => processes.find((process) => process.pid === pid)?.job ?? 1)
    yield* this.streams.stderr.write(`[${job}] ${pid}\n`)
  }

  // ── pipelines ─────────────────────────────────────────────────────────────────────────────────────────────────────

  private *runPipelineNode(node: PipelineNode): Task<void> {
    if (node.type !== 'Pipeline') {
      yield* this.runCommand(node)
      this.pipeStatuses = [this.status]
    } else if (node.prefixes.some(({ type }) => type === 'Time'))
      yield* runTimed(this.streams, () => this.runWithNegation(node), this.get('TIMEFORMAT'))
    else yield* this.runWithNegation(node)
    if (this.traps.size > 0) yield* this.runSignalTraps()
  }

  /** Runs a pipeline and inverts its status if it is prefixed with `!`. */
  private *runWithNegation(node: Pipeline): Task<void> {
    const isNegated = node.prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1
    yield* isNegated
      ? this.runAsCondition(() => this.runPipelineCommands(node))
      : this.runPipelineCommands(node)
    if (isNegated) this.status = this.status === 0 ? 1 : 0
  }

  private *runPipelineCommands(pipeline: Pipeline): Task<void> {
    const [first, ...others] = pipeline.commands
    if (first !== undefined && others.length === 0) {
      yield* this.runCommand(first)
      this.pipeStatuses = [this.status]
      return
    }
    const statuses = yield* runPipeline(this, pipeline)
    this.pipeStatuses = statuses
    this.status = statuses.at(-1) ?? 0
    if (this.options.has('pipefail')) this.status = statuses.findLast((status) => status !== 0) ?? 0
  }

  /** Calls `run` with a copy of this shell and returns the exit code. */
  *runInSubshell(streams: Streams, run: (subshell: Shell) => Task<void>): Task<number> {
    const subshell = new Shell({ ...this.setup(), streams, variables: this.variables.copy() })
    subshell.inheritFrom(this)
    subshell.parentTraps = new Map([...this.parentTraps, ...this.traps])
    // A subshell resets its traps, but ignored signals stay ignored.
    for (const [signal, command] of this.traps) if (command === '') subshell.traps.set(signal, command)
    if (this.options.has('E') && this.traps.has('ERR')) subshell.traps.set('ERR', this.traps.get('ERR') ?? '')
    subshell.status = this.status
    subshell.pipeStatuses = this.pipeStatuses
    subshell.lastBackgroundPid = this.lastBackgroundPid
    subshell.conditionDepth = this.conditionDepth
    subshell.source = this.source
    subshell.location = this.location
    subshell.callStack = this.callStack
    subshell.nestingDepth = this.nestingDepth
    subshell.locals = this.locals === null ? null : new Map()
    subshell.lastCommands = this.lastCommands
    subshell.isLastCommand = this.isLastCommand
    subshell.isSubshell = true
    subshell.parentShellPid = this.parentShellPid
    return yield* this.budget.runNested(() => subshell.runUntilExit(() => run(subshell)))
  }

  // ── commands ──────────────────────────────────────────────────────────────────────────────────────────────────────

  *runCommand(node: CommandNode): Task<void> {
    yield* this.budget.spend(1)
    this.location = { source: this.source, position: node.pos, node }
    // A shell with active traps can't be replaced by an implicit `exec`, because it may still have to run
    // them.
    this.replacesProcess =
      this.tailCommands.has(node) && [...this.traps.values()].every((command) => command === '')
    // A background job is already a separate process, so `( … ) &` needs no further subshell.
    if (this.replacesProcess && node.type === 'Subshell' && this.parentShellPid !== undefined)
      return yield* this.runList(node.body.commands)
    switch (node.type) {
      case 'Command':
        this.isLastCommand = this.lastCommands.has(node)
        yield* this.runTrap('DEBUG')
        yield* runCommand(this, node)
        if (this.substitutionFiles.length > 0) yield* this.closeSubstitutionFiles()
        return
      case 'Function':
        this.functions.set(node.name.value, sliceSource(this.source, node.pos, node.end))
        this.status = 0
        return
      case 'Redirected': {
        const streams = yield* applyRedirections(this, node.redirects)
        if (streams === null) return
        yield* this.withStreams(streams, () => runCompound(this, node.command))
        if (this.substitutionFiles.length > 0) yield* this.closeSubstitutionFiles()
        return
      }
      case 'Coproc':
        throw new ShellError('coprocesses are not supported here')
      default:
        return yield* runCompound(this, node)
    }
  }

  *callFunction(name: string, source: Source, args: readonly string[]): Task<void> {
    const { parameters, locals, callStack, source: callerSource, lastCommands } = this
    const shadowedVariables = new Map<string, Variable | undefined>()
    const body = parseFunctionBody(source)
    this.parameters = args
    this.locals = shadowedVariables
    this.callStack = [{ name, callerLine: this.line, source }, ...callStack]
    this.source = source
    if (this.isLastCommand) this.lastCommands = findLastCommandsInNode(body)
    try {
      yield* this.budget.runNested(() => this.runCommand(body))
    } catch (error) {
      if (!(error instanceof ControlFlow) || error.kind !== 'return') throw error
      this.status = error.value
    } finally {
      for (const [variable, saved] of shadowedVariables) this.variables.restore(variable, saved)
      this.parameters = parameters
      this.locals = locals
      this.callStack = callStack
      this.source = callerSource
      this.lastCommands = lastCommands
    }
  }

  *withStreams(streams: Streams, run: () => Task<void>): Task<void> {
    const outerStreams = this.streams
    this.streams = streams
    try {
      yield* run()
    } finally {
      this.streams = outerStreams
    }
  }

  /** Runs the `>( )` scripts and removes the command's process substitution files. */
  private *closeSubstitutionFiles(): Task<void> {
    const files = this.substitutionFiles
    this.substitutionFiles = []
    const { status } = this
    for (const { path, reader } of files) {
      const text = yield* step((system) => {
        const entry = system.files.find(path)
        if (entry !== undefined) system.files.remove(path)
        return entry?.kind === 'file' ? entry.text : ''
      })
      if (reader === undefined) continue
      const streams = { ...this.streams, stdin: new TextInput(text) }
      yield* this.runInSubshell(streams, (subshell) => subshell.runList(reader.commands))
    }
    this.status = status
  }

  /** Runs the traps for pending signals. */
  private *runSignalTraps(): Task<void> {
    const processSignals = this.isSubshell ? [] : yield* step((system) => system.takeSignals())
    const pendingSignals = [...processSignals, ...this.budget.takeSignals(this.pid)]
    for (const signal of pendingSignals) {
      const command = this.traps.get(signal)
      if (command === undefined) continue
      const { status } = this
      yield* this.runScript(command)
      this.status = status
    }
  }
}

/**
 * Whether a nonzero status of `node` triggers `set -e` and the `ERR` trap. This is false for compound
 * commands such as loops, which only pass on the status of a command inside them.
 */
function canTriggerErrexit(node: PipelineNode): boolean {
  if (node.type === 'Redirected') return canTriggerErrexit(node.command)
  if (node.type === 'Pipeline') {
    const [first, ...others] = node.commands
    if (node.prefixes.some(({ type }) => type === 'Negation')) return false
    return others.length > 0 || first === undefined || canTriggerErrexit(first)
  }
  return ['Command', 'Subshell', 'TestCommand', 'ArithmeticCommand'].includes(node.type)
}
