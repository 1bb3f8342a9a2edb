// Tests that every possible act opens a card in both languages, with the name of its target and the consequences. The tables must
// be complete: a new fault or command without a row fails.
import { describe, expect, test } from 'vitest'
import type { Command } from '../../kubectl/command.ts'
import { COMMANDS } from '../../kubectl/commands/index.ts'
import type { NarrationCard } from '../../protocol/views.ts'
import { faults } from '../../sim/faults/index.ts'
import { isSweep, sampled } from '../testing/sweep.ts'
import type { Step } from './testing/lab.ts'
import { Lab, textOf } from './testing/lab.ts'

const lab = new Lab()
const { name: pod } = lab.pod()

interface Story {
  /** The steps of the trial. The test reads the last card about the thing. */
  readonly steps: readonly Step[]
  /** The name in the card's headline. */
  readonly names: string
  /** A sentence on the card, about the past or the future. */
  readonly tells: RegExp
}

const story = (names: string, tells: RegExp, ...steps: readonly Step[]): Story => ({ names, tells, steps })
const fault = (name: string, target: string, parameters: object = {}): Step => ({
  fault: name,
  target,
  ...parameters,
})

const MANY = 'create deployment during --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --replicas=4'
const MANAGER = 'kube-controller-manager-1'
const UNKNOWN = /marks it Unknown/

type Stories = Readonly<Record<string, readonly [Story, ...Story[]]>>

const FAULTS: Stories = {
  'host-down': [
    story('node-2', UNKNOWN, fault('host-down', 'node-2')),
    story('node-2', /db-\d can’t be replaced yet/, 'apply -f db.yaml', 20, fault('host-down', 'node-2')),
    story('control-plane-1', /You can’t read or change anything/, fault('host-down', 'control-plane-1')),
    story('etcd-1', /2 of 3 etcd members are running/, fault('host-down', 'etcd-1')),
    story(
      'etcd-2',
      /You can’t see or change anything in the cluster/,
      fault('host-down', 'etcd-1'),
      5,
      fault('host-down', 'etcd-2'),
    ),
  ],
  'process-down': [
    story('kube-scheduler-1', /New Pods get no node/, fault('process-down', 'kube-scheduler-1')),
    story(MANAGER, /Lost Pods aren’t replaced/, fault('process-down', MANAGER)),
    story(
      'kube-apiserver-1',
      /controller-manager-1 .* stops itself. It restarts and waits for kube-apiserver/,
      fault('process-down', 'kube-apiserver-1'),
    ),
    story('kubelet', UNKNOWN, fault('process-down', 'node-1/kubelet')),
    story('containerd', /runtime is down/, fault('process-down', 'node-1/containerd')),
    story('kube-proxy', /keeps its old forwarding rules/, fault('process-down', 'node-1/kube-proxy')),
  ],
  'process-crash': [story('etcd-1', /3 of 3 etcd members are running/, fault('process-crash', 'etcd-1'), 10)],
  'process-frozen': [
    story('kube-scheduler-1', /hangs. New Pods get no node/, fault('process-frozen', 'kube-scheduler-1')),
  ],
  'process-slow': [story(MANAGER, /needs .* to go on/, fault('process-slow', MANAGER), MANY)],
  partition: [story('node-1', UNKNOWN, fault('partition', 'node-1'))],
  latency: [
    story(
      'etcd-1',
      /waits .* for an answer/,
      fault('latency', 'control-plane-1~etcd-1', { milliseconds: 700 }),
      10,
    ),
  ],
  'packet-loss': [story('node-1', /waits .* for an answer/, fault('packet-loss', 'node-1', { percent: 40 }))],
  'message-duplication': [story('etcd-2', /twice/, fault('message-duplication', 'etcd-1~etcd-2'))],
  'message-reordering': [
    story(
      'etcd-1',
      /overtakes an earlier one/,
      fault('message-reordering', 'etcd-1,etcd-2,etcd-3~*', { milliseconds: 400 }),
    ),
  ],
  'connections-cut': [story('node-1', /reconnect/, fault('connections-cut', 'control-plane-1~node-1'))],
  'watch-event-lost': [
    story(
      'kube-scheduler-1',
      /misses the news that the Pod unseen/,
      fault('watch-event-lost', 'kube-scheduler-1', { kind: 'Pod' }),
      'run unseen --image=registry.k8s.io/pause:3.10',
    ),
  ],
  'disk-slow': [
    story('etcd-1', /waits .* for an answer/, fault('disk-slow', 'etcd-1', { milliseconds: 900 }), 10),
  ],
  'disk-full': [story('etcd-1', /refuses every write/, fault('disk-full', 'etcd-1'))],
  'disk-lost': [story('etcd-1', /2 of 3 etcd members are running/, fault('disk-lost', 'etcd-1'))],
  // The node is Unknown for such a short time that only its return is told.
  'clock-skew': [
    story('node-1', /marks it Unknown|reports again/, fault('clock-skew', 'node-1', { seconds: -300 })),
  ],
  'image-pull-failing': [
    story('node-1', /can’t pull the image/, fault('image-pull-failing', 'node-1'), MANY, 5),
  ],
  'image-pull-slow': [
    story(
      'node-1',
      /takes .* to pull the image .* to node-1/,
      fault('image-pull-slow', 'node-1', { factor: 60 }),
      MANY,
      5,
    ),
  ],
  'cni-failing': [story('node-1', /network plugin/, fault('cni-failing', 'node-1'), MANY, 5)],
  'container-crash': [story(pod, /with code 3/, fault('container-crash', `default/${pod}`, { exitCode: 3 }))],
  'container-oom': [story(pod, /more memory than it may/, fault('container-oom', `default/${pod}`))],
  'probe-failing': [
    story(pod, /not ready any more/, fault('probe-failing', `default/${pod}`, { probe: 'readiness' })),
  ],
  'node-memory-pressure': [story('node-1', /too little memory/, fault('node-memory-pressure', 'node-1'))],
  'node-disk-pressure': [story('node-1', /too little disk space/, fault('node-disk-pressure', 'node-1'))],
  'apiserver-overload': [
    story('kube-apiserver-1', /overloaded/, fault('apiserver-overload', 'kube-apiserver-1'), MANY),
  ],
  'certificate-expired': [
    story('node-1', UNKNOWN, fault('certificate-expired', 'node-1')),
    story(MANAGER, /certificate isn’t valid/, fault('certificate-expired', MANAGER)),
  ],
  'message-dropped': [
    story('message', /A message from .* to .* gets lost/, ({ loseRequest }) => loseRequest()),
  ],
}

