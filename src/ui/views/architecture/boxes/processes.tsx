// Draws the processes, with their present state and what they did in a walkthrough's steps.

import { classNames } from '../../../design/class-names.ts'
import { DiagramItem } from '../../../drawing/diagram/diagram-item.tsx'
import { COLON } from '../../../i18n/text-patterns.ts'
import { useLanguage, useTexts } from '../../../i18n/use-texts.ts'
import { findHopAt, useMotion } from '../../../store/motion-clock.ts'
import { useSubjectClass } from '../../../store/step-subject.ts'
import type { View } from '../../../store/view.ts'
import { getActiveLesson, useView } from '../../../store/view.ts'
import { measureText, pickFittingText } from '../fit-text.ts'
import { selectWalkthrough } from '../followed-pod.ts'
import { Badges, measureBadges } from '../trail/badges.tsx'
import { Countdown, useHasCountdown } from '../trail/countdown.tsx'
import type { Mark, Trail } from '../trail/trail.ts'
import { isRuntimeStep, listMarks } from '../trail/trail.ts'
import { useFocus, useTrail } from '../trail/use-trail.ts'
import { selectDecision } from '../use-figure.ts'
import { useSelected } from '../use-selected.ts'
import type { BoxProps } from './machines.tsx'
import { useHasPower } from './machines.tsx'
import type { StatusLine } from './process-status.ts'
import { describeProcess, getProcessState } from './process-status.ts'
import { SchedulerDecisionTable } from './scheduler-decision.tsx'

/** The names of a component, the longest first. */
const DISPLAY_NAMES: Readonly<Record<string, readonly string[]>> = {
  'kube-apiserver': ['kube-apiserver', 'apiserver'],
  'kube-controller-manager': [
    'kube-controller-manager',
    'controller-manager',
    'controller-mgr',
    'controllers',
  ],
  'kube-scheduler': ['kube-scheduler', 'scheduler'],
  'kube-proxy': ['kube-proxy', 'proxy'],
  cni: ['CNI'],
}
const PADDING = 16
const LINE_HEIGHT = 18
const MIN_DECISION_HEIGHT = 84
const MIN_WIDE_CHIP_WIDTH = 200
const MIN_TWO_LINE_CHIP_HEIGHT = 28
const MIN_DECISION_WIDTH = 136
const TITLE_HEIGHT = 22
const MIN_TALL_HEIGHT = 74
const BADGE_WIDTH = 24

const fitTitle = (kind: string, textWidth: number): string =>
  pickFittingText(textWidth, ...(DISPLAY_NAMES[kind] ?? [kind])) || (DISPLAY_NAMES[kind]?.at(-1) ?? kind)

/**
 * Returns true while a lesson step's text is shown (the `words` phase), if the step names the shapes to
 * highlight (its `subject`).
 */
function hasExplicitSubject(view: View): boolean {
  const lesson = getActiveLesson(view)
  return lesson?.phase === 'words' && view.scenario?.steps[lesson.step - 1]?.subject !== undefined
}

/** Returns true if this process acts in the current step, or is the target of the lesson's animation. */
export function useIsActive(id: string): boolean {
  const isCurrent = useFocus(id) === 'current'
  // If the lesson step specifies a subject, nothing else is highlighted.
  const hasSubject = useView(hasExplicitSubject)
  const hop = useMotion(findHopAt)
  const isAnimatingHops = useView(
    (view) => selectWalkthrough(view) === null && getActiveLesson(view)?.phase === 'moving',
  )
  return (isCurrent && !hasSubject) || (isAnimatingHops && hop?.routes.some(({ to }) => to === id) === true)
}

/** Returns the label of this component's latest local action in the lesson's animation, or null. */
export function useLessonActionLabel(id: string) {
  const currentHop = useMotion(findHopAt)
  const hops = useView((view) =>
    selectWalkthrough(view) === null ? getActiveLesson(view)?.animation.hops : undefined,
  )
  const playedHops = hops?.slice(0, currentHop === null ? 0 : hops.indexOf(currentHop) + 1)
  return (
    playedHops?.findLast(({ kind, routes }) => kind === 'work' && routes.some(({ from }) => from === id))
      ?.label ?? null
  )
}

