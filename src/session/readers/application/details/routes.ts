// Describes the Gateway API objects, and the path of requests from the gateway's proxy to the Services.

import type { KubeObject, Pod, Service } from '../../../../cluster/api/objects.ts'
import { objectKey } from '../../../../cluster/api/objects.ts'
import { GATEWAY_CONTROLLER_IMAGE } from '../../../../cluster/api/pod-processes.ts'
import { selectorFromMap, selectorMatches } from '../../../../cluster/api/selectors/label-selector.ts'
import type { Json } from '../../../../simulator/json.ts'
import { asJson } from '../../../../simulator/json.ts'
import {
  allowedNamespacesOf,
  GATEWAY_API,
  isAccepted,
  listRouteBackends,
} from '../../../projections/gateway-objects.ts'
import { listConditions, textAt, valuesAt } from '../../../projections/object-fields.ts'
import type { ObservedCalls } from '../../../projections/observed-calls.ts'
import type {
  GatewayObjectView,
  RouteBackendView,
  RoutesDetail,
} from '../../../protocol/application-details.ts'
import type { ClusterIndex } from '../../diagnosis/cluster.ts'
import { isReady, isTerminating } from '../../diagnosis/cluster.ts'
import { listGatewayObjects } from '../entry-points.ts'

type Calls = ObservedCalls['calls']

const keyOf = (plural: string, ...names: readonly (string | undefined)[]): string =>
  [`${plural}.${GATEWAY_API}`, ...names].filter(Boolean).join('/')

function describeObject(plural: string, object: KubeObject) {
  const { name, namespace = '' } = object.metadata
  return { key: keyOf(plural, namespace, name), name, namespace, conditions: listConditions(asJson(object)) }
}

function describeClass(gatewayClass: KubeObject): GatewayObjectView {
  const [vendor = ''] = textAt(asJson(gatewayClass), 'spec', 'controllerName')?.split('/') ?? []
  return {
    ...describeObject('gatewayclasses', gatewayClass),
    parents: [],
    fields: [['controllerName', `${vendor}/…`]],
  }
}

function describeGateway(gateway: KubeObject): GatewayObjectView {
  const json = asJson(gateway)
  const formatListener = (listener: Json): string =>
    [...valuesAt(listener, 'protocol'), ...valuesAt(listener, 'port')].join(' ')
  return {
    ...describeObject('gateways', gateway),
    parents: [keyOf('gatewayclasses', textAt(json, 'spec', 'gatewayClassName'))],
    fields: [
      ['listeners', valuesAt(json, 'spec', 'listeners').map(formatListener).join(', ')],
      ['allowedRoutes', allowedNamespacesOf(json)],
    ],
  }
}

function describeRoute(route: KubeObject): GatewayObjectView {
  const json = asJson(route)
  return {
    ...describeObject('httproutes', route),
    parents: valuesAt(json, 'spec', 'parentRefs').map((parentRef) =>
      keyOf(
        'gateways',
        textAt(parentRef, 'namespace') ?? route.metadata.namespace,
        textAt(parentRef, 'name'),
      ),
    ),
    fields: [
      ['hostnames', valuesAt(json, 'spec', 'hostnames').join(', ') || '*'],
      [
        'weight',
        listRouteBackends(json)
          .map(({ weight }) => weight)
          .join(' : '),
      ],
    ],
  }
}

function selectPods(cluster: ClusterIndex, service: Service | undefined): readonly Pod[] {
  const selector = selectorFromMap(service?.spec.selector ?? {})
  if (selector.requirements.length === 0) return []
  return cluster
    .inNamespace<Pod>('Pod', service?.metadata.namespace)
    .filter(({ metadata }) => selectorMatches(selector, metadata.labels))
}

/** @param baselineCalls the calls before the period whose requests are counted */
export function describeRoutes(cluster: ClusterIndex, calls: Calls, baselineCalls: Calls): RoutesDetail {
  const gateways = listGatewayObjects(cluster, 'Gateway')
  const routes = listGatewayObjects(cluster, 'HTTPRoute')
  const proxy = cluster
    .all<Pod>('Pod')
    .find(
      (pod) =>
        !isTerminating(pod) &&
        pod.spec.containers.some(({ image }) => image?.includes(GATEWAY_CONTROLLER_IMAGE)),
    )
  const routedBackends = routes.map(asJson).filter(isAccepted).flatMap(listRouteBackends)

  const describeBackend = (id: string): RouteBackendView => {
    const [namespace = '', name = ''] = id.split('/')
    const service = cluster.get<Service>('Service', namespace, name)
    const pods = selectPods(cluster, service)
    // Calls are keyed by the calling Pod and the Service.
    const countRequests = (table: Calls): number =>
      (proxy && table.get(`${objectKey(proxy)} ${id}`)?.count) ?? 0
    return {
      key: `services/${id}`,
      name,
      namespace,
      exists: service !== undefined,
      podUids: pods.map(({ metadata }) => metadata.uid),
      readyCount: pods.filter((pod) => isReady(pod) && !isTerminating(pod)).length,
      shares: routedBackends
        .filter((backend) => backend.namespace === namespace && backend.name === name)
        .map(({ address, percent }) => ({ address, percent })),
      requestCount: Math.max(0, countRequests(calls) - countRequests(baselineCalls)),
    }
  }

  // The Services in `default` are included even without a route, so that a lesson can start with them.
  const serviceIds = new Set([
    ...cluster
      .inNamespace<Service>('Service', 'default')
      .filter(({ spec }) => spec.selector !== undefined)
      .map(objectKey),
    ...routedBackends.map(({ namespace, name }) => `${namespace}/${name}`),
  ])
  return {
    view: 'routes',
    classes: listGatewayObjects(cluster, 'GatewayClass').map(describeClass),
    gateways: gateways.map(describeGateway),
    routes: routes.map(describeRoute),
    proxyUid: proxy?.metadata.uid ?? null,
    address: textAt(gateways.map(asJson), 'status', 'addresses', 'value') ?? null,
    backends: [...serviceIds].toSorted().map(describeBackend),
  }
}
