// Tests the sentences about requests to a Service.
import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'
import { narrate } from './narrate.ts'
import type { Step } from './testing/lab.ts'
import { Lab } from './testing/lab.ts'

const send: Step = ({ session }) => session.act({ do: 'send-requests', service: 'default/web' })
const CUT: Step = { fault: 'host-down', target: 'node-2' }
const shareIn = ({ session }: Lab) =>
  session.branch.folds.visits.at(session.length).services['default/web']?.share

test('requests that are lost are told on the card of what cost them', () => {
  const lab = new Lab()
  lab.try(
    (own) => own.session.act({ do: 'send-requests', service: 'default/web', from: 'node-1', perSecond: 10 }),
    5,
  )
  const told = () => lab.cards().map(({ act, lines }) => [act.en, lines.map(({ text }) => text.en)])
  const from = 'web can only be reached from inside the cluster, so the requests come from node-1.'
  expect(told()).toEqual([['You sent requests to web', [from]]])
  lab.do({ fault: 'host-down', target: lab.pod().node })
  lab.wait(5)
  const [, fault] = lab.cards()
  expect(fault?.lines.map(({ text }) => text.en).join('\n')).toContain('Some requests to web get no answer')
  expect(fault?.outcome?.en).toBe('requests are lost')
  // The reason is that the cluster doesn't know yet, and not the deletion of a Pod.
  const { why } = fault?.lines.find(({ key }) => key.startsWith('visits/')) ?? {}
  expect(why?.en).toMatch(/heartbeat/)
  expect(why?.en).not.toMatch(/preStop/)
})

test('the percentage and the card tell of a recovery as soon as the list has changed', () => {
  const lab = new Lab()
  const { session } = lab
  lab.try(send, 5)
  lab.do(CUT)
  const listed =
    lab
      .cards()
      .at(-1)
      ?.next.find(({ text }) => text.en.includes('2 Pods on its list'))?.at ?? 0
  session.goTo(listed - 1)
  expect(shareIn(lab)).toBe(67)
  lab.wait(1.5)
  expect(shareIn(lab)).toBe(100)
  expect(lab.cards().at(-1)?.lines.at(-1)?.text.en).toMatch(/^Every request to web gets an answer again/)
})

test.each([4, 5, 8])('with %i Pods and one dark machine the percentage stands still', (replicas) => {
  const lab = new Lab()
  lab.try(`scale deployment web --replicas=${replicas}`, 15, send, CUT, 8)
  const { branch, length } = lab.session
  const pods = branch.stage
    .at(length)
    .pods.values()
    .filter(({ name }) => name.startsWith('web-'))
  const reached = pods.filter(({ node }) => branch.stage.at(length).hosts.get(node ?? '')?.up).length
  for (let half = 0; half < 20; half++) {
    lab.wait(0.5)
    expect(shareIn(lab)).toBe(Math.round((100 * reached) / replicas))
  }
})

test('a list that changes several times does not make the percentage 100 while a dead Pod is on it', () => {
  const lab = new Lab()
  lab.try('scale deployment web --replicas=5', 15, send, CUT, 8)
  for (const replicas of [7, 9, 11, 8]) {
    lab.session.kubectl(`scale deployment web --replicas=${replicas}`, {})
    for (let tenth = 0; tenth < 60; tenth++) {
      lab.wait(0.1)
      expect(shareIn(lab)).toBeLessThan(100)
    }
  }
})

test('new rules that leave the dead Pod in do not make the percentage 100', () => {
  const lab = new Lab()
  lab.try(send, CUT, 8, 'scale deployment web --replicas=4')
  for (let tenth = 0; tenth < 150; tenth++) {
    lab.wait(0.1)
    expect(shareIn(lab)).toBeLessThan(100)
  }
})

test('new rules that drop a healthy Pod do not make the percentage worse', () => {
  const lab = new Lab()
  const { session } = lab
  lab.try(send, CUT, 8)
  const healthy = session.branch.stage
    .at(session.length)
    .pods.values()
    .find(({ name, node }) => name.startsWith('web-') && node === 'node-1')
  session.kubectl(`label pod ${healthy?.name} app-`, {})
  for (let tenth = 0; tenth < 5; tenth++) {
    lab.wait(0.1)
    expect(shareIn(lab)).toBeGreaterThan(60)
  }
})

test('the percentage is 0 with the first loss after the last Pod has lost its power', () => {
  const lab = new Lab()
  lab.try('scale deployment web --replicas=1', 5, send, 5)
  lab.do({ fault: 'host-down', target: lab.pod().node })
  lab.wait(1)
  expect(shareIn(lab)).toBe(0)
})

test('the card of a power cut tells that the balancer leaves the machine out', () => {
  const lab = new Lab()
  lab.try('patch service web -p \'{"spec":{"type":"NodePort"}}\'', 3)
  lab.do((own) => own.session.act({ do: 'send-requests', service: 'default/web' }))
  lab.do({ fault: 'host-down', target: 'node-3' })
  lab.wait(9)
  const card = lab.cards().at(-1)
  expect(card?.lines.map(({ text }) => text.en).join('\n')).toContain(
    'gets no answer from node-3 and now uses the others',
  )
})

test('visitors whom a lesson has sent are lost for a reason, too, and are not suggested again', async () => {
  const page = await openPage('rolling-update')
  page.session.fault({ fault: 'host-down', target: 'node-1' })
  page.wait(12)
  let narration = narrate(page.session)
  while (!narration.complete || !narration.judged) narration = narrate(page.session)
  const lines = narration.cards.at(-1)?.lines.map(({ text }) => text.en) ?? []
  expect(lines.join('\n')).toContain('Some requests to web get no answer')
  expect(lines.find((line) => line.startsWith('The balancer'))).toMatch(
    /still pass 1 in 3 visitors on to node-1/,
  )
  expect(narration.suggestions.map(({ id }) => id)).not.toContain('visits')
})

test('who asks from outside in vain is told where the requests in the picture come from', () => {
  const lab = new Lab()
  lab.try((own) => own.session.act({ do: 'send-requests', service: 'default/web' }), 2, 'curl web')
  const [visits, curl] = lab.cards()
  expect(visits?.lines[0]?.text.en).toMatch(
    /inside the cluster, so the requests come from the nodes, each in turn/,
  )
  expect(visits?.lines[0]?.text['zh-CN']).toBe('web 只能在集群内部访问，所以请求由各节点轮流发出。')
  expect(curl?.lines[0]?.why?.en).toMatch(/The requests in the picture are sent there, too/)
})

test('a node that is reconnected does not make up for the requests that it has missed', () => {
  const lab = new Lab()
  lab.try(send, 5, { fault: 'partition', target: 'node-2' }, 20, { heal: 'fault-1' }, 5)
  const { seconds = [] } =
    lab.session.branch.folds.visits.at(lab.session.length).services['default/web'] ?? {}
  // Five a second, and two more from the second before.
  expect(Math.max(...seconds.map(({ ok, lost }) => ok + lost))).toBeLessThanOrEqual(7)
})

test('the percentage is 0 three seconds after the Service was deleted', () => {
  const lab = new Lab()
  lab.try(send, 5, 'delete service web', 2)
  expect(shareIn(lab)).toBe(0)
})
