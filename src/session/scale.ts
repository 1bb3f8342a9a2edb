// Memory limits of a session by the size of its cluster. No other code decides by size. The limits change neither the cluster
// nor its digest: dropped events are simulated again when somebody needs them.

/** The most nodes that the page draws as cards. With more, the cards would be unreadable on a laptop, so the page shows a fleet. */
export const MAX_CARDS = 15

export interface Scale {
  /** The largest number of nodes for this scale. */
  readonly nodes: number
  /** The most events to keep. Older ones are dropped and counted. */
  readonly events: number
  /** Deliveries between two checkpoints. A step back replays at most this many if all checkpoints are kept. */
  readonly deliveries: number
  /** The most checkpoints to keep. The older the part of the history, the fewer remain. */
  readonly checkpoints: number
  /**
   * The usual distance of a jump back, in deliveries. Up to this distance the time for a jump grows with the distance. Beyond
   * it there are few checkpoints, because old ones use the most memory.
   */
  readonly reach: number
  /** The most deliveries to replay for one question: less than a second of work. */
  readonly again: number
  /** True if invariants are checked while the cluster runs. The checks remember everything they examine. */
  readonly checked: boolean
  /** True if messages are slowed down so that users can see them. With thousands of messages at once, time would stand still. */
  readonly taught: boolean
  /** True if the log reads every event, and a forecast runs ahead. Otherwise the log has only the user's actions. */
  readonly isLogged: boolean
  /**
   * The least time between two frames if the simulation falls behind its clock, in milliseconds. Drawing and simulating share
   * the processor.
   */
  readonly pauseMillis: number
}

/** With more nodes, controllers get the higher request limit that operators of large clusters set. */
export const MANY_NODES = 500
const QPS = 20
const QPS_OF_MANY_NODES = 200

/** The topology's option for the controllers' request limit. */
export const apiQpsFor = (nodes: number): { readonly apiQps?: number } =>
  nodes > MANY_NODES ? { apiQps: QPS_OF_MANY_NODES } : {}

/** Writes by controllers for each new node, until it accepts Pods. */
const WRITES_A_NODE = 4.6

/** The time until all nodes of a new cluster are ready, in microseconds. */
export const readyMicros = (nodes: number): number =>
  10_000_000 + Math.round(((nodes * WRITES_A_NODE) / (apiQpsFor(nodes).apiQps ?? QPS)) * 1_000_000)

/** Events need little memory compared with the rest of most clusters. */
const EVENTS = 400_000
/** The largest clusters have more deliveries than this between checkpoints, so no question replays anything there. */
const AGAIN = 10_000

const scales: readonly Scale[] = [
  {
    nodes: MAX_CARDS,
    events: EVENTS,
    deliveries: 1_000,
    checkpoints: 400,
    reach: Number.POSITIVE_INFINITY,
    again: AGAIN,
    checked: true,
    taught: true,
    isLogged: true,
    pauseMillis: 0,
  },
  {
    nodes: 250,
    events: EVENTS,
    deliveries: 4_000,
    checkpoints: 100,
    reach: Number.POSITIVE_INFINITY,
    again: AGAIN,
    checked: true,
    taught: true,
    isLogged: false,
    pauseMillis: 0,
  },
  {
    nodes: 1_500,
    events: EVENTS,
    deliveries: 10_000,
    checkpoints: 32,
    reach: Number.POSITIVE_INFINITY,
    again: AGAIN,
    checked: false,
    taught: false,
    isLogged: false,
    pauseMillis: 100,
  },
]
/** For 150,000 Pods. Browsers give a tab 4 GB of memory, including garbage. */
const largest: Scale = {
  nodes: Number.MAX_SAFE_INTEGER,
  events: EVENTS / 2,
  deliveries: 15_000,
  checkpoints: 20,
  reach: 1_000_000,
  again: AGAIN,
  checked: false,
  taught: false,
  isLogged: false,
  pauseMillis: 400,
}

export const scaleOf = (nodes: number): Scale => scales.find((scale) => nodes <= scale.nodes) ?? largest
