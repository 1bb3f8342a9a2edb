// The processors and the memory of a machine. Practice platforms give little of both, and exercises on preemption count on it.
import { machineNamed } from '../api/machine-names.ts'

const SIZES = { numbered: { cpus: 2, gibibytes: 4 }, practice: { cpus: 1, gibibytes: 2 } }

export const sizeOfMachine = (name: string): { readonly cpus: number; readonly gibibytes: number } =>
  SIZES[machineNamed(name)?.naming ?? 'numbered']

/** In bytes. */
export const memoryOfMachine = (name: string): number => sizeOfMachine(name).gibibytes * 1024 * 1024 * 1024
