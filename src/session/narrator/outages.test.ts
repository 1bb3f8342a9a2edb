// A reader breaks a Service beside other things, and repairs them in another order.
import { expect, test } from 'vitest'
import type { Narration } from '../../protocol/views.ts'
import { narrate } from './narrate.ts'
import type { Step } from './testing/lab.ts'
import { Lab, textOf } from './testing/lab.ts'

const lab = new Lab()
const send: Step = ({ session }) =>
  session.act({ do: 'send-requests', service: 'default/web', from: 'node-3', perSecond: 10 })
const stop: Step = ({ session }) => session.act({ do: 'stop-requests', service: 'default/web' })
const down = (target: string): Step => ({ fault: 'process-down', target })

function judged(): Narration {
  for (;;) {
    const narration = narrate(lab.session)
    if (narration.complete && narration.judged) return narration
  }
}

const cardsThatSay = (pattern: RegExp): readonly string[] =>
  lab.cards().flatMap((card) => (pattern.test(textOf(card)) ? [card.act.en] : []))

test('a deleted Service is named until it is back, and then its old address, each with the way out', () => {
  lab.try(send, 2, 'delete service web', 10)
  expect(judged().outages[0]?.en).toMatch(/is deleted/)
  expect(judged().suggestions[0]?.does).toEqual({ line: 'kubectl expose deployment web --port=80' })
  for (const step of ['expose deployment web --port=80', 10]) lab.do(step)
  expect(judged().outages[0]?.en).toMatch(/still go to the old address/)
  expect(judged().suggestions[0]).toMatchObject({ id: 'anew', does: { visits: 'default/web' } })
  for (const step of [stop, 0.1, send]) lab.do(step)
  expect(
    lab.cards().flatMap(({ next }, index, all) => (next.length > 0 ? [all.length - index] : [])),
  ).toEqual([1])
  lab.wait(10)
  expect(judged().outages).toEqual([])
  expect(lab.cards().at(-1)?.outcome?.en).toBe('no more losses')
})

test('a wrong selector is to blame, and not the restart of the controllers that let it take effect', () => {
  const controllers = down('kube-controller-manager-1')
  lab.try(send, 2, controllers, 'scale deployment web --replicas=5', 'set selector service web app=wbe', 2)
  expect(textOf(lab.cards().at(-1)!)).toMatch(/selects `app=wbe`, and no Pod matches/)
  for (const step of [{ heal: 'fault-1' }, 40]) lab.do(step)
  const [selecting] = cardsThatSay(/app=wbe/)
  expect(cardsThatSay(/All requests to web are refused/)).toEqual([selecting])
  expect(cardsThatSay(/has no ready Pod to send/)).toEqual([selecting])
  const { outages, suggestions } = judged()
  expect(outages[0]?.en).toMatch(/app=wbe/)
  expect(suggestions[0]?.does).toEqual({ line: 'kubectl set selector service web app=web' })
  for (const step of ['set selector service web app=web', 10]) lab.do(step)
  expect(lab.cards().at(-1)?.outcome?.en).toBe('no more losses')
})

test('a scheduler that is started while etcd has no majority says that it waits', () => {
  lab.try(down('kube-scheduler-1'), down('etcd-1'), down('etcd-2'), 10, { heal: 'fault-1' }, 2)
  expect(textOf(lab.cards().at(-1)!)).toMatch(/has restarted and waits for etcd/)
})

test('a Service whose deletion is on its way is not called a new one', () => {
  lab.try(send, 2, { fault: 'host-down', target: lab.pod().node }, 10, 'delete service web')
  lab.session.seek({ at: (lab.cards().at(-1)?.at ?? 0) + 1 })
  expect(judged().outages).toEqual([])
})

test('Pods that are deleted while the controllers are stopped are not replaced, and stay on the list', () => {
  lab.try(send, 2, down('kube-controller-manager-1'), 'delete pods --all --wait=false', 10)
  expect(textOf(lab.cards().at(-1)!)).toMatch(/No new Pod comes instead/)
  expect(judged().outages[0]?.en).toMatch(/still has Pods that were deleted/)
  for (const step of [{ heal: 'fault-1' }, 60]) lab.do(step)
  expect(cardsThatSay(/No new Pod comes instead/)).toEqual([])
})
