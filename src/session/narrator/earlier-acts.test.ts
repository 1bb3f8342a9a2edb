// The cards of earlier acts, when later ones have followed.
import { expect, test } from 'vitest'
import type { Step } from './testing/lab.ts'
import { Lab, saying, textOf } from './testing/lab.ts'

const lab = new Lab()
const visit =
  (name: string): Step =>
  ({ session }) =>
    session.act({ do: 'send-requests', service: `default/${name}` })
const cut = (target: string): Step => ({ fault: 'host-down', target })
const down = (target: string): Step => ({ fault: 'process-down', target })
const MISSPELT = [
  'create deployment shop --image=ngnix --replicas=3',
  8,
  'expose deployment shop --port=80',
  3,
]
const CORRECTED = 'set image deployment/shop ngnix=nginx'
const told = (): string => lab.cards().map(textOf).join('\n')

test('a rollout that is over gets no credit for the Pods of a later command', () => {
  lab.try(...MISSPELT, CORRECTED, 30, 'scale deployment shop --replicas=5', 10)
  expect(lab.cardsThatSay(/has [45] Pods on its list/)).toEqual(['You scaled Deployment shop to 5'])
})

test('a Service that has never worked keeps no old Pods that work, and does not answer "again"', () => {
  lab.try(...MISSPELT, visit('shop'), 5, CORRECTED, 2)
  expect(told()).toMatch(/step by step/)
  expect(told()).not.toMatch(/Old Pods that work/)
  expect(told()).toMatch(/gets an answer now/)
})

test('a power cut that is over is remembered by its lost requests', () => {
  lab.try(visit('web'), 5, cut('node-2'), 70)
  expect(lab.cards().at(-1)?.outcome?.en).toBe('Unknown')
  lab.do({ heal: 'fault-1' })
  expect(lab.cards().at(-2)?.outcome?.en).toBe('requests were lost')
})

test('a recovery that nobody has brought about says where it comes from', () => {
  lab.try(visit('web'), 5)
  const { name, node } = lab.pod()
  lab.do({ fault: 'process-down', target: `${node}/kubelet` })
  lab.do({ fault: 'container-crash', target: `default/${name}` })
  expect(told()).toMatch(/answer again\. The cluster has heard nothing from the kubelet/)
})

test('visitors that are sent anew have one card', () => {
  lab.try(
    visit('web'),
    5,
    ({ session }) => session.act({ do: 'stop-requests', service: 'default/web' }),
    visit('web'),
    5,
  )
  expect(told()).not.toMatch(/You stopped/)
})

test('the members of etcd are remembered by the majority that they took and gave back', () => {
  lab.try(visit('web'), cut('etcd-1'), cut('etcd-2'), cut('node-2'), 30, { heal: 'fault-1' }, 60, {
    heal: 'fault-2',
  })
  const [, , lost, , back] = lab.cards().map(({ outcome }) => outcome?.en)
  expect([lost, back]).toEqual(['no majority for a while', 'majority again'])
})

test('a machine that has just started is not blamed for requests to a deleted Service', () => {
  lab.try(
    visit('web'),
    cut('node-1'),
    60,
    ({ session }) => session.act({ do: 'heal', id: 'fault-1' }),
    'delete service web',
    10,
  )
  expect(told()).not.toMatch(/lost its forwarding rules/)
})

test('what a machine can do only with etcd belongs to the repair of etcd', () => {
  lab.try(cut('node-1'), cut('etcd-1'), cut('etcd-2'), 60, { heal: 'fault-1' }, 20, { heal: 'fault-2' }, 90)
  expect(lab.cardsThatClaim(/can report that only now/)).toEqual(['You turned etcd-1 back on'])
  expect(lab.cardsThatSay(/After “You turned etcd-1 back on”: .*can report that only now/)).toEqual([
    'You turned node-1 back on',
  ])
})

test('a repair is named above the line that needed it, and is no reason within the sentence', () => {
  lab.try(down('kube-scheduler-1'), 'scale deployment web --replicas=5', 5, { heal: 'fault-1' }, 30)
  const [, scaled] = lab.cards()
  expect(scaled?.lines.map(saying)).toContain(
    'After “You started kube-scheduler-1 again”: All 5 Pods of web are ready.',
  )
})

test('the end of a rollout fulfils a command that was waiting for its Pods', () => {
  lab.try(
    down('kube-scheduler-1'),
    'scale deployment web --replicas=5',
    'set image deployment/web nginx=nginx:1.28',
    { heal: 'fault-1' },
    60,
  )
  const fulfilled = lab.session.cursor
  lab.do(`delete pod ${lab.pod().name}`)
  const scaled = lab.cards()[1]
  expect(scaled?.outcome?.en).toBe('5 of 5 ready')
  expect([...(scaled?.lines ?? []), ...(scaled?.next ?? [])].filter(({ at }) => at > fulfilled)).toEqual([])
})

