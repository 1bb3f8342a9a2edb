// Go writes an empty list as null if its field lacks `omitempty`. Inside the cluster such a list is empty or absent, and it becomes
// null only in the JSON or YAML that a client sees.

import type { Json } from '../../kernel/json.ts'
import { isJsonArray, isJsonObject } from '../../kernel/json.ts'

const orNull = (list: Json | undefined): Json => (isJsonArray(list) && list.length > 0 ? list : null)

/** Takes an object, a list, or an event of a watch. A copy loses its field managers, so they are added first. */
export function withNullLists(body: unknown): unknown {
  if (!isJsonObject(body)) return body
  const { kind, apiVersion, items, object, metadata, status } = body
  if (isJsonArray(items)) return { ...body, items: items.map(withNullLists) }
  if (isJsonObject(object) && metadata === undefined) return { ...body, object: withNullLists(object) }
  if (kind === 'EndpointSlice' && apiVersion === 'discovery.k8s.io/v1')
    return { ...body, endpoints: orNull(body.endpoints), ports: orNull(body.ports) }
  if (apiVersion === 'rbac.authorization.k8s.io/v1' && (kind === 'Role' || kind === 'ClusterRole'))
    return { ...body, rules: orNull(body.rules) }
  if (kind === 'HorizontalPodAutoscaler' && apiVersion === 'autoscaling/v2' && isJsonObject(status))
    return { ...body, status: { ...status, currentMetrics: orNull(status.currentMetrics) } }
  return body
}
