import { describe, expect, test } from 'vitest'
import { formatTime } from '../linux/encodings/time.ts'
import { cowMap } from '../simulator/collections/cow-map.ts'
import { micros } from '../simulator/micros.ts'
import { apiQuiet } from './api-quiet.ts'
import { desiredState } from './desired-state.ts'
import { endpointsAgree } from './endpoints-agree.ts'
import { informersConverge } from './informers-converge.ts'
import { noOrphans } from './no-orphans.ts'
import { quotaUsageAccurate } from './quota-usage-accurate.ts'
import { replicaCounts } from './replica-counts.ts'
import { replicasNotExceeded } from './replicas-not-exceeded.ts'
import { rolloutLimits } from './rollout-limits.ts'
import { History, object } from './testing/history.ts'

const ownedBy = (kind: string, name: string): object => ({
  ownerReferences: [{ kind, name, uid: `uid-of-${name}`, controller: true }],
})
const podKey = (name: string): string => `/registry/pods/default/${name}`
const ready = (readyStatus = 'True'): object => ({ conditions: [{ type: 'Ready', status: readyStatus }] })

describe('caches', () => {
  const startWatch = (history: History, query: object = {}): History =>
    history.send('node-1/kubelet', 'kube-apiserver-1', {
      type: 'request',
      id: 1,
      user: 'kubelet',
      request: { method: 'GET', path: '/api/v1/pods', query: { watch: 'true', ...query }, headers: {} },
    })
  const onNode = (node: string): object => ({ spec: { nodeName: node } })
  const createHistory = (): History =>
    startWatch(new History(informersConverge), { fieldSelector: 'spec.nodeName=node-1' })
      .store(podKey('a'), object('a', onNode('node-1')))
      .store(podKey('b'), object('b', onNode('node-2')))
  const informer = (...versions: readonly (readonly [string, number])[]) => {
    const objects = cowMap(
      versions.map(([name, version]): [string, object] => [
        `default/${name}`,
        object(name, {}, { resourceVersion: String(version) }),
      ]),
    )
    const state = { client: { reflectors: { pods: { synced: true, objects } } } }
    return { 'node-1/kubelet': { kind: 'kubelet', state } }
  }

  test('an informer must hold exactly the objects that its selector matches', () => {
    expect(createHistory().settle(informer(['a', 2])).violations).toEqual([])
    expect(createHistory().settle(informer(['a', 1])).violations).toEqual([
      'pods default/a is at version 2, and node-1/kubelet has version 1',
    ])
    expect(createHistory().settle(informer()).violations[0]).toMatch(/does not have it/)
    expect(createHistory().settle(informer(['a', 2], ['b', 3])).violations).toEqual([
      'node-1/kubelet has 2 pods, though only 1 are stored',
    ])
  })

  test('skips an informer if a fault dropped one of its watch events', () => {
    const history = createHistory().send('kube-apiserver-1', 'node-1/kubelet', { type: 'watch' })
    history.event('kernel', { type: 'lost', message: history.lastSeq, reason: 'dropped' })
    expect(history.settle(informer()).violations).toEqual([])
  })

  test('the apiserver watch cache must hold the latest version of every object', () => {
    const cache = (version: number) => {
      const cached = { object: object('a', {}, { resourceVersion: String(version) }) }
      const objects = cowMap([[podKey('a'), cached]])
      const state = { caches: { pods: { prefix: '/registry/pods/', ready: true, objects } } }
      return { 'kube-apiserver-1': { kind: 'kube-apiserver', state } }
    }
    const historyWithPod = (): History => new History(informersConverge).store(podKey('a'), object('a'))
    expect(historyWithPod().settle(cache(2)).violations).toEqual([])
    expect(historyWithPod().settle(cache(1)).violations).toHaveLength(1)
  })
})

