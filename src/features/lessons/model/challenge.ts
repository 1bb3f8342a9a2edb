// A challenge is an exercise after a lesson that is graded on the cluster's state. The goal is checked after
// each event, so transient states also count. Each part of a goal is a plain expectation, or has a
// description (`says`) and expectations (`when`). Such a part may have to hold for a duration (`lasts`),
// count only after the previous part (`follows`), or remain reached once reached (`stays`).

import { withKubectlPrefix } from '../../../session/commands/kubectl-prefix.ts'
import type { Branch } from '../../../session/history/branch.ts'
import type { DiagramTables } from '../../../session/projections/diagram-tables.ts'
import type { ChallengeView } from '../../../session/protocol/lesson-view.ts'
import { isExpectationMet } from '../../../session/scenarios/expectations.ts'
import { resolvePlaceholders } from '../../../session/scenarios/placeholders.ts'
import type { Expectation, Scenario } from '../../../session/scenarios/scenario.ts'
import { durationMicros } from '../../../session/scenarios/scenario.ts'
import type { Session } from '../../../session/session.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'

type ScenarioChallenge = Scenario['challenges'][number]
/** The optional fields are absent for a hands-on step, which has only a goal. */
type ChallengeSpec = Pick<ScenarioChallenge, 'id' | 'goal' | 'keep'> &
  Partial<Pick<ScenarioChallenge, 'hint' | 'line' | 'within' | 'since'>>

interface GoalProgress {
  readonly at: number
  /**
   * For each part of the goal, the time since which it has been satisfied, or null if it is not satisfied.
   */
  readonly satisfiedSince: readonly (number | null)[]
  /** For each part, whether it has been satisfied for its required duration. */
  readonly reached: readonly boolean[]
}

/** The first part of a goal that isn't reached. */
export interface PendingGoal {
  readonly index: number
  /** The `says` text from the scenario file, if this part has one. */
  readonly description?: LocalizedText
  readonly expectations: readonly Expectation[]
  /** The trace index from which events count toward this part. */
  readonly startIndex: number
}

interface Verdict {
  /** `broken` means that an invariant, one of the `keep` expectations, was violated. */
  readonly outcome: 'reached' | 'broken'
  readonly at: number
  /** When the page shows the verdict. A success waits for the diagram, which doesn't count toward the time limit. */
  readonly visibleAt: number
}

/** The diagram may never agree with a success, for example while the control plane is down. */
const MAX_VERDICT_DELAY_MICROS = 3_000_000

const getRequiredDurationMicros = (part: ChallengeSpec['goal'][number]): number =>
  'says' in part && part.lasts !== undefined ? durationMicros(part.lasts) : 0

export class Challenge {
  private readonly session: Session
  private readonly spec: ChallengeSpec
  private readonly startedAt: number
  /** The length of the trace when the challenge started. */
  private readonly startEventCount: number
  private readonly verdicts = new Map<string, Verdict>()
  /** The history of goal progress, keyed by branch ID. */
  private readonly progress = new Map<string, readonly GoalProgress[]>()

  /** The challenge starts at the session's cursor. */
  constructor(session: Session, spec: ChallengeSpec) {
    this.session = session
    this.spec = spec
    this.startedAt = session.cursor
    this.startEventCount = session.branch.recording.length
  }

  get id(): string {
    return this.spec.id
  }

  get isReached(): boolean {
    return this.getVerdict(this.session.branch)?.outcome === 'reached'
  }

  /** Checks the goal. Call it after each event that may have changed the diagram state. */
  grade(branch: Branch): void {
    // Discard a verdict from simulated future events that a user action has since replaced.
    if ((this.verdicts.get(branch.id)?.at ?? 0) > branch.head) this.verdicts.delete(branch.id)
    const verdict = this.getVerdict(branch)
    // After a success, the progress is frozen. After a failure, it continues to track the current state.
    if (verdict?.outcome === 'reached') return this.revealSuccess(branch, verdict)
    const at = branch.head
    const reached = this.updateProgress(branch)
    if (verdict !== undefined) return
    if (!this.spec.keep.every((expectation) => this.holds(expectation, branch)))
      this.verdicts.set(branch.id, { outcome: 'broken', at, visibleAt: at })
    else if (reached.every((isReached) => isReached) && !this.isPastDeadline(branch, at))
      this.revealSuccess(branch, { outcome: 'reached', at, visibleAt: at + MAX_VERDICT_DELAY_MICROS })
  }

