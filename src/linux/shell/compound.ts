// Runs compound commands: conditionals, loops, `case` and groups.
import type {
  ArithmeticCommand,
  CaseItem,
  CompoundCommand,
  CompoundList,
  Select,
  TestExpression,
  While,
} from 'unbash'
import type { Task } from '../../simulator/task.ts'
import { evaluateTestExpression } from './conditions/test-expression.ts'
import { ControlFlow, ExpansionError } from './control-flow.ts'
import { compileGlob, PatternError } from './pattern.ts'
import type { ShellContext } from './shell-context.ts'
import { OpenInput } from './streams.ts'
import type { ShellSnapshot } from './system.ts'
import { ContinueInNewTask } from './task-handover.ts'
import { evaluateArithmetic, expandPattern, expandText, expandWords } from './words/expansion.ts'
import { traceHeader } from './xtrace.ts'

/** After this many iterations of a top-level loop, the shell continues in a new task. */
const ITERATIONS_PER_TASK = 100

export function* runCompound(shell: ShellContext, node: CompoundCommand): Task<void> {
  switch (node.type) {
    case 'If':
      return yield* runIf(shell, [node, ...node.elif], node.else)
    case 'While':
      return yield* runLoop(shell, node)
    case 'For': {
      const words = node.wordlist === undefined ? shell.parameters : yield* expandWords(node.wordlist, shell)
      const list = node.wordlist?.map(({ text }) => text).join(' ') ?? '"$@"'
      shell.status = 0
      for (const word of words) {
        yield* traceHeader(shell, `for ${node.name.value} in ${list}`)
        yield* shell.assignTo(node.name.value, word)
        if (!(yield* runIteration(shell, node.body))) return
      }
      return
    }
    case 'ArithmeticFor': {
      yield* evaluateArithmetic(node.initialize, shell)
      while (node.test === undefined || (yield* evaluateArithmetic(node.test, shell)) !== 0n) {
        if (!(yield* runIteration(shell, node.body))) return
        yield* evaluateArithmetic(node.update, shell)
      }
      return
    }
    case 'Case':
      yield* traceHeader(shell, `case ${node.word.text} in`)
      return yield* runCase(shell, yield* expandText(node.word, shell), node.items)
    case 'Subshell':
      shell.status = yield* shell.runInSubshell(shell.streams, (subshell) =>
        subshell.runList(node.body.commands),
      )
      return
    case 'BraceGroup':
      return yield* shell.runList(node.body.commands)
    case 'TestCommand':
      return yield* runTestCommand(shell, node.expression)
    case 'ArithmeticCommand':
      return yield* runArithmeticCommand(shell, node)
    case 'Select':
      return yield* runSelect(shell, node)
  }
}

/** Runs `[[ ]]`. An invalid pattern gives exit code 2. */
function* runTestCommand(shell: ShellContext, expression: TestExpression): Task<void> {
  // In dash, `[[` isn't a keyword, so it is looked up as a command.
  if (shell.dialect === 'dash') return yield* shell.run(['[['])
  try {
    shell.status = (yield* evaluateTestExpression(expression, shell)) ? 0 : 1
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    shell.status = 2
  }
}

/** Runs `(( ))`. An error in the expression gives exit code 1 and doesn't abort the script. */
function* runArithmeticCommand(shell: ShellContext, { expression, body }: ArithmeticCommand): Task<void> {
  yield* traceHeader(shell, `(( ${body.trim()} ))`)
  try {
    shell.status = (yield* evaluateArithmetic(expression, shell, body)) !== 0n ? 0 : 1
  } catch (error) {
    if (!(error instanceof ExpansionError)) throw error
    yield* shell.printError(`((: ${error.message}`)
    shell.status = 1
  }
}

