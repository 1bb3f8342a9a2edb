// POST pods/<name>/eviction: a deletion that first sets a condition in the Pod's status. Models
// kubernetes/pkg/registry/core/pod/storage/eviction.go; `disruption-budgets.ts` decides if it is allowed.

import { isJsonObject, shallowMerge } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { setCondition } from '../../api/conditions.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import { badRequest } from '../../api/status.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject, requestTimestamp } from '../requests/request.ts'
import type { DeleteOptions } from '../storage/deletion.ts'
import { checkDeletePreconditions, deleteObject } from '../verbs/delete.ts'
import { parseDeleteOptions } from '../verbs/delete-options.ts'
import { updateObject } from '../verbs/update.ts'
import { createdStatusResponse } from './binding.ts'
import { checkAndDecrementBudget } from './disruption-budgets.ts'

export function* evict(call: ResourceCall): Task<HttpResponse> {
  const { request, route } = call
  const body = isJsonObject(request.body) ? request.body : {}
  const { metadata = null, deleteOptions: rawOptions = null } = body
  if (!isJsonObject(metadata) || metadata.name !== route.name)
    return reject(badRequest('name in URL does not match name in Eviction object'))
  const toDeleteCall = (options: unknown): ResourceCall => ({
    ...call,
    request: { ...request, body: options ?? {} },
    route: { ...route, verb: 'delete', subresource: '' },
  })
  const { options, dryRun } = parseDeleteOptions(toDeleteCall(rawOptions))
  yield* checkAndDecrementBudget(call, dryRun)
  if (dryRun) yield* deleteObject(toDeleteCall(rawOptions))
  else {
    const updatedPod = yield* addDisruptionCondition(call, options)
    // That write checked the client's `resourceVersion` precondition and made it stale.
    const preconditions = { ...options.preconditions }
    if (preconditions.resourceVersion !== undefined)
      preconditions.resourceVersion = updatedPod.metadata.resourceVersion
    yield* deleteObject(toDeleteCall({ ...options, preconditions }))
  }
  return createdStatusResponse()
}

/**
 * Sets the DisruptionTarget condition. The preconditions are checked first, because this write changes the
 * Pod's `resourceVersion`.
 */
function* addDisruptionCondition(call: ResourceCall, options: DeleteOptions): Task<KubeObject> {
  const statusCall: ResourceCall = {
    ...call,
    route: { ...call.route, verb: 'update', subresource: 'status' },
  }
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
    lastTransitionTime: requestTimestamp(call),
  }
  return yield* updateObject(statusCall, (current) => {
    const pod = current as Pod
    const rejection = checkDeletePreconditions(call, options, pod)
    if (rejection !== null) reject(rejection)
    return shallowMerge(pod, {
      status: shallowMerge(pod.status, { conditions: setCondition(pod.status.conditions, condition) }),
    })
  })
}
