// In a step's text, `[[NAME]]` marks a label or an object that the step's diagram shows. A browser test looks for
// each marked name in the diagram. Compiling a scenario removes the brackets, so readers never see them.

import type { LocalizedText } from '../../simulator/localized-text.ts'
import { text } from '../../simulator/localized-text.ts'
import { CODE_OR_MARK } from '../shared/records/picture-mark-syntax.ts'
import type { Scenario } from './scenario-schema.ts'

/** Returns the marked names, without their Markdown. */
export const listPictureMarks = (source: string): readonly string[] =>
  [...source.matchAll(CODE_OR_MARK)].flatMap(([, backslash, name]) =>
    backslash === undefined ? (name?.replaceAll(/[`*]/g, '') ?? []) : [],
  )

const removeBrackets = (source: string): string =>
  source.replaceAll(CODE_OR_MARK, (match, backslash?: string, name?: string) =>
    backslash === undefined ? (name ?? match) : match.slice(1),
  )

const unmark = (marked: LocalizedText): LocalizedText =>
  text(removeBrackets(marked.en), removeBrackets(marked['zh-CN']))

export const removePictureMarks = (scenario: Scenario): Scenario => ({
  ...scenario,
  about: unmark(scenario.about),
  chapters: scenario.chapters.map((chapter) => ({
    ...chapter,
    ...(chapter.say !== undefined && { say: unmark(chapter.say) }),
    milestones: chapter.milestones.map((milestone) => ({ ...milestone, text: unmark(milestone.text) })),
  })),
})
