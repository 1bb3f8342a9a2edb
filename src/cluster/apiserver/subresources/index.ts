// Dispatches subresource requests to their handlers. `status` uses the regular get, update and patch
// handlers.

import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { Namespace } from '../../api/objects.ts'
import { isCoreKind } from '../../api/objects.ts'
import { methodNotAllowed, pathNotFound } from '../../api/status.ts'
import { respond } from '../http/responses.ts'
import { getApiserverModule } from '../lazy.ts'
import { decodeObject } from '../requests/body.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject } from '../requests/request.ts'
import { get } from '../verbs/list.ts'
import { patch } from '../verbs/patch.ts'
import { update, updateObject } from '../verbs/update.ts'
import { handleApproval } from './approval.ts'
import { handleBinding } from './binding.ts'
import { withEphemeralContainers } from './ephemeral-containers.ts'
import { evict } from './eviction.ts'
import { locatePortForward, openStream, readLog } from './log.ts'
import { proxyToNode } from './node-proxy.ts'
import { handlePodSubresource } from './pod-subresource.ts'
import { handleScale } from './scale.ts'
import { createToken } from './token.ts'

/** Returns the response, or null if the handler streams it to the client. */
export function* serveSubresource(call: ResourceCall): Task<HttpResponse | null> {
  const { definition, route } = call
  const { subresource, verb } = route
  if (!isServed(call)) return reject(pathNotFound())
  switch (subresource) {
    case 'status':
      if (verb === 'get') return yield* get(call)
      if (verb === 'update') return yield* update(call)
      return verb === 'patch' ? yield* patch(call) : reject(methodNotAllowed())
    case 'scale':
      return yield* handleScale(call)
    case 'approval':
      return yield* handleApproval(call)
    case 'ephemeralcontainers':
      return yield* handlePodSubresource(call, withEphemeralContainers)
    case 'resize':
      return yield* handlePodSubresource(call, (yield* getApiserverModule()).withNewResources)
    case 'binding':
      return verb === 'create' ? yield* handleBinding(call) : reject(methodNotAllowed())
    case 'log':
      return yield* readLog(call)
    case 'exec':
    case 'attach':
      return yield* openStream(call)
    case 'portforward':
      return yield* locatePortForward(call)
    case 'eviction':
      return verb === 'create' ? yield* evict(call) : reject(methodNotAllowed())
    case 'proxy':
      if (isCoreKind(definition, 'Node')) return yield* proxyToNode(call)
      return yield* (yield* getApiserverModule()).serveProxy(call)
    case 'finalize':
      return verb === 'update' ? yield* finalize(call) : reject(methodNotAllowed())
    case 'token':
      return verb === 'create' ? yield* createToken(call) : reject(methodNotAllowed())
    default:
      return reject({
        ...pathNotFound(),
        message: `${definition.resource}/${subresource} is served by the node, not here`,
      })
  }
}

function isServed({ definition, route }: ResourceCall): boolean {
  const { subresource } = route
  if (subresource === 'token') return isCoreKind(definition, 'ServiceAccount')
  const subresources: readonly string[] = definition.subresources
  return subresources.includes(subresource)
}

/** PUT namespaces/<name>/finalize: the only way to change the finalizers of a Namespace's spec. */
function* finalize(call: ResourceCall): Task<HttpResponse> {
  const { object } = decodeObject(call, call.definition, call.request.body)
  const finalizers = (object as Namespace).spec.finalizers ?? []
  const updated = yield* updateObject(call, (current) => {
    const namespace = current as Namespace
    const { resourceVersion } = object.metadata
    return {
      ...namespace,
      metadata: { ...namespace.metadata, resourceVersion },
      spec: finalizers.length === 0 ? {} : { finalizers },
    } as Namespace
  })
  return respond(updated)
}
