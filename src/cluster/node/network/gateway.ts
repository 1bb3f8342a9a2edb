// Routes requests by the HTTPRoute rules that the gateway's controller has written. `api/ignored-fields.ts`
// lists the fields that are not modeled.

import type { NetworkRequest, NetworkResponse } from '../../../linux/sockets/requests.ts'
import { parseJson } from '../../../simulator/json.ts'
import type { GatewayRules, RoutingRule } from '../../api/groups/gateway.ts'
import type { Service } from '../../api/objects.ts'
import type { Backend } from './ingress.ts'
import { requestHostOf } from './ingress.ts'
import { nginxErrorPage } from './nginx-error-page.ts'

type Filter = RoutingRule['filters'][number]
type PathModifier = NonNullable<Filter['requestRedirect']>['path']

interface GatewayEnvironment {
  getService(key: string): Service | undefined
  /** Returns a failure if the client rejects the certificate in this Secret. */
  verifyCertificate(secretKey: string): NetworkResponse | null
}

const matchesHost = (pattern: string, host: string): boolean =>
  pattern === '' || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)))

const prefixOf = ({ match }: RoutingRule): string => (match.path?.value ?? '/').replace(/\/+$/, '')

function matchesRule(
  rule: RoutingRule,
  path: string,
  { method = 'GET', headers = {}, path: target = '' }: NetworkRequest,
): boolean {
  const { match } = rule
  const matchesPath =
    match.path?.type === 'Exact' ? path === match.path.value : `${path}/`.startsWith(`${prefixOf(rule)}/`)
  const matchesHeaders = (match.headers ?? []).every(
    ({ name, value }) => headers[name.toLowerCase()] === value,
  )
  const params = (/\?([^#]*)/.exec(target)?.[1] ?? '').split('&')
  const matchesQuery = (match.queryParams ?? []).every(
    ({ name, value }) => params.find((param) => param.startsWith(`${name}=`)) === `${name}=${value}`,
  )
  return matchesPath && matchesQuery && matchesHeaders && (match.method ?? method) === method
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
  environment: GatewayEnvironment,
): Backend | NetworkResponse {
  try {
    const rules = (parseJson(rulesJson) as Partial<GatewayRules> | undefined) ?? {}
    return routeByRules(rules, port, request, requestCount, environment)
  } catch (error) {
    // The file is malformed, because the user edited it.
    if (error instanceof TypeError) return { kind: 'refused', address: request.host }
    throw error
  }
}

function routeByRules(
  { listeners = [], rules = [] }: Partial<GatewayRules>,
  port: number,
  request: NetworkRequest,
  requestCount: number,
  { getService, verifyCertificate }: GatewayEnvironment,
): Backend | NetworkResponse {
  const { host: address, path: requestPath = '/' } = request
  const host = requestHostOf(request)
  const portListeners = listeners.filter((candidate) => candidate.port === port)
  const listener = portListeners.find((candidate) => matchesHost(candidate.host, host)) ?? portListeners[0]
  if (listener === undefined) return { kind: 'refused', address }
  const isSecure = request.tls !== undefined
  if (listener.secret !== null) {
    const failure = isSecure
      ? verifyCertificate(listener.secret)
      : nginxErrorPage(400, 'Bad Request', address)
    if (failure !== null) return failure
  } else if (isSecure)
    return { kind: 'answered', address, status: 400, headers: {}, body: '', alert: 'not TLS' }
  const hostRules = rules.filter((candidate) => candidate.port === port && matchesHost(candidate.host, host))
  const path = requestPath.replace(/[?#].*$/, '')
  // Only the most specific host is considered, even if none of its rules matches the path.
  const rule = hostRules.find(
    (candidate) => candidate.host === hostRules[0]?.host && matchesRule(candidate, path, request),
  )
  if (rule === undefined) return nginxErrorPage(404, 'Not Found', address)
  const redirect = rule.filters.find((filter) => filter.requestRedirect !== undefined)?.requestRedirect
  if (redirect !== undefined) {
    const {
      scheme = isSecure ? 'https' : 'http',
      hostname = host,
      statusCode = 302,
      port: redirectPort,
    } = redirect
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
    for (const { name, value } of modifier?.set ?? []) headers[name.toLowerCase()] = value
    for (const { name, value } of modifier?.add ?? []) {
      const key = name.toLowerCase()
      headers[key] = Object.hasOwn(headers, key) ? `${headers[key]},${value}` : value
    }
    for (const name of modifier?.remove ?? []) delete headers[name.toLowerCase()]
  }
  return { ...request, path: rewritePath(rewrite?.path, path, rule), headers }
}
