// Records the manager of each field that a write changes. Models apimachinery/pkg/util/managedfields for all
// writes except server-side apply. Equal field sets are shared between objects.

import { memoize } from '../../../simulator/collections/memoize.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { asJson, isJsonObject } from '../../../simulator/json.ts'
import type { FieldSet } from '../../api/managed-fields/field-set.ts'
import { difference, internFieldSet, isEmpty, NO_FIELDS, union } from '../../api/managed-fields/field-set.ts'
import type { FieldChanges } from '../../api/managed-fields/fields.ts'
import { compareFields, stripUnmanagedFields } from '../../api/managed-fields/fields.ts'
import type {
  ManagedFieldsEntries,
  ManagedFieldsEntry,
  Operation,
} from '../../api/managed-fields/managers.ts'
import { managersOf, NO_MANAGERS } from '../../api/managed-fields/managers.ts'
import type { Shape } from '../../api/managed-fields/shape.ts'
import { getTypeShape } from '../../api/managed-fields/shape.ts'
import type { KubeObject } from '../../api/objects.ts'
import { apiVersionOf } from '../../api/objects.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { shapeOfSchema } from '../custom-schema/custom-shape.ts'
import type { ResourceCall } from '../requests/request.ts'
import { requestTimestamp } from '../requests/request.ts'
import type { KindDefinition } from '../strategy/kind-definition.ts'

/** Returns the kind's `Shape`, which describes how its fields are merged and owned. */
export const shapeOf = ({ schema, typeName, kind }: KindDefinition): Shape =>
  schema === undefined ? getTypeShape(typeName ?? kind) : shapeOfSchema(schema as Schema)

const UNPRINTABLE_CHARACTERS = /\p{C}/gu
const MAX_MANAGER_CHARACTERS = 128

/** Returns the request's `fieldManager` parameter, or the program name from its User-Agent. */
function managerName({ request }: ResourceCall): string {
  const { fieldManager = '' } = request.query
  if (fieldManager !== '') return fieldManager
  return managerFromUserAgent(request.headers['user-agent'] ?? '')
}

// cache: manager names by User-Agent.
const managerFromUserAgent = memoize(64, (userAgent: string): string => {
  const [program = ''] = userAgent.split('/', 1)
  return program.replaceAll(UNPRINTABLE_CHARACTERS, '').slice(0, MAX_MANAGER_CHARACTERS) || 'unknown'
})

export function createManagedFieldsEntry(
  call: ResourceCall,
  operation: Operation,
  fieldsV1: FieldSet,
): ManagedFieldsEntry {
  const { definition, requestedSubresource } = call
  return Object.freeze({
    manager: managerName(call),
    operation,
    apiVersion: apiVersionOf(definition),
    time: requestTimestamp(call),
    fieldsType: 'FieldsV1',
    fieldsV1: internFieldSet(fieldsV1),
    ...(requestedSubresource === '' ? {} : { subresource: requestedSubresource }),
  })
}

/** Reports whether two entries belong to the same manager. Apply entries match across API versions. */
export const isSameManager = (a: ManagedFieldsEntry, b: ManagedFieldsEntry): boolean =>
  a.manager === b.manager &&
  a.operation === b.operation &&
  a.subresource === b.subresource &&
  (a.operation === 'Apply' || a.apiVersion === b.apiVersion)

const EMPTY_OBJECT: JsonObject = Object.freeze({})

/**
 * Returns the fields that a write changes, excluding fields that are never managed. A write to the main
 * resource ignores `status` if the kind has a status subresource.
 */
export function computeFieldChanges(
  call: ResourceCall,
  before: KubeObject | null,
  after: KubeObject,
): FieldChanges {
  const { definition, route } = call
  const ignoresStatus = route.subresource === '' && definition.subresources.includes('status')
  const from = before === null ? EMPTY_OBJECT : asJson(before)
  return compareFields(from, asJson(after), shapeOf(definition), !ignoresStatus)
}

// Events, and Pods from one template, are created by the hundreds per second.
// cache: the managers of the last object created with each field set.
const lastManagersByFieldSet = new WeakMap<FieldSet, ManagedFieldsEntries>()

export function computeManagersOnCreate(call: ResourceCall, object: KubeObject): ManagedFieldsEntries {
  const entry = createManagedFieldsEntry(call, 'Update', computeFieldChanges(call, null, object).changed)
  if (isEmpty(entry.fieldsV1)) return NO_MANAGERS
  const cached = lastManagersByFieldSet.get(entry.fieldsV1)
  if (cached?.[0]?.time === entry.time && isSameManager(cached[0], entry)) return cached
  const managers = Object.freeze([entry])
  lastManagersByFieldSet.set(entry.fieldsV1, managers)
  return managers
}

/**
 * Returns the managers of an object after an update. An object without managers is not tracked until its
 * first server-side apply.
 * @param submitted the `managedFields` in the request, which replace the stored ones if they are valid
 */
