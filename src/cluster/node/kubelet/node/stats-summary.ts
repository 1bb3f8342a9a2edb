// Serves the kubelet's /stats/summary endpoint, which reports node and container resource usage and is the
// source of all metrics. Models pkg/kubelet/server/stats, without network, disk and historical usage.

import { seconds } from '../../../../simulator/micros.ts'
import type { Context, ProcessId } from '../../../../simulator/process.ts'
import { milliValue } from '../../../api/formats/quantity.ts'
import { CONTENT_JSON } from '../../../api/http.ts'
import type { RequestMessage, ResponseMessage } from '../../../api/messages.ts'
import type { Container, Pod } from '../../../api/objects.ts'
import { listLongRunningContainers } from '../../../api/restart-policy.ts'
import type { StatsSummary } from '../../../api/stats.ts'
import type { Behavior } from '../../../images/index.ts'
import { isUsageAnnotated, resolveContainerBehavior, usageAt } from '../../../images/index.ts'
import { getRequestCpuUsage } from '../../network/server-load.ts'
import type { KubeletState, PodWorker } from '../kubelet-state.ts'
import { isRunning, latestContainer } from '../pods/pod-runtime.ts'

type Usage = Pick<StatsSummary['node'], 'cpu' | 'memory'>

const NANOCORES_PER_MILLICORE = 1_000_000
const MiB = 1024 * 1024
/** The combined usage of the operating system, the kubelet and the runtime. */
const SYSTEM_CPU_MILLICORES = 45
const SYSTEM_MEMORY_BYTES = 410 * MiB

const toUsageStats = (cpuMilli: number, memory: number): Usage => ({
  cpu: { usageNanoCores: cpuMilli * NANOCORES_PER_MILLICORE },
  memory: { workingSetBytes: memory },
})

/** Returns a container's usage over time, excluding the load from serving traffic. */
export function getBaselineUsage(
  { metadata }: Pod,
  container: Container,
  context: Context,
): Behavior['usage'] {
  const containerdDisk = context.localDisk('containerd')
  return resolveContainerBehavior(container, metadata.annotations, containerdDisk?.profile.stubs).usage
}

/** Returns CPU usage in millicores and memory usage in bytes, or null if the container isn't running. */
export function measureContainerUsage(
  { pod, runtime }: PodWorker,
  container: Container,
  context: Context,
): { readonly cpu: number; readonly memory: number } | null {
  const status = latestContainer(runtime, container.name)
  if (status === undefined || !isRunning(status)) return null
  const { cpu, memory } = getBaselineUsage(pod, container, context)
  const uptimeSeconds = (context.now - status.startedAt) / seconds(1)
  const limit = container.resources?.limits?.cpu
  const cpuDemand = usageAt(cpu, uptimeSeconds) + getRequestCpuUsage(status.id, context)
  // The kernel throttles a container at its CPU limit.
  return {
    cpu: limit === undefined ? cpuDemand : Math.min(cpuDemand, milliValue(limit)),
    memory: usageAt(memory, uptimeSeconds),
  }
}

/** Returns the container's memory usage in bytes, or 0 if it isn't running. */
export const getMemoryUsage = (worker: PodWorker, container: Container, context: Context): number =>
  measureContainerUsage(worker, container, context)?.memory ?? 0

/**
 * Returns the node's total memory usage in bytes. Returns null unless some Pod declares its simulated usage
 * in an annotation, because the default usage of an image is only an estimate.
 */
export function getAnnotatedNodeMemory(state: KubeletState, context: Context): number | null {
  for (const { pod } of state.workers.values())
    if (isUsageAnnotated(pod.metadata.annotations))
      return buildStatsSummary(state, context).node.memory.workingSetBytes
  return null
}

const toPodReference = ({ metadata: { name, namespace = '', uid } }: Pod) => ({ name, namespace, uid })

export function buildStatsSummary({ workers, config }: KubeletState, context: Context): StatsSummary {
  const pods = [...workers.values()].map((worker) => ({
    podRef: toPodReference(worker.pod),
    containers: listLongRunningContainers(worker.pod.spec).flatMap((container) => {
      const measurement = measureContainerUsage(worker, container, context)
      return measurement === null
        ? []
        : [{ name: container.name, ...toUsageStats(measurement.cpu, measurement.memory) }]
    }),
  }))
  const containerStats = pods.flatMap(({ containers }) => containers)
  const cpu = containerStats.reduce(
    (sum, stats) => sum + stats.cpu.usageNanoCores / NANOCORES_PER_MILLICORE,
    SYSTEM_CPU_MILLICORES,
  )
  const memory = containerStats.reduce(
    (sum, stats) => sum + stats.memory.workingSetBytes,
    SYSTEM_MEMORY_BYTES,
  )
  return { node: { nodeName: config.node, ...toUsageStats(cpu, memory) }, pods }
}

export const STATS_PATH = '/stats/summary'

export function serveStats(
  state: KubeletState,
  { id }: RequestMessage,
  to: ProcessId,
  context: Context,
): void {
  const response = {
    status: 200,
    headers: { 'content-type': CONTENT_JSON },
    body: buildStatsSummary(state, context),
  }
  const message: ResponseMessage = { type: 'response', id, response }
  context.send(to, message)
}
