// The teacher's text for the current beat: its words, its question, and the next beat.

import type { QuestionText } from '../../../../session/protocol/scenario.ts'
import type { BeatText } from '../../../../session/protocol/views.ts'
import type { Shown } from './notes-channel.ts'

export interface Notes {
  readonly beat: BeatText
  /** The question at this beat, asked or still to come. */
  readonly question: QuestionText | null
  readonly next: BeatText | null
}

export function notesOf({ scenario, lesson }: Shown): Notes | null {
  const beat = scenario.beats[lesson.beat - 1]
  if (beat === undefined) return null
  const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
  return {
    beat,
    question: questions.find(({ after }) => after === beat.id || beat.milestones.includes(after)) ?? null,
    next: scenario.beats[lesson.beat] ?? null,
  }
}
