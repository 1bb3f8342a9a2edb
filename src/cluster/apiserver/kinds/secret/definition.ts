// Secret. Models kubernetes/pkg/registry/core/secret.

import { encodeBase64 } from '../../../../linux/encodings/base64.ts'
import type { Secret } from '../../../api/objects.ts'
import { SECRETS } from '../../../api/resources.ts'
import { fillDefaults } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { secretValidation } from './validation.ts'

export const secretKind = defineKind(SECRETS, {
  selectableFields: { type: (secret) => secret.type ?? '' },
  columns: [NAME_COLUMN, textColumn('Type'), textColumn('Data'), AGE_COLUMN],
  applyDefaults: (secret) => mergeStringData(fillDefaults(secret, { type: 'Opaque' })),
  ...secretValidation,
  row: (secret, now) => [
    secret.metadata.name,
    secret.type ?? '',
    Object.keys(secret.data ?? {}).length,
    ageOf(secret, now),
  ],
})

/** `stringData` is write-only: it is encoded and merged into `data` before any further processing. */
function mergeStringData(secret: Secret): Secret {
  if (secret.stringData === undefined) return secret
  const { stringData, ...rest } = secret
  const encoded = Object.fromEntries(
    Object.entries(stringData).map(([key, value]) => [key, encodeBase64(value)]),
  )
  return { ...rest, data: { ...secret.data, ...encoded } }
}
