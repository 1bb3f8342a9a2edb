// The story of a branch: acts, sentences about them, and the state of the cluster. It is immutable, so going back and running
// ahead of the clock cost nothing.
import type { CauseLookup } from '../../projections/lookup.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import type { Picture } from '../../projections/picture.ts'
import type { PodView } from '../../projections/stage-view.ts'
import type { Table } from '../../projections/tables.ts'
import type { VisitsState } from '../../projections/visits.ts'
import type { Text } from '../../protocol/text.ts'
import type { PartInLoss } from './narration-view.ts'

/** An object that a command wrote or tried to write. */
export interface Written {
  readonly method: string
  readonly resource: string
  readonly subresource: string
  /** `namespace/name`, or `name`. */
  readonly object: string
  readonly body: unknown
}

/** An act of the user or of a scenario. Each has a card. */
export interface Act {
  /** The `seq` of its first event. */
  readonly seq: number
  readonly at: number
  readonly what:
    | {
        readonly kind: 'command'
        readonly line: string
        readonly written: readonly Written[]
        readonly stderr: string
        /** The beginning of its output. */
        readonly stdout: string
      }
    | {
        readonly kind: 'fault'
        readonly id: string
        readonly fault: string
        readonly target: string
        /** The planned end of the fault; null: the user must end it. */
        readonly until: number | null
      }
    | { readonly kind: 'heal'; readonly fault: string; readonly target: string }
    | { readonly kind: 'node'; readonly name: string }
    /** Somebody starts or stops visits to a Service (`namespace/name`). */
    | {
        readonly kind: 'visits'
        readonly service: string
        readonly stop: boolean
        /** The nodes that send the requests; empty: all. Null: none. */
        readonly machines: readonly string[] | null
      }
    /** An event without an author: a clock, a program or a scenario caused it. `of` is the thing that it happened to. */
    | { readonly kind: 'happening'; readonly of: string }
  /** Hosts, processes and objects (`namespace/name`) that the act hit, wrote or created. */
  readonly about: ReadonlySet<string>
  /** The end of the fault; null while it lasts, and for all other acts. */
  readonly endedAt: number | null
  /** True for a command that kubectl or the apiserver refused. */
  readonly refused: boolean
}

/** The names in a sentence, each with a word about it, such as the node of a Pod. */
export type Items = Readonly<Record<string, string>>

/** `hint` is for a mistaken command. The cluster itself is fine. */
export type Tone = 'plain' | 'trouble' | 'good' | 'hint'

/** The headline for an event without an act. Later events of the same thing use the same card. */
export interface Happened {
  readonly of: string
  readonly say: Text
}

/** The sentence that a pattern makes from an event. */
export interface Telling {
  /** A later sentence with the same key replaces this one on its card. */
  readonly key: string
  /** Items are added to those of earlier sentences with the same key. */
  readonly items?: Items
  /** @param isGradual the items came one after the other, not all at once */
  readonly say: (items: Items, isGradual: boolean) => Text
  /**
   * The sentence after its state has ended, and its name, if it still counts as a result. A later sentence with the same key ends
   * the state, on whichever card.
   */
  readonly was?: Text
  readonly wasShort?: Text
  /** Trouble of Pods. It lasts while some Pod on the stage `has` it. Afterwards the card says `was`. */
  readonly ailment?: {
    readonly has: (pod: PodView, now: number) => boolean
    readonly was: (items: Items) => Text
  }
  /** Matches other keys whose good news end the state, too. */
  readonly until?: RegExp
  /** Matches the keys of earlier states that this sentence ends. */
  readonly ends?: RegExp
  /** Something is still missing. The next sentence with this key is told on this card, too. */
  readonly awaits?: boolean
  /** A name for the moment: "Unknown", "3 of 3 ready". */
  readonly short?: Text
  /** The rule behind the behaviour, in a sentence or two. */
  readonly why?: Text
  readonly tone?: Tone
  /** The things that the sentence is about. They help to find its card if no cause leads to one. */
  readonly about: readonly string[]
  /** The wish that this event fulfils, at least in part. The card of that command shows it, too. */
  readonly fulfils?: Wish
  /** An object that waits, and its obstacle. */
  readonly waits?: Waiting
  /**
   * Puts the sentence on the newest card about the same thing, even if another act caused the event. Components that work in
   * a loop mix the chains of several acts.
   */
  readonly bySubject?: boolean
  /** The trouble lies in the Pod that `about` names first. If a repair has only let it show, it belongs to the command that asked for the Pod. */
  readonly ofPod?: true
  /** Things got worse. Cards that wait for better news don't tell it. */
  readonly isSetback?: boolean
  /** The sentence follows from sentences on other cards, and so do its consequences. */
  readonly aside?: true
  /**
   * The `seq` of the act whose card gets the sentence, even if another act caused the event. Null: no act is to blame, so it
   * only has a card if it `happened`.
   */
  readonly card?: number | null
  /** The consequences of the event belong to that `card`, too. */
  readonly takesOver?: true
  /** The event that explains this one, if the trace has no link between them. "Why?" begins there. */
  readonly from?: number
  /** The moment that the sentence tells of, if that is earlier than the event that proves it. */
  readonly at?: number
  /** Tell it only the first time. */
  readonly once?: true
  /** The sentence replaces the one before it in its line, and the line keeps its time. `items` imply it. */
  readonly grows?: true
  /** The card's act did not bring this about, so the sentence does not count as a result of the act. */
  readonly isNoResult?: boolean
  /** The event repeats, or the sentence has a count that holds only at its own time. Only the latest and the next one are told. */
  readonly repeats?: boolean
  /** Absent: without an act, the event is not worth a card. */
  readonly happened?: Happened
  /** Show it only if the card has nothing else. */
  readonly spare?: true
  /** A repair: a command line, and its effect. */
  readonly remedy?: Remedy
  /** The wish that the repair would change. After a later command for that wish, the repair is no longer offered. */
  readonly mends?: Wish
  /** The sentence tells of lost requests. */
  readonly loss?: PartInLoss
  /** Faults that explain the event while they last. Their cards show the sentence, too. */
  readonly explainedBy?: readonly string[]
}