test('reports a stalled rollout, except for the known upstream deadlock', () => {
  const deployment = object(
    'db',
    { spec: { replicas: 1 }, status: { observedGeneration: 1, replicas: 1, availableReplicas: 1 } },
    { uid: 'of-db', generation: 1 },
  )
  const replicaSet = (desiredReplicasAnnotation: string): object =>
    object(
      'db-1',
      { spec: { replicas: 1 } },
      {
        ownerReferences: [{ kind: 'Deployment', name: 'db', uid: 'of-db', controller: true }],
        annotations: { 'deployment.kubernetes.io/desired-replicas': desiredReplicasAnnotation },
      },
    )
  const findViolations = (desiredReplicasAnnotation: string): readonly string[] =>
    new History(desiredState)
      .store('/registry/deployments/default/db', deployment)
      .store('/registry/replicasets/default/db-1', replicaSet(desiredReplicasAnnotation))
      .settle().violations
  expect(findViolations('1')).toEqual([
    'deployment default/db wants 1 Pods and has 1 available, 0 up to date',
  ])
  expect(findViolations('2')).toEqual([])
})

test('reports a ReplicaSet with too few Pods, too many Pods or an incorrect status', () => {
  const replicaSet = (replicas: number, statusReplicas: number): object =>
    object('web', { spec: { replicas }, status: { replicas: statusReplicas } })
  const historyWithPods = (count: number): History => {
    const history = new History(replicaCounts)
    for (let i = 0; i < count; i++)
      history.store(podKey(`p${i}`), object(`p${i}`, {}, ownedBy('ReplicaSet', 'web')))
    return history
  }
  const key = '/registry/replicasets/default/web'
  expect(historyWithPods(2).store(key, replicaSet(2, 2)).settle().violations).toEqual([])
  expect(historyWithPods(1).store(key, replicaSet(2, 2)).settle().violations).toEqual([
    'ReplicaSet default/web wants 2 Pods and has 1',
  ])
  expect(historyWithPods(3).store(key, replicaSet(2, 2)).settle().violations).toEqual([
    'ReplicaSet default/web wants 2 Pods and has 3',
  ])
  expect(historyWithPods(2).store(key, replicaSet(2, 1)).settle().violations).toHaveLength(1)
  const withTerminatingPod = historyWithPods(2).store(
    podKey('old'),
    object('old', {}, { ...ownedBy('ReplicaSet', 'web'), deletionTimestamp: 'x' }),
  )
  expect(withTerminatingPod.store(key, replicaSet(2, 2)).settle().violations).toEqual([])
})

test('reports an object whose owners have all been deleted', () => {
  const history = new History(noOrphans).store('/registry/replicasets/default/web', object('web'))
  history.store(podKey('a'), object('a', {}, ownedBy('ReplicaSet', 'web'))).settle()
  expect(history.violations).toEqual([])
  history.store('/registry/replicasets/default/web', null).settle()
  expect(history.violations).toEqual([`${podKey('a')} outlives its owner, ReplicaSet web`])
})

test('reports a quota that counts a terminal Pod or misses a ConfigMap', () => {
  const quota = (pods: string, configMaps: string): object =>
    object('room', {
      spec: { hard: { pods: '9', 'count/configmaps': '9' } },
      status: { used: { pods, 'count/configmaps': configMaps } },
    })
  const key = '/registry/resourcequotas/default/room'
  const history = new History(quotaUsageAccurate)
    .store(podKey('a'), object('a', { spec: { containers: [] }, status: { phase: 'Running' } }))
    .store(podKey('b'), object('b', { spec: { containers: [] }, status: { phase: 'Succeeded' } }))
    .store('/registry/configmaps/default/c', object('c'))
  history.store(key, quota('1', '1')).settle()
  expect(history.violations).toEqual([])
  history.store(key, quota('2', '0')).settle()
  expect(history.violations).toEqual([
    `${key} says that 2 of pods is used, where 1 is`,
    `${key} says that 0 of count/configmaps is used, where 1 is`,
  ])
})

