import { expect, test } from 'vitest'
import type { ContainerView, UsageView } from '../../../session/protocol/views.ts'
import { buildContainerGauges, buildPodGauges } from './gauges.ts'

const Mi = 2 ** 20
const NODE_BYTES = 4096 * Mi
const NO_USAGE = { used: 0, request: 0, limit: 0 }

const makeContainer = (usage: Partial<UsageView>, fields: Partial<ContainerView> = {}): ContainerView => ({
  name: 'shop',
  image: 'shop:1',
  state: 'running',
  exitCode: null,
  restarts: 0,
  runIntervals: [],
  usage: {
    cpu: NO_USAGE,
    memory: NO_USAGE,
    throttled: false,
    answerMillis: 0,
    qosClass: 'Burstable',
    samples: [],
    ...usage,
  },
  ...fields,
})

test('ends the bar at the limit and omits resources without a request', () => {
  const cpu = { used: 250, request: 100, limit: 500 }
  expect(buildContainerGauges(makeContainer({ cpu }), NODE_BYTES)).toEqual([
    {
      resource: 'cpu',
      used: '250m',
      request: '100m',
      limit: '500m',
      usedFraction: 0.5,
      requestFraction: 0.2,
      scaleMax: 500,
      outcome: null,
    },
  ])
})

test('scales the bar to fit the usage if there is no limit', () => {
  const [gauge] = buildContainerGauges(
    makeContainer({ cpu: { used: 1000, request: 100, limit: 0 } }),
    NODE_BYTES,
  )
  expect(gauge).toMatchObject({ limit: null, usedFraction: 1, requestFraction: 0.1 })
})

test('a container without requests is measured against the memory of its node', () => {
  expect(
    buildContainerGauges(makeContainer({ memory: { ...NO_USAGE, used: 3072 * Mi } }), NODE_BYTES),
  ).toMatchObject([{ resource: 'memory', used: '3Gi', request: null, usedFraction: 0.75 }])
})

test('shows no usage for an exited container, except memory at the limit after an OOM kill', () => {
  const usage = {
    cpu: { used: 500, request: 100, limit: 500 },
    memory: { used: 100 * Mi, request: 64 * Mi, limit: 128 * Mi },
    throttled: true,
  }
  expect(buildContainerGauges(makeContainer(usage), NODE_BYTES).map(({ outcome }) => outcome)).toEqual([
    'throttled',
    null,
  ])
  const killed = makeContainer(usage, { state: 'exited', endReason: 'OOMKilled', oomKillBytes: 128 * Mi })
  expect(buildContainerGauges(killed, NODE_BYTES)).toMatchObject([
    { used: null, usedFraction: 0, outcome: null },
    { used: '128Mi', usedFraction: 1, outcome: 'killed' },
  ])
})

test.each([
  ['gets a gauge that shows the missing request', true, [{ resource: 'cpu', request: null }]],
  ['gets no gauge if it requests CPU, because it may be about to start', false, []],
])('a container without usage data %s', (_case, lacksCpuRequest, gauges) => {
  const { usage: _usage, ...unmeasuredContainer } = makeContainer({}, { lacksCpuRequest })
  const containers = [makeContainer({ cpu: { used: 80, request: 200, limit: 250 } }), unmeasuredContainer]
  expect(buildPodGauges({ containers }, NODE_BYTES)[1]?.gauges).toMatchObject(gauges)
})
