// The stage as data. The scene is the input that determines all positions, and the layout has the positions. See `layout.ts`.

import type { Fleet } from '../fleet/fleet-places.ts'
import type { Rect } from './geometry.ts'

export interface Topology {
  readonly hosts: readonly { readonly name: string; readonly role: string }[]
  readonly processes: readonly { readonly id: string; readonly kind: string; readonly host: string }[]
  /** The nodes of a large cluster, by name; their processes are not among those above. */
  readonly fleet?: readonly string[]
}

/** `open`: boxes with text; `tabs`: only their names; `collapsed`: only the line itself. */
export type ClientBoxes = 'open' | 'tabs' | 'collapsed'

/**
 * `already`: the lesson has shown the client boxes, so they stay if there is room. `later`: it will show them, so their space is
 * reserved.
 */
export type Introduced = 'never' | 'later' | 'already'

/** Everything that determines the layout. */
export interface Scene {
  readonly topology: Topology
  /** The space, in pixels. */
  readonly width: number
  readonly height: number
  /** For a projector or a phone: fewer things, and words of at least 16 pixels. */
  readonly large: boolean
  readonly clientBoxes: ClientBoxes
  readonly introduced: Introduced
  /** etcd's members are the subject, and get more room. */
  readonly isMemory: boolean
  /** The kinds of programs that machines show on their upper edge. */
  readonly programs: readonly string[]
  /** Places for Pods on each machine. */
  readonly seats: number
  /** The only machine that the step is about. Null: there are several, or none. */
  readonly subject: string | null
  /** The Service that has a line, `namespace/name`. */
  readonly service: string | null
  /** True if a lesson's Service gets requests, so the chart counts them. */
  readonly hasRequests: boolean
  /** True if clients come from outside. They move below the Service's line. */
  readonly hasTrafficLane: boolean
  /** Machines without Pods collapse to their names. */
  readonly areMachinesCollapsed: boolean
  /** Each machine shows the list by which it forwards requests. */
  readonly hasLists: boolean
  /** The machine at which all requests enter. Null: they enter at different machines. */
  readonly entrance: string | null
  /** The content of kube-apiserver's expanded line: the admission box, the records about each machine, or those of Pods' data. */
  readonly inLine: 'admission' | 'records' | 'contents' | null
  /** Machines in close-up. They show their programs in a column, or the opened Pod. */
  readonly closeUp: readonly string[]
  /** The Pod that is shown from inside, `namespace/name`, or `EVERY_POD`. */
  readonly opened: string | null
  /** True if the user's terminal windows are the subject. They sit side by side on the line. */
  readonly hasWindows: boolean
  /** Only Docker's machine is there: the cluster comes later. */
  readonly isDockerAlone: boolean
  /** Pods show their use, and need room for that. */
  readonly hasVitals?: boolean
  /** Machines and Pods are as wide as their CPU. */
  readonly isToScale: boolean
}

/** The path of clients: in from the right, up through a Service's line at `entryX`, and out to the left. */
export interface TrafficLane {
  readonly from: number
  readonly to: number
  readonly entryX: number
  readonly y: number
}

export interface Layout {
  readonly width: number
  readonly height: number
  readonly large: boolean
  readonly clientBoxes: ClientBoxes
  readonly isMemory: boolean
  /** kube-apiserver's line; the hull of all pieces where there are several apiservers. */
  readonly line: Rect
  /** The balancer in front of several apiservers; null: there is one. */
  readonly balancer: Rect | null
  /** The frame around etcd's members. Null: they are inside the control plane machines, or collapsed. */
  readonly etcd: Rect | null
  /** The row of user-facing records: workloads, and unscheduled Pods. */
  readonly recordRow: Rect
  /** Machines of the control plane by host, where there are several. */
  readonly masters: Readonly<Record<string, Rect>>
  /** Machines by host. A fleet has none: see `placeOf`. */
  readonly nodes: Readonly<Record<string, Rect>>
  /** The tiles of a cluster with too many machines for cards. Null: there are cards. */
  readonly fleet: Fleet | null
  /** The room for Pods inside each machine. Their ports are on its lower edge. */
  readonly podSlots: Readonly<Record<string, Rect>>
  /**
   * Each machine's own list of the Service's Pods, by machine. The Service's line has the height of the lists, and is not
   * drawn.
   */
  readonly lists: Readonly<Record<string, Rect>> | null
  /** The admission box inside kube-apiserver's line. */
  readonly admission: Rect | null
  /** Each machine's record card inside kube-apiserver's line, by machine. */
  readonly records: Readonly<Record<string, Rect>>
  /** The bounding box of each machine's programs if they form a column, by machine. */
  readonly stacks: Readonly<Record<string, Rect>>
  readonly closeUp: Scene['closeUp']
  readonly opened: Scene['opened']
  /**
   * The timing chart of the subject: etcd's newest write, the terminal windows' requests, or the lifetimes in a Pod. Null: there
   * is none.
   */
  readonly timing: Rect | null
  /** The user's terminal windows. Empty: they are not the subject. */
  readonly windows: readonly Rect[]
  readonly seats: number
  readonly hasVitals?: boolean
  readonly isToScale: boolean
  /** Processes by id. For a fleet's processes, see `placeOf`. */
  readonly processes: Readonly<Record<string, Rect>>
  readonly service: Scene['service']
  /** The Service's line. Null: there is no Service, or no room. */
  readonly band: Rect | null
  /** Keyed by the requested Service, or by Docker's machine. */
  readonly trafficLanes: Readonly<Record<string, TrafficLane>>
  /** The request charts, with the same keys as `trafficLanes`. */
  readonly charts: Readonly<Record<string, Rect>>
}
