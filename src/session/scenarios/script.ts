// Runs a scenario's operations on a branch and checks its chapters. The current position is derived from the branch's commands,
// so the script goes back together with the cursor.

import type { SessionCommand, StampedCommand } from '../commands/commands.ts'
import type { Branch } from '../history/branch.ts'
import { isQuiet } from '../history/quiet.ts'
import { CommandError } from '../input/command-error.ts'
import type { StageState } from '../projections/stage-state.ts'
import type { Situation } from './expectations.ts'
import { holds, resolveNames } from './expectations.ts'
import { nextChapter } from './next-chapter.ts'
import type { Chapter, Expectation, Operation, Scenario } from './scenario.ts'
import { chapterNamed, durationMicros } from './scenario.ts'

export interface ChapterResult {
  readonly chapter: string
  readonly ok: boolean
  /** The moment at which the chapter's expectations were met, or its time limit passed. */
  readonly at: number
  readonly failures: readonly Failure[]
}

interface Failure {
  readonly expected: string
  readonly actual: string
}

/** The position of a script within its chapter. */
interface Standing {
  readonly chapter: Chapter
  /** The command that started it. */
  readonly start: StampedCommand
  /** Operations of the chapter done so far. */
  readonly done: number
  /** The moment of the last operation. */
  readonly doneAt: number
  /** The latest moment at which the script must decide something, even if no event occurs. */
  readonly deadline: number
  /** The time limit for the chapter's expectations. */
  readonly late: number
}

interface KnownStanding {
  /** The number of commands on the branch when `standing` was computed. */
  readonly commands: number
  readonly standing: Standing | undefined
}

export class Script {
  readonly scenario: Scenario
  private readonly results = new WeakMap<Branch, Map<string, ChapterResult>>()
  // cache: the script's position on each branch.
  private readonly standings = new WeakMap<Branch, KnownStanding>()

  constructor(scenario: Scenario) {
    this.scenario = scenario
  }

  /** The next chapter with operations; undefined if none is left. */
  nextChapter(branch: Branch, at = branch.head): Chapter | undefined {
    return nextChapter(this.scenario, branch, at)
  }

  /** True if the running chapter has ended, or if none has begun. */
  isIdle(branch: Branch): boolean {
    const standing = this.standing(branch)
    return standing === undefined || this.resultOf(branch, standing.chapter.id) !== undefined
  }

  begin(branch: Branch, chapter: string): void {
    branch.perform({ do: 'chapter', chapter }, true)
    this.advance(branch)
  }

  /** A fork keeps the results that its parent had at that moment. */
  inherit(parent: Branch, fork: Branch, at: number): void {
    const kept = this.resultsOf(parent).filter((result) => result.at <= at)
    this.results.set(fork, new Map(kept.map((result) => [result.chapter, result])))
  }

  resultsOf(branch: Branch): readonly ChapterResult[] {
    return [...(this.results.get(branch)?.values() ?? [])]
  }

  resultOf(branch: Branch, chapter: string): ChapterResult | undefined {
    return this.results.get(branch)?.get(chapter)
  }

  /**
   * Runs the operations that are due. Call it after each event that may have changed the stage state. Returns true if the
   * running chapter ended just now.
   */
  advance(branch: Branch): boolean {
    for (;;) {
      const standing = this.standing(branch)
      if (standing === undefined || this.resultOf(branch, standing.chapter.id) !== undefined) return false
      const operation = standing.chapter.do[standing.done]
      if (operation === undefined) return this.conclude(branch, standing)
      if (!this.isDue(branch, standing)) return false
      const refusal = this.run(branch, operation)
      if (refusal !== undefined) return this.end(branch, standing, false, [refusal])
    }
  }

  /** Ends the running chapter if that is due, but runs no operation. A link carries the operations itself. */
  check(branch: Branch): void {
    const standing = this.standing(branch)
    if (standing === undefined || this.resultOf(branch, standing.chapter.id) !== undefined) return
    if (standing.done >= standing.chapter.do.length) this.conclude(branch, standing)
  }