/** A number of Pods, or a Pod template, that a command asked for. */
export interface Wish {
  /** `resource/namespace/name`. */
  readonly workload: string
  readonly field: 'replicas' | 'template'
}

/** An object that waits for another one and retries by itself. */
export interface Waiting {
  /** `resource/namespace/name` of a Pod, or of the owner of missing Pods. */
  readonly object: string
  /** The obstacle: the start of an object's key, or the `seq` of a fault. */
  readonly obstacle: string | number
}

export interface Obstacle extends Waiting {
  /** The act that removed the obstacle or reduced it. */
  readonly removedBy: number | null
}

/**
 * The forwarding rules of a node for a Service: the event that installed them, and the acts behind them and their predecessors
 * (0: none).
 */
export interface Rules {
  readonly since: number
  readonly act: number
  readonly before: number
  /** True if they lead to a Pod. */
  readonly leads: boolean
}

/** A time in which requests to a Service are lost. */
export interface Loss {
  readonly since: number
  /** True if no visitor had an answer before. */
  readonly isFirst: boolean
  /** The last lost request. */
  readonly at: number
  /** The number of requests that were answered since then. */
  readonly answered: number
  /** The time of the first request since which the page's percentage is 100 again; null: it is still lower. */
  readonly wholeAt: number | null
  /** The act behind the first new rules since the last lost request was sent; 0: no act. Null: there are no new rules. */
  readonly mendedBy: number | null
  /** The time of those rules, or of the last lost request if that is later. */
  readonly mendedAt: number
}

export interface Remedy {
  readonly line: string
  readonly text: Text
  /** The other line, if the user may have meant either of two things. */
  readonly or?: Remedy
}

export interface Told {
  /** The `seq` of its act. */
  readonly act: number
  readonly key: string
  readonly at: number
  readonly seq: number
  readonly text: Text
  readonly was: Text | null
  readonly wasShort: Text | null
  readonly lastsWhile: ((pod: PodView, now: number) => boolean) | null
  readonly until: RegExp | null
  readonly ends: RegExp | null
  readonly awaits: boolean
  readonly short: Text | null
  readonly why: Text | null
  readonly remedy: Remedy | null
  readonly mends: Wish | null
  readonly tone: Tone
  readonly spare: boolean
  readonly grows: boolean
  readonly repeats: boolean
  readonly isNoResult: boolean
  readonly loss: PartInLoss | null
  readonly items: Items
  /** The time of the first sentence with these items. */
  readonly since: number
  /** The event that explains it, if that isn't the event itself. */
  readonly from: number | null
  /** The new headline of a card without an act. */
  readonly headline: Text | null
}

export interface Story {
  /** The cluster as the stage shows it. */
  readonly stage: Picture
  /** The newest write to each object. */
  readonly objects: Table<StorageEvent>
  readonly visits: VisitsState
  readonly acts: readonly Act[]
  readonly told: readonly Told[]
  /** The Pods with generated names, and the time at which each was created. */
  readonly born: Table<number>
  /** The last power cut of each machine. */
  readonly cuts: ReadonlyMap<string, number>
  /** Events at which the credit turns to another act, with that act. */
  readonly turns: ReadonlyMap<number, number>
  /** The last time without kube-apiserver or etcd: its first event, and the act that ended it (0: none; null: it lasts). */
  readonly standstill: { readonly since: number; readonly endedBy: number | null } | null
  readonly obstacles: readonly Obstacle[]
  /** The last write that made Pods of an owner (`namespace/name`) missing. */
  readonly gaps: ReadonlyMap<string, number>
  /** The last write that decided the fate of each object, by its `uid`. */
  readonly fates: Table<number>
  /** The number of Pods that a workload (`resource/namespace/name`) wanted before it was scaled to zero. */
  readonly sizes: ReadonlyMap<string, number>
  /** The Services that lose requests at the moment. */
  readonly losses: ReadonlyMap<string, Loss>
  /** Keyed by node and Service: `node-1/default/web`. */
  readonly rules: ReadonlyMap<string, Rules>
  /** The latest arrival for each pair of processes. It is kept only while messages can overtake each other. */
  readonly arrivals: ReadonlyMap<string, number>
}

/** The data for a pattern. */
export interface Scene {
  readonly before: Story
  /** The story including the event. */
  readonly story: Story
  readonly events: CauseLookup
}
