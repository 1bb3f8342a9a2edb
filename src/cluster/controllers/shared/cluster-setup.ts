// Records that a cluster's one-time setup has finished. A real installer such as kubeadm exits afterward, so
// nothing repeats its work if etcd loses its data. The record must therefore be stored outside etcd.

import type { Context } from '../../../simulator/process.ts'
import { processId } from '../../../simulator/process.ts'

export interface SetupDisk {
  hasFinishedSetup: boolean
}

declare module '../../../simulator/process.ts' {
  interface Disks {
    'kube-controller-manager': SetupDisk
  }
}

/** Reads every manager's disk, because the leader stands in for the single installer of a real cluster. */
export function isClusterSetUp(context: Context): boolean {
  for (let number = 1; ; number++) {
    const manager = processId(`kube-controller-manager-${number}`)
    if (!context.hasProcess(manager)) return false
    if (context.remoteDisk('kube-controller-manager', manager)?.hasFinishedSetup === true) return true
  }
}
