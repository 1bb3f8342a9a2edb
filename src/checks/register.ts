// Checks whether the operations on one key are linearizable, using an incremental form of Lowe's just-in-time
// linearization (compare Porcupine and Knossos). It tracks every possible configuration: a state of the key,
// and the pending writes applied to reach that state. Each response eliminates the inconsistent
// configurations. Pending reads are not reordered, because a read may return any value that the key has held
// since the read began.

/** The value of a key. A key that does not exist is represented by null instead. */
export interface RegisterValue {
  /** The mod revision, or null if it is not yet known. */
  readonly revision: number | null
  readonly content: unknown
}

export type Operation =
  | { readonly kind: 'read' }
  /**
   * Writes `content`, or deletes the key if `content` is null, provided that the key's mod revision equals
   * `expected`. An `expected` of 0 requires that the key does not exist, and null makes the write
   * unconditional.
   */
  | { readonly kind: 'write'; readonly expected: number | null; readonly content: unknown }

/**
 * The outcome of an operation. The `seen` variant carries the value returned by a read or by a write whose
 * precondition failed.
 */
export type OperationOutcome =
  | { readonly kind: 'written'; readonly revision: number }
  | { readonly kind: 'seen'; readonly value: RegisterValue | null }

interface PendingOperation {
  readonly operation: Operation
  readonly invokedAt: number
  /** True if the client will never receive a response. */
  isUnanswered: boolean
}

interface PastValue {
  readonly value: RegisterValue | null
  /** The logical time (`Register.step`) at which the value was replaced. */
  readonly replacedAt: number
}

/** One possible state of the key, given the responses so far. */
interface Configuration {
  readonly value: RegisterValue | null
  /** The ID of the pending write that produced `value`, while its revision is unknown. */
  readonly writer: number | null
  /** The IDs of the pending writes that have taken effect. */
  readonly appliedWrites: ReadonlySet<number>
  /** Earlier values that pending operations may have observed. */
  readonly pastValues: readonly PastValue[]
  /** The newest known revision of this key. Later writes have later revisions. */
  readonly latestRevision: number
}

const MAX_CONFIGURATIONS = 256
const MAX_PENDING_OPERATIONS = 64
/** The maximum number of speculative writes to try for one response. */
const MAX_SPECULATIVE_WRITES = 2_000
const NO_WRITES: ReadonlySet<number> = new Set()

export class Register {
  private readonly pending = new Map<number, PendingOperation>()
  private configurations: readonly Configuration[]
  /** A logical clock that advances with each invocation and completion. */
  private step = 0
  /** The number of writes applied speculatively for the current response. */
  private speculativeWriteCount = 0
  /** True once the key is no longer checked, because the search became too large or found a violation. */
  abandoned = false

  /** @param value The initial value of the key. */
  constructor(value: RegisterValue | null = null) {
    this.configurations = [
      { value, writer: null, appliedWrites: NO_WRITES, pastValues: [], latestRevision: value?.revision ?? 0 },
    ]
  }

  invoke(id: number, operation: Operation): void {
    if (this.abandoned) return
    this.pending.set(id, { operation, invokedAt: ++this.step, isUnanswered: false })
    if (this.pending.size > MAX_PENDING_OPERATIONS) this.abandon()
  }

  /**
   * Records that an operation will never get a response. A read is discarded, but a write may still take
   * effect.
   */
  markUnanswered(id: number): void {
    const pending = this.pending.get(id)
    if (pending === undefined) return
    if (pending.operation.kind === 'read') this.pending.delete(id)
    else pending.isUnanswered = true
    this.pruneUnansweredWrites()
  }

  /**
   * Records an operation's outcome. Returns false if no linearization is consistent with it. Once the key is
   * no longer checked (`abandoned`), every outcome is accepted.
   */
  complete(id: number, outcome: OperationOutcome): boolean {
    const pending = this.pending.get(id)
    if (this.abandoned || pending === undefined) return true
    this.step++
    this.speculativeWriteCount = 0
    const next: Configuration[] = []
    for (const configuration of this.configurations)
      this.collectSuccessors(id, pending, outcome, configuration, next)
    if (this.abandoned) return true
    this.pending.delete(id)
    if (next.length === 0) {
      this.abandon()
      return false
    }
    const oldestStep = this.oldestPendingStep()
    this.configurations = next.map((configuration) => prunePastValues(configuration, oldestStep))
    this.pruneUnansweredWrites()
    return true
  }