describe('services', () => {
  const service = object('web', {
    spec: { type: 'ClusterIP', clusterIP: '10.96.0.1', selector: { app: 'web' }, ports: [{ port: 80 }] },
  })
  const pod = (name: string, podIP: string, readyStatus = 'True'): object =>
    object(
      name,
      { spec: { nodeName: 'node-1' }, status: { podIP, ...ready(readyStatus) } },
      { labels: { app: 'web' } },
    )
  const slice = (...addresses: readonly string[]): object =>
    object(
      'web-1',
      {
        ports: [{ port: 8080 }],
        endpoints: addresses.map((address) => ({ addresses: [address], conditions: { ready: true } })),
      },
      { labels: { 'kubernetes.io/service-name': 'web' } },
    )
  const cluster = (...addresses: readonly string[]): History =>
    new History(endpointsAgree)
      .store('/registry/services/specs/default/web', service)
      .store(podKey('a'), pod('a', '10.0.0.2'))
      .store(podKey('b'), pod('b', '10.0.0.3', 'False'))
      .store('/registry/endpointslices/default/web-1', slice(...addresses))
  const proxy = (serviceKey: string, ...addresses: readonly string[]) => {
    const realServers = addresses.map((address) => ({ address, port: 8080 }))
    const rules = cowMap([
      [serviceKey, { servers: [{ name: serviceKey, kind: 'ClusterIP', port: 80, realServers }] }],
    ])
    return { 'node-1/kube-proxy': { kind: 'kube-proxy', state: { disk: { rules } } } }
  }

  test('passes when the rules, endpoints and ready Pods match', () => {
    expect(cluster('10.0.0.2').settle(proxy('default/web', '10.0.0.2')).violations).toEqual([])
  })

  test('reports extra or missing endpoints and mismatched rules', () => {
    expect(cluster('10.0.0.2', '10.0.0.3').settle().violations[0]).toMatch(
      /EndpointSlices of default\/web have/,
    )
    expect(cluster().settle().violations).toHaveLength(1)
    expect(cluster('10.0.0.2').settle(proxy('default/web', '10.0.0.9')).violations).toEqual([
      'node-1/kube-proxy sends default/web:80 to [10.0.0.9:8080], where the endpoints are [10.0.0.2:8080]',
    ])
    expect(cluster('10.0.0.2').settle(proxy('default/old')).violations).toEqual([
      'node-1/kube-proxy has no rule for port 80 of default/web',
      'node-1/kube-proxy has rules for default/old, which does not exist',
    ])
  })
})

