// The data of an exercise that a page gets: its texts as blocks, and nothing of its scripts.

import type { Language, LocalizedText } from '../../cluster/api/localized-text.ts'
import type { Exercise } from '../../features/practice/model/format/exercise.ts'
import type { Block } from './markdown-document.ts'

export interface ExerciseView
  extends Pick<
    Exercise,
    'title' | 'description' | 'difficulty' | 'time' | 'machines' | 'layout' | 'pictures' | 'night'
  > {
  /** The introduction, the steps, and the end. */
  readonly pages: readonly PageView[]
}

export interface PageView {
  readonly title: LocalizedText
  readonly blocks: Readonly<Record<Language, readonly Block[]>>
  readonly hasCheck: boolean
  /** The author's own way, as lines for the terminal. */
  readonly solution: string | null
}

/** The reader's progress in the open exercise. */
export interface PracticeView {
  /** The open page. 0 is the introduction, and the steps count from 1. */
  readonly page: number
  /** The moment at which the reader could begin, in microseconds of virtual time. */
  readonly readyAt: number
  /** The scripts of the page while they run. The reader's lines wait until they have ended. Null: they have ended. */
  readonly setUp: SetUpView | null
  /** The newest check of each page up to the cursor, by the number of the page. */
  readonly checks: Readonly<Record<number, CheckView>>
  /** All checks up to the cursor, in their order. */
  readonly answers: readonly CheckView[]
  /** Null: nothing has broken yet, or it is an ordinary exercise. */
  readonly night: NightView | null
}

/** A night after its alarm. Moments are microseconds of virtual time. */
export interface NightView {
  readonly brokenAt: number
  readonly alarmAt: number
  /** The number of visitors lost since then. */
  readonly lost: number
  /** The seconds for which everybody has been served, up to 60. */
  readonly served: number
  /** Null: it goes on. */
  readonly over: {
    readonly at: number
    /** The moment of the last loss. */
    readonly mendedAt: number
    readonly harm: readonly Harm[]
  } | null
}

/** Something that others had and the reader's commands have taken away. */
export interface Harm {
  readonly kind: string
  readonly name: string
  readonly namespace: string
  /** `emptied`: a volume claim of the same name is there, with another volume. `stopped`: it runs no Pods any more. */
  readonly how: 'gone' | 'emptied' | 'stopped'
}

export interface SetUpView {
  /** The virtual time since it began, in microseconds. */
  readonly micros: number
  /** The newest line that a script has printed. Empty: none. */
  readonly says: string
}

export interface CheckView {
  /** The moment of its end, in microseconds of virtual time. */
  readonly at: number
  /** 0: the step is done. 124: the script took too long. */
  readonly exitCode: number
  /** The part of the step that is done, from 0 to 1. */
  readonly share: number
  readonly output: LocalizedText
  /** The command that said no. Null: the step is done, or no command can be named. */
  readonly reason: CheckReason | null
}

export interface CheckReason {
  /** Its line in the script, from 1. */
  readonly line: number
  /** The line as the author wrote it. */
  readonly source: string
  /** The command with the values that it was called with, such as `[ 1 -eq 3 ]`. */
  readonly command: string
}
