// Determines which processes are separated by a network partition.

import type { DiagramTables } from './diagram-tables.ts'
import { affectsLink } from './link-faults.ts'

/** Returns true if a partition separates the processes with these IDs. */
export type PartitionCheck = (from: string, to: string) => boolean

export function createPartitionCheck({
  faults,
  processes,
}: Pick<DiagramTables, 'faults' | 'processes'>): PartitionCheck {
  const partitions = faults.values().filter(({ fault }) => fault === 'partition')
  const findHost = (id: string) => processes.get(id)?.host
  return (from, to) => partitions.some((partition) => affectsLink(partition, from, to, findHost))
}
