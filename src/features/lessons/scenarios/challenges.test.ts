// Each task after a lesson can be solved, and none solves itself. There is one solution for each task here.
import { describe, expect, test } from 'vitest'
import { findScenario, loadScenarios } from '../../../hosts/session-host/built-in-scenarios.ts'
import { sampled } from '../../../session/testing/sample.ts'
import type { AttemptAction } from '../model/testing/attempt.ts'
import { attempt } from '../model/testing/attempt.ts'
import { lessonNames } from '../model/testing/lesson-names.ts'

await loadScenarios()

const WAYS: Readonly<Record<string, Readonly<Record<string, readonly AttemptAction[]>>>> = {
  'why-kubernetes': {
    'five-copies': ['scale deployment shop --replicas=5'],
    'without-a-loss': ['drain node-2', { wait: '20s' }, { fault: 'host-down', target: 'node-2' }],
  },
  'cloud-native': {
    'there-and-back': [
      'set image deployment/catalog catalog=shop.example/catalog:v2',
      { wait: '15s' },
      'rollout undo deployment/catalog',
    ],
    'scale-one': ['scale deployment catalog --replicas=3'],
  },
  'who-is-who': {
    'find-the-gap': [
      { fault: 'process-down', target: 'kube-controller-manager-1' },
      'delete pod -l app=shop',
      { heal: 'fault-5' },
    ],
    headless: [
      { fault: 'process-down', target: 'kube-scheduler-1' },
      { fault: 'process-down', target: 'kube-controller-manager-1' },
      { fault: 'process-down', target: 'kube-apiserver-1' },
      { wait: '20s' },
      { heal: 'fault-7' },
      { heal: 'fault-6' },
      { heal: 'fault-5' },
    ],
  },
  'pod-creation': {
    'another-node': ['cordon node-1', 'delete pod -l app=web'],
    'six-copies': [
      'set resources rs web --requests=cpu=250m',
      'delete pod -l app=web',
      'scale rs web --replicas=6',
    ],
  },
  configuration: {
    'new-price': [`patch configmap prices -p '{"data":{"price":"6"}}'`, 'rollout restart deployment shop'],
    'read-secret': ['exec deploy/shop -- printenv'],
  },
  volumes: {
    database: [
      'set image deployment/shop web=redis:8',
      { wait: '30s' },
      'exec deploy/shop -- redis-cli set bread 42',
      'delete pod -l app=shop',
      { wait: '15s' },
      'exec deploy/shop -- redis-cli get bread',
    ],
    reclaim: ['delete pvc orders --wait=false', 'delete deployment shop'],
  },
  'pod-inside': {
    peace: ['set image pod/twins second=redis:8'],
    visitor: ['run visitor --image=busybox:1.37 --restart=Never -- wget -qO- 10.244.0.2'],
  },
  'node-down': {
    'stay-open': [
      'scale deployment web --replicas=2',
      { wait: '10s' },
      { fault: 'host-down', target: 'node-1' },
    ],
    sooner: [{ fault: 'host-down', target: 'node-1' }, { wait: '70s' }, 'delete pod -l app=web --wait=false'],
  },
  'rolling-update': {
    'first-version': ['rollout undo deployment/web --to-revision=1'],
    'two-at-a-time': [
      `patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":2}}}}'`,
      'set image deployment/web nginx=nginx:1.30',
    ],
  },
  probes: {
    'slow-starter': [
      `patch deployment shop-b -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","startupProbe":{"tcpSocket":{"port":80},"failureThreshold":6}}]}}}}'`,
    ],
    'ride-it-out': [
      `patch deployment shop-b -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","livenessProbe":{"httpGet":{"path":"/alive"}}}]}}}}'`,
      { wait: '45s' },
      'scale deployment db --replicas=0',
    ],
  },
  limits: {
    'last-to-go': [
      'set resources deployment shop --requests=memory=512Mi --limits=cpu=1,memory=512Mi',
      { wait: '15s' },
      { fault: 'node-memory-pressure', target: 'node-1' },
    ],
    'too-tight': ['set resources deployment shop --limits=memory=80Mi'],
  },
  autoscaling: {
    'find-the-cause': ['describe hpa shop', 'set resources deployment shop -c cache --requests=cpu=20m'],
    'lower-target': [
      `patch hpa shop --type=json -p '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":25}]'`,
    ],
  },
  'service-requests': {
    aside: ['label pod -l app=shop --field-selector=spec.nodeName=node-1 app-'],
    bakery: [
      'create deployment bakery --image=nginx:1.29 --replicas=2',
      { wait: '20s' },
      `patch service shop -p '{"spec":{"selector":{"app":"bakery"}}}'`,
    ],
  },
  'pod-to-pod': {
    'who-gets-through': ['stock', 'cart'].map(
      (pod) => `kubectl exec ${pod} -- curl -I -m 2 $(kubectl get pod shop -o jsonpath={.status.podIP})`,
    ),
    'way-back': ['ssh node-2 ip route | grep flannel'],
  },
  'cluster-ip': {
    'find-the-rule': [
      `ssh node-1 iptables-save | grep DNAT | grep $(kubectl exec client -- curl -s 10.96.0.80 | sed -n 's/^IP: 10/10/p')`,
    ],
    refused: ['scale deployment shop --replicas=0', { wait: '3s' }, 'exec client -- curl -m 2 10.96.0.80'],
  },
  dns: {
    'without-names': ['exec client -- curl -I 10.96.0.80'],
    alias: [
      'create service externalname shop -n lab --external-name=shop.default.svc.cluster.local',
      'exec guest -n lab -- curl -I shop',
    ],
  },
  ingress: {
    'two-sites': [
      `create ingress bakery --class=nginx --rule='bakery.example/*=bakery:80'`,
      `curl -H 'Host: bakery.example' 203.0.113.2`,
      `curl -H 'Host: shop.example' 203.0.113.2`,
    ],
    'own-address': [
      `patch service shop -p '{"spec":{"externalTrafficPolicy":"Local"}}'`,
      { wait: '2s' },
      'curl node-2:30080',
    ],
  },
  'network-policy': {
    'only-the-api': [
      `kubectl get networkpolicy api-in -o yaml | sed 's/: api/: db/; s/: shop/: api/' | kubectl create -f -`,
      'exec api -- nc -zv -w 2 db 6379',
      'exec guest -n lab -- nc -zv -w 2 db.default 6379',
    ],
    spy: ['run spy --image=busybox:1.37 --labels=app=shop --restart=Never -- wget -qO- api'],
  },
  'why-this-node': {
    // One of three solutions. The others are below.
    'let-it-run': ['scale deployment report --replicas=1'],
    'photos-move': [
      'label node node-2 disk=ssd',
      'label node node-1 disk-',
      'delete pod -l app=photos --wait=false',
    ],
  },
  'who-keeps-it': {
    ring: ['create job now --from=cronjob/bell'],
    night: ['scale statefulset db --replicas=0'],
  },
  'inside-a-node': {
    elsewhere: ['cordon node-1', 'delete pod -l app=shop --wait=false'],
    'lone-pod': ['delete pod archive', 'run archive --image=busybox:1.37 -- sleep infinity'],
  },
  broken: {
    till: ['create configmap prices --from-literal=bread=3'],
    bell: [
      `patch deployment bell -p '{"spec":{"template":{"spec":{"containers":[{"name":"bell","readinessProbe":{"httpGet":{"path":"/"}}}]}}}}'`,
    ],
  },
  'everybody-knows': {
    deaf: [
      { fault: 'partition', target: 'node-2' },
      'delete pod -l app=shop --wait=false',
      { wait: '10s' },
      { heal: 'fault-2' },
    ],
    slower: ['scale deployment shop --replicas=0'],
  },
  operators: {
    away: [
      'scale deployment shop-operator --replicas=0',
      { wait: '5s' },
      'delete deployment bakery',
      `patch shop bakery --type=merge -p '{"spec":{"size":"medium"}}'`,
      'scale deployment shop-operator --replicas=1',
    ],
    forbidden: [
      'delete clusterrolebinding shop-operator',
      'delete service bakery',
      { wait: '1s' },
      'logs deployment/shop-operator',
    ],
  },
  'fair-shares': {
    six: [`patch quota fair --namespace=lab -p '{"spec":{"hard":{"pods":"6"}}}'`],
    cleaner: [
      'create role cleaner --verb=delete --resource=pods --namespace=lab',
      'create rolebinding ann-cleans --role=cleaner --user=ann --namespace=lab',
      { wait: '1s' },
      'delete pod -l app=test --namespace=lab --as=ann',
    ],
  },
  'hundred-nodes': {
    'three-hundred': ['scale deployment web --replicas=300'],
    'clear-a-node': ['drain node-7'],
  },
  'etcd-member-down': {
    'make-one-lead': [{ fault: 'process-down', target: 'etcd-3' }, { wait: '5s' }, { heal: 'fault-3' }],
    teach: [{ fault: 'process-down', target: 'etcd-1' }, 'create configmap news', { heal: 'fault-3' }],
  },
  'etcd-speed': {
    'without-the-leader': [
      { fault: 'disk-slow', target: 'etcd-2', milliseconds: 200 },
      { fault: 'disk-slow', target: 'etcd-3', milliseconds: 200 },
      'time kubectl create configmap test',
    ],
    'fifty-sooner': [{ heal: 'fault-2' }, 'create deployment shop --image=nginx:1.29 --replicas=50'],
  },
  'masters-down': {
    'choose-leader': [{ heal: 'fault-3' }, { fault: 'host-down', target: 'control-plane-2' }],
    'without-masters': [
      'scale deployment shop --replicas=5',
      { wait: '90s' },
      { fault: 'host-down', target: 'control-plane-2' },
    ],
  },
  'etcd-majority-down': {
    'save-it': [
      { fault: 'process-down', target: 'etcd-2' },
      { fault: 'process-down', target: 'etcd-3' },
      { wait: '15s' },
      { heal: 'fault-3' },
      { wait: '2s' },
      'create configmap saved',
    ],
    quick: [
      { fault: 'process-down', target: 'etcd-2' },
      { fault: 'process-down', target: 'etcd-3' },
      { wait: '3s' },
      { heal: 'fault-3' },
    ],
  },
}

