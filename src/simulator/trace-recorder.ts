// Assigns sequence numbers to trace events, maintains the running digest and notifies the listener.
import type { Micros } from './micros.ts'
import { hashInteger, PlainHasher } from './plain-data.ts'
import type { Delivery, ProcessId } from './process.ts'
import { processId } from './process.ts'
import type { LocalEvent, RecordedEvent, SimulatorEvent, TraceEvent } from './trace.ts'
import { countStored } from './work-meter.ts'

/** The process ID that the simulator uses for its own messages and events. */
export const SIMULATOR_ID: ProcessId = processId('kernel')

/**
 * Hashed in place of the payload of an echo message, which only repeats data from earlier messages (a watch
 * event, for example).
 */
const ECHO_PLACEHOLDER: object = Object.freeze([])
/** Hashed as the sender and the receiver of a simulator event, which has neither. */
const NO_PROCESS_INDEX = -1
/** Packs two process indexes into one integer. It exceeds any realistic number of processes. */
const PROCESS_INDEX_RADIX = 65_537

export interface TraceRecorderOptions {
  /** See `ProcessDefinition.echoMessageTypes`. */
  readonly echoMessageTypes: ReadonlySet<string>
  /** Called for each recorded event, with the digest of the trace up to that event. */
  readonly onEvent: (event: TraceEvent, digest: number) => void
  /**
   * Types of process-local events that `onEvent` does not need. Ignoring them does not affect the simulation.
   */
  readonly ignoredEventTypes: ReadonlySet<LocalEvent['type']>
  /** Whether to update the digest. Disabling it saves about 10% of the run time. */
  readonly digests: boolean
}

export class TraceRecorder {
  /** The most recently assigned sequence number. */
  seq = 0
  /**
   * A running hash of all messages, user actions and faults, used to check that two runs are identical. Echo
   * messages are hashed without their payload. Process-local events only advance `seq`, so the digest does
   * not depend on which of them the listener observes.
   */
  digest = 0
  private readonly options: TraceRecorderOptions
  private readonly hasher = new PlainHasher()

  constructor(options: TraceRecorderOptions) {
    this.options = options
  }

  isObserved(type: LocalEvent['type']): boolean {
    return !this.options.ignoredEventTypes.has(type)
  }

  /** Allocates sequence numbers for `count` unobserved events and returns the last one. */
  skip(count: number): number {
    this.seq += count
    return this.seq
  }

  /** Records a simulator event and returns its `seq`. */
  record(event: SimulatorEvent, at: Micros, cause: number): number {
    const recorded: RecordedEvent = { seq: ++this.seq, at, process: SIMULATOR_ID, cause, ...event }
    this.addToDigest(event, recorded.seq, at, NO_PROCESS_INDEX, NO_PROCESS_INDEX, cause)
    this.options.onEvent(recorded, this.digest)
    return recorded.seq
  }

  /** Records a process-local event and returns its `seq`. */
  recordLocal(process: ProcessId, event: LocalEvent, at: Micros, cause: number): number {
    const seq = ++this.seq
    if (event.type === 'output') countStored(event.stdout.length + event.stderr.length)
    if (!this.options.ignoredEventTypes.has(event.type)) {
      const recorded =
        event.type === 'storage' && event.modRevision === undefined
          ? createStorageEvent(seq, at, process, cause, event)
          : { seq, at, process, cause, ...event }
      this.options.onEvent(recorded, this.digest)
    }
    return seq
  }

  /**
   * Records a message that already has its `seq`. `from` and `to` are the indexes of the sender and the
   * receiver in the process table.
   */
  recordMessage(delivery: Delivery, from: number, to: number): void {
    if (this.options.digests) {
      const { message, type, seq, deliveredAt, cause } = delivery
      const content = this.options.echoMessageTypes.has(type) ? ECHO_PLACEHOLDER : message
      this.addToDigest(content, seq, deliveredAt, from, to, cause)
    }
    this.options.onEvent(delivery, this.digest)
  }

  private addToDigest(
    content: object,
    seq: number,
    at: Micros,
    from: number,
    to: number,
    cause: number,
  ): void {
    if (!this.options.digests) return
    const endpointPair = from * PROCESS_INDEX_RADIX + to
    const header = hashInteger(
      endpointPair,
      hashInteger(cause, hashInteger(at, hashInteger(seq, this.digest))),
    )
    this.digest = this.hasher.hash(content, header)
  }
}

/**
 * A fast path for the most frequent event, which every etcd member records for every write. Object spread is
 * several times slower.
 */
function createStorageEvent(
  seq: number,
  at: Micros,
  process: ProcessId,
  cause: number,
  { type, revision, key, op, object, previous }: LocalEvent & { readonly type: 'storage' },
): RecordedEvent {
  return { seq, at, process, cause, type, revision, key, op, object, previous }
}
