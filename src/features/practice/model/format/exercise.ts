// An exercise: texts to read, machines to work on, and scripts that set them up and check the result. People write exercises as
// folders in the common format of practice platforms, and `read-exercise.ts` reads them.
import type { LocalizedText } from '../../../../cluster/api/localized-text.ts'
import type { ExerciseFacts } from '../../../../session/protocol/exercise-view.ts'
import type { Answers, Missing } from './answers.ts'

export interface Exercise extends ExerciseFacts {
  readonly intro: Page
  readonly steps: readonly Step[]
  readonly finish: Page
  /** Files that the machine has before anything runs. */
  readonly assets: readonly Asset[]
}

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

/** A folder of an exercise that can't be used. The message says what is wrong and where, a line for each problem. */
export class ExerciseError extends Error {
  override readonly name = 'ExerciseError'
}
