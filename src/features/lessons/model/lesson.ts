// The reader's place in a lesson: the current step, and whether it moves, asks or waits. A lesson is simulated live, not
// recorded: it moves the session's cursor along the step's timing (its `Score`). The reader's own experiments happen on a
// separate branch, and the lesson keeps its place.

import { CommandError } from '../../../session/input/command-error.ts'
import type { LessonAction, LessonPlace, LessonView, Proof } from '../../../session/protocol/lesson-view.ts'
import { resolveNames } from '../../../session/scenarios/expectations.ts'
import { OPENING } from '../../../session/scenarios/opening.ts'
import type { Chapter, Scenario } from '../../../session/scenarios/scenario.ts'
import { durationMicros } from '../../../session/scenarios/scenario.ts'
import type { Session } from '../../../session/session.ts'
import { Challenge } from './challenge.ts'
import type { LessonStep } from './lesson-steps.ts'
import { beginsWithAction, lessonStepsOf, looksOf, questionsAfter } from './lesson-steps.ts'
import type { Score } from './motion.ts'
import { momentAt } from './motion.ts'
import { nextAction } from './next-action.ts'
import { packetStopOf } from './packet-steps.ts'
import { roomNeeded } from './seats.ts'
import { endsWithOutput, proofOf } from './step-proof.ts'
import { STILL, simulateStep, startOf } from './step-timing.ts'

/** A milestone that isn't reached within this time is never reached. */
const MAX_AHEAD_MICROS = 900_000_000

type Phase = LessonView['phase']

export class Lesson {
  readonly steps: readonly LessonStep[]
  private readonly looks: LessonView['looks']
  private readonly session: Session
  /** The branch on which the script runs. */
  private home: string
  private index = 0
  private phase: Phase = 'words'
  private score: Score = STILL
  /** Screen milliseconds of the motion that have passed. */
  millis = 0
  /** True while the motion is paused, for example behind a blank screen. */
  isHeld = false
  private readonly answers = new Map<string, string | null>()
  /** The moment that the text of the current step describes. */
  private end: number
  /** The reader has left the script without making a branch. */
  private left = false
  private shown: LessonView | null = null
  private challenge: Challenge | null = null
  /** The lesson was at its end when the reader's own actions began. The reader returns to that end. */
  private wasOver = false

  constructor(session: Session) {
    this.session = session
    this.steps = lessonStepsOf(session.scenario)
    this.looks = looksOf(session.scenario, this.steps)
    this.home = session.branch.id
    this.end = session.cursor
    session.lesson.scriptBranch = this.steps.length > 1 ? this.home : null
  }

  get moving(): boolean {
    return this.phase === 'moving' && !this.away
  }

  get away(): boolean {
    return this.left || this.session.branch.id !== this.home
  }

  // ── the reader's actions ──────────────────────────────────────────────────────────────────────────────────────

  /** Continue: each press does one thing. */
  next(): void {
    if (this.away) return this.comeBack()
    this.shown = null
    switch (this.phase) {
      case 'moving':
        return this.finish()
      case 'question':
        if (!this.hasAnswered(this.question()?.id ?? '')) this.answers.set(this.question()?.id ?? '', null)
        if (this.isTried()) return this.goOn()
        this.phase = 'answer'
        return
      case 'words':
        if (this.question() !== undefined) {
          this.phase = 'question'
          return
        }
        return this.goOn()
      case 'answer':
        return this.goOn()
      case 'end':
        return
    }
  }

  /** Returns to the previous words or question, without motion. The way forward leads through the question again. */
  back(): void {
    if (this.away) return this.comeBack()
    if (this.phase === 'answer') this.phase = 'question'
    else if (this.phase === 'question' || this.phase === 'end') this.phase = 'words'
    else this.standAt(Math.max(0, this.index - 1))
    for (const { id } of questionsAfter(this.session.scenario, this.steps, this.index))
      this.answers.delete(id)
    this.shown = null
  }

  answer(question: string, option: string): void {
    this.answers.set(question, option)
    if (this.phase === 'question' && this.question()?.id === question && !this.isTried())
      this.phase = 'answer'
    this.shown = null
  }

  /** True if the question was answered or skipped, so its answer is no longer a secret. */
  hasAnswered(question: string): boolean {
    return this.answers.has(question)
  }

  /** Goes to a step and shows its text, without motion. */
  goTo(step: number): void {
    if (!Number.isInteger(step) || step < 1 || step > this.steps.length)
      throw new CommandError('NoSuchStep', `there are steps 1 to ${this.steps.length}`)
    if (this.away) this.comeBack()
    this.standAt(step - 1)
  }

