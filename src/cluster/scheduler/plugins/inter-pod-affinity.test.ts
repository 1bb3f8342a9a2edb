// Affinity between Pods decides which nodes fit: a and b are in zone one, c and d in zone two.
import { expect, test } from 'vitest'
import type { Affinity } from '../../api/objects.ts'
import { hasAffinity } from '../framework/affinity-terms.ts'
import type { ClusterEvent } from '../framework/cluster-event.ts'
import type { Snapshot } from '../framework/plugin.ts'
import { makeNode, makePod, makeSnapshot, PodBuilder } from '../testing/builders.ts'
import { interPodAffinity } from './inter-pod-affinity.ts'

type Term = NonNullable<
  NonNullable<Affinity['podAffinity']>['requiredDuringSchedulingIgnoredDuringExecution']
>[number]

const HOSTNAME = 'kubernetes.io/hostname'
const NOT_BESIDE = "node(s) didn't match pod affinity rules"
const NOT_APART = "node(s) didn't match pod anti-affinity rules"
const REFUSED = "node(s) didn't satisfy existing pods anti-affinity rules"

const nodes = ['a', 'b', 'c', 'd'].map((name, at) =>
  makeNode(name)
    .labels({ [HOSTNAME]: name, zone: at < 2 ? 'one' : 'two', ...(name === 'd' ? {} : { rack: 'r' }) })
    .info(),
)

const others = (app: string, topologyKey: string, more: Partial<Term> = {}): Term => ({
  topologyKey,
  labelSelector: { matchLabels: { app } },
  ...more,
})
const must = (...terms: Term[]) => ({ requiredDuringSchedulingIgnoredDuringExecution: terms })
const should = (weight: number, podAffinityTerm: Term) => ({
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight, podAffinityTerm }],
})

function podOf(app: string, affinity?: Affinity, namespace = 'default'): PodBuilder {
  const { pod } = affinity === undefined ? makePod(app) : makePod(app).affinity(affinity)
  return new PodBuilder({ ...pod, metadata: { ...pod.metadata, namespace, labels: { app } } })
}

type Placed = readonly (readonly [node: string, pod: PodBuilder])[]

function snapshotWith(placed: Placed): Snapshot {
  const all = placed.map(([node, { pod }]) => ({ node, pod }))
  return {
    ...makeSnapshot(nodes),
    allPods: () => all,
    podsWithAffinity: () => all.filter(({ pod }) => hasAffinity(pod)),
  }
}

const web = podOf('web')
const lonelyWeb = podOf('web', { podAntiAffinity: must(others('web', HOSTNAME)) })
const groupedWeb = podOf('web', { podAffinity: must(others('web', 'zone')) })

test.each<[string, PodBuilder, Placed, (string | null)[]]>([
  [
    'it wants to be beside the cache, in its zone',
    podOf('web', { podAffinity: must(others('cache', 'zone')) }),
    [['a', podOf('cache')]],
    [null, null, NOT_BESIDE, NOT_BESIDE],
  ],
  [
    'there is no cache',
    podOf('web', { podAffinity: must(others('cache', 'zone')) }),
    [],
    [NOT_BESIDE, NOT_BESIDE, NOT_BESIDE, NOT_BESIDE],
  ],
  ['the first of a group goes anywhere', groupedWeb, [], [null, null, null, null]],
  ['the next ones follow it', groupedWeb, [['d', groupedWeb]], [NOT_BESIDE, NOT_BESIDE, null, null]],
  [
    'a node without the label is no place',
    podOf('web', { podAffinity: must(others('web', 'rack')) }),
    [],
    [null, null, null, NOT_BESIDE],
  ],
  [
    'one Pod has to fulfil all terms',
    podOf('web', { podAffinity: must(others('cache', 'zone'), others('db', 'zone')) }),
    [
      ['a', podOf('cache')],
      ['a', podOf('db')],
    ],
    [NOT_BESIDE, NOT_BESIDE, NOT_BESIDE, NOT_BESIDE],
  ],
  ['never two on a node', lonelyWeb, [['b', web]], [null, NOT_APART, null, null]],
  ['who is there wants to be alone', web, [['b', lonelyWeb]], [null, REFUSED, null, null]],
  [
    'another namespace does not count',
    lonelyWeb,
    [['b', podOf('web', undefined, 'red')]],
    [null, null, null, null],
  ],
  [
    'a namespace that is named counts',
    podOf('web', { podAntiAffinity: must(others('web', HOSTNAME, { namespaces: ['red'] })) }),
    [
      ['a', web],
      ['b', podOf('web', undefined, 'red')],
    ],
    [null, NOT_APART, null, null],
  ],
  [
    'all namespaces count',
    podOf('web', { podAntiAffinity: must(others('web', HOSTNAME, { namespaceSelector: {} })) }),
    [
      ['a', web],
      ['b', podOf('web', undefined, 'red')],
    ],
    [NOT_APART, NOT_APART, null, null],
  ],
])('%s', (_name, pod, placed, expected) => {
  const { state } = interPodAffinity.preFilter?.(pod.info, snapshotWith(placed)) ?? {}
  expect(nodes.map((node) => interPodAffinity.filter?.(pod.info, node, state!)?.reasons[0] ?? null)).toEqual(
    expected,
  )
})