const WRITES: Stories = {
  'create configmap': [story('greeting', /saves/, 'create configmap greeting --from-literal=a=b')],
  'create deployment': [
    story('shop', /2 Pods.*scheduler chooses/, 'create deployment shop --image=nginx:1.27 --replicas=2'),
    story('shop', /can’t pull the image/, 'create deployment shop --image=registry.invalid/shop:1'),
    story('shop', /There’s no image nginx:1\.161/, 'create deployment shop --image=nginx:1.161'),
    story(
      'base',
      /postgres:16 doesn’t start without .*POSTGRES_PASSWORD/,
      'create deployment base --image=postgres:16',
    ),
  ],
  'create priorityclass': [
    story(
      'vital',
      /No node has room for vital, .* on node-\d: it deletes web-\S+, with a lower priority/,
      'set resources deployment/web --requests=cpu=1200m',
      30,
      'create priorityclass high --value=1000',
      'apply -f vital.yaml',
    ),
  ],
  'create poddisruptionbudget': [
    story(
      'calm',
      /2 Pods may be evicted now: 4 are healthy, and 2 must be/,
      'create pdb calm --selector=app=web --min-available=2',
      'scale deployment web --replicas=4',
    ),
    story(
      'web to 4',
      /All 4 Pods of web are ready/,
      'create pdb calm --selector=app=web --min-available=2',
      'scale deployment web --replicas=4',
    ),
    story(
      'calm',
      /1 Pod may be evicted now: 3 are healthy, and 2 must be/,
      'create pdb calm --selector=app=web --min-available=2',
    ),
  ],
  'create quota': [
    story(
      'web to 5',
      /refuses the Pods of web-.* The quota three of this namespace is too small: pods=3 is allowed/,
      'create quota three --hard=pods=3',
      2,
      'scale deployment web --replicas=5',
    ),
    story(
      'one',
      /each one has to say how much/,
      'create quota cpu --hard=requests.cpu=1',
      2,
      'run one --image=a',
    ),
  ],
  'create cronjob': [
    story(
      'tick',
      /^It’s 00:01 o’clock: the CronJob tick starts a Job\. The next one is due in 60 s/,
      "create cronjob tick --image=busybox --schedule='* * * * *' -- date",
    ),
  ],
  'create job': [
    story('hello', /The Job hello is complete/, 'create job hello --image=busybox -- echo hi'),
    story('broken', /1 Pod of broken failed/, 'create job broken --image=busybox -- false', 5),
  ],
  'create namespace': [story('shop', /creates the ServiceAccount default/, 'create namespace shop')],
  'create ingress': [story('door', /saves/, 'create ingress door --rule=shop.example/=web:80')],
  'create secret docker-registry': [
    story('pull', /saves/, 'create secret docker-registry pull --docker-username=a --docker-password=b'),
  ],
  'create secret tls': [
    story(
      'tls',
      /saves/,
      'openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop',
      'create secret tls tls --cert=tls.crt --key=tls.key',
    ),
  ],
  'create secret generic': [story('key', /saves/, 'create secret generic key --from-literal=a=b')],
  'create service clusterip': [story('shop', /the address 10\./, 'create service clusterip shop --tcp=80')],
  'create service externalname': [
    story('shop', /saves/, 'create service externalname shop --external-name=example.com'),
  ],
  'create service loadbalancer': [
    story('shop', /the address 10\./, 'create service loadbalancer shop --tcp=80'),
  ],
  'create service nodeport': [story('shop', /the address 10\./, 'create service nodeport shop --tcp=80')],
  'create clusterrole': [story('reader', /saves/, 'create clusterrole reader --verb=get --resource=pods')],
  'create clusterrolebinding': [
    story('all', /saves/, 'create clusterrolebinding all --clusterrole=view --user=jane'),
  ],
  'create role': [story('reader', /saves/, 'create role reader --verb=get --resource=pods')],
  'create rolebinding': [
    story('here', /saves/, 'create rolebinding here --clusterrole=view --user=jane'),
    story(
      'scale deployment web',
      /jane may not get deployments in the namespace default. That takes two things there/,
      'scale deployment web --replicas=2 --as=jane',
    ),
  ],
  'create serviceaccount': [story('robot', /saves/, 'create serviceaccount robot')],
  create: [story('web', /already exists/, 'create deployment web --image=nginx:1.27')],
  expose: [story('front', /rules on every node/, 'expose deployment web --name=front --port=80')],
  debug: [story('node-debugger', /has done its work/, 'debug node/node-1 --image=busybox -- hostname')],
  run: [
    story('one', /The Pod one is ready/, 'run one --image=nginx:1.27', 10),
    story('job', /has done its work/, 'run job --image=busybox --restart=Never -- sleep 3'),
  ],
  'set env': [story('web', /The rollout is complete/, 'set env deployment/web A=b')],
  'set image': [
    story(
      'db',
      /replaces db-2 .* db-1 waits until db-2 is ready again/,
      'apply -f db.yaml',
      20,
      'set image sts/db db=nginx:1.28',
    ),
    story('nginx:1.29', /The rollout is complete/, 'set image deployment/web nginx=nginx:1.29'),
    story('web', /stay until others are ready/, 'set image deployment/web nginx=registry.invalid/nginx:1'),
  ],
  'set resources': [story('web', /too little free CPU/, 'set resources deployment/web --requests=cpu=50')],
  'set selector': [
    story('shop', /shop/, 'create service clusterip shop --tcp=80', 1, 'set selector service/shop app=web'),
  ],
  'set subject': [
    story(
      'readers',
      /saves/,
      'create rolebinding readers --clusterrole=view --user=jane',
      1,
      'set subject rolebinding/readers --user=john',
    ),
  ],
  'set serviceaccount': [story('web', /ReplicaSet/, 'set serviceaccount deployment/web default')],
  delete: [
    story(pod, /as a replacement/, `delete pod ${pod} --wait=false`),
    story('one', /No controller replaces/, 'run one --image=nginx:1.27', 10, 'delete pod one --wait=false'),
    story('db-1', /creates db-1 again/, 'apply -f db.yaml', 20, 'delete pod db-1 --wait=false'),
    story('web', /garbage collector/, 'delete deployment web'),
    story('nosuch', /There’s no Deployment “nosuch”/, 'delete deployment nosuch'),
  ],
  'rollout pause': [story('web', /saves/, 'rollout pause deployment web')],
  'rollout restart': [story('web', /The rollout is complete/, 'rollout restart deployment web')],
  'rollout resume': [story('web', /saves/, 'rollout pause deployment web', 'rollout resume deployment web')],
  'rollout undo': [
    story('web', /The rollout is complete/, 'set env deployment/web A=b', 20, 'rollout undo deployment web'),
  ],
  scale: [
    story('web to 5', /All 5 Pods of web are ready/, 'scale deployment web --replicas=5'),
    story('web to 1', /deletes 2 Pods: fewer are wanted/, 'scale deployment web --replicas=1'),
    story('db to 1', /db-2 and db-1.*the last/, 'apply -f db.yaml', 20, 'scale sts db --replicas=1', 10),
    story(
      'web to 5',
      /kube-scheduler isn’t running/,
      fault('process-down', 'kube-scheduler-1'),
      'scale deployment web --replicas=5',
    ),
  ],
  autoscale: [
    story('web', /the container nginx requests none/, 'autoscale deployment web --max=5 --cpu=80%'),
    story(
      'web',
      /The Pods of web use 1% of what they request, and the target is 80%\. The autoscaler asks for 2 instead of 3/,
      'set resources deployment/web --requests=cpu=100m',
      20,
      'autoscale deployment web --min=2 --max=5 --cpu=80%',
    ),
  ],
  cordon: [story('node-1', /no new Pods on node-1/, 'cordon node-1')],
  uncordon: [story('node-1', /may put Pods on node-1 again/, 'cordon node-1', 'uncordon node-1')],
  drain: [
    story('node-1', /kubectl evicts/, 'drain node-1'),
    story(
      'node-1',
      /A disruption budget protects web-\S+ for now/,
      'create pdb all --selector=app=web --min-available=3',
      'drain node-1',
    ),
    story('node-2', /With --ignore-daemonsets/, 'apply -f agent.yaml', 10, 'drain node-2'),
  ],
  taint: [story('node-1', /no toleration for the taint on node-1/, 'taint nodes node-1 a=b:NoExecute')],
  apply: [
    story('db', /creates db-0. db-1 waits until db-0 is ready/, 'apply -f db.yaml'),
    story('web', /The rollout is complete/, 'set env deployment/web A=b', 20, 'apply -f web.yaml'),
    story('greeting', /saves/, 'apply -f greeting.yaml'),
  ],
  edit: [
    story('web', /All 4 Pods of web are ready/, 'edit deployment web', (lab) =>
      lab.edit('replicas: 3', 'replicas: 4'),
    ),
  ],
  patch: [story('web', /deletes 1 Pod|deletes web-/, `patch deployment web -p '{"spec":{"replicas":2}}'`)],
  replace: [story('web', /All 2 Pods of web are ready/, 'replace -f two.yaml')],
  label: [story('node-1', /saves/, 'label nodes node-1 disk=ssd')],
  annotate: [story('web', /saves/, 'annotate deployment web a=b')],
  'certificate approve': [story('ann', /issues/, 'create -f ann.yaml', 2, 'certificate approve ann')],
  'certificate deny': [story('ann', /gets no certificate/, 'create -f ann.yaml', 2, 'certificate deny ann')],
}

