// Tests the DaemonSet controller's backoff, which depends on timing and so has no differential test.
import { expect, test } from 'vitest'
import { Cluster } from '../testing/cluster.ts'

const DAEMON_SETS = '/apis/apps/v1/namespaces/default/daemonsets'
const PODS = '/api/v1/namespaces/default/pods'
const labels = { app: 'agent' }

const makeTemplate = (image: string) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'agent', image }], tolerations: [{ operator: 'Exists' }] },
})

test('a corrected template replaces a failed Pod without waiting for the backoff', () => {
  const cluster = new Cluster(['daemonset-controller', 'serviceaccount-controller'])
  const listPods = () =>
    cluster.pods().map(({ spec, status }) => `${spec.containers[0]?.image} ${status.phase}`)
  cluster.addNode('node-1')
  cluster.request('POST', DAEMON_SETS, {
    metadata: { name: 'agent' },
    spec: { selector: { matchLabels: labels }, template: makeTemplate('broken') },
  })
  // The Pod is replaced after about 1, 2, 4, 8 and 16 seconds, and would next be replaced after 32.
  for (let second = 0; second < 22; second++) {
    for (const { metadata, status } of cluster.pods())
      if (status.phase === 'Pending')
        cluster.request('PATCH', `${PODS}/${metadata.name}/status`, { status: { phase: 'Failed' } })
    cluster.runFor(1)
  }
  expect(listPods()).toEqual(['broken Failed'])
  cluster.request('PATCH', `${DAEMON_SETS}/agent`, { spec: { template: makeTemplate('corrected') } })
  cluster.runFor(2)
  expect(listPods()).toEqual(['corrected Pending'])
})
