// Validates Secrets. Models kubernetes/pkg/apis/core/validation.

import { decodeBase64 } from '../../../../linux/encodings/base64.ts'
import { getOwn, isJsonObject, parseJson, semanticEqual } from '../../../../simulator/json.ts'
import { isConfigMapKey } from '../../../api/formats/name-formats.ts'
import type { Secret } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, forbidden, invalid, required, tooLong } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { METADATA } from '../../strategy/kind-definition.ts'
import { isBlank, validateImmutableField } from '../../strategy/object-meta.ts'
import { decodedLength, MAX_PAYLOAD_BYTES } from '../shared/payload.ts'

const DATA = FieldPath.root('data')
const IMMUTABLE = FieldPath.root('immutable')
const TYPE = FieldPath.root('type')

/** The data keys that each Secret type requires. */
const REQUIRED_KEYS: Readonly<Record<string, readonly string[]>> = {
  'kubernetes.io/basic-auth': ['username', 'password'],
  'kubernetes.io/dockercfg': ['.dockercfg'],
  'kubernetes.io/dockerconfigjson': ['.dockerconfigjson'],
  'kubernetes.io/tls': ['tls.crt', 'tls.key'],
}

export const secretValidation: Partial<KindValidation<Secret>> = {
  validate: validateSecret,
  validateUpdate: (secret, old) => [
    ...validateImmutableField(secret.type, old.type, TYPE),
    ...validateImmutable(secret, old),
    ...validateSecret(secret),
  ],
}

function validateSecret(secret: Secret): FieldError[] {
  const errors: FieldError[] = []
  const { data = {} } = secret
  let bytes = 0
  for (const key of Object.keys(data)) {
    for (const message of isConfigMapKey(key)) errors.push(invalid(DATA.key(key), key, message))
    bytes += decodedLength(data[key] ?? '')
  }
  if (bytes > MAX_PAYLOAD_BYTES) errors.push(tooLong(DATA, MAX_PAYLOAD_BYTES))
  return [...errors, ...validateType(secret, data)]
}

function validateType({ type = '', metadata }: Secret, data: NonNullable<Secret['data']>): FieldError[] {
  const missingKeys = (getOwn(REQUIRED_KEYS, type) ?? []).filter((key) => !Object.hasOwn(data, key))
  switch (type) {
    case 'kubernetes.io/service-account-token': {
      const accountAnnotation = 'kubernetes.io/service-account.name'
      return isBlank(metadata.annotations?.[accountAnnotation])
        ? [required(METADATA.child('annotations').key(accountAnnotation))]
        : []
    }
    case 'kubernetes.io/basic-auth':
      // Either `username` or `password` is enough.
      return missingKeys.length === 2 ? missingKeys.map((key) => required(DATA.key(key))) : []
    case 'kubernetes.io/ssh-auth':
      return isBlank(data['ssh-privatekey']) ? [required(DATA.key('ssh-privatekey'))] : []
    case 'kubernetes.io/dockercfg':
    case 'kubernetes.io/dockerconfigjson': {
      const key = `.${type.slice(type.indexOf('/') + 1)}`
      if (missingKeys.length > 0) return [required(DATA.key(key))]
      const isJson = isJsonObject(parseJson(decodeBase64(data[key] ?? '') ?? ''))
      return isJson ? [] : [invalid(DATA.key(key), '<secret contents redacted>', 'must be a JSON object')]
    }
    default:
      return missingKeys.map((key) => required(DATA.key(key)))
  }
}

function validateImmutable(secret: Secret, old: Secret): FieldError[] {
  if (old.immutable !== true) return []
  const detail = 'field is immutable when `immutable` is set'
  const errors: FieldError[] = []
  if (secret.immutable !== true) errors.push(forbidden(IMMUTABLE, detail))
  if (!semanticEqual(secret.data, old.data)) errors.push(forbidden(DATA, detail))
  return errors
}
