// The active faults, and the levers that end each one.
import type { ActiveFault, FaultPrimitive } from './fault-primitives.ts'
import { samePrimitive } from './machines.ts'
import type { Micros } from './micros.ts'

export class ActiveFaults {
  active: readonly ActiveFault[]
  /** The number of the next fault. */
  next: number

  constructor(active: readonly ActiveFault[], next: number) {
    this.active = active
    this.next = next
  }

  /** Enters a fault under a new id. Returns it, and its levers with ids that are this fault's own. */
  enter(
    { fault, target, heal }: Pick<ActiveFault, 'fault' | 'target' | 'heal'>,
    primitives: readonly FaultPrimitive[],
    until: Micros | null,
  ): { readonly id: string; readonly primitives: readonly FaultPrimitive[] } {
    const id = `fault-${this.next++}`
    const own = (primitive: FaultPrimitive): FaultPrimitive =>
      'id' in primitive ? { ...primitive, id: `${id}/${primitive.id}` } : primitive
    this.active = [...this.active, { id, fault, target, until, heal: heal.map(own) }]
    return { id, primitives: primitives.map(own) }
  }

  /** Strikes a fault out. Undefined: there is none with this id (any more). */
  strikeOut(id: string): ActiveFault | undefined {
    const fault = this.active.find((active) => active.id === id)
    if (fault !== undefined) this.active = this.active.filter((active) => active !== fault)
    return fault
  }

  /** True if healing one of the active faults would pull this lever. */
  holds(heal: FaultPrimitive): boolean {
    return this.active.some((fault) => fault.heal.some((other) => samePrimitive(other, heal)))
  }

  /** The fault that pulled the lever with this id. */
  ownerOf(primitive: string): ActiveFault | undefined {
    return this.active.find(({ id }) => primitive.startsWith(`${id}/`))
  }
}
