import { expect, test } from 'vitest'
import type { Endpoints, KubeList, KubeObject, Pod } from '../../api/objects.ts'
import { resourcePath } from '../../api/resources.ts'
import { EXTRA_KINDS } from '../kinds/index.ts'
import { ApiserverHarness, makePod, responseObject } from '../testing/apiserver-harness.ts'

const harness = new ApiserverHarness()
const PODS = '/api/v1/namespaces/default/pods'
const RUNTIME_CLASSES = '/apis/node.k8s.io/v1/runtimeclasses'

const listNames = (path: string): readonly string[] =>
  responseObject<KubeObject & KubeList>(harness.call('GET', path)).items.map(({ metadata }) => metadata.name)

test.each(EXTRA_KINDS.map((names) => [names.kind, names] as const))(
  '%s is listed and watched',
  (_kind, { ref }) => {
    const path = resourcePath(ref, 'default')
    const watch = harness.watch(path)
    expect(harness.call('GET', path)).toMatchObject({ status: 200, body: { kind: `${ref.kind}List` } })
    expect(watch.ended()).toBe(false)
  },
)

test('maintains the default FlowSchemas and an IPAddress for each Service', () => {
  const flowSchemasPath = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas'
  expect(listNames(flowSchemasPath)).toHaveLength(13)
  harness.call('DELETE', `${flowSchemasPath}/probes`)
  expect(listNames(flowSchemasPath)).toContain('probes')
  const ipAddressesPath = '/apis/networking.k8s.io/v1/ipaddresses'
  const before = listNames(ipAddressesPath)
  const body = { metadata: { name: 'web' }, spec: { ports: [{ port: 80 }] } }
  harness.call('POST', '/api/v1/namespaces/default/services', { body })
  expect(listNames(ipAddressesPath)).toHaveLength(before.length + 1)
  harness.call('DELETE', '/api/v1/namespaces/default/services/web')
  expect(listNames(ipAddressesPath)).toEqual(before)
})

test('a Pod requires its RuntimeClass and inherits its overhead and node selector', () => {
  const body = makePod('boxed', { runtimeClassName: 'gvisor' })
  expect(harness.call('POST', PODS, { body }).body).toMatchObject({
    message: 'pods "boxed" is forbidden: pod rejected: RuntimeClass "gvisor" not found',
  })
  const runtimeClass = {
    metadata: { name: 'gvisor' },
    handler: 'runsc',
    overhead: { podFixed: { memory: '64Mi' } },
    scheduling: { nodeSelector: { sandbox: 'yes' } },
  }
  harness.call('POST', RUNTIME_CLASSES, { body: runtimeClass })
  const { spec } = responseObject<Pod>(harness.call('POST', PODS, { body }))
  expect(spec).toMatchObject({ overhead: { memory: '64Mi' }, nodeSelector: { sandbox: 'yes' } })
  const podWithSelector = (sandbox: string) => ({
    body: makePod(sandbox, { runtimeClassName: 'gvisor', nodeSelector: { sandbox } }),
  })
  expect(harness.call('POST', PODS, podWithSelector('yes')).status).toBe(201)
  expect(harness.call('POST', PODS, podWithSelector('no')).body).toMatchObject({
    message:
      'pods "no" is forbidden: conflict: runtimeClass.scheduling.nodeSelector[sandbox] = yes; pod.spec.nodeSelector[sandbox] = no',
  })
  const podWithOverhead = makePod('heavy', { overhead: { memory: '1Gi' } })
  expect(harness.call('POST', PODS, { body: podWithOverhead }).body).toMatchObject({
    message:
      'pods "heavy" is forbidden: pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
  })
})

test('rejects an invalid value with the upstream message', () => {
  const body = { metadata: { name: 'x' }, handler: 'a.b' }
  expect(harness.call('POST', RUNTIME_CLASSES, { body }).body).toMatchObject({
    message: 'RuntimeClass.node.k8s.io "x" is invalid: handler: Invalid value: "a.b": must not contain dots',
  })
})

