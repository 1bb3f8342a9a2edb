// Validation of metadata, the same for every kind. Models apimachinery/pkg/api/validation/objectmeta.go.

import { utf8Length } from '../../../linux/encodings/utf8.ts'
import { deepEqual, semanticEqual } from '../../../simulator/json.ts'
import { isDNS1123Label, isQualifiedName } from '../../api/formats/name-formats.ts'
import type { KubeObject, Labels, OwnerReference } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  addInvalid,
  forbidden,
  invalid,
  required,
  tooLong,
  validateNonnegativeField,
} from '../../api/schema/field-errors.ts'
import { validateLabels } from '../../api/selectors/label-selector.ts'
import type { KindDefinition } from './kind-definition.ts'
import { METADATA } from './kind-definition.ts'

const FIELD_IMMUTABLE = 'field is immutable'
const ANNOTATIONS_MAX_BYTES = 256 * 1024
const STANDARD_FINALIZERS: readonly string[] = ['foregroundDeletion', 'kubernetes', 'orphan']

/**
 * These paths are created once, because every validation needs them as arguments although only errors read
 * them.
 */
const GENERATE_NAME = METADATA.child('generateName')
const NAME = METADATA.child('name')
const NAMESPACE = METADATA.child('namespace')
const GENERATION = METADATA.child('generation')
const LABELS = METADATA.child('labels')
const ANNOTATIONS = METADATA.child('annotations')
const OWNER_REFERENCES = METADATA.child('ownerReferences')
const FINALIZERS = METADATA.child('finalizers')

export function validateObjectMeta(
  { metadata }: KubeObject,
  { namespaced, nameRule, allowsUnqualifiedFinalizers }: KindDefinition,
): FieldError[] {
  const errors: FieldError[] = []
  const { generateName, name, namespace } = metadata
  if (!isBlank(generateName)) addInvalid(errors, GENERATE_NAME, generateName, nameRule(generateName, true))
  if (isBlank(name)) errors.push(required(NAME, 'name or generateName is required'))
  else addInvalid(errors, NAME, name, nameRule(name, false))
  if (!namespaced) {
    if (!isBlank(namespace)) errors.push(forbidden(NAMESPACE, 'not allowed on this type'))
  } else if (isBlank(namespace)) errors.push(required(NAMESPACE))
  else addInvalid(errors, NAMESPACE, namespace, isDNS1123Label(namespace))
  const { generation, labels, annotations, ownerReferences, finalizers } = metadata
  if (generation !== undefined) addErrors(errors, validateNonnegativeField(generation, GENERATION))
  if (labels !== undefined) addErrors(errors, validateLabels(labels, LABELS))
  if (annotations !== undefined) addErrors(errors, validateAnnotations(annotations, ANNOTATIONS))
  if (ownerReferences !== undefined)
    addErrors(errors, validateOwnerReferences(ownerReferences, OWNER_REFERENCES))
  if (finalizers !== undefined)
    addErrors(errors, validateFinalizers(finalizers, FINALIZERS, allowsUnqualifiedFinalizers))
  return errors
}

/**
 * Validates the metadata of an update. Most immutable fields have already been restored from `old`, so the
 * checks on them are only a safeguard.
 */
