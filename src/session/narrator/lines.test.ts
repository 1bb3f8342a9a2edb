// Tests that the story of an act only grows: lines of the past keep their time and place, and the future names nothing that
// doesn't exist yet.
import { expect, test } from 'vitest'
import type { NarrationCard } from '../../protocol/views.ts'
import type { Step } from './testing/lab.ts'
import { Lab } from './testing/lab.ts'

const lab = new Lab()
const { name: pod, node } = lab.pod()

const visitors: Step = ({ session }) =>
  session.act({ do: 'send-requests', service: 'default/web', from: 'node-3', perSecond: 10 })

/** The moments at which somebody looks, in seconds after the act. */
const SOON = [1, 1, 1, 1, 1, 1, 1, 2, 3, 10]
const LATE = [20, 28, 3, 200, 100, 2, 2, 20]

const STORIES: readonly (readonly [string, readonly Step[], readonly number[]])[] = [
  ['a rollout', [visitors, 'set image deployment/web nginx=nginx:1.29'], SOON],
  ['an image that does not exist', ['set image deployment/web nginx=nginx:9.99'], SOON],
  ['more Pods', ['scale deployment web --replicas=6'], SOON],
  ['a deleted Pod', [`delete pod ${pod} --wait=false`], SOON],
  ['a deleted Deployment', [visitors, 'delete deployment web'], SOON],
  ['a node without power', [visitors, { fault: 'host-down', target: node }], LATE],
]

const lineNames = ({ lines }: NarrationCard): readonly string[] => lines.map(({ key, at }) => `${at} ${key}`)

/** The sentences that count events of Pods. */
const COUNTS = /^(made|fewer|gone|evicted)/

test.each(STORIES)('%s: what was told stays, and nothing is counted twice', (_name, steps, waits) => {
  lab.try(...steps)
  let before: readonly string[] = []
  for (const seconds of waits) {
    const card = lab.cards().at(-1)
    if (card === undefined) throw new Error('no card')
    const now = lineNames(card)
    expect(now.filter((line) => before.includes(line))).toEqual(before)
    const times = card.lines.map(({ at }) => at)
    expect(times).toEqual(times.toSorted((a, b) => a - b))
    const counted = card.lines.flatMap(({ key }) => (COUNTS.test(key) ? [key] : []))
    expect(card.next.filter(({ key }) => counted.includes(key))).toEqual([])
    before = now
    lab.wait(seconds)
  }
  expect(before.length).toBeGreaterThan(1)
})

test('several Pods that come one after the other are told in one line, at the time of the first', () => {
  lab.try('set image deployment/web nginx=nginx:1.29', 30)
  const card = lab.cards().at(-1)
  const made = card?.lines.filter(({ key }) => key.startsWith('made/')) ?? []
  expect(made.map(({ text }) => [text.en, text['zh-CN']])).toEqual([
    [
      expect.stringContaining('creates 3 Pods with nginx:1.29, one after the other'),
      expect.stringContaining('先后创建 nginx:1.29 的 3 个 Pod'),
    ],
  ])
  expect((made[0]?.at ?? 0) - (card?.at ?? 0)).toBeLessThan(1_000_000)
})

test('the future names no Pod that does not exist yet', () => {
  const steps: readonly Step[] = [
    `delete pod ${pod} --wait=false`,
    'set image deployment/web nginx=nginx:1.29',
    { fault: 'host-down', target: node },
  ]
  for (const step of steps) {
    lab.try((one) => {
      if (typeof step === 'string') one.session.kubectl(step, {})
      else one.session.fault(step as never)
    })
    lab.wait(0.01)
    const { branch } = lab.session
    const existing = branch.stage
      .at(lab.session.length)
      .pods.values()
      .map(({ name }) => name)
    const next = lab.cards().flatMap((card) => card.next)
    const named = next.flatMap(({ text }) => `${text.en} ${text['zh-CN']}`.match(/web-[0-9a-f]+-\w+/g) ?? [])
    expect(named.filter((name) => !existing.includes(name))).toEqual([])
    expect(next.map(({ text }) => text.en).join()).toMatch(/a new Pod|\d Pods/)
  }
})

test('who drains a node is not told that its Pods stay', () => {
  lab.try(`drain ${node} --ignore-daemonsets`)
  const told =
    lab
      .cards()
      .at(-1)
      ?.lines.map(({ text }) => `${text.en} ${text['zh-CN']}`) ?? []
  expect(told.join()).toMatch(/puts no new Pods/)
  expect(told.join()).not.toMatch(/Pods stay|不受影响/)
})
