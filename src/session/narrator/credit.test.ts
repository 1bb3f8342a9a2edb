// Tests the credit for several acts at once: each card tells only the consequences of its own act.
import { describe, expect, test } from 'vitest'
import type { NarrationCard } from '../../protocol/views.ts'
import { isMessage } from '../../sim/kernel/trace.ts'
import { requestBehind } from './scene.ts'
import type { Step } from './testing/lab.ts'
import { Lab, saying } from './testing/lab.ts'

const lab = new Lab()
const { name: pod, node } = lab.pod()
const other = node === 'node-1' ? 'node-2' : 'node-1'

const fault = (name: string, target: string): Step => ({ fault: name, target })
const visitors: Step = ({ session }) =>
  session.act({ do: 'send-requests', service: 'default/web', from: 'node-3', perSecond: 10 })
const select = (app: string): Step => `patch service web -p '{"spec":{"selector":{"app":"${app}"}}}'`

/** The key of a sentence, and the number of Pods in it. */
interface Expected {
  readonly says: readonly RegExp[]
  readonly keeps?: readonly RegExp[]
}

const says = (...patterns: readonly RegExp[]): Expected => ({ says: patterns })
const not = (expected: Expected, ...patterns: readonly RegExp[]): Expected => ({
  ...expected,
  keeps: patterns,
})

const newsOf = ({ lines, next }: NarrationCard): readonly string[] =>
  [...lines, ...next].map(({ key, short }) => `${key}: ${short?.en ?? ''}`)

type Case = readonly [name: string, steps: readonly Step[], cards: readonly Expected[]]

const ALL_FIVE = /^ready\/default\/web: 5 of 5/
const ALL_THREE = /^ready\/default\/web: 3 of 3/
const READY = /^ready\/default\/web/
const LOST = /^visits\//