describe('the desired state', () => {
  const kubelet = { 'node-1/kubelet': { kind: 'kubelet', state: {} } }
  const historyWithNode = (readyStatus: string): History =>
    new History(desiredState).store(
      '/registry/minions/node-1',
      object('node-1', { status: ready(readyStatus) }),
    )
  const pod = (status: object, nodeName = 'node-1'): object =>
    object('a', { spec: { nodeName, containers: [] }, status }, ownedBy('ReplicaSet', 'rs'))
  const deployment = (available: number, observedGeneration = 1): object =>
    object(
      'web',
      {
        spec: { replicas: 1 },
        status: {
          availableReplicas: available,
          updatedReplicas: available,
          replicas: 1,
          observedGeneration,
        },
      },
      { generation: 1 },
    )
  const DEPLOYMENT = '/registry/deployments/default/web'

  test('passes when nodes and Pods are ready and Deployments are available', () => {
    const history = historyWithNode('True').store(podKey('a'), pod(ready())).store(DEPLOYMENT, deployment(1))
    expect(history.settle(kubelet).violations).toEqual([])
  })

  test('reports unready nodes and Pods, unavailable Deployments and stuck deletions', () => {
    expect(historyWithNode('Unknown').settle(kubelet).violations).toEqual([
      'node node-1 is not Ready: no status reported',
    ])
    expect(historyWithNode('Unknown').settle().violations).toEqual([])
    expect(
      historyWithNode('True')
        .store(podKey('a'), pod({ phase: 'Pending' }))
        .settle(kubelet).violations,
    ).toEqual(['pod default/a is not ready and reports no reason (on node-1, Pending)'])
    expect(historyWithNode('True').store(DEPLOYMENT, deployment(0)).settle(kubelet).violations).toHaveLength(
      1,
    )
    expect(
      historyWithNode('True').store(DEPLOYMENT, deployment(1, 0)).settle(kubelet).violations,
    ).toHaveLength(1)
    const terminatingPod = object('a', { spec: { nodeName: 'node-1' } }, { deletionTimestamp: '2025' })
    expect(historyWithNode('True').store(podKey('a'), terminatingPod).settle(kubelet).violations).toEqual([
      `${podKey('a')} has been due for deletion since 2025`,
    ])
  })

  test.each([
    { kind: 'DaemonSet', seconds: 4, violationCount: 0 },
    { kind: 'DaemonSet', seconds: 11, violationCount: 1 },
    { kind: 'ReplicaSet', seconds: 4, violationCount: 1 },
  ])(
    'allows startup time for a new DaemonSet Pod, but not for a ReplicaSet Pod: $kind, $seconds s',
    ({ kind, seconds, violationCount }) => {
      const metadata = { creationTimestamp: formatTime(micros(0)), ownerReferences: [{ kind }] }
      const fields = { spec: { nodeName: 'node-1', containers: [] }, status: { phase: 'Running' } }
      const history = historyWithNode('True').store(podKey('a'), object('a', fields, metadata))
      expect(history.wait(seconds).settle(kubelet).violations).toHaveLength(violationCount)
    },
  )

  test.each([
    { restartPolicy: 'Never', containerID: 'containerd://1', violationCount: 0 },
    { restartPolicy: 'Never', containerID: undefined, violationCount: 1 },
    { restartPolicy: 'Always', containerID: 'containerd://1', violationCount: 1 },
  ])(
    'exempts a Pod with restartPolicy Never that lost its sandbox after container creation: $restartPolicy, $containerID',
    ({ restartPolicy, containerID, violationCount }) => {
      const status = {
        conditions: [{ type: 'PodReadyToStartContainers', status: 'False' }],
        containerStatuses: [{ containerID, state: { waiting: {} } }],
      }
      const stuckPod = object('a', { spec: { nodeName: 'node-1', containers: [], restartPolicy }, status })
      expect(historyWithNode('True').store(podKey('a'), stuckPod).settle(kubelet).violations).toHaveLength(
        violationCount,
      )
    },
  )

  test('exempts a Pod and its Deployment if the Pod reports a valid reason for waiting', () => {
    const crashing = { containerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }] }
    const unschedulable = { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] }
    for (const status of [crashing, unschedulable]) {
      const history = historyWithNode('True').store(
        podKey('a'),
        pod(status, status === crashing ? 'node-1' : ''),
      )
      history.store('/registry/replicasets/default/rs', object('rs', {}, ownedBy('Deployment', 'web')))
      expect(history.store(DEPLOYMENT, deployment(0)).settle(kubelet).violations).toEqual([])
    }
  })
})

test('reports clients that keep writing and controllers that keep reconciling', () => {
  const historyWithActivity = (times: number): History => {
    const history = new History(apiQuiet).wait(60)
    for (let i = 0; i < times; i++) {
      const request = { method: 'PATCH', path: '/api/v1/nodes/n', query: {}, headers: {} }
      history.send('kubelet', 'kube-apiserver-1', { type: 'request', id: i, user: 'k', request })
      history.event('kube-controller-manager-1', {
        type: 'reconcile',
        step: 'start',
        controller: 'deployment',
        key: 'default/web',
        fact: { action: 'sync' },
      })
    }
    return history.wait(65).settle()
  }
  expect(historyWithActivity(30).violations).toEqual([])
  expect(historyWithActivity(61).violations).toEqual([
    'kubelet asks PATCH /api/v1/nodes/n 61 times in a minute in which nothing was left to do',
    'deployment reconciles default/web 61 times in a minute in which nothing was left to do',
  ])
})

