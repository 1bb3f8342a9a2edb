import { expect, test } from 'vitest'
import { getEndpointPorts } from '../../api/endpoints/ports.ts'
import type { Endpoint, EndpointSlice, Service } from '../../api/objects.ts'
import { asResourceVersion, asUid } from '../../api/objects.ts'
import { bootControllers } from '../testing/boot.ts'
import { makeNode, makePod, makeService } from '../testing/builders.ts'
import { Cluster } from '../testing/cluster.ts'
import { belongsInEndpoints, podEndpointsChanged, podToEndpoint } from './endpoints.ts'
import { MAX_ENDPOINTS, planSlices } from './plan.ts'

const SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices'
const isWebSlice = (slice: EndpointSlice): boolean =>
  slice.metadata.labels?.['kubernetes.io/service-name'] === 'web'

test('creates an empty slice for a new Service, then adds its Pods as they become ready', () => {
  const cluster = new Cluster()
  cluster.addNode('node-1', { 'topology.kubernetes.io/zone': 'a' })
  cluster.runWithKubelets(1)
  cluster.request('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'web', labels: { team: 'shop' } },
    spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 'http' }] },
  })
  cluster.runFor(1)
  const slices = (): readonly EndpointSlice[] => cluster.list<EndpointSlice>(SLICES).filter(isWebSlice)
  expect(slices().map(({ endpoints }) => endpoints)).toEqual([[]])
  const containers = [{ name: 'web', image: 'nginx:1.27', ports: [{ name: 'http', containerPort: 8080 }] }]
  cluster.request('POST', '/apis/apps/v1/namespaces/default/replicasets', {
    metadata: { name: 'web' },
    spec: {
      replicas: 2,
      selector: { matchLabels: { app: 'web' } },
      template: { metadata: { labels: { app: 'web' } }, spec: { containers } },
    },
  })
  cluster.runWithKubelets(5)
  const [slice, ...others] = slices()
  expect(others).toEqual([])
  expect(slice?.ports).toEqual([{ name: '', port: 8080, protocol: 'TCP' }])
  expect(slice?.endpoints.map(({ conditions, nodeName, zone }) => ({ conditions, nodeName, zone }))).toEqual([
    { conditions: { ready: true, serving: true, terminating: false }, nodeName: 'node-1', zone: 'a' },
    { conditions: { ready: true, serving: true, terminating: false }, nodeName: 'node-1', zone: 'a' },
  ])
  expect(slice?.metadata.labels).toEqual({
    team: 'shop',
    'kubernetes.io/service-name': 'web',
    'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
  })
  cluster.request('DELETE', `/api/v1/namespaces/default/pods/${slice?.endpoints[0]?.targetRef?.name}`)
  cluster.runFor(0.5)
  expect(slices()[0]?.endpoints[0]?.conditions).toEqual({ ready: false, serving: true, terminating: true })
  cluster.request('DELETE', '/api/v1/namespaces/default/services/web')
  cluster.runWithKubelets(5)
  expect(slices()).toEqual([])
})

/** Creates a Service and one matching Pod, and returns before the slice is created. */
function bootWithService() {
  const world = bootControllers(['endpointslice-controller'])
  world.runFor(1)
  world.put('nodes', makeNode('a'))
  world.put('pods', makePod('p').running().onNode('a').status({ podIP: '10.0.0.1' }).build())
  world.runFor(1)
  world.put('services', makeService('web', { selector: { app: 'web' }, ports: [{ port: 80 }] }))
  const slices = (): EndpointSlice[] => world.list<EndpointSlice>('endpointslices').filter(isWebSlice)
  const addresses = (): string[] =>
    slices().flatMap(({ endpoints }) => endpoints.flatMap((entry) => entry.addresses))
  return { world, slices, addresses }
}

