import { expect, test } from 'vitest'
import { readReplicationStates } from './replication-states.ts'

test('the latest write waits while a disk is busy with an earlier one', () => {
  const members = ['a', 'b', 'c'].map((id) => ({ id, up: true }))
  const pending = { since: 0, persistedAt: null }
  const states = readReplicationStates(members, [
    { index: 7, committedAt: null, copies: { a: { since: 0, persistedAt: 1 }, b: pending } },
    { index: 8, committedAt: null, copies: { a: pending, b: pending } },
  ])
  expect(states).toEqual({ a: 'writing', b: 'waiting', c: 'absent' })
})
