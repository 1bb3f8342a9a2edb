// An exercise running in a session: its pages, their setup scripts and their checks. The session records each
// script run as a command, so the learner can rewind to before it. An incident is an exercise in which an
// alarm reports an outage for the learner to repair.

import type { SessionCommand } from '../../../session/commands/commands.ts'
import type { Branch } from '../../../session/history/branch.ts'
import { CommandOutput } from '../../../session/history/command-output.ts'
import type { Recording } from '../../../session/history/recording.ts'
import { CommandError } from '../../../session/input/command-error.ts'
import type { CheckView, PracticeView } from '../../../session/protocol/exercise-view.ts'
import type { ReplayReport } from '../../../session/protocol/replay-report.ts'
import type { Scenario } from '../../../session/scenarios/scenario.ts'
import type { Session } from '../../../session/session.ts'
import { ReplayLog } from '../../../session/share-links/replay-log.ts'
import { digestBefore } from '../../../session/share-links/write-link.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import type { PracticeAction, PracticeRecord } from './actions-format.ts'
import { buildExerciseTopology } from './exercise-topology.ts'
import type { Exercise } from './format/exercise.ts'
import { dryRunCheck, findCheckFailure, gradeStep, microsUntilCheckPasses } from './grade-exercise.ts'
import type { CommandResult } from './headless-cluster.ts'
import { COMMAND_TIMEOUT } from './headless-cluster.ts'
import { RunningIncident } from './running-incident.ts'
import { buildIntroCommands, buildPageCommands, scriptCommand } from './setup-commands.ts'

/**
 * The maximum number of simulator message deliveries between two frames while a page is set up: about 20 ms
 * of work.
 */
const MAX_DELIVERIES_PER_FRAME = 1_000

/** Builds the scenario for an exercise, which is an unrestricted cluster without a script. */
export const buildExerciseScenario = ({ title, description, machines, incident }: Exercise): Scenario => ({
  name: 'exercise',
  title,
  about: description,
  seed: 1,
  topology: buildExerciseTopology({ machines, incident }),
  settle: '60s',
  prepare: [],
  chapters: [],
  recap: [],
  challenges: [],
})

export class Practice {
  readonly exercise: Exercise
  /** The open page: 0 is the introduction, and the steps count from 1. */
  page = 0
  private readonly session: Session
  readonly incident: RunningIncident | null
  private setupOutputs: readonly CommandOutput[] = []
  private setupStartedAt = 0
  private setupDeadline = 0
  private readyAt: number | null = null
  /** Keyed by the command object, which branches share. */
  private readonly checkResults = new WeakMap<
    SessionCommand,
    { readonly page: number; readonly result: CheckView }
  >()
  /**
   * Opening a page or running a check issues commands. This maps the first of them to the action that
   * `record` stores. The other commands map to null and aren't recorded, because a replay issues them again.
   */
  private readonly actions = new WeakMap<SessionCommand, { open: number } | { check: number } | null>()

  constructor(session: Session, exercise: Exercise) {
    this.session = session
    this.exercise = exercise
    this.incident =
      exercise.incident === null
        ? null
        : new RunningIncident(session, exercise.incident, () => this.openPage(1))
    this.startSetup(buildIntroCommands(exercise), null)
  }

  /**
   * True while a page's scripts are running, and before an incident's alarm fires. The learner's input has to
   * wait until setup is complete.
   */
  get isSettingUp(): boolean {
    return this.isRunningScripts || this.incident?.isBeforeAlarm === true
  }

  private get isRunningScripts(): boolean {
    const { branch, cursor } = this.session
    return (
      cursor === branch.head &&
      cursor < this.setupDeadline &&
      this.setupOutputs.some((output) => output.belongsTo(branch.recording) && !output.update())
    )
  }

  /**
   * The English texts that the learner has seen. For an incident, this is only the name of the affected
   * Service.
   */
  get visibleTexts(): readonly string[] {
    const { incident, intro, steps } = this.exercise
    if (incident !== null) return [incident.service]
    return [intro, ...steps.slice(0, Math.max(1, this.page))].map(({ text }) => text.en)
  }

