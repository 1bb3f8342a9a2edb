// The rules for a gateway's server, in the order in which it tries them: the most exact host, then the most exact path. Leaves out paths
// given as regular expressions, like NGINX Gateway Fabric 1.6.

import type { Gateway, GatewayRules, HttpRoute, Listener, Match, ServedRule } from './objects.ts'
import type { Known } from './route-attachment.ts'
import { hostsMeet, mayReach, takenBy } from './route-attachment.ts'

/** More than all examples have together. Each host, match and listener makes a rule of its own. */
const MAX_RULES = 2_000

/** Of two patterns that meet, the one with fewer hosts. */
const narrower = (a: string, b: string): string =>
  a === '' || (a.startsWith('*.') && b !== '' && (!b.startsWith('*.') || b.length > a.length)) ? b : a

/** A rule for each host and match. */
function* rulesAt(
  { port, hostname = '' }: Listener,
  route: HttpRoute,
  grants: Known['grants'],
): Iterable<ServedRule> {
  const { metadata, spec } = route
  const { namespace = 'default' } = metadata
  for (const { matches = [{}], filters = [], backendRefs = [] } of spec.rules ?? []) {
    // A Service that the route may not reach is answered for like one that doesn't exist.
    const backends = backendRefs.map((one) => ({
      namespace,
      ...one,
      ...(mayReach(route, one, grants) ? {} : { name: '' }),
    }))
    for (const match of matches)
      for (const host of spec.hostnames ?? [''])
        if (hostsMeet(hostname, host) && match.path?.type !== 'RegularExpression')
          yield { port, host: narrower(hostname, host), match, filters, backends }
  }
}

function* allRules(
  gateways: readonly Gateway[],
  routes: readonly HttpRoute[],
  { namespaces, grants }: Pick<Known, 'namespaces' | 'grants'>,
): Iterable<ServedRule> {
  for (const gateway of gateways)
    for (const route of routes)
      for (const parent of route.spec.parentRefs ?? [])
        for (const listener of takenBy(gateway, parent, route, namespaces))
          yield* rulesAt(listener, route, grants)
}

const weightOfHost = (host: string): number => (host === '' || host.startsWith('*.') ? host.length : 1_000)

const weightOf = ({ path, method, headers = [] }: Match): number =>
  (path?.type === 'Exact' ? 1e9 : (path?.value ?? '/').length * 1e4) +
  (method === undefined ? 0 : 1e3) +
  headers.length

export function gatewayRules(
  gateways: readonly Gateway[],
  routes: readonly HttpRoute[],
  known: Pick<Known, 'namespaces' | 'grants'>,
): GatewayRules {
  const rules: ServedRule[] = []
  for (const rule of allRules(gateways, routes, known)) if (rules.push(rule) === MAX_RULES) break
  rules.sort((a, b) => weightOfHost(b.host) - weightOfHost(a.host) || weightOf(b.match) - weightOf(a.match))
  return { ports: gateways.flatMap(({ spec }) => (spec.listeners ?? []).map(({ port }) => port)), rules }
}
