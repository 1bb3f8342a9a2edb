// The entries of the log as data. `catalogue/log/` turns them into sentences.
import type { TraceEvent } from '../../sim/kernel/trace.ts'
import type { FactKind } from '../catalogue/log/index.ts'
import type { ClusterView } from '../diagnosis/cluster-view.ts'

/** The details of a fact. Facts that differ in `name` or `reason` never share a line. */
export interface Args {
  /** The other thing in the sentence: an image, an owner, a component. */
  readonly name?: string
  /** As Kubernetes spells it: `OOMKilled`. */
  readonly reason?: string
  /** The component's own words. */
  readonly message?: string
  readonly node?: string
  readonly number?: number
}

/** Something that happened in the cluster. */
export interface Fact {
  readonly kind: FactKind
  readonly subject: string
  readonly args: Args
}

export const fact = (kind: FactKind, subject: string, args: Args = {}): Fact => ({ kind, subject, args })

/** A rule sees one event and the cluster around it. It gets no actions and no earlier entries, so it can't name an action as a cause. */
export type LogRule<Event = TraceEvent> = (
  event: Event,
  before: ClusterView,
  after: ClusterView,
) => readonly Fact[]

/** A change that the apiserver has accepted from the user. */
export interface Write {
  readonly method: string
  readonly subresource: string
  readonly body: unknown
}

/** Something that the user did. `line` is empty for a program outside the cluster. */
export type Action = { readonly subject: string } & (
  | { readonly kind: 'command'; readonly line: string }
  | { readonly kind: 'write'; readonly line: string; readonly write: Write }
  | { readonly kind: 'refusal'; readonly line: string; readonly stdout: string; readonly stderr: string }
  | { readonly kind: 'fault' | 'heal'; readonly id: string; readonly fault: string; readonly target: string }
  | { readonly kind: 'add-node' | 'send-requests' | 'stop-requests' }
)

interface Stamp {
  readonly seq: number
  readonly at: number
}

export type FactEntry = Fact & Stamp

export type ActionEntry = Action &
  Stamp & {
    /** The `seq` of the action's first event. The entries of one command share it. */
    readonly root: number
    readonly actor: 'you' | 'script'
  }

export type Entry = FactEntry | ActionEntry

export const isAction = (entry: Entry): entry is ActionEntry => 'root' in entry
