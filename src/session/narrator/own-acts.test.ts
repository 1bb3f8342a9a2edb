// Acts that come together with others by chance: no card tells more than its own act did.
import { expect, test } from 'vitest'
import type { Step } from './testing/lab.ts'
import { Lab } from './testing/lab.ts'

const lab = new Lab()
const send: Step = ({ session }) =>
  session.act({ do: 'send-requests', service: 'default/web', from: 'node-3', perSecond: 10 })
const down = (target: string): Step => ({ fault: 'process-down', target })
const cut = (target: string): Step => ({ fault: 'host-down', target })
const CONTROLLERS = down('kube-controller-manager-1')
const SCHEDULER = down('kube-scheduler-1')
const { name: pod, node } = lab.pod()
const CRASH = { fault: 'container-crash', target: `default/${pod}` }
const MEND = { heal: 'fault-1' }
const STRANGER = `run other --image=busybox --labels=app=web --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep 999`

test.each<[string, readonly Step[], RegExp, readonly string[]]>([
  [
    'a node that is cut off does not reconnect',
    [{ fault: 'partition', target: 'node-2' }, 70],
    /reconnect and ask/,
    [],
  ],
  [
    'clients that are still reconnecting bring no Pod of a later act to the repair',
    [down('kube-apiserver-1'), MEND, 'drain node-2 --ignore-daemonsets', 20],
    /as a replacement|is gone/,
    ['You began to drain node-2'],
  ],
  [
    'controllers that are started lose no requests by removing the Pods that nobody wants',
    [
      send,
      CONTROLLERS,
      'scale deployment web --replicas=0',
      MEND,
      'set image deployment/web nginx=nginx:1.28',
      30,
    ],
    /requests to web (are|were|got)/,
    ['You scaled Deployment web to 0'],
  ],
  [
    'nor by removing those of a deleted Deployment',
    [send, CONTROLLERS, 'delete deployment web', MEND, 30],
    /requests to web (are|were|got)/,
    ['You deleted Deployment web'],
  ],
  [
    'nor by evicting those that a taint repels',
    [send, CONTROLLERS, 'taint node --all a=b:NoExecute', MEND, 30],
    /requests to web (are|were|got)/,
    ['You changed the taints of node-1, node-2 and node-3'],
  ],
  [
    'a scheduler that is started says why it waits',
    [SCHEDULER, 5, MEND],
    /waits at least 15 seconds/,
    ['You started kube-scheduler-1 again'],
  ],
  [
    'a kubelet that is cut off stops nothing',
    [{ fault: 'partition', target: node }, `delete pod ${pod} --wait=false`],
    /stops its containers/,
    [],
  ],
  [
    'nor does it when the deletion is forced',
    [{ fault: 'partition', target: node }, `delete pod ${pod} --force`],
    /stopped on the node/,
    [],
  ],
  [
    'the Pod goes because its node is reconnected',
    [{ fault: 'partition', target: node }, `delete pod ${pod} --wait=false`, 57, MEND],
    /is gone|are ready/,
    [`You reconnected ${node}`],
  ],
  [
    'a deletion that was stored has worked, also if kubectl stops waiting',
    [cut(node), `delete pod ${pod}`, 3, down('kube-apiserver-1'), 40],
    /stops waiting|worked/,
    [`You deleted Pod ${pod}`],
  ],
  [
    'only a second undo says that it undoes the first one',
    [
      'set image deployment/web nginx=nginx:9.99',
      5,
      'rollout undo deployment/web',
      5,
      'rollout undo deployment/web',
    ],
    /undoes the first one/,
    ['You rolled Deployment web back'],
  ],
  [
    'a second quota says that the first one still holds',
    ['create quota small --hard=pods=3', 'create quota large --hard=pods=6'],
    /doesn’t replace small/,
    ['You created ResourceQuota large'],
  ],
  [
    'a Pod for a node without network says why it went there',
    [{ fault: 'partition', target: 'node-2' }, 'scale deployment web --replicas=6', 5],
    /which gets no news.*still says Ready/,
    ['You cut the network of node-2', 'You scaled Deployment web to 6'],
  ],
  [
    'but not after the node is reconnected',
    [{ fault: 'partition', target: 'node-2' }, 'scale deployment web --replicas=6', 5, MEND, 10],
    /which gets no news/,
    [],
  ],
  [
    'the cut that takes the last Pod loses all requests',
    ['cordon node-3', 'delete pod -l app=web', 15, send, cut('node-1'), cut('node-2'), 5],
    /No request to web gets an answer/,
    ['You cut the power to node-2'],
  ],
  [
    'a member that etcd could do without brings no component back',
    [cut('etcd-2'), 5, down('kube-apiserver-1'), 25, { heal: 'fault-2' }, MEND, 40],
    /^ +kube-scheduler-1 is back at work\./m,
    ['You started kube-apiserver-1 again'],
  ],
  [
    'a refused command has no results',
    [down('node-1/kubelet'), 'create deployment web --image=nginx:1.29', 70, MEND, 10],
    /All 3 Pods of web are ready/,
    ['You started the kubelet on node-1 again'],
  ],
  [
    'a Pod that is made for the old number says so',
    [CONTROLLERS, `delete pod ${pod}`, 'scale deployment web --replicas=1', 5, MEND, 30],
    /smaller number hasn’t reached it yet/,
    ['You started kube-controller-manager-1 again'],
  ],
  [
    'a second deletion of a Pod says that it changes nothing',
    [cut(node), `delete pod ${pod} --wait=false`, `delete pod ${pod} --wait=false`],
    /already being deleted/,
    [`You deleted Pod ${pod}`],
  ],
  [
    'a program that was stopped does not come back with its machine',
    [down('node-2/kube-proxy'), cut('node-2'), 5, { heal: 'fault-2' }, 5],
    /You have stopped the kube-proxy on node-2/,
    ['You turned node-2 back on'],
  ],
  [
    'a scheduler that is still stopped was not back',
    [SCHEDULER, 'scale deployment web --replicas=6', 5, 'set image deployment/web nginx=nginx:1.28', 10],
    /was back/,
    [],
  ],
  [
    'a machine that returns does not bring the controllers back',
    [CONTROLLERS, `delete pod ${pod}`, 5, down('node-1/kubelet'), 5, { heal: 'fault-2' }, 15],
    /ran again/,
    [],
  ],
  [
    'Pods start without the controllers',
    [SCHEDULER, 'scale deployment web --replicas=5', 2, CONTROLLERS, MEND, 30],
    /needs no controller to start 2 Pods/,
    ['You started kube-scheduler-1 again'],
  ],
  [
    'a wrong image is not the fault of a later command that asks for more Pods',
    ['set image deployment/web nginx=ngnix:1.29', 30, 'scale deployment web --replicas=5', 650],
    /no image ngnix|stuck for too long/,
    ['You changed the image of Deployment web to ngnix:1.29'],
  ],
  ['nothing on a new node is back', [({ session }) => session.act({ do: 'add-node' }), 30], /again/, []],
  [
    'a Pod that still fits nowhere is no result of another Pod’s deletion',
    [
      `run big --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
      5,
      'label node node-1 c=d',
      `delete pod ${pod}`,
      15,
    ],
    /finds no node/,
    ['You created Pod big'],
  ],
  ['Pods that lose their labels were not missing before', ['label pods --all app-', 5], /had to wait/, []],
  [
    'and their ReplicaSet lets them go',
    ['label pods --all app-', 5],
    /No ReplicaSet counts 3 Pods/,
    ['You changed the labels of 3 Pods'],
  ],
  [
    'a Pod that does not listen is the fault of its command',
    [send, cut('node-2'), 2, STRANGER, 5, MEND, 30],
    /requests to web are refused/,
    ['You created Pod other'],
  ],
  [
    'a machine that is back loses and holds up nothing',
    [send, STRANGER, 5, cut('node-2'), 'scale deployment web --replicas=6', 5, MEND, 20],
    /get no answer|Nothing new starts/,
    [],
  ],
  [
    'a new node says that it waits for the controllers',
    [CONTROLLERS, ({ session }) => session.act({ do: 'add-node' }), 10],
    /waits for a range of addresses/,
    ['You added node-4'],
  ],
  [
    'a wrong image is not the fault of the restart that let it show',
    [CONTROLLERS, 'set image deployment/web nginx=nginx:9.99', 5, MEND, 30],
    /no image nginx:9.99/,
    ['You changed the image of Deployment web to nginx:9.99'],
  ],
  [
    'nor is a Pod that is too large',
    [down('kube-scheduler-1'), 'set resources deployment web --requests=cpu=3', 5, MEND, 30],
    /finds no node/,
    ['You changed what Deployment web requests'],
  ],
  ['the Service of the API has no Pods to judge', ['delete service kubernetes', 20], /listen on port/, []],
  [
    'a stopped kubelet restarts nothing, and its repair has crashed nothing',
    [send, down(`${node}/kubelet`), CRASH, 20, MEND, 20],
    /container .*(exits|end)|Some requests/,
    [`You crashed the container in ${pod}`],
  ],
  [
    'the kubelet that restarts a container ends the losses, and not the controllers that are still starting',
    [send, down(`${node}/kubelet`), CRASH, 8, CONTROLLERS, 28, { heal: 'fault-3' }, 1, MEND, 40],
    /^ +Every request to web gets an answer again/m,
    [`You started the kubelet on ${node} again`],
  ],
  [
    'some lucky seconds are no recovery',
    ['scale deployment web --replicas=8', 10, send, CONTROLLERS, down(`${node}/kubelet`), CRASH, 5],
    /an answer again/,
    [],
  ],
  [
    'a third member of etcd does not bring the controllers back',
    [cut('etcd-1'), 3, CONTROLLERS, 5, { heal: 'fault-2' }, 5, MEND, 30],
    /^ +\S+ is back at work\./m,
    ['You started kube-controller-manager-1 again'],
  ],
  [
    'a member of etcd that has long been off does not stop the scheduler',
    [cut('etcd-1'), 30, down('kube-apiserver-1'), 9, { heal: 'fault-2' }, 30],
    /stop(s|ped) itself/,
    ['You stopped kube-apiserver-1'],
  ],
  [
    'a Pod that is deleted without controllers loses requests, also soon after other losses',
    [send, cut('node-1'), 5, MEND, 3, CONTROLLERS, `delete pod ${pod} --wait=false`, 10],
    /the rules still lead to a Pod/,
    [`You deleted Pod ${pod}`],
  ],
  [
    'an update that may do without a Pod does not promise to keep them all',
    ['scale deployment web --replicas=5', 10, 'set image deployment/web nginx=nginx:9.99', 5],
    /may do without 1 of 5/,
    ['You changed the image of Deployment web to nginx:9.99'],
  ],
  [
    'an update says that it waits for a machine without power',
    [cut('node-1'), cut('node-2'), cut('node-3'), 'rollout restart deployment web', 5],
    /rollout of web can’t finish/,
    ['You cut the power to node-1', 'You restarted Deployment web'],
  ],
  [
    'a node without power sends no requests',
    [send, cut('node-3'), 5],
    /also sent requests/,
    ['You cut the power to node-3'],
  ],
  ['until it is back', [send, cut('node-3'), 5, MEND, 5], /also sent requests/, []],
  ['one that sent none is not missed', [send, cut('node-1'), 5], /also sent requests/, []],
  [
    'the return of a machine places no Pod that waited for the scheduler',
    [down('kube-scheduler-1'), cut('node-2'), 380, MEND, { heal: 'fault-2' }, 30],
    /had waited for a node/,
    ['You started kube-scheduler-1 again'],
  ],
  [
    'the replacement of a lost Pod is no result of the scheduler’s restart',
    [down('kube-scheduler-1'), 'scale deployment web --replicas=5', cut('node-1'), 60, MEND, 30],
    /has 5 Pods on its list/,
    ['You cut the power to node-1'],
  ],
  [
    'a command that had its result waits for nothing',
    ['scale deployment web --replicas=4', 5, cut('node-1'), 60, down('kube-apiserver-1'), 5],
    /This waits for/,
    [],
  ],
  [
    'a scheduler that is back places all waiting Pods itself, also those that waited only seconds',
    [
      down('kube-scheduler-1'),
      20,
      'scale deployment web --replicas=4',
      MEND,
      10,
      'scale deployment web --replicas=5',
      30,
    ],
    /scheduler chooses/,
    ['You started kube-scheduler-1 again'],
  ],
  ['a drain ends', ['drain node-2 --ignore-daemonsets', 40], /is drained/, ['You began to drain node-2']],
  [
    'but not without its kubelet',
    [down('node-2/kubelet'), 'drain node-2 --ignore-daemonsets', 40],
    /is drained/,
    [],
  ],
])('%s', (_name, steps, pattern, acts) => {
  lab.try(...steps)
  expect(lab.cardsThatSay(pattern)).toEqual(acts)
})

test('the deletion of everything names every kind', () => {
  lab.try('delete all --all --wait=false', 2)
  expect(lab.cards().at(-1)?.act.en).toMatch(/3 Pods, 2 Services.* Deployment web/)
})

test('a heartbeat that etcd saves late is not taken for a new one', () => {
  lab.try(down('etcd-2'), down('etcd-3'), 12, cut('node-2'), 25)
  const before = lab.session.cursor - 25_000_000
  for (const step of [MEND, 10]) lab.do(step)
  const { branch, length } = lab.session
  expect(branch.stage.at(length).nodes.get('node-2')?.renewedAt).toBeLessThan(before)
})

test('a workload comes back with the size that it had', () => {
  lab.try('scale deployment web --replicas=2', 5, 'scale deployment web --replicas=0', 5)
  const remedies = lab.cards().flatMap(({ lines }) => lines.flatMap(({ remedy }) => remedy?.line ?? []))
  expect(remedies).toEqual(['kubectl scale deployment web --replicas=2'])
})

test('a power cut is not summed up by the recovery from it', () => {
  lab.try(cut('node-1'), 380)
  expect(lab.cards()[0]?.outcome?.en).toBe('evicted')
})

test('a wrong port is the fault of its Service, also beside Pods that never started', () => {
  const wrong = [
    'set image deployment/web nginx=ngnix:1.29',
    10,
    `patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'`,
  ]
  lab.try(send, ...wrong, 5, `patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'`, 5)
  expect(lab.cardsThatSay(/refused/)).toEqual(['You changed Service web'])
})

test('of two power cuts, only the one whose Pod is replaced gets the credit for the new list', () => {
  lab.try('cordon node-3', 'delete pod -l app=web', 15, 'uncordon node-3', cut('node-1'), cut('node-2'), 400)
  const credited = lab
    .cards()
    .filter(({ lines }) =>
      lines.some(({ text, isNoResult }) => /had 1 Pod on its list/.test(text.en) && !isNoResult),
    )
  expect(credited.map(({ act }) => act.en)).toEqual(['You cut the power to node-1'])
})

test('of three repairs in a row, each gets the credit for its own Pods', () => {
  const repairs = [{ heal: 'fault-2' }, 1, { heal: 'fault-3' }, 3, MEND, 40]
  lab.try(
    cut('node-2'),
    SCHEDULER,
    'scale deployment web --replicas=5',
    { fault: 'partition', target: 'node-3' },
    60,
    ...repairs,
  )
  const repairsThatSay = (words: RegExp) =>
    lab.cardsThatSay(words).filter((act) => !act.startsWith('You scaled'))
  expect(repairsThatSay(/2 of 5 Pods ready/)).toEqual(['You turned node-2 back on'])
  expect(repairsThatSay(/3 Pods on its list|3 of 5 Pods ready/)).toEqual(['You reconnected node-3'])
  expect(repairsThatSay(/5 Pods on its list/)).toEqual(['You started kube-scheduler-1 again'])
})

test('a wrong image stays within reach under later acts, until it is mended', () => {
  const stuck = () => lab.cards().flatMap(({ act, hasStuckPods }) => (hasStuckPods ? [act.en] : []))
  lab.try('set image deployment/web nginx=nginx:9.99', 10, 'cordon node-1')
  expect(stuck()).toEqual(['You changed the image of Deployment web to nginx:9.99'])
  for (const step of ['rollout undo deployment/web', 5]) lab.do(step)
  expect(stuck()).toEqual([])
})

test('a warning about a Pod that only counts as ready stays in the past form', () => {
  lab.try(cut('node-2'), 'cordon node-2', 'scale deployment web --replicas=4', 70)
  expect(lab.cardsThatSay(/counted as ready, but 1/)).toEqual(['You scaled Deployment web to 4'])
})

test('a Pod that lacked its ConfigMap starts on the card of the command that creates it', () => {
  const from = `{"spec":{"template":{"spec":{"containers":[{"name":"nginx","envFrom":[{"configMapRef":{"name":"prices"}}]}]}}}}`
  lab.try(`patch deployment web -p '${from}'`, 20, 'create configmap price', 'create configmap prices', 20)
  expect(lab.cardsThatSay(/finds what was missing/)).toEqual(['You created ConfigMap prices'])
})

test('a command that waits has not failed yet', () => {
  lab.try(down('etcd-1'), down('etcd-2'), 'scale deployment web --replicas=5')
  expect(lab.cards().at(-1)?.refused).toBe(false)
  lab.wait(70)
  expect(lab.cards().at(-1)?.refused).toBe(true)
})
