// Runs a set of invariant checks against one trace. Each check receives only the event types that it
// subscribes to, so that random testing stays fast with all checks enabled.
import type { Message } from '../simulator/delivery.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, CheckRun, Processes, Violation, ViolationMessages } from './check.ts'
import { RecordedStore } from './recorded-store.ts'

/** Further violations of the same check are dropped, because they add no information. */
const MAX_VIOLATIONS_PER_CHECK = 20

const NO_VIOLATIONS: readonly Violation[] = Object.freeze([])

const isEtcdCheck = ({ name }: Check): boolean => /^(?:etcd|raft)-/.test(name)

interface ActiveCheck {
  readonly name: string
  readonly run: CheckRun
  violationCount: number
}

export class Suite {
  readonly violations: Violation[] = []
  private checks: readonly Check[]
  private recorded = new RecordedStore()
  private activeChecks: readonly ActiveCheck[] = []
  private changeSubscribers: readonly ActiveCheck[] = []
  private readonly subscribersByType = new Map<string, ActiveCheck[]>()
  /** The `seq` of the last event that reported an etcd restore, or -1 if there was none. */
  private restoreSeq = -1
  private readonly delayedMessages = new WeakSet<Message>()
  private hasDelayedMessages = false
  private lastEvent: TraceEvent | undefined

  constructor(checks: readonly Check[]) {
    this.checks = checks
    this.reset()
  }

  /**
   * Restarts all checks. The invariants hold only within one etcd history, and restoring a backup starts a
   * new one.
   */
  private reset(): void {
    this.recorded = new RecordedStore()
    this.activeChecks = this.checks.map(({ name, start }) => ({
      name,
      run: start(this.recorded),
      violationCount: 0,
    }))
    this.changeSubscribers = this.activeChecks.filter(({ run }) => run.onChange !== undefined)
    this.subscribersByType.clear()
    for (const activeCheck of this.activeChecks)
      for (const type of activeCheck.run.eventTypes ?? [])
        this.subscribersByType.set(type, [...(this.subscribersByType.get(type) ?? []), activeCheck])
  }

  /** Returns false if the caller may skip events of this type. */
  needsEventType(type: string): boolean {
    return type === 'storage' || type === 'restored' || this.subscribersByType.has(type)
  }

  /** Processes a trace event and returns the new violations. Events must be passed in trace order. */
  onEvent(event: TraceEvent): readonly Violation[] {
    if (this.isRetransmission(event)) return NO_VIOLATIONS
    const previousCount = this.violations.length
    this.lastEvent = event
    if (!isMessage(event) && event.type === 'restored') {
      this.restoreSeq = event.seq
      // Kubernetes' invariants assume that the revision never goes back, because stale caches break them.
      if (event.revision < this.recorded.revision) this.checks = this.checks.filter(isEtcdCheck)
      this.reset()
    }
    if (event.type === 'storage' && !isMessage(event)) {
      if (event.cause === this.restoreSeq) {
        this.recorded.loadRestored(event)
        return NO_VIOLATIONS
      }
      const change = this.recorded.apply(event)
      if (change !== undefined)
        for (const activeCheck of this.changeSubscribers)
          this.recordViolations(activeCheck, activeCheck.run.onChange?.(change), event)
    }
    const subscribers = this.subscribersByType.get(event.type)
    if (subscribers !== undefined)
      for (const activeCheck of subscribers)
        this.recordViolations(activeCheck, activeCheck.run.onEvent?.(event), event)
    return this.violations.length === previousCount ? NO_VIOLATIONS : this.violations.slice(previousCount)
  }

  /**
   * Runs the convergence checks and returns the new violations. Call this after all faults are healed and the
   * cluster has settled.
   */
  checkSettled(processes: Processes): readonly Violation[] {
    const previousCount = this.violations.length
    const event = { at: processes.now, seq: this.lastEvent?.seq ?? 0 }
    for (const activeCheck of this.activeChecks)
      this.recordViolations(activeCheck, activeCheck.run.onSettled?.(processes), event)
    return this.violations.slice(previousCount)
  }

  /**
   * Detects a message that was delayed by a partition and therefore appears in the trace a second time when
   * the link heals.
   */
  private isRetransmission(event: TraceEvent): boolean {
    if (isMessage(event)) return this.hasDelayedMessages && this.delayedMessages.has(event.message)
    const { lastEvent } = this
    if (event.type === 'lost' && event.reason === 'partition' && lastEvent?.seq === event.message)
      if (isMessage(lastEvent)) {
        this.delayedMessages.add(lastEvent.message)
        this.hasDelayedMessages = true
      }
    return false
  }

  private recordViolations(
    activeCheck: ActiveCheck,
    messages: ViolationMessages | undefined,
    { at, seq }: { readonly at: number; readonly seq: number },
  ): void {
    if (messages === undefined || messages.length === 0) return
    for (const message of messages) {
      if (activeCheck.violationCount >= MAX_VIOLATIONS_PER_CHECK) return
      activeCheck.violationCount++
      this.violations.push({ check: activeCheck.name, at, seq, message })
    }
  }
}
