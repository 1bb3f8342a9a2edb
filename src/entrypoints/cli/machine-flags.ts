// The flags for a cluster's zones, the size of its nodes and its profile.

import type { MachineOptions } from '../../cluster/api/machine-options.ts'
import { machineOptions } from '../../session/input/machine-options.ts'
import { UsageError } from './command.ts'

export const MACHINE_FLAGS = {
  profile: { type: 'string' },
  zones: { type: 'string' },
  'node-cpu': { type: 'string' },
  'node-memory': { type: 'string' },
  'start-seconds': { type: 'string' },
} as const

export const MACHINES_HELP = `  --profile cloud      Simulate a managed cluster with zonal volumes. Any image can be pulled and runs as a stub
  --zones N            Number of zones, assigned to nodes round-robin (default: none, or 1 with --profile cloud)
  --node-cpu CPUS      CPUs per node (default: 2, or 4 with --profile cloud)
  --node-memory SIZE   Memory per node (default: 4Gi, or 16Gi with --profile cloud)
  --start-seconds N    Seconds until a stub starts listening (default: 10)`

type Flag = keyof typeof MACHINE_FLAGS

const OPTIONS: readonly {
  readonly flag: Flag
  readonly name: keyof MachineOptions
  readonly expected: string
}[] = [
  { flag: 'profile', name: 'profile', expected: 'cloud' },
  { flag: 'zones', name: 'zones', expected: 'an integer from 1 to 26' },
  { flag: 'node-cpu', name: 'nodeCpu', expected: 'a quantity from 100m to 1024, such as 4' },
  { flag: 'node-memory', name: 'nodeMemory', expected: 'a quantity from 512Mi to 16Ti, such as 16Gi' },
  { flag: 'start-seconds', name: 'startSeconds', expected: 'a number from 0 to 3600' },
]

/**
 * Parses the machine flags. Returns an empty object if none is set.
 * @throws `UsageError` naming the invalid flag.
 */
export function readMachines(values: { readonly [Name in Flag]?: string }): {
  readonly machines?: MachineOptions
} {
  let machines: MachineOptions | undefined
  for (const { flag, name, expected } of OPTIONS) {
    const text = values[flag]
    if (text === undefined) continue
    const isNumber = (name === 'zones' || name === 'startSeconds') && /^[\d.]+$/.test(text)
    const { data } = machineOptions.safeParse({ [name]: isNumber ? Number(text) : text })
    if (data === undefined) throw new UsageError(`--${flag} ${text}: expected ${expected}`)
    machines = { ...machines, ...data }
  }
  return machines === undefined ? {} : { machines }
}
