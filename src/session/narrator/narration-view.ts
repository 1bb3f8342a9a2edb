// The narrator's answer as the page gets it: acts, their consequences, and suggestions.
import type { FaultSpec } from '../playing/fault-spec.ts'

type Text = Readonly<Record<'zh-CN' | 'en', string>>

/** One sentence about a consequence of an act. */
export interface NarrationLine {
  /** A later sentence with the same key replaces this one. */
  readonly key: string
  readonly at: number
  /** The event behind the sentence. "Why?" shows its causes. */
  readonly seq: number
  readonly text: Text
  /** A name for the moment: "Unknown", "3 of 3 ready". */
  readonly short: Text | null
  /** The rule behind it, in a sentence or two; null if the causes explain everything. */
  readonly why: Text | null
  readonly remedy: NarrationRemedy | null
  readonly tone: 'plain' | 'trouble' | 'good' | 'hint'
  /** The card tells it to close its story, but its act did not bring it about. */
  readonly isNoResult?: true
  /** It began at its time, and tells of things that followed over some seconds. */
  readonly isGradual?: true
  /** A later act that this needed, too: the headline and the time of its card. */
  readonly after?: { readonly act: Text; readonly at: number }
}

/** A repair: a command line, and its effect. */
export interface NarrationRemedy {
  readonly line: string
  readonly text: Text
  /** The other line, if the user may have meant either of two things. */
  readonly or?: NarrationRemedy
}

/** The part of an act in a time of lost requests. */
export interface PartInLoss {
  readonly part: 'caused' | 'prolonged' | 'ended'
  /** The time of the first lost request. */
  readonly since: number
}

/** One act: a command, a fault, or the end of a fault. */
export interface NarrationCard {
  /** The `seq` of its first event. */
  readonly id: number
  /** "You cut the power to node-2". */
  readonly act: Text
  readonly at: number
  /** False: the lesson did it. */
  readonly own: boolean
  /** The result so far, in a few words. */
  readonly outcome: Text | null
  readonly refused: boolean
  /** The act's part in the latest lost requests, up to the cursor. Null: it has none. */
  readonly losses: PartInLoss | null
  /** The consequences up to the cursor, oldest first. */
  readonly lines: readonly NarrationLine[]
  /** True if one of these lines will count further: "1 Pod" becomes "2 Pods". */
  readonly goesOn: boolean
  /** Pods of this act still can't start, so its card must stay within reach. */
  readonly hasStuckPods?: true
  /** The future consequences, if nobody acts. */
  readonly next: readonly NarrationLine[]
  /** The repair of a lasting fault: an id for `heal`, and a label. */
  readonly heal: NarrationHeal | null
}

export interface NarrationHeal {
  readonly id: string
  readonly text: Text
  /** The repair with the highest number helps most. */
  readonly use: 0 | 1 | 2
}

/** A suggestion for the next act. It works in the current state of the cluster. */
export interface Suggestion {
  readonly id:
    | 'again'
    | 'reopen'
    | 'select'
    | 'port'
    | 'anew'
    | 'leave'
    | 'run'
    | 'own'
    | 'power'
    | 'delete'
    | 'scale'
    | 'expose'
    | 'visits'
    | 'image'
    | 'node'
    | 'scheduler'
    | 'member'
  /** The name in its label. */
  readonly thing?: string
  readonly number?: number
  readonly does:
    | { readonly line: string }
    | { readonly fault: FaultSpec }
    | { readonly adds: 'node' }
    /** The Service to visit, as `namespace/name`. `stop`: no more requests. `from`: the Service is new, and works from this time on. */
    | { readonly visits: string; readonly stop?: true; readonly from?: number }
}

export interface Narration {
  /** Oldest first. */
  readonly cards: readonly NarrationCard[]
  /** Events without an act, such as a CronJob that starts a Job. Each thing has one card, with its latest event. */
  readonly happenings: readonly NarrationCard[]
  /** The reason why the whole cluster can't change at the moment; null: it can. */
  readonly standstill: Text | null
  /** For each visited Service whose records keep it from answering: the reason at this moment. */
  readonly outages: readonly Text[]
  readonly suggestions: readonly Suggestion[]
  /** False: a later call will have tested more suggestions. */
  readonly judged: boolean
  /** False: a later call will know more of the future. */
  readonly complete: boolean
}
