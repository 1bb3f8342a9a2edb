// GET, PUT and PATCH of <workload>/scale, which reads and writes only the replica count, at the paths that
// the kind declares. Models kubernetes/pkg/registry/apps (ScaleREST) and the autoscaling/v1 Scale.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { asJson, getOwn, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import { CONTENT_JSON_PATCH } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import { asApiObject, asResourceVersion, asUid } from '../../api/objects.ts'
import { applyJsonPatch } from '../../api/patches/json-patch.ts'
import { applyMergePatch } from '../../api/patches/merge-patch.ts'
import { FieldPath, invalid } from '../../api/schema/field-errors.ts'
import type { Status } from '../../api/status.ts'
import { badRequest, internalServerError, invalidObject, notFound, pathNotFound } from '../../api/status.ts'
import { respond } from '../http/responses.ts'
import type { ResourceCall } from '../requests/request.ts'
import { recordPhaseStep, reject, rejectInPhaseStep } from '../requests/request.ts'
import { readObject } from '../storage/storage.ts'
import type { ScalePaths } from '../strategy/kind-definition.ts'
import { buildScale, splitFieldPath, valueAt } from '../strategy/scale-view.ts'
import { unwrapPatchResult } from '../verbs/patch.ts'
import { updateObject } from '../verbs/update.ts'

export function* handleScale(call: ResourceCall): Task<HttpResponse> {
  const { definition, route } = call
  if (definition.scale === undefined) return reject(pathNotFound())
  switch (route.verb) {
    case 'get': {
      const readResult = yield* readObject(call.route.etcdKey)
      if (!readResult.ok) return yield* rejectInPhaseStep(call, 'storage', readResult.status)
      if (readResult.value === null) return reject(notFound(definition, route.name))
      yield* recordPhaseStep(call, 'storage', () => [`read ${call.route.etcdKey}`])
      if (valueAt(readResult.value, definition.scale.specReplicasPath) === undefined)
        return reject(missingReplicasError(definition.scale))
      return respond(buildScale(readResult.value, definition.scale))
    }
    case 'update': {
      const updated = yield* updateReplicas(call, definition.scale, () => call.request.body as Json)
      return respond(buildScale(updated, definition.scale))
    }
    case 'patch': {
      const patched = yield* updateReplicas(call, definition.scale, (current) => patchScale(call, current))
      return respond(buildScale(patched, definition.scale))
    }
    default:
      return reject(pathNotFound())
  }
}

/** Updates the parent object, so that it is validated and its generation is incremented. */
function* updateReplicas(
  call: ResourceCall,
  paths: ScalePaths,
  getDesiredScale: (scale: JsonObject) => Json,
): Task<KubeObject> {
  const parentCall: ResourceCall = { ...call, route: { ...call.route, subresource: '' } }
  return yield* updateObject(parentCall, (current) => {
    const scale = getDesiredScale(asJson(buildScale(current, paths)))
    if (!isJsonObject(scale)) return reject(badRequest('the body of the request is no Scale'))
    const spec = scale.spec ?? {}
    const replicas = isJsonObject(spec) ? (spec.replicas ?? 0) : 0
    // `| 0` changes every number that isn't a 32-bit integer.
    if (typeof replicas !== 'number' || (replicas | 0) !== replicas) {
      const valueDescription = typeof replicas === 'number' ? `number ${replicas}` : typeof replicas
      const message = `Scale in version "v1" cannot be handled as a Scale: json: cannot unmarshal ${valueDescription} into Go struct field ScaleSpec.spec.replicas of type int32`
      return reject(badRequest(message))
    }
    if (replicas < 0) return reject(negativeReplicasError(current.metadata.name, replicas))
    return withReplicas(current, replicas, scale.metadata, paths)
  })
}

function withReplicas(
  current: KubeObject,
  replicas: number,
  scaleMetadata: Json | undefined,
  { specReplicasPath }: ScalePaths,
): KubeObject {
  const meta = isJsonObject(scaleMetadata ?? null) ? (scaleMetadata as JsonObject) : {}
  const { resourceVersion, uid } = meta
  const metadata = {
    ...current.metadata,
    resourceVersion: asResourceVersion(
      typeof resourceVersion === 'string' ? resourceVersion : current.metadata.resourceVersion,
    ),
    uid: typeof uid === 'string' && uid !== '' ? asUid(uid) : current.metadata.uid,
  }
  return {
    ...asApiObject(withValue(asJson(current), splitFieldPath(specReplicasPath), replicas)),
    metadata,
  }
}

function patchScale(call: ResourceCall, current: JsonObject): Json {
  const body = call.request.body as Json
  if (call.request.headers['content-type']?.startsWith(CONTENT_JSON_PATCH) !== true)
    return applyMergePatch(current, body)
  const result = applyJsonPatch(current, body)
  return unwrapPatchResult(result)
}

const negativeReplicasError = (name: string, replicas: number): Status =>
  invalidObject({ group: 'autoscaling', kind: 'Scale' }, name, [
    invalid(FieldPath.root('spec').child('replicas'), replicas, 'must be greater than or equal to 0'),
  ])

const missingReplicasError = ({ specReplicasPath }: ScalePaths): Status =>
  internalServerError(`the spec replicas field "${specReplicasPath}" does not exist`)

function withValue(object: JsonObject, [field = '', ...rest]: readonly string[], value: Json): JsonObject {
  const child = getOwn(object, field) ?? {}
  return {
    ...object,
    [field]: rest.length === 0 ? value : withValue(isJsonObject(child) ? child : {}, rest, value),
  }
}
