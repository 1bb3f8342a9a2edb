// Fixtures for the kind tests. Builds objects as they are after decoding and defaulting.

import type { Json } from '../../../../simulator/json.ts'
import { LazyCode } from '../../../../simulator/lazy-code.ts'
import type { KubeObject } from '../../../api/objects.ts'
import { asApiObject } from '../../../api/objects.ts'
import { decode } from '../../../api/schema/decode.ts'
import { formatFieldError } from '../../../api/schema/field-errors.ts'
import { VALIDATION_BY_KIND } from '../../../lazy-modules/validation.ts'
import { getValidation, LAZY_VALIDATION } from '../../lazy.ts'
import type { KindDefinition } from '../../strategy/kind-definition.ts'
import { KINDS } from '../index.ts'

export type Tree = { [key: string]: unknown }

const LAZY_CODE = new LazyCode().set(LAZY_VALIDATION, VALIDATION_BY_KIND)

/** Returns the definition of a kind, including its lazily loaded validation. */
export function getKind(name: string): KindDefinition {
  const kind = KINDS.all.find((candidate) => candidate.kind === name)
  if (kind === undefined) throw new Error(`no kind ${name}`)
  return { ...kind, ...getValidation(kind, LAZY_CODE) }
}

/** Builds an object, then decodes and defaults it as the apiserver would. Throws on decoding errors. */
export function decodeAndDefault(kindName: string, fields: Tree, metadata: Tree = {}): KubeObject {
  const kind = getKind(kindName)
  const systemFields = { uid: 'u1', resourceVersion: '', creationTimestamp: '2026-01-01T00:00:00Z' }
  const meta = {
    name: 'web',
    ...(kind.namespaced ? { namespace: 'default' } : {}),
    ...systemFields,
    ...metadata,
  }
  const apiVersion = kind.group === '' ? kind.version : `${kind.group}/${kind.version}`
  const decoded = decode(kindName, { apiVersion, kind: kindName, metadata: meta, ...fields } as Json)
  if ('error' in decoded) throw new Error(decoded.error)
  if (decoded.strictErrors.length > 0) throw new Error(decoded.strictErrors.join())
  return kind.applyDefaults(asApiObject(decoded.object))
}

export function createObject(kindName: string, fields: Tree, metadata: Tree = {}): KubeObject {
  return getKind(kindName).prepareForCreate(decodeAndDefault(kindName, fields, metadata))
}

export function getValidationErrors(kindName: string, fields: Tree): string[] {
  return getKind(kindName).validate(decodeAndDefault(kindName, fields)).map(formatFieldError)
}

export const container = (fields: Tree = {}): Tree => ({ name: 'app', image: 'nginx:1.27', ...fields })
export const podSpec = (fields: Tree = {}): Tree => ({ spec: { containers: [container()], ...fields } })
export const withContainer = (fields: Tree): Tree => ({ spec: { containers: [container(fields)] } })
export const workloadSpec = (fields: Tree = {}, template: Tree = {}): Tree => ({
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [container()], ...template } },
    ...fields,
  },
})