/** Commands that only ask, or that change only kubectl's own configuration. */
const words = (text: string): readonly string[] => text.split(' ')

const READS = [
  'auth can-i',
  'auth whoami',
  'create token',
  'explain',
  'get',
  'rollout history',
  'rollout status',
  ...['cluster-info', 'cluster-info dump', 'completion'],
  'describe',
  'logs',
  'attach',
  'cp',
  'exec',
  'events',
  'diff',
  'kustomize',
  'port-forward',
  'proxy',
  'top node',
  'top pod',
  'wait',
  'api-resources',
  'api-versions',
  ...words(
    'current-context delete-cluster delete-context delete-user get-clusters get-contexts get-users rename-context set set-cluster set-context set-credentials unset use-context view',
  ).map((name) => `config ${name}`),
  'version',
]

function commandNames(commands: readonly Command[], before = ''): string[] {
  return commands.flatMap(({ name, run, subcommands }) => {
    const own = run === undefined ? [] : [`${before}${name}`]
    return [...own, ...commandNames(subcommands ?? [], `${before}${name} `)]
  })
}

test('every fault of the catalogue has a story', () => {
  expect(Object.keys(FAULTS).sort()).toEqual([...faults.keys()].sort())
})

test('every command of kubectl has a story, or only reads', () => {
  expect([...Object.keys(WRITES), ...READS].sort()).toEqual(commandNames(COMMANDS).sort())
})

