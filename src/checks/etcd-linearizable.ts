// Checks that etcd is strictly serializable: every operation appears to happen at one instant between its
// request and its response. Response revisions order operations across keys, and one `Register` per key
// searches for a valid order of that key's operations. The search skips a key once it is put with a lease, or
// put in a transaction's success branch that has several operations. It also ignores reads with weaker
// guarantees (serializable or historical reads).
import type {
  EtcdOp,
  EtcdRequest,
  EtcdResponse,
  KeyValue,
  OpResult,
  TxnOp,
} from '../cluster/etcd/messages.ts'
import type { Delivery } from '../simulator/delivery.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import { hasWritten } from './etcd-durable.ts'
import type { RecordedStore } from './recorded-store.ts'
import type { Operation, OperationOutcome, RegisterValue } from './register.ts'
import { Register } from './register.ts'

const MAX_TRACKED_REVISIONS = 4096

interface PendingCall {
  readonly seq: number
  readonly client: string
  readonly member: string
  readonly op: EtcdOp
  /**
   * The newest revision that any client had received before this request, not counting reads that may be
   * stale.
   */
  readonly minRevision: number
}

/** An operation of the kind that Kubernetes uses: a compare-and-swap or a read of a single key. */
interface SingleKeyOperation {
  readonly key: string
  readonly operation: Operation
}

class LinearizabilityChecker {
  readonly eventTypes = ['etcd-request', 'etcd-response', 'process']
  private readonly calls = new Map<string, PendingCall>()
  private readonly registers = new Map<string, Register>()
  private readonly skippedKeys = new Set<string>()
  /** The keys that have had a register. Only a key's first register starts from a restored backup. */
  private readonly initializedKeys = new Set<string>()
  private readonly writeSeqByRevision = new Map<number, number>()
  private maxAcknowledgedRevision = 0
  private readonly recorded: RecordedStore

  constructor(recorded: RecordedStore) {
    this.recorded = recorded
  }

  onEvent(event: TraceEvent): ViolationMessages {
    if (isMessage(event))
      return event.type === 'etcd-request' ? this.onRequest(event) : this.onResponse(event)
    if (event.type === 'process' && event.step === 'down') this.onProcessDown(event.target)
    return NO_VIOLATIONS
  }

  private onRequest({ seq, from, to, message }: Delivery): ViolationMessages {
    const { id, request } = message as EtcdRequest
    const callKey = `${from} ${to} ${id}`
    const previousCall = this.calls.get(callKey)
    if (previousCall !== undefined) this.markUnanswered(previousCall)
    this.calls.set(callKey, {
      seq,
      client: from,
      member: to,
      op: request,
      minRevision: this.maxAcknowledgedRevision,
    })
    const singleKeyOp = this.toCheckedOperation(request)
    if (singleKeyOp !== undefined)
      this.getOrCreateRegister(singleKeyOp.key).invoke(seq, singleKeyOp.operation)
    return NO_VIOLATIONS
  }

  private onResponse({ from, to, message }: Delivery): ViolationMessages {
    const { id, revision, result, error } = message as EtcdResponse
    const callKey = `${to} ${from} ${id}`
    const call = this.calls.get(callKey)
    if (call === undefined) return NO_VIOLATIONS
    this.calls.delete(callKey)
    if (error !== null || result === null) {
      this.markUnanswered(call)
      return NO_VIOLATIONS
    }
    const violations = [
      ...this.checkRevisionOrder(call, revision, result),
      ...this.checkKeyValue(call, revision, result),
    ]
    if (!allowsStaleRead(call.op))
      this.maxAcknowledgedRevision = Math.max(this.maxAcknowledgedRevision, revision)
    return violations
  }

  /** Checks that revisions are consistent with real-time order and that no two writes share a revision. */
  private checkRevisionOrder(
    { seq, member, op, minRevision }: PendingCall,
    revision: number,
    result: OpResult,
  ): readonly string[] {
    if (allowsStaleRead(op)) return NO_VIOLATIONS
    if (revision < minRevision)
      return [
        `${member} answers as of revision ${revision}, though revision ${minRevision} was known before it was asked`,
      ]
    if (!hasWritten(result)) return NO_VIOLATIONS
    const otherWriteSeq = this.writeSeqByRevision.get(revision)
    this.writeSeqByRevision.set(revision, seq)
    this.writeSeqByRevision.delete(revision - MAX_TRACKED_REVISIONS)
    if (otherWriteSeq !== undefined) return [`two writes were acknowledged with revision ${revision}`]
    return revision === minRevision
      ? [`${member} acknowledges a write with revision ${revision}, which was known before it was asked`]
      : NO_VIOLATIONS
  }

  private checkKeyValue(
    { seq, member, op }: PendingCall,
    revision: number,
    result: OpResult,
  ): readonly string[] {
    const singleKeyOp = this.toCheckedOperation(op)
    if (singleKeyOp === undefined) return NO_VIOLATIONS
    const { key, operation } = singleKeyOp
    const outcome = toOutcome(operation, revision, result)
    const register = this.getOrCreateRegister(key)
    if (outcome === undefined || register.complete(seq, outcome)) {
      // An idle register without a value is equivalent to a key that was never used, so it can be dropped.
      if (register.isIdleAndEmpty) this.registers.delete(key)
      return NO_VIOLATIONS
    }
    return [`no order of operations explains the answer of ${member}: ${key} ${describeOutcome(outcome)}`]
  }