/** An event that doesn't happen by itself within a minute never does. */
const LONG_ENOUGH_MICROS = 60_000_000

const commandsIn = (hint: string): readonly string[] =>
  [...hint.matchAll(/`((?:time |kubectl |docker )[^`]*)`/g)].map(([, line = '']) => line)

describe.each(sampled(lessonNames(), 9))('%s', (name) => {
  const scenario = findScenario(name)

  test.each(scenario.challenges.map(({ id }) => id))('%s can be reached', (id) => {
    expect(Object.keys(WAYS[name] ?? {}), 'the table has a solution').toContain(id)
    expect(attempt(scenario, id, WAYS[name]?.[id] ?? [])).toMatchObject({ outcome: 'reached' })
  })

  test.each(scenario.challenges.map(({ id }) => id))('%s is not reached by waiting', (id) => {
    expect(attempt(scenario, id, [], LONG_ENOUGH_MICROS)).not.toMatchObject({ outcome: 'reached' })
  })

  test.each(scenario.challenges.map(({ id }) => id))('no step of %s ticks itself', (id) => {
    expect(attempt(scenario, id, [{ wait: '2s' }], 0).held).not.toContain(true)
  })

  test.each(scenario.challenges.map(({ id }) => id))(
    'the commands that hint at %s can be run as they stand',
    (id) => {
      const { hint } = attempt(scenario, id, [], 0)
      expect(commandsIn(hint['zh-CN'])).toEqual(commandsIn(hint.en))
      expect(commandsIn(hint.en).filter((line) => /\$\w+|\b[A-Z]{3,}\b|[<…]/.test(line))).toEqual([])
    },
  )
})

test.each([
  ['it asks for less', ['set resources deployment shop --requests=cpu=100m']],
  ['somebody makes room', ['scale deployment report --replicas=1']],
  ['the closed node is opened', ['taint node node-3 only-']],
])('a Pod that waits for a node runs when %s', (_, actions) => {
  expect(attempt(findScenario('why-this-node'), 'let-it-run', actions)).toMatchObject({ outcome: 'reached' })
})

test('the drain that the hint names loses no client, at whichever moment', () => {
  const moments = Array.from({ length: 40 }, (_, index) => index)
  const outcomes = sampled(moments, 13).map((index) => {
    const actions = [
      ...(index % 2 === 0 ? [] : ['get pods']),
      { wait: `${100 + index * 337}ms` },
      'drain node-2',
      { wait: '5s' },
    ]
    return attempt(findScenario('why-kubernetes'), 'without-a-loss', actions, 0).outcome
  })
  expect(new Set(outcomes)).toEqual(new Set(['open']))
})

test('a step that only needs time says when it is due', () => {
  const actions = ['drain node-2', { wait: '20s' }, { fault: 'host-down', target: 'node-2' }]
  const { dueAt, begunAt } = attempt(findScenario('why-kubernetes'), 'without-a-loss', actions, 0)
  expect(Math.round(((dueAt ?? 0) - (begunAt ?? 0)) / 1_000_000)).toBe(81)
})

test('fifty Pods are late while the disks of etcd are slow', () => {
  const actions = ['create deployment shop --image=nginx:1.29 --replicas=50', { wait: '10s' }]
  expect(attempt(findScenario('etcd-speed'), 'fifty-sooner', actions)).toMatchObject({ outcome: 'late' })
})

test('clients who are led elsewhere count at once', () => {
  const scenario = findScenario('service-requests')
  const { begunAt, at, outcome } = attempt(scenario, 'bakery', WAYS['service-requests']?.bakery ?? [])
  expect(outcome).toBe('reached')
  // The commands take 22 seconds, and kube-proxy needs one more to write its rules.
  expect((at ?? 0) - (begunAt ?? 0)).toBeLessThan(24_000_000)
})

const WITH_CLIENTS = [
  ['service-requests', 'aside'],
  ['service-requests', 'bakery'],
  ['rolling-update', 'first-version'],
  ['who-is-who', 'headless'],
  ['why-kubernetes', 'without-a-loss'],
] as const

test.each(sampled(WITH_CLIENTS, 3))(
  '%s, %s: whoever cuts the power loses a client, and the task',
  (name, id) => {
    const actions = [{ fault: 'host-down', target: 'node-2' }, { wait: '4s' }] as const
    expect(attempt(findScenario(name), id, actions, 0)).toMatchObject({ outcome: 'broken' })
  },
)

const stopped = (target: string): AttemptAction => ({ fault: 'process-down', target })
const inTurn = ['kube-scheduler-1', 'kube-controller-manager-1', 'kube-apiserver-1'].flatMap(
  (target, index) => [stopped(target), { heal: `fault-${5 + index}` }],
)

const NEAR_MISSES: readonly [string, string, string, readonly AttemptAction[]][] = [
  [
    'operators',
    'away',
    'the operator runs all the time',
    ['delete deployment bakery', `patch shop bakery --type=merge -p '{"spec":{"size":"medium"}}'`],
  ],
  ['fair-shares', 'cleaner', 'another user deletes it', ['delete pod -l app=test --namespace=lab']],
  [
    'everybody-knows',
    'deaf',
    'the node is back before the deletion',
    [{ fault: 'partition', target: 'node-2' }, { heal: 'fault-2' }, 'delete pod -l app=shop'],
  ],
  ['everybody-knows', 'slower', 'no watch runs', ['\u0003', 'scale deployment shop --replicas=0']],
  [
    'who-is-who',
    'find-the-gap',
    'the controllers are back before the deletion',
    [stopped('kube-controller-manager-1'), { heal: 'fault-5' }, 'delete pod -l app=shop'],
  ],
  ['who-is-who', 'headless', 'only one is off at a time', inTurn],
  ['service-requests', 'aside', 'a fourth Pod is only added', ['scale deployment shop --replicas=4']],
  [
    'etcd-majority-down',
    'save-it',
    'it is saved before the second member stops',
    [
      stopped('etcd-1'),
      { wait: '5s' },
      'create configmap two',
      stopped('etcd-2'),
      { wait: '3s' },
      { heal: 'fault-3' },
    ],
  ],
  [
    'etcd-majority-down',
    'quick',
    'only the leader stops',
    [stopped('etcd-1'), { wait: '3s' }, { heal: 'fault-3' }],
  ],
  [
    'cluster-ip',
    'find-the-rule',
    'all rules are printed',
    ['exec client -- curl -s 10.96.0.80', 'ssh node-1 iptables-save | grep DNAT | grep shop'],
  ],
  ['dns', 'alias', 'the guest names the namespace', ['exec guest -n lab -- curl -I shop.default']],
  ['ingress', 'own-address', 'the node still masquerades', ['curl node-2:30080']],
  ['who-keeps-it', 'night', 'the Pods are only deleted', ['delete pod -l app=db']],
]

test.each(sampled(NEAR_MISSES, 4))('%s, %s is not reached if %s', (name, id, _case, actions) => {
  expect(attempt(findScenario(name), id, actions, LONG_ENOUGH_MICROS).outcome).toMatch(/^(open|late)$/)
})
