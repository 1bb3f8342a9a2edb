// A lesson's steps, from its scenario: an opening, then one step for each milestone, or for several that are shown together. A
// chapter that says something itself is one step.
import type { CloseUp } from '../../../session/protocol/close-ups.ts'
import type { LessonStepText, LessonView } from '../../../session/protocol/lesson-view.ts'
import { OPENING } from '../../../session/scenarios/opening.ts'
import type { Chapter, Milestone, Scenario } from '../../../session/scenarios/scenario.ts'
import { isWait } from '../../../session/scenarios/scenario.ts'
import { isCloseUp } from '../../../session/shared/close-ups.ts'

export interface LessonStep {
  /** Null for the opening. */
  readonly chapter: Chapter | null
  readonly milestones: readonly Milestone[]
  /** The names by which questions, tasks and addresses refer to it: those of its milestones, or else one of its own. */
  readonly ids: readonly string[]
  /** The view that the step names, or else the view of the previous step. */
  readonly view: LessonStepText['view'] | CloseUp
}

export function lessonStepsOf({
  chapters,
  view = 'application',
}: Pick<Scenario, 'chapters' | 'view'>): readonly LessonStep[] {
  const steps: LessonStep[] = [{ chapter: null, milestones: [], ids: [OPENING], view }]
  for (const chapter of chapters) {
    if (chapter.say !== undefined)
      steps.push({
        chapter,
        milestones: [],
        ids: [chapter.id],
        view: chapter.view ?? steps.at(-1)?.view ?? view,
      })
    for (const milestone of chapter.milestones) {
      const last = steps.at(-1)
      const joined = milestone.joins && last?.chapter === chapter ? steps.pop() : undefined
      const milestones = [...(joined?.milestones ?? []), milestone]
      steps.push({
        chapter,
        milestones,
        ids: milestones.map(({ id }) => id),
        view: milestone.view ?? last?.view ?? view,
      })
    }
  }
  return steps
}

/** The chapter, if the step is all of it. Such a step shows whatever its operations cause. */
export const wholeChapterOf = (step: LessonStep | undefined): Chapter | undefined =>
  step?.chapter?.say === undefined ? undefined : step.chapter

export type TurnText = NonNullable<Milestone['turn']>

/** The turn with which the step begins. */
export const turnOf = (step: LessonStep | undefined): TurnText | undefined =>
  wholeChapterOf(step)?.turn ?? step?.milestones.find(({ turn }) => turn !== undefined)?.turn

export function turnsIn([, ...steps]: readonly LessonStep[]): LessonView['turns'] {
  const count = steps.filter((step) => turnOf(step) !== undefined).length
  return count === 0 ? 'none' : count === steps.length ? 'all' : 'some'
}

const MAX_TITLE = 40

/** Stands for a step without a title in lists. */
function beginningOf(words: string): string {
  const plain = words.replaceAll(/[`*]/g, '')
  return plain.length <= MAX_TITLE ? plain : `${plain.slice(0, MAX_TITLE - 1)}…`
}

/** In a `look`, these ask for the grid. Older files say `owners`. */
const OF_GRID = ['application', 'owners', 'replicasets', 'probes']
/** Older files ask for a close-up by a word in `look`, or by the kind of a proof. */
const ASKED_BY: Readonly<Record<string, CloseUp | undefined>> = {
  contents: 'files',
  conversations: 'terminals',
  disk: 'programs',
  permissions: 'row',
  pod: 'pod',
  programs: 'programs',
  records: 'row',
  rules: 'lists',
  usage: 'gauges',
}

/** If the lesson's own `look` asks for the grid, that holds in each step that doesn't ask for a close-up. */
export function closeUpOf(
  { look = [], hasSteps, toScale }: Pick<Scenario, 'look' | 'hasSteps' | 'toScale'>,
  { view, chapter, milestones }: LessonStep,
): CloseUp | null {
  if (isCloseUp(view)) return view
  if (hasSteps === true) return null
  const own = chapter === null ? look : (milestones.findLast((one) => one.look !== undefined)?.look ?? [])
  const asked = [...own, milestones.at(-1)?.proof?.kind ?? ''].flatMap((name) => ASKED_BY[name] ?? [])
  const isOfGrid = [...look, ...own].some((name) => OF_GRID.includes(name))
  return asked[0] ?? (isOfGrid ? null : toScale === true ? 'scores' : 'row')
}

/** The texts of a step are those of its last milestone. The first step describes the lesson. */
export function lessonStepText(
  scenario: Pick<Scenario, 'title' | 'about' | 'look' | 'hasSteps' | 'toScale'>,
  step: LessonStep,
): LessonStepText {
  const { title, about } = scenario
  const last = step.milestones.at(-1)
  const both = (take: (language: 'en' | 'zh-CN') => string) => ({ en: take('en'), 'zh-CN': take('zh-CN') })
  const say = wholeChapterOf(step)?.say
  const text = last?.text ?? say ?? about
  const words = both((language) => partsOf(text[language])[0])
  return {
    id: step.ids[0] ?? OPENING,
    chapter: step.chapter?.id ?? null,
    milestones: step.milestones.map(({ id }) => id),
    title: say === undefined ? (last?.title ?? title) : both((language) => beginningOf(words[language])),
    ...(say === undefined ? {} : { isUntitled: true }),
    words,
    more: both((language) => partsOf(text[language])[1]),
    known: last?.known ?? false,
    view: isCloseUp(step.view) ? 'application' : step.view,
    closeUp: closeUpOf(scenario, step),
    ...(last?.subject !== undefined && { subject: last.subject }),
  }
}

/** The first paragraph, and the others. */
function partsOf(text: string): readonly [words: string, more: string] {
  const end = text.indexOf('\n\n')
  return end < 0 ? [text, ''] : [text.slice(0, end), text.slice(end + 2)]
}

/** For each step, the things that the reader should look at. Empty: the script names none. */
export const looksOf = (
  { look }: Pick<Scenario, 'look'>,
  steps: readonly LessonStep[],
): readonly (readonly string[])[] =>
  steps.map(
    ({ milestones }, index) =>
      (index === 0 ? look : milestones.findLast((milestone) => milestone.look !== undefined)?.look) ?? [],
  )

/** The questions between a step and the next one. */
export function questionsAfter(
  { chapters }: Pick<Scenario, 'chapters'>,
  steps: readonly LessonStep[],
  index: number,
): readonly Chapter['questions'][number][] {
  const ids = steps[index]?.ids
  return chapters.flatMap(({ questions }) => questions).filter(({ after }) => ids?.includes(after))
}

/** True if a chapter with operations begins with this step. The previous chapter is over by then. */
export const beginsChapter = ({ chapter, milestones }: LessonStep): boolean =>
  chapter !== null && chapter.do.length > 0 && chapter.milestones[0] === milestones[0]

/** True if the step begins with a command or a fault. A wait counts only where it is the step's subject. */
export const beginsWithAction = (step: LessonStep): boolean =>
  beginsChapter(step) &&
  (wholeChapterOf(step) !== undefined || step.chapter?.do.some((one) => !isWait(one)) === true)