  /** Stores a success that isn't visible yet, and makes it visible now if the diagram agrees with the goal. */
  private revealSuccess(branch: Branch, verdict: Verdict): void {
    if (verdict.visibleAt <= branch.head) return
    const diagram = branch.diagram.at(branch.recording.length)
    const agrees = this.spec.goal
      .flatMap((part) => ('says' in part ? part.when : [part]))
      .every((expectation) => agreesWithDiagram(expectation, diagram))
    this.verdicts.set(branch.id, agrees ? { ...verdict, visibleAt: branch.head } : verdict)
  }

  /**
   * Returns the first unmet part of the goal at the cursor. Returns null before the learner's first action,
   * and once every part is reached.
   */
  getPendingGoal(): PendingGoal | null {
    const { branch, cursor } = this.session
    const { goal } = this.spec
    const progress = this.getProgress(branch, cursor)
    const index = progress?.reached.indexOf(false) ?? 0
    const part = goal[index]
    if (part === undefined || !branch.commands.some(({ at }) => at > this.startedAt)) return null
    if (!('says' in part)) return { index, expectations: [part], startIndex: this.startEventCount }
    const from = part.follows ? progress?.satisfiedSince[index - 1] : null
    const startIndex = from == null ? this.startEventCount : branch.lengthAt(from)
    return { index, description: part.says, expectations: part.when, startIndex }
  }

  view(): ChallengeView {
    const { branch, cursor } = this.session
    const verdict = this.getVerdict(branch)
    const visibleVerdict = verdict !== undefined && verdict.visibleAt <= cursor ? verdict : undefined
    const isLate = this.isPastDeadline(branch, Math.min(cursor, verdict?.at ?? cursor))
    const { goal, hint = { en: '', 'zh-CN': '' }, line } = this.spec
    const resolve = (text: string): string => resolvePlaceholders(text, branch, branch.lengthAt(cursor))
    const progress = this.getProgress(branch, cursor)
    const reached = progress?.reached
    const dueTimes = goal.flatMap((part, index) => {
      const since = progress?.satisfiedSince[index] ?? null
      return since === null || reached?.[index] === true ? [] : [since + getRequiredDurationMicros(part)]
    })
    return {
      id: this.spec.id,
      hint: { en: resolve(hint.en), 'zh-CN': resolve(hint['zh-CN']) },
      line: line === undefined ? null : withKubectlPrefix(resolve(line)),
      acceptedAt: this.startedAt,
      startedAt: this.getClockStartTime(branch, cursor) ?? null,
      conditionsMet: goal.flatMap((part, index) => ('says' in part ? [reached?.[index] === true] : [])),
      outcome: visibleVerdict?.outcome ?? (isLate ? 'late' : 'open'),
      at: visibleVerdict?.at ?? null,
      dueAt: dueTimes.length === 0 ? null : Math.min(...dueTimes),
    }
  }

  /**
   * Returns the time from which the time limit counts, or undefined until the user runs the command that
   * starts the clock.
   */
  private getClockStartTime(branch: Branch, at: number): number | undefined {
    const { since } = this.spec
    if (since === undefined) return this.startedAt
    return branch.commands.findLast(
      (stamped) =>
        stamped.at >= this.startedAt &&
        stamped.at <= at &&
        stamped.command.do === 'kubectl' &&
        stamped.command.line.includes(since),
    )?.at
  }

  private isPastDeadline(branch: Branch, at: number): boolean {
    const { within } = this.spec
    if (within === undefined) return false
    const clockStart = this.getClockStartTime(branch, at)
    return clockStart !== undefined && at - clockStart > durationMicros(within)
  }

