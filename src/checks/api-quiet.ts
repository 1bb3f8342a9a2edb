// Checks for hot loops. In a settled cluster, no client may repeat a request, and no controller may reconcile
// an object, more often than the per-minute limits allow.
import type { RequestMessage } from '../cluster/api/messages.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, Processes, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'

const MINUTE_MICROS = 60_000_000
/**
 * Allows for a Lease, which is renewed every 2 s, and for the few status updates that a crashing container
 * causes.
 */
const MAX_REQUESTS_PER_MINUTE = 36
const MAX_RECONCILES_PER_MINUTE = 60

class HotLoopChecker {
  readonly eventTypes = ['request', 'reconcile']
  private minute = 0
  private currentCounts = new Map<string, number>()
  private previousCounts = new Map<string, number>()

  onEvent(event: TraceEvent): ViolationMessages {
    if (isMessage(event)) {
      const { method, path } = (event.message as RequestMessage).request
      this.count(event.at, `${event.from} asks ${method} ${path}`)
    } else if (event.type === 'reconcile' && event.step === 'start')
      this.count(event.at, `${event.controller} reconciles ${event.key}`)
    return NO_VIOLATIONS
  }

  private count(at: number, activity: string): void {
    this.advanceWindow(at)
    this.currentCounts.set(activity, (this.currentCounts.get(activity) ?? 0) + 1)
  }

  private advanceWindow(at: number): void {
    const minute = Math.floor(at / MINUTE_MICROS)
    if (minute === this.minute) return
    this.previousCounts = minute === this.minute + 1 ? this.currentCounts : new Map()
    this.currentCounts = new Map()
    this.minute = minute
  }

  onSettled({ now }: Processes): ViolationMessages {
    this.advanceWindow(now)
    const violations: string[] = []
    for (const [activity, count] of this.previousCounts)
      if (count > (activity.includes(' reconciles ') ? MAX_RECONCILES_PER_MINUTE : MAX_REQUESTS_PER_MINUTE))
        violations.push(`${activity} ${count} times in a minute in which nothing was left to do`)
    return violations
  }
}

export const apiQuiet: Check = {
  name: 'api-quiet',
  title: { en: 'No hot loops', 'zh-CN': '没有空转循环' },
  description: {
    en: 'Once the cluster has settled, no component keeps requesting or reconciling the same object.',
    'zh-CN': '集群稳定后，组件不会反复请求或调谐同一个对象。',
  },
  requiresSettledCluster: true,
  start: () => new HotLoopChecker(),
}
