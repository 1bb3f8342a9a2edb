// The scenario data that is sent to the page, with its texts in the order in which they are shown.

import type { MachineOptions } from '../../cluster/api/machine-options.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import type { AdviceText, ChallengeText, LessonStepText } from './lesson-view.ts'

export interface MilestoneText {
  readonly id: string
  readonly title: LocalizedText
  /**
   * Explains the step, why it happens and how it differs from a real cluster. Supports paragraphs, `code` and
   * **bold**.
   */
  readonly text: LocalizedText
  /** A short name for the timeline. */
  readonly short: LocalizedText
}

export interface QuestionText {
  readonly id: string
  /** The id of the milestone after which the question is asked. */
  readonly after: string
  /** The context for the question. Every question in a built-in lesson has one. */
  readonly premise?: LocalizedText | undefined
  readonly ask: LocalizedText
  readonly options: readonly {
    readonly id: string
    readonly text: LocalizedText
    readonly right: boolean
    readonly because: LocalizedText
  }[]
}

export interface ChapterText {
  readonly id: string
  readonly title: LocalizedText
  readonly intro: LocalizedText
  /** The command that is prefilled in the terminal, or null if the chapter has none. */
  readonly command: string | null
  /** The files for the command line, by name. */
  readonly files: Readonly<Record<string, string>>
  readonly milestones: readonly MilestoneText[]
  readonly questions: readonly QuestionText[]
}

export interface ScenarioSummary {
  readonly name: string
  readonly title: LocalizedText
  readonly about: LocalizedText
}

/** How the session arrived. Nothing in a link or a file can set these. */
export interface Provenance {
  /** True if the scenario's text came from a link or a file. */
  readonly isCustom?: true
  /** True if the session replays a link or a file, as opposed to the user's saved work. */
  readonly isShared?: true
  readonly sharedCommandCount?: number
}

export interface ScenarioView extends ScenarioSummary, Provenance {
  readonly seed: number
  readonly topology: MachineOptions & {
    readonly controlPlanes: number
    readonly etcd: number
    readonly nodes: number
    /** True if the members of etcd run on the control plane machines. */
    readonly stacked?: boolean | undefined
  }
  /** Display-only labels for the parts of the program in each Docker container, by container name. */
  readonly parts?: Readonly<Record<string, readonly string[]>> | undefined
  /** The space that the Application view keeps free for later steps. `reserve-schema.ts` describes the fields. */
  readonly reserve?:
    | {
        readonly rows: readonly ReservedRow[]
        readonly podsPerNode: Readonly<Record<string, number>>
        readonly nodes: number
        readonly unscheduled: boolean
        readonly calls: boolean
        readonly outputLines: number
      }
    | undefined
  readonly chapters: readonly ChapterText[]
  readonly steps: readonly LessonStepText[]
  /** True if the file uses the step-based lesson format, which the editor can open. */
  readonly hasSteps?: true | undefined
  /** True if the scenario has an experiment, which `openExperimentRuns` runs. */
  readonly hasExperiment?: true | undefined
  /** True if the lesson ends with a link to the report on how its cluster withstands simulated failures. */
  readonly endsInReport?: true | undefined
  /** The labels of the clusters to compare. Each cluster is simulated in a background worker. */
  readonly benchmarks?: readonly LocalizedText[] | undefined
  /** True if its milestones are the numbered steps of a Pod's creation. */
  readonly teachesCreationSteps: boolean
  /** The lesson's takeaways, each with a short lead such as "50 s" and a sentence. */
  readonly recap: readonly { readonly lead: LocalizedText; readonly text: LocalizedText }[]
  readonly advice?: AdviceText | undefined
  readonly challenges: readonly ChallengeText[]
}

export interface ReservedRow {
  /** The workload's `resource/namespace/name`. */
  readonly object: string
  readonly service: boolean
  readonly replicaSets: number
  readonly probes: number
  readonly temporary: boolean
}
