// A 4-ary min-heap of the deliveries (messages and timers) that are due soon, ordered by (deliveredAt, seq).
// Memory access dominates the cost of a comparison, so the times are kept in a separate typed array in which
// siblings are adjacent.
import type { Delivery } from '../delivery.ts'

const ARITY_BITS = 2
const ARITY = 1 << ARITY_BITS
const INITIAL_CAPACITY = 1_024
/**
 * Means that the caller has to look up the receiver's slot index (its position in the process table) by
 * process ID.
 */
export const UNKNOWN_SLOT_INDEX = -1

export class DeliveryHeap {
  /** The receiver's slot index for the delivery last returned by `take`, or `UNKNOWN_SLOT_INDEX`. */
  lastReceiverIndex = UNKNOWN_SLOT_INDEX
  /** The deliveries in heap order, with the earliest at index 0. */
  readonly items: Delivery[] = []
  /** The `deliveredAt` of each delivery, parallel to `items`. */
  private times = new Float64Array(INITIAL_CAPACITY)
  /**
   * The receivers' slot indexes, parallel to `items`. They save a lookup by ID, which is slow with 20,000
   * processes.
   */
  private receiverIndexes = new Int32Array(INITIAL_CAPACITY)

  /** @param receiverIndex the receiver's slot index, or `UNKNOWN_SLOT_INDEX` */
  add(delivery: Delivery, receiverIndex: number): void {
    const { items } = this
    const hole = items.push(delivery) - 1
    if (hole >= this.times.length) this.grow()
    this.siftUp(hole, delivery, receiverIndex)
  }

  /** Removes and returns the earliest delivery. */
  take(): Delivery | undefined {
    const { items } = this
    const first = items[0]
    this.lastReceiverIndex = this.receiverIndexes[0] ?? UNKNOWN_SLOT_INDEX
    const last = items.pop()
    if (last !== undefined && items.length > 0)
      this.siftDown(last, this.receiverIndexes[items.length] ?? UNKNOWN_SLOT_INDEX)
    return first
  }

  private grow(): void {
    const times = new Float64Array(2 * this.times.length)
    times.set(this.times)
    this.times = times
    const receiverIndexes = new Int32Array(times.length)
    receiverIndexes.set(this.receiverIndexes)
    this.receiverIndexes = receiverIndexes
  }

  private siftUp(from: number, delivery: Delivery, receiverIndex: number): void {
    const { times, receiverIndexes, items } = this
    const time = delivery.deliveredAt
    let hole = from
    while (hole > 0) {
      const parent = (hole - 1) >> ARITY_BITS
      const parentItem = items[parent]
      const parentTime = times[parent] ?? 0
      // A new item nearly always has the highest `seq`, so it comes last among equal times.
      if (
        parentItem === undefined ||
        parentTime < time ||
        (parentTime === time && parentItem.seq < delivery.seq)
      )
        break
      items[hole] = parentItem
      times[hole] = parentTime
      receiverIndexes[hole] = receiverIndexes[parent] ?? UNKNOWN_SLOT_INDEX
      hole = parent
    }
    items[hole] = delivery
    times[hole] = time
    receiverIndexes[hole] = receiverIndex
  }

  private siftDown(delivery: Delivery, receiverIndex: number): void {
    const { times, receiverIndexes, items } = this
    const count = items.length
    const time = delivery.deliveredAt
    let hole = 0
    for (;;) {
      const first = ARITY * hole + 1
      if (first >= count) break
      const child = this.findEarliest(first, Math.min(first + ARITY, count))
      const item = items[child]
      const childTime = times[child] ?? 0
      if (item === undefined || time < childTime || (time === childTime && delivery.seq < item.seq)) break
      items[hole] = item
      times[hole] = childTime
      receiverIndexes[hole] = receiverIndexes[child] ?? UNKNOWN_SLOT_INDEX
      hole = child
    }
    items[hole] = delivery
    times[hole] = time
    receiverIndexes[hole] = receiverIndex
  }

  /** Returns the index of the earliest entry in the range [`first`, `end`). */
  private findEarliest(first: number, end: number): number {
    const { times, items } = this
    let best = first
    let bestTime = times[first] ?? 0
    for (let index = first + 1; index < end; index++) {
      const time = times[index] ?? 0
      if (time > bestTime || (time === bestTime && seqOf(items[index]) > seqOf(items[best]))) continue
      best = index
      bestTime = time
    }
    return best
  }
}

const seqOf = (delivery: Delivery | undefined): number => delivery?.seq ?? 0