export function validateObjectMetaUpdate(
  object: KubeObject,
  old: KubeObject,
  allowUnqualifiedFinalizers = false,
): FieldError[] {
  const meta = object.metadata
  const oldMeta = old.metadata
  if (meta === oldMeta && !isBlank(meta.resourceVersion)) return []
  const errors: FieldError[] = []
  if (oldMeta.deletionTimestamp !== undefined) {
    const oldFinalizers = oldMeta.finalizers ?? []
    const added = (meta.finalizers ?? []).filter((finalizer) => !oldFinalizers.includes(finalizer)).sort()
    if (added.length > 0) {
      const list = added.map((finalizer) => JSON.stringify(finalizer)).join(', ')
      const detail = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${list}}`
      errors.push(forbidden(FINALIZERS, detail))
    }
  }
  if (isBlank(meta.resourceVersion)) {
    errors.push(
      invalid(METADATA.child('resourceVersion'), meta.resourceVersion, 'must be specified for an update'),
    )
  }
  if ((meta.generation ?? 0) < (oldMeta.generation ?? 0)) {
    errors.push(invalid(GENERATION, meta.generation ?? 0, 'must not be decremented'))
  }
  for (const field of IMMUTABLE_FIELDS) {
    if (meta[field] !== oldMeta[field])
      errors.push(invalid(METADATA.child(field), meta[field], FIELD_IMMUTABLE))
  }
  if (meta.labels !== oldMeta.labels && meta.labels !== undefined) {
    addErrors(errors, validateLabels(meta.labels, LABELS))
  }
  if (meta.annotations !== oldMeta.annotations) {
    addErrors(errors, validateAnnotations(meta.annotations, ANNOTATIONS))
  }
  if (!deepEqual(meta.ownerReferences, oldMeta.ownerReferences)) {
    addErrors(errors, validateOwnerReferences(meta.ownerReferences ?? [], OWNER_REFERENCES))
  }
  if (!deepEqual(meta.finalizers, oldMeta.finalizers)) {
    addErrors(errors, validateFinalizers(meta.finalizers ?? [], FINALIZERS, allowUnqualifiedFinalizers))
  }
  return errors
}

const IMMUTABLE_FIELDS = [
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const

export function validateAnnotations(annotations: Labels | undefined, path: FieldPath): FieldError[] {
  if (annotations === undefined) return []
  const errors: FieldError[] = []
  let bytes = 0
  for (const key of Object.keys(annotations)) {
    addInvalid(errors, path, key, isQualifiedName(key.toLowerCase()))
    bytes += utf8Length(key) + utf8Length(annotations[key] ?? '')
  }
  if (bytes > ANNOTATIONS_MAX_BYTES) errors.push(tooLong(path, ANNOTATIONS_MAX_BYTES))
  return errors
}

const OWNER_FIELDS = ['kind', 'name', 'uid'] as const

/** Like upstream, reports errors at the path of the list instead of the element. */
function validateOwnerReferences(references: readonly OwnerReference[], path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  let controller: string | undefined
  for (const reference of references) {
    if (versionOf(reference.apiVersion) === '')
      errors.push(invalid(path.child('apiVersion'), reference.apiVersion ?? '', 'version must not be empty'))
    for (const field of OWNER_FIELDS) {
      if (isBlank(reference[field]))
        errors.push(invalid(path.child(field), reference[field] ?? '', 'must not be empty'))
    }
    if (reference.kind === 'Event' && (reference.apiVersion === 'v1' || reference.apiVersion === '/v1')) {
      errors.push(invalid(path, reference, `/v1, Kind=${reference.kind} is disallowed from being an owner`))
    }
    if (reference.controller !== true) continue
    const name = `${reference.kind}/${reference.name}`
    if (controller === undefined) controller = name
    else {
      const detail = `Only one reference can have Controller set to true. Found "true" in references for ${controller} and ${name}`
      errors.push(invalid(path, references, detail))
    }
  }
  return errors
}

/** Returns the version part of `apiVersion`, or an empty string if it is malformed. */
function versionOf(apiVersion = ''): string {
  const slash = apiVersion.indexOf('/')
  const hasSecondSlash = apiVersion.includes('/', slash + 1)
  return hasSecondSlash ? '' : apiVersion.slice(slash + 1)
}

export function validateFinalizers(
  finalizers: readonly string[],
  path: FieldPath,
  allowUnqualified = false,
): FieldError[] {
  const errors: FieldError[] = []
  for (const finalizer of finalizers) addInvalid(errors, path, finalizer, isQualifiedName(finalizer))
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')) {
    const detail = 'finalizer orphan and foregroundDeletion cannot be both set'
    errors.push(invalid(path, finalizers, detail))
  }
  return allowUnqualified ? errors : [...errors, ...validateKubeFinalizerNames(finalizers, path)]
}

/**
 * Requires each finalizer to be standard or domain-qualified, a rule that Kubernetes adds to those of
 * apimachinery. Errors are reported at the element's index.
 */
function validateKubeFinalizerNames(finalizers: readonly string[], path: FieldPath): FieldError[] {
  const detail = 'name is neither a standard finalizer name nor is it fully qualified'
  return finalizers.flatMap((finalizer, index) =>
    finalizer.includes('/') || STANDARD_FINALIZERS.includes(finalizer)
      ? []
      : [invalid(path.index(index), finalizer, detail)],
  )
}

export function validateImmutableField(value: unknown, old: unknown, path: FieldPath): FieldError[] {
  return semanticEqual(value, old) ? [] : [invalid(path, value, FIELD_IMMUTABLE)]
}

/** Reports whether a string is undefined or empty. Both correspond to Go's zero value. */
export function isBlank(text: string | undefined): text is undefined | '' {
  return text === undefined || text === ''
}

/**
 * Returns an error for each of these fields that differs from `old`. On create, `old` is undefined and
 * nothing is checked.
 */
export const validateImmutableFields = <T extends object>(
  object: T,
  old: T | undefined,
  fields: readonly (keyof T & string)[],
  path: FieldPath,
): FieldError[] =>
  old === undefined
    ? []
    : fields.flatMap((field) => validateImmutableField(object[field], old[field], path.child(field)))
