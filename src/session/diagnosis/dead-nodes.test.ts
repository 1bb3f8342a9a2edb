// A dead node under several kinds of workloads at once.

import { expect, test } from 'vitest'
import { ownCluster } from '../../hosts/test-cluster/testing/own-cluster.ts'

const workloadOf = (kind: string, name: string, spec: object = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    ...spec,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { terminationGracePeriodSeconds: 300, containers: [{ name, image: 'acme/app' }] },
    },
  },
})

test('each StatefulSet is named while its Pod stays Terminating, and no DaemonSet is said to restart', async () => {
  const cluster = await ownCluster({ profile: 'cloud' })
  const sets = ['a', 'b', 'c'].map((name) =>
    workloadOf('StatefulSet', name, { replicas: 3, podManagementPolicy: 'Parallel' }),
  )
  await cluster.apply([...sets, workloadOf('DaemonSet', 'agent')])
  await expect(cluster).toBeHealthy()
  await cluster.fault({ fault: 'host-down', target: 'node-2' })
  await cluster.advance('8m')
  const problems = await cluster.diagnose()
  expect(JSON.stringify(problems[0])).toMatch(/Pod\/default\/a-\d.*out-of-service/)
  expect(problems.map(({ kind, subject }) => `${kind} ${subject}`)).toEqual([
    'pods-missing StatefulSet/default/a',
    'pods-missing StatefulSet/default/b',
    'pods-missing StatefulSet/default/c',
    'pods-missing DaemonSet/default/agent',
  ])
})