test('apiserver_request_total counts requests', () => {
  const readRequestCount = (): number => {
    const text = String(harness.call('GET', '/metrics').body)
    return Number(
      /apiserver_request_total\{code="404",.*resource="pods",.*verb="GET"\} (\d+)/.exec(text)?.[1] ?? 0,
    )
  }
  const before = readRequestCount()
  harness.call('GET', `${PODS}/nobody`)
  expect(readRequestCount()).toBe(before + 1)
})

test('an Endpoints watch receives events when the EndpointSlices of a Service change', () => {
  const namespacePath = '/api/v1/namespaces/default'
  const slicesPath = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices'
  const ports = [{ port: 80, name: '', protocol: 'TCP' }]
  harness.call('POST', `${namespacePath}/services`, {
    body: { metadata: { name: 'shop', labels: { a: 'b' } }, spec: { selector: { app: 'shop' }, ports } },
  })
  const watch = harness.watch(`${namespacePath}/endpoints`, { fieldSelector: 'metadata.name=shop' })
  const labels = {
    a: 'b',
    'kubernetes.io/service-name': 'shop',
    'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
  }
  const buildSlice = (name: string, ip: string, ready: boolean) => ({
    metadata: { name, labels },
    addressType: 'IPv4',
    ports,
    endpoints: [{ addresses: [ip], conditions: { ready } }],
  })
  harness.call('POST', slicesPath, { body: buildSlice('shop-1', '10.0.0.2', true) })
  harness.call('POST', slicesPath, { body: buildSlice('shop-2', '10.0.0.1', true) })
  harness.call('PUT', `${slicesPath}/shop-1`, { body: buildSlice('shop-1', '10.0.0.2', false) })
  harness.advance(0.1)
  const events = watch.events().map(({ type, object }) => [type, (object as Endpoints).subsets])
  const expectedPorts = [{ port: 80, protocol: 'TCP' }]
  expect(events).toEqual([
    ['ADDED', [{ addresses: [{ ip: '10.0.0.2' }], ports: expectedPorts }]],
    ['MODIFIED', [{ addresses: [{ ip: '10.0.0.1' }, { ip: '10.0.0.2' }], ports: expectedPorts }]],
    [
      'MODIFIED',
      [{ addresses: [{ ip: '10.0.0.1' }], notReadyAddresses: [{ ip: '10.0.0.2' }], ports: expectedPorts }],
    ],
  ])
  // Terminating Pods and Pods without the Service's named port are omitted.
  const draining = [{ addresses: ['10.0.0.2'], conditions: { ready: false, terminating: true } }]
  harness.call('PUT', `${slicesPath}/shop-1`, {
    body: { ...buildSlice('shop-1', '', false), endpoints: draining },
  })
  harness.call('POST', slicesPath, { body: { ...buildSlice('shop-3', '10.0.0.3', true), ports: [] } })
  harness.advance(0.1)
  expect((harness.call('GET', `${namespacePath}/endpoints/shop`).body as Endpoints).subsets).toEqual([
    { addresses: [{ ip: '10.0.0.1' }], ports: expectedPorts },
  ])
  harness.call('DELETE', `${namespacePath}/services/shop`)
  expect(harness.call('GET', `${namespacePath}/endpoints/shop`).status).toBe(404)
})

test('a FlowSchema subject with the field of another kind is told which kind that is', () => {
  const subjects = [{ kind: 'User', user: { name: 'ann' }, group: { name: 'team' } }]
  const body = { metadata: { name: 'mixed' }, spec: { rules: [{ subjects }] } }
  expect(
    harness.call('POST', '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas', { body }).body,
  ).toMatchObject({
    message: expect.stringContaining("group is forbidden when subject kind is not 'Group'"),
  })
})