describe('surplus Pods', () => {
  const replicaSet = (replicas: number): object => object('web', { spec: { replicas } })
  const pod = (name: string, fields: object = {}, metadata: object = {}): object =>
    object(name, fields, { ...ownedBy('ReplicaSet', 'web'), ...metadata })
  const createHistory = (): History =>
    new History(replicasNotExceeded)
      .store('/registry/replicasets/default/web', replicaSet(2))
      .store('/registry/pods/default/a', pod('a'))
      .store('/registry/pods/default/b', pod('b'))
  const addPod = (history: History): readonly string[] =>
    history.store('/registry/pods/default/c', pod('c')).violations
  const message = '/registry/pods/default/c is created although its ReplicaSet has 2 Pods and wants 2'

  test('are reported', () => {
    expect(createHistory().violations).toEqual([])
    expect(addPod(createHistory())).toEqual([message])
    expect(addPod(createHistory().wait(90))).toEqual([message])
  })

  test('are not reported if they replace a terminal, terminating or deleted Pod, or fit a replica count from the last minute', () => {
    const terminating = { deletionTimestamp: '2025-01-01T00:00:30Z' }
    expect(addPod(createHistory().store('/registry/pods/default/a', pod('a', {}, terminating)))).toEqual([])
    expect(
      addPod(createHistory().store('/registry/pods/default/a', pod('a', { status: { phase: 'Failed' } }))),
    ).toEqual([])
    expect(addPod(createHistory().store('/registry/pods/default/a', null))).toEqual([])
    const scaledDownHistory = (): History =>
      createHistory()
        .store('/registry/replicasets/default/web', replicaSet(3))
        .store('/registry/replicasets/default/web', replicaSet(1))
    expect(addPod(scaledDownHistory())).toEqual([])
    expect(addPod(scaledDownHistory().wait(90))).toHaveLength(1)
  })

  test('are tolerated during and shortly after a control plane fault, or after a request with an unknown outcome', () => {
    const fault = { type: 'fault', id: 'fault-1', fault: 'partition', until: null } as const
    const faultTarget = { target: 'control-plane-1~etcd-1' }
    const partitionedHistory = (): History =>
      createHistory().event('kernel', { ...fault, ...faultTarget, step: 'injected' })
    const healedHistory = (): History =>
      partitionedHistory()
        .wait(300)
        .event('kernel', { ...fault, ...faultTarget, step: 'healed' })
    expect(addPod(partitionedHistory().wait(300))).toEqual([])
    expect(addPod(healedHistory().wait(30))).toEqual([])
    expect(addPod(healedHistory().wait(90))).toEqual([message])
    const etcdOnlyFault = createHistory().event('kernel', { ...fault, target: 'etcd-1', step: 'injected' })
    expect(addPod(etcdOnlyFault)).toEqual([message])
    const timeoutResponse = {
      type: 'response',
      id: 1,
      response: { status: 504, headers: {}, body: null },
    } as const
    expect(
      addPod(createHistory().send('kube-apiserver-1', 'kube-controller-manager-1', timeoutResponse)),
    ).toEqual([])
  })
})