function useProcess({ id, host, type }: BoxProps['box']) {
  const texts = useTexts()
  const language = useLanguage()
  const state = useView((view) => getProcessState(view, id))
  const kind = useView(({ diagram }) => diagram.processes[id]?.kind ?? id.slice(id.indexOf('/') + 1))
  const presentStatus = useSelected((view) => describeProcess(view, id, texts))
  const action = useLessonActionLabel(id)
  const hasPower = useHasPower(host)
  const hasCountdown = useHasCountdown(id)
  const isActive = useIsActive(id)
  const focus = useFocus(id)
  const subjectClass = useSubjectClass()('process', id, kind)
  const showsAction = action !== null && state === 'working' && presentStatus?.tone !== 'bad'
  const status: StatusLine | null = showsAction
    ? { tone: 'now', texts: [action[language], ...(presentStatus?.texts ?? [])] }
    : presentStatus
  const isInFocus = hasCountdown || subjectClass
  const item = {
    subject: { kind: 'process', id } as const,
    name: state === 'working' ? id : `${id}, ${texts.architecture[state]}`,
    isActive: hasCountdown || (isActive && state === 'working'),
    className: classNames(
      `figure-process is-${type} is-${kind} is-${state} is-focus-${isInFocus ? 'round' : focus}`,
      !hasPower && 'is-dark',
      subjectClass,
    ),
  }
  return { kind, item, status, hasCountdown }
}

function Status({ status, width }: { readonly status: StatusLine | null; readonly width: number }) {
  const text = pickFittingText(width, ...(status?.texts ?? []))
  return text === '' ? null : (
    <span className="figure-line" data-tone={status?.tone}>
      {text}
    </span>
  )
}

/** A small process, whose badges sit on its corner. */
export function Chip({ box }: BoxProps) {
  const { id, rect } = box
  const { item, kind, status, hasCountdown } = useProcess(box)
  const trail = useTrail()
  const isRuntimeOfPod = useView((view) => id === `${selectWalkthrough(view)?.createdPod?.node}/containerd`)
  // If the node isn't expanded, containerd shows the current one of steps 13 to 13.3, and afterward the first.
  const runtimeMarks = isRuntimeOfPod ? trail.marks.filter(({ target }) => isRuntimeStep(target)) : []
  const runtimeMark = runtimeMarks.find(({ step }) => step === trail.currentStep) ?? runtimeMarks[0]
  // A preview of the next step would collide with the message that is arriving.
  const marks = (runtimeMark === undefined ? listMarks(trail, id) : [runtimeMark]).filter(
    ({ level }) => level !== 'next',
  )
  const isWide = rect.width >= MIN_WIDE_CHIP_WIDTH
  const statusWidth = rect.width - 2 - (kind === 'kube-scheduler' ? 2 * measureBadges(marks) : 0)
  return (
    <DiagramItem {...item} className={classNames(item.className, isWide && 'is-wide')}>
      {hasCountdown && !isWide ? null : <b>{fitTitle(kind, rect.width - 2)}</b>}
      {hasCountdown ? (
        <Countdown bounds={rect} />
      ) : (
        <Status
          status={isWide || rect.height >= MIN_TWO_LINE_CHIP_HEIGHT ? status : null}
          width={statusWidth}
        />
      )}
      <span className="figure-corner-badges">
        <Badges marks={marks} />
      </span>
    </DiagramItem>
  )
}

