import { expect, test } from 'vitest'
import type { Pod, ReplicaSet } from '../../api/objects.ts'
import { asUid } from '../../api/objects.ts'
import { microsUntilAvailable } from '../shared/pod-state.ts'
import { bootControllers } from '../testing/boot.ts'
import { makePod, makeReplicaSet } from '../testing/builders.ts'
import { getPodsToDelete, log2Age } from '../workload/deletion-order.ts'

test('creates one Pod and updates the status with the same writes as a real control plane', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(1).build())
  world.runFor(1)
  world.makePodsReady()
  world.runFor(1)
  expect(world.writes()).toEqual([
    'POST /api/v1/namespaces/default/pods',
    'POST /api/v1/namespaces/default/events SuccessfulCreate Created pod: web-*',
    'PUT /apis/apps/v1/namespaces/default/replicasets/web/status {"replicas":0,"terminatingReplicas":0,"observedGeneration":1}',
    'PUT /apis/apps/v1/namespaces/default/replicasets/web/status {"replicas":1,"fullyLabeledReplicas":1,"terminatingReplicas":0,"observedGeneration":1}',
    'PUT /apis/apps/v1/namespaces/default/replicasets/web/status {"replicas":1,"fullyLabeledReplicas":1,"readyReplicas":1,"availableReplicas":1,"terminatingReplicas":0,"observedGeneration":1}',
  ])
  expect(world.initialFacts()).toEqual([
    { action: 'create-pods', current: 0, desired: 1, toCreate: 1 },
    { action: 'report-replicas', current: 1, desired: 1, ready: 0 },
    { action: 'report-replicas', current: 1, desired: 1, ready: 1 },
  ])
})

test('creates Pods in doubling batches without duplicates', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(7).build())
  world.runFor(5)
  expect(world.list('pods')).toHaveLength(7)
  const created = world.requests().filter(({ line }) => line.startsWith('POST') && line.endsWith('/pods'))
  expect(created).toHaveLength(7)
  expect(new Set(created.map(({ at }) => at)).size).toBe(3)
})

test('scaling to zero deletes all Pods', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(3).build())
  world.runFor(5)
  world.makePodsReady()
  const [stored] = world.list<ReplicaSet>('replicasets')
  const scaled: ReplicaSet = { ...stored!, spec: { ...stored!.spec, replicas: 0 } }
  world.put('replicasets', scaled)
  world.runFor(5)
  expect(world.list('pods')).toHaveLength(0)
  expect(world.list<ReplicaSet>('replicasets')[0]?.status.replicas).toBe(0)
})

test('reports a rejected Pod once per sync and retries with backoff', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.command({
    type: 'fail',
    method: 'POST',
    path: '/api/v1/namespaces/default/pods',
    times: 3,
    status: {
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      code: 403,
      reason: 'Forbidden',
      message: 'exceeded quota',
    },
  })
  world.put('replicasets', makeReplicaSet('web').replicas(2).build())
  world.runFor(5)
  expect(world.list('pods')).toHaveLength(2)
  const failed = world.trace('reconcile').filter((event) => event.outcome === 'failed')
  expect(failed.map((event) => event.error)).toEqual(['exceeded quota', 'exceeded quota', 'exceeded quota'])
  expect(world.list<ReplicaSet>('replicasets')[0]?.status.conditions).toBeUndefined()
})

