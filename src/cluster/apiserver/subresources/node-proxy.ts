// GET nodes/<name>/proxy/…: forwards a request to a node's kubelet. Models ConnectMethods of registry/core/node.

import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import { internalServerError, methodNotAllowed, notFound } from '../../api/status.ts'
import { lookup, requestKubelet } from '../effects.ts'
import { KUBELET_PORT } from '../kubelets/kubelet-client.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject } from '../requests/request.ts'
import { proxySubpathOf } from './proxy-path.ts'

export function* proxyToNode({ route, definition, request }: ResourceCall): Task<HttpResponse> {
  const { name, verb } = route
  if (verb !== 'get') return reject(methodNotAllowed())
  if ((yield* lookup(route.kind, route.etcdKey)) === null) return reject(notFound(definition, name))
  const path = proxySubpathOf(request.path)
  const result = yield* requestKubelet(name, { method: 'GET', path, query: request.query, headers: {} })
  if (result.ok) return result.response
  return reject(
    internalServerError(`error trying to reach service: dial tcp ${name}:${KUBELET_PORT}: ${result.error}`),
  )
}