test.each([
  [
    'an image that was taken back',
    ['set image deployment/web nginx=ngnix:1.29', 20],
    'rollout undo deployment web',
  ],
  [
    'a probe of a Pod that is gone',
    ['set image deployment/web nginx=redis:8', 40],
    'rollout undo deployment web',
  ],
  ['a Pod that was Terminating', [cut('node-2'), 'delete pods --all --wait=false', 5], { heal: 'fault-1' }],
] as const)('%s is no trouble any more', (_name, steps, repair) => {
  const troubles = () =>
    lab
      .cards()
      .flatMap(({ lines }) => lines)
      .filter(({ key, tone }) => /^(waits|reported|stays)/.test(key) && tone === 'trouble')
  lab.try(...steps)
  expect(troubles()).not.toEqual([])
  lab.do(repair)
  lab.wait(30)
  expect(troubles()).toEqual([])
  expect(told()).not.toMatch(/keeps trying|probe fails|stays Terminating|so far/)
})

test.each<[string, readonly Step[], RegExp]>([
  [
    'controllers that do not lead yet',
    [down('kube-controller-manager-1'), cut('node-2'), 10, { heal: 'fault-1' }, { heal: 'fault-2' }, 6],
    /old addresses: Pods/,
  ],
  [
    'clients that reconnect late',
    [down('kube-apiserver-1'), 20, cut('node-3'), 10, { heal: 'fault-2' }, 10, { heal: 'fault-1' }, 26],
    /reconnect one by one/,
  ],
])('after the last repair, losses still have a reason in sight: %s', (_name, steps, reason) => {
  lab.try(visit('web'), 5, ...steps)
  const { outages, suggestions } = lab.narration()
  expect(outages.map(({ en }) => en)).toEqual([expect.stringMatching(reason)])
  expect(suggestions.map(({ id }) => id)).not.toContain('reopen')
})

test('a deleted Deployment waits for the controllers, and then has the blame for the total loss', () => {
  const partition = { fault: 'partition', target: 'node-2' }
  lab.try(visit('web'), partition, 10, down('kube-controller-manager-1'), 'delete deployment web', 5)
  expect(told()).toMatch(/its Pods run on/)
  lab.do({ heal: 'fault-2' })
  lab.wait(90)
  expect(lab.cardsThatSay(/(No request|All requests) to web|refused from now on/)).toEqual([
    'You deleted Deployment web',
  ])
})

test('the third member of etcd gets no thanks for the recovery that the second has begun', () => {
  const repairs = [{ heal: 'fault-1' }, 12, { heal: 'fault-2' }]
  const thanked = [10, 14, 16, 18, 22].map((wait) => {
    lab.try(
      visit('web'),
      cut('node-2'),
      15,
      cut('etcd-1'),
      cut('etcd-2'),
      80,
      ...repairs,
      wait,
      { heal: 'fault-3' },
      40,
    )
    return lab.cards().flatMap(({ act, losses }) => (losses?.part === 'ended' ? [act.en] : []))
  })
  expect(new Set(thanked.flat())).toEqual(new Set(['You turned etcd-1 back on']))
})

test('a scheduler that was started does not tell of the Pod that replaces an evicted one', () => {
  const waiting = ['scale deployment web --replicas=5', 42, 'set image deployment/web nginx=ngnix:1.29']
  // Without a probe, the first Pod is ready while the others still pull.
  lab.try(
    `patch deployment web --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'`,
    30,
    cut('node-1'),
    down('kube-scheduler-1'),
    ...waiting,
    { heal: 'fault-2' },
  )
  expect(lab.cardsThatSay(/has 4 Pods on its list/)).toEqual(['You cut the power to node-1'])
})

test('a crash that is over does not announce the end of the losses of a silent machine', () => {
  lab.try(visit('web'), 5)
  const { name, node } = lab.pod()
  lab.do({ fault: 'partition', target: node === 'node-2' ? 'node-3' : 'node-2' })
  lab.do(2)
  lab.do({ fault: 'container-crash', target: `default/${name}` })
  expect(textOf(lab.cards().at(-1)!)).not.toMatch(/an answer again/)
})

test('a rollback right after a repair of etcd removes the broken Pods itself', () => {
  lab.try(
    'set image deployment/web nginx=ngnix:1.29',
    20,
    cut('etcd-1'),
    cut('etcd-2'),
    60,
    { heal: 'fault-1' },
    2,
    'rollout undo deployment/web',
    60,
  )
  expect(lab.cardsThatSay(/is gone|controller deletes/)).toEqual([expect.stringMatching(/rolled/)])
})

