// Fuzzing profiles, each of which focuses on one area. Every seed uses a random subset of its profile's
// features (swarm testing), so if one feature masks a bug in another, a seed without that feature can find
// it.
import type { TargetRole } from './fault-choice.ts'

export interface Profile {
  readonly name: string
  readonly description: string
  /** The roles of the hosts that faults can target. */
  readonly targetRoles: readonly TargetRole[]
  /** Names of the profile's faults. Default: all except `PACKET_FAULTS`. */
  readonly faults?: readonly string[]
  /** The minimum and maximum number of faults in a test case. */
  readonly faultCountRange: readonly [number, number]
  readonly etcdSizes: readonly (1 | 3 | 5)[]
  readonly nodeCountRange: readonly [number, number]
  /** The number of control plane machines. Default: 1. */
  readonly controlPlanes?: 3
  /** Whether the seed's test case runs in a cloud, with zones and network disks. Default: false. */
  isInCloud?(seed: number): boolean
}

const ALL_ROLES: readonly TargetRole[] = ['etcd', 'control-plane', 'node']

const PROFILES: readonly Profile[] = [
  {
    name: 'all',
    description: 'all faults in all components',
    targetRoles: ALL_ROLES,
    faultCountRange: [0, 12],
    etcdSizes: [1, 3, 3, 3, 5],
    nodeCountRange: [1, 5],
    // Chosen to exclude the regression seeds and those that find planted bugs, which must stay stable.
    isInCloud: (seed) => seed > 1_000 && seed % 6 === 0,
  },
  {
    name: 'raft',
    description: 'etcd member faults',
    targetRoles: ['etcd'],
    faultCountRange: [4, 30],
    etcdSizes: [3, 3, 5],
    nodeCountRange: [1, 2],
  },
  {
    name: 'node',
    description: 'node faults',
    targetRoles: ['node'],
    faultCountRange: [1, 14],
    etcdSizes: [1, 3],
    nodeCountRange: [1, 5],
  },
  {
    name: 'network',
    description: 'partitions and latency between all hosts',
    targetRoles: ALL_ROLES,
    faults: ['partition', 'latency'],
    faultCountRange: [2, 16],
    etcdSizes: [1, 3, 5],
    nodeCountRange: [1, 5],
  },
  {
    name: 'api',
    description: 'faults in kube-apiserver, the controller manager and the scheduler',
    targetRoles: ['control-plane'],
    faultCountRange: [2, 16],
    etcdSizes: [1, 3],
    nodeCountRange: [1, 4],
  },
  {
    name: 'masters',
    description: 'faults in a three-node control plane',
    targetRoles: ['control-plane', 'etcd'],
    faultCountRange: [2, 16],
    etcdSizes: [3],
    nodeCountRange: [1, 4],
    controlPlanes: 3,
  },
  {
    name: 'disks',
    description: 'zonal volumes, with node, zone and control plane faults',
    targetRoles: ['node', 'control-plane'],
    faultCountRange: [0, 10],
    etcdSizes: [1],
    nodeCountRange: [2, 4],
    isInCloud: () => true,
  },
  {
    name: 'calm',
    description: 'workloads only, without faults',
    targetRoles: ALL_ROLES,
    faultCountRange: [0, 0],
    etcdSizes: [1, 3],
    nodeCountRange: [1, 5],
  },
]

export const profiles: ReadonlyMap<string, Profile> = new Map(
  PROFILES.map((profile) => [profile.name, profile]),
)