test.each<[string, PodBuilder, Placed, number[]]>([
  [
    'rather beside the cache',
    podOf('web', { podAffinity: should(5, others('cache', 'zone')) }),
    [['a', podOf('cache')]],
    [100, 100, 0, 0],
  ],
  [
    'rather not where many are',
    podOf('web', { podAntiAffinity: should(5, others('web', HOSTNAME)) }),
    [
      ['a', web],
      ['a', web],
      ['b', web],
    ],
    [0, 50, 100, 100],
  ],
  [
    'where somebody would like to have it',
    web,
    [['c', podOf('cache', { podAffinity: should(1, others('web', HOSTNAME)) })]],
    [0, 0, 100, 0],
  ],
])('scores: %s', (_name, pod, placed, expected) => {
  const { state } = interPodAffinity.preScore?.(pod.info, snapshotWith(placed), nodes) ?? {}
  const raw = nodes.map((node) => interPodAffinity.score?.(pod.info, node, state!) ?? -1)
  expect(interPodAffinity.normalizeScores?.(raw)).toEqual(expected)
})

test('a Pod that nobody has an affinity term about is passed over', () => {
  const snapshot = snapshotWith([['a', podOf('db', { podAntiAffinity: must(others('db', HOSTNAME)) })]])
  expect(interPodAffinity.preFilter?.(web.info, snapshot).status?.code).toBe('Skip')
  expect(interPodAffinity.preScore?.(web.info, snapshot, nodes).status?.code).toBe('Skip')
})

test('a Pod that waits is tried again when company comes, or when who was in its way goes', () => {
  const hint = (waiting: PodBuilder, event: ClusterEvent): unknown =>
    interPodAffinity.queueingHint?.(waiting.pod, event)
  const came = ({ pod }: PodBuilder): ClusterEvent => ({ resource: 'assigned-pod', action: 'add', pod })
  const gone = ({ pod }: PodBuilder): ClusterEvent => ({ resource: 'assigned-pod', action: 'delete', pod })
  const changed = ({ pod }: PodBuilder, { pod: previous }: PodBuilder): ClusterEvent => ({
    resource: 'assigned-pod',
    action: 'update',
    pod,
    previous,
  })
  const db = podOf('db')
  const helps: readonly (readonly [PodBuilder, ClusterEvent])[] = [
    [groupedWeb, came(web)],
    [lonelyWeb, gone(web)],
    [web, gone(lonelyWeb)],
    [groupedWeb, changed(web, db)],
    [lonelyWeb, changed(db, web)],
    [lonelyWeb, { resource: 'node', action: 'add', node: makeNode('e').node }],
  ]
  const doesNot: readonly (readonly [PodBuilder, ClusterEvent])[] = [
    [groupedWeb, gone(web)],
    [lonelyWeb, came(web)],
    [lonelyWeb, gone(db)],
    [lonelyWeb, changed(web, web)],
    [lonelyWeb, { resource: 'gone-node', action: 'delete', node: makeNode('e').node }],
  ]
  expect(helps.map((one) => hint(...one))).toEqual(helps.map(() => 'queue'))
  expect(doesNot.map((one) => hint(...one))).toEqual(doesNot.map(() => 'skip'))
})
