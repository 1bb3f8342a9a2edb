// A scenario for the page: its texts, in the order of the story.

import type { AdviceText, BeatText, ChallengeText } from './lesson-view.ts'
import type { Text } from './text.ts'

export interface MilestoneText {
  readonly id: string
  readonly title: Text
  /** Explains the step, its reason, and differences from the real system. Light Markdown: paragraphs, `code`, **bold**. */
  readonly text: Text
  /** A short name for the timeline. */
  readonly short: Text
}

export interface QuestionText {
  readonly id: string
  /** The id of the milestone after which the question is asked. */
  readonly after: string
  readonly ask: Text
  readonly options: readonly {
    readonly id: string
    readonly text: Text
    readonly right: boolean
    readonly because: Text
  }[]
}

export interface ChapterText {
  readonly id: string
  readonly title: Text
  readonly intro: Text
  /** The chapter's command line, ready in the terminal. Null if the chapter has none. */
  readonly command: string | null
  /** The files for the command line, by name. */
  readonly files: Readonly<Record<string, string>>
  readonly milestones: readonly MilestoneText[]
  readonly questions: readonly QuestionText[]
}

export interface ScenarioSummary {
  readonly name: string
  readonly title: Text
  readonly about: Text
}

export interface ScenarioView extends ScenarioSummary {
  readonly seed: number
  readonly topology: {
    readonly controlPlanes: number
    readonly etcd: number
    readonly nodes: number
    /** True if the members of etcd run on the control plane machines. */
    readonly stacked?: boolean | undefined
  }
  /** True if Pods on the Map are as wide as their share of the machine's CPU. */
  readonly toScale?: boolean | undefined
  readonly chapters: readonly ChapterText[]
  readonly beats: readonly BeatText[]
  /** True if its milestones are the numbered steps of a Pod's creation. */
  readonly teachesSteps: boolean
  /** The results of the lesson: a few words such as "50 s", and a sentence. */
  readonly recap: readonly { readonly lead: Text; readonly text: Text }[]
  readonly advice?: AdviceText | undefined
  readonly challenges: readonly ChallengeText[]
}