  private markUnanswered({ seq, op }: PendingCall): void {
    const singleKeyOp = this.toCheckedOperation(op)
    if (singleKeyOp !== undefined) this.registers.get(singleKeyOp.key)?.markUnanswered(seq)
  }

  /** Marks all pending calls from or to a stopped process as unanswered. */
  private onProcessDown(process: string): void {
    for (const [callKey, call] of this.calls) {
      if (call.client !== process && call.member !== process) continue
      this.calls.delete(callKey)
      this.markUnanswered(call)
    }
  }

  private getOrCreateRegister(key: string): Register {
    const existing = this.registers.get(key)
    if (existing !== undefined) return existing
    const initialEntry = this.initializedKeys.has(key) ? undefined : this.recorded.restoredEntries.get(key)
    this.initializedKeys.add(key)
    const register = new Register(
      initialEntry === undefined ? null : { revision: initialEntry.revision, content: initialEntry.object },
    )
    this.registers.set(key, register)
    return register
  }

  private toCheckedOperation(op: EtcdOp): SingleKeyOperation | undefined {
    const singleKeyOp = this.toSingleKeyOperation(op)
    return singleKeyOp === undefined || this.skippedKeys.has(singleKeyOp.key) ? undefined : singleKeyOp
  }

  private toSingleKeyOperation(op: EtcdOp): SingleKeyOperation | undefined {
    if (op.op === 'range') return toSingleKeyRead(op)
    if (op.op === 'txn') return this.toSingleKeyWrite(op)
    if (op.op !== 'optimistic-put') return undefined
    const { key, expectedRevision, value, lease = 0 } = op
    if (lease !== 0) return this.skipKey(key)
    return { key, operation: { kind: 'write', expected: expectedRevision, content: value } }
  }

  private skipKey(key: string): undefined {
    this.skippedKeys.add(key)
    this.registers.delete(key)
    return undefined
  }

  private toSingleKeyWrite({ compare, success, failure }: TxnOp): SingleKeyOperation | undefined {
    const [write, ...extraOps] = success
    if (extraOps.length > 0) for (const op of success) if (op.op === 'put') this.skipKey(op.key)
    const [condition, ...extraConditions] = compare
    if (write === undefined || extraOps.length > 0 || extraConditions.length > 0 || write.op === 'range')
      return undefined
    const { key } = write
    if (write.op === 'delete' && write.end !== undefined) return undefined
    if (write.op === 'put' && (write.lease ?? 0) !== 0) return this.skipKey(key)
    if (condition !== undefined) {
      const [failureOp] = failure
      const comparesRevision = condition.key === key && condition.target === 'mod' && condition.result === '='
      const readsKeyOnFailure = failureOp?.op === 'range' && failureOp.key === key
      if (!comparesRevision || !readsKeyOnFailure) return undefined
    }
    const content = write.op === 'put' ? write.value : null
    return { key, operation: { kind: 'write', expected: condition?.value ?? null, content } }
  }
}

function toSingleKeyRead(op: EtcdOp & { readonly op: 'range' }): SingleKeyOperation | undefined {
  if (op.end !== undefined || op.countOnly === true || allowsStaleRead(op)) return undefined
  return { key: op.key, operation: { kind: 'read' } }
}

const allowsStaleRead = (op: EtcdOp): boolean =>
  op.op === 'range' && (op.serializable === true || (op.revision ?? 0) > 0)

/** A `seen` outcome holds the value that a read or a failed compare-and-swap returned. */
function toOutcome(operation: Operation, revision: number, result: OpResult): OperationOutcome | undefined {
  if (result.op === 'range') return { kind: 'seen', value: toRegisterValue(result.kvs[0]) }
  if (operation.kind === 'read' || (result.op !== 'txn' && result.op !== 'optimistic-put')) return undefined
  if (result.succeeded) return { kind: 'written', revision }
  if (result.op === 'optimistic-put') return { kind: 'seen', value: toRegisterValue(result.kv ?? undefined) }
  const [firstResponse] = result.responses
  return firstResponse?.op === 'range'
    ? { kind: 'seen', value: toRegisterValue(firstResponse.kvs[0]) }
    : undefined
}

const toRegisterValue = (kv: KeyValue | undefined): RegisterValue | null =>
  kv === undefined ? null : { revision: kv.modRevision, content: kv.value }

function describeOutcome(outcome: OperationOutcome): string {
  if (outcome.kind === 'written') return `was written at revision ${outcome.revision}`
  if (outcome.value === null) return 'does not exist'
  return `was last changed at revision ${outcome.value.revision}`
}

export const etcdLinearizable: Check = {
  name: 'etcd-linearizable',
  title: { en: 'etcd is linearizable', 'zh-CN': 'etcd 满足线性一致性' },
  description: {
    en: 'Every operation seems to happen at one instant between its request and its response, so a read sees every write acknowledged before it began.',
    'zh-CN': '每个操作都像是在请求与响应之间的某一瞬间完成：写入得到确认之后，后续读取都能读到该写入。',
  },
  start: (recorded) => new LinearizabilityChecker(recorded),
}