export function computeManagersOnUpdate(
  call: ResourceCall,
  current: KubeObject,
  object: KubeObject,
  submitted?: RawManagedFields,
): ManagedFieldsEntries {
  const oldManagers = decodeManagedFields(submitted) ?? managersOf(current)
  if (oldManagers.length === 0) return oldManagers
  const { changed, removed } = computeFieldChanges(call, current, object)
  const affectedFields = union(changed, removed)
  if (isEmpty(affectedFields)) return oldManagers
  // Interning a field set is expensive, so the entry gets its fields only once they are final.
  const updateEntry = createManagedFieldsEntry(call, 'Update', NO_FIELDS)
  const previous = oldManagers.find((entry) => isSameManager(entry, updateEntry))
  const otherManagers = removeManagedFields(
    oldManagers.filter((entry) => entry !== previous),
    affectedFields,
  )
  const fieldsV1 = internFieldSet(union(difference(previous?.fieldsV1 ?? NO_FIELDS, removed), changed))
  if (isEmpty(fieldsV1)) return otherManagers
  // A write that only removes fields keeps the manager's previous timestamp.
  const { time } = isEmpty(changed) ? (previous ?? updateEntry) : updateEntry
  const managers = [...otherManagers, Object.freeze({ ...updateEntry, time, fieldsV1 })]
  return previous === undefined ? capUpdateManagers(managers) : Object.freeze(managers)
}

/** Removes `affectedFields` from every manager, and drops the managers that have no fields left. */
export const removeManagedFields = (
  managers: ManagedFieldsEntries,
  affectedFields: FieldSet,
): ManagedFieldsEntries =>
  Object.freeze(
    managers
      .map((entry) => {
        const fieldsV1 = difference(entry.fieldsV1, affectedFields)
        if (fieldsV1 === entry.fieldsV1) return entry
        return isEmpty(fieldsV1) ? null : Object.freeze({ ...entry, fieldsV1: internFieldSet(fieldsV1) })
      })
      .filter((entry) => entry !== null),
  )

const MAX_UPDATE_MANAGERS = 10
const ANCIENT_CHANGES_MANAGER = 'ancient-changes'

/** Merges the two oldest Update entries if there are more than `MAX_UPDATE_MANAGERS`. */
function capUpdateManagers(managers: ManagedFieldsEntries): ManagedFieldsEntries {
  const updaters = managers.filter(({ operation }) => operation === 'Update')
  if (updaters.length <= MAX_UPDATE_MANAGERS) return Object.freeze(managers)
  const [oldest, secondOldest] = [...updaters].sort((a, b) =>
    a.time < b.time ? -1 : a.time > b.time ? 1 : 0,
  )
  if (oldest === undefined || secondOldest === undefined) return managers
  const { apiVersion, time } = secondOldest
  const fieldsV1 = internFieldSet(union(oldest.fieldsV1, secondOldest.fieldsV1))
  const mergedEntry: ManagedFieldsEntry = {
    manager: ANCIENT_CHANGES_MANAGER,
    operation: 'Update',
    apiVersion,
    time,
    fieldsType: 'FieldsV1',
    fieldsV1,
  }
  return Object.freeze([
    Object.freeze(mergedEntry),
    ...managers.filter((entry) => entry !== oldest && entry !== secondOldest),
  ])
}

type RawManagedFields = KubeObject['metadata']['managedFields']

/**
 * Decodes the `managedFields` in a request. `[]` and `[{}]` clear the managers. Returns undefined if the list
 * is absent or any entry is invalid.
 */
function decodeManagedFields(submitted: RawManagedFields): ManagedFieldsEntries | undefined {
  if (submitted === undefined || submitted === null) return undefined
  const [firstEntry, secondEntry] = submitted
  if (firstEntry === undefined || (secondEntry === undefined && Object.keys(firstEntry).length === 0))
    return NO_MANAGERS
  const entries = submitted.map(
    ({ manager = '', operation, apiVersion = '', time = '', fieldsV1, subresource }) =>
      (operation === 'Apply' || operation === 'Update') && apiVersion !== '' && isFieldSet(fieldsV1)
        ? Object.freeze({
            manager,
            operation,
            apiVersion,
            time,
            fieldsType: 'FieldsV1' as const,
            fieldsV1: internFieldSet(JSON.parse(JSON.stringify(stripUnmanagedFields(fieldsV1))) as FieldSet),
            ...(subresource === undefined || subresource === '' ? {} : { subresource }),
          })
        : null,
  )
  const validEntries = entries.filter((entry) => entry !== null)
  return validEntries.length === entries.length ? Object.freeze(validEntries) : undefined
}

/** A FieldsV1 key is `.` for the node itself, or has a prefix for a field, list key, value or index. */
const FIELD_SET_KEY = /^(?:\.$|[fkvi]:)/
const MAX_FIELD_SET_DEPTH = 100

function isFieldSet(value: unknown, remainingDepth = MAX_FIELD_SET_DEPTH): value is FieldSet {
  if (!isJsonObject(value) || remainingDepth === 0) return false
  return Object.entries(value).every(
    ([key, child]) => FIELD_SET_KEY.test(key) && isFieldSet(child, remainingDepth - 1),
  )
}
