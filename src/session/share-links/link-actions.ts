// Validates the actions of a walkthrough link, and performs them. Each action starts at a time that depends only on
// the earlier ones, so a link always produces the same history. The worker's `LinkBudget` bounds their work.

import { INTERRUPT } from '../../linux/shell/system.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import { seconds } from '../../simulator/micros.ts'
import { summarizeCommand } from '../explanations/causality/index.ts'
import { Follower } from '../explanations/walkthroughs/follower.ts'
import { CommandOutput } from '../history/command-output.ts'
import { hasSettled } from '../history/settled.ts'
import { CommandError } from '../input/command-error.ts'
import { LIMITS } from '../input/limits.ts'
import type { LinkAction, LinkActionReport } from '../protocol/walkthrough-link.ts'
import type { Session } from '../session.ts'
import { formatCodePoint, HIDDEN_CHARACTERS, revealHiddenCharacters } from '../shared/quote-value.ts'
import { linkErrors } from './link-errors.ts'

const MACHINE_ROLES: readonly string[] = ['control-plane', 'etcd', 'node']
const SETTLE_CHECK_MICROS = seconds(1)
/** The page lists at most this many characters of an output or of a rejected value. */
const MAX_LISTED_LENGTH = 2_000

export interface LinkRun {
  readonly actions: readonly LinkActionReport[]
  /** The `seq` of the last line if it reached the API, `switch` if a switch came last, or else null. */
  readonly subject: number | 'switch' | null
  /** If set, the link has been rejected, and the cluster is untouched. */
  readonly error: LocalizedText | null
}

const shorten = (text: string): string =>
  text.length > MAX_LISTED_LENGTH ? `${text.slice(0, MAX_LISTED_LENGTH)}…` : text

/** Makes an unvalidated value safe to display. */
const toVisibleText = (text: string): string => revealHiddenCharacters(shorten(text))

function findActionError(
  actions: readonly LinkAction[],
  machines: readonly string[],
): LocalizedText | undefined {
  if (actions.length > LIMITS.linkActions) return linkErrors.tooManyActions(actions.length)
  for (const [index, { type, value }] of actions.entries()) {
    const number = index + 1
    if (value.length > LIMITS.linkLine) return linkErrors.tooLong(number, value.length)
    if (value.trim() === '') return linkErrors.empty(number, type)
    const [hidden] = value.match(HIDDEN_CHARACTERS) ?? []
    if (hidden !== undefined) return linkErrors.controlCharacter(number, formatCodePoint(hidden))
    if (type === 'run') continue
    if (!machines.includes(value)) return linkErrors.unknownMachine(value, machines)
    if (actions.slice(0, index).some((earlier) => earlier.type === type && earlier.value === value))
      return linkErrors.alreadyOff(value)
  }
  return undefined
}

class ActionRunner {
  private readonly session: Session
  subject: LinkRun['subject'] = null

  constructor(session: Session) {
    this.session = session
  }

  /** The last action doesn't settle, because its effects are still to be played. */
  perform(action: LinkAction, isLast: boolean): LinkActionReport {
    const since = this.session.cursor
    const report = action.type === 'run' ? this.runLine(action) : this.powerOff(action)
    if (!isLast) this.settle(since)
    return report
  }

  private powerOff(action: LinkAction): LinkActionReport {
    this.session.fault({ fault: 'host-down', target: action.value })
    this.subject = 'switch'
    return { ...action, status: 'done', output: '' }
  }

  private runLine(action: LinkAction): LinkActionReport {
    const { session } = this
    const seq = session.kubectl(action.value, {})
    const output = new CommandOutput(session.branch.recording, seq)
    this.simulate(session.cursor + LIMITS.settleMicros, () => output.update())
    const hasExited = output.finalEvent?.exitCode !== undefined
    // Nobody is at the terminal to end a watch, or to answer a prompt.
    if (!hasExited) session.kubectl(INTERRUPT, {}, true)
    const { hasReachedApi, hasChangedCluster } = summarizeCommand(session.branch, seq, session.branch.head)
    this.subject = hasReachedApi ? seq : null
    const status = !hasExited ? 'interrupted' : output.exitCode === 0 ? 'done' : 'failed'
    const showsOutput = status !== 'done' || !hasReachedApi || !hasChangedCluster
    return { ...action, status, output: showsOutput ? shorten(output.stdout + output.stderr) : '' }
  }

  /** Also waits for the cluster's reaction to a switch, which can take minutes. */
  private settle(since: number): void {
    const { session } = this
    const follower = new Follower(session)
    follower.showCreation(false)
    const isReacting = (): boolean =>
      follower.snapshotAt(session.cursor).walkthroughs.some(({ status }) => status === 'running')
    const deadline = since + LIMITS.settleMicros
    do this.simulate(Math.min(deadline, session.cursor + SETTLE_CHECK_MICROS), () => false)
    while (session.cursor < deadline && (!hasSettled(session.branch, since) || isReacting()))
  }

  /** Simulates until `isDone` or the time `until`, and moves the cursor there. */
  private simulate(until: number, isDone: () => boolean): void {
    const { session } = this
    const { branch } = session
    while (branch.head < until && !isDone()) {
      if ((branch.simulator.nextAt() ?? Number.POSITIVE_INFINITY) > until) branch.advanceClockTo(until)
      else branch.step()
    }
    session.goTo(branch.head)
  }
}

/** Performs the actions in a session that has just been opened. Leaves the cursor where the last one has ended. */
export function runLinkActions(session: Session, actions: readonly LinkAction[]): LinkRun {
  const reject = (error: LocalizedText): LinkRun => ({
    // One more than the limit shows where a long link is cut off.
    actions: actions
      .slice(0, LIMITS.linkActions + 1)
      .map(({ type, value }) => ({ type, value: toVisibleText(value), status: 'not-run', output: '' })),
    subject: null,
    error,
  })
  const machines = session.branch.simulator
    .hosts()
    .flatMap(({ name, role }) => (MACHINE_ROLES.includes(role) ? [name] : []))
  const error = findActionError(actions, machines)
  if (error !== undefined) return reject(error)
  const runner = new ActionRunner(session)
  try {
    const reports = actions.map((action, index) => runner.perform(action, index === actions.length - 1))
    return { actions: reports, subject: runner.subject, error: null }
  } catch (reason) {
    if (!(reason instanceof CommandError)) throw reason
    session.restartAt(session.start)
    return reject(reason.texts ?? linkErrors.rejected(reason.message))
  }
}
