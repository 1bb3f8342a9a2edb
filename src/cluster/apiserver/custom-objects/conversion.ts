// Converts custom objects between CRD versions, either by changing `apiVersion` or by calling a webhook.
// Models apiextensions-apiserver/pkg/apiserver/conversion, without the syntax validation of labels and
// annotations that a webhook changes.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { asJson, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Task } from '../../../simulator/task.ts'
import { getRecordedManagers, setManagers } from '../../api/managed-fields/managers.ts'
import type { KubeObject } from '../../api/objects.ts'
import { asApiObject } from '../../api/objects.ts'
import type { WebhookResponse, WebhookTarget } from '../admission-attributes.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { isFromUnknownProgram, parseWebhookResponse } from '../dynamic-admission/webhook-response.ts'
import { resolveWebhookEndpoint } from '../dynamic-admission/webhooks.ts'
import { callWebhooks, step } from '../effects.ts'
import type { CustomResourceDefinition } from '../kinds/index.ts'
import { conformToSchema } from '../served-kinds/custom-kinds.ts'
import { newUid } from '../storage/object-identity.ts'

type Spec = CustomResourceDefinition['spec']

const REVIEW_KIND = 'ConversionReview'
const TIMEOUT_SECONDS = 30

/**
 * Converts objects to `version` and prunes fields that its schema doesn't have. Returns an error message on
 * failure.
 * @param objects must all have the same source version
 */
export function* convertObjects(
  spec: Spec,
  objects: readonly KubeObject[],
  version: string,
): Task<readonly KubeObject[] | string> {
  const apiVersion = `${spec.group}/${version}`
  const results =
    spec.conversion?.strategy === 'Webhook' ? yield* convertByWebhook(spec, objects, apiVersion) : objects
  if (typeof results === 'string') return results
  const target = spec.versions.find(({ name }) => name === version)
  const schema = (target?.schema?.openAPIV3Schema ?? {}) as Schema
  // Upstream applies the storage version's defaults on read, but applies no defaults after a conversion.
  const applyDefaults = target?.storage === true
  return results.map((object, i) =>
    deepFreeze(
      setManagers(
        conformToSchema({ ...object, apiVersion }, schema, applyDefaults),
        getRecordedManagers(objects[i] ?? object),
      ),
    ),
  )
}

function* convertByWebhook(
  { conversion }: Spec,
  objects: readonly KubeObject[],
  desiredAPIVersion: string,
): Task<readonly KubeObject[] | string> {
  const { clientConfig = {}, conversionReviewVersions = [] } = conversion?.webhook ?? {}
  const call = resolveWebhookEndpoint(clientConfig, TIMEOUT_SECONDS)
  const reviewVersion =
    conversionReviewVersions.find((version) => version === 'v1' || version === 'v1beta1') ?? 'v1'
  const uid = yield* step((_state, context) => newUid(() => context.random()))
  const apiVersion = `apiextensions.k8s.io/${reviewVersion}`
  const body = JSON.stringify({ kind: REVIEW_KIND, apiVersion, request: { uid, desiredAPIVersion, objects } })
  const [webhookResponse = { error: '' }] = yield* callWebhooks([{ call, body }])
  // If the simulator has no model of the webhook's server, assume that the conversion preserves the fields
  // that both versions share.
  if (isFromUnknownProgram(call, webhookResponse, REVIEW_KIND)) return objects

  const errorPrefix = `conversion webhook for ${objects[0]?.apiVersion}, Kind=${objects[0]?.kind}`
  const convertedObjects = parseConversionResponse(
    call,
    webhookResponse,
    reviewVersion === 'v1' ? { apiVersion, uid } : null,
  )
  if (typeof convertedObjects === 'string') return `${errorPrefix} failed: ${convertedObjects}`
  if (convertedObjects.length !== objects.length)
    return `${errorPrefix} returned ${convertedObjects.length} objects, expected ${objects.length}`
  const results: KubeObject[] = []
  for (const [i, original] of objects.entries()) {
    const result = validateConvertedObject(original, convertedObjects[i] ?? null, desiredAPIVersion)
    if (typeof result === 'string') return `${errorPrefix} returned invalid object at index ${i}: ${result}`
    results.push(result)
  }
  return results
}

/**
 * Returns the converted objects or an error message.
 * @param expected null for a v1beta1 review, whose kind and UID upstream doesn't check
 */
function parseConversionResponse(
  { address }: WebhookTarget,
  webhookResponse: WebhookResponse,
  expected: { readonly apiVersion: string; readonly uid: string } | null,
): readonly Json[] | string {
  if ('error' in webhookResponse) return `Post "${address}": ${webhookResponse.error}`
  const review = parseWebhookResponse(webhookResponse)
  if (typeof review === 'string') return review
  const { apiVersion = '', kind = '', response = null } = review
  if (expected !== null && (apiVersion !== expected.apiVersion || kind !== REVIEW_KIND))
    return `expected webhook response of ${expected.apiVersion}, Kind=${REVIEW_KIND}, got ${apiVersion || '/'}, Kind=${kind}`
  if (!isJsonObject(response)) return 'no response provided'
  const { uid = '', result = null, convertedObjects = null } = response
  if (expected !== null && uid !== expected.uid)
    return `expected response.uid="${expected.uid}", got ${JSON.stringify(uid)}`
  const { status = '', message = '' } = isJsonObject(result) ? result : {}
  if (status !== 'Success') return String(message) || `response.result.status was '${status}', not 'Success'`
  return isJsonArray(convertedObjects) ? convertedObjects : []
}

const IMMUTABLE_METADATA = [
  ['name', 'name'],
  ['namespace', 'namespace'],
  ['uid', 'UID'],
] as const

/**
 * Returns the converted object with the metadata of `original`, except for labels and annotations, which a
 * webhook may change. Returns an error message if the object is invalid.
 */
function validateConvertedObject(
  original: KubeObject,
  convertedObject: Json,
  apiVersion: string,
): KubeObject | string {
  const object = isJsonObject(convertedObject) ? convertedObject : {}
  if (object.apiVersion !== apiVersion)
    return `invalid groupVersion (expected ${apiVersion}, received ${object.apiVersion ?? ''})`
  if (object.kind !== original.kind)
    return `invalid kind (expected ${original.kind}, received ${object.kind ?? ''})`
  const returnedMetadata: JsonObject = isJsonObject(object.metadata) ? object.metadata : {}
  for (const [field, label] of IMMUTABLE_METADATA) {
    const [before, after] = [original.metadata[field] ?? '', returnedMetadata[field] ?? '']
    if (before !== after) return `must have the same ${label}: ${before} != ${after}`
  }
  const { labels: _labels, annotations: _annotations, ...preservedMetadata } = original.metadata
  const metadata: Record<string, Json> = { ...asJson(preservedMetadata) }
  for (const field of ['labels', 'annotations']) {
    const stringMap = returnedMetadata[field] ?? null
    if (stringMap === null) continue
    if (!isJsonObject(stringMap) || Object.values(stringMap).some((text) => typeof text !== 'string'))
      return `invalid metadata.${field} in converted object`
    metadata[field] = stringMap
  }
  return asApiObject({ ...object, metadata })
}
