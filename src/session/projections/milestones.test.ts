import { expect, test } from 'vitest'
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import type { MilestonePattern } from './milestones.ts'
import { createMilestoneReducer, noMilestones } from './milestones.ts'
import { objectFacts } from './object-facts.ts'

function buildTrace(events: readonly [seq: number, cause: number, facts: object][]): TraceEvent[] {
  return events.map(
    ([seq, cause, facts]) => ({ seq, cause, at: seq * 10, process: 'p', ...facts }) as RecordedEvent,
  )
}

const host = (step: 'up' | 'down', target: string): object => ({ type: 'host', step, target })
const write = (key: string, object: object = {}): object => ({
  type: 'storage',
  op: 'put',
  key,
  revision: 1,
  object,
  previous: null,
})

function findReached(patterns: readonly MilestonePattern[], events: readonly TraceEvent[]): string[] {
  const find = (seq: number): TraceEvent | undefined => events.find((event) => event.seq === seq)
  const lookup = { find, causeOf: (seq: number): number => find(seq)?.cause ?? 0 }
  const reduce = createMilestoneReducer(patterns, lookup, () => undefined)
  return events.reduce(reduce, noMilestones).reached.map(({ id, seq }) => `${id}@${seq}`)
}

test('only the first matching event reaches a milestone', () => {
  const events = buildTrace([
    [1, 0, host('up', 'a')],
    [2, 0, host('down', 'a')],
    [3, 0, host('down', 'b')],
  ])
  expect(findReached([{ id: 'down', on: { type: 'host', step: 'down' } }], events)).toEqual(['down@2'])
})

test('a milestone with several patterns is reached when all have matched, in any order', () => {
  const events = buildTrace([
    [1, 0, host('up', 'b')],
    [2, 0, host('up', 'b')],
    [3, 0, host('up', 'a')],
  ])
  const on = ['a', 'b'].map((target) => ({ type: 'host', target }))
  expect(findReached([{ id: 'both', on }], events)).toEqual(['both@3'])
})

test('`from` accepts consequences of the event, of its cause, or of the etcd request for a write', () => {
  const events = buildTrace([
    [1, 0, { type: 'etcd-request' }],
    [2, 1, { type: 'raft', from: 'a', to: 'b', deliveredAt: 20, message: {} }],
    [3, 2, write('/registry/pods/default/web')],
    [4, 0, host('up', 'stranger')],
    [5, 3, host('up', 'from the event')],
    [6, 2, host('up', 'from its cause')],
    [7, 1, host('up', 'from the request')],
  ])
  const patterns = (target: string): MilestonePattern[] => [
    { id: 'write', on: { type: 'storage', resource: 'pods' } },
    { id: 'then', from: 'write', on: { type: 'host', target } },
  ]
  expect(findReached(patterns('stranger'), events)).toEqual(['write@3'])
  expect(findReached(patterns('from the event'), events)).toEqual(['write@3', 'then@5'])
  expect(findReached(patterns('from its cause'), events)).toEqual(['write@3', 'then@6'])
  expect(findReached(patterns('from the request'), events)).toEqual(['write@3', 'then@7'])
})

test('a milestone can reference another whose event has been dropped', () => {
  const events = buildTrace([
    [1, 0, host('down', 'a')],
    [2, 1, { type: 'etcd-request' }],
    [3, 2, host('up', 'a')],
    [4, 0, host('up', 'a')],
  ])
  const patterns = [
    { id: 'gone', on: { type: 'host', step: 'down' } },
    { id: 'back', from: 'gone', on: { type: 'host', step: 'up', target: '$gone.target' } },
  ]
  const lookup = {
    find: () => expect.fail('looked for a dropped event'),
    causeOf: (seq: number) => events.find((event) => event.seq === seq)?.cause ?? 0,
  }
  const reduce = createMilestoneReducer(patterns, lookup, () => undefined)
  expect(events.reduce(reduce, noMilestones).reached.map(({ seq }) => seq)).toEqual([1, 3])
})

