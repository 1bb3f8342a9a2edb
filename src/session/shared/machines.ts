// Extracts the machine options from a topology.

import type { MachineOptions } from '../../cluster/api/machine-options.ts'

/** Omits options that are undefined. */
export function pickMachineOptions({
  profile,
  zones,
  nodeCpu,
  nodeMemory,
  startSeconds,
}: MachineOptions): MachineOptions {
  const entries = Object.entries({ profile, zones, nodeCpu, nodeMemory, startSeconds })
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined))
}
