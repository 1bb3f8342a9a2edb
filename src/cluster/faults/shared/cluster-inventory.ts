// Builds the view of a running simulator that faults use to resolve their targets.

import { processId } from '../../../simulator/process.ts'
import type { Simulator } from '../../../simulator/simulator.ts'
import type { Slot } from '../../../simulator/slot.ts'
import { extractDisk } from '../../../simulator/slot.ts'
import { SIMULATOR_ID } from '../../../simulator/trace-recorder.ts'
import { DOCKER_HOST } from '../../api/machine-names.ts'
import { ZONE_LABEL } from '../../api/zones.ts'
import type { MemberState } from '../../etcd/member-state.ts'
import type { RaftDisk } from '../../etcd/raft/index.ts'
import type { KubeletConfig, KubeletState } from '../../node/kubelet/kubelet-state.ts'
import type { ContainerdDisk } from '../../node/runtime/store.ts'
import { isProcessAlive } from '../../node/runtime/store.ts'
import type { ClusterInventory, PodOnNode } from './fault.ts'

export function buildClusterInventory(simulator: Simulator): ClusterInventory {
  return {
    hosts: simulator.hosts(),
    processes: simulator.slots().map(({ id, kind, host, up }) => ({ id, kind, host, up })),
    zones: () => groupNodesByZone(simulator),
    isInFlight: (message) => simulator.isInFlight(message),
    messagesInFlight: () =>
      simulator
        .pending()
        .filter(({ from, to }) => from !== to && from !== SIMULATOR_ID)
        .map(({ seq }) => seq)
        .sort((a, b) => a - b),
    podNames: () => listPodNames(simulator),
    hasLostDisk: (member) => hasLostDisk(simulator.slotOf(processId(member))),
    findPod: (name) => findPod(simulator, name),
  }
}

function groupNodesByZone(simulator: Simulator): ReadonlyMap<string, readonly string[]> {
  const zones = new Map<string, string[]>()
  for (const { kind, host, config } of simulator.slots()) {
    const zone = kind === 'kubelet' ? (config as KubeletConfig).labels?.[ZONE_LABEL] : undefined
    if (zone === undefined) continue
    const nodes = zones.get(zone) ?? []
    nodes.push(host)
    zones.set(zone, nodes)
  }
  return zones
}

/** Returns true if the etcd member has no disk, or is still rejoining (`joining`) after losing it. */
function hasLostDisk({ state, disk }: Slot): boolean {
  const currentDisk = state === undefined ? disk : (state as MemberState).disk
  return currentDisk === undefined || (currentDisk as RaftDisk).joining !== undefined
}

/** Omits `probes` if the kubelet is down or does not know the Pod. */
function findProbes(kubelet: unknown, uid: string): Pick<PodOnNode, 'probes'> {
  const pod = (kubelet as KubeletState | undefined)?.workers.get(uid)?.pod
  if (pod === undefined) return {}
  const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
  const hasProbe = (probe: 'startupProbe' | 'livenessProbe' | 'readinessProbe'): boolean =>
    containers.some((container) => container[probe] !== undefined)
  const probes = ['startup', 'liveness', 'readiness'] as const
  return { probes: probes.filter((probe) => hasProbe(`${probe}Probe`)) }
}

/** Returns undefined unless the slot is a runtime on a machine with power. Containers outlive a stopped runtime. */
function findRuntimeDisk(
  simulator: Simulator,
  { kind, host, up, state, disk }: Slot,
): ContainerdDisk | undefined {
  if (kind !== 'containerd' || !simulator.getHost(host).up) return undefined
  return (up ? extractDisk(state) : disk) as ContainerdDisk | undefined
}

function listPodNames(simulator: Simulator): string[] {
  return simulator.slots().flatMap((slot) => {
    return [...(findRuntimeDisk(simulator, slot)?.sandboxes.values() ?? [])]
      .filter(({ status }) => status.state === 'SANDBOX_READY')
      .map(({ status: { metadata } }) => `${metadata.namespace}/${metadata.name}`)
  })
}

/** Finds the newest Pod with this name on the machines that have power. */
function findPod(simulator: Simulator, namespacedName: string): PodOnNode | undefined {
  let newest: PodOnNode | undefined
  let newestAt = -1
  for (const slot of simulator.slots()) {
    const disk = findRuntimeDisk(simulator, slot)
    if (disk === undefined) continue
    const { id, host } = slot
    const { sandboxes, containers } = disk
    const sandbox = [...sandboxes.values()].findLast(
      ({ status: { metadata, state: sandboxState } }) =>
        sandboxState === 'SANDBOX_READY' && `${metadata.namespace}/${metadata.name}` === namespacedName,
    )
    if (sandbox === undefined || sandbox.status.createdAt <= newestAt) continue
    newestAt = sandbox.status.createdAt
    const { uid } = sandbox.status.metadata
    const running = [...containers.values()]
      .filter((record) => record.status.podUid === uid && isProcessAlive(record, simulator.now))
      .map(({ status }) => status.metadata.name)
    const kubelet = processId(`${host}/kubelet`)
    // Containers on the Docker host have no probes.
    const probes = host === DOCKER_HOST ? { probes: [] } : findProbes(simulator.stateOf(kubelet), uid)
    newest = { uid, runtime: id, kubelet, runningContainers: running, ...probes }
  }
  return newest
}