  /** Checks each part of the goal, and returns which ones are reached. */
  private updateProgress(branch: Branch): readonly boolean[] {
    const at = branch.head
    const previous = this.getProgress(branch, at)
    const since: (number | null)[] = []
    for (const [index, part] of this.spec.goal.entries()) {
      const from = 'says' in part && part.follows ? since.at(-1) : undefined
      const awaitsPreviousPart = from === null
      const startIndex = from == null ? this.startEventCount : branch.lengthAt(from)
      const expectations = 'says' in part ? part.when : [part]
      const staysReached = 'says' in part && part.stays && previous?.reached[index] === true
      const isSatisfied =
        staysReached ||
        (!awaitsPreviousPart &&
          expectations.every((expectation) => this.holds(expectation, branch, startIndex)))
      since.push(isSatisfied ? (previous?.satisfiedSince[index] ?? at) : null)
    }
    const reached = this.spec.goal.map((part, index) => {
      const satisfiedSince = since[index] ?? null
      return satisfiedSince !== null && at - satisfiedSince >= getRequiredDurationMicros(part)
    })
    if (previous?.reached.join() === reached.join() && previous.satisfiedSince.join() === since.join())
      return reached
    // An action replaces everything simulated after it, so drop any later progress entries.
    const history = (this.progress.get(branch.id) ?? []).filter((entry) => entry.at <= at)
    this.progress.set(branch.id, [...history, { at, satisfiedSince: since, reached }])
    return reached
  }

  /**
   * Returns the latest progress at or before `until`. A branch inherits its parent's progress from before the
   * fork.
   */
  private getProgress(branch: Branch, until: number): GoalProgress | undefined {
    const ownProgress = this.progress.get(branch.id)?.findLast(({ at }) => at <= until)
    if (ownProgress !== undefined) return ownProgress
    const parent = this.getParent(branch)
    return parent && this.getProgress(parent, Math.min(until, branch.forkedAt))
  }

  /** A branch inherits its parent's verdict if that verdict was decided at or before the fork. */
  private getVerdict(branch: Branch): Verdict | undefined {
    const ownVerdict = this.verdicts.get(branch.id)
    if (ownVerdict !== undefined) return ownVerdict
    const parent = this.getParent(branch)
    const inherited = parent && this.getVerdict(parent)
    return inherited !== undefined && inherited.at <= branch.forkedAt ? inherited : undefined
  }

  private getParent({ parent }: Branch): Branch | undefined {
    return parent === null ? undefined : this.session.branches.get(parent)
  }

  /** @param chapterStartIndex The trace index from which events count. */
  private holds(expectation: Expectation, branch: Branch, chapterStartIndex = this.startEventCount): boolean {
    const diagram = branch.diagram.at(branch.recording.length)
    return isExpectationMet(expectation, { branch, diagram, chapterStartIndex })
  }
}

/**
 * Returns false while the diagram appears to contradict an expectation that is met. A goal about ready Pods
 * is met as soon as their status is stored. At that moment, their workload still shows the old count, and a
 * failing Pod that they replace is still there.
 */
function agreesWithDiagram(expectation: Expectation, diagram: DiagramTables): boolean {
  if (!('pods' in expectation) || expectation.pods.ready === false) return true
  const { namespace, prefix } = expectation.pods
  const pods = diagram.pods
    .values()
    .filter((pod) => pod.namespace === namespace && pod.name.startsWith(prefix))
  // A Pod on a machine without power stays stale, so waiting for it wouldn't help.
  if (pods.some(({ state }) => state.summary === 'failed' || (state.isStale && state.summary !== 'lost')))
    return false
  const workload = diagram.workloads
    .values()
    .find(
      (candidate) =>
        candidate.namespace === namespace && `${candidate.name}-` === prefix && candidate.progress !== null,
    )
  if (workload?.progress == null || workload.progress.runsToCompletion) return true
  return (
    workload.progress.ready === pods.filter((pod) => pod.existsInApi && pod.ready && !pod.deleting).length
  )
}
