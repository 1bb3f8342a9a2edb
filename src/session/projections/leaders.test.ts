import { expect, test } from 'vitest'
import type { RecordedEvent } from '../../simulator/trace.ts'
import { createEmptyDiagram, reduceDiagram } from './diagram.ts'
import type { Leader } from './diagram-tables.ts'

const INITIAL_DIAGRAM = createEmptyDiagram({
  hosts: ['master-1', 'master-2'].map((name) => ({ name, role: 'control-plane' })),
  processes: [
    { id: 'etcd-1', kind: 'etcd', host: 'master-1' },
    { id: 'etcd-2', kind: 'etcd', host: 'master-2' },
    { id: 'kube-apiserver-1', kind: 'kube-apiserver', host: 'master-1' },
    { id: 'kube-scheduler-1', kind: 'kube-scheduler', host: 'master-1' },
    { id: 'kube-scheduler-2', kind: 'kube-scheduler', host: 'master-2' },
  ],
})

const event = (process: string, type: string, fields: object): RecordedEvent =>
  ({ seq: 1, cause: 0, at: 0, process, target: process, type, ...fields }) as RecordedEvent

const raft = (member: string, role: string, term: number, at = 0) =>
  event(member, 'raft-state', { role, term, at })
const lease = (process: string, leader: boolean, at = 0) => event(process, 'leadership', { leader, at })
const process = (target: string, step: string, at: number) => event(target, 'process', { step, at })

const leaderAfter = (kind: string, events: readonly RecordedEvent[]): Leader | undefined =>
  events.reduce(reduceDiagram, INITIAL_DIAGRAM).leaders.get(kind)

test.each([
  ['records an elected leader', [raft('etcd-1', 'leader', 2)], { id: 'etcd-1', term: 2, lostAt: null }],
  [
    'keeps a failed leader until a successor is elected',
    [raft('etcd-1', 'leader', 2), process('etcd-1', 'down', 5), raft('etcd-2', 'candidate', 3, 6)],
    { id: 'etcd-1', term: 2, lostAt: 5 },
  ],
  [
    'marks a leader that steps down as lost',
    [raft('etcd-1', 'leader', 2), raft('etcd-1', 'follower', 3, 7)],
    { id: 'etcd-1', term: 2, lostAt: 7 },
  ],
  [
    'ignores a leader from an older term',
    [raft('etcd-2', 'leader', 3), raft('etcd-1', 'leader', 2)],
    { id: 'etcd-2', term: 3, lostAt: null },
  ],
])('etcd leadership: %s', (_, events, leader) => {
  expect(leaderAfter('etcd', events)).toEqual(leader)
})

test.each([
  [
    'is lost when it freezes',
    [process('kube-scheduler-1', 'frozen', 4)],
    { id: 'kube-scheduler-1', lostAt: 4 },
  ],
  [
    'recovers when it resumes',
    [process('kube-scheduler-1', 'frozen', 4), process('kube-scheduler-1', 'thawed', 6)],
    { id: 'kube-scheduler-1', lostAt: null },
  ],
  [
    'is lost when its apiserver stops',
    [process('kube-apiserver-1', 'down', 4)],
    { id: 'kube-scheduler-1', lostAt: 4 },
  ],
  [
    'is unaffected when a standby stops',
    [process('kube-scheduler-2', 'down', 4)],
    { id: 'kube-scheduler-1', lostAt: null },
  ],
  [
    'is lost when its host is cut off from all others',
    [event('master-1,master-2~*', 'fault', { id: 'fault-1', fault: 'partition', at: 4 })],
    { id: 'kube-scheduler-1', lostAt: 4 },
  ],
  [
    'is replaced',
    [process('kube-scheduler-1', 'down', 4), lease('kube-scheduler-2', true, 20)],
    { id: 'kube-scheduler-2', lostAt: null },
  ],
])('a scheduler that holds the Lease %s', (_, events, leader) => {
  expect(leaderAfter('kube-scheduler', [lease('kube-scheduler-1', true), ...events])).toMatchObject(leader)
})
