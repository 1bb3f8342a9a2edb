// The simulator's event queue, ordered by (deliveredAt, seq). Entries are immutable. In a large cluster, most
// entries are timers that are seconds away, whereas messages arrive within a millisecond. To keep the heap
// small, it holds only the current time slice. Later deliveries are kept unsorted in a timing wheel.
import { assert } from '../assert.ts'
import type { Delivery } from '../delivery.ts'
import { DeliveryHeap, UNKNOWN_SLOT_INDEX } from './delivery-heap.ts'

/** The length of a slice in microseconds of virtual time. */
const SLICE_MICROS = 16_384
/**
 * The number of slices in the wheel, a power of two. Deliveries beyond its span (17 s) go to an overflow
 * list, which is redistributed once per rotation.
 */
const WHEEL_SIZE = 1_024

/** If more deliveries than this are due at once, processes must be stuck in a message loop. */
const MAX_HEAP_SIZE = 20_000_000

/**
 * Unsorted deliveries, with a parallel array of their receivers' slot indexes (positions in the process
 * table).
 */
interface TimeSlice {
  readonly items: Delivery[]
  readonly receiverIndexes: number[]
}

const createSlice = (): TimeSlice => ({ items: [], receiverIndexes: [] })

export class EventQueue {
  /** Every entry in the heap is due before every entry in `wheel` and `overflow`. */
  private readonly heap = new DeliveryHeap()
  /** The heap holds the entries of all slices up to and including this one. */
  private currentSlice = 0
  /** The upcoming slices, indexed by slice number modulo `WHEEL_SIZE`. */
  private readonly wheel: (TimeSlice | undefined)[] = []
  private wheelEntryCount = 0
  /** Entries that were at least `WHEEL_SIZE` slices away when they were added or last redistributed. */
  private overflow = createSlice()

  /** @param items the result of `all` from another queue */
  constructor(items: readonly Delivery[] = []) {
    for (const item of items) this.add(item)
  }

  get length(): number {
    return this.heap.items.length + this.wheelEntryCount + this.overflow.items.length
  }

  /** The receiver's slot index for the delivery last returned by `take`, or `UNKNOWN_SLOT_INDEX`. */
  get lastReceiverIndex(): number {
    return this.heap.lastReceiverIndex
  }

  /** Returns the time of the earliest delivery, or undefined if the queue is empty. */
  nextAt(): Delivery['deliveredAt'] | undefined {
    if (this.heap.items.length === 0) this.advance()
    return this.heap.items[0]?.deliveredAt
  }

  /** Returns all entries, in unspecified order. */
  all(): Delivery[] {
    const lists = [this.overflow.items]
    for (const slice of this.wheel) if (slice !== undefined) lists.push(slice.items)
    return this.heap.items.concat(...lists)
  }

  /** @param receiverIndex the receiver's slot index, if the caller has it */
  add(delivery: Delivery, receiverIndex = UNKNOWN_SLOT_INDEX): void {
    const sliceNumber = sliceNumberOf(delivery)
    if (this.heap.items.length > MAX_HEAP_SIZE) assert(false, 'the event queue is full')
    if (sliceNumber <= this.currentSlice) this.heap.add(delivery, receiverIndex)
    else this.addToFutureSlice(sliceNumber, delivery, receiverIndex)
  }

  /** Removes and returns the earliest delivery. */
  take(): Delivery | undefined {
    if (this.heap.items.length === 0) this.advance()
    return this.heap.take()
  }

  /** Removes and returns the entries that match `shouldRemove`. The order of the others is unaffected. */
  remove(shouldRemove: (delivery: Delivery) => boolean): Delivery[] {
    const removed: Delivery[] = []
    const remaining: Delivery[] = []
    for (const delivery of this.all()) {
      if (shouldRemove(delivery)) removed.push(delivery)
      else remaining.push(delivery)
    }
    if (removed.length === 0) return removed
    this.heap.items.length = 0
    this.wheel.length = 0
    this.wheelEntryCount = 0
    this.overflow = createSlice()
    for (const delivery of remaining) this.add(delivery)
    return removed
  }

  private addToFutureSlice(sliceNumber: number, delivery: Delivery, receiverIndex: number): void {
    if (sliceNumber - this.currentSlice >= WHEEL_SIZE) {
      this.overflow.items.push(delivery)
      this.overflow.receiverIndexes.push(receiverIndex)
      return
    }
    const existing = this.wheel[sliceNumber % WHEEL_SIZE]
    const slice = existing ?? createSlice()
    if (existing === undefined) this.wheel[sliceNumber % WHEEL_SIZE] = slice
    slice.items.push(delivery)
    slice.receiverIndexes.push(receiverIndex)
    this.wheelEntryCount++
  }

  /** Advances to the next non-empty slice, if there is one. */
  private advance(): void {
    while (this.heap.items.length === 0) {
      if (this.wheelEntryCount === 0) {
        if (this.overflow.items.length === 0) return
        // The wheel is empty, so skip ahead to the slice of the earliest overflow entry.
        this.currentSlice = this.overflow.items.reduce(
          (min, item) => Math.min(min, sliceNumberOf(item)),
          Infinity,
        )
        this.redistributeOverflow()
        continue
      }
      this.currentSlice++
      if (this.currentSlice % WHEEL_SIZE === 0) this.redistributeOverflow()
      this.moveSliceToHeap(this.currentSlice % WHEEL_SIZE)
    }
  }

  /** Re-adds the overflow entries, which moves those that are now in range to the wheel or the heap. */
  private redistributeOverflow(): void {
    const { items, receiverIndexes } = this.overflow
    this.overflow = createSlice()
    for (const [index, item] of items.entries()) this.add(item, receiverIndexes[index])
  }

  private moveSliceToHeap(index: number): void {
    const slice = this.wheel[index]
    if (slice === undefined) return
    const { items, receiverIndexes } = slice
    this.wheel[index] = undefined
    this.wheelEntryCount -= items.length
    for (let i = 0; i < items.length; i++) {
      const item = items[i]
      if (item !== undefined) this.heap.add(item, receiverIndexes[i] ?? UNKNOWN_SLOT_INDEX)
    }
  }
}

const sliceNumberOf = ({ deliveredAt }: Delivery): number => Math.floor(deliveredAt / SLICE_MICROS)