  get view(): PracticeView {
    const { branch, cursor } = this.session
    const checks = branch.commands.flatMap(({ command }) => {
      const entry = this.checkResults.get(command)
      return entry === undefined || entry.result.at > cursor ? [] : [[entry.page, entry.result] as const]
    })
    // In an incident, the output of the scripts would give the cause away.
    const statusLine =
      this.incident !== null ? '' : (this.setupOutputs.map(lastLine).findLast((line) => line !== '') ?? '')
    return {
      page: this.page,
      readyAt: this.readyAt ?? this.session.start,
      setup: this.isSettingUp ? { micros: cursor - this.setupStartedAt, lastOutputLine: statusLine } : null,
      checks: Object.fromEntries(checks),
      checkHistory: checks.map(([, result]) => result),
      incident: this.incident?.view ?? null,
    }
  }

  /** Simulates the next slice of the setup at full speed, and moves the cursor to its end. */
  advance(): void {
    const { session } = this
    const deliveryLimit = session.branch.simulator.delivered + MAX_DELIVERIES_PER_FRAME
    const shouldYield = (): boolean => session.branch.simulator.delivered >= deliveryLimit
    if (this.isRunningScripts) {
      session.simulate(
        this.setupDeadline,
        () => shouldYield() || this.setupOutputs.every((output) => output.update()),
      )
      session.goTo(session.branch.head)
    } else this.incident?.advance(shouldYield)
    if (!this.isSettingUp) this.readyAt ??= session.cursor
  }

  /**
   * Opens a page. Its scripts run only the first time.
   * @throws CommandError if the page doesn't exist
   */
  openPage(page: number): void {
    const { intro, steps, finish } = this.exercise
    const targetPage = [intro, ...steps, finish][page]
    if (targetPage === undefined)
      throw new CommandError('NoSuchPage', `the page number must be between 0 and ${steps.length + 1}`)
    this.page = page
    const commands = buildPageCommands(targetPage)
    if (page > 0 && !this.hasRun(commands)) this.startSetup(commands, { open: page })
  }

  private hasRun([first]: readonly SessionCommand[]): boolean {
    const { branch, cursor } = this.session
    const serialized = JSON.stringify(first)
    return (
      first === undefined ||
      branch.commands.some(({ at, command }) => at <= cursor && JSON.stringify(command) === serialized)
    )
  }

  private startSetup(commands: readonly SessionCommand[], action: { readonly open: number } | null): void {
    const { session } = this
    commands.forEach((command, index) => {
      this.actions.set(command, index === 0 ? action : null)
    })
    const commandIds = commands.map((command) => Number(session.perform(command)))
    this.setupOutputs = commandIds.map((commandId) => new CommandOutput(session.branch.recording, commandId))
    this.setupStartedAt = session.cursor
    this.setupDeadline = session.cursor + COMMAND_TIMEOUT
  }

  /** Continues a running setup on a branch that was rebuilt with the same history. */
  replaceRecording(previous: Recording, recording: Recording): void {
    if (this.session.cursor >= this.setupDeadline) return
    this.setupOutputs = this.setupOutputs.map((output) =>
      output.belongsTo(previous) ? new CommandOutput(recording, output.command) : output,
    )
  }

  finishSetup(): void {
    while (this.isSettingUp) this.advance()
  }

  /**
   * Runs the current page's check to completion. Exit code 0 means that the step is complete.
   * @param isDryRun true to run the check on a copy of the cluster, without side effects
   */
  check(isDryRun = false): CommandResult {
    const step = this.exercise.steps[this.page - 1]
    const verify = step?.verify ?? null
    if (step === undefined || verify === null) throw new CommandError('NoCheck', 'this page has no check')
    this.finishSetup()
    const { session } = this
    const command = scriptCommand(verify)
    if (isDryRun) return dryRunCheck(session, this.exercise, verify)
    this.actions.set(command, { check: this.page })
    let output = this.waitFor(Number(session.perform(command)))
    const retryDelay = (output.exitCode ?? 0) === 0 ? undefined : microsUntilCheckPasses(session, verify)
    if (retryDelay !== undefined) {
      session.goTo(session.cursor + retryDelay)
      // `actions` is keyed by identity, so the retry needs its own object.
      const retryCommand = { ...command }
      this.actions.set(retryCommand, null)
      output = this.waitFor(Number(session.perform(retryCommand)))
    }
    const result = gradeStep(session, { ...step, verify }, output, this.readyAt ?? session.start)
    this.checkResults.set(command, { page: this.page, result })
    return { stdout: output.stdout, stderr: output.stderr, exitCode: result.exitCode }
  }