/** Runs `select`: prints a numbered menu and runs the body for each reply. */
function* runSelect(shell: ShellContext, { name, wordlist, body }: Select): Task<void> {
  const words = wordlist === undefined ? shell.parameters : yield* expandWords(wordlist, shell)
  const menu = words.map((word, i) => `${i + 1}) ${word}\n`).join('')
  const { stdin, stderr } = shell.streams
  yield* stderr.write(menu)
  for (;;) {
    const prompt = shell.get('PS3') ?? '#? '
    if (stdin instanceof OpenInput) stdin.prompt = prompt
    else yield* stderr.write(prompt)
    const reply = (yield* stdin.readLine())?.replace(/\n$/, '')
    if (reply === undefined) {
      yield* shell.streams.stdout.write('\n')
      shell.status = 1
      return
    }
    if (reply === '') {
      yield* stderr.write(menu)
      continue
    }
    yield* shell.assignTo('REPLY', reply)
    yield* shell.assignTo(name.value, words[Number(reply) - 1] ?? '')
    if (!(yield* runIteration(shell, body))) return
  }
}

function* runIf(
  shell: ShellContext,
  branches: readonly { readonly clause: CompoundList; readonly then: CompoundList }[],
  elseBody: CompoundList | undefined,
): Task<void> {
  for (const { clause, then } of branches) {
    yield* shell.runAsCondition(() => shell.runList(clause.commands))
    if (shell.status === 0) return yield* shell.runList(then.commands)
  }
  shell.status = 0
  if (elseBody !== undefined) yield* shell.runList(elseBody.commands)
}

/**
 * Runs a `while` or `until` loop.
 * @param takeSnapshot returns a snapshot that resumes at the start of this loop, which is safe between
 * iterations because each one starts by testing the condition. Absent if the loop is nested in another
 * command and can't move to a new task.
 */
export function* runLoop(
  shell: ShellContext,
  { kind, clause, body }: While,
  takeSnapshot?: () => ShellSnapshot,
): Task<void> {
  let lastStatus = 0
  for (let iterations = 0; ; iterations++) {
    if (takeSnapshot !== undefined && iterations === ITERATIONS_PER_TASK)
      throw new ContinueInNewTask(takeSnapshot())
    yield* shell.runAsCondition(() => shell.runList(clause.commands))
    const isFinished = kind === 'while' ? shell.status !== 0 : shell.status === 0
    if (isFinished) break
    if (!(yield* runIteration(shell, body))) return
    lastStatus = shell.status
  }
  shell.status = lastStatus
}

/** Runs the loop body once. Returns false after `break`. */
function* runIteration(shell: ShellContext, body: CompoundList): Task<boolean> {
  shell.loopDepth++
  yield* shell.budget.spend(1)
  try {
    yield* shell.runList(body.commands)
    return true
  } catch (error) {
    if (!(error instanceof ControlFlow) || (error.kind !== 'break' && error.kind !== 'continue')) throw error
    if (error.value > 1 && shell.loopDepth > 1) throw new ControlFlow(error.kind, error.value - 1)
    shell.status = 0
    return error.kind === 'continue'
  } finally {
    shell.loopDepth--
  }
}

function* runCase(shell: ShellContext, text: string, items: readonly CaseItem[]): Task<void> {
  shell.status = 0
  let fallsThrough = false
  for (const { pattern, body, terminator } of items) {
    if (!fallsThrough && !(yield* matchesAnyPattern(shell, pattern, text))) continue
    yield* shell.runList(body.commands)
    if (terminator !== ';&' && terminator !== ';;&') return
    fallsThrough = terminator === ';&'
  }
}

function* matchesAnyPattern(shell: ShellContext, patterns: CaseItem['pattern'], text: string): Task<boolean> {
  const options = { isExtended: shell.dialect === 'bash', ignoresCase: shell.settings.has('nocasematch') }
  for (const pattern of patterns)
    if (compileGlob(yield* expandPattern(pattern, shell), options).matchesFully(text)) return true
  return false
}
