// The metadata that the apiserver assigns to an object: its name, UID and timestamps. Models
// apiserver/pkg/registry/rest (meta.go, create.go).

import type { Mutable } from '../../../simulator/json.ts'
import { asJson, setOwnProperty } from '../../../simulator/json.ts'
import { generateName } from '../../api/names.ts'
import type { KubeObject, ObjectMeta, Uid } from '../../api/objects.ts'
import { asUid } from '../../api/objects.ts'

const UINT32_RANGE = 4_294_967_296
const HEX_CHAR_CODES: readonly number[] = Array.from('0123456789abcdef', (digit) => digit.charCodeAt(0))
// cache: a buffer with the characters of at most one UID. Each call overwrites everything except the dashes.
const uidCharCodes: number[] = Array.from({ length: 36 }, () => '-'.charCodeAt(0))

/**
 * Generates a version 4 UUID from four random numbers. A fifth is drawn and discarded, so that recorded runs
 * replay identically.
 */
export function newUid(random: () => number): Uid {
  let position = 0
  for (let wordIndex = 0; wordIndex < 4; wordIndex++) {
    const word = Math.floor(random() * UINT32_RANGE)
    for (let byte = 0; byte < 4; byte++) {
      const byteIndex = wordIndex * 4 + byte
      const followsDash = byteIndex === 4 || byteIndex === 6 || byteIndex === 8 || byteIndex === 10
      if (followsDash) position++
      const bits = word >>> (byte * 8)
      // Each byte is written low nibble first. The first digit of byte 6 encodes the UUID version, and that
      // of byte 8 the variant.
      let firstDigit = bits & 15
      if (byteIndex === 6) firstDigit = 4
      else if (byteIndex === 8) firstDigit = 8 + (bits & 3)
      uidCharCodes[position++] = HEX_CHAR_CODES[firstDigit] ?? 0
      uidCharCodes[position++] = HEX_CHAR_CODES[(bits >>> 4) & 15] ?? 0
    }
  }
  random()
  return asUid(String.fromCharCode(...uidCharCodes))
}

/** Returns the object's name, or generates one from `generateName` if the name is empty. */
export function resolveObjectName(object: KubeObject, random: () => number): string {
  const { name, generateName: base = '' } = object.metadata
  if (name !== '' || base === '') return name
  return generateName(base, (upperBound) => Math.floor(random() * upperBound))
}

/** Reports whether a metadata field is set by the server instead of being copied from the request. */
const isSystemField = (field: string): boolean =>
  field === 'deletionTimestamp' || field === 'deletionGracePeriodSeconds' || field === 'managedFields'

/** Copies the metadata, omitting the system fields and one or two others. */
function copyWithoutSystemFields(
  meta: ObjectMeta,
  omittedField: keyof ObjectMeta,
  secondOmittedField?: keyof ObjectMeta,
): Mutable<ObjectMeta> {
  const copy: Record<string, unknown> = {}
  const fields = asJson(meta)
  for (const field in fields)
    if (field !== omittedField && field !== secondOmittedField && !isSystemField(field))
      setOwnProperty(copy, field, fields[field])
  // The cast is safe, because the copy keeps every field that an ObjectMeta needs before it is stored.
  return copy as Mutable<ObjectMeta>
}

/** The identity of a new object. The namespace is empty for cluster-scoped objects. */
interface NewIdentity {
  readonly namespace: string
  readonly name: string
  readonly uid: Uid
  readonly creationTimestamp: string
}

/**
 * Builds the metadata of a new object, dropping the fields that clients cannot set. `resourceVersion` is
 * omitted until the object is stored, except that a dry run returns it empty.
 */
export function buildMetaForCreate(meta: ObjectMeta, identity: NewIdentity, dryRun: boolean): ObjectMeta {
  const { namespace, name, uid, creationTimestamp } = identity
  const result = dryRun
    ? copyWithoutSystemFields(meta, 'namespace')
    : copyWithoutSystemFields(meta, 'namespace', 'resourceVersion')
  result.name = name
  if (namespace !== '') result.namespace = namespace
  result.uid = uid
  result.creationTimestamp = creationTimestamp
  return result
}

/**
 * Builds the metadata of an updated object. The identity, deletion fields and `resourceVersion` are taken
 * from `old`.
 */
export function buildMetaForUpdate(meta: ObjectMeta, old: ObjectMeta, dryRun: boolean): ObjectMeta {
  // A dry run returns the object exactly as built here, including its key order, so it skips this shortcut.
  if (!dryRun && meta === old && canReuseMeta(old)) return old
  const result = copyWithoutSystemFields(meta, 'generateName')
  if (old.generateName !== undefined) result.generateName = old.generateName
  if (old.namespace !== undefined) result.namespace = old.namespace
  result.uid = old.uid
  result.creationTimestamp = old.creationTimestamp
  if (old.generation !== undefined) result.generation = old.generation
  if (old.deletionTimestamp !== undefined) result.deletionTimestamp = old.deletionTimestamp
  if (old.deletionGracePeriodSeconds !== undefined)
    result.deletionGracePeriodSeconds = old.deletionGracePeriodSeconds
  result.resourceVersion = old.resourceVersion
  // A patch that removes the last entry leaves an empty list, which is equivalent to an unset field.
  if (result.finalizers?.length === 0) delete result.finalizers
  if (result.ownerReferences?.length === 0) delete result.ownerReferences
  return result
}

/**
 * Reports whether rebuilding this metadata for an update would leave it unchanged, including its key order.
 */
function canReuseMeta(meta: ObjectMeta): boolean {
  if (meta.deletionTimestamp !== undefined) return false
  if (meta.generateName === undefined) return true
  // `buildMetaForUpdate` moves `generateName` to the end.
  let lastField = ''
  for (const field in meta) if (field !== 'resourceVersion') lastField = field
  return lastField === 'generateName'
}
