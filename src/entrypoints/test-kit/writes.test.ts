// Tests `cluster.writes()` through the control API. `readers/exports/writes.test.ts` covers time travel.

import { expect, test } from 'vitest'
import type { Cluster, WriteFilter } from './cluster.ts'
import { startInProcessCluster } from './testing/in-process-cluster.ts'

async function startShop(): Promise<Cluster> {
  const cluster = await startInProcessCluster()
  await cluster.kubectl('create deployment shop --image=nginx:1.28 --replicas=3')
  await expect(cluster).toHaveReady('deployment/shop', 3)
  return cluster
}

test('lists the writes of a walkthrough, and those that no command caused, without making history', async () => {
  const cluster = await startShop()
  const walkthrough = await cluster.walkthrough()
  expect(await cluster.writes({ since: walkthrough.command })).toEqual(
    expect.arrayContaining([...walkthrough.writes]),
  )
  const [pod] = await cluster.list('pods')
  await cluster.fault({ fault: 'host-down', target: pod!.spec.nodeName! })
  await cluster.advance('6m')
  const digest = await cluster.digest()
  const deletions = await cluster.writes({ verb: 'delete', name: pod!.metadata.name })
  expect(deletions).toMatchObject([
    { actor: 'taint-eviction-controller', resource: 'pods', namespace: 'default' },
  ])
  for (const resource of ['pod', 'pods', 'po', 'Pod'])
    expect(await cluster.writes({ verb: 'delete', resource, name: /^shop-/g })).toEqual(deletions)
  const creations = await cluster.writes({ actor: 'replicaset-controller', verb: 'create', name: /^shop-/g })
  expect(creations.map(({ parent }) => parent === deletions[0]!.seq)).toEqual([false, false, false, true])
  expect(await cluster.writes({ actor: 'job-controller' })).toEqual([])
  expect(await cluster.digest()).toBe(digest)
})

test('`since` takes a write, a seq, a duration or a time', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  await cluster.kubectl('create configmap early')
  await cluster.advance('20s')
  const { now } = await cluster.state()
  await cluster.kubectl('create configmap late')
  const filter = { actor: 'kubectl', resource: 'cm', name: /^(early|late)$/ }
  const [early, late] = await cluster.writes(filter)
  expect([early?.name, late?.name]).toEqual(['early', 'late'])
  const date = new Date(Date.UTC(2026, 0, 1) + now / 1_000)
  for (const since of [early, early!.seq, '10s', now, late!.at, date, date.toISOString()])
    expect(await cluster.writes({ ...filter, since }), String(since)).toEqual([late])
  expect(await cluster.writes({ ...filter, since: late })).toEqual([])
  expect(await cluster.writes({ ...filter, since: 0 })).toEqual([early, late])
})

test('lists the accepted writes of a real client, also to a custom resource whose definition is deleted', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  const post = async (path: string, body: object): Promise<number> => {
    const headers = { 'content-type': 'application/json', 'user-agent': 'my-operator/1.0' }
    return (await fetch(cluster.server + path, { method: 'POST', headers, body: JSON.stringify(body) }))
      .status
  }
  await cluster.apply({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'services.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'services', kind: 'Service', shortNames: ['xs'] },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  })
  await cluster.advance('2s')
  expect(await cluster.writes({ actor: 'my-operator' })).toEqual([])
  const path = '/apis/example.com/v1/namespaces/default/services'
  const body = { apiVersion: 'example.com/v1', kind: 'Service', metadata: { name: 'tea' } }
  const statuses = [await post(`${path}?dryRun=All`, body), await post(path, body), await post(path, body)]
  expect(statuses).toEqual([201, 201, 409])
  const writes = await cluster.writes({ actor: 'my-operator' })
  expect(writes).toMatchObject([{ verb: 'create', resource: 'services', name: 'tea', parent: null }])
  expect(await cluster.writes({ resource: 'svc', name: 'tea' })).toEqual([])
  await cluster.kubectl('delete crd services.example.com')
  expect(await cluster.writes({ resource: 'xs', verb: 'create' })).toEqual(writes)
})

test('rejects a filter that could never match', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  const filters: readonly (readonly [unknown, string])[] = [
    [{ actr: 'kubelet' }, 'Did you mean "actor"?'],
    [{ kind: 'Pod' }, 'Did you mean "resource"?'],
    ['pods', 'expected an object'],
    [{ verb: 'deleted' }, 'expected one of create, update, patch, delete'],
    [{ verb: ['create', 'delete'] }, 'verb: expected a string'],
    [{ resource: 'pdos' }, 'no resource type "pdos"'],
    [{ resource: 'ev' }, "writes to events aren't listed"],
    [{ name: 'pod/web' }, 'without its type or namespace'],
    [{ name: '' }, 'name: expected a value'],
    [{ name: '$pod(web-)' }, 'nothing in the cluster matches'],
    [{ actor: 'scheduler' }, 'Did you mean "kube-scheduler"?'],
    [{ actor: 'default-scheduler' }, 'Did you mean "kube-scheduler"?'],
    [{ actor: 'system:kube-scheduler' }, 'Did you mean "kube-scheduler"?'],
    [{ actor: 'node-controller' }, 'Did you mean "node-lifecycle-controller"?'],
    [{ actor: 'system:serviceaccount:kube-system:job-controller' }, 'Did you mean "job-controller"?'],
    [{ actor: 'generic-garbage-collector' }, 'Did you mean "garbage-collector-controller"?'],
    [{ actor: 'horizontal-pod-autoscaler' }, 'Did you mean "horizontal-pod-autoscaler-controller"?'],
    [{ actor: 'node-1/kubelet' }, 'Did you mean "kubelet"?'],
    [{ actor: 'kubernetes-admin' }, 'Did you mean "kubectl"?'],
    [{ actor: 'replica-set-controller' }, 'Did you mean "replicaset-controller"?'],
    [{ actor: 'kube-controller-manager' }, 'name one controller'],
    [{ since: 'yesterday' }, 'a duration such as 5m'],
    [{ since: -1 }, 'a duration such as 5m'],
    [{ since: Date.parse('2026-03-02T09:00:00Z') }, 'neither a seq'],
    [{ since: new Date('2026-03-03') }, 'is in the future'],
    [{ since: null }, 'since: expected a write'],
  ]
  for (const [filter, message] of filters)
    await expect(cluster.writes(filter as WriteFilter), message).rejects.toThrow(message)
  for (const query of ['verbs=delete', 'verb=create&verb=delete'])
    expect((await fetch(`${cluster.control}/writes?${query}`)).status, query).toBe(400)
})
