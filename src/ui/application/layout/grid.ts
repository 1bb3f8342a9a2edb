// The output of the layout: plain data with each box and each word. Lengths are in units, and a unit has `Grid.scale` pixels.
// A row's boxes are measured from the top of the body, which scrolls below the head.

import type { ObjectName } from '../../../session/protocol/views.ts'
import type { PodLook, ServiceLook } from '../../marks/looks.ts'
import type { Box, Point } from '../../marks/paths.ts'
import type { Wire } from '../../marks/wires.tsx'

export type { Box, Point, Wire }

export type Size = 'large' | 'medium' | 'small'

/** `bad` is red, and `now` is orange. */
export type Tone = 'plain' | 'now' | 'bad'

export interface Words {
  readonly text: string
  readonly tone: Tone
}

export interface Mark {
  readonly id: string
  readonly box: Box
  /** `count`: the Pods of a folded row. */
  readonly shape: 'card' | 'chip' | 'square' | 'count'
  readonly look: PodLook
  /** The Pods that it stands for, the worst first. */
  readonly uids: readonly string[]
  /** The text for screen readers. */
  readonly name: string
  readonly title: string
  readonly subtitle: string
  /** True if it is an endpoint of the row's Service. */
  readonly isPlugged: boolean
  readonly isRecent: boolean
  readonly isHeld: boolean
  /** For a Pod that is `coming`: the moment, in microseconds. */
  readonly at: number | null
  readonly disk: (ObjectName & { readonly box: Box; readonly text: string }) | null
  readonly hasVitals: boolean
  /** True if its last clients have room beneath it. */
  readonly hasClients: boolean
  /** True if other Pods of its workload have an older version. */
  readonly isNewer: boolean
  /** The point on its lower edge at which a branch ends, and the height of the line beneath it. */
  readonly socket: Point
  readonly lineY: number
  /** Words between the mark and its line. */
  readonly note: string
}

export interface Cell {
  /** An index of `Grid.columns`. */
  readonly column: number
  readonly marks: readonly Mark[]
}

/** A name at the left: a Service's pill, or a workload that has none. */
export interface Label {
  readonly box: Box
  readonly key: string
  readonly name: string
  readonly look: ServiceLook | 'workload' | 'deleted'
  readonly text: string
  readonly fontSize: number
  readonly above: string
  readonly below: string
}

/** The words of a band, between its label and the columns. */
export interface Head {
  readonly box: Box
  /** The height at which `above` ends and `below` begins. */
  readonly centreY: number
  readonly key: string
  readonly name: string
  readonly above: readonly string[]
  readonly below: readonly Words[]
  /** For a ReplicaSet: the band around its Pods, and its number. */
  readonly set: { readonly band: Box; readonly wanted: number; readonly before: number | null } | null
}

/** From a Pod that goes to its replacement. */
export interface Arc {
  readonly from: Point
  readonly to: Point
  readonly tone: Tone
}

/** What stands between the lanes and a Service: an entrance, or the wall of the policies. */
export interface Gate {
  readonly box: Box
  readonly key: string
  readonly name: string
  readonly caption: string
  /** True for a rule of an Ingress or a route. */
  readonly isRule: boolean
  readonly title: string
  readonly fontSize: number
  readonly look: 'plain' | 'recent' | 'recorded'
  /** The allowed calls pass at `openingY`. */
  readonly wall: { readonly rules: readonly string[]; readonly openingY: number; readonly rest: Words } | null
}

export interface Chip {
  readonly box: Box
  /** Null: it is only words. */
  readonly key: string | null
  readonly kind: string
  readonly text: string
  readonly name: string
}

export interface Details {
  readonly box: Box
  readonly lines: readonly { readonly title: string; readonly box: Box; readonly chips: readonly Chip[] }[]
}

export interface Row {
  readonly id: string
  /** The text for screen readers. */
  readonly name: string
  readonly y: number
  readonly height: number
  readonly isDim: boolean
  readonly label: Label | null
  readonly fold: {
    readonly box: Box
    readonly namespace: string
    readonly text: string
    readonly isOpen: boolean
  } | null
  readonly note: (Words & { readonly box: Box }) | null
  readonly heads: readonly Head[]
  readonly gates: readonly Gate[]
  readonly wires: readonly Wire[]
  readonly cells: readonly Cell[]
  readonly arcs: readonly Arc[]
  readonly details: Details | null
}

export interface Column {
  /** Null: the Pods without a node. */
  readonly node: string | null
  readonly x: number
  readonly width: number
  /** The node's name, or its ending. */
  readonly text: string
}

export const CLIENTS = 'clients'

export interface Lane {
  /** The keys of two lines. `from` may be `CLIENTS`. */
  readonly from: string
  readonly to: string
  readonly points: readonly Point[]
  /** For a call from one Pod to another: their uids. Empty for a lane between two labels. */
  readonly pods: readonly string[]
  readonly isNamed: boolean
  readonly fails: boolean
  readonly isDim: boolean
  /** It ends at a wall, and has no arrow. */
  readonly isDropped: boolean
  readonly label: { readonly at: Point; readonly text: string } | null
}

export interface Clients {
  readonly box: Box
  /** Their lanes leave the head here. */
  readonly x: number
  readonly entrance: (ObjectName & { readonly box: Box; readonly text: string }) | null
}

/** A monolith on Docker's machine, beside the grid. Its boxes are measured from the top of the head. */
export interface Side {
  readonly host: string
  readonly box: Box
  readonly column: Box
  readonly container: Box
  readonly name: string
  readonly parts: readonly { readonly name: string; readonly box: Box }[]
}

export interface Grid {
  readonly size: Size
  readonly scale: number
  readonly width: number
  readonly headHeight: number
  /** The top of the columns, below the names of the zones. */
  readonly columnsY: number
  readonly bodyHeight: number
  readonly zones: readonly { readonly name: string; readonly x: number; readonly width: number }[]
  /** The last one is for Pods without a node. */
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
  readonly lanes: readonly Lane[]
  /** For each line, by its key: the point behind its label from which requests go to its Pods. */
  readonly starts: Readonly<Record<string, Point>>
  /** The key of the line of each Service and each Pod, by the Service's id and the Pod's uid. */
  readonly lineOf: Readonly<Record<string, string>>
  readonly clients: Clients | null
  readonly side: Side | null
}

export const sum = (values: readonly number[]): number => values.reduce((all, value) => all + value, 0)