test('retries an adoption instead of creating a Pod if it cannot recheck the ReplicaSet', () => {
  const world = bootControllers(['replicaset-controller'])
  world.put('pods', makePod('orphan').build())
  world.runFor(1)
  world.command({
    type: 'fail',
    method: 'GET',
    path: '/apis/apps/v1/namespaces/default/replicasets/web',
    times: 1,
    status: { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', code: 500 },
  })
  world.put('replicasets', makeReplicaSet('web').replicas(1).build())
  world.runFor(3)
  expect(world.writes()).not.toContain('POST /api/v1/namespaces/default/pods')
  expect(world.list<Pod>('pods')).toMatchObject([
    { metadata: { name: 'orphan', ownerReferences: [{ name: 'web' }] } },
  ])
})

test('deletes Pods in order of scheduling, phase, readiness, deletion cost and colocation', () => {
  const now = 1_000_000_000
  const pods = [
    makePod('ready').onNode('a').running().build(),
    makePod('unassigned').build(),
    makePod('pending').onNode('a').build(),
    makePod('not-ready').onNode('a').running(false).build(),
    makePod('cheap')
      .onNode('a')
      .running()
      .annotation('controller.kubernetes.io/pod-deletion-cost', '-5')
      .build(),
    makePod('crowded').onNode('b').running().build(),
    makePod('crowded-too').onNode('b').running().build(),
  ]
  const others = ['x', 'y', 'z'].map((name) => makePod(name).onNode('b').running().build())
  const order = getPodsToDelete(pods, [...pods, ...others], 6, now)
  const names = order.map(({ metadata }) => metadata.name)
  expect(names.slice(0, 4)).toEqual(['unassigned', 'pending', 'not-ready', 'cheap'])
  expect(names.slice(4).sort()).toEqual(['crowded', 'crowded-too'])
})

test('breaks ties by container restarts, then by sidecar restarts', () => {
  const pod = (name: string, restarts: number, sidecarRestarts: number): Pod =>
    makePod(name)
      .onNode('a')
      .running()
      .spec({ initContainers: [{ name: 'side', restartPolicy: 'Always' }, { name: 'init' }] })
      .status({
        containerStatuses: [makeContainerStatus('web', restarts)],
        initContainerStatuses: [makeContainerStatus('side', sidecarRestarts), makeContainerStatus('init', 9)],
      })
      .build()
  const pods = [pod('a', 0, 1), pod('b', 0, 2), pod('c', 1, 0)]
  expect(getPodsToDelete(pods, pods, 2, 1).map(({ metadata }) => metadata.name)).toEqual(['c', 'b'])
})

const makeContainerStatus = (name: string, restartCount: number) => ({
  name,
  restartCount,
  ready: true,
  image: '',
  imageID: '',
})

test('a ReplicaSet without an owner ignores colocation when scaling down', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(3).build())
  world.runFor(3)
  world.makePodsReady()
  for (const [index, pod] of world.list<Pod>('pods').entries()) {
    const nodeName = index === 0 ? 'alone' : 'shared'
    const containerStatuses = [makeContainerStatus('web', index === 0 ? 1 : 0)]
    world.put('pods', {
      ...pod,
      spec: { ...pod.spec, nodeName },
      status: { ...pod.status, containerStatuses },
    } as Pod)
  }
  world.runFor(1)
  const [stored] = world.list<ReplicaSet>('replicasets')
  world.put('replicasets', { ...stored!, spec: { ...stored!.spec, replicas: 2 } } as ReplicaSet)
  world.runFor(3)
  expect(world.list<Pod>('pods').map(({ spec }) => spec.nodeName)).toEqual(['shared', 'shared'])
})

test('deletes a ready Pod without a transition time first', () => {
  const withReadyTime = makePod('a-known').onNode('a').running().build()
  const withoutReadyTime = makePod('b-unknown')
    .onNode('b')
    .running()
    .status({ conditions: [{ type: 'Ready', status: 'True' }] })
    .build()
  for (const pods of [
    [withReadyTime, withoutReadyTime],
    [withoutReadyTime, withReadyTime],
  ])
    for (const now of [1, 1_000_000_000])
      expect(getPodsToDelete(pods, pods, 1, now).map(({ metadata }) => metadata.name)).toEqual(['b-unknown'])
  expect(microsUntilAvailable(withoutReadyTime, 10, 1_000_000_000)).toBeNull()
  expect(microsUntilAvailable(withReadyTime, 10, 1_000_000_000)).toBe(0)
})

test.each([
  [-1, -1],
  [0, -1],
  [1, 9],
  [1_000_000, 29],
])('log2Age of %d µs is %d', (age, expected) => expect(log2Age(age)).toBe(expected))

test('does not create or delete Pods twice while the watch lags', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.command({ type: 'lag', micros: 300_000 })
  world.put('replicasets', makeReplicaSet('web').replicas(5).build())
  world.runFor(3)
  const [stored] = world.list<ReplicaSet>('replicasets')
  // Trigger another sync while the watch is lagging.
  const annotated: ReplicaSet = {
    ...stored!,
    metadata: { ...stored!.metadata, annotations: { touched: 'yes' } },
  }
  world.put('replicasets', annotated)
  world.runFor(5)
  const count = (verb: string): number =>
    world.writes().filter((line) => line.startsWith(`${verb} /api/v1/namespaces/default/pods`)).length
  expect([count('POST'), count('DELETE')]).toEqual([5, 0])
  const [current] = world.list<ReplicaSet>('replicasets')
  const scaledDown: ReplicaSet = { ...current!, spec: { ...current!.spec, replicas: 3 } }
  world.put('replicasets', scaledDown)
  world.runFor(5)
  expect([count('POST'), count('DELETE')]).toEqual([5, 2])
})

