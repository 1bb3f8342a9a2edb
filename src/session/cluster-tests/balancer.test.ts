// External clients come in through a load balancer. It sends them to each machine in turn, and skips machines that do not
// answer.
import { expect, test } from 'vitest'
import type { Topology } from '../../cluster/world.ts'
import { Programs } from '../testing/programs.ts'

const SHOP = 'default/web'

/** Three Pods on three nodes, a Service that can be reached from outside, and five requests a second to it. */
function openShop(more: Partial<Topology> = {}, policy = 'Cluster', replicas = 3): Programs {
  const cluster = new Programs(3, more)
  cluster.kubectl(`create deployment web --image=nginx:1.27 --replicas=${replicas}`, {}, 10)
  cluster.kubectl('expose deployment web --port=80 --type=NodePort')
  cluster.kubectl(`patch service web -p '{"spec":{"externalTrafficPolicy":"${policy}"}}'`)
  cluster.do({ do: 'send-requests', service: SHOP })
  cluster.run(5)
  return cluster
}

const shareOf = ({ serviceRequests }: Programs): number | null | undefined =>
  serviceRequests.services[SHOP]?.share

/** The machines that receive requests during the next two seconds. */
function entrances(cluster: Programs): readonly string[] {
  const since = cluster.kernel.now
  cluster.run(2)
  return [
    ...new Set(cluster.serviceRequests.latest.filter(({ at }) => at > since).map(({ entrance }) => entrance)),
  ].sort()
}

const strike = (cluster: Programs, fault: string, target: string): string =>
  String(cluster.do({ do: 'fault', spec: { fault, target }, as: null }))

test.each(['node-1', 'node-3'])(
  'clients outlive a power cut of %s, and come by it again afterwards',
  (node) => {
    const cluster = openShop()
    const others = ['node-1', 'node-2', 'node-3'].filter((name) => name !== node)
    expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3'])
    const id = strike(cluster, 'host-down', node)
    // The dead machine answers no request. The other two machines answer two requests in three.
    cluster.run(6)
    expect(shareOf(cluster)).toBe(44)
    // The balancer has dropped the machine by now, and the share follows at once.
    cluster.run(3)
    expect(shareOf(cluster)).toBeGreaterThanOrEqual(60)
    cluster.run(4)
    expect(entrances(cluster)).toEqual(others)
    // The rules contain the node's Pod until the heartbeat has been missing for 50 s.
    expect(shareOf(cluster)).toBe(67)
    cluster.run(45)
    expect(shareOf(cluster)).toBe(100)
    cluster.do({ do: 'heal', id })
    cluster.run(15)
    expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3'])
    expect(shareOf(cluster)).toBe(100)
  },
)

test('a machine without kube-proxy is left out, though its rules still lead to Pods', () => {
  const cluster = openShop()
  strike(cluster, 'process-down', 'node-2/kube-proxy')
  cluster.run(8)
  expect(entrances(cluster)).toEqual(['node-1', 'node-3'])
  expect(shareOf(cluster)).toBe(100)
})

test('of a single machine the balancer has no choice', () => {
  const cluster = openShop({ balancer: ['node-3'] })
  strike(cluster, 'process-down', 'node-3/kube-proxy')
  cluster.run(8)
  expect(entrances(cluster)).toEqual(['node-3'])
  expect(shareOf(cluster)).toBe(100)
})

test('a cordoned node goes on taking clients, and one that joins takes some soon', () => {
  const cluster = openShop()
  cluster.kubectl('cordon node-1')
  cluster.do({ do: 'add-node' })
  cluster.run(20)
  expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3', 'node-4'])
  expect(shareOf(cluster)).toBe(100)
})

test('where only Pods of the same node count, clients come in where there is one', () => {
  const cluster = openShop({}, 'Local', 1)
  const [taking, ...others] = entrances(cluster)
  expect(others).toEqual([])
  expect(shareOf(cluster)).toBe(100)
  cluster.kubectl(`cordon ${taking}`)
  cluster.kubectl('delete pod -l app=web', {}, 20)
  expect(entrances(cluster)).not.toContain(taking)
  expect(shareOf(cluster)).toBe(100)
})

test('where DNS leads clients to all machines, one without a Pod drops them', () => {
  const cluster = openShop({}, 'Local', 2)
  cluster.do({ do: 'stop-requests', service: SHOP })
  cluster.do({ do: 'send-requests', service: SHOP, doors: ['node-1', 'node-2', 'node-3'] })
  cluster.run(20)
  expect(shareOf(cluster)).toBe(67)
  const ends = cluster.serviceRequests.latest.flatMap(({ end }) => end?.how ?? [])
  expect(new Set(ends)).toEqual(new Set(['200', 'timed-out']))
})

/** The same Service without access from outside. Programs on the nodes send requests to it. */
function openWithin(): Programs {
  const cluster = new Programs(3)
  cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3', {}, 10)
  cluster.kubectl('expose deployment web --port=80')
  cluster.do({ do: 'send-requests', service: SHOP })
  cluster.run(5)
  return cluster
}

test.each(['node-1', 'node-3'])(
  'clients on nodes outlive a power cut of %s, and come back with it',
  (node) => {
    const cluster = openWithin()
    const others = ['node-1', 'node-2', 'node-3'].filter((name) => name !== node)
    expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3'])
    const id = strike(cluster, 'host-down', node)
    cluster.run(10)
    expect(entrances(cluster)).toEqual(others)
    expect(shareOf(cluster)).toBe(67)
    cluster.run(50)
    expect(shareOf(cluster)).toBe(100)
    cluster.do({ do: 'heal', id })
    cluster.run(15)
    expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3'])
    cluster.do({ do: 'add-node' })
    cluster.run(15)
    expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3', 'node-4'])
  },
)

test('a Service without an address has clients in Pods, who outlive a power cut, too', () => {
  const cluster = new Programs(3)
  cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=3', {}, 10)
  cluster.kubectl('expose deployment web --port=80 --cluster-ip=None')
  cluster.do({ do: 'send-requests', service: SHOP })
  cluster.run(5)
  expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3'])
  expect(shareOf(cluster)).toBe(100)
  strike(cluster, 'host-down', 'node-1')
  cluster.run(10)
  expect(entrances(cluster)).toEqual(['node-2', 'node-3'])
  expect(shareOf(cluster)).toBeLessThan(100)
  cluster.run(60)
  expect(shareOf(cluster)).toBe(100)
})

test('without any power nobody sends requests, and nobody waits for an answer; with it all go on', () => {
  const cluster = openWithin()
  const cuts = ['node-1', 'node-2', 'node-3'].map((node) => strike(cluster, 'host-down', node))
  cluster.run(3)
  expect(entrances(cluster)).toEqual([])
  expect(cluster.serviceRequests.services[SHOP]?.perSecond).toBe(5)
  expect(cluster.serviceRequests.latest.filter(({ end }) => end === null)).toEqual([])
  for (const id of cuts) cluster.do({ do: 'heal', id })
  cluster.run(90)
  expect(entrances(cluster)).toEqual(['node-1', 'node-2', 'node-3'])
  expect(shareOf(cluster)).toBe(100)
})

test('a machine that hung does not catch up on its requests', () => {
  const cluster = openWithin()
  const id = strike(cluster, 'process-frozen', 'node-2/containerd')
  cluster.run(20)
  cluster.do({ do: 'heal', id })
  const { now } = cluster.kernel
  cluster.run(2)
  expect(cluster.serviceRequests.latest.filter(({ at }) => at > now).length).toBeLessThanOrEqual(10)
})