test('a Service recreated during a watch outage does not inherit the old expectations', () => {
  const { world, slices, addresses } = bootWithService()
  world.command({ type: 'lag', micros: 300_000 })
  // The slice is created, but the watches end before the controller observes it.
  world.runFor(0.2)
  world.breakWatches('/api/v1/services', '/apis/discovery.k8s.io/v1/endpointslices')
  world.command({ type: 'lag', micros: 0 })
  const [service] = world.list<Service>('services')
  world.remove('services', 'web')
  world.remove('endpointslices', slices()[0]!.metadata.name)
  world.put('services', { ...service!, metadata: { ...service!.metadata, uid: asUid('uid-of-another') } })
  world.runFor(20)
  expect(addresses()).toEqual(['10.0.0.1'])
})

test('repopulates a slice that was replaced by an empty one during a watch outage', () => {
  const { world, slices, addresses } = bootWithService()
  world.runFor(3)
  const [slice] = slices()
  expect(addresses()).toEqual(['10.0.0.1'])
  world.breakWatches('/apis/discovery.k8s.io/v1/endpointslices')
  const { name, uid } = slice!.metadata
  world.remove('endpointslices', name)
  const metadata = { ...slice!.metadata, uid: asUid('uid-of-another') }
  world.put('endpointslices', { ...slice!, metadata, endpoints: [] } as EndpointSlice)
  world.runFor(20)
  expect(addresses()).toEqual(['10.0.0.1'])
  expect(slices()[0]?.metadata.uid).not.toBe(uid)
})

test('replaces the slice of an earlier Service with the same name', () => {
  const { world, slices, addresses } = bootWithService()
  world.runFor(3)
  const [service] = world.list<Service>('services')
  const [old] = slices()
  world.put('services', { ...service!, metadata: { ...service!.metadata, uid: asUid('uid-of-another') } })
  world.runFor(3)
  expect(addresses()).toEqual(['10.0.0.1'])
  expect(slices()[0]?.metadata.uid).not.toBe(old!.metadata.uid)
})

test.each([
  { publishNotReadyAddresses: false, expected: [] },
  { publishNotReadyAddresses: true, expected: ['10.0.0.2'] },
])(
  'skips a Pod on a missing node unless publishNotReadyAddresses is set: $publishNotReadyAddresses',
  ({ publishNotReadyAddresses, expected }) => {
    const { world, addresses } = bootWithService()
    world.runFor(3)
    const [service] = world.list<Service>('services')
    world.put('services', {
      ...service!,
      spec: { ...service!.spec, publishNotReadyAddresses },
    } as Service)
    world.put('pods', makePod('q').running().onNode('gone').status({ podIP: '10.0.0.2' }).build())
    world.runFor(3)
    expect(addresses()).toEqual(['10.0.0.1', ...expected])
    const warnings = world.writes().filter((line) => line.includes('FailedToUpdateEndpointSlices'))
    expect(warnings.length > 0).toBe(expected.length === 0)
    for (const line of warnings)
      expect(line).toContain('skipping Pod q for Service default/web: Node gone Not Found')
  },
)

test('does not conflict with its own update when the watch lags', () => {
  const { world, addresses } = bootWithService()
  world.runFor(3)
  world.command({ type: 'lag', micros: 300_000 })
  world.put('pods', makePod('q').running().onNode('a').status({ podIP: '10.0.0.2' }).build())
  world.runFor(0.1)
  world.put('pods', makePod('r').running().onNode('a').status({ podIP: '10.0.0.3' }).build())
  world.runFor(5)
  expect(addresses()).toEqual(['10.0.0.1', '10.0.0.2', '10.0.0.3'])
  expect(world.writes().filter((line) => line.includes('FailedToUpdateEndpointSlices'))).toEqual([])
})

test('creates a new slice if the existing one loses its labels', () => {
  const { world, slices, addresses } = bootWithService()
  world.runFor(3)
  const [slice] = slices()
  const { labels: _labels, ...metadata } = slice!.metadata
  world.put('endpointslices', { ...slice!, metadata })
  world.runFor(20)
  expect(addresses()).toEqual(['10.0.0.1'])
})

