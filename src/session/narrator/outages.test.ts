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
  expect(lab.cards().at(-1)?.outcome?.en).toBe('100% answered')
})

test('a wrong selector is to blame, and not the restart of the controllers that let it take effect', () => {
  const controllers = down('kube-controller-manager-1')
  lab.try(send, 2, controllers, 'scale deployment web --replicas=5', 'set selector service web app=wbe', 2)
  expect(textOf(lab.cards().at(-1)!)).toMatch(/selects `app=wbe`, and no Pod matches/)
  for (const step of [{ heal: 'fault-1' }, 40]) lab.do(step)
  const [selecting] = lab.cardsThatSay(/app=wbe/)
  expect(lab.cardsThatSay(/All requests to web are refused|refused from now on/)).toEqual([selecting])
  expect(lab.cardsThatSay(/has no ready Pod to send/)).toEqual([selecting])
  const { outages, suggestions } = judged()
  expect(outages[0]?.en).toMatch(/app=wbe/)
  expect(suggestions[0]?.does).toEqual({ line: 'kubectl set selector service web app=web' })
  for (const step of ['set selector service web app=web', 10]) lab.do(step)
  expect(lab.cards().at(-1)?.outcome?.en).toBe('100% answered')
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
  expect(judged().outages[0]?.en).toMatch(/at least one deleted Pod/)
  for (const step of [{ heal: 'fault-1' }, 60]) lab.do(step)
  expect(lab.cardsThatSay(/No new Pod comes instead/)).toEqual([])
})

test('stopped controllers prolong the losses of a power cut, and a restarted scheduler only places Pods', () => {
  const cut = { fault: 'host-down', target: 'node-2' }
  const stopped = [down('kube-scheduler-1'), down('kube-controller-manager-1')]
  lab.try(send, 2, cut, 5, ...stopped, 'scale deployment web --replicas=5', 40)
  expect(lab.cardsThatSay(/keep failing while/)).toEqual(['You stopped kube-controller-manager-1'])
  expect(judged().outages[0]?.en).toMatch(/a machine that doesn’t answer/)
  for (const step of [{ heal: 'fault-3' }, 40]) lab.do(step)
  expect(textOf(lab.cards().at(-1)!)).toMatch(/begin to wait 50 s for a heartbeat of node-2/)
  for (const step of [{ heal: 'fault-1' }, 20, { heal: 'fault-2' }, 30]) lab.do(step)
  expect(lab.cardsThatSay(/creates 2 Pods/)).toEqual(['You started kube-controller-manager-1 again'])
  expect(textOf(lab.cards().at(-1)!)).toMatch(/for 2 Pods, which had waited for a node/)
})

test('a machine that comes back while the controllers are stopped leaves an old address on the list', () => {
  lab.try(send, 2, down('kube-controller-manager-1'), { fault: 'host-down', target: 'node-2' }, 10)
  for (const step of [{ heal: 'fault-2' }, 20]) lab.do(step)
  expect(judged().outages[0]?.en).toMatch(/old addresses: Pods/)
  const other = lab.session.branch.stage
    .at(lab.session.length)
    .pods.values()
    .find(({ name, node }) => name.startsWith('web-') && node === 'node-1')
  for (const step of [`delete pod ${other?.name}`, 10]) lab.do(step)
  expect(judged().outages[0]?.en).toMatch(/deleted Pod, and to old addresses/)
})

test('losses by the old rules of one machine last until its kube-proxy is back', () => {
  const everywhere: Step = ({ session }) => session.act({ do: 'send-requests', service: 'default/web' })
  const frozen = { fault: 'process-frozen', target: 'node-1/kube-proxy' }
  lab.try(
    'scale deployment web --replicas=5',
    15,
    everywhere,
    frozen,
    down('node-3/kubelet'),
    'scale deployment web --replicas=2',
    40,
  )
  expect(lab.cardsThatSay(/gets an answer again/)).toEqual([])
  expect(judged().outages[0]?.en).toMatch(/Its kube-proxy would change the rules/)
  for (const step of [{ heal: 'fault-1' }, 20]) lab.do(step)
  expect(judged().outages).toEqual([])
  expect(textOf(lab.cards().at(-1)!)).toMatch(/gets an answer again/)
})

test('a stopped kube-proxy is named when it keeps sending to a dead machine', () => {
  const everywhere: Step = ({ session }) => session.act({ do: 'send-requests', service: 'default/web' })
  lab.try(everywhere, down('node-1/kube-proxy'), { fault: 'host-down', target: 'node-3' }, 80)
  expect(lab.cardsThatSay(/still has its old rules/)).toEqual(['You stopped the kube-proxy on node-1'])
  expect(judged().outages[0]?.en).toMatch(/Its kube-proxy would change the rules/)
})

test('the return of one machine does not end the losses at another one', () => {
  const cut = (target: string): Step => ({ fault: 'host-down', target })
  lab.try(send, 2, cut('node-2'), 4, cut('node-1'), 30, { heal: 'fault-1' }, 40)
  expect(lab.cardsThatSay(/gets an answer again/)).toEqual(['You cut the power to node-1'])
  expect(lab.cardsThatSay(/after you turned node-2/)).toEqual([])
})

test('a power cut is not blamed for losses after the last Pod has left the list', () => {
  lab.try(send, 2, { fault: 'host-down', target: 'node-2' }, 10, 'scale deployment web --replicas=0', 60)
  expect(lab.cardsThatSay(/requests to web (are refused|get no answer)|refused from now on/)).toEqual([
    'You scaled Deployment web to 0',
  ])
})

