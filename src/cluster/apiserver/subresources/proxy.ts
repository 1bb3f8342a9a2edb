// Proxies requests such as `…/services/web:80/proxy/path` to a Pod or Service. Models ResourceLocation of
// registry/core/service and registry/core/pod. Links in HTML responses aren't rewritten.

import type { NetworkRequest } from '../../../linux/sockets/requests.ts'
import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { Pod, Service } from '../../api/objects.ts'
import type { Status } from '../../api/status.ts'
import { badRequest, notFound } from '../../api/status.ts'
import type { Endpoint } from '../admission-attributes.ts'
import { lookup, requestEndpoint, step } from '../effects.ts'
import { plainFailure } from '../http/failures.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject } from '../requests/request.ts'
import { buildEtcdKey } from '../served-kinds/served-kinds.ts'
import { resolveServiceEndpoint } from '../webhooks/webhook-client.ts'
import { proxySubpathOf } from './proxy-path.ts'

const TIMEOUT_SECONDS = 30
/** Matches `[scheme:]name[:port]`, such as `web`, `web:http` or `https:web:443`. */
const TARGET = /^(?:(https?|):)?([^:]+?)(?::([^:]*))?$/
const NUMBER = /^\d+$/

const unavailable = (message: string): Status => ({
  ...plainFailure(message, 503),
  reason: 'ServiceUnavailable',
})

export function* serveProxy(call: ResourceCall): Task<HttpResponse> {
  const { route, request, served } = call
  const isService = served.id === 'services'
  const [, , name = '', port = ''] = TARGET.exec(route.name) ?? []
  if (name === '')
    return reject(badRequest(`invalid ${isService ? 'service' : 'pod'} request "${route.name}"`))
  const target = yield* lookup(served.id, buildEtcdKey(served, route.namespace, name))
  if (target === null) return reject(notFound(call.definition, name))
  const endpoint = isService
    ? yield* step((state, context) =>
        resolveServiceEndpoint(state, target as Service, NUMBER.test(port) ? Number(port) : port, context),
      )
    : endpointOfPod(target as Pod, port)
  if (typeof endpoint === 'string') return reject(unavailable(endpoint))
  const proxiedRequest: NetworkRequest = {
    host: endpoint.address,
    port: endpoint.port,
    protocol: 'http',
    method: request.method,
    path: buildProxiedPath(call),
    headers: { host: `${endpoint.address}:${endpoint.port}` },
    ...(request.body === undefined ? {} : { body: serializeBody(request.body) }),
    timeoutSeconds: TIMEOUT_SECONDS,
  }
  const response = yield* requestEndpoint(endpoint, proxiedRequest)
  if (response.kind === 'answered')
    return { status: response.status, headers: response.headers, body: response.body }
  const cause = response.kind === 'refused' ? 'connect: connection refused' : 'i/o timeout'
  const hostPort = `${endpoint.address}:${endpoint.port}`
  return reject(unavailable(`error trying to reach service: dial tcp ${hostPort}: ${cause}`))
}

const serializeBody = (body: unknown): string => (typeof body === 'string' ? body : JSON.stringify(body))

function buildProxiedPath({ request: { path, query } }: ResourceCall): string {
  const subpath = proxySubpathOf(path)
  const search = Object.entries(query).map(
    ([name, value]) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`,
  )
  return search.length === 0 ? subpath : `${subpath}?${search.join('&')}`
}

function endpointOfPod({ metadata, spec, status }: Pod, port: string): Endpoint {
  const firstPort = spec.containers.flatMap(({ ports = [] }) => ports)[0]?.containerPort
  const address = status.podIP ?? ''
  if (address === '') return reject(unavailable('address not allowed'))
  if (port !== '' && !NUMBER.test(port))
    return reject(badRequest(`invalid pod request "${metadata.name}:${port}"`))
  return { address, port: port === '' ? (firstPort ?? 80) : Number(port), node: spec.nodeName ?? '' }
}