  /** True if the key is still checked, has no pending operation, and is absent in every configuration. */
  get isIdleAndEmpty(): boolean {
    return (
      this.pending.size === 0 && !this.abandoned && this.configurations.every(({ value }) => value === null)
    )
  }

  /** Returns the step at which the oldest pending operation was invoked. The map is in invocation order. */
  private oldestPendingStep(): number {
    for (const { invokedAt } of this.pending.values()) return invokedAt
    return Number.POSITIVE_INFINITY
  }

  /**
   * Adds to `successors` every configuration reachable from `from` in which operation `id` produced this
   * outcome.
   */
  private collectSuccessors(
    id: number,
    pending: PendingOperation,
    outcome: OperationOutcome,
    from: Configuration,
    successors: Configuration[],
  ): void {
    if (from.appliedWrites.has(id)) {
      const confirmed = confirmAppliedWrite(id, outcome, from)
      if (confirmed !== undefined) this.addUnique(successors, confirmed)
      return
    }
    if (outcome.kind === 'seen' && matchesPastValue(pending, outcome.value, from))
      this.addUnique(successors, from)
    this.searchLinearizations(id, pending.operation, outcome, from, successors)
  }

  /**
   * Searches the orders in which the operation takes effect last, after any number of other pending writes.
   */
  private searchLinearizations(
    id: number,
    operation: Operation,
    outcome: OperationOutcome,
    from: Configuration,
    successors: Configuration[],
  ): void {
    const applied = applyOperation(operation, outcome, from, this.step)
    if (applied !== undefined) this.addUnique(successors, applied)
    for (const [otherId, { operation: otherOperation }] of this.pending) {
      if (
        otherId === id ||
        otherOperation.kind === 'read' ||
        from.appliedWrites.has(otherId) ||
        this.abandoned
      )
        continue
      const before = satisfyPrecondition(otherOperation.expected, from)
      if (before === undefined) continue
      if (++this.speculativeWriteCount > MAX_SPECULATIVE_WRITES) return this.abandon()
      const appliedWrites = new Set(from.appliedWrites).add(otherId)
      const { content } = otherOperation
      const value = content === null ? null : { revision: null, content }
      const writer = content === null ? null : otherId
      this.searchLinearizations(
        id,
        operation,
        outcome,
        { ...replaceValue(before, value, this.step), writer, appliedWrites },
        successors,
      )
    }
  }

  private addUnique(successors: Configuration[], configuration: Configuration): void {
    if (successors.some((other) => isSameConfiguration(other, configuration))) return
    successors.push(configuration)
    if (successors.length > MAX_CONFIGURATIONS) this.abandon()
  }

  /** Drops an unanswered write once it has certainly taken effect or can no longer take effect. */
  private pruneUnansweredWrites(): void {
    for (const [id, { operation, isUnanswered }] of this.pending) {
      if (!isUnanswered || operation.kind === 'read') continue
      const { expected } = operation
      if (this.configurations.every(({ appliedWrites, writer }) => appliedWrites.has(id) && writer !== id))
        this.removePending(id)
      else if (
        this.configurations.every(
          (configuration) => !configuration.appliedWrites.has(id) && isUnsatisfiable(expected, configuration),
        )
      )
        this.removePending(id)
    }
  }

  private removePending(id: number): void {
    this.pending.delete(id)
    this.configurations = this.configurations.map((configuration) =>
      configuration.appliedWrites.has(id)
        ? { ...configuration, appliedWrites: withoutId(configuration.appliedWrites, id) }
        : configuration,
    )
  }

  private abandon(): void {
    this.abandoned = true
    this.configurations = []
    this.pending.clear()
  }
}

/** Applies the operation to `from`. Returns undefined if it could not produce this outcome. */
function applyOperation(
  operation: Operation,
  outcome: OperationOutcome,
  from: Configuration,
  step: number,
): Configuration | undefined {
  if (outcome.kind === 'seen') {
    const matched = matchObservedValue(outcome.value, from)
    return leavesValueUnchanged(operation, outcome.value) ? matched : undefined
  }
  if (operation.kind === 'read') return undefined
  const before = satisfyPrecondition(operation.expected, from)
  if (before === undefined || outcome.revision <= before.latestRevision) return undefined
  const { content } = operation
  const value = content === null ? null : { revision: outcome.revision, content }
  return { ...replaceValue(before, value, step), writer: null, latestRevision: outcome.revision }
}

