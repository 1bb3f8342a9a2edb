// Preemption ends only Pods of lower priority than the Pod that needs the place.
import type { Event, Pod } from '../cluster/api/objects.ts'
import type { Check, CheckRun } from './check.ts'
import { fine } from './check.ts'

/** The number of Pods whose priority is remembered, also after their end, because the scheduler's event comes late. */
const KNOWN = 2_000

function start(): CheckRun {
  const priorities = new Map<string, number>()
  return {
    changed({ key, resource, object }) {
      if (resource === 'pods' && object !== null && !priorities.has(object.metadata.uid)) {
        priorities.set(object.metadata.uid, (object as Pod).spec.priority ?? 0)
        const [oldest = ''] = priorities.keys()
        if (priorities.size > KNOWN) priorities.delete(oldest)
      }
      if (resource !== 'events' || object === null) return fine
      const { reason, message = '', involvedObject } = object as Event
      const [, by = ''] = (reason === 'Preempted' && /^Preempted by pod (\S+)/.exec(message)) || []
      const [victim, other] = [priorities.get(involvedObject.uid ?? ''), priorities.get(by)]
      if (victim === undefined || other === undefined || victim < other) return fine
      return [`${key}: a Pod of priority ${victim} made room for one of priority ${other}`]
    },
  }
}

export const victimsMatterLess: Check = {
  name: 'victims-matter-less',
  title: { en: 'Only lesser Pods make room', 'zh-CN': '只有优先级更低的 Pod 让位' },
  explains: {
    en: 'Where a Pod finds no room, the scheduler may end others for it, but only those of lower priority.',
    'zh-CN': 'Pod 没有位置时，调度器可以为它终止别的 Pod，但只能终止优先级更低的。',
  },
  start,
}
