// Reads API objects for the redaction: which of their values are secrets, and which are names that must stay.

import type { Json, JsonObject } from '../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../simulator/json.ts'
import { getMap, getString } from '../../tools/shared/fields.ts'
import { locateSecrets } from './locate-secrets.ts'
import { isSensitiveName } from './secret-names.ts'
import { decodeText, isSecretUnder } from './secret-values.ts'
import type { SecretValue } from './spans.ts'

/** A custom resource may embed a Secret. A reference to a Secret has the same `kind` but no data. */
export const holdsSecretData = (object: JsonObject): boolean =>
  object.kind === 'Secret' && ('data' in object || 'stringData' in object)

/** In a `{ name, value }` pair, such as an environment variable, the name is a sibling field. */
export const variableNameOf = (parent: JsonObject, key: string): string =>
  key === 'value' && typeof parent.name === 'string' ? parent.name : key

const listData = (secret: JsonObject): SecretValue[] =>
  ['stringData', 'data'].flatMap((field) =>
    Object.entries(getMap(secret, field)).flatMap(([key, value]) => {
      if (typeof value !== 'string') return []
      const decoded = field === 'data' ? decodeText(value.replace(/[\r\n]/g, '')) : undefined
      return [{ key, value: decoded ?? value }]
    }),
  )

/** Lists the data of Secrets, the values of sensitive variables, and the passwords within any string. */
export function listObjectSecrets(value: Json, key = ''): readonly SecretValue[] {
  if (typeof value === 'string') return isSecretUnder(key, value) ? [{ key, value }] : locateSecrets(value)
  if (isJsonArray(value)) return value.flatMap((item) => listObjectSecrets(item))
  if (!isJsonObject(value) || value.kind === 'CustomResourceDefinition') return []
  if (holdsSecretData(value)) return listData(value)
  // A flag and its value are separate items, and a program's arguments may be in either list.
  const words = [value.command, value.args].flatMap((list) => (isJsonArray(list) ? list : []))
  return [
    ...(words.length > 1 ? locateSecrets(JSON.stringify(words)) : []),
    ...Object.entries(value).flatMap(([field, member]) =>
      field === 'managedFields' ? [] : listObjectSecrets(member, variableNameOf(value, field)),
    ),
  ]
}

/** Changing these fields is harmless, because the containers run stubs instead of their real programs. */
const FREE_TEXT_FIELDS = [
  'value',
  'args',
  'command',
  'data',
  'stringData',
  'annotations',
  'httpGet',
  'status',
]

function collectNames(value: Json | undefined, names: Set<string>, isFreeText: boolean): void {
  if (typeof value === 'string' && !isFreeText) names.add(value)
  if (isJsonArray(value)) for (const item of value) collectNames(item, names, isFreeText)
  if (!isJsonObject(value)) return
  for (const [key, member] of Object.entries(value)) {
    names.add(key)
    collectNames(member, names, isFreeText || FREE_TEXT_FIELDS.includes(key) || isSensitiveName(key))
  }
}

/** Returns the strings on which the cluster's behavior depends, such as names, images and keys, one per line. */
export function listNames(objects: readonly JsonObject[]): string {
  const names = new Set<string>()
  for (const object of objects) {
    const isBuiltIn = /^(?:[a-z]+\/|.*\.k8s\.io\/)?v\w+$/.test(getString(object, 'apiVersion'))
    const hasKnownFields = isBuiltIn && object.kind !== 'Secret' && object.kind !== 'CustomResourceDefinition'
    const keys = object.kind === 'Secret' ? listData(object).map(({ key }) => key) : []
    collectNames(hasKnownFields ? object : [object.metadata ?? null, keys], names, false)
  }
  return [...names].join('\n')
}
