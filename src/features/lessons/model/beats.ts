// A lesson's beats, from its scenario: an opening, then one for each milestone, or for several that are shown together.
import type { BeatText } from '../../../session/protocol/lesson-view.ts'
import { OPENING } from '../../../session/scenarios/opening.ts'
import type { Chapter, Milestone, Scenario } from '../../../session/scenarios/scenario.ts'

export interface Beat {
  /** Null for the opening. */
  readonly chapter: Chapter | null
  readonly milestones: readonly Milestone[]
  /** The view that the beat names, or else the view of the beat before it. */
  readonly view: BeatText['view']
}

export function beatsOf({ chapters, view = 'map' }: Pick<Scenario, 'chapters' | 'view'>): readonly Beat[] {
  const beats: { chapter: Chapter | null; milestones: Milestone[]; view: Beat['view'] }[] = [
    { chapter: null, milestones: [], view },
  ]
  for (const chapter of chapters) {
    for (const milestone of chapter.milestones) {
      const last = beats.at(-1)
      const named = milestone.view ?? last?.view ?? view
      if (milestone.joins && last?.chapter === chapter) {
        last.milestones.push(milestone)
        last.view = named
      } else beats.push({ chapter, milestones: [milestone], view: named })
    }
  }
  return beats
}

/** The texts of a beat are those of its last milestone. The first beat describes the lesson. */
export function beatText({ title, about }: Pick<Scenario, 'title' | 'about'>, beat: Beat): BeatText {
  const last = beat.milestones.at(-1)
  const both = (take: (language: 'en' | 'zh-CN') => string) => ({ en: take('en'), 'zh-CN': take('zh-CN') })
  return {
    id: beat.milestones[0]?.id ?? OPENING,
    chapter: beat.chapter?.id ?? null,
    milestones: beat.milestones.map(({ id }) => id),
    title: last?.title ?? title,
    words: both((language) => partsOf((last?.text ?? about)[language])[0]),
    more: both((language) => partsOf((last?.text ?? about)[language])[1]),
    known: last?.known ?? false,
    view: beat.view,
  }
}

/** The first paragraph, and the others. */
function partsOf(text: string): readonly [words: string, more: string] {
  const end = text.indexOf('\n\n')
  return end < 0 ? [text, ''] : [text.slice(0, end), text.slice(end + 2)]
}

/** By beat, the things that the reader should look at. Empty: the script names none. */
export const looksOf = (
  { look }: Pick<Scenario, 'look'>,
  beats: readonly Beat[],
): readonly (readonly string[])[] =>
  beats.map(
    ({ milestones }, index) =>
      (index === 0 ? look : milestones.findLast((milestone) => milestone.look !== undefined)?.look) ?? [],
  )

/** The questions between a beat and the next one. */
export function questionsAfter(
  { chapters }: Pick<Scenario, 'chapters'>,
  beats: readonly Beat[],
  index: number,
): readonly Chapter['questions'][number][] {
  const ids = index === 0 ? [OPENING] : beats[index]?.milestones.map(({ id }) => id)
  return chapters.flatMap(({ questions }) => questions).filter(({ after }) => ids?.includes(after))
}

/** True if a chapter with operations begins with this beat. The previous chapter is over by then. */
export const beginsChapter = ({ chapter, milestones }: Beat): boolean =>
  chapter !== null && chapter.do.length > 0 && chapter.milestones[0] === milestones[0]

/** True if the beat begins with a command or a fault, and not only with a wait. */
export const acts = (beat: Beat): boolean =>
  beginsChapter(beat) && beat.chapter?.do.some((one) => !('wait' in one || 'until' in one)) === true
