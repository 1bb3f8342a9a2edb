// Compares `Register` with a brute-force search over all operation orders, using short random histories, both
// valid and invalid.
import { expect, test } from 'vitest'
import { Random } from '../simulator/random-choices.ts'
import type { Operation, OperationOutcome, RegisterValue } from './register.ts'
import { Register } from './register.ts'

interface Call {
  readonly operation: Operation
  readonly requestedAt: number
  /** Null if the client never receives a response. */
  respondedAt: number | null
  outcome: OperationOutcome
}

const CONTENTS = ['a', 'b'] as const

/**
 * Generates random overlapping operations, each of which takes effect at one instant between its request and
 * its response.
 */
function generateHistory(random: Random): Call[] {
  let value: RegisterValue | null = null
  let revision = 1
  const calls: (Call & { readonly appliedAt: number })[] = []
  const count = random.integer(2, 6)
  const knownRevisions = [0]
  for (let index = 0; index < count; index++) {
    const requestedAt = random.integer(0, 100)
    const appliedAt = requestedAt + random.integer(1, 60)
    const respondedAt = random.chance(0.25) ? null : appliedAt + random.integer(1, 60)
    const operation: Operation = random.chance(0.3)
      ? { kind: 'read' }
      : { kind: 'write', expected: 0, content: null }
    // Scale the times and add the index, so that no two calls share a timestamp.
    calls.push({
      operation,
      requestedAt: requestedAt * 10 + index,
      appliedAt: appliedAt * 10 + index,
      respondedAt,
      outcome: { kind: 'seen', value: null },
    })
    if (respondedAt !== null) calls[index]!.respondedAt = respondedAt * 10 + index
  }
  for (const call of [...calls].sort((a, b) => a.appliedAt - b.appliedAt)) {
    let { operation } = call
    if (operation.kind === 'write') {
      const expected = random.pick(knownRevisions) ?? 0
      const isDelete = expected > 0 && random.chance(0.3)
      operation = { kind: 'write', expected, content: isDelete ? null : random.pick(CONTENTS) }
      ;(call as { operation: Operation }).operation = operation
    }
    const currentRevision: number = value?.revision ?? 0
    if (operation.kind === 'read' || operation.expected !== currentRevision)
      call.outcome = { kind: 'seen', value }
    else {
      revision++
      value = operation.content === null ? null : { revision, content: operation.content }
      knownRevisions.push(revision)
      call.outcome = { kind: 'written', revision }
    }
    knownRevisions.push(value?.revision ?? 0)
  }
  return calls
}

/** Replaces the outcome of one random operation. The resulting history may still be linearizable. */
function mutateOutcome(random: Random, calls: readonly Call[]): Call[] {
  const targetIndex = random.integer(0, calls.length - 1)
  return calls.map((call, index) => {
    if (index !== targetIndex) return call
    const value = random.chance(0.3)
      ? null
      : { revision: random.integer(2, 4), content: random.pick(CONTENTS) }
    const outcome: OperationOutcome =
      call.operation.kind === 'write' && random.chance(0.5)
        ? { kind: 'written', revision: random.integer(2, 6) }
        : { kind: 'seen', value }
    return { ...call, outcome }
  })
}

function isAcceptedByRegister(calls: readonly Call[]): boolean {
  const register = new Register()
  let ok = true
  const events = calls.flatMap(({ operation, requestedAt, respondedAt, outcome }, id) => {
    const invokeEvent = { at: requestedAt, action: () => register.invoke(id, operation) }
    const lostEvent = { at: requestedAt + 0.5, action: () => register.markUnanswered(id) }
    if (respondedAt === null) return [invokeEvent, lostEvent]
    const respond = (): void => {
      ok = register.complete(id, outcome) && ok
    }
    return [invokeEvent, { at: respondedAt, action: respond }]
  })
  for (const { action } of events.sort((a, b) => a.at - b.at)) action()
  return ok
}

/** Tries every order that is consistent with real time. Operations without a response may be omitted. */
function isLinearizable(
  calls: readonly Call[],
  value: RegisterValue | null = null,
  lastRevision = 1,
): boolean {
  if (calls.every(({ respondedAt }) => respondedAt === null)) return true
  return calls.some((call) => {
    if (calls.some((other) => other.respondedAt !== null && other.respondedAt < call.requestedAt))
      return false
    const rest = calls.filter((other) => other !== call)
    const { operation, outcome, respondedAt } = call
    const currentRevision = value?.revision ?? 0
    if (operation.kind === 'read' || operation.expected !== currentRevision) {
      if (respondedAt === null) return false
      if (outcome.kind === 'written') return false
      if (outcome.value?.revision !== value?.revision || outcome.value?.content !== value?.content)
        return false
      return isLinearizable(rest, value, lastRevision)
    }
    if (respondedAt !== null && (outcome.kind !== 'written' || outcome.revision <= lastRevision)) return false
    const revisions =
      respondedAt !== null && outcome.kind === 'written' ? [outcome.revision] : [2, 3, 4, 5, 6, 7, 8]
    return revisions
      .filter((revision) => revision > lastRevision)
      .some((revision) =>
        isLinearizable(
          rest,
          operation.content === null ? null : { revision, content: operation.content },
          revision,
        ),
      )
  })
}

test('accepts every linearizable history and rejects most of the others', () => {
  let invalidCount = 0
  let rejectedCount = 0
  for (let seed = 0; seed < 3_000; seed++) {
    const random = new Random(seed, 'register')
    const calls = generateHistory(random)
    expect(isAcceptedByRegister(calls), `seed ${seed}`).toBe(true)
    const mutatedCalls = mutateOutcome(random, calls)
    const isValid = isLinearizable(mutatedCalls)
    const accepted = isAcceptedByRegister(mutatedCalls)
    if (isValid) expect(accepted, `seed ${seed}, mutated: ${JSON.stringify(mutatedCalls)}`).toBe(true)
    else invalidCount++
    if (!accepted) rejectedCount++
  }
  // Some invalid histories are accepted, because `Register` does not verify the revision of a write that was
  // overwritten before its response arrived. A separate check of the revision order covers that case.
  expect(invalidCount).toBeGreaterThan(1_000)
  expect(rejectedCount / invalidCount).toBeGreaterThan(0.9)
})

test('handles many pending operations without abandoning the search', () => {
  const register = new Register()
  for (let id = 0; id < 40; id++)
    register.invoke(id, id % 2 === 0 ? { kind: 'read' } : { kind: 'write', expected: 0, content: id })
  expect(register.complete(1, { kind: 'written', revision: 2 })).toBe(true)
  expect(register.complete(3, { kind: 'seen', value: { revision: 2, content: 1 } })).toBe(true)
  expect(register.complete(0, { kind: 'seen', value: null })).toBe(true)
  expect(register.abandoned).toBe(false)
  expect(register.complete(2, { kind: 'seen', value: { revision: 3, content: 5 } })).toBe(false)
})
