// Computes `pod-template-hash` as upstream does: FNV-1a, encoded in the alphabet of generated names. Upstream
// hashes Go's dump of the struct, so a real cluster produces a different value for the same template.

import { deepEqual } from '../../../simulator/json.ts'
import { safeEncode } from '../../api/names.ts'
import type { Labels, PodTemplateSpec } from '../../api/objects.ts'
import { equalAs } from '../../api/schema/typed-equality.ts'

export const HASH_LABEL = 'pod-template-hash'

const FNV_OFFSET = 0x811c9dc5
const FNV_PRIME = 0x01000193

export function templateHash(template: PodTemplateSpec, collisionCount: number | undefined): string {
  let hash = hashValue(template, FNV_OFFSET)
  if (collisionCount !== undefined) hash = hashText(String(collisionCount), hash)
  return safeEncode(String(hash))
}

function hashValue(value: unknown, hash: number): number {
  if (typeof value !== 'object' || value === null) return hashText(`${typeof value}:${String(value)};`, hash)
  // Sort the keys, because patching an object can change their order.
  const keys = Object.keys(value).sort()
  let combined = hashText(Array.isArray(value) ? '[' : '{', hash)
  for (const key of keys) {
    const member = (value as Readonly<Record<string, unknown>>)[key]
    if (member !== undefined) combined = hashValue(member, hashText(`${key}=`, combined))
  }
  return hashText('}', combined)
}

function hashText(text: string, hash: number): number {
  let combined = hash
  for (let i = 0; i < text.length; i++) combined = Math.imul(combined ^ text.charCodeAt(i), FNV_PRIME)
  return combined >>> 0
}

export function equalIgnoringHash(a: PodTemplateSpec, b: PodTemplateSpec): boolean {
  if (!equalAs('PodSpec', a.spec, b.spec, deepEqual)) return false
  const { labels: labelsA, ...restA } = a.metadata ?? {}
  const { labels: labelsB, ...restB } = b.metadata ?? {}
  return deepEqual(restA, restB) && deepEqual(withoutHash(labelsA), withoutHash(labelsB))
}

function withoutHash(labels: Labels | undefined): Labels {
  const { [HASH_LABEL]: _hash, ...rest } = labels ?? {}
  return rest
}
