// A lesson's steps, from its scenario: an opening, then one step for each milestone, or for several that are shown together.
import type { LessonStepText } from '../../../session/protocol/lesson-view.ts'
import { OPENING } from '../../../session/scenarios/opening.ts'
import type { Chapter, Milestone, Scenario } from '../../../session/scenarios/scenario.ts'

export interface LessonStep {
  /** Null for the opening. */
  readonly chapter: Chapter | null
  readonly milestones: readonly Milestone[]
  /** The view that the step names, or else the view of the previous step. */
  readonly view: LessonStepText['view']
}

export function lessonStepsOf({
  chapters,
  view = 'map',
}: Pick<Scenario, 'chapters' | 'view'>): readonly LessonStep[] {
  const steps: { chapter: Chapter | null; milestones: Milestone[]; view: LessonStep['view'] }[] = [
    { chapter: null, milestones: [], view },
  ]
  for (const chapter of chapters) {
    for (const milestone of chapter.milestones) {
      const last = steps.at(-1)
      const named = milestone.view ?? last?.view ?? view
      if (milestone.joins && last?.chapter === chapter) {
        last.milestones.push(milestone)
        last.view = named
      } else steps.push({ chapter, milestones: [milestone], view: named })
    }
  }
  return steps
}

/** The texts of a step are those of its last milestone. The first step describes the lesson. */
export function lessonStepText(
  { title, about }: Pick<Scenario, 'title' | 'about'>,
  step: LessonStep,
): LessonStepText {
  const last = step.milestones.at(-1)
  const both = (take: (language: 'en' | 'zh-CN') => string) => ({ en: take('en'), 'zh-CN': take('zh-CN') })
  return {
    id: step.milestones[0]?.id ?? OPENING,
    chapter: step.chapter?.id ?? null,
    milestones: step.milestones.map(({ id }) => id),
    title: last?.title ?? title,
    words: both((language) => partsOf((last?.text ?? about)[language])[0]),
    more: both((language) => partsOf((last?.text ?? about)[language])[1]),
    known: last?.known ?? false,
    view: step.view,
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
  const ids = index === 0 ? [OPENING] : steps[index]?.milestones.map(({ id }) => id)
  return chapters.flatMap(({ questions }) => questions).filter(({ after }) => ids?.includes(after))
}

/** True if a chapter with operations begins with this step. The previous chapter is over by then. */
export const beginsChapter = ({ chapter, milestones }: LessonStep): boolean =>
  chapter !== null && chapter.do.length > 0 && chapter.milestones[0] === milestones[0]

/** True if the step begins with a command or a fault, and not only with a wait. */
export const beginsWithAction = (step: LessonStep): boolean =>
  beginsChapter(step) && step.chapter?.do.some((one) => !('wait' in one || 'until' in one)) === true