test('a terminating Pod that stops matching is no longer counted, but keeps its owner', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(1).build())
  world.runFor(3)
  const [pod] = world.list<Pod>('pods')
  const terminatingPod: Pod = {
    ...pod!,
    metadata: { ...pod!.metadata, deletionTimestamp: '2026-01-01T00:00:04Z', finalizers: ['test/kept'] },
  }
  world.put('pods', terminatingPod)
  world.runFor(3)
  const terminating = (): number | undefined =>
    world.list<ReplicaSet>('replicasets')[0]?.status.terminatingReplicas
  expect(terminating()).toBe(1)
  world.put('pods', { ...terminatingPod, metadata: { ...terminatingPod.metadata, labels: { app: 'other' } } })
  world.runFor(3)
  expect(terminating()).toBe(0)
  const storedPod = world.list<Pod>('pods').find(({ metadata }) => metadata.uid === pod!.metadata.uid)
  expect(storedPod?.metadata.ownerReferences).toHaveLength(1)
})

test('a ReplicaSet recreated during a watch outage does not inherit the old expectations', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  const empty = makeReplicaSet('web').replicas(0).build()
  world.put('replicasets', empty)
  world.runFor(3)
  const scaledUp: ReplicaSet = { ...empty, spec: { ...empty.spec, replicas: 2 } }
  world.put('replicasets', scaledUp)
  // The create requests are sent, but the watches end before the Pods are observed.
  world.runFor(0.0003)
  world.breakWatches('/apis/apps/v1/replicasets', '/api/v1/pods')
  world.runFor(0.1)
  const pods = world.list<Pod>('pods')
  expect(pods).toHaveLength(2)
  world.remove('replicasets', 'web')
  world.put('replicasets', { ...scaledUp, metadata: { ...scaledUp.metadata, uid: asUid('uid-of-another') } })
  for (const { metadata } of pods) world.remove('pods', metadata.name)
  world.runFor(20)
  expect(world.list('pods')).toHaveLength(2)
})

test('a Pod replaced during a watch outage satisfies the deletion expectation', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(2).build())
  world.runFor(3)
  world.makePodsReady()
  world.runFor(1)
  const originalPods = world.list<Pod>('pods')
  world.command({ type: 'lag', micros: 300_000 })
  const [stored] = world.list<ReplicaSet>('replicasets')
  world.put('replicasets', { ...stored!, spec: { ...stored!.spec, replicas: 1 } } as ReplicaSet)
  // One Pod is deleted, and the watches end before the informer sees it.
  world.runFor(0.4)
  const [survivor, ...rest] = world.list<Pod>('pods')
  expect(rest).toEqual([])
  world.breakWatches('/api/v1/pods')
  world.command({ type: 'lag', micros: 0 })
  const { metadata, ...deletedPod } = originalPods.find(
    (pod) => pod.metadata.name !== survivor!.metadata.name,
  )!
  const deletionTimestamp = '2026-01-01T00:00:05Z'
  world.put('pods', {
    ...deletedPod,
    metadata: { ...metadata, uid: asUid('uid-of-another'), deletionTimestamp },
  })
  world.runFor(10)
  world.remove('pods', survivor!.metadata.name)
  world.runFor(60)
  const active = world.list<Pod>('pods').filter((pod) => pod.metadata.deletionTimestamp === undefined)
  expect(active).toHaveLength(1)
})

test('recreates a Pod that an unrelated Pod replaced during a watch outage', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(1).build())
  world.runFor(3)
  const [pod] = world.list<Pod>('pods')
  world.breakWatches('/api/v1/pods')
  const { name } = pod!.metadata
  world.remove('pods', name)
  const labels = { app: 'other' }
  world.put('pods', makePod(name).meta({ labels, deletionTimestamp: '2026-01-01T00:00:05Z' }).build())
  world.runFor(20)
  const matchingPods = world.list<Pod>('pods').filter(({ metadata }) => metadata.labels?.app === 'web')
  expect(matchingPods).toHaveLength(1)
})

test('does not count a Pod as new if only its deletion was observed', () => {
  const world = bootControllers(['replicaset-controller'])
  world.runFor(1)
  world.put('replicasets', makeReplicaSet('web').replicas(1).build())
  world.runFor(3)
  const [pod] = world.list<Pod>('pods')
  const { name } = pod!.metadata
  world.command({ type: 'lose-events', loses: true })
  world.remove('pods', name)
  world.put('pods', { ...pod!, metadata: { ...pod!.metadata, uid: asUid('uid-of-another') } })
  world.command({ type: 'lose-events', loses: false })
  world.remove('pods', name)
  world.runFor(3)
  expect(world.list('pods')).toHaveLength(1)
  expect(world.list<ReplicaSet>('replicasets')[0]?.status.replicas).toBe(1)
})