  /**
   * Returns the output of the incident's check if it rejects the learner's repair, for example because the
   * repair is only temporary. Otherwise returns null.
   */
  findCheckFailure(): LocalizedText | null {
    return findCheckFailure(this.session, this.exercise)
  }

  /**
   * Skips to the end of the command that is running in the terminal. In an incident without a running
   * command, calls `RunningIncident.skipWait`.
   */
  skipWait(): void {
    const { branch, length } = this.session
    const runningEntry = [...branch.diagram.at(length).terminal.entries()].findLast(
      ([, { exitCode }]) => exitCode === null,
    )
    if (runningEntry !== undefined) this.waitFor(runningEntry[1].seq)
    else this.incident?.skipWait()
  }

  /** The learner's actions up to the cursor, or up to the end of the incident. */
  get record(): PracticeRecord {
    return this.recordUntil(this.session.cursor)
  }

  /** Like `record`, but up to `end` instead of the cursor. */
  recordUntil(end: number): PracticeRecord {
    const { branch, seed } = this.session
    const cursor = this.incident?.view?.resolution?.at ?? end
    const acts = this.listActions(branch).filter(({ at }) => at <= cursor)
    return { digest: digestBefore(this.session, cursor), seed, cursor, page: this.page, acts }
  }

  listActions({ commands }: Branch): readonly PracticeAction[] {
    const startedAt = this.incident?.view?.alarmAt ?? 0
    return commands.flatMap(({ at, command }): PracticeAction[] => {
      const action = this.actions.get(command)
      if (at < startedAt || action === null) return []
      return [action === undefined ? { at, command } : { at, ...action }]
    })
  }

  /**
   * Replays a record, skipping actions that the current version of the exercise rejects.
   * @param until the time to stop at, in microseconds of virtual time. Defaults to the end of the record.
   * @param options `mayRecover` is false to end there even if the history differs and an incident is still recovering.
   */
  replay(
    { acts: actions, cursor, page, digest }: PracticeRecord,
    until = Number.POSITIVE_INFINITY,
    { mayRecover = true } = {},
  ): ReplayReport {
    const { session } = this
    const log = new ReplayLog(session)
    this.finishSetup()
    // If a setup script or check takes longer than when it was recorded, delay all later actions equally to
    // preserve the learner's pauses.
    let delay = 0
    for (const action of actions) {
      if (action.at + delay > until) break
      // A command takes effect one microsecond after the cursor.
      const recordedCursor = action.at - 1
      delay = Math.max(delay, session.cursor - recordedCursor)
      session.goTo(recordedCursor + delay)
      this.replayAction(action, log)
    }
    if (delay > 0) log.hasDiverged = true
    const end = cursor + delay
    session.goTo(Math.max(session.cursor, Math.min(until, end)))
    if (until < end) return log.report(digest, null)
    this.page = Math.min(page ?? this.page, this.exercise.steps.length + 1)
    const report = log.report(digest, cursor)
    if (report.history !== 'same' && mayRecover) this.incident?.finishRecovery()
    // Without an introduction, the learner sees the first step even if the record was taken before it opened.
    if (this.page === 0 && this.incident === null && this.exercise.intro.text.en.trim() === '')
      this.openPage(1)
    return report
  }

  private replayAction(action: PracticeAction, log: ReplayLog): void {
    if ('command' in action)
      return log.replayCommand(action.command, (command) => this.session.perform(command))
    if ('open' in action) {
      const label = { en: `opened step ${action.open}`, 'zh-CN': `打开第 ${action.open} 步` }
      log.attempt(label, () => this.openPage(action.open))
      return
    }
    const { page } = this
    this.page = action.check
    const label = { en: `checked step ${action.check}`, 'zh-CN': `检查第 ${action.check} 步` }
    if (!log.attempt(label, () => this.check())) this.page = page
  }

  /** Simulates until a command finishes or times out, and moves the cursor there. */
  private waitFor(commandId: number): CommandOutput {
    const { session } = this
    const { branch } = session
    const output = new CommandOutput(branch.recording, commandId)
    const deadline = session.cursor + COMMAND_TIMEOUT
    while (!output.update() && branch.head < deadline) session.simulate(deadline, () => output.update())
    session.goTo(branch.head)
    return output
  }
}

const lastLine = ({ stdout, stderr }: CommandOutput): string =>
  (stdout + stderr).trimEnd().split('\n').at(-1) ?? ''
