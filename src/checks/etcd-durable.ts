// Checks that etcd loses no acknowledged write as long as a quorum of disks survives. At least one member
// must have stored a write before it is acknowledged, and every running member must have all writes once the
// cluster has settled.

import type { EtcdResponse, KeyValue, OpResult } from '../cluster/etcd/messages.ts'
import type { CowMap } from '../simulator/collections/cow-map.ts'
import { deepEqual } from '../simulator/json.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, Processes, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { RecordedStore } from './recorded-store.ts'

const MAX_REPORTED_VIOLATIONS = 3

interface MemberStore {
  /** `live` holds the current value of each key. */
  readonly store: { readonly revision: number; readonly live: CowMap<KeyValue> }
}

/** Returns true if the operation modified the store. */
export const hasWritten = (result: OpResult): boolean =>
  (result.op === 'optimistic-put' && result.succeeded) ||
  (result.op === 'txn' &&
    result.responses.some(
      (response) => response.op === 'put' || (response.op === 'delete' && response.deleted > 0),
    ))

class DurabilityChecker {
  readonly eventTypes = ['etcd-response']
  private maxAcknowledgedRevision = 0
  private readonly recorded: RecordedStore

  constructor(recorded: RecordedStore) {
    this.recorded = recorded
  }

  onEvent(event: TraceEvent): ViolationMessages {
    if (!isMessage(event)) return NO_VIOLATIONS
    const { revision, result } = event.message as EtcdResponse
    if (result === null || !hasWritten(result)) return NO_VIOLATIONS
    this.maxAcknowledgedRevision = Math.max(this.maxAcknowledgedRevision, revision)
    if (revision <= this.recorded.revision) return NO_VIOLATIONS
    return [`${event.from} acknowledged a write at revision ${revision}, which no member has stored`]
  }

  onSettled(processes: Processes): ViolationMessages {
    return processes
      .slots()
      .filter(({ kind, up }) => kind === 'etcd' && up)
      .flatMap(({ id }) => this.checkMember(id, (processes.stateOf(id) as MemberStore).store))
  }

  private checkMember(member: string, { revision, live }: MemberStore['store']): string[] {
    if (revision < this.maxAcknowledgedRevision)
      return [
        `${member} is at revision ${revision}, though revision ${this.maxAcknowledgedRevision} was acknowledged`,
      ]
    if (revision < this.recorded.revision)
      return [
        `${member} is at revision ${revision}, though a member stored revision ${this.recorded.revision}`,
      ]
    const violations: string[] = []
    let recordedKeyCount = 0
    for (const stored of this.recorded.all()) {
      recordedKeyCount++
      const kv = live.get(stored.key)
      const modRevision = kv?.modRevision ?? 0
      if (violations.length >= MAX_REPORTED_VIOLATIONS) break
      if (modRevision !== stored.revision)
        violations.push(
          `${member} has ${stored.key} as of revision ${modRevision}, where ${stored.revision} was stored`,
        )
      else if (!deepEqual(kv?.value, stored.object))
        violations.push(`${member} has another ${stored.key} than was stored at revision ${modRevision}`)
    }
    if (violations.length < MAX_REPORTED_VIOLATIONS && live.size > recordedKeyCount)
      violations.push(`${member} has ${live.size} keys, though only ${recordedKeyCount} are stored`)
    return violations
  }
}

export const etcdDurable: Check = {
  name: 'etcd-durable',
  title: { en: 'No acknowledged write is lost', 'zh-CN': '已确认的写入不丢失' },
  description: {
    en: 'A write that etcd has acknowledged survives crashes as long as a majority of members keep their disks. All cluster state depends on this.',
    'zh-CN':
      '只要多数成员的磁盘完好，即使发生崩溃，etcd 已确认的写入也不会丢失。Kubernetes 的所有状态都以此为基础。',
  },
  start: (recorded) => new DurabilityChecker(recorded),
}
