// Checks that no update is lost: each stored change builds on the previous one, and an acknowledged write
// replaced the resourceVersion that it specified.
import type { RequestMessage, ResponseMessage } from '../cluster/api/messages.ts'
import type { KubeObject } from '../cluster/api/objects.ts'
import type { Delivery } from '../simulator/delivery.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { RecordedStore, StoreChange } from './recorded-store.ts'

/** The number of writes retained per object. Responses for older writes can't be checked. */
const MAX_WRITES_PER_OBJECT = 8

interface StoredWrite {
  readonly revision: number
  /** The revision of the previous write, or 0 if the object didn't exist. */
  readonly previousRevision: number
}

interface PendingRequest {
  readonly client: string
  readonly server: string
  readonly path: string
  /** The resourceVersion that the client expects, or 0 for an unconditional write. */
  readonly version: number
}

class LostUpdateChecker {
  readonly eventTypes = ['request', 'response', 'process']
  private readonly pendingRequests = new Map<string, PendingRequest>()
  private readonly writesByUid = new Map<string, readonly StoredWrite[]>()
  private readonly recorded: RecordedStore

  constructor(recorded: RecordedStore) {
    this.recorded = recorded
  }

  onChange({ event, key, object, previous, revision }: StoreChange): ViolationMessages {
    if (object === null) this.writesByUid.delete(previous?.object.metadata.uid ?? '')
    else {
      const { uid } = object.metadata
      const writes = this.writesByUid.get(uid) ?? []
      this.writesByUid.set(uid, [
        ...writes.slice(1 - MAX_WRITES_PER_OBJECT),
        { revision, previousRevision: previous?.revision ?? 0 },
      ])
    }
    if (event.previous === (previous?.object ?? null)) return NO_VIOLATIONS
    return [`the change of ${key} at revision ${revision} was made on another object than was stored there`]
  }

  onEvent(event: TraceEvent): ViolationMessages {
    if (!isMessage(event)) {
      if (event.type === 'process' && event.step === 'down') this.dropPendingRequests(event.target)
      return NO_VIOLATIONS
    }
    if (event.type !== 'request') return this.checkResponse(event, event.message as ResponseMessage)
    this.recordRequest(event, event.message as RequestMessage)
    return NO_VIOLATIONS
  }

  private recordRequest({ from, to }: Delivery, { id, request }: RequestMessage): void {
    const { method, query, body, path } = request
    if ((method !== 'PUT' && method !== 'POST') || query.dryRun !== undefined) return
    const metadata = (body as Partial<KubeObject> | undefined)?.metadata
    const version = method === 'PUT' ? Number(metadata?.resourceVersion ?? 0) : 0
    this.pendingRequests.set(`${from} ${to} ${id}`, { client: from, server: to, path, version })
  }

  private checkResponse({ from, to }: Delivery, { id, response }: ResponseMessage): ViolationMessages {
    const requestKey = `${to} ${from} ${id}`
    const pendingRequest = this.pendingRequests.get(requestKey)
    if (pendingRequest === undefined) return NO_VIOLATIONS
    this.pendingRequests.delete(requestKey)
    if (response.status !== 200 && response.status !== 201) return NO_VIOLATIONS
    const metadata = (response.body as Partial<KubeObject> | null)?.metadata
    if (metadata?.uid === undefined || metadata.resourceVersion === undefined) return NO_VIOLATIONS
    return this.checkAcknowledgedWrite(pendingRequest, metadata.uid, Number(metadata.resourceVersion))
  }

  private checkAcknowledgedWrite(
    { path, version }: PendingRequest,
    uid: string,
    revision: number,
  ): ViolationMessages {
    if (revision > this.recorded.revision)
      return [`${path} was acknowledged with resourceVersion ${revision}, which nothing was stored at`]
    const writes = this.writesByUid.get(uid)
    const write = writes?.find((storedWrite) => storedWrite.revision === revision)
    if (writes === undefined || version === 0 || revision === version) return NO_VIOLATIONS
    // A write that is older than the retained history can't be checked.
    if (write === undefined) {
      const isOld = revision < (writes[0]?.revision ?? 0)
      return isOld
        ? NO_VIOLATIONS
        : [`${path} was acknowledged with resourceVersion ${revision}, without having been stored`]
    }
    if (write.previousRevision === version) return NO_VIOLATIONS
    return [
      `${path} was based on version ${version} and replaced version ${write.previousRevision}, so the updates in between are lost`,
    ]
  }

  private dropPendingRequests(process: string): void {
    for (const [requestKey, { client, server }] of this.pendingRequests)
      if (client === process || server === process) this.pendingRequests.delete(requestKey)
  }
}

export const apiNoLostUpdate: Check = {
  name: 'api-no-lost-update',
  title: { en: 'No update is lost', 'zh-CN': '更新不丢失' },
  description: {
    en: 'A write that specifies a resourceVersion either replaces that version or is rejected. Otherwise, controllers could silently overwrite each other’s changes.',
    'zh-CN': '指定了 resourceVersion 的写入，要么替换该版本，要么被拒绝。否则控制器可能静默覆盖彼此的变更。',
  },
  start: (recorded) => new LostUpdateChecker(recorded),
}