test('a new image for a Pod is no crash', () => {
  lab.try('run one --image=nginx', 10, 'set image pod/one one=redis', 20)
  expect(told()).toMatch(/replaces it with one that runs redis/)
  expect(told()).not.toMatch(/exits with code/)
})

const SEND = visit('web')

test('a second outage changes no card of the first', () => {
  const mend = (fault: number): Step => ({ heal: `fault-${fault}` })
  const first = [cut('node-2'), down('kube-controller-manager-1'), cut('etcd-2'), cut('etcd-3'), 60]
  lab.try(SEND, 3, ...first, mend(2), 10, mend(3), 45, mend(1), mend(4), 60)
  const stories = () => lab.cards().map(({ outcome, lines }) => [outcome?.en, ...lines.map(({ key }) => key)])
  const before = stories()
  for (const step of [down('kube-apiserver-1'), cut('node-3'), 10, mend(5), 80, mend(6), 30]) lab.do(step)
  expect(stories().slice(0, before.length)).toEqual(before)
})

test('a recovery that the user has seen stays, although his next act loses requests', () => {
  lab.try(SEND, 3, cut('node-2'))
  const whole =
    lab
      .cards()
      .at(-1)
      ?.next.find(({ text }) => /an answer again/.test(text.en))?.at ?? NaN
  lab.session.goTo(whole + 2_500_000)
  lab.do({ heal: 'fault-1' })
  lab.wait(20)
  const recoveries = lab.cards()[1]?.lines.filter(({ key }) => key === 'visits/default/web')
  expect(recoveries?.[0]?.at).toBe(whole)
})

test('a command that costs a request during an outage does not answer for the outage', () => {
  lab.try(
    'scale deployment web --replicas=6',
    15,
    SEND,
    cut('node-2'),
    5,
    'scale deployment web --replicas=2',
    70,
  )
  expect(lab.cardsThatSay(/were failing before/)).toEqual(['You scaled Deployment web to 2'])
  expect(lab.cardsThatSay(/an answer again|got no answer/)).toEqual(['You cut the power to node-2'])
})

test('a list that waited for the controllers belongs to their start, and a deletion meanwhile costs more than a request', () => {
  const deletion: Step = () => lab.do(`delete pod ${lab.pod().name} --wait=false`)
  const away = lab.pod().node === 'node-2' ? 'node-3' : 'node-2'
  const broken = [cut(away), down('kube-controller-manager-1'), deletion, 5, cut('etcd-2'), cut('etcd-3'), 30]
  lab.try(SEND, 3, ...broken, { heal: 'fault-3' }, 20, { heal: 'fault-2' }, 4, { heal: 'fault-1' }, 40)
  expect(lab.cardsThatClaim(/Pods? on its list\./)).toEqual(['You started kube-controller-manager-1 again'])
  expect(told()).not.toMatch(/were failing before/)
})

test('a power-on gets no credit for a Pod that an update deletes in the same second', () => {
  const image = (name: string): string => `set image deployment/web nginx=${name}`
  lab.try(cut('node-1'), 6, image('redis:8'), 60, image('nginx:1.28'), 2, { heal: 'fault-1' }, 20)
  expect(lab.cardsThatSay(/deletes \S+, which has redis/)).toEqual([
    'You changed the image of Deployment web to nginx:1.28',
  ])
})

test('a wrong image that was taken back needs no repair, even while its Pod is still there', () => {
  const repairs = () => lab.cards().flatMap(({ lines }) => lines.flatMap(({ remedy }) => remedy?.line ?? []))
  lab.try('set image deployment/web nginx=nginx:9.99', 20, down('kube-controller-manager-1'), 3)
  expect(repairs()).toHaveLength(1)
  lab.do('rollout undo deployment web')
  expect(repairs()).toEqual([])
})

test('the correction of an image is not blamed for a failure that is stored just before it', () => {
  const { session } = lab
  lab.try(...MISSPELT)
  const failure = () =>
    session.branch.kernel
      .pending()
      .find((one) => one.type === 'request' && /"ImagePullBackOff"/.test(JSON.stringify(one.message)))
  while (failure() === undefined) session.goTo(session.cursor + 200)
  const sent = session.cursor
  // The command's write must be on its way when the failure is stored. That takes a few milliseconds.
  for (const early of [1_000, 3_000, 5_000, 7_000, 9_000]) {
    session.seek({ at: sent - early })
    lab.do(CORRECTED)
    expect(lab.cardsThatSay(/image ngnix/)).toEqual(['You created Deployment shop'])
  }
})
