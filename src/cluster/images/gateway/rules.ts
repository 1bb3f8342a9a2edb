// Builds the routing rules for a gateway's server, sorted by the most specific host and then by the most
// specific path. As in NGINX Gateway Fabric 1.6, regular expression paths are not supported.

import type { Gateway, GatewayRules, HttpRoute, HttpRouteMatch, Listener, RoutingRule } from './objects.ts'
import type { ClusterState } from './route-attachment.ts'
import { findAttachedListeners, hostnamesIntersect, isBackendRefAllowed } from './route-attachment.ts'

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
  grants: ClusterState['grants'],
): Iterable<RoutingRule> {
  const { metadata, spec } = route
  const { namespace = 'default' } = metadata
  for (const { matches = [{}], filters = [], backendRefs = [] } of spec.rules ?? []) {
    // A Service that the route is not allowed to reference is treated as nonexistent.
    const backends = backendRefs.map((backendRef) => ({
      namespace,
      ...backendRef,
      ...(isBackendRefAllowed(route, backendRef, grants) ? {} : { name: '' }),
    }))
    for (const match of matches)
      for (const host of spec.hostnames ?? [''])
        if (hostnamesIntersect(hostname, host) && match.path?.type !== 'RegularExpression')
          yield { port, host: moreSpecificHostname(hostname, host), match, filters, backends }
  }
}

function* generateRules(
  gateways: readonly Gateway[],
  routes: readonly HttpRoute[],
  { namespaces, grants }: Pick<ClusterState, 'namespaces' | 'grants'>,
): Iterable<RoutingRule> {
  for (const gateway of gateways)
    for (const route of routes)
      for (const parent of route.spec.parentRefs ?? [])
        for (const listener of findAttachedListeners(gateway, parent, route, namespaces))
          yield* generateListenerRules(listener, route, grants)
}

/** An exact hostname outranks any wildcard, whose score is the length of its pattern. */
const EXACT_HOST_SCORE = 1_000

/** Matches are ranked by exact path, then prefix length, then method, and then the number of headers. */
const EXACT_PATH_SCORE = 1e9
const PREFIX_CHARACTER_SCORE = 1e4
const METHOD_SCORE = 1e3

const scoreHost = (host: string): number =>
  host === '' || host.startsWith('*.') ? host.length : EXACT_HOST_SCORE

function scoreMatch({ path, method, headers = [] }: HttpRouteMatch): number {
  const prefixScore = (path?.value ?? '/').length * PREFIX_CHARACTER_SCORE
  const pathScore = path?.type === 'Exact' ? EXACT_PATH_SCORE : prefixScore
  const methodScore = method === undefined ? 0 : METHOD_SCORE
  return pathScore + methodScore + headers.length
}

export function buildGatewayRules(
  gateways: readonly Gateway[],
  routes: readonly HttpRoute[],
  clusterState: Pick<ClusterState, 'namespaces' | 'grants'>,
): GatewayRules {
  const rules: RoutingRule[] = []
  for (const rule of generateRules(gateways, routes, clusterState)) if (rules.push(rule) === MAX_RULES) break
  rules.sort((a, b) => scoreHost(b.host) - scoreHost(a.host) || scoreMatch(b.match) - scoreMatch(a.match))
  return { ports: gateways.flatMap(({ spec }) => (spec.listeners ?? []).map(({ port }) => port)), rules }
}