const CASES: readonly Case[] = [
  [
    'a node without power, and more Pods',
    [fault('host-down', node), 'scale deployment web --replicas=5'],
    [
      not(says(new RegExp(`^ready/${node}: Unknown`), /^evicted/), READY),
      not(says(ALL_FIVE), /^evicted/, /Unknown/),
    ],
  ],
  [
    'more Pods, and at once a node without power',
    ['scale deployment web --replicas=5', fault('host-down', node)],
    [not(says(ALL_FIVE), /^evicted/, /Unknown/), says(/Unknown/, /^evicted/)],
  ],
  [
    'a node without power, with nothing else asked for',
    [fault('host-down', node)],
    [says(/Unknown/, /^evicted/, ALL_THREE)],
  ],
  [
    'a quota in the way is deleted while something else is rolled out',
    [
      'create quota three --hard=pods=3',
      2,
      'scale deployment web --replicas=5',
      5,
      'create namespace shop',
      'create deployment shop -n shop --image=nginx:1.27 --replicas=2',
      'delete quota three',
    ],
    [
      not(says(/^stored/), READY),
      says(/^refused-pods/, ALL_FIVE),
      not(says(/./), READY),
      not(says(/^ready\/shop\/shop: 2 of 2/), READY),
      not(says(/^made\/web/, ALL_FIVE), /shop/),
    ],
  ],
  [
    'a larger quota lets the missing Pods in',
    [
      'create quota three --hard=pods=3',
      2,
      'scale deployment web --replicas=5',
      5,
      `patch quota three -p '{"spec":{"hard":{"pods":"9"}}}'`,
    ],
    [not(says(/^stored/), READY), says(/^refused-pods/, ALL_FIVE), says(/^made\/web/, ALL_FIVE)],
  ],
  [
    'a wrong selector is mended while visitors come',
    [visitors, 3, select('wbe'), 3, select('web'), 3],
    [
      not({ says: [] }, LOST),
      says(/^endpoints\/web: no ready Pod/, LOST),
      not(says(/^endpoints\/web: leads to 3/, /100% answered/), /requests are lost/),
    ],
  ],
  [
    'visitors lose requests to a machine without power, though somebody scales meanwhile',
    [visitors, 2, fault('host-down', node), 'scale deployment web --replicas=4', 5],
    [not({ says: [] }, LOST), says(LOST), not(says(/^made/), LOST)],
  ],
  [
    'a registry that can be reached again',
    [
      'cordon node-2',
      'cordon node-3',
      fault('image-pull-failing', 'node-1'),
      'create deployment shop --image=httpd:2.4',
      20,
      { heal: 'fault-1' },
    ],
    [
      says(/^cordon/),
      says(/^cordon/),
      not(says(/^waits\/image/), /^ready/),
      says(/^waits\/image/, /^ready\/default\/shop: 1 of 1/),
      says(/^ready\/default\/shop: 1 of 1/),
    ],
  ],
  [
    'two machines without power',
    [fault('host-down', node), fault('host-down', other)],
    [
      not(says(new RegExp(`^ready/${node}: Unknown`)), new RegExp(`^ready/${other}`)),
      not(says(new RegExp(`^ready/${other}: Unknown`)), new RegExp(`^ready/${node}`)),
    ],
  ],
  [
    'Pods of a lost machine are given up after etcd was away: nobody who repaired it did that',
    [
      fault('host-down', node),
      70,
      fault('process-down', 'etcd-2'),
      fault('process-down', 'etcd-3'),
      30,
      { heal: 'fault-3' },
    ],
    [
      says(/Unknown/, /^evicted/, /instead/, ALL_THREE),
      not({ says: [] }, /^evicted/, /instead/),
      not(says(/no majority/), /^evicted/, /instead/),
      not(says(/^majority/), /^evicted/, /instead/, READY),
    ],
  ],
  [
    'Pods of a lost machine are given up by a controller-manager that had crashed',
    [fault('host-down', node), 70, fault('process-crash', 'kube-controller-manager-1')],
    [says(/Unknown/, /^evicted/, /instead/, ALL_THREE), not({ says: [] }, /^evicted/, /instead/, READY)],
  ],
  [
    'a machine that is cut off and then loses its power',
    [fault('partition', node), fault('host-down', node)],
    [says(/Unknown/), says(/Unknown/)],
  ],
  [
    'a cordon has no part in what a power cut does',
    [fault('host-down', node), `cordon ${node}`],
    [says(/Unknown/, /^evicted/), not(says(/^cordon/), /Unknown/, /^evicted/)],
  ],
  [
    'a Pod that is deleted while a node loses its power',
    [fault('host-down', other), `delete pod ${pod} --wait=false`],
    [not(says(/Unknown/), /^stopping/), not(says(/^stopping/, /^made/), /Unknown/)],
  ],
  [
    'a broken image that somebody rolls back',
    ["set image deployment/web '*=registry.invalid/web:2'", 5, 'rollout undo deployment/web'],
    [not(says(/^waits\/image/), /rolled out/), says(/rolled out/)],
  ],
  [
    'a Pod that is deleted after a repair, before the controllers are back',
    [
      fault('host-down', 'etcd-1'),
      fault('process-down', 'etcd-2'),
      30,
      { heal: 'fault-2' },
      `delete pod ${pod} --wait=false`,
    ],
    [
      not({ says: [] }, /^made/),
      not({ says: [] }, /^made/),
      not(says(/works again/), /^made/, ALL_THREE),
      says(/^made/, /^endpoints\/web: leads to 3/, ALL_THREE),
    ],
  ],
  [
    'requests are lost to a machine that has its power back when they are given up',
    [
      visitors,
      2,
      fault('host-down', node),
      3,
      { heal: 'fault-1' },
      `delete pod ${pod} --wait=false`,
      'scale deployment web --replicas=5',
      5,
    ],
    [
      not({ says: [] }, LOST),
      says(LOST),
      // The repair ends the losses.
      not({ says: [] }, /requests are lost/),
      not({ says: [] }, /5 Pods/),
      says(/leads to 5/),
    ],
  ],
  [
    'a node that is added while etcd has no majority',
    [
      fault('host-down', 'etcd-1'),
      fault('host-down', 'etcd-2'),
      ({ session }) => session.act({ do: 'add-node' }),
      20,
      { heal: 'fault-1' },
    ],
    [
      says(/^majority/),
      says(/^majority: no majority/),
      says(/^standstill/, /^joined/, /^takes/),
      not(says(/^majority/), /^takes/),
    ],
  ],
]

test('what etcd answers descends from what it was asked, also where several reads share a confirmation', () => {
  lab.try(`delete pod ${pod} --wait=false`, 'scale deployment web --replicas=9', 5)
  const { recording } = lab.session.branch
  const strangers: number[] = []
  for (let index = 0; index < recording.length; index++) {
    const answer = recording.event(index)
    if (answer?.type !== 'etcd-response' || !isMessage(answer)) continue
    if (requestBehind(recording, answer) === undefined) strangers.push(answer.seq)
  }
  expect(strangers).toEqual([])
})

describe('each card tells what followed from its own act', () => {
  test.each(CASES)('%s', (_name, steps, expected) => {
    lab.try(...steps)
    const cards = lab.cards()
    const told = cards.map((card) => `${card.act.en}\n  ${newsOf(card).join('\n  ')}`).join('\n')
    for (const [index, { says: patterns, keeps = [] }] of expected.entries()) {
      const card = cards[index]
      const news = card === undefined ? [] : newsOf(card)
      for (const pattern of patterns)
        expect(
          news.some((one) => pattern.test(one)),
          `card ${index + 1} says ${pattern}:\n${told}`,
        ).toBe(true)
      for (const pattern of keeps)
        expect(
          news.some((one) => pattern.test(one)),
          `card ${index + 1} keeps quiet of ${pattern}:\n${told}`,
        ).toBe(false)
    }
  })
})

