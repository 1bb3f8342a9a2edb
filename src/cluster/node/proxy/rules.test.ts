import { expect, test } from 'vitest'
import type { EndpointSlice, Service } from '../../api/objects.ts'
import { asResourceVersion, asUid } from '../../api/objects.ts'
import { ruleText, serviceRules } from './rules.ts'

const NODE = { name: 'node-1', ip: '10.0.0.11', zone: 'a' }
const metadata = (name: string) => ({
  name,
  namespace: 'default',
  uid: asUid(name),
  resourceVersion: asResourceVersion(1),
  creationTimestamp: '2026-01-01T00:00:00Z',
})

const makeService = (spec: Partial<Service['spec']> = {}): Service => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: metadata('web'),
  spec: { clusterIP: '10.96.0.10', ports: [{ port: 80, protocol: 'TCP' }], ...spec },
  status: {},
})

type Conditions = { ready?: boolean; serving?: boolean; terminating?: boolean }
const endpoint = (address: string, conditions: Conditions = {}, nodeName = 'node-2') => ({
  addresses: [address],
  conditions,
  nodeName,
  targetRef: { kind: 'Pod', namespace: 'default', name: `pod-${address}` },
})
const makeSlice = (...endpoints: EndpointSlice['endpoints']): EndpointSlice => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: metadata('web-1'),
  addressType: 'IPv4',
  endpoints,
  ports: [{ port: 8080, protocol: 'TCP' }],
})

const textOf = (service: Service, ...slices: EndpointSlice[]): string[] =>
  serviceRules(service, slices, NODE, 'rr').map((rule) => `${rule.kind} ${ruleText(rule)}`)

const both = makeSlice(endpoint('10.1.0.3', {}, 'node-1'), endpoint('10.1.0.2'))
const leaving = { ready: false, serving: true, terminating: true }

test.each([
  [
    'two endpoints, by address',
    makeService(),
    both,
    ['ClusterIP 10.96.0.10:80 → 10.1.0.2:8080, 10.1.0.3:8080 (rr)'],
  ],
  [
    'leaving ones serve unless they say that they do not',
    makeService(),
    makeSlice(endpoint('10.1.0.2', { ready: false, terminating: true })),
    ['ClusterIP 10.96.0.10:80 → 10.1.0.2:8080 (rr)'],
  ],
  [
    'a load balancer that is a proxy',
    { ...makeService(), status: { loadBalancer: { ingress: [{ ip: '1.2.3.4', ipMode: 'Proxy' }] } } },
    makeSlice(),
    ['ClusterIP 10.96.0.10:80 → nothing: no endpoints (rr)'],
  ],
  ['none', makeService(), makeSlice(), ['ClusterIP 10.96.0.10:80 → nothing: no endpoints (rr)']],
  ['headless', makeService({ clusterIP: 'None' }), both, []],
  ['external name', makeService({ type: 'ExternalName' }), both, []],
  [
    'not ready ones are left out',
    makeService(),
    makeSlice(endpoint('10.1.0.2', { ready: false }), endpoint('10.1.0.3')),
    ['ClusterIP 10.96.0.10:80 → 10.1.0.3:8080 (rr)'],
  ],
  [
    'leaving ones serve while there are no others',
    makeService(),
    makeSlice(endpoint('10.1.0.2', leaving)),
    ['ClusterIP 10.96.0.10:80 → 10.1.0.2:8080 (rr)'],
  ],
  [
    'leaving ones do not serve beside others',
    makeService(),
    makeSlice(endpoint('10.1.0.2', leaving), endpoint('10.1.0.3')),
    ['ClusterIP 10.96.0.10:80 → 10.1.0.3:8080 (rr)'],
  ],
  [
    'node port, local only',
    makeService({
      type: 'NodePort',
      externalTrafficPolicy: 'Local',
      ports: [{ port: 80, nodePort: 30080, protocol: 'TCP' }],
    }),
    both,
    [
      'ClusterIP 10.96.0.10:80 → 10.1.0.2:8080, 10.1.0.3:8080 (rr)',
      'NodePort 10.0.0.11:30080 → 10.1.0.3:8080 (rr)',
    ],
  ],
  [
    'internal traffic, local only',
    makeService({ internalTrafficPolicy: 'Local' }),
    both,
    ['ClusterIP 10.96.0.10:80 → 10.1.0.3:8080 (rr)'],
  ],
  [
    'another port',
    makeService({ ports: [{ name: 'admin', port: 81 }] }),
    both,
    ['ClusterIP 10.96.0.10:81 → nothing: no endpoints (rr)'],
  ],
])('%s', (_name, service, slice, expected) => {
  expect(textOf(service, slice)).toEqual(expected)
})

const forZone = (name: string) => ({ forZones: [{ name }] })
const forNode = (name: string) => ({ ...forZone('a'), forNodes: [{ name }] })

test.each([
  ['its zone', [forZone('a'), forZone('b')], [0]],
  ['its node', [forNode('node-2'), forNode('node-1')], [1]],
  ['its zone, if none is for its node', [forNode('node-2'), { ...forNode('node-3'), ...forZone('b') }], [0]],
  ['all, if none is for its zone', [forZone('b'), forZone('c')], [0, 1]],
  ['all, if one has no hint', [forZone('a'), {}], [0, 1]],
])('with hints, a node takes the endpoints for %s', (_title, all, chosen) => {
  const slice = makeSlice(...all.map((hints, index) => ({ ...endpoint(`10.1.0.${index}`), hints })))
  const [rule] = serviceRules(makeService(), [slice], NODE, 'rr')
  expect(rule?.realServers.map(({ address }) => address)).toEqual(chosen.map((index) => `10.1.0.${index}`))
})
