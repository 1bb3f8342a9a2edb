// Serves Pod and node metrics. In a real cluster, metrics-server scrapes the kubelets every 15 s. Here, the
// apiserver queries them on each request. A node that is not ready has no metrics.

import type { Task } from '../../../simulator/task.ts'
import { isConditionTrue } from '../../api/conditions.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject, Node, Pod } from '../../api/objects.ts'
import { asApiObject } from '../../api/objects.ts'
import { NODES, PODS } from '../../api/resources.ts'
import { getKubeletPodUid } from '../../api/static-pods.ts'
import type { StatsSummary } from '../../api/stats.ts'
import { toUsage } from '../../api/stats.ts'
import { formatGroupResource } from '../../api/status.ts'
import { listFromCache, requestKubelets, waitUntilReady } from '../effects.ts'
import { parseSelection } from '../http/selection.ts'
import { nodeMetricsKind } from '../kinds/metrics/definition.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject, requestTimestamp } from '../requests/request.ts'
import { getServedKind } from '../served-kinds/served-kinds.ts'
import { respondWithVirtualObjects } from './respond-virtual.ts'

const SUMMARY_REQUEST = { method: 'GET', path: '/stats/summary', query: {}, headers: {} } as const
const NANOCORES_PER_MILLICORE = 1_000_000
const WINDOW = '15s'

const formatUsage = (stats: Parameters<typeof toUsage>[0]): object => {
  const { cpu, memory } = toUsage(stats)
  return { cpu: `${Math.round(cpu * NANOCORES_PER_MILLICORE)}n`, memory: `${Math.floor(memory / 1024)}Ki` }
}

export function* readMetrics(call: ResourceCall): Task<HttpResponse> {
  const { route, definition } = call
  const nodes = yield* listSelected(call, formatGroupResource(NODES), {})
  const readyNodes = (nodes as readonly Node[]).filter(({ status }) =>
    isConditionTrue(status?.conditions, 'Ready'),
  )
  const isNodeMetrics = definition.kind === nodeMetricsKind.kind
  const candidates = yield* listSelected(
    call,
    formatGroupResource(isNodeMetrics ? NODES : PODS),
    call.request.query,
  )
  const targets =
    route.name === '' ? candidates : candidates.filter(({ metadata }) => metadata.name === route.name)
  const targetNodes = new Set(
    targets.map((target) => (isNodeMetrics ? target.metadata.name : (target as Pod).spec.nodeName)),
  )
  const nodesToQuery = readyNodes.map(({ metadata }) => metadata.name).filter((name) => targetNodes.has(name))
  const summaries = (yield* requestKubelets(nodesToQuery, SUMMARY_REQUEST)).flatMap((result) =>
    result.ok && result.response.status === 200 ? [result.response.body as StatsSummary] : [],
  )
  const usageByKey = indexUsage(summaries, isNodeMetrics)
  const items = targets.flatMap((target): KubeObject[] => {
    const { metadata } = target
    const usage = usageByKey.get(isNodeMetrics ? metadata.name : getKubeletPodUid(target as Pod))
    if (usage === undefined) return []
    const { name, namespace, labels } = metadata
    const baseMetadata = {
      name,
      ...(namespace === undefined ? {} : { namespace }),
      ...(labels ? { labels } : {}),
    }
    const now = requestTimestamp(call)
    const object = {
      kind: definition.kind,
      apiVersion: `${definition.group}/${definition.version}`,
      metadata: { ...baseMetadata, creationTimestamp: now },
      timestamp: now,
      window: WINDOW,
      ...usage,
    }
    return [asApiObject(object)]
  })
  return yield* respondWithVirtualObjects(call, items)
}

/** Indexes resource usage by node name or by Pod UID. */
function indexUsage(summaries: readonly StatsSummary[], isNodeMetrics: boolean): ReadonlyMap<string, object> {
  return new Map(
    summaries.flatMap(({ node, pods }): (readonly [string, object])[] =>
      isNodeMetrics
        ? [[node.nodeName, { usage: formatUsage(node) }]]
        : pods
            // A Pod whose containers have all exited has no metrics.
            .filter(({ containers }) => containers.length > 0)
            .map(({ podRef, containers }) => [
              podRef.uid,
              {
                containers: containers.map((container) => ({
                  name: container.name,
                  usage: formatUsage(container),
                })),
              },
            ]),
    ),
  )
}

function* listSelected(
  { route }: ResourceCall,
  kind: string,
  query: Readonly<Record<string, string>>,
): Task<readonly KubeObject[]> {
  yield* waitUntilReady(kind)
  const served = getServedKind(kind)
  const parsed = parseSelection(served, served.definition.namespaced ? route.namespace : '', query)
  if ('failure' in parsed) return reject(parsed.failure)
  return (yield* listFromCache(kind, parsed.selection, 0)).items
}
