// A terminating CustomResourceDefinition rejects new objects and remains until its last object is deleted.
// Models the finalizer controller of apiextensions-apiserver, but does the work within the requests that can
// remove an object.

import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import { forbiddenRequest, formatGroupResource, notFound } from '../../api/status.ts'
import { findCrd, findKindOfCrd } from '../custom-objects/custom-routes.ts'
import { step } from '../effects.ts'
import { buildRoute } from '../http/router.ts'
import { parseSelection } from '../http/selection.ts'
import type { CustomResourceDefinition } from '../kinds/custom-resource-definition/definition.ts'
import {
  CRD_CLEANUP_FINALIZER,
  CUSTOM_RESOURCE_DEFINITIONS,
} from '../kinds/custom-resource-definition/definition.ts'
import type { ResourceCall } from '../requests/request.ts'
import { createResourceCall, isApply, reject } from '../requests/request.ts'
import { getServedKind, toEtcdKey } from '../served-kinds/served-kinds.ts'
import { markForDeletion } from '../storage/deletion.ts'
import { guaranteedUpdate } from '../storage/guaranteed-update.ts'
import { deleteCollection, deleteObject } from '../verbs/delete.ts'
import { listConsistent } from '../verbs/list.ts'
import { getCurrentObject } from '../verbs/update.ts'

const isTerminating = (crd: CustomResourceDefinition | null): crd is CustomResourceDefinition =>
  crd?.metadata.deletionTimestamp !== undefined &&
  crd.metadata.finalizers?.includes(CRD_CLEANUP_FINALIZER) === true

/**
 * Deletes a CRD or a collection of CRDs. Marks each as terminating, deletes its objects, and finalizes it if
 * none remain.
 */
export function* deleteDefinitions(call: ResourceCall): Task<HttpResponse> {
  const response = yield* call.route.verb === 'delete' ? deleteObject(call) : deleteCollection(call)
  const crds = (yield* listAll(call)) as readonly CustomResourceDefinition[]
  for (const crd of crds.filter(isTerminating)) {
    const instancesCall = buildInstancesCall(call, crd)
    if (instancesCall !== null) yield* deleteCollection(instancesCall)
    yield* finalizeIfEmpty(call, crd)
  }
  return response
}

/**
 * Wraps a custom resource request. If the CRD is terminating, rejects creates and finalizes the CRD once it
 * has no objects.
 */
export function* withCrdCleanup(
  call: ResourceCall,
  handler: Task<HttpResponse | null>,
): Task<HttpResponse | null> {
  const { verb, name } = call.route
  if (verb === 'get' || verb === 'list' || verb === 'watch') return yield* handler
  const crd = yield* step((state) => findCrd(state, call.definition))
  if (!isTerminating(crd)) return yield* handler
  const createsObject = verb === 'create' || (isApply(call) && (yield* getCurrentObject(call)) === null)
  if (createsObject) {
    const body = call.request.body as { readonly metadata?: { readonly name?: string } } | undefined
    const cause = 'create not allowed while custom resource definition is terminating'
    return reject(forbiddenRequest(call.definition, body?.metadata?.name ?? name, cause))
  }
  const response = yield* handler
  yield* finalizeIfEmpty(call, crd)
  return response
}

/** Builds a deletecollection call for all objects of the CRD. Returns null if the CRD serves no version. */
function buildInstancesCall(call: ResourceCall, crd: CustomResourceDefinition): ResourceCall | null {
  const served = findKindOfCrd(crd)
  if (served === undefined) return null
  const route = buildRoute('deletecollection', { served, namespace: '', name: '', subresource: '' })
  const { body: _options, ...request } = call.request
  return createResourceCall({ ...call, request: { ...request, query: {} } }, route, served)
}

function* listAll(call: ResourceCall): Task<readonly KubeObject[]> {
  const parsed = parseSelection(call.served, '', {})
  return 'failure' in parsed ? reject(parsed.failure) : (yield* listConsistent(call, parsed.selection)).items
}

function* finalizeIfEmpty(call: ResourceCall, crd: CustomResourceDefinition): Task<void> {
  const instancesCall = buildInstancesCall(call, crd)
  if (instancesCall !== null && (yield* listAll(instancesCall)).length > 0) return
  const served = getServedKind(formatGroupResource(CUSTOM_RESOURCE_DEFINITIONS))
  const { name, uid } = crd.metadata
  // If this write fails, the next request to delete the CRD tries again.
  yield* guaranteedUpdate({ served, etcdKey: toEtcdKey(served, name) }, crd, (_state, _context, current) => {
    if (current?.metadata.uid !== uid) return { next: 'fail', status: notFound(served.definition, name) }
    const remainingFinalizers = (current.metadata.finalizers ?? []).filter(
      (finalizer) => finalizer !== CRD_CLEANUP_FINALIZER,
    )
    return remainingFinalizers.length === 0
      ? { next: 'delete' }
      : { next: 'put', object: markForDeletion(current, remainingFinalizers, {}) }
  })
}
