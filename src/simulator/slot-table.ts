// The process table: one record (slot) per process, indexed by process ID. Slots are copy-on-write, because
// checkpoints share them.
import { assert } from './assert.ts'
import type { Disks, HostName, ProcessId } from './process.ts'
import { processId } from './process.ts'
import type { Slot, SlotOwner } from './slot.ts'
import { copySlotForWrite, extractDisk } from './slot.ts'

export class SlotTable {
  /**
   * Slots with this owner can be mutated in place. A checkpoint replaces the owner, which marks all slots as
   * shared in constant time.
   */
  owner: SlotOwner = Object.freeze({})
  private readonly slots: Slot[] = []
  private readonly indexById = new Map<ProcessId, number>()
  /**
   * Filled on demand, so that `diskOnHost` needn't build a process ID for every packet and probe. Entries
   * stay valid because slots never move.
   */
  private readonly indexByKindAndHost = new Map<string, Map<HostName, number>>()

  all(): readonly Slot[] {
    return this.slots
  }

  has(id: ProcessId): boolean {
    return this.indexById.has(id)
  }

  get size(): number {
    return this.slots.length
  }

  add(slot: Slot): void {
    assert(slot.index === this.slots.length, 'slots must be added in index order')
    this.slots.push(slot)
    this.indexById.set(slot.id, slot.index)
  }

  /** Returns the current slots for a checkpoint. Each of them will be copied before its next mutation. */
  snapshot(): readonly Slot[] {
    this.owner = Object.freeze({})
    return this.slots.slice()
  }

  /** Returns the index of a process's slot. Throws if the process does not exist. */
  indexOfProcess(id: ProcessId): number {
    return this.indexById.get(id) ?? throwUnknownProcess(id)
  }

  hostOf(id: ProcessId): HostName {
    return this.at(this.indexOfProcess(id)).host
  }

  /**
   * Returns a process's disk, which the caller must not mutate. Returns undefined if the process does not
   * exist, is of another kind or has no disk.
   */
  diskOf<Kind extends keyof Disks>(kind: Kind, id: ProcessId): Disks[Kind] | undefined {
    const index = this.indexById.get(id)
    return index === undefined ? undefined : readDisk(kind, this.slots[index])
  }

  /** Like `diskOf`, for the process `<host>/<kind>`. */
  diskOnHost<Kind extends keyof Disks>(kind: Kind, host: HostName): Disks[Kind] | undefined {
    let indexByHost = this.indexByKindAndHost.get(kind)
    if (indexByHost === undefined) {
      indexByHost = new Map()
      this.indexByKindAndHost.set(kind, indexByHost)
    }
    let index = indexByHost.get(host)
    if (index === undefined) {
      index = this.indexById.get(processId(`${host}/${kind}`))
      if (index === undefined || this.at(index).host !== host) return undefined
      indexByHost.set(host, index)
    }
    return readDisk(kind, this.at(index))
  }

  /** Returns a slot that the caller must not mutate. */
  at(index: number): Slot {
    return this.slots[index] ?? throwUnknownProcess(index)
  }

  /** Returns a slot for mutation, copying it first if a checkpoint shares it. */
  mutableAt(index: number): Slot {
    const slot = this.at(index)
    if (slot.owner === this.owner) return slot
    const mutableSlot = copySlotForWrite(slot, this.owner)
    this.slots[index] = mutableSlot
    return mutableSlot
  }
}

function readDisk<Kind extends keyof Disks>(kind: Kind, slot: Slot | undefined): Disks[Kind] | undefined {
  if (slot === undefined || slot.kind !== kind) return undefined
  return (slot.up ? extractDisk(slot.state) : slot.disk) as Disks[Kind] | undefined
}

/**
 * A separate function, so that the error message is only built on failure. Every delivery performs several
 * lookups.
 */
function throwUnknownProcess(idOrIndex: ProcessId | number): never {
  assert(false, `no process ${idOrIndex}`)
}
