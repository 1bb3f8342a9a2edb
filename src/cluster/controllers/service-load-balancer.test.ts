import { expect, test } from 'vitest'
import type { RequestEffect } from '../client/index.ts'
import { serviceLoadBalancerController } from './service-load-balancer.ts'
import type { SyncEffect } from './shared/effects.ts'
import { Cluster } from './testing/cluster.ts'

const SERVICES = '/api/v1/namespaces/default/services'

const makeService = (name: string) => ({
  metadata: { namespace: 'default', name },
  spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
  status: {},
})

test('a Service that becomes ClusterIP during provisioning gets no address', () => {
  const cluster = new Cluster([serviceLoadBalancerController.name])
  cluster.request('POST', SERVICES, makeService('web'))
  cluster.runFor(1)
  cluster.request('PATCH', `${SERVICES}/web`, { spec: { type: 'ClusterIP' } })
  cluster.runFor(5)
  expect(cluster.writes()).toContainEqual(expect.stringContaining('EnsuringLoadBalancer'))
  expect(cluster.requests(0)).not.toContain(`PATCH ${SERVICES}/web/status`)
})

test('the address of a deleted Service is reused', () => {
  const cluster = new Cluster([serviceLoadBalancerController.name])
  for (const name of ['a', 'b']) {
    cluster.request('POST', SERVICES, makeService(name))
    cluster.runFor(5)
    expect(cluster.request('GET', `${SERVICES}/${name}`)).toHaveProperty(
      'status.loadBalancer.ingress.0.ip',
      '203.0.113.1',
    )
    cluster.request('DELETE', `${SERVICES}/${name}`)
  }
})

test('Services get distinct pool addresses while the cache is stale', () => {
  const staleCache = new Map(['a', 'b'].map((name) => [`default/${name}`, makeService(name)]))
  const pool = { metadata: { name: 'pool' }, spec: { addresses: ['10.0.0.1-10.0.0.9'] } }
  const memory = new Map<string, unknown>()
  const patches: unknown[] = []
  const perform = (effect: SyncEffect | RequestEffect | { readonly effect: 'cluster-profile' }): unknown => {
    if (effect.effect === 'cluster-profile') return { loadBalancers: 'address-pools' }
    if (effect.effect === 'cache-get') return staleCache.get(effect.key)
    if (effect.effect === 'cache-list')
      return effect.ref.kind === 'Service' ? [...staleCache.values()] : [pool]
    if (effect.effect === 'memory-set') return memory.set(effect.key, effect.value)
    if (effect.effect === 'memory-entries') return [...memory]
    if (effect.effect !== 'request') return undefined
    patches.push(effect.body)
    return { ok: true }
  }
  for (const key of staleCache.keys()) {
    const task = serviceLoadBalancerController.sync(key)
    let step = task.next()
    while (!step.done) step = task.next(perform(step.value as SyncEffect))
  }
  expect(patches).toMatchObject(
    ['10.0.0.1', '10.0.0.2'].map((ip) => ({ status: { loadBalancer: { ingress: [{ ip }] } } })),
  )
})