const ports = [
  { name: 'a', port: 80, protocol: 'TCP' },
  { name: 'b', port: 90, protocol: 'TCP' },
]
const endpoint = (number: number): Endpoint => ({
  addresses: [`10.0.${Math.floor(number / 256)}.${number % 256}`],
})
const endpoints = (from: number, to: number): readonly Endpoint[] =>
  Array.from({ length: to - from }, (_, index) => endpoint(from + index))
const makeSlice = (name: string, sliceEndpoints: readonly Endpoint[], slicePorts = ports): EndpointSlice => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: {
    name,
    namespace: 'default',
    uid: asUid(name),
    resourceVersion: asResourceVersion('1'),
    creationTimestamp: '',
  },
  addressType: 'IPv4',
  endpoints: sliceEndpoints,
  ports: slicePorts,
})

// `expected` holds the numbers of slices to create, update and delete.
test.each([
  {
    what: 'splits endpoints into slices of 100',
    desired: endpoints(0, 250),
    existing: [],
    expected: [3, 0, 0],
  },
  {
    what: 'writes nothing if the endpoints are unchanged',
    desired: endpoints(0, 5),
    existing: [makeSlice('a', endpoints(0, 5))],
    expected: [0, 0, 0],
  },
  {
    what: 'adds a new endpoint to the fullest slice with spare capacity',
    desired: endpoints(0, 131),
    existing: [makeSlice('a', endpoints(0, 100)), makeSlice('b', endpoints(100, 130))],
    expected: [0, 1, 0],
  },
  {
    what: 'deletes a slice that becomes empty',
    desired: endpoints(0, 100),
    existing: [makeSlice('a', endpoints(0, 100)), makeSlice('b', endpoints(100, 130))],
    expected: [0, 0, 1],
  },
  {
    what: 'keeps the last slice when it becomes empty',
    desired: [],
    existing: [makeSlice('a', endpoints(0, 3))],
    expected: [0, 1, 0],
  },
  {
    what: 'creates a placeholder slice for a Service without endpoints',
    desired: [],
    existing: [],
    expected: [1, 0, 0],
  },
  {
    what: 'keeps an existing placeholder slice',
    desired: [],
    existing: [makeSlice('a', [], [])],
    expected: [0, 0, 0],
  },
  {
    what: 'does not modify full slices',
    desired: endpoints(0, 150),
    existing: [makeSlice('a', endpoints(0, 100))],
    expected: [1, 0, 0],
  },
  {
    what: 'adds the remainder to an existing slice after filling new ones',
    desired: endpoints(0, 250),
    existing: [makeSlice('a', endpoints(0, 62)), makeSlice('b', endpoints(62, 123))],
    expected: [1, 1, 0],
  },
  {
    what: 'does not split the remainder across existing slices',
    desired: endpoints(0, 300),
    existing: [makeSlice('a', endpoints(0, 74)), makeSlice('b', endpoints(74, 148))],
    expected: [2, 0, 0],
  },
  {
    what: 'reuses slices when the ports change and deletes the surplus',
    desired: endpoints(0, 120),
    existing: [0, 40, 80].map((from) =>
      makeSlice(`${from}`, endpoints(from, from + 40), [{ name: '', port: 81, protocol: 'TCP' }]),
    ),
    expected: [0, 2, 1],
  },
  {
    what: 'ignores the order of ports',
    desired: endpoints(0, 5),
    existing: [makeSlice('a', endpoints(0, 5), [...ports].reverse())],
    expected: [0, 0, 0],
  },
  {
    what: 'distinguishes host-network Pods that share an address',
    desired: ['p', 'q'].map((name) => ({ addresses: ['10.0.0.1'], targetRef: { name } })),
    existing: [makeSlice('a', [{ addresses: ['10.0.0.1'], targetRef: { name: 'p' } }])],
    expected: [0, 1, 0],
  },
])('$what', ({ desired, existing, expected }) => {
  const groups = desired.length === 0 ? [] : [{ ports, endpoints: desired }]
  const plan = planSlices(groups, existing, () => false)
  expect([plan.create.length, plan.update.length, plan.delete.length]).toEqual(expected)
  const touched = new Set([...plan.update, ...plan.delete].map(({ metadata }) => metadata.name))
  const resultingSlices = [
    ...existing.filter(({ metadata }) => !touched.has(metadata.name)),
    ...plan.update,
    ...plan.create,
  ]
  const actualAddresses = resultingSlices.flatMap((slice) =>
    slice.endpoints.map(({ addresses }) => addresses[0]),
  )
  expect(actualAddresses.sort()).toEqual(desired.map(({ addresses }) => addresses[0]).sort())
  expect(Math.max(0, ...resultingSlices.map((slice) => slice.endpoints.length))).toBeLessThanOrEqual(
    MAX_ENDPOINTS,
  )
})