test('`after` requires an earlier event but no causal link', () => {
  const events = buildTrace([
    [1, 0, host('down', 'a')],
    [2, 0, host('down', 'b')],
  ])
  const patterns = [
    { id: 'one', on: { type: 'host', step: 'down' } },
    { id: 'two', after: 'one', on: { type: 'host', step: 'down' } },
  ]
  expect(findReached(patterns, events)).toEqual(['one@1', 'two@2'])
})

test('`$id.fact` resolves to a fact of another milestone, and matches nothing until that is reached', () => {
  const events = buildTrace([
    [1, 0, host('up', 'a')],
    [2, 0, host('down', 'a')],
    [3, 0, host('up', 'b')],
    [4, 0, host('up', 'a')],
  ])
  const patterns = [
    { id: 'back', on: { type: 'host', step: 'up', target: '$gone.target' } },
    { id: 'gone', on: { type: 'host', step: 'down' } },
  ]
  expect(findReached(patterns, events)).toEqual(['gone@2', 'back@4'])
})

test('a pattern can omit the type or match it with a regular expression', () => {
  const events = buildTrace([
    [1, 0, host('up', 'a')],
    [2, 0, host('down', 'b')],
  ])
  expect(findReached([{ id: 'any', on: { target: 'b' } }], events)).toEqual(['any@2'])
  expect(findReached([{ id: 'some', on: { type: '/^ho/', target: 'b' } }], events)).toEqual(['some@2'])
})

test('treats Object.prototype property names as ordinary names', () => {
  const events = buildTrace([
    [1, 0, host('up', 'a')],
    [2, 0, host('up', 'b')],
  ])
  const up = { type: 'host', step: 'up' }
  const patterns: MilestonePattern[] = [
    { id: 'then', from: 'constructor', on: { ...up, target: '$constructor.target' } },
    { id: 'never', on: { ...up, constructor: '/./' } },
    { id: 'neither', on: { ...up, target: '$constructor.constructor' } },
    { id: 'constructor', on: ['a', 'b'].map((target) => ({ type: 'host', target })) },
  ]
  expect(findReached(patterns, events)).toEqual(['constructor@2'])
})

const ready = (status: string) => ({ type: 'Ready', status })
test.each([
  [
    'pods',
    {
      metadata: {},
      spec: { nodeName: 'n', serviceAccountName: 'shop', containers: [{ image: 'a:1' }, { image: 'b' }] },
      status: { phase: 'Running', conditions: [ready('True')] },
    },
    {
      phase: 'Running',
      ready: 'True',
      scheduled: '',
      waiting: '',
      node: 'n',
      images: 'a:1 b',
      serviceAccount: 'shop',
      mountsToken: 'false',
      deleting: 'false',
    },
  ],
  [
    'pods',
    { metadata: { deletionTimestamp: 'now' }, spec: {}, status: {} },
    {
      phase: '',
      ready: '',
      scheduled: '',
      waiting: '',
      node: '',
      images: '',
      serviceAccount: '',
      mountsToken: 'false',
      deleting: 'true',
    },
  ],
  [
    'nodes',
    { spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] }, status: { conditions: [ready('Unknown')] } },
    { ready: 'Unknown', taints: 'a:NoSchedule' },
  ],
  [
    'deployments',
    {
      spec: { replicas: 3, template: { spec: { containers: [{ image: 'a:2' }] } } },
      status: { replicas: 4, updatedReplicas: 1, readyReplicas: 3, conditions: [{ reason: 'FailedCreate' }] },
    },
    {
      desired: '3',
      images: 'a:2',
      conditions: 'FailedCreate',
      replicas: '4',
      updatedReplicas: '1',
      readyReplicas: '3',
      availableReplicas: '0',
      unavailableReplicas: '0',
      terminatingReplicas: '0',
      collisionCount: '0',
    },
  ],
  ['configmaps', { data: { b: '2', a: '1' } }, { data: 'a=1 b=2' }],
  ['secrets', { data: { a: 'MQ==' } }, {}],
])('extracts facts from stored %s', (resource, stored, facts) => {
  expect(objectFacts(resource, stored)).toEqual(facts)
})
