// The Events of type Warning. A large cluster has tens of thousands of other Events, so this reads only what has changed since the last call.
import type { Event } from '../../sim/api/objects.ts'
import type { ClusterView } from './cluster-view.ts'

export const EVENTS = '/registry/events/'

// cache: the warnings of the objects that were last asked about, by etcd's key.
const warnings = new Map<string, Event>()
let known: ClusterView['objects'] | undefined

/** In no particular order. */
export function warningsIn(objects: ClusterView['objects']): readonly Event[] {
  const { set, gone } = objects.changesSince(known)
  for (const key of gone) warnings.delete(key)
  for (const [key, { op, object }] of set) {
    if (!key.startsWith(EVENTS)) continue
    if (op === 'put' && (object as Event).type === 'Warning') warnings.set(key, object as Event)
    else warnings.delete(key)
  }
  known = objects
  return [...warnings.values()]
}
