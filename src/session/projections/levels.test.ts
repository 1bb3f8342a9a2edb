import { expect, test } from 'vitest'
import type { TraceEvent } from '../../simulator/trace.ts'
import { classifyEvent, ROOT_CLASSIFICATION } from './levels.ts'

const event = (fields: object): TraceEvent =>
  ({ seq: 2, at: 0, process: 'p', cause: 0, ...fields }) as TraceEvent
const message = (type: string, content: object): TraceEvent =>
  event({ type, from: 'a', to: 'b', sentAt: 0, deliveredAt: 1, message: { type, ...content } })
const request = (method: string, path: string, body?: unknown): TraceEvent =>
  message('request', { request: { method, path, query: {}, headers: {}, body } })
const raft = (type: string): TraceEvent => message('raft', { message: { type } })

const NODE_STATUS = '/api/v1/nodes/node-1/status'
const TRACKED = { ...ROOT_CLASSIFICATION, isTracked: true }
const NOISE = { level: 'noise', inheritedLevel: 'noise', isTracked: false } as const

test.each([
  [
    'a user command',
    event({ type: 'command', command: { type: 'kubectl' } }),
    ROOT_CLASSIFICATION,
    'story',
    true,
  ],
  ['the boot', event({ type: 'command', command: { type: 'boot' } }), ROOT_CLASSIFICATION, 'story', false],
  ['a fault', event({ type: 'fault' }), ROOT_CLASSIFICATION, 'story', true],
  ['a request without a cause', request('GET', '/api/v1/pods'), ROOT_CLASSIFICATION, 'story', false],
  [
    'a periodic read of a mounted ConfigMap',
    request('GET', '/api/v1/namespaces/a/configmaps/b'),
    ROOT_CLASSIFICATION,
    'detail',
    false,
  ],
  ['a request caused by a tracked event', request('GET', '/api/v1/pods'), TRACKED, 'story', true],
  [
    'a Lease update, even with a tracked cause',
    request('PUT', '/apis/x/v1/namespaces/a/leases/b'),
    TRACKED,
    'noise',
    false,
  ],
  [
    'a login shell call to its machine',
    message('machine', { call: { method: 'GetSnapshot' } }),
    TRACKED,
    'detail',
    true,
  ],
  ['an Event', request('POST', '/api/v1/namespaces/default/events'), TRACKED, 'detail', false],
  ['a phase inside the apiserver', event({ type: 'phase' }), TRACKED, 'detail', true],
  [
    'a node heartbeat',
    request('PATCH', NODE_STATUS, { status: { conditions: [{ type: 'Ready' }] } }),
    ROOT_CLASSIFICATION,
    ...(['noise', false] as const),
  ],
  [
    'a node condition change',
    request('PATCH', NODE_STATUS, { status: { conditions: [{ type: 'Ready', lastTransitionTime: 'now' }] } }),
    ROOT_CLASSIFICATION,
    ...(['story', false] as const),
  ],
  ['a Raft heartbeat', raft('MsgHeartbeat'), ROOT_CLASSIFICATION, 'noise', false],
  ['a consequence of a heartbeat', request('GET', '/api/v1/pods'), NOISE, 'noise', false],
  ['an election without a tracked cause', raft('MsgPreVote'), NOISE, 'story', true],
  [
    'a leadership change caused by a Lease update',
    event({ type: 'leadership', leader: true }),
    NOISE,
    'story',
    false,
  ],
  ['a self-triggered sync', event({ type: 'reconcile', step: 'start' }), ROOT_CLASSIFICATION, 'story', true],
  [
    'a sync that a heartbeat caused',
    event({ type: 'reconcile', step: 'start', cause: 1 }),
    NOISE,
    'noise',
    false,
  ],
])('classifies %s', (_, traceEvent, parent, level, isTracked) => {
  const classification = classifyEvent(traceEvent, parent)
  expect([classification.level, classification.isTracked && classification.level !== 'noise']).toEqual([
    level,
    isTracked,
  ])
})
