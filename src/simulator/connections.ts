// Tracks the open connections between processes. A connection consists of two channels, one per direction.
// Each channel stores the arrival time of its last message, which keeps its messages in order. Channels are
// numbered so that a checkpoint only has to copy one flat array of times.
import type { ProcessId } from './delivery.ts'
import type { Latency } from './latency.ts'
import type { Micros } from './micros.ts'

/** The value in `arrivals` for a channel that is closed. */
const NOT_CONNECTED = -1

/** The state of all connections, as stored in a checkpoint. */
export interface ConnectionsSnapshot {
  /**
   * Two entries per channel: the indexes of the sender and the receiver in the simulator's process table
   * (their slot indexes).
   */
  readonly endpoints: readonly number[]
  /** The arrival time of the last message on each channel. Negative if the channel is closed. */
  readonly arrivals: readonly number[]
}

/** The fields that `Connections` needs from a slot, the simulator's record of a process. */
interface ConnectionEndpoint {
  readonly id: ProcessId
  readonly index: number
}

const EMPTY_SNAPSHOT: ConnectionsSnapshot = { endpoints: [], arrivals: [] }

export class Connections {
  /**
   * For each sender's slot index, a map from receiver to channel. Most processes have only a few peers, so
   * these small maps are much faster than one map of all processes.
   */
  private readonly channelsBySender: (Map<ProcessId, number> | undefined)[] = []
  private readonly endpoints: number[]
  private readonly arrivals: number[]
  /** The latency of each channel, computed on first use. */
  readonly latencies: (Latency | undefined)[]
  /** The copy of `endpoints` in the last snapshot. It is reused until a channel is added, which is rare. */
  private snapshotEndpoints: readonly number[]

  /** @param processes all processes, ordered by slot index */
  constructor(
    { endpoints, arrivals }: ConnectionsSnapshot = EMPTY_SNAPSHOT,
    processes: readonly ConnectionEndpoint[] = [],
  ) {
    this.endpoints = endpoints.slice()
    this.arrivals = arrivals.slice()
    this.snapshotEndpoints = endpoints
    this.latencies = arrivals.map(() => undefined)
    for (let channel = 0; channel < arrivals.length; channel++) {
      const channels = this.getOrCreateChannels(endpoints[2 * channel] ?? 0)
      const to = processes[this.receiverIndex(channel)]
      // A process connected to itself has two identical channels. Use the first.
      if (to !== undefined && !channels.has(to.id)) channels.set(to.id, channel)
    }
  }

  /** Captures the current state for a checkpoint. */
  snapshot(): ConnectionsSnapshot {
    if (this.snapshotEndpoints.length !== this.endpoints.length)
      this.snapshotEndpoints = this.endpoints.slice()
    return { endpoints: this.snapshotEndpoints, arrivals: this.arrivals.slice() }
  }

  has(from: ConnectionEndpoint, to: ProcessId): boolean {
    const channel = this.findChannel(from, to)
    return channel !== undefined && this.arrivals[channel] !== NOT_CONNECTED
  }

  /**
   * Returns the arrival time of the last ordered message from `from` to `to`, or 0 if there was none or the
   * channel is closed.
   */
  lastArrival(from: ConnectionEndpoint, to: ProcessId): number {
    const channel = this.findChannel(from, to)
    return channel === undefined ? 0 : this.lastArrivalOn(channel)
  }

  /** Returns the channel from `from` to `to`, or undefined if they have never exchanged a message. */
  findChannel(from: ConnectionEndpoint, to: ProcessId): number | undefined {
    return this.channelsBySender[from.index]?.get(to)
  }

  /**
   * Allocates both channels between two processes and returns the outgoing one. The reverse channel is
   * `channel ^ 1`.
   */
  connect(from: ConnectionEndpoint, to: ConnectionEndpoint): number {
    this.endpoints.push(from.index, to.index, to.index, from.index)
    const channel = this.arrivals.length
    this.arrivals.push(NOT_CONNECTED, NOT_CONNECTED)
    this.latencies.push(undefined, undefined)
    this.getOrCreateChannels(to.index).set(from.id, channel + 1)
    this.getOrCreateChannels(from.index).set(to.id, channel)
    return channel
  }

  /** Returns the slot index of the channel's receiver. */
  receiverIndex(channel: number): number {
    return this.endpoints[2 * channel + 1] ?? 0
  }

  /**
   * Records a message on a channel, opening the connection if necessary, and returns its delivery time. An
   * `ordered` message is delayed past `arrival` if it would otherwise overtake an earlier one.
   */
  send(channel: number, arrival: Micros, ordered: boolean): Micros {
    const { arrivals } = this
    // A process that is connected to itself uses one channel for both directions.
    const isLoopback = this.receiverIndex(channel) === this.receiverIndex(channel ^ 1)
    const reverseChannel = isLoopback ? channel : channel ^ 1
    if (arrivals[reverseChannel] === NOT_CONNECTED) arrivals[reverseChannel] = 0
    const previous = this.lastArrivalOn(channel)
    if (!ordered) {
      // Opens the channel if it was closed, without delaying later messages.
      arrivals[channel] = previous
      return arrival
    }
    const deliveredAt = arrival > previous ? arrival : ((previous + 1) as Micros)
    arrivals[channel] = deliveredAt
    return deliveredAt
  }

  /** Returns the processes to which this process has an open connection, in unspecified order. */
  peersOf({ index }: ConnectionEndpoint): ProcessId[] {
    const peers: ProcessId[] = []
    for (const [peer, channel] of this.channelsBySender[index] ?? [])
      if (this.arrivals[channel] !== NOT_CONNECTED) peers.push(peer)
    return peers
  }

  /** Closes the connection on the side of `from` only. */
  disconnect(from: ConnectionEndpoint, peer: ProcessId): void {
    const channel = this.findChannel(from, peer)
    if (channel !== undefined) this.arrivals[channel] = NOT_CONNECTED
  }

  private lastArrivalOn(channel: number): number {
    return Math.max(0, this.arrivals[channel] ?? NOT_CONNECTED)
  }

  private getOrCreateChannels(index: number): Map<ProcessId, number> {
    const existing = this.channelsBySender[index]
    if (existing !== undefined) return existing
    const channels = new Map<ProcessId, number>()
    this.channelsBySender[index] = channels
    return channels
  }
}
