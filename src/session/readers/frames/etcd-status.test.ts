// Tests the quorum and the election tally that frames report.

import { expect, test } from 'vitest'
import { readEtcdStatus } from './etcd-status.ts'

const candidate = { id: 'etcd-1', up: true, role: 'candidate', term: 3, vote: 'etcd-1' } as const
const voter = { ...candidate, id: 'etcd-2', role: 'follower' } as const
const oldLeader = { id: 'etcd-3', up: false, role: 'leader', term: 2, vote: 'etcd-3' } as const

test('a vote counts once it is delivered', () => {
  const readAt = (now: number) =>
    readEtcdStatus(
      [candidate, voter, oldLeader],
      [{ from: voter.id, to: candidate.id, deliveredAt: 10 }],
      now,
    )
  expect(readAt(9)).toMatchObject({ isElecting: true, leader: null, electionTerm: 3, voteCount: 1 })
  expect(readAt(10).voteCount).toBe(2)
})

test('there is no election without a quorum', () => {
  const status = readEtcdStatus([candidate, { ...voter, up: false }, oldLeader], [], 0)
  expect(status).toMatchObject({ upCount: 1, quorum: 2, lacksQuorum: true, isElecting: false })
})

test('a leader that has not noticed its successor is ignored', () => {
  const members = [{ ...oldLeader, up: true }, { ...candidate, role: 'leader' } as const, voter]
  expect(readEtcdStatus(members, [], 0).leader).toBe('etcd-1')
})

test('a frozen member neither leads nor counts toward the quorum', () => {
  const members = [candidate, voter, { ...oldLeader, up: true }]
  const status = readEtcdStatus(members, [], 0, (id) => id !== voter.id)
  expect(status).toMatchObject({ upCount: 1, lacksQuorum: true, leader: null, electionTerm: null })
})

test('members that cannot reach each other have no quorum', () => {
  const isFrozen = () => false
  const status = readEtcdStatus([candidate, voter, oldLeader], [], 0, isFrozen, () => true)
  expect(status).toMatchObject({ upCount: 2, connectedCount: 1, lacksQuorum: true, isElecting: false })
})
