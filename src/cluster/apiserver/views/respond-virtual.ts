// Serves `get` and `list` for virtual kinds, whose objects are computed instead of stored.

import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import { notFound } from '../../api/status.ts'
import type { ResourceCall } from '../requests/request.ts'
import { reject } from '../requests/request.ts'
import { listResponse, respondObject } from '../verbs/list.ts'

/** @param items all objects of the kind that the request selects */
export function* respondWithVirtualObjects(
  call: ResourceCall,
  items: readonly KubeObject[],
): Task<HttpResponse> {
  const { route, definition } = call
  if (route.verb !== 'get') return yield* listResponse(call, { items, revision: 0, continuation: null })
  const object = items.find(({ metadata }) => metadata.name === route.name)
  if (object === undefined) return reject(notFound(definition, route.name))
  return yield* respondObject(call, object)
}
