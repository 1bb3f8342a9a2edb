import { expect, test } from 'vitest'
import type { FaultPrimitive } from '../../../kernel/fault-primitives.ts'
import { Kernel } from '../../../kernel/kernel.ts'
import { seconds } from '../../../kernel/micros.ts'
import type { ProcessDefinition } from '../../../kernel/process.ts'
import { hostName, processId } from '../../../kernel/process.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { Pod } from '../../api/objects.ts'
import { etcdMember } from '../../etcd/member.ts'
import { ApiserverHarness, makePod, objectIn } from '../testing/apiserver-harness.ts'

const PODS = '/api/v1/namespaces/default/pods'
const etcd = etcdMember as ProcessDefinition

test('an apiserver on three members of etcd serves every verb', () => {
  const harness = new ApiserverHarness({ members: 3, etcd })
  const watch = harness.watch(PODS, { resourceVersion: '0' })
  const pod = objectIn<Pod>(harness.call('POST', PODS, { body: makePod('web') }))
  expect(harness.call('GET', `${PODS}/web`).body).toEqual(pod)
  expect(harness.call('GET', PODS).body).toMatchObject({ items: [{ metadata: { name: 'web' } }] })
  harness.call('POST', `${PODS}/web/binding`, { body: { target: { kind: 'Node', name: 'node-1' } } })
  harness.call('DELETE', `${PODS}/web`, { body: { gracePeriodSeconds: 0 } })
  harness.advance(0.5)
  expect(watch.events().map(({ type }) => type)).toEqual(['ADDED', 'MODIFIED', 'MODIFIED', 'DELETED'])
  const page = harness.call('GET', '/api/v1/namespaces', { query: { limit: '3' } }).body as {
    metadata: { continue: string }
  }
  const rest = harness.call('GET', '/api/v1/namespaces', { query: { continue: page.metadata.continue } })
  expect(rest.body).toMatchObject({ items: [{ metadata: { name: 'kube-system' } }] })
})

test('a watch on Events that has more to catch up with than one answer holds misses nothing', () => {
  const harness = new ApiserverHarness({ members: 3, etcd })
  const events = '/api/v1/namespaces/default/events'
  const create = (name: string): string => {
    const involvedObject = { kind: 'Pod', name: 'web', namespace: 'default' }
    const body = { metadata: { name }, involvedObject, reason: 'Started', type: 'Normal' }
    return objectIn(harness.call('POST', events, { body })).metadata.resourceVersion
  }
  const resourceVersion = create('first')
  for (let number = 1; number <= 1_200; number++) create(`event-${number}`)
  const watch = harness.watch(events, { resourceVersion })
  harness.advance(2)
  expect(watch.events()).toHaveLength(1_200)
})

const crash = (member: number): FaultPrimitive => ({
  op: 'crash',
  process: processId(`etcd-${member}`),
  reason: 'killed',
})
const cutPower = (member: number): FaultPrimitive => ({ op: 'power-off', host: hostName(`etcd-${member}`) })

const losses = [1, 2].flatMap((seed) =>
  [1, 2, 3].flatMap((member) => [
    { way: 'crash', op: crash(member), member, seed },
    { way: 'power cut', op: cutPower(member), member, seed },
  ]),
)

test.each(losses)(
  'a $way of member $member at any moment of a write loses nothing (seed $seed)',
  ({ op: primitive, seed }) => {
    const harness = new ApiserverHarness({ members: 3, etcd, seed })
    const id = harness.send('POST', PODS, { body: makePod('web') })
    const outcomes = new Set<string>()
    while (harness.response(id) === undefined) {
      const twin = Kernel.restore({ ...harness.options, onEvent: () => {} }, harness.kernel.checkpoint())
      twin.inject('loss', 'etcd', [primitive], [], null)
      twin.runUntil(seconds(twin.now / 1_000_000 + 40))
      const { responses } = twin.stateOf(processId('kubectl')) as { responses: Record<number, HttpResponse> }
      const answer = responses[id]
      outcomes.add(
        answer?.status === 201 ? `created ${objectIn(answer).metadata.name}` : JSON.stringify(answer),
      )
      harness.kernel.step()
    }
    expect([...outcomes]).toEqual(['created web'])
  },
)

test('without a majority writes fail after 7 s, reads from the cache go on, and a returning member heals it', () => {
  const harness = new ApiserverHarness({ members: 3, etcd })
  harness.call('POST', PODS, { body: makePod('a') })
  harness.crash('etcd-1')
  harness.crash('etcd-2')
  harness.advance(1)
  const start = harness.kernel.now
  const write = harness.call('POST', PODS, { body: makePod('b') })
  expect(write).toMatchObject({ status: 500, body: { message: 'etcdserver: request timed out' } })
  expect((harness.kernel.now - start) / 1_000_000).toBeCloseTo(7, 0)
  expect(harness.call('GET', PODS).status).toBe(504)
  expect(harness.call('GET', PODS, { query: { resourceVersion: '0' } }).body).toMatchObject({
    items: [{ metadata: { name: 'a' } }],
  })
  harness.kernel.inject('start', 'etcd-1', [{ op: 'start', process: processId('etcd-1') }], [], null)
  harness.advance(10)
  expect(harness.call('POST', PODS, { body: makePod('c') }).status).toBe(201)
})
