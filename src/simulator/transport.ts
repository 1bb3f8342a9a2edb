// Creates deliveries and puts them in the event queue: network messages (which are subject to faults), timers
// and simulator messages. Senders and receivers are represented by their slots, the simulator's per-process
// records.

import { assert } from './assert.ts'
import { EventQueue } from './collections/event-queue.ts'
import { Connections } from './connections.ts'
import { DeliveryRecord } from './delivery.ts'
import type { FaultContext } from './fault-primitives.ts'
import type { Latency } from './latency.ts'
import { isHostReachable } from './machines.ts'
import type { Micros } from './micros.ts'
import { deepFreeze } from './plain-data.ts'
import type { Delivery, HostName, Message, ProcessId } from './process.ts'
import type { Slot } from './slot.ts'
import { sampleLatency } from './slot.ts'
import type { SlotTable } from './slot-table.ts'
import type { TraceRecorder } from './trace-recorder.ts'
import { SIMULATOR_ID } from './trace-recorder.ts'

export class Transport {
  /**
   * The pending deliveries, ordered by (`deliveredAt`, `seq`). They are immutable because checkpoints share
   * them.
   */
  queue = new EventQueue()
  /** Tracks the last arrival time on each connection, so that ordered messages cannot overtake each other. */
  connections = new Connections()
  /**
   * Messages blocked by a partition, in send order. They are not in the queue, and are retransmitted when the
   * link heals, as in TCP. Checkpoints share this array, so it is replaced instead of mutated.
   */
  stranded: readonly Delivery[] = []
  private readonly simulator: FaultContext
  private readonly slotTable: SlotTable
  private readonly recorder: TraceRecorder
  private readonly onPrimitiveConsumed: (primitiveId: string, cause: number) => void

  /** @param onPrimitiveConsumed called when a one-shot fault primitive has dropped its message */
  constructor(
    simulator: FaultContext,
    slotTable: SlotTable,
    recorder: TraceRecorder,
    onPrimitiveConsumed: Transport['onPrimitiveConsumed'],
  ) {
    this.simulator = simulator
    this.slotTable = slotTable
    this.recorder = recorder
    this.onPrimitiveConsumed = onPrimitiveConsumed
  }

  /** Sends a message over the network and returns its `seq`. */
  transmit(sender: Slot, to: ProcessId, message: Message, cause: number): number {
    const { connections } = this
    const { network } = this.simulator
    const channel =
      connections.findChannel(sender, to) ?? connections.connect(sender, this.simulator.slotOf(to))
    const receiverIndex = connections.receiverIndex(channel)
    if (!network.isFaultFree(this.simulator.networkState))
      return this.transmitWithFaults(sender, receiverIndex, channel, message, cause)
    // The cached latency avoids reading the receiver's slot, which would be a CPU cache miss in a large
    // cluster.
    const latency = connections.latencies[channel] ?? this.cacheLatency(channel, sender, receiverIndex)
    const arrival = (this.simulator.now + sampleLatency(latency, sender)) as Micros
    const ordered = true
    const deliveredAt = connections.send(channel, arrival, ordered)
    const delivery = this.createDelivery(sender.id, to, message, deliveredAt, cause)
    this.recorder.recordMessage(delivery, sender.index, receiverIndex)
    this.queue.add(delivery, receiverIndex)
    return delivery.seq
  }

  private cacheLatency(channel: number, sender: Slot, receiverIndex: number): Latency {
    const latency = this.simulator.network.latency(sender.host, this.slotTable.at(receiverIndex).host)
    this.connections.latencies[channel] = latency
    return latency
  }

  /** The slow path of `transmit`, used while any link in the network has a fault. */
  private transmitWithFaults(
    sender: Slot,
    receiverIndex: number,
    channel: number,
    message: Message,
    cause: number,
  ): number {
    const receiver = this.slotTable.at(receiverIndex)
    const route = this.simulator.network.route(
      this.simulator.networkState,
      sender,
      receiver,
      message,
      this.simulator.now,
    )
    const ordered = route.arrives && route.unordered !== true
    const arrival = route.arrives ? route.deliveredAt : this.simulator.now
    const deliveredAt = this.connections.send(channel, arrival, ordered)
    const delivery = this.createDelivery(sender.id, receiver.id, message, deliveredAt, cause)
    this.recorder.recordMessage(delivery, sender.index, receiver.index)
    if (route.arrives) {
      this.queue.add(delivery, receiver.index)
      if (route.duplicateAt !== undefined) this.sendDuplicate(delivery, route.duplicateAt)
    } else {
      this.simulator.record({ type: 'lost', message: delivery.seq, reason: route.reason }, delivery.seq)
      if (route.stranded) this.stranded = [...this.stranded, delivery]
      if (route.consumedPrimitiveId !== undefined) {
        // Remove (`unlink`) the one-shot primitive now, so that it cannot drop another message sent during
        // this delivery.
        this.simulator.network.apply(this.simulator.networkState, {
          op: 'unlink',
          id: route.consumedPrimitiveId,
        })
        this.onPrimitiveConsumed(route.consumedPrimitiveId, delivery.seq)
      }
    }
    return delivery.seq
  }

