// Scenes for the tests of the Map's layouts.
import { PROGRAMS } from '../map/layout/layout.ts'
import type { Scene, Topology } from '../map/layout/scene.ts'

export interface Size {
  readonly etcd?: number
  readonly controlPlanes?: number
  readonly nodes?: number
  readonly docker?: boolean
}

export function makeTopology({ etcd = 3, controlPlanes = 1, nodes = 3, docker = false }: Size): Topology {
  const hosts: { name: string; role: string }[] = [{ name: 'laptop', role: 'client' }]
  const processes: { id: string; kind: string; host: string }[] = [
    { id: 'kubectl', kind: 'kubectl', host: 'laptop' },
  ]
  const add = (host: string, role: string, kinds: Readonly<Record<string, string>>): void => {
    hosts.push({ name: host, role })
    for (const [id, kind] of Object.entries(kinds)) processes.push({ id, kind, host })
  }
  for (let i = 1; i <= etcd; i++) add(`etcd-${i}`, 'etcd', { [`etcd-${i}`]: 'etcd' })
  for (let i = 1; i <= controlPlanes; i++)
    add(`control-plane-${i}`, 'control-plane', {
      [`kube-apiserver-${i}`]: 'kube-apiserver',
      [`kube-controller-manager-${i}`]: 'kube-controller-manager',
      [`kube-scheduler-${i}`]: 'kube-scheduler',
    })
  for (let i = 1; i <= nodes; i++)
    add(`node-${i}`, 'node', {
      [`node-${i}/cni`]: 'cni',
      [`node-${i}/containerd`]: 'containerd',
      [`node-${i}/kubelet`]: 'kubelet',
      [`node-${i}/kube-proxy`]: 'kube-proxy',
    })
  if (docker)
    add('docker-host', 'docker', {
      'docker-host/cni': 'cni',
      'docker-host/containerd': 'containerd',
      'docker-host/dockerd': 'dockerd',
    })
  return { hosts, processes }
}

export const scene = (size: Size, fields: Partial<Scene> = {}): Scene => ({
  topology: makeTopology(size),
  width: 954,
  height: 660,
  large: false,
  clientBoxes: 'open',
  introduced: 'already',
  isMemory: false,
  programs: PROGRAMS,
  seats: 2,
  subject: null,
  inLine: null,
  closeUp: [],
  opened: null,
  hasLists: false,
  hasWindows: false,
  entrance: null,
  service: 'default/shop',
  hasRequests: true,
  hasTrafficLane: true,
  areMachinesCollapsed: false,
  isDockerAlone: false,
  isToScale: false,
  ...fields,
})
