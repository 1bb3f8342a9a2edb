// PATCH with a JSON patch, JSON merge patch or strategic merge patch. The patch is applied to the current
// object, and reapplied after a conflict. Models apiserver/pkg/endpoints/handlers/patch.go. Server-side apply
// is in `apply.ts`.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { asJson, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import {
  CONTENT_APPLY_PATCH,
  CONTENT_JSON_PATCH,
  CONTENT_MERGE_PATCH,
  CONTENT_STRATEGIC_MERGE_PATCH,
} from '../../api/http.ts'
import { withManagedFields } from '../../api/managed-fields/managers.ts'
import type { KubeObject } from '../../api/objects.ts'
import type { PatchResult } from '../../api/patches/json-patch.ts'
import { applyJsonPatch, MAX_JSON_PATCH_OPERATIONS } from '../../api/patches/json-patch.ts'
import { applyMergePatch } from '../../api/patches/merge-patch.ts'
import { formatGoValue } from '../../api/patches/strategic-lists.ts'
import { applyStrategicMergePatch } from '../../api/patches/strategic-merge-patch.ts'
import { describeJsonType } from '../../api/schema/decode.ts'
import { FieldPath, invalid } from '../../api/schema/field-errors.ts'
import type { Status } from '../../api/status.ts'
import { badRequest, invalidObject, requestEntityTooLarge, unsupportedMediaType } from '../../api/status.ts'
import { plainFailure } from '../http/failures.ts'
import { getApiserverModule } from '../lazy.ts'
import { buildWriteResponse, decodeObject } from '../requests/body.ts'
import type { ResourceCall } from '../requests/request.ts'
import { isApply, reject } from '../requests/request.ts'
import type { KindDefinition } from '../strategy/kind-definition.ts'
import type { UpdateFunction } from './update.ts'
import { checkIdentity, updateObject } from './update.ts'

const CONTENT_TYPES: readonly string[] = [
  CONTENT_JSON_PATCH,
  CONTENT_MERGE_PATCH,
  CONTENT_STRATEGIC_MERGE_PATCH,
]
const CUSTOM_RESOURCE_CONTENT_TYPES: readonly string[] = [
  CONTENT_JSON_PATCH,
  CONTENT_MERGE_PATCH,
  CONTENT_APPLY_PATCH,
]

export function* patch(call: ResourceCall): Task<HttpResponse> {
  if (isApply(call)) return yield* (yield* getApiserverModule()).serverSideApply(call)
  return buildWriteResponse(call, yield* updateObject(call, createPatcher(call)))
}

/** Checks the content type, and returns a function that applies the request's patch to an object. */
export function createPatcher(call: ResourceCall): UpdateFunction {
  resolvePatchType(call)
  return (current) => patchObject(call, call.definition, current)
}

function patchObject(call: ResourceCall, definition: KindDefinition, current: KubeObject): KubeObject {
  const target = touchesManagedFields(call.request.body) ? withManagedFields(current) : current
  const result = applyPatch(call, definition, asJson(target as KubeObject))
  if (!isJsonObject(result)) return reject(badRequest('the patch does not result in an object'))
  const buildError = (cause: string): Status => buildDecodeError(call, result, cause)
  const { object } = decodeObject(call, definition, result, buildError, current)
  checkIdentity(call, object)
  return object
}

/** Reports whether the patch refers to `metadata.managedFields`, which is normally hidden from the object. */
function touchesManagedFields(body: unknown): boolean {
  if (Array.isArray(body))
    return body.some(
      (operation: Json) =>
        isJsonObject(operation) && String(operation.path).startsWith(MANAGED_FIELDS_POINTER),
    )
  const metadata = isJsonObject(body) ? (body.metadata ?? null) : null
  return isJsonObject(metadata) && metadata.managedFields !== undefined
}

const MANAGED_FIELDS_POINTER = '/metadata/managedFields'

/**
 * Like upstream, the error quotes a strategic merge patch in Go syntax, and the patched object for other
 * patch types.
 */
function buildDecodeError(call: ResourceCall, result: JsonObject, cause: string): Status {
  const isStrategic = resolvePatchType(call) === CONTENT_STRATEGIC_MERGE_PATCH
  const badValue = isStrategic ? formatGoValue(call.request.body as Json) : JSON.stringify(result)
  return invalidObject({ group: '', kind: '' }, '', [invalid(FieldPath.root('patch'), badValue, cause)])
}

const DECODE_ERROR_PREFIX = 'error decoding patch: '
const GO_MAP_TYPE = 'map[string]interface {}'

const formatUnmarshalError = (body: Json, type: string): string =>
  `json: cannot unmarshal ${describeJsonType(body)} into Go value of type ${type}`

function applyPatch(call: ResourceCall, definition: KindDefinition, target: JsonObject): Json {
  const body = call.request.body as Json
  switch (resolvePatchType(call)) {
    case CONTENT_JSON_PATCH:
      if (!isJsonArray(body))
        return reject(badRequest(DECODE_ERROR_PREFIX + formatUnmarshalError(body, '[]handlers.jsonPatchOp')))
      if (body.length > MAX_JSON_PATCH_OPERATIONS) {
        const limitMessage = `The allowed maximum operations in a JSON patch is ${MAX_JSON_PATCH_OPERATIONS}`
        return reject(requestEntityTooLarge(`${limitMessage}, got ${body.length}`))
      }
      return unwrapPatchResult(applyJsonPatch(target, body))
    case CONTENT_MERGE_PATCH:
      return isJsonObject(body)
        ? applyMergePatch(target, body)
        : reject(badRequest(DECODE_ERROR_PREFIX + formatUnmarshalError(body, GO_MAP_TYPE)))
    default:
      if (!isJsonObject(body)) return reject(badRequest(formatUnmarshalError(body, GO_MAP_TYPE)))
      return unwrapPatchResult(applyStrategicMergePatch(definition.kind, target, body))
  }
}

/**
 * Returns the patched value or rejects the request. Like upstream, it does not reveal why a well-formed patch
 * failed to apply.
 */
export function unwrapPatchResult(result: PatchResult): Json {
  if (!('error' in result)) return result.value
  if (result.code === 400) return reject(badRequest(result.error))
  if (result.code === 413) return reject(requestEntityTooLarge(result.error))
  if (result.code === 500) return reject(plainFailure(result.error))
  const message = 'the server rejected our request due to an error in our request'
  return reject({ ...plainFailure(message, 422), reason: 'Invalid', details: {} })
}

function resolvePatchType(call: ResourceCall): string {
  const header = call.request.headers['content-type'] ?? ''
  // Custom resources do not support strategic merge patch, because their schemas define no patch strategies.
  const supportedTypes = call.definition.schema === undefined ? CONTENT_TYPES : CUSTOM_RESOURCE_CONTENT_TYPES
  if (supportedTypes.includes(header)) return header
  const type = header.split(';')[0]?.trim() ?? ''
  return supportedTypes.includes(type) ? type : reject(unsupportedMediaType(supportedTypes))
}
