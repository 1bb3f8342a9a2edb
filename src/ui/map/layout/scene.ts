// The stage as data: the scene has everything that decides about places, the layout has the places. See `layout.ts`.

import type { OwnerView } from '../../../session/protocol/views.ts'
import type { Fleet } from '../fleet/fleet-places.ts'
import type { Rect } from './geometry.ts'
import type { OwnerPlaces } from './owner-places.ts'

export interface Topology {
  readonly hosts: readonly { readonly name: string; readonly role: string }[]
  readonly processes: readonly { readonly id: string; readonly kind: string; readonly host: string }[]
  /** The nodes of a large cluster, by name; their processes are not among those above. */
  readonly fleet?: readonly string[]
}

/** `open`: boxes with words; `tabs`: their names; `folded`: only the line itself is there. */
export type ClientBoxes = 'open' | 'tabs' | 'collapsed'

/** `already`: the lesson has shown the guests, so they stay where there is room. `later`: it will, so their room is kept. */
export type Introduced = 'never' | 'later' | 'already'

/** Everything that decides about places. */
export interface Scene {
  readonly topology: Topology
  /** The space, in pixels. */
  readonly width: number
  readonly height: number
  /** For a projector or a phone: fewer things, and words of at least 16 pixels. */
  readonly large: boolean
  readonly clientBoxes: ClientBoxes
  readonly introduced: Introduced
  /** The picture is a low map above a terminal. */
  readonly isLow: boolean
  /** etcd's members are the subject, and get more room. */
  readonly isMemory: boolean
  /** The kinds of programs that machines show on their upper edge. */
  readonly programs: readonly string[]
  /** Places for Pods on each machine. */
  readonly seats: number
  /** The only machine that the beat is about. Null: there are several, or none. */
  readonly subject: string | null
  /** Services with a line, by `namespace/name`; the first one is open. */
  readonly services: readonly string[]
  /** Somebody asks for a Service, so the floor counts. */
  readonly hasRequests: boolean
  /** Visitors come from outside, and walk below the lines. */
  readonly hasTrafficLane: boolean
  /** Machines without Pods fold to their names. */
  readonly areMachinesCollapsed: boolean
  /** The owners with their Pods, which stand in the rows of their owners. Empty: no beat is about owners. */
  readonly owners: readonly OwnerView[]
  /** Each machine shows the list by which it sends visitors on. */
  readonly hasLists: boolean
  /** The machine at which all visitors come in. Null: they come in at different ones. */
  readonly entrance: string | null
  /** kube-apiserver's line opens, and shows how it judges a request, or what the records say about each machine. */
  readonly inLine: 'admission' | 'records' | null
  /** Machines that are looked at closely: they show their programs in a column, or the opened Pod. */
  readonly closeUp: readonly string[]
  /** The Pod that is shown from inside, `namespace/name`. */
  readonly opened: string | null
  /** Your terminal windows are the subject, and stand on the line side by side. */
  readonly hasWindows: boolean
  /** Only Docker's machine is there: the cluster comes later. */
  readonly isDockerAlone: boolean
  /** Machines and Pods are as wide as their CPU. */
  readonly isToScale: boolean
}

/** The way of visitors: in from the right, up through a Service's line at `entryX`, and out to the left. */
export interface TrafficLane {
  readonly from: number
  readonly to: number
  readonly entryX: number
  readonly y: number
}

/** What only the lab's Map has. */
export interface LabPlaces {
  /** The places are in the picture's own pixels. The window shows them this much larger. */
  readonly zoom: number
  /** The picture has no room for subtitles. */
  readonly isLow: boolean
  /** The part of a single master that surrounds kube-apiserver's line; null: the master is a plain box. */
  readonly hull: Rect | null
}

export interface Layout {
  /** Null: the picture of a lesson or an exercise. */
  readonly lab: LabPlaces | null
  readonly width: number
  readonly height: number
  readonly large: boolean
  readonly clientBoxes: ClientBoxes
  readonly isMemory: boolean
  /** kube-apiserver's line; the hull of all pieces where there are several apiservers. */
  readonly line: Rect
  /** The balancer in front of several apiservers; null: there is one. */
  readonly balancer: Rect | null
  /** The frame around etcd's members; null: they stand in the machines of the control plane, or are folded away. */
  readonly etcd: Rect | null
  /** The records that people can read: workloads, and Pods that have no machine yet. */
  readonly recordRow: Rect
  /** Machines of the control plane by host, where there are several. */
  readonly masters: Readonly<Record<string, Rect>>
  /** Machines by host. A fleet has none: see `placeOf`. */
  readonly nodes: Readonly<Record<string, Rect>>
  /** More machines than could be read as cards: they are painted as tiles. Null: there are cards. */
  readonly fleet: Fleet | null
  /** The room for Pods inside each machine. Their ports are on its lower edge. */
  readonly podSlots: Readonly<Record<string, Rect>>
  /** By machine, where each shows its own list of the open Service's Pods. The Service's line is as high as they are, and not drawn. */
  readonly lists: Readonly<Record<string, Rect>> | null
  /** Inside kube-apiserver's line, where it shows how it judges a request. */
  readonly admission: Rect | null
  /** By machine, the paper about it inside kube-apiserver's line. */
  readonly records: Readonly<Record<string, Rect>>
  /** By machine, the hull of its programs where they stand in a column. */
  readonly stacks: Readonly<Record<string, Rect>>
  readonly closeUp: Scene['closeUp']
  readonly opened: Scene['opened']
  /** The rows of those who own Pods; null: each Pod has a place on its machine. */
  readonly owners: OwnerPlaces | null
  /** The floor that times the subject: etcd's newest write, your windows' requests, or the lives in a Pod. Null: there is none. */
  readonly timing: Rect | null
  /** Your terminal windows. Empty: they are not the subject. */
  readonly windows: readonly Rect[]
  readonly seats: number
  readonly isToScale: boolean
  /** Processes by id. For a fleet's see `placeOf`. */
  readonly processes: Readonly<Record<string, Rect>>
  /** Services' lines, by `namespace/name`. */
  readonly bands: Readonly<Record<string, Rect>>
  /** Keyed by the visited Service, or by the machine of Docker. */
  readonly trafficLanes: Readonly<Record<string, TrafficLane>>
  /** The columns that count visitors, likewise. */
  readonly charts: Readonly<Record<string, Rect>>
}