  /** The latest moment at which the script must decide something, even if no event occurs. */
  deadline(branch: Branch): number | undefined {
    const standing = this.standing(branch)
    if (standing === undefined || this.resultOf(branch, standing.chapter.id) !== undefined) return undefined
    return standing.deadline
  }

  /** Needed after every delivery, so the result is kept until the next command. */
  private standing(branch: Branch): Standing | undefined {
    const known = this.standings.get(branch)
    if (known?.commands === branch.commands.length) return known.standing
    const standing = this.findStanding(branch)
    this.standings.set(branch, { commands: branch.commands.length, standing })
    return standing
  }

  private findStanding(branch: Branch): Standing | undefined {
    const { commands } = branch
    let first = commands.length - 1
    while (first >= 0 && commands[first]?.command.do !== 'chapter') first--
    const start = commands[first]
    if (start === undefined || start.command.do !== 'chapter') return undefined
    const id = start.command.chapter
    const chapter = chapterNamed(this.scenario, id)
    if (chapter === undefined) return undefined
    const scripted = commands.slice(first + 1).filter((stamped) => stamped.scripted)
    const last = scripted[scripted.length - 1] ?? start
    const current = chapter.do[scripted.length]
    const late = start.at + durationMicros(chapter.within)
    const waits = current !== undefined && 'wait' in current
    return {
      chapter,
      start,
      done: scripted.length,
      doneAt: last.at,
      deadline: waits ? last.at + durationMicros(current.wait) : late,
      late,
    }
  }

  /** True if the previous operation has had its effect, so the next one may start. */
  private isDue(branch: Branch, standing: Standing): boolean {
    const operation = standing.chapter.do[standing.done]
    const before = standing.chapter.do[standing.done - 1]
    if (
      before !== undefined &&
      'kubectl' in before &&
      !before.background &&
      !commandEnded(branch, standing.doneAt)
    )
      return false
    if (operation !== undefined && 'wait' in operation) {
      return branch.head >= standing.deadline
    }
    if (operation !== undefined && 'until' in operation) {
      if (this.isLate(branch, standing)) return true
      return this.allHold(branch, standing, operation.until)
    }
    return true
  }

  private isLate(branch: Branch, standing: Standing): boolean {
    return branch.head >= standing.late
  }

  /** Runs an operation. If the cluster refuses it, the refusal becomes the chapter's failure, because no user is there to read an error. */
  private run(branch: Branch, operation: Operation): Failure | undefined {
    try {
      branch.perform(this.commandOf(branch, operation), true)
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      return { expected: JSON.stringify(operation), actual: error.message }
    }
    return undefined
  }

  private commandOf(branch: Branch, operation: Operation): SessionCommand {
    const resolve = (text: string): string =>
      text.includes('$') ? resolveNames(text, stageOf(branch)) : text
    if ('kubectl' in operation) {
      return { do: 'kubectl', line: resolve(operation.kubectl), files: operation.files }
    }
    if ('fault' in operation) {
      const spec = { ...operation.fault, target: resolve(operation.fault.target) }
      const { for: duration, ...rest } = spec
      return {
        do: 'fault',
        spec: duration === undefined ? rest : { ...rest, for: duration },
        as: operation.as ?? null,
      }
    }
    if ('heal' in operation) return { do: 'heal', id: this.faultNamed(branch, operation.heal) }
    if ('add' in operation) return { do: 'add-node', isOld: operation.add === 'old-node' }
    if ('requests' in operation) {
      const { from, ...spec } = operation.requests
      return { do: 'send-requests', ...spec, ...(from === undefined ? {} : { from: resolve(from) }) }
    }
    if ('network' in operation) return { do: 'set-network', modes: operation.network }
    if ('stop' in operation) return { do: 'stop-requests', service: operation.stop }
    return { do: 'waited' }
  }

  private faultNamed(branch: Branch, name: string): string {
    let injected = 0
    let found = name
    for (const { command } of branch.commands) {
      if (command.do !== 'fault') continue
      injected++
      if (command.as === name) found = `fault-${injected}`
    }
    return found
  }

