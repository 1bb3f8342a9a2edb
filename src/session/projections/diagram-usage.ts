// Tracks the resource usage of containers and nodes, as measured by the kubelets.
import type { RecordedEvent } from '../../simulator/trace.ts'
import type { ContainerView, UsageSample } from './diagram-state.ts'
import type { DiagramTables } from './diagram-tables.ts'
import { withTable } from './diagram-tables.ts'

/** Updates one container. System Pods are skipped because they aren't drawn. */
export function updateContainerView(
  diagram: DiagramTables,
  { uid, container }: { readonly uid: string; readonly container: string },
  getUpdate: (existing: ContainerView) => Partial<ContainerView>,
): DiagramTables {
  const pod = diagram.pods.get(uid)
  if (pod === undefined || pod.namespace.startsWith('kube-')) return diagram
  const containers = pod.containers.map((view) =>
    view.name === container ? recordOomKill({ ...view, ...getUpdate(view) }) : view,
  )
  return withTable(diagram, 'pods', diagram.pods.put(uid, { ...pod, containers }))
}

/** The kubelet's last sample predates an OOM kill, so the container is assumed to have reached its limit. */
export function recordOomKill(container: ContainerView): ContainerView {
  const limit = container.usage?.memory.limit ?? 0
  const isKilled = container.state === 'exited' && container.endReason === 'OOMKilled'
  return isKilled && limit > 0 ? { ...container, oomKillBytes: limit } : container
}

export function reduceUsage(
  diagram: DiagramTables,
  event: RecordedEvent & { readonly type: 'usage' },
): DiagramTables {
  const { throttled, answerMillis, qosClass } = event
  const cpu = { used: event.cpu, request: event.cpuRequest, limit: event.cpuLimit }
  const memory = { used: event.memory, request: event.memoryRequest, limit: event.memoryLimit }
  const sample = { at: event.at, cpu: event.cpu, memory: event.memory, throttled }
  return updateContainerView(diagram, event, ({ usage }) => ({
    usage: {
      cpu,
      memory,
      throttled,
      answerMillis,
      qosClass,
      samples: withSample(usage?.samples ?? [], sample),
    },
  }))
}

const RETENTION_MICROS = 60_000_000
/** Only the last sample in each interval is retained. */
const SAMPLE_INTERVAL_MICROS = 2_000_000

function withSample(samples: readonly UsageSample[], sample: UsageSample): readonly UsageSample[] {
  const bucketOf = ({ at }: UsageSample): number => Math.ceil(at / SAMPLE_INTERVAL_MICROS)
  // Keep the last sample before the window, because its value still applies when the window starts.
  const startIndex = Math.max(
    0,
    samples.findLastIndex(({ at }) => at < sample.at - RETENTION_MICROS),
  )
  return [...samples.slice(startIndex).filter((other) => bucketOf(other) < bucketOf(sample)), sample]
}

export function reduceNodeMemory(
  diagram: DiagramTables,
  { node, used, capacity }: RecordedEvent & { readonly type: 'node-memory' },
): DiagramTables {
  const existing = diagram.hosts.get(node)
  if (existing === undefined) return diagram
  const { memory: _before, ...host } = existing
  return withTable(
    diagram,
    'hosts',
    diagram.hosts.put(node, used === 0 ? host : { ...host, memory: { used, capacity } }),
  )
}
