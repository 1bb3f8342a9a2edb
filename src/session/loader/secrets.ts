// Redacts Secret values before they reach the simulation, so that they never appear in a session's history. A
// Secret keeps its keys and type, and remains valid. The other objects lose their passwords, and their copies of
// the values.

import { decodeBase64, decodeBytes, encodeBase64 } from '../../linux/encodings/base64.ts'
import type { Json, JsonObject } from '../../simulator/json.ts'
import { getNested, isJsonArray, isJsonObject } from '../../simulator/json.ts'
import { LAST_APPLIED } from '../../tools/kubectl/commands/last-applied.ts'
import { getMap, nameOf } from '../../tools/shared/fields.ts'
import { holdsSecretData, variableNameOf } from '../secrets/object-secrets.ts'
import { placeholderFor, SECRET_PLACEHOLDER } from '../secrets/placeholders.ts'
import { Redactor } from '../secrets/redactor.ts'
import { isSecretUnder } from '../secrets/secret-values.ts'
import { locateField } from './documents.ts'
import type { LoadedObject } from './loaded-object.ts'
import { groupOf, keyOf, kindOf, subjectOf } from './loaded-object.ts'
import type { LoaderNotes } from './notes.ts'
import { notAString, notBase64 } from './texts.ts'

const mapFields = (
  object: JsonObject,
  transform: (value: Json, key: string) => Json | undefined,
): JsonObject =>
  Object.fromEntries(
    Object.entries(object).flatMap(([key, value]) => {
      const newValue = transform(value, key)
      return newValue === undefined ? [] : [[key, newValue]]
    }),
  )

/**
 * Annotations are redacted because some tools copy the entire Secret into them. These are exempt because the
 * cluster or the loader uses them.
 */
const SAFE_ANNOTATION = /^(?:kubernetes\.io\/service-account\.|helm\.sh\/hook)/
const SAFE_FIELDS = ['apiVersion', 'kind', 'type', 'immutable']
const SAFE_METADATA = ['name', 'generateName', 'namespace', 'labels']

/**
 * Also redacts misspelled or misplaced fields, which may contain values. Their names are preserved so that
 * the apiserver still rejects them.
 */
function redactSecret(secret: JsonObject): JsonObject {
  const metadata = mapFields(getMap(secret, 'metadata'), (value, field) => {
    if (SAFE_METADATA.includes(field)) return value
    if (field === 'annotations')
      return mapFields(getMap(value), (annotation, key) =>
        SAFE_ANNOTATION.test(key) ? annotation : SECRET_PLACEHOLDER,
      )
    return /data/i.test(field) ? SECRET_PLACEHOLDER : undefined
  })
  return mapFields(secret, (value, field) => {
    if (SAFE_FIELDS.includes(field) || value === null) return value
    if (field === 'metadata') return metadata
    if (!isJsonObject(value)) return SECRET_PLACEHOLDER
    return mapFields(value, (_value, key) =>
      field === 'data' ? encodeBase64(placeholderFor(key)) : placeholderFor(key),
    )
  })
}

const isSecret = (object: JsonObject): boolean => kindOf(object) === 'Secret' && groupOf(object) === ''

export const redactIfSecret = (object: JsonObject): JsonObject =>
  isSecret(object) ? redactSecret(object) : object

/** Go's base64 decoder ignores line breaks. */
const stripNewlines = (encoded: string): string => encoded.replace(/[\r\n]/g, '')

/** Reports invalid values, which the apiserver can no longer detect after redaction. */
function validateSecretValues({ object, origin }: LoadedObject, notes: LoaderNotes): void {
  for (const field of ['data', 'stringData'])
    for (const [key, value] of Object.entries(getMap(object, field))) {
      if (value === null) continue
      const isEncoded = field === 'data'
      if (typeof value === 'string' && (!isEncoded || decodeBytes(stripNewlines(value)) !== undefined))
        continue
      const message = isEncoded ? notBase64(key) : notAString(`${field}.${key}`)
      notes.addError(locateField(origin, [field, key]), subjectOf(object), message)
    }
}

/** Charts often annotate Pods with the checksum of a Secret, from which a weak password could be guessed. */
const isChecksum = (key: string, value: Json): boolean =>
  /secret/i.test(key) && typeof value === 'string' && /^[\da-f]{64}$/.test(value)

function redactOccurrences(value: Json, redactor: Redactor): Json {
  if (typeof value === 'string') return redactor.redact(value)
  if (isJsonArray(value)) return value.map((item) => redactOccurrences(item, redactor))
  if (!isJsonObject(value)) return value
  if (holdsSecretData(value)) return redactSecret(value)
  return mapFields(value, (member, key) => {
    if (key === LAST_APPLIED) return undefined
    const isPassword = typeof member === 'string' && isSecretUnder(variableNameOf(value, key), member)
    return isPassword || isChecksum(key, member) ? SECRET_PLACEHOLDER : redactOccurrences(member, redactor)
  })
}

/**
 * @param otherRelease the objects of another release in the same session, whose Secret values are also
 * redacted
 */
export function redactSecrets(
  loadedObjects: readonly LoadedObject[],
  notes: LoaderNotes,
  otherRelease: readonly LoadedObject[] = [],
): readonly LoadedObject[] {
  const objects = [...loadedObjects, ...otherRelease].map(({ object }) => object)
  const redactor = new Redactor({ objects: [...notes.originalSecrets, ...objects] })
  return loadedObjects.map((entry) => {
    const { object } = entry
    if (kindOf(object) === 'CustomResourceDefinition') return entry
    if (!isSecret(object)) return { ...entry, object: getMap(redactOccurrences(object, redactor)) }
    validateSecretValues(entry, notes)
    notes.addAssumption('secret-values', nameOf(object))
    return { ...entry, object: redactSecret(object) }
  })
}

/** Returns a different placeholder that is still valid. A trailing space is safe even in JSON. */
function varyPlaceholder(value: string): string {
  if (value.includes(SECRET_PLACEHOLDER))
    return value.replaceAll(SECRET_PLACEHOLDER, `${SECRET_PLACEHOLDER}-2`)
  const decoded = decodeBase64(value)
  return decoded === undefined ? `${value} ` : encodeBase64(`${decoded} `)
}

function markChangedValues(redacted: Json, before: unknown, after: unknown): Json {
  const markChild = (member: Json, key: string | number): Json =>
    markChangedValues(member, getNested(before, key), getNested(after, key))
  if (isJsonArray(redacted)) return redacted.map(markChild)
  if (isJsonObject(redacted)) return mapFields(redacted, markChild)
  const wasRedacted = typeof redacted === 'string' && redacted !== after
  const hasChanged = before !== undefined && before !== after
  return wasRedacted && hasChanged ? varyPlaceholder(redacted) : redacted
}

/**
 * Like `redactSecrets`, but a value that changed since the running release gets a different placeholder, so
 * that the change still triggers a rollout.
 */
export function redactNextReleaseSecrets(
  next: readonly LoadedObject[],
  notes: LoaderNotes,
  running: readonly LoadedObject[],
): readonly LoadedObject[] {
  const runningByKey = new Map(running.map(({ object }) => [keyOf(object), object]))
  return redactSecrets(next, notes, running).map((entry, index) => ({
    ...entry,
    object: getMap(
      markChangedValues(entry.object, runningByKey.get(keyOf(entry.object)), next[index]?.object),
    ),
  }))
}