  private conclude(branch: Branch, standing: Standing): boolean {
    const last = standing.chapter.do[standing.chapter.do.length - 1]
    const ended =
      last === undefined || !('kubectl' in last) || last.background || commandEnded(branch, standing.doneAt)
    const expected = this.expectedOf(standing.chapter)
    // This runs at every event, so it stops at the first expectation that doesn't hold.
    if (!this.isLate(branch, standing) && !(ended && this.allHold(branch, standing, expected))) return false
    const open = expected.filter((expectation) => !this.allHold(branch, standing, [expectation]))
    const failures = open.map((expectation) => ({
      expected: JSON.stringify(expectation),
      actual: actualOf(branch),
    }))
    return this.end(branch, standing, ended && failures.length === 0, failures)
  }

  private end(branch: Branch, { chapter }: Standing, ok: boolean, failures: readonly Failure[]): true {
    let results = this.results.get(branch)
    if (results === undefined) {
      results = new Map()
      this.results.set(branch, results)
    }
    results.set(chapter.id, { chapter: chapter.id, ok, at: branch.head, failures })
    return true
  }

  /** A chapter without operations describes the effects of the chapter before it, so its expectations belong to that chapter. */
  private expectedOf(chapter: Chapter): readonly Expectation[] {
    const { chapters } = this.scenario
    const first = chapters.indexOf(chapter)
    let next = first + 1
    while (next < chapters.length && chapters[next]?.do.length === 0) next++
    return chapters
      .slice(first, next)
      .flatMap((one) => [...one.milestones.map(({ id }): Expectation => ({ milestone: id })), ...one.expect])
  }

  private allHold(branch: Branch, standing: Standing, expectations: readonly Expectation[]): boolean {
    const situation: Situation = {
      branch,
      get stage() {
        return stageOf(branch)
      },
      get chapterLength() {
        return lengthAtCommand(branch, standing.start)
      },
    }
    return expectations.every((expectation) => holds(expectation, situation))
  }
}

const stageOf = (branch: Branch): StageState => branch.stage.at(branch.recording.length)

// cache: the number of events before each command, once that number is final. Those events may be dropped later.
const commandLengths = new WeakMap<StampedCommand, number>()

function lengthAtCommand(branch: Branch, command: StampedCommand): number {
  const known = commandLengths.get(command)
  if (known !== undefined) return known
  const length = branch.lengthAt(command.at)
  if (branch.head > command.at) commandLengths.set(command, length)
  return length
}

interface OutputSearch {
  readonly at: number
  next: number
  /** The `seq` of the newest command at that time. An older command may have ended in the same microsecond. */
  command: number
  found: boolean
}

// cache: the search for the end of the last command on each branch. The search continues at every event.
const outputSearches = new WeakMap<Branch, OutputSearch>()

/** True if the kubectl command that started at `at` has ended. */
function commandEnded(branch: Branch, at: number): boolean {
  const { recording } = branch
  let search = outputSearches.get(branch)
  if (search?.at !== at) {
    search = { at, next: branch.lengthAt(at - 1), command: 0, found: false }
    outputSearches.set(branch, search)
  }
  for (; !search.found && search.next < recording.length; search.next++) {
    const event = recording.event(search.next)
    if (event?.type === 'command' && event.at === at) search.command = event.seq
    search.found =
      event?.type === 'output' &&
      'exitCode' in event &&
      event.exitCode !== undefined &&
      event.command === search.command
  }
  return search.found
}

function actualOf(branch: Branch): string {
  const stage = stageOf(branch)
  const pods = stage.pods
    .values()
    .map(
      (pod) =>
        `${pod.namespace}/${pod.name} ${pod.phase}${pod.ready ? ' ready' : ''} on ${pod.node ?? 'no node'}`,
    )
  const reached = branch.milestones.at(branch.recording.length).reached.map(({ id }) => id)
  return `at ${branch.head} µs: milestones ${reached.join(' ') || 'none'}; pods: ${pods.join(', ') || 'none'}${isQuiet(branch) ? '; quiet' : ''}`
}