describe('rolling updates', () => {
  const deployment = (replicas: number): object =>
    object('web', { spec: { replicas, strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: '25%' } } } })
  const replicaSet = (name: string, replicas: number, availableReplicas = 0): object =>
    object(name, { spec: { replicas }, status: { availableReplicas } }, ownedBy('Deployment', 'web'))
  const key = (name: string): string => `/registry/replicasets/default/${name}`
  const createHistory = (): History =>
    new History(rolloutLimits)
      .store('/registry/deployments/default/web', deployment(4))
      .store(key('old'), replicaSet('old', 4, 4))
      .wait(120)

  test('passes when scaling stays within maxSurge and maxUnavailable', () => {
    const history = createHistory()
      .store(key('new'), replicaSet('new', 1))
      .store(key('old'), replicaSet('old', 3, 4))
    history
      .wait(120)
      .store(key('old'), replicaSet('old', 3, 3))
      .store(key('new'), replicaSet('new', 2, 0))
    expect(history.violations).toEqual([])
  })

  test('reports a scale-up that exceeds maxSurge', () => {
    expect(createHistory().store(key('new'), replicaSet('new', 2)).violations).toEqual([
      'scaling ReplicaSet default/new to 2 makes 6 Pods, where 5 are allowed at most',
    ])
  })

  test('a frozen controller may act on stale limits for up to a minute after it resumes', () => {
    const processEvent = (step: 'frozen' | 'thawed') =>
      ({ type: 'process', step, target: 'kube-controller-manager-1', reason: step }) as const
    const thawedHistory = (): History =>
      createHistory()
        .event('kernel', processEvent('frozen'))
        .wait(90)
        .store('/registry/deployments/default/web', deployment(1))
        .wait(90)
        .event('kernel', processEvent('thawed'))
    expect(thawedHistory().store(key('new'), replicaSet('new', 1)).violations).toEqual([])
    expect(thawedHistory().wait(61).store(key('new'), replicaSet('new', 1)).violations).toEqual([
      'scaling ReplicaSet default/new to 1 makes 5 Pods, where 2 are allowed at most',
    ])
  })

  test('a write that etcd commits late is checked against the limits at the time it was sent', () => {
    const commitLate = (replicas: number, sentReplicas = replicas): readonly string[] =>
      createHistory()
        .send('kube-apiserver-1', 'etcd-1', {
          type: 'etcd-request',
          id: 1,
          request: {
            op: 'optimistic-put',
            key: key('new'),
            value: replicaSet('new', sentReplicas),
            expectedRevision: 0,
          },
        })
        .store('/registry/deployments/default/web', deployment(1))
        .wait(90)
        .store(key('new'), replicaSet('new', replicas)).violations
    expect(commitLate(1)).toEqual([])
    expect(commitLate(2)).toHaveLength(1)
    expect(commitLate(2, 1)).toHaveLength(1)
  })

  test('reports too few available Pods after a scale-down, but not after a fault', () => {
    expect(createHistory().store(key('old'), replicaSet('old', 2, 4)).violations).toEqual([
      'scaling ReplicaSet default/old to 2 leaves 2 available, where 3 have to be',
    ])
    expect(createHistory().store(key('old'), replicaSet('old', 4, 1)).violations).toEqual([])
  })

  test('tolerates state that the controller may not have observed yet: a new ReplicaSet or a lagging status', () => {
    const history = createHistory().store(key('new'), replicaSet('new', 1))
    history.store(key('newer'), replicaSet('newer', 1))
    // The status still counts Pods in excess of `spec.replicas`.
    history
      .store(key('old'), replicaSet('old', 3, 4))
      .wait(1)
      .store(key('old'), replicaSet('old', 2, 5))
    expect(history.violations).toEqual([])
    expect(history.wait(120).store(key('newest'), replicaSet('newest', 4)).violations).toHaveLength(1)
  })

  test('accepts limits from the last minute, because the controller cache may be stale', () => {
    const history = createHistory().store('/registry/deployments/default/web', deployment(2))
    expect(history.store(key('new'), replicaSet('new', 1)).violations).toEqual([])
    expect(history.wait(120).store(key('new'), replicaSet('new', 2)).violations).toHaveLength(1)
  })
})