test('fills slices that already need an update first, starting with the fullest', () => {
  const existing = [
    makeSlice('a', endpoints(0, 20)),
    makeSlice('b', endpoints(20, 80)),
    makeSlice('c', endpoints(80, 170)),
  ]
  const isStale = ({ metadata }: EndpointSlice): boolean => metadata.name !== 'c'
  const plan = planSlices([{ ports, endpoints: endpoints(0, 175) }], existing, isStale)
  expect(
    plan.update.map(({ metadata, endpoints: sliceEndpoints }) => [metadata.name, sliceEndpoints.length]),
  ).toEqual([
    ['b', 65],
    ['a', 20],
  ])
})

const service = makeService('web', {
  ports: [
    { name: 'http', port: 80, targetPort: 'web' },
    { name: 'plain', port: 90 },
  ],
})

test('resolves named ports against the Pod and omits those it does not define', () => {
  const pod = makePod('p')
    .spec({ containers: [{ name: 'c', ports: [{ name: 'web', containerPort: 8080 }] }] })
    .build()
  expect(getEndpointPorts(service, pod).map(({ name, port }) => [name, port])).toEqual([
    ['http', 8080],
    ['plain', 90],
  ])
  expect(getEndpointPorts(service, makePod('q').build()).map(({ name }) => name)).toEqual(['plain'])
  const init = { name: 'i', ports: [{ name: 'web', containerPort: 8081 }] }
  const withInit = (restartPolicy?: 'Always') =>
    makePod('r')
      .spec({ initContainers: [{ ...init, ...(restartPolicy === undefined ? {} : { restartPolicy }) }] })
      .build()
  expect(getEndpointPorts(service, withInit()).map(({ port }) => port)).toEqual([90])
  expect(getEndpointPorts(service, withInit('Always')).map(({ port }) => port)).toEqual([8081, 90])
})

const running = makePod('p').running().onNode('a').status({ podIP: '10.0.0.1' })
test.each([
  { what: 'that has no IP address', pod: makePod('p').running().build(), expected: false },
  { what: 'that is running', pod: running.build(), expected: true },
  {
    what: 'that has finished',
    pod: makePod('p').status({ phase: 'Succeeded', podIP: '10.0.0.1' }).build(),
    expected: false,
  },
])('a Pod $what belongs in the endpoints: $expected', ({ pod, expected }) =>
  expect(belongsInEndpoints(pod)).toBe(expected),
)

test('readiness and termination decide the conditions', () => {
  const pod = running.build()
  expect(podToEndpoint(pod, service, undefined).conditions).toEqual({
    ready: true,
    serving: true,
    terminating: false,
  })
  const terminatingPod = { ...pod, metadata: { ...pod.metadata, deletionTimestamp: 'now' } }
  expect(podToEndpoint(terminatingPod, service, undefined).conditions).toEqual({
    ready: false,
    serving: true,
    terminating: true,
  })
  expect(podEndpointsChanged(pod, terminatingPod)).toBe(true)
  expect(podEndpointsChanged(pod, { ...pod })).toBe(false)
})