test('a kube-proxy that waits for its next try is named after kube-apiserver is back', () => {
  lab.try(
    send,
    3,
    down('kube-apiserver-1'),
    4,
    { fault: 'host-down', target: 'node-2' },
    10,
    down('etcd-2'),
    25,
  )
  for (const step of [{ heal: 'fault-2' }, 10, { heal: 'fault-3' }, 25, { heal: 'fault-1' }, 70]) lab.do(step)
  expect(lab.cardsThatSay(/read the Service’s new list/)).toEqual(['You stopped kube-apiserver-1'])
})

test('a wrong port is told at once, gets the blame, and is mended by the line that is offered', () => {
  lab.try('delete service web', 'expose deployment web --port=8080')
  expect(textOf(lab.cards().at(-1)!)).toMatch(/to port 8080 of its Pods, and they listen on port 80/)
  for (const step of [send, 10]) lab.do(step)
  expect(lab.cardsThatSay(/requests to web are refused/)).toEqual(['You created Service web'])
  const { outages, suggestions } = judged()
  expect(outages[0]?.en).toMatch(/port 8080/)
  const [{ does } = { does: {} }] = suggestions
  for (const step of ['line' in does ? String(does.line) : '', 10]) lab.do(step)
  expect(judged().outages).toEqual([])
  expect(lab.cards().map(({ losses }) => losses?.part ?? null)).toEqual([null, 'caused', null, 'ended'])
})

test('a deleted Service is not offered again with its wrong port', () => {
  lab.try('delete service web', 'expose deployment web --port=8080', send, 2, 'delete service web', 5)
  expect(judged().suggestions[0]?.does).toEqual({
    line: 'kubectl expose deployment web --port=8080 --target-port=80',
  })
})

test('the member of etcd that makes the majority gets the credit, and not the one after it', () => {
  lab.try(send, 2, down('etcd-1'), { fault: 'host-down', target: 'node-2' }, 5, down('etcd-2'), 20)
  for (const step of [{ heal: 'fault-1' }, 25, { heal: 'fault-3' }, 90]) lab.do(step)
  expect(lab.cards().flatMap(({ act, losses }) => (losses?.part === 'ended' ? [act.en] : []))).toEqual([
    'You started etcd-1 again',
  ])
})

test('more Pods end the losses, and not a restart that comes a moment later', () => {
  lab.try(send, 2, 'scale deployment web --replicas=0', 10, 'scale deployment web --replicas=2', 2)
  for (const step of [down('node-1/kubelet'), { heal: 'fault-1' }, 20]) lab.do(step)
  expect(lab.cards().map(({ losses }) => losses?.part ?? null)).toEqual([null, 'caused', 'ended', null, null])
})

test('no machine is said to be back that never was away', () => {
  lab.try(
    send,
    2,
    down('kube-controller-manager-1'),
    'delete pods --all --wait=false',
    15,
    down('kube-apiserver-1'),
    20,
  )
  expect(lab.cardsThatSay(/node-\d is back/)).toEqual([])
  expect(lab.cardsThatSay(/No request to web gets an answer/)).toEqual(['You deleted 3 Pods'])
})

test('a Service that no kube-proxy has read yet is not said to lead to a Pod', () => {
  lab.try('delete service web', down('node-3/kube-proxy'), 'expose deployment web --port=80', send, 10)
  expect(lab.cardsThatSay(/hasn’t written rules for this Service/)).toEqual([
    'You stopped the kube-proxy on node-3',
  ])
})

test('the Pods of a deleted node, and their replacements, follow from the deletion', () => {
  lab.try('scale deployment web --replicas=4', 10, 'delete node node-2', 120)
  expect(lab.cardsThatSay(/has no node-2 any more/)).toEqual(['You deleted node-2'])
  expect(lab.cardsThatSay(/as a replacement/)).toEqual(['You deleted node-2'])
})

test('a port that is mended while the controllers are stopped waits for them, and their restart ends the losses', () => {
  const patch = `patch service web -p '{"spec":{"ports":[{"port":8080,"targetPort":80}]}}'`
  lab.try(send, 2, 'delete service web', 'expose deployment web --port=8080', 3, stop, send, 3)
  for (const step of [down('kube-controller-manager-1'), patch, 5]) lab.do(step)
  expect(textOf(lab.cards().at(-1)!)).toMatch(/its list still has the old one/)
  expect(judged().outages[0]?.en).toMatch(/its list still has the old one/)
  for (const step of [{ heal: 'fault-1' }, 40]) lab.do(step)
  expect(lab.cards().flatMap(({ act, losses }) => (losses?.part === 'ended' ? [act.en] : []))).toEqual([
    'You started kube-controller-manager-1 again',
  ])
})

test('a machine that returns while kube-apiserver is down shares the blame with that', () => {
  const cut: Step = { fault: 'host-down', target: 'node-3' }
  lab.try(send, 2, cut, 10, down('kube-apiserver-1'), 10, { heal: 'fault-1' }, 10)
  const latest = lab.cards().at(-1)?.losses
  expect(latest?.part).toBe('caused')
  const blamed = lab.cards().filter(({ losses }) => losses?.since === latest?.since)
  expect(blamed.map(({ act }) => act.en)).toEqual([
    'You stopped kube-apiserver-1',
    'You turned node-3 back on',
  ])
  expect(judged().outages[0]?.en).toMatch(/without forwarding rules/)
  for (const step of [{ heal: 'fault-2' }, 60]) lab.do(step)
  expect(judged().outages).toEqual([])
})