/** Returns true for a read, or for a write whose precondition fails against the observed value. */
const leavesValueUnchanged = (operation: Operation, observed: RegisterValue | null): boolean =>
  operation.kind === 'read' ||
  (operation.expected !== null && (observed?.revision ?? 0) !== operation.expected)

/**
 * Returns true if the observed value matches an earlier value that the key held while the operation was
 * pending.
 */
const matchesPastValue = (
  { operation, invokedAt }: PendingOperation,
  observed: RegisterValue | null,
  { pastValues }: Configuration,
): boolean =>
  leavesValueUnchanged(operation, observed) &&
  pastValues.some(({ value, replacedAt }) => replacedAt >= invokedAt && isSameValue(value, observed))

const replaceValue = (from: Configuration, value: RegisterValue | null, step: number): Configuration => ({
  ...from,
  value,
  pastValues: [...from.pastValues, { value: from.value, replacedAt: step }],
})

const prunePastValues = (configuration: Configuration, oldestStep: number): Configuration =>
  configuration.pastValues.some(({ replacedAt }) => replacedAt < oldestStep)
    ? {
        ...configuration,
        pastValues: configuration.pastValues.filter(({ replacedAt }) => replacedAt >= oldestStep),
      }
    : configuration

/**
 * Confirms a write that was applied speculatively. Returns undefined if the outcome contradicts the
 * configuration.
 */
function confirmAppliedWrite(
  id: number,
  outcome: OperationOutcome,
  from: Configuration,
): Configuration | undefined {
  if (outcome.kind !== 'written') return undefined
  const appliedWrites = withoutId(from.appliedWrites, id)
  if (from.writer !== id || from.value === null) return { ...from, appliedWrites }
  const { revision } = outcome
  if (revision <= from.latestRevision) return undefined
  return {
    ...from,
    value: { ...from.value, revision },
    writer: null,
    latestRevision: revision,
    appliedWrites,
  }
}

/**
 * Returns the configuration if its current value matches the observed value, filling in an unknown revision.
 * Otherwise returns undefined.
 */
function matchObservedValue(observed: RegisterValue | null, from: Configuration): Configuration | undefined {
  if (!isSameValue(from.value, observed)) return undefined
  if (from.value === null || from.value.revision !== null) return from
  const revision = observed?.revision ?? 0
  return revision > from.latestRevision
    ? { ...from, value: observed, writer: null, latestRevision: revision }
    : undefined
}

/**
 * Returns the configuration if it can satisfy a write's precondition, filling in an unknown revision.
 * Otherwise returns undefined.
 */
function satisfyPrecondition(expected: number | null, from: Configuration): Configuration | undefined {
  if (expected === null) return from
  const { value, latestRevision } = from
  if (value === null) return expected === 0 ? from : undefined
  if (value.revision === null)
    return expected > latestRevision
      ? { ...from, value: { ...value, revision: expected }, writer: null, latestRevision: expected }
      : undefined
  return value.revision === expected ? from : undefined
}

/**
 * Returns true if the precondition can never hold again. "Must not exist" always remains possible, because
 * the key may be deleted later.
 */
const isUnsatisfiable = (expected: number | null, { value, latestRevision }: Configuration): boolean =>
  expected !== null &&
  expected > 0 &&
  expected <= latestRevision &&
  (value === null || value.revision !== expected)

function isSameValue(a: RegisterValue | null, b: RegisterValue | null): boolean {
  if (a === null || b === null) return a === b
  if (a.content !== b.content) return false
  return a.revision === null || b.revision === null || a.revision === b.revision
}

function withoutId(ids: ReadonlySet<number>, id: number): ReadonlySet<number> {
  const rest = new Set(ids)
  rest.delete(id)
  return rest.size === 0 ? NO_WRITES : rest
}

function isSameConfiguration(a: Configuration, b: Configuration): boolean {
  return (
    a.writer === b.writer &&
    a.latestRevision === b.latestRevision &&
    a.value?.revision === b.value?.revision &&
    a.value?.content === b.value?.content &&
    a.appliedWrites.size === b.appliedWrites.size &&
    [...a.appliedWrites].every((id) => b.appliedWrites.has(id)) &&
    a.pastValues.length === b.pastValues.length &&
    a.pastValues.every(({ value, replacedAt }, index) => {
      const otherPastValue = b.pastValues[index]
      return otherPastValue?.replacedAt === replacedAt && otherPastValue.value === value
    })
  )
}
