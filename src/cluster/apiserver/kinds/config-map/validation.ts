// Validates ConfigMaps. Models kubernetes/pkg/apis/core/validation.

import { utf8Length } from '../../../../linux/encodings/utf8.ts'
import { semanticEqual } from '../../../../simulator/json.ts'
import { isConfigMapKey } from '../../../api/formats/name-formats.ts'
import type { ConfigMap } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, forbidden, invalid, tooLong } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { decodedLength, MAX_PAYLOAD_BYTES } from '../shared/payload.ts'

const DATA = FieldPath.root('data')
const BINARY_DATA = FieldPath.root('binaryData')
const IMMUTABLE = FieldPath.root('immutable')

export const configMapValidation: Partial<KindValidation<ConfigMap>> = {
  validate: validateConfigMap,
  validateUpdate: (configMap, old) => [...validateImmutable(configMap, old), ...validateConfigMap(configMap)],
}

function validateConfigMap(configMap: ConfigMap): FieldError[] {
  const errors: FieldError[] = []
  const { data = {}, binaryData = {} } = configMap
  let bytes = 0
  for (const key of Object.keys(data)) {
    for (const message of isConfigMapKey(key)) errors.push(invalid(DATA.key(key), key, message))
    if (Object.hasOwn(binaryData, key))
      errors.push(invalid(DATA.key(key), key, 'duplicate of key present in binaryData'))
    bytes += utf8Length(data[key] ?? '')
  }
  for (const key of Object.keys(binaryData)) {
    for (const message of isConfigMapKey(key)) errors.push(invalid(BINARY_DATA.key(key), key, message))
    bytes += decodedLength(binaryData[key] ?? '')
  }
  if (bytes > MAX_PAYLOAD_BYTES) errors.push(tooLong(FieldPath.root(''), MAX_PAYLOAD_BYTES))
  return errors
}

function validateImmutable(configMap: ConfigMap, old: ConfigMap): FieldError[] {
  if (old.immutable !== true) return []
  const detail = 'field is immutable when `immutable` is set'
  const errors: FieldError[] = []
  if (configMap.immutable !== true) errors.push(forbidden(IMMUTABLE, detail))
  if (!semanticEqual(configMap.data, old.data)) errors.push(forbidden(DATA, detail))
  if (!semanticEqual(configMap.binaryData, old.binaryData)) errors.push(forbidden(BINARY_DATA, detail))
  return errors
}
