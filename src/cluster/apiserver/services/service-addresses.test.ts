import { expect, test } from 'vitest'
import type { Service } from '../../api/objects.ts'
import { ApiserverHarness, responseObject } from '../testing/apiserver-harness.ts'
import { allocateServiceAddresses, createServiceAddresses } from './service-addresses.ts'

const SERVICES = '/api/v1/namespaces/default/services'
const MERGE = { 'content-type': 'application/merge-patch+json' }

const makeService = (name: string, spec: object = {}): object => ({
  metadata: { name },
  spec: { ports: [{ port: 80 }], selector: { app: 'web' }, ...spec },
})

const create = (harness: ApiserverHarness, name: string, spec: object = {}): Service =>
  responseObject<Service>(harness.call('POST', SERVICES, { body: makeService(name, spec) }))

test('the kubernetes Service has the first IP address of the range', () => {
  const harness = new ApiserverHarness()
  const service = responseObject<Service>(harness.call('GET', `${SERVICES}/kubernetes`))
  expect(service.spec).toMatchObject({ clusterIP: '10.96.0.1', ports: [{ port: 443, targetPort: 6443 }] })
})

test('each Service gets a unique cluster IP, which is released on deletion', () => {
  const harness = new ApiserverHarness()
  const services = ['a', 'b', 'c'].map((name) => create(harness, name))
  const addresses = services.map(({ spec }) => spec.clusterIP ?? '')
  for (const address of addresses) expect(address).toMatch(/^10\.(9[6-9]|10\d|11[01])\.\d+\.\d+$/)
  expect(new Set(addresses).size).toBe(3)
  expect(services[0]?.spec.clusterIPs).toEqual([addresses[0]])
  harness.call('DELETE', `${SERVICES}/a`)
  harness.advance(0.1)
  expect(create(harness, 'again', { clusterIP: addresses[0] }).spec.clusterIP).toBe(addresses[0])
})

test.each([
  ['10.96.0.1', 'failed to allocate IP 10.96.0.1: provided IP is already allocated'],
  ['192.168.0.1', 'failed to allocate IP 192.168.0.1: the provided network does not match the current range'],
])('the cluster IP %s cannot be allocated', (clusterIP, message) => {
  const harness = new ApiserverHarness()
  const response = harness.call('POST', SERVICES, { body: makeService('a', { clusterIP }) })
  expect(response.body).toMatchObject({
    code: 422,
    reason: 'Invalid',
    message: expect.stringContaining(message),
  })
})

test('headless and ExternalName Services get no cluster IP', () => {
  const harness = new ApiserverHarness()
  expect(create(harness, 'a', { clusterIP: 'None' }).spec.clusterIP).toBe('None')
  expect(
    create(harness, 'b', { type: 'ExternalName', externalName: 'example.com' }).spec.clusterIP,
  ).toBeUndefined()
})

test('node ports are allocated exclusively and preserved across updates', () => {
  const harness = new ApiserverHarness()
  const service = create(harness, 'a', { type: 'NodePort' })
  const port = service.spec.ports?.[0]?.nodePort ?? 0
  expect(port).toBeGreaterThanOrEqual(30_000)
  expect(port).toBeLessThanOrEqual(32_767)
  const body = { metadata: { labels: { a: 'b' } } }
  const patched = responseObject<Service>(harness.call('PATCH', `${SERVICES}/a`, { headers: MERGE, body }))
  expect(patched.spec.ports?.[0]?.nodePort).toBe(port)
  expect(patched.spec.clusterIP).toBe(service.spec.clusterIP)
  const conflicting = makeService('b', { type: 'NodePort', ports: [{ port: 80, nodePort: port }] })
  expect(harness.call('POST', SERVICES, { body: conflicting }).body).toMatchObject({
    code: 422,
    message: expect.stringContaining('provided port is already allocated'),
  })
  const outOfRangeService = makeService('b', { type: 'NodePort', ports: [{ port: 80, nodePort: 80 }] })
  expect(harness.call('POST', SERVICES, { body: outOfRangeService }).body).toMatchObject({
    message: expect.stringContaining('The range of valid ports is 30000-32767'),
  })
})

test('rejected and dry-run requests release their allocations', () => {
  const harness = new ApiserverHarness()
  create(harness, 'a')
  harness.advance(0.1)
  const before = harness.server.addresses.addresses.size
  const { clusterIP } = responseObject<Service>(harness.call('GET', `${SERVICES}/a`)).spec
  expect(harness.call('POST', SERVICES, { body: makeService('a', { clusterIP }) }).status).toBe(409)
  expect(harness.server.addresses.addresses.has(clusterIP ?? '')).toBe(true)
  expect(harness.call('POST', SERVICES, { body: makeService('a') }).status).toBe(409)
  expect(harness.call('POST', SERVICES, { query: { dryRun: 'All' }, body: makeService('b') }).status).toBe(
    201,
  )
  const invalidService = makeService('c', { type: 'NodePort', ports: [{ port: 80, nodePort: 80 }] })
  expect(harness.call('POST', SERVICES, { body: invalidService }).status).toBe(422)
  expect(harness.server.addresses.addresses.size).toBe(before)
})

test('node port numbers are shared across protocols', () => {
  const harness = new ApiserverHarness()
  const ports = [
    { name: 'tcp', port: 53 },
    { name: 'udp', port: 53, protocol: 'UDP' },
  ]
  const nodePorts = create(harness, 'dns', { type: 'NodePort', ports }).spec.ports?.map(
    ({ nodePort }) => nodePort,
  )
  expect(nodePorts?.[1]).toBe(nodePorts?.[0])
  const conflicting = { type: 'NodePort', ports: [{ port: 1, protocol: 'SCTP', nodePort: nodePorts?.[0] }] }
  expect(harness.call('POST', SERVICES, { body: makeService('b', conflicting) }).status).toBe(422)
})

test('a LoadBalancer with the Local traffic policy gets a health check node port', () => {
  const harness = new ApiserverHarness()
  const { spec } = create(harness, 'a', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' })
  expect(spec.healthCheckNodePort).toBeGreaterThanOrEqual(30_000)
  const patched = harness.call('PATCH', `${SERVICES}/a`, {
    headers: MERGE,
    body: { spec: { type: 'ClusterIP' } },
  })
  expect(responseObject<Service>(patched).spec).not.toHaveProperty('healthCheckNodePort')
  harness.advance(0.1)
  expect(harness.server.addresses.ports.size).toBe(0)
})

test('a rejected Service releases its random node ports', () => {
  const state = createServiceAddresses()
  const service = makeService('a', { type: 'NodePort', ports: [{ port: 80 }, { port: 81, nodePort: 1 }] })
  expect(allocateServiceAddresses(state, service as Service, null, () => 0).ok).toBe(false)
  expect(state.ports.size).toBe(0)
})
