// Checks that every preemption victim has a lower priority than the preemptor.
import type { Event, Pod } from '../cluster/api/objects.ts'
import type { Check, CheckRun } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'

/**
 * The number of Pod priorities to track. Deleted Pods are retained, because the scheduler's Preempted event
 * can arrive after the deletion.
 */
const MAX_TRACKED_PODS = 2_000

function start(): CheckRun {
  const priorities = new Map<string, number>()
  return {
    onChange({ key, resource, object }) {
      if (resource === 'pods' && object !== null && !priorities.has(object.metadata.uid)) {
        priorities.set(object.metadata.uid, (object as Pod).spec.priority ?? 0)
        const [oldest = ''] = priorities.keys()
        if (priorities.size > MAX_TRACKED_PODS) priorities.delete(oldest)
      }
      if (resource !== 'events' || object === null) return NO_VIOLATIONS
      const { reason, message = '', involvedObject } = object as Event
      const match = reason === 'Preempted' ? /^Preempted by pod (\S+)/.exec(message) : null
      const preemptorUid = match?.[1] ?? ''
      const victimPriority = priorities.get(involvedObject.uid ?? '')
      const preemptorPriority = priorities.get(preemptorUid)
      if (
        victimPriority === undefined ||
        preemptorPriority === undefined ||
        victimPriority < preemptorPriority
      )
        return NO_VIOLATIONS
      return [
        `${key}: a Pod of priority ${victimPriority} was preempted by one of priority ${preemptorPriority}`,
      ]
    },
  }
}

export const victimsHaveLowerPriority: Check = {
  name: 'victims-matter-less',
  title: { en: 'Only lower-priority Pods are preempted', 'zh-CN': '只抢占优先级更低的 Pod' },
  description: {
    en: 'If a Pod fits on no node, the scheduler may preempt other Pods, but only those with a lower priority.',
    'zh-CN': 'Pod 无法调度时，调度器可以抢占其他 Pod，但只限优先级更低的。',
  },
  start,
}
