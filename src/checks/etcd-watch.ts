// Checks etcd's watch guarantees: ordered (by revision), unique (no duplicate events), reliable (no missing
// events), atomic (a revision is never split) and resumable (from any revision that is not compacted). It
// also checks that progress notifications are accurate.

import type { EtcdEvent, EtcdWatchCreate, EtcdWatchResponse } from '../cluster/etcd/messages.ts'
import type { Delivery } from '../simulator/delivery.ts'
import { deepEqual } from '../simulator/json.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { Watch } from './watch-checker.ts'
import { WatchChecker } from './watch-checker.ts'

interface EtcdWatch extends Watch {
  /** The revision up to which the client has received all events, or -1 if unknown. */
  lastRevision: number
}

class EtcdWatchChecker extends WatchChecker<EtcdWatch> {
  readonly eventTypes = ['etcd-watch-create', 'etcd-watch', 'etcd-watch-cancel', 'lost', 'process']

  protected onMessage(event: Delivery): ViolationMessages {
    const { from, to } = event
    if (event.type === 'etcd-watch-create') return this.onCreate(event, event.message as EtcdWatchCreate)
    if (event.type === 'etcd-watch') return this.onResponse(event, event.message as EtcdWatchResponse)
    return this.closeWatch(from, to, (event.message as EtcdWatchCreate).id)
  }

  private onCreate({ seq, from, to, deliveredAt }: Delivery, message: EtcdWatchCreate): ViolationMessages {
    const { id, key, end, startRevision } = message
    const prefix = end !== undefined && key.endsWith('/') ? key : null
    return this.openWatch(id, {
      requestSeq: seq,
      client: from,
      server: to,
      opensAt: deliveredAt,
      prefix,
      lastRevision: startRevision - 1,
    })
  }

  private onResponse(event: Delivery, message: EtcdWatchResponse): ViolationMessages {
    const watch = this.findWatch(event, message.id)
    if (watch === undefined) return NO_VIOLATIONS
    if (message.cancelled !== null) {
      this.closeWatch(event.to, event.from, message.id)
      return this.checkCancellation(watch, message)
    }
    if (message.events.length > 0) return this.checkEvents(watch, message.events)
    if (message.revision > watch.lastRevision && watch.lastRevision >= 0)
      return this.checkProgress(watch, message.revision)
    return NO_VIOLATIONS
  }

  private checkCancellation(
    { server: member, prefix, lastRevision }: EtcdWatch,
    { compactRevision }: EtcdWatchResponse,
  ): ViolationMessages {
    if (compactRevision === 0 || lastRevision < 0 || compactRevision > lastRevision + 1) return NO_VIOLATIONS
    return [
      `${member} refuses to resume ${prefix ?? 'a watch'} at revision ${lastRevision + 1}, though only what is before ${compactRevision} is compacted`,
    ]
  }

  private checkProgress(watch: EtcdWatch, revision: number): ViolationMessages {
    const nextChange = watch.prefix === null ? undefined : this.logs.next(watch.prefix, watch.lastRevision)
    watch.lastRevision = revision
    if (nextChange === undefined || nextChange.revision > revision) return NO_VIOLATIONS
    return [
      `${watch.server} says that ${watch.prefix} is delivered up to ${revision}, without ${nextChange.key} of revision ${nextChange.revision}`,
    ]
  }

  private checkEvents(watch: EtcdWatch, events: readonly EtcdEvent[]): ViolationMessages {
    const { server: member, prefix } = watch
    const violations: string[] = []
    const previousRevision = watch.lastRevision
    let lastRevision = previousRevision
    for (const { type, kv } of events) {
      const { key, modRevision } = kv
      if (modRevision <= previousRevision || modRevision < lastRevision)
        violations.push(`${member} sends revision ${modRevision} of ${key} after revision ${lastRevision}`)
      if (modRevision > this.recorded.revision)
        violations.push(`${member} sends revision ${modRevision} of ${key}, which no member has stored`)
      if (prefix !== null && !key.startsWith(prefix))
        violations.push(`${member} sends ${key} to a watch on ${prefix}`)
      const stored = this.recorded.get(key)
      const isLatestPut = type === 'put' && stored?.revision === modRevision
      // The values of older events are compared in `checkGaps`.
      if (isLatestPut && !deepEqual(stored.object, kv.value))
        return [`${member} sends another ${key} than was stored at revision ${modRevision}`]
      lastRevision = Math.max(lastRevision, modRevision)
    }
    watch.lastRevision = lastRevision
    // A watch created without a start revision begins at an unknown revision, so its first response cannot be
    // checked for gaps.
    if (prefix !== null && previousRevision >= 0)
      violations.push(...this.checkGaps(member, prefix, previousRevision, events, lastRevision))
    return violations
  }

  /**
   * Checks that a response contains every change since the previous response and does not split a revision.
   */
  private checkGaps(
    member: string,
    prefix: string,
    previousRevision: number,
    events: readonly EtcdEvent[],
    lastRevision: number,
  ): readonly string[] {
    const expectedChanges = this.logs.between(prefix, previousRevision, lastRevision)
    if (expectedChanges === undefined) return NO_VIOLATIONS
    let eventIndex = 0
    for (const { key, revision, object } of expectedChanges) {
      const matchesChange = ({ kv }: EtcdEvent): boolean => kv.key === key && kv.modRevision === revision
      const next = events[eventIndex]
      const isInOrder = next !== undefined && matchesChange(next)
      if (isInOrder) eventIndex++
      const sentEvent = isInOrder ? next : events.find(matchesChange)
      if (sentEvent === undefined)
        return [`${member} leaves out revision ${revision} of ${key} from a watch on ${prefix}`]
      if ((sentEvent.type === 'put') !== (object !== null))
        return [`${member} sends revision ${revision} of ${key} as a ${sentEvent.type}, which it was not`]
      if (object !== null && !deepEqual(object, sentEvent.kv.value))
        return [`${member} sends another ${key} than was stored at revision ${revision}`]
    }
    return NO_VIOLATIONS
  }
}

export const etcdWatch: Check = {
  name: 'etcd-watch',
  title: { en: 'etcd watches deliver each event once, in order', 'zh-CN': 'etcd watch 有序且不重不漏' },
  description: {
    en: 'etcd’s watches are ordered, unique, reliable, atomic and resumable. The cluster’s caches are built from them, so a lost event would leave them stale.',
    'zh-CN':
      'etcd 的 watch 有序、不重复、不遗漏、不拆分同一修订版本，并可从断点恢复。集群中所有缓存都由它构建，漏掉一个事件，缓存就会长时间出错。',
  },
  start: (recorded) => new EtcdWatchChecker(recorded),
}