  /**
   * Starts at the step that ends with this milestone, for a reader who reached it without the lesson. Returns false if there is
   * none.
   */
  enter(milestone: string): boolean {
    const index = this.steps.findIndex(({ milestones }) => (milestones.at(-1)?.id ?? OPENING) === milestone)
    if (index < 0) return false
    this.standAt(index)
    return true
  }

  /** Follows the cursor to the step that shows this milestone or chapter. Returns false if there is none. */
  follow(milestone: string): boolean {
    const index = this.stepWith(milestone)
    if (index < 0 || this.session.branch.id !== this.home) return false
    this.left = false
    this.settle(index, this.session.cursor)
    return true
  }

  /** The index of the step that shows a milestone, or begins a chapter; -1: there is none. */
  private stepWith(milestone: string): number {
    return this.steps.findIndex(
      ({ chapter, milestones }) => chapter?.id === milestone || milestones.some(({ id }) => id === milestone),
    )
  }

  /** The reader leaves the script. */
  leave(): void {
    if (this.steps.length < 2 || this.left) return
    if (this.phase === 'moving') this.finish()
    this.left = true
    this.shown = null
  }

  /** Starts a task on a branch of its own, at the lesson step that the task builds on. */
  take(id: string): void {
    const { session } = this
    const text = session.scenario.challenges.find((one) => one.id === id)
    if (text === undefined) throw new CommandError('NoSuchChallenge', `this lesson has no challenge "${id}"`)
    const wasOver = this.phase === 'end' || this.wasOver
    this.goTo(1 + this.steps.findIndex(({ milestones }) => milestones.some((one) => one.id === text.from)))
    this.wasOver = wasOver
    session.goFree(id)
    this.begin(text)
  }

  /** Starts the task at the cursor. */
  private begin(text: Scenario['challenges'][number]): void {
    const { session } = this
    const challenge = new Challenge(session, text)
    this.challenge = challenge
    session.lesson.onChange = (branch) => challenge.grade(branch)
    // If a command starts the clock, the user can think for any length of time before it.
    const { within, since } = text
    session.lesson.timeLimitMicros =
      within === undefined || since !== undefined ? null : durationMicros(within)
    this.left = true
    this.shown = null
  }

  /** Null if the scenario has no lesson. */
  place(): LessonPlace | null {
    const { away, challenge } = this
    if (this.steps.length < 2) return null
    return {
      beat: this.index + 1,
      over: this.phase === 'end' || this.wasOver,
      away,
      left: away ? this.session.branch.freeSince : null,
      challenge: challenge?.id ?? null,
    }
  }

  /** Goes to a position from a link. The reader's own commands must be replayed afterwards. */
  takePlace({ beat: step, over, away, left, challenge }: LessonPlace): void {
    const text = this.session.scenario.challenges.find(({ id }) => id === challenge)
    this.goTo(step)
    if (left !== null) this.session.goFreeAt(left, challenge ?? 'kubectl')
    if (text !== undefined) this.begin(text)
    this.left = away
    this.wasOver = over && away
    if (over && !away) this.phase = 'end'
    this.shown = null
  }

  private comeBack(): void {
    const { session } = this
    this.challenge = null
    // The button that paused the clock disappears together with the reader's own actions.
    this.isHeld = false
    session.lesson.onChange = null
    session.lesson.timeLimitMicros = null
    if (session.branch.id !== this.home) session.switchBranch(this.home)
    this.left = false
    if (this.wasOver) {
      this.wasOver = false
      this.standAt(this.steps.length - 1)
      this.phase = 'end'
    } else session.goTo(this.end)
    this.shown = null
  }

  // ── playing ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** Advances the motion by `millis` of screen time. */
  tick(millis: number): void {
    if (!this.isHeld) this.millis += millis
    if (this.millis >= this.score.motion.millis) return this.finish()
    this.session.cursor = this.momentOf(this.millis)
  }

  /**
   * Simulates the next step while the reader reads, so that it starts at once. Does nothing if the step begins with a command.
   * Returns true when nothing is left to do.
   */
  rehearse(isTired: () => boolean): boolean {
    const { session, index } = this
    const next = this.steps[index + 1]
    if (this.phase === 'moving' || this.away || next === undefined || beginsWithAction(next)) return true
    if (session.branch.head >= session.cursor + MAX_AHEAD_MICROS) return true
    let isStopped = false
    const stops = (): boolean => (isStopped = isTired())
    next.milestones.every(({ id }) => session.reach(id, stops) !== undefined)
    return !isStopped
  }

  private finish(): void {
    this.millis = this.score.motion.millis
    this.phase = 'words'
    this.session.goTo(this.end)
    this.shown = null
  }

  private goOn(): void {
    if (this.index + 1 >= this.steps.length) {
      this.phase = 'end'
      return
    }
    this.perform(this.index + 1, this.session.cursor)
    this.phase = 'moving'
    this.millis = 0
    this.session.cursor = this.momentOf(0)
  }

