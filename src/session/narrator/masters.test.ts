// Tests the sentences about several control planes: the new leader, the length of the gap, and the work that was not done.
import { expect, test } from 'vitest'
import { Lab } from './testing/lab.ts'

const lab = new Lab(3)

const told = (): readonly string[] => lab.cards().flatMap(({ lines }) => lines.map(({ text }) => text.en))

const leaderOf = (kind: string): string =>
  lab.session.branch.stage
    .at(lab.session.length)
    .processes.values()
    .find((process) => process.kind === kind && process.leader === true)?.id ?? ''

const scheduler = leaderOf('kube-scheduler')
const host = scheduler.replace('kube-scheduler', 'control-plane')

test('a machine that is lost: Pods run on, and others take over when the Lease has run out', () => {
  lab.try({ fault: 'host-down', target: host }, 60)
  const lines = told()
  expect(lines).toContainEqual(
    expect.stringMatching(/Every Pod keeps running, and the other machines still manage/),
  )
  expect(lines).toContainEqual(expect.stringMatching(/Its clients notice within 45 s/))
  expect(lines).toContainEqual(
    expect.stringMatching(/takes over\. For 1[3-9] s, no new Pod could get a node\./),
  )
  expect(lines).toContainEqual(expect.stringMatching(/find 2 kube-apiservers behind the Service kubernetes/))
})

test('a leader without its apiserver has done nothing since that died', () => {
  lab.try({ fault: 'process-down', target: scheduler.replace('scheduler', 'apiserver') }, 60)
  expect(told()).toContainEqual(
    expect.stringMatching(/takes over\. For 1[3-9] s, no new Pod could get a node\./),
  )
})

test('who only stood by is not missed', () => {
  const other = scheduler.endsWith('1') ? 'kube-scheduler-2' : 'kube-scheduler-1'
  lab.try({ fault: 'process-down', target: other }, 30)
  expect(told()).toEqual([`${other} stops. It was only on standby: ${scheduler} leads.`])
})

test('without the last machine nobody can manage anything, and containers keep running', () => {
  lab.try(...[1, 2, 3].map((number) => ({ fault: 'host-down', target: `control-plane-${number}` })), 30)
  expect(told()).toContainEqual(
    expect.stringMatching(/You can’t read or change anything in the cluster\. Containers keep running\./),
  )
})

test.each([
  ['a quick restart', [{ fault: 'process-down', target: scheduler }, 2, { heal: 'fault-1' }]],
  [
    'a later fault',
    [{ fault: 'process-down', target: scheduler }, 2, { fault: 'host-down', target: 'etcd-1' }],
  ],
])('the next leader takes over because the last one was stopped, and not because of %s', (_name, steps) => {
  lab.try(...steps, 30)
  expect(lab.cardsThatSay(/takes over\. For/)).toEqual([`You stopped ${scheduler}`])
})

test('a leader whose machine is cut off has done nothing since, and an earlier power cut has no part in it', () => {
  const other = host.endsWith('3') ? 'control-plane-2' : 'control-plane-3'
  lab.try(
    { fault: 'host-down', target: other },
    30,
    { heal: 'fault-1' },
    20,
    { fault: 'partition', target: host },
    30,
  )
  const own = [`You cut the network of ${host}`]
  expect(lab.cardsThatSay(new RegExp(`${scheduler} c.* be sure`))).toEqual(own)
  expect(lab.cardsThatSay(/For 1[3-9] s, no new Pod could get a node/)).toEqual(own)
})
