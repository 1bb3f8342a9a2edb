// A write to an object, in the form for patterns.
import { parseRegistryKey } from '../../../projections/facts.ts'
import type { StorageEvent } from '../../../projections/newest-writes.ts'
import type { KubeObject } from '../../../sim/api/objects.ts'

export interface Change<T extends KubeObject = KubeObject> {
  readonly event: StorageEvent
  readonly resource: string
  /** `namespace/name`, or `name`. */
  readonly key: string
  /** Null: the object was deleted. */
  readonly object: T | null
  /** Null: the object is new. */
  readonly previous: T | null
}

export function changeOf<T extends KubeObject>(event: StorageEvent): Change<T> {
  const { resource, object: key } = parseRegistryKey(event.key)
  return {
    event,
    resource,
    key,
    object: event.op === 'put' ? (event.object as T) : null,
    previous: (event.previous ?? null) as T | null,
  }
}

interface Condition {
  readonly type: string
  readonly status: string
  readonly reason?: string | undefined
  readonly message?: string | undefined
  readonly lastTransitionTime?: string | null | undefined
}

export const conditionOf = (
  object: { readonly status?: { readonly conditions?: readonly Condition[] | undefined } } | null,
  type: string,
): Condition | undefined => object?.status?.conditions?.find((condition) => condition.type === type)
