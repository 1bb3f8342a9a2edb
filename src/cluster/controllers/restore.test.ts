import { expect, test } from 'vitest'
import type { ProcessDefinition } from '../../simulator/process.ts'
import { Simulator } from '../../simulator/simulator.ts'
import { apiserver } from '../apiserver/index.ts'
import { etcdMember } from '../etcd/member.ts'
import { createClusterNetwork } from '../network/network.ts'
import { lazyCode } from '../testing/lazy-code.ts'
import { createDefaultControllerManager } from './index.ts'
import { Cluster } from './testing/cluster.ts'

const definitions = {
  etcd: etcdMember as ProcessDefinition,
  'kube-apiserver': apiserver as ProcessDefinition,
  'kube-controller-manager': createDefaultControllerManager([]) as ProcessDefinition,
  kubectl: { kind: 'kubectl', init: () => ({ responses: {} }), handle: () => {} } as ProcessDefinition,
}

test('a controller-manager restored from a checkpoint in mid-sync continues identically', () => {
  const cluster = new Cluster()
  cluster.request('POST', '/apis/apps/v1/namespaces/default/deployments', {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      replicas: 3,
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
      },
    },
  })
  const { simulator } = cluster
  const until = simulator.now + 200_000
  const checkpoints = []
  while ((simulator.nextAt() ?? until) < until) {
    simulator.step()
    checkpoints.push(simulator.checkpoint())
  }
  simulator.runUntil(until as typeof simulator.now)
  expect(checkpoints.length).toBeGreaterThan(80)
  const digests = checkpoints.map((checkpoint) => {
    const restored = Simulator.restore(
      { definitions, network: createClusterNetwork([]), seed: 1, lazyCode },
      checkpoint,
    )
    restored.runUntil(until as typeof simulator.now)
    return restored.digest
  })
  expect(new Set(digests)).toEqual(new Set([simulator.digest]))
})

test('a restarted controller-manager waits for its old Lease to expire, then finishes the work', () => {
  const cluster = new Cluster()
  cluster.addNode('node-1')
  cluster.runWithKubelets(1)
  cluster.request('POST', '/apis/apps/v1/namespaces/default/replicasets', {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      replicas: 20,
      selector: { matchLabels: { app: 'web' } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'w', image: 'nginx:1.27' }] },
      },
    },
  })
  while (cluster.pods().length < 3) cluster.runFor(0.001)
  cluster.killManager()
  cluster.runWithKubelets(10)
  expect(cluster.pods().length).toBeLessThan(20)
  cluster.runWithKubelets(20)
  expect(cluster.pods()).toHaveLength(20)
  expect(cluster.trace('leadership').map(({ leader }) => leader)).toEqual([true, true])
})