/** A process with space for a countdown, or for the results of its steps. */
export function Component({ box }: BoxProps) {
  const { id, rect } = box
  const { item, kind, status, hasCountdown } = useProcess(box)
  const trail = useTrail()
  const decision = useSelected((view) =>
    trail.currentStep?.to === id && rect.height >= MIN_DECISION_HEIGHT && rect.width >= MIN_DECISION_WIDTH
      ? selectDecision(view)
      : null,
  )
  const textWidth = rect.width - PADDING
  const lineCount = Math.floor((rect.height - TITLE_HEIGHT) / LINE_HEIGHT)
  const hasMarks = listMarks(trail, id).some(({ text, level }) => text !== '' && level !== 'next')
  // With a single line, a badge has priority over a routine status.
  const showsStatus = status !== null && (lineCount > 1 || !hasMarks || status.tone === 'bad')
  const renderContent = () => {
    if (hasCountdown) return <Countdown bounds={rect} />
    if (decision !== null)
      return <SchedulerDecisionTable decision={decision} marks={listMarks(trail, id)} textWidth={textWidth} />
    return (
      <>
        <Status status={showsStatus ? status : null} width={textWidth} />
        {status?.consequence !== undefined && lineCount > 2 && !hasMarks ? (
          <Status status={{ tone: 'plain', texts: [status.consequence] }} width={textWidth} />
        ) : null}
        <StepResults trail={trail} id={id} width={textWidth} lineCount={lineCount - Number(showsStatus)} />
      </>
    )
  }
  return (
    <DiagramItem
      {...item}
      className={classNames(
        item.className,
        rect.height < MIN_TALL_HEIGHT && 'is-short',
        trail.focus === null && !hasCountdown && 'is-centered',
      )}
    >
      <b>{fitTitle(kind, textWidth - 4)}</b>
      {renderContent()}
    </DiagramItem>
  )
}

interface StepResultsProps {
  readonly trail: Trail
  readonly id: string
  readonly width: number
  readonly lineCount: number
}

/** Shows the acting controller and its result, or on the last frame a line for each step. */
function StepResults({ trail, id, width, lineCount }: StepResultsProps) {
  const language = useLanguage()
  const marks = listMarks(trail, id)
  const fitSummary = ({ step }: Mark, usedWidth: number): string => {
    const summary = step.summary?.[language] ?? ''
    return pickFittingText(width - usedWidth, summary, summary.split(COLON)[0] ?? '')
  }
  if (lineCount < 1) return null
  if (trail.isOver) {
    const lines = marks
      .filter((mark) => mark.text !== '' || fitSummary(mark, BADGE_WIDTH) !== '')
      .slice(-lineCount)
    return (
      <span className="figure-results">
        {lines.map((mark) => (
          <span key={mark.step.id} data-strong={mark.text !== ''}>
            {mark.text === '' ? <ClockIcon /> : <Badges marks={[mark]} />} {fitSummary(mark, BADGE_WIDTH)}
          </span>
        ))}
      </span>
    )
  }
  // A controller stays named while the write that it caused is in focus.
  const active = trail.marks.findLast(
    ({ step, level, target }) =>
      level !== 'done' && level !== 'next' && (target === id || (step.verb === 'write' && step.from === id)),
  )
  const badges =
    active?.target === id ? [active] : marks.filter(({ level }) => active === undefined || level !== 'next')
  const badgesWidth = measureBadges(badges)
  const controller = pickFittingText(width - badgesWidth, active?.step.controller?.[language] ?? '')
  const hasTwoLines = controller !== '' && lineCount > 1
  const summary = active === undefined ? '' : fitSummary(active, hasTwoLines ? 0 : badgesWidth)
  const hasFirstLine = hasTwoLines || badgesWidth > 0 || summary + controller !== ''
  const fitsLargeFont = lineCount > 2 && measureText(summary) < width * 0.8
  return (
    <span className="figure-results">
      {hasFirstLine ? (
        <span data-strong>
          <Badges marks={badges} /> {hasTwoLines ? controller : summary || controller}
        </span>
      ) : null}
      {hasTwoLines && summary !== '' ? (
        <span
          className={classNames('figure-line', fitsLargeFont && 'is-large')}
          data-tone={active?.level === 'current' ? 'now' : 'quiet'}
        >
          {summary}
        </span>
      ) : null}
    </span>
  )
}

const ClockIcon = () => (
  <svg className="figure-glyph" viewBox="-7 -7 14 14" aria-hidden="true">
    <path d="M0-3v3l2 1.5M0-6a6 6 0 1 0 .01 0" />
  </svg>
)
