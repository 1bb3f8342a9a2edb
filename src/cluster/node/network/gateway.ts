// Routes requests by the HTTPRoute rules that the gateway's controller has written. Query parameter matches,
// request mirroring and certificates are not modeled.

import type { NetworkRequest, NetworkResponse } from '../../../linux/sockets/requests.ts'
import { parseJson } from '../../../simulator/json.ts'
import type { Service } from '../../api/objects.ts'
import type { GatewayRules, RoutingRule } from '../../images/gateway/objects.ts'
import type { Backend } from './ingress.ts'
import { requestHostOf } from './ingress.ts'
import { nginxErrorPage } from './nginx-error-page.ts'

type Filter = RoutingRule['filters'][number]
type PathModifier = NonNullable<Filter['requestRedirect']>['path']

const matchesHost = (pattern: string, host: string): boolean =>
  pattern === '' || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)))

const prefixOf = ({ match }: RoutingRule): string => (match.path?.value ?? '/').replace(/\/+$/, '')

function matchesRule(
  rule: RoutingRule,
  path: string,
  { method = 'GET', headers = {} }: NetworkRequest,
): boolean {
  const { match } = rule
  const matchesPath =
    match.path?.type === 'Exact' ? path === match.path.value : `${path}/`.startsWith(`${prefixOf(rule)}/`)
  const matchesHeaders = (match.headers ?? []).every(
    ({ name, value }) => headers[name.toLowerCase()] === value,
  )
  return matchesPath && matchesHeaders && (match.method ?? method) === method
}

function rewritePath(modifier: PathModifier, requestPath: string, rule: RoutingRule): string {
  if (modifier === undefined) return requestPath
  const [, path = '', query = ''] = /^([^?]*)(.*)$/.exec(requestPath) ?? []
  if (modifier.type === 'ReplaceFullPath') return `${modifier.replaceFullPath ?? '/'}${query}`
  const rest = path.slice(prefixOf(rule).length)
  const rewrittenPath = `${modifier.replacePrefixMatch ?? '/'}${rest}`.replace(/\/{2,}/, '/')
  return `${rewrittenPath || '/'}${query}`
}

/** Multiples of the golden ratio are evenly distributed modulo 1, for any number of requests. */
const GOLDEN_RATIO_STEP = 0.618033988749895

/** Picks a backend deterministically, in proportion to the weights. */
function pickBackend(
  { backends }: RoutingRule,
  requestCount: number,
): RoutingRule['backends'][number] | undefined {
  const totalWeight = backends.reduce((total, { weight = 1 }) => total + weight, 0)
  let position = ((requestCount * GOLDEN_RATIO_STEP) % 1) * totalWeight
  return backends.find(({ weight = 1 }) => {
    position -= weight
    return position < 0
  })
}

/**
 * Returns the backend to forward the request to, or the gateway's direct response.
 * @param rulesJson The contents of the rules file that the controller wrote.
 * @param requestCount Increases with each request.
 */
export function routeThroughGateway(
  rulesJson: string,
  port: number,
  request: NetworkRequest,
  requestCount: number,
  getService: (key: string) => Service | undefined,
): Backend | NetworkResponse {
  try {
    const rules = (parseJson(rulesJson) as Partial<GatewayRules> | undefined) ?? {}
    return routeByRules(rules, port, request, requestCount, getService)
  } catch (error) {
    // The file is malformed, because the user edited it.
    if (error instanceof TypeError) return { kind: 'refused', address: request.host }
    throw error
  }
}

function routeByRules(
  { ports = [], rules = [] }: Partial<GatewayRules>,
  port: number,
  request: NetworkRequest,
  requestCount: number,
  getService: (key: string) => Service | undefined,
): Backend | NetworkResponse {
  const { host: address, path: requestPath = '/' } = request
  if (!ports.includes(port)) return { kind: 'refused', address }
  const host = requestHostOf(request)
  const hostRules = rules.filter((candidate) => candidate.port === port && matchesHost(candidate.host, host))
  const path = requestPath.replace(/[?#].*$/, '')
  // Only the most specific host is considered, even if none of its rules matches the path.
  const rule = hostRules.find(
    (candidate) => candidate.host === hostRules[0]?.host && matchesRule(candidate, path, request),
  )
  if (rule === undefined) return nginxErrorPage(404, 'Not Found', address)
  const redirect = rule.filters.find((filter) => filter.requestRedirect !== undefined)?.requestRedirect
  if (redirect !== undefined) {
    const { scheme = 'http', hostname = host, statusCode = 302, port: redirectPort } = redirect
    const origin = `${scheme}://${hostname}${redirectPort === undefined ? '' : `:${redirectPort}`}`
    const reason = statusCode === 301 ? 'Moved Permanently' : 'Found'
    return nginxErrorPage(statusCode, reason, address, {
      location: origin + rewritePath(redirect.path, requestPath, rule),
    })
  }
  const backend = pickBackend(rule, requestCount)
  const service = backend === undefined ? undefined : getService(`${backend.namespace}/${backend.name}`)
  const servicePort = service?.spec.ports?.find((candidate) => candidate.port === backend?.port)
  if (service === undefined || servicePort === undefined)
    return nginxErrorPage(500, 'Internal Server Error', address)
  return { service, port: servicePort, request: applyFilters(request, host, requestPath, rule) }
}

/** Applies the filters for the path, the host and the headers. */
function applyFilters(
  request: NetworkRequest,
  requestHost: string,
  path: string,
  rule: RoutingRule,
): NetworkRequest {
  const rewrite = rule.filters.find((filter) => filter.urlRewrite !== undefined)?.urlRewrite
  const headers: Record<string, string> = { ...request.headers, host: rewrite?.hostname ?? requestHost }
  for (const { requestHeaderModifier: modifier } of rule.filters) {
    for (const { name, value } of [...(modifier?.set ?? []), ...(modifier?.add ?? [])])
      headers[name.toLowerCase()] = value
    for (const name of modifier?.remove ?? []) delete headers[name.toLowerCase()]
  }
  return { ...request, path: rewritePath(rewrite?.path, path, rule), headers }
}