  /** The shown moment is never before the story's start, even if the motion shows earlier events. */
  private momentOf(millis: number): number {
    return Math.max(this.session.start, momentAt(this.score, millis))
  }

  private standAt(index: number): void {
    this.perform(index)
    this.settle(index, this.end)
  }

  private settle(index: number, end: number): void {
    if (index !== this.index) this.perform(index)
    this.index = index
    this.end = end
    this.phase = 'words'
    this.millis = this.score.motion.millis
    this.session.goTo(end)
    this.shown = null
  }

  private perform(index: number, from = startOf(this.session, this.steps, index)): void {
    const { score, end } = simulateStep(this.session, this.steps, index, from)
    this.index = index
    this.score = score
    this.end = end
  }

  /** The question between this step and the next. */
  private question(): Chapter['questions'][number] | undefined {
    return questionsAfter(this.session.scenario, this.steps, this.index).find(
      ({ id }) => this.phase !== 'words' || !this.answers.has(id),
    )
  }

  /** True if the next step begins with an action. Then the experiment answers the question, not the page. */
  private isTried(): boolean {
    return this.steps.slice(this.index + 1, this.index + 2).some(beginsWithAction)
  }

  /** The question that the current step has answered, with the reader's guess. */
  private guess(): LessonView['guess'] {
    const step = this.steps[this.index]
    if (step === undefined || !beginsWithAction(step)) return null
    const asked = questionsAfter(this.session.scenario, this.steps, this.index - 1)
    const question = asked.find(({ id }) => this.answers.has(id)) ?? asked.at(-1)
    if (question === undefined) return null
    return { question: question.id, option: this.answers.get(question.id) ?? null }
  }

  // ── the lesson's view ─────────────────────────────────────────────────────────────────────────────────────────

  /** Returns the same object until something changes. Null if the scenario has no lesson. */
  view(): LessonView | null {
    if (this.steps.length < 2) return null
    if (this.shown?.away !== this.away) this.shown = null
    this.shown ??= this.makeView()
    const challenge = this.challenge?.view() ?? null
    const { shown } = this
    if (
      shown.challenge?.id !== challenge?.id ||
      shown.challenge?.outcome !== challenge?.outcome ||
      shown.challenge?.hint.en !== challenge?.hint.en ||
      shown.challenge?.held.join() !== challenge?.held.join()
    )
      this.shown = { ...shown, challenge }
    return this.shown
  }

  private makeView(): LessonView {
    const { index, phase, score } = this
    const asked = phase === 'question' || phase === 'answer' ? this.question() : undefined
    const proof = this.proof(index)
    // A lesson that begins inside a Pod opens with that view.
    const pictured = index === 0 ? this.proof(1) : proof
    return {
      step: index + 1,
      steps: this.steps.length,
      phase,
      motion: score.motion,
      looks: this.looks,
      ...roomNeeded(this.session, this.look(), pictured, [...score.points.map(([, at]) => at), this.end]),
      packet: packetStopOf(this.session.branch, this.steps.slice(0, index + 1)),
      proof,
      // Windows on the stage show their output themselves.
      readsOutput:
        proof.kind === 'output' || (endsWithOutput(this.steps[index]) && proof.kind !== 'conversations'),
      question: asked === undefined ? null : { id: asked.id, option: this.answers.get(asked.id) ?? null },
      guess: phase === 'words' ? this.guess() : null,
      action: this.isNextAction() ? this.nextAction() : null,
      away: this.away,
      challenge: this.challenge?.view() ?? null,
    }
  }

  /** True if the next press starts the action. Otherwise it asks a question or shows the answer. */
  private isNextAction(): boolean {
    return (
      this.phase === 'answer' ||
      (this.phase === 'question' && this.isTried()) ||
      (this.phase === 'words' && this.question() === undefined)
    )
  }

  /** The command or fault with which the next step begins. */
  private nextAction(): LessonAction | null {
    return nextAction(this.session, this.steps[this.index + 1], (text, gone) => this.resolve(text, gone))
  }

  private look(): readonly string[] {
    const given = this.looks[this.index] ?? []
    if (given.length > 0) return given.map((name) => this.resolve(name))
    return [
      ...new Set(this.score.motion.hops.flatMap(({ ways }) => ways.flatMap(({ from, to }) => [from, to]))),
    ]
  }

  private proof(index: number): Proof {
    return proofOf(this.steps[index]?.milestones ?? [], this.score.motion.hops, (text) => this.resolve(text))
  }

  private resolve(text: string, gone: readonly string[] = []): string {
    const { branch } = this.session
    return text.includes('$') ? resolveNames(text, branch.stage.at(branch.lengthAt(this.end)), gone) : text
  }
}
