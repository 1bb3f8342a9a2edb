import { expect, test } from 'vitest'
import type { TraceEvent } from '../../simulator/trace.ts'
import { createEmptyDiagram, reduceDiagram } from './diagram.ts'

/** Builds a partial event, because the reducer reads only a few fields. */
const event = (fields: object): TraceEvent => fields as TraceEvent

const entry = (at: number, process: string, step: string, overrides: object = {}): TraceEvent =>
  event({
    seq: 1,
    cause: 0,
    at,
    type: 'raft-entry',
    index: 7,
    term: 1,
    proposal: 0,
    process,
    step,
    ...overrides,
  })

const append = (at: number, to: string, ...indexes: number[]): TraceEvent => {
  const data = { op: { op: 'optimistic-put', key: '/registry/configmaps/default/one' } }
  const entries = indexes.map((index) => ({ index, term: 1, data }))
  const message = { type: 'raft', message: { type: 'MsgApp', entries } }
  return event({ seq: 1, cause: 0, type: 'raft', to, deliveredAt: at, message })
}

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'].map((id) => ({ id, kind: 'etcd', host: id }))

const reduce = (...events: TraceEvent[]) =>
  events.reduce(reduceDiagram, createEmptyDiagram({ hosts: [], processes: MEMBERS })).proposals

test('counts a member that persisted an entry even if the leader commits before its acknowledgment', () => {
  const proposals = reduce(
    entry(0, 'etcd-1', 'proposed'),
    entry(1, 'etcd-2', 'persisted'),
    entry(1, 'etcd-3', 'persisted'),
    entry(2, 'etcd-1', 'committed', { acknowledged: ['etcd-1', 'etcd-3'] }),
  )
  expect([...(proposals.get('7')?.acknowledged ?? [])].sort()).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
  expect(proposals.get('7')?.committedAt).toBe(2)
})

test('an entry is on a quorum once two of three members have persisted it', () => {
  const events = [entry(0, 'etcd-1', 'proposed'), entry(1, 'etcd-1', 'persisted')]
  expect(reduce(...events).get('7')?.isOnQuorum).toBe(false)
  expect(reduce(...events, entry(2, 'etcd-2', 'persisted')).get('7')?.isOnQuorum).toBe(true)
})

test('MsgApp starts the follower’s write and identifies the object', () => {
  const proposals = reduce(entry(0, 'etcd-1', 'proposed'), append(4, 'etcd-2', 7))
  expect(proposals.get('7')).toMatchObject({
    objectRef: { kind: 'ConfigMap', object: 'default/one' },
    copies: { 'etcd-1': { since: 0, persistedAt: null }, 'etcd-2': { since: 4, persistedAt: null } },
  })
})

test('excludes time spent queued for a busy disk from the write duration', () => {
  const proposals = reduce(
    entry(0, 'etcd-1', 'proposed'),
    entry(0, 'etcd-1', 'proposed', { index: 8 }),
    append(1, 'etcd-2', 7),
    append(2, 'etcd-2', 8),
    entry(201, 'etcd-2', 'persisted'),
    entry(203, 'etcd-2', 'persisted', { index: 8 }),
  )
  expect(proposals.get('7')?.copies['etcd-2']).toEqual({ since: 1, persistedAt: 201 })
  expect(proposals.get('8')?.copies['etcd-2']).toEqual({ since: 201, persistedAt: 203 })
})