const CHINESE = /\p{Script=Han}/u

function expectStory({ steps, names, tells }: Story): void {
  lab.try(...steps)
  const about = (all: readonly NarrationCard[]) => all.findLast(({ act }) => act.en.includes(names))
  const isTold = (card: NarrationCard | undefined): boolean =>
    [...(card?.lines ?? []), ...(card?.next ?? [])].some(({ text }) => tells.test(text.en))
  // The sweep reads the whole future. Normal runs stop at the expected sentence.
  const cards = lab.cards((all) => !isSweep && isTold(about(all)))
  const card = about(cards)
  const told = cards.map(textOf).join('\n')
  expect(card, `a card about ${names}; there are:\n${told}`).toBeDefined()
  if (card === undefined) return
  expect(card.act['zh-CN']).toContain(names === 'message' ? '消息' : names.split(' ')[0])
  const lines = [...card.lines, ...card.next]
  expect(
    lines.filter(({ text }) => tells.test(text.en)),
    `${tells} in:\n${told}`,
  ).not.toEqual([])
  for (const { text } of lines) expect(text['zh-CN']).toMatch(CHINESE)
  for (const { text } of lines) expect(`${text.en}${text['zh-CN']}`).not.toMatch(/undefined|\[object|NaN/)
}

const tableOf = (stories: Stories) =>
  Object.entries(stories).flatMap(([name, each]) =>
    each.map((one, index) => [`${name} ${index + 1}`, one] as const),
  )

describe('a fault', () => {
  test.each(sampled(tableOf(FAULTS), 3))('%s', (_name, one) => expectStory(one))
})
describe('a command', () => {
  test.each(sampled(tableOf(WRITES), 3))('%s', (_name, one) => expectStory(one))
})

test('a node that somebody adds registers, gets addresses, is Ready and takes Pods', () => {
  lab.try(({ session }) => session.act({ do: 'add-node' }))
  const [card] = lab.cards()
  expect(card?.act.en).toBe('You added node-4')
  expect([...(card?.lines ?? []), ...(card?.next ?? [])].map(({ text }) => text.en)).toEqual([
    'The kubelet on node-4 registers the machine by creating a Node object.',
    'kube-controller-manager gives it a range of addresses for its Pods: 10.244.3.0/24',
    'node-4 reports that it is Ready.',
    'From now on, the scheduler can put Pods on node-4.',
  ])
})

test('going back shows the future as it was before what was done later', () => {
  lab.try(fault('host-down', 'node-1'))
  const before = lab.narration()
  const { cursor } = lab.session
  lab.do(5)
  lab.do({ heal: 'fault-1' })
  lab.do(5)
  expect(lab.cards()).toHaveLength(2)
  lab.session.seek({ at: cursor })
  expect(lab.narration()).toEqual(before)
})

test('commands that only read open no card', () => {
  lab.try('get pods', 'describe node node-1', 'rollout status deployment web')
  expect(lab.cards()).toEqual([])
})