  /** Delivers a message a second time. The duplicate is a separate message, caused by the first. */
  private sendDuplicate({ from, to, message, seq }: Delivery, at: Micros): void {
    const duplicate = this.createDelivery(from, to, message, at, seq)
    this.recorder.recordMessage(
      duplicate,
      this.slotTable.indexOfProcess(from),
      this.slotTable.indexOfProcess(to),
    )
    this.queue.add(duplicate)
  }

  /** Schedules a timer. Timers are not recorded in the trace, so `cause` is passed on to their effects. */
  timer(slot: Slot, after: Micros, message: Message, cause: number): number {
    if (!(Number.isInteger(after) && after >= 0)) assert(false, `invalid timer delay: ${after} µs`)
    const delivery = this.createDelivery(
      slot.id,
      slot.id,
      message,
      (this.simulator.now + after) as Micros,
      cause,
    )
    this.queue.add(delivery, slot.index)
    return delivery.seq
  }

  /** Queues a message that bypasses the network and is not recorded in the trace. Returns its `seq`. */
  post(from: ProcessId, to: ProcessId, message: Message, deliveredAt: Micros, cause: number): number {
    const delivery = this.createDelivery(from, to, message, deliveredAt, cause)
    this.queue.add(delivery)
    return delivery.seq
  }

  private createDelivery(
    from: ProcessId,
    to: ProcessId,
    message: Message,
    deliveredAt: Micros,
    cause: number,
  ): Delivery {
    const seq = ++this.recorder.seq
    return new DeliveryRecord(seq, cause, from, to, this.simulator.now, deliveredAt, deepFreeze(message))
  }

  retransmit(): void {
    const previouslyStranded = this.stranded
    this.stranded = []
    const stillStranded: Delivery[] = []
    for (const delivery of previouslyStranded) {
      const sender = this.simulator.slotOf(delivery.from)
      // Undelivered messages are discarded if their sender has stopped. Resets are kept, because the host
      // sends them.
      const hasSenderStopped = !sender.up || delivery.seq < sender.startSeq
      if (hasSenderStopped && delivery.type !== 'reset') continue
      if (isHostReachable(this.simulator, sender.host, this.slotTable.hostOf(delivery.to)))
        this.transmit(this.simulator.mutableSlot(delivery.from), delivery.to, delivery.message, delivery.seq)
      else stillStranded.push(delivery)
    }
    this.stranded = [...stillStranded, ...this.stranded]
  }

  dropStranded(isDead: (from: HostName, to: HostName) => boolean): void {
    const { stranded, slotTable } = this
    this.stranded = stranded.filter(({ from, to }) => !isDead(slotTable.hostOf(from), slotTable.hostOf(to)))
  }

  dropInFlight(messageSeq: number, cause: number): void {
    const dropped = removeInFlight(this.queue, this.slotTable, ({ seq }) => seq === messageSeq)
    if (dropped.length > 0)
      this.simulator.record({ type: 'lost', message: messageSeq, reason: 'dropped' }, cause)
  }

  /** Drops messages on dead connections, including those that a process had received but not read. */
  dropInFlightBetween(isDead: (from: HostName, to: HostName) => boolean, cause: number): void {
    const isLost = ({ from, to }: Delivery): boolean =>
      isDead(this.slotTable.hostOf(from), this.slotTable.hostOf(to))
    for (const { seq } of removeInFlight(this.queue, this.slotTable, isLost))
      this.simulator.record({ type: 'lost', message: seq, reason: 'dropped' }, cause)
  }

  /** True if the message is still on the network or in its receiver's backlog. */
  isInFlight(messageSeq: number): boolean {
    return isInFlight(this.queue, this.slotTable, messageSeq)
  }
}

type DeliveryPredicate = (delivery: Delivery) => boolean

/** Excludes timers and simulator messages, which never cross the network. */
const isNetworkMessage: DeliveryPredicate = ({ from, to }) => from !== to && from !== SIMULATOR_ID

/**
 * Removes matching messages from the queue and from the processes' buffers, and returns them sorted by `seq`.
 */
function removeInFlight(queue: EventQueue, slots: SlotTable, matches: DeliveryPredicate): Delivery[] {
  const shouldRemove: DeliveryPredicate = (delivery) => isNetworkMessage(delivery) && matches(delivery)
  const removed = queue.remove(shouldRemove)
  for (const { id, backlog } of slots.all().filter((slot) => slot.backlog.some(shouldRemove))) {
    removed.push(...backlog.filter(shouldRemove))
    slots.mutableAt(slots.indexOfProcess(id)).backlog = backlog.filter((delivery) => !shouldRemove(delivery))
  }
  return removed.sort((a, b) => a.seq - b.seq)
}

const isInFlight = (queue: EventQueue, slots: SlotTable, seq: number): boolean => {
  const matches: DeliveryPredicate = (delivery) => delivery.seq === seq && isNetworkMessage(delivery)
  return queue.all().some(matches) || slots.all().some(({ backlog }) => backlog.some(matches))
}