test('a repair only lets a controller create what an earlier act asked for, and the card says so', () => {
  lab.try(
    fault('process-down', 'kube-controller-manager-1'),
    'scale deployment web --replicas=5',
    3,
    { heal: 'fault-1' },
    20,
  )
  const lines = lab
    .cards()
    .at(-1)
    ?.lines.map(({ text }) => text.en)
  expect(lines).toContainEqual(
    expect.stringMatching(/creates 2 Pods, which had to wait until now; the scheduler/),
  )
})

test('with several machines off at once, each card keeps its own losses and says which repair ended them', () => {
  lab.try(
    fault('container-crash', `default/${pod}`),
    30,
    visitors,
    10,
    fault('host-down', 'etcd-1'),
    15,
    fault('host-down', 'etcd-3'),
    30,
    fault('host-down', node),
    25,
    { heal: 'fault-4' },
    40,
    { heal: 'fault-2' },
    60,
  )
  const telling = (words: RegExp): readonly string[] =>
    lab.cards().flatMap(({ act, lines }) => (lines.some(({ text }) => words.test(text.en)) ? [act.en] : []))
  const repair = 'You turned etcd-1 back on'
  expect(telling(/got no answer: the rules still led to/)).toEqual([`You cut the power to ${node}`])
  expect(telling(/got no answer: the Pod on .* had a new address/)).toEqual([
    'You cut the power to etcd-3',
    `You turned ${node} back on`,
  ])
  expect(telling(/gets an answer again/)).toEqual(['You cut the power to etcd-3', repair])
  expect(telling(/kube-scheduler-1 is back at work/)).toEqual(['You cut the power to etcd-3', repair])
  expect(lab.cardsThatSay(/After “You turned etcd-1 back on”: kube-scheduler-1 is back/)).toEqual([
    'You cut the power to etcd-3',
  ])
})

test('a component that is started after etcd has its majority back works because of that', () => {
  lab.try(
    fault('process-down', 'kube-scheduler-1'),
    5,
    fault('host-down', 'etcd-1'),
    fault('host-down', 'etcd-3'),
    20,
    { heal: 'fault-2' },
    10,
    { heal: 'fault-1' },
    40,
  )
  expect(lab.cardsThatClaim(/^kube-scheduler-1 is back at work/)).toEqual([
    'You started kube-scheduler-1 again',
  ])
})

const VISITORS_ASK: readonly (readonly [name: string, steps: readonly Step[], card: string, says: RegExp])[] =
  [
    [
      'an address that the deleted Service had',
      [visitors, 5, 'delete service web', 5, 'expose deployment web --port=80', 10],
      'You deleted Service web',
      /all go to 10\.\S+, the address that web had before/,
    ],
    [
      'Pods that are gone, since kube-proxy does not update the rules',
      [visitors, 5, fault('process-down', 'node-3/kube-proxy'), 5, 'scale deployment web --replicas=1', 10],
      'You stopped the kube-proxy on node-3',
      /node-3 still has its old rules/,
    ],
    [
      'a machine that has lost its rules with the power, while kube-apiserver is down',
      [
        visitors,
        5,
        fault('process-down', 'kube-apiserver-1'),
        10,
        fault('host-down', 'node-3'),
        5,
        { heal: 'fault-2' },
        20,
      ],
      'You stopped kube-apiserver-1',
      /node-3 has no forwarding rules yet/,
    ],
    [
      'a Pod that is not running yet, since its kubelet waits for kube-apiserver',
      [
        visitors,
        5,
        fault('process-down', 'kube-apiserver-1'),
        10,
        fault('host-down', 'node-1'),
        5,
        { heal: 'fault-2' },
        20,
      ],
      'You stopped kube-apiserver-1',
      /node-1 is back, but its Pod isn’t running yet/,
    ],
  ]

describe('lost requests are blamed on the act that keeps visitors from an answer, if they ask', () => {
  test.each(VISITORS_ASK)('%s', (_name, steps, blamed, says) => {
    lab.try(...steps)
    // If a machine's return is the second act, its card may tell of the loss, too.
    const [card, ...others] = lab.cards().filter(({ lines }) => lines.some(({ text }) => says.test(text.en)))
    expect(card?.act.en).toBe(blamed)
    const second = card?.lines.find(({ text }) => says.test(text.en))?.after?.act.en
    expect(others.map(({ act }) => act.en).filter((act) => act !== second)).toEqual([])
  })
})

test('a node that is ready again owes that to the repair of its container runtime', () => {
  lab.try(fault('process-down', 'node-2/containerd'), 60, { heal: 'fault-1' }, 20)
  const [fault1, repair] = lab.cards().map(({ lines }) => lines.map(saying))
  expect(fault1).toContain(
    'After “You started the containerd on node-2 again”: node-2 reports that it is Ready.',
  )
  expect(repair).toContain('node-2 reports that it is Ready.')
})

test('the progress of a rollout stands only on the card that asked for it', () => {
  lab.try(
    fault('process-down', 'kube-scheduler-1'),
    'rollout restart deployment web',
    fault('host-down', node),
    60,
    { heal: 'fault-1' },
    60,
  )
  expect(lab.cardsThatSay(/replaces? its Pods/)).toEqual(['You restarted Deployment web'])
})
