// An exercise: texts to read, machines to work on, and scripts that set them up and check the result. People write exercises as
// folders in the common format of practice platforms, and `read-exercise.ts` reads them.

import type { LocalizedText } from '../../../../cluster/api/localized-text.ts'
import type { Answers, Missing } from './answers.ts'
export interface Exercise {
  readonly title: LocalizedText
  readonly description: LocalizedText
  /** In the author's words, such as `beginner`. Empty: he does not say. */
  readonly difficulty: string
  /** In the author's words, such as `15 minutes`. Empty: he does not say. */
  readonly time: string
  readonly machines: Machines
  readonly layout: Layout
  readonly intro: Page
  readonly steps: readonly Step[]
  readonly finish: Page
  /** Files that the machine has before anything runs. */
  readonly assets: readonly Asset[]
  /** Pictures of the texts, by their path in the folder. */
  readonly pictures: Readonly<Record<string, Uint8Array>>
  /** Null: it is an ordinary exercise. */
  readonly night: Night | null
}

/**
 * Something breaks while visitors come, and the reader sees symptoms only. The scripts of the first step break it. It's over when
 * everybody has been served for a minute.
 */
export interface Night {
  /** The visited Service, `namespace/name`. */
  readonly service: string
  readonly visitors: NightVisitors
  /** The memory that the programs of some images use over time, by image: `60Mi,200Mi@20s`. */
  readonly memory: Readonly<Record<string, string>>
  /** Nobody misses the objects in this namespace. Empty: there is none. */
  readonly litter: string
  /** The causes of the trouble, in their order. */
  readonly causes: readonly Cause[]
}

export interface NightVisitors {
  /** Default: 4. */
  readonly perSecond?: number | undefined
  /** So many come each second once the scripts of the first step have ended. Absent: as many as before. */
  readonly crowd?: number | undefined
  /** DNS leads them to these machines in turn. Absent: they come through a balancer. */
  readonly doors?: readonly string[] | undefined
  /** They ask for `host` by https, and trust the authority in this file of `controlplane`. Absent: they don't encrypt. */
  readonly https?: { readonly host: string; readonly authority: string } | undefined
}

export interface Cause {
  /** The seconds from the first thing that breaks to this one. */
  readonly after: number
  /** The cause, in a heading and in a few sentences. */
  readonly was: LocalizedText
  readonly because: LocalizedText
  /** The command whose output shows the cause. */
  readonly look: string
  /** A part of the lines that show it. */
  readonly shows: string
  /** The meaning of these lines. */
  readonly clue: LocalizedText
}

/** `none`: a single Linux machine with containers, and no cluster. */
export interface Machines {
  readonly cluster: 'kubeadm' | 'k3s' | 'none'
  /** The number of nodes beside the control plane. */
  readonly nodes: number
}

/** `ide`: an editor fills the page. `ide-terminal`: an editor above a terminal. */
export type Layout = 'terminal' | 'ide-terminal' | 'ide'

/** A page of text, with the scripts that run when the reader opens it. */
export interface Page {
  readonly title: LocalizedText
  /** Markdown; `markdown/read-markdown.ts` reads it. */
  readonly text: LocalizedText
  /** The path of the text in the folder. Its links and pictures count from there. */
  readonly path: string
  /** They run beside the reader's terminal, one after the other. */
  readonly background: readonly Script[]
  /** It is typed into the reader's terminal. */
  readonly foreground: Script | null
}

export interface Step extends Page {
  /** Its exit code says if the step is done: 0. Null: nobody checks. */
  readonly verify: Script | null
  /** The Chinese words for the lines that it prints. */
  readonly answers: Answers
  /** The parts that are missing with each of them. */
  readonly missing: Missing
  /** The author's own way, as lines for the terminal. */
  readonly solution: string | null
}

export interface Script {
  /** Its path in the folder. */
  readonly name: string
  readonly text: string
}

export interface Asset {
  /** An absolute path on the machine. */
  readonly path: string
  readonly text: string
  /** The argument for `chmod`, such as `+x`. Empty: no change. */
  readonly mode: string
}

/** An exercise, or a course in a course. */
export interface CourseItem {
  /** The path of its folder. */
  readonly path: string
  readonly title: LocalizedText
  readonly description: LocalizedText
  /** In the author's words, such as `15 minutes`. Empty for a course, or if he does not say. */
  readonly time: string
  /** Null for an exercise. */
  readonly items: readonly CourseItem[] | null
}

/** A folder of an exercise that can't be used. The message says what is wrong and where, a line for each problem. */
export class ExerciseError extends Error {
  override readonly name = 'ExerciseError'
}
