// Builds the routing rules for a gateway's server, sorted by the most specific host and then by the most
// specific path. Invalid listeners and rules are omitted.

import type {
  Gateway,
  GatewayRules,
  HttpRoute,
  HttpRouteMatch,
  Listener,
  RoutingRule,
} from '../../api/groups/gateway.ts'
import { findAttachedListeners, hostnamesIntersect } from './route-attachment.ts'
import type { ClusterState } from './validation.ts'
import { findRuleError, resolveKey, validateBackendRef, validateListener } from './validation.ts'

/** Caps the number of rules, because each combination of host, match and listener produces one. */
const MAX_RULES = 2_000

/** Returns the more specific of two intersecting hostname patterns. */
function moreSpecificHostname(a: string, b: string): string {
  if (a === '') return b
  if (b === '' || !a.startsWith('*.')) return a
  return !b.startsWith('*.') || b.length > a.length ? b : a
}

/** Yields one rule for each combination of hostname and match. */
function* generateListenerRules(
  { port, hostname = '' }: Listener,
  route: HttpRoute,
  clusterState: ClusterState,
): Iterable<RoutingRule> {
  const { metadata, spec } = route
  const { namespace = 'default' } = metadata
  const validRules = (spec.rules ?? []).filter((rule) => findRuleError(rule) === null)
  for (const { matches = [{}], filters = [], backendRefs = [] } of validRules) {
    // An invalid reference keeps its share of the requests, which fail.
    const backends = backendRefs.map((backendRef) => ({
      namespace,
      ...backendRef,
      ...(validateBackendRef(backendRef, route, clusterState) === null ? {} : { name: '' }),
    }))
    for (const match of matches)
      for (const host of spec.hostnames ?? [''])
        if (hostnamesIntersect(hostname, host))
          yield { port, host: moreSpecificHostname(hostname, host), match, filters, backends }
  }
}

function* generateRules(
  gateways: readonly Gateway[],
  routes: readonly HttpRoute[],
  clusterState: ClusterState,
): Iterable<RoutingRule> {
  for (const gateway of gateways)
    for (const route of routes)
      for (const parent of route.spec.parentRefs ?? [])
        for (const listener of findAttachedListeners(gateway, parent, route, clusterState.namespaces))
          if (validateListener(listener, gateway, clusterState) === null)
            yield* generateListenerRules(listener, route, clusterState)
}

/** An exact hostname outranks any wildcard, whose score is the length of its pattern. */
const EXACT_HOST_SCORE = 1_000

/** Matches are ranked by exact path, prefix length, method, header count and query parameter count. */
const EXACT_PATH_SCORE = 1e9
const PREFIX_CHARACTER_SCORE = 1e4
const METHOD_SCORE = 1e3
const HEADER_SCORE = 20

const scoreHost = (host: string): number =>
  host === '' || host.startsWith('*.') ? host.length : EXACT_HOST_SCORE

function scoreMatch({ path, method, headers = [], queryParams = [] }: HttpRouteMatch): number {
  const prefixScore = (path?.value ?? '/').length * PREFIX_CHARACTER_SCORE
  const pathScore = path?.type === 'Exact' ? EXACT_PATH_SCORE : prefixScore
  const methodScore = method === undefined ? 0 : METHOD_SCORE
  return pathScore + methodScore + headers.length * HEADER_SCORE + queryParams.length
}

export function buildGatewayRules(
  gateways: readonly Gateway[],
  routes: readonly HttpRoute[],
  clusterState: ClusterState,
): GatewayRules {
  const rules: RoutingRule[] = []
  for (const rule of generateRules(gateways, routes, clusterState)) if (rules.push(rule) === MAX_RULES) break
  rules.sort((a, b) => scoreHost(b.host) - scoreHost(a.host) || scoreMatch(b.match) - scoreMatch(a.match))
  const listeners = gateways.flatMap((gateway) =>
    (gateway.spec.listeners ?? [])
      .filter((listener) => validateListener(listener, gateway, clusterState) === null)
      .map(({ port, hostname: host = '', tls }) => {
        const ref = tls?.certificateRefs?.[0]
        return { port, host, secret: ref === undefined ? null : resolveKey(gateway, ref) }
      }),
  )
  return { listeners: listeners.sort((a, b) => scoreHost(b.host) - scoreHost(a.host)), rules }
}
