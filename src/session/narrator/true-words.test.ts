// Tests that the narrator's sentences agree with the state of the cluster.
import { expect, test } from 'vitest'
import type { Pod } from '../../sim/api/objects.ts'
import { isMessage } from '../../sim/kernel/trace.ts'
import { narrate } from './narrate.ts'
import { Lab } from './testing/lab.ts'

const lab = new Lab()
const told = (): readonly string[] =>
  lab.cards().flatMap(({ lines, next }) => [...lines, ...next].map(({ text }) => text.en))

test('nobody reconnects to a kube-apiserver that is down', () => {
  lab.try({ fault: 'process-down', target: 'kube-apiserver-1' }, 20)
  expect(told()).not.toContainEqual(expect.stringMatching(/reconnect/))
  lab.try({ fault: 'connections-cut', target: 'node-1~control-plane-1' }, 5)
  expect(told()).toContainEqual(expect.stringMatching(/reconnects? and asks? for what has changed/))
})

test('a machine without Pods: nothing is said of Pods', () => {
  const { node } = lab.pod()
  lab.try(`drain ${node} --ignore-daemonsets`, 40, { fault: 'host-down', target: node }, 60)
  const card = lab.cards().at(-1)
  const lines = card?.lines.map(({ text }) => text.en) ?? []
  expect(lines[0]).toBe(
    `Everything on ${node} stops, without a last message. The record still says that ${node} is Ready.`,
  )
  expect(lines).toContainEqual(expect.stringMatching(/marks it Unknown \(kubectl says NotReady\)\.$/))
})

test('of a Pod that waits for its image the record says what its tile says', () => {
  lab.try(
    'run slow --image=registry.invalid/slow:1',
    3,
    ({ session }) => {
      const pod = session.branch.stage
        .at(session.length)
        .pods.values()
        .find(({ name }) => name === 'slow')
      session.fault({ fault: 'host-down', target: pod?.node ?? '' })
    },
    1,
  )
  expect(told()).toContainEqual(expect.stringMatching(/The record still says .*ImagePullBackOff for slow/))
})

test('who had stopped itself is back at work thanks to whoever mended etcd', () => {
  lab.try(
    { fault: 'host-down', target: 'etcd-1' },
    { fault: 'host-down', target: 'etcd-2' },
    60,
    { heal: 'fault-2' },
    1,
    { heal: 'fault-1' },
    60,
  )
  const cards = lab.cards()
  const back = /kube-scheduler-1 is back at work/
  expect(cards.map(({ lines }) => lines.some(({ text }) => back.test(text.en)))).toEqual([
    false,
    true,
    true,
    false,
  ])
  expect(cards[1]?.outcome?.en).toBe('no majority for a while')
})

test('a rollout is complete, and an old Pod on a machine without power is still there', () => {
  const { name, node } = lab.pod()
  lab.try({ fault: 'host-down', target: node }, 'set image deployment/web *=nginx:1.29', 400)
  const { branch, length } = lab.session
  expect(branch.stage.at(length).pods.values()).toContainEqual(
    expect.objectContaining({ name, status: 'Terminating' }),
  )
  const lines = told()
  expect(lines).toContainEqual(expect.stringMatching(/The rollout is complete/))
  expect(lines).not.toContainEqual(expect.stringMatching(/no old ones/))
  expect(lines).toContainEqual(expect.stringMatching(/^2 Pods stay Terminating until the kubelet/))
})

test('a rollout is complete after the last old Pod was deleted, and not before', () => {
  lab.try('set image deployment/web *=nginx:1.29', 60)
  const { recording } = lab.session.branch
  const deleted = new Map<string, number>()
  for (let index = 0; index < recording.length; index++) {
    const event = recording.event(index)
    if (event === undefined || isMessage(event) || event.type !== 'storage') continue
    const { deletionTimestamp } = (event.object as Pod | null)?.metadata ?? {}
    if (event.key.includes('/pods/') && deletionTimestamp !== undefined && !deleted.has(event.key))
      deleted.set(event.key, event.at)
  }
  expect(deleted.size).toBe(3)
  const complete = lab.cards()[0]?.lines.find(({ text }) => text.en.startsWith('The rollout is complete'))
  expect(complete?.at).toBeGreaterThan(Math.max(...deleted.values()))
})

test('Pods that start, or stop as planned, fail no probe', () => {
  const often =
    '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"periodSeconds":1}}]}}}}'
  lab.try(`patch deployment web -p '${often}'`, 20, 'rollout restart deployment/web', 60)
  expect(told()).toContainEqual(expect.stringMatching(/The rollout is complete/))
  expect(told()).not.toContainEqual(expect.stringMatching(/probe/))
})

test('a Pod that never passes its probe does', () => {
  lab.try(
    `patch deployment web --type=json -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe/httpGet/port", "value": 81}]'`,
    60,
  )
  expect(told()).toContainEqual(expect.stringMatching(/probe/))
})

test('with one member of etcd left, whatever waits says for what', () => {
  lab.try({ fault: 'process-down', target: 'etcd-1' }, { fault: 'process-down', target: 'etcd-2' }, 60)
  const [, card] = lab.cards()
  const now = card?.lines.findLast(({ key }) => key === 'works/kube-controller-manager-1')
  expect(now?.text.en).toMatch(/restarts and waits for etcd/)
  expect(card?.lines.map(({ text }) => text.en).join()).not.toMatch(/Lease/)
  expect(lab.narration().standstill?.en).toMatch(/waits for etcd: 1 of 3 members answers/)
  lab.do({ heal: 'fault-2' })
  expect(lab.narration().standstill).toBeNull()
})

test('whoever skips some minutes is told at once what happened in them', () => {
  const { node } = lab.pod()
  lab.try({ fault: 'host-down', target: node })
  narrate(lab.session)
  lab.wait(400)
  const keys = narrate(lab.session).cards.flatMap(({ lines }) => lines.map(({ key }) => key))
  expect(keys).toContain(`evicted/${node}`)
})

test('the future is told while time goes on', () => {
  lab.try({ fault: 'host-down', target: lab.pod().node })
  for (let asked = 0; asked < 200 && !narrate(lab.session).complete; asked++) lab.wait(0.1)
  expect(narrate(lab.session).complete).toBe(true)
})

test('without a majority of etcd, a read fails as well, and the card says why', () => {
  lab.try(
    { fault: 'process-down', target: 'etcd-1' },
    { fault: 'process-down', target: 'etcd-2' },
    'get pods',
    70,
  )
  const [, fault, command] = lab.cards()
  expect(fault?.lines[0]?.text.en).toMatch(/it takes 2 to read or write/)
  const line = command?.lines[0]
  expect(command?.act.en).toBe('“kubectl get pods” got no answer')
  expect(`${line?.text.en} ${line?.text['zh-CN']}`).toMatch(
    /^etcd didn’t answer in time. To read or write.*读和写/,
  )
  expect(line?.why?.en).toMatch(/even before it answers a read/)
})

test('etcd is back, and nothing is said of controllers that still wait', () => {
  lab.try(
    { fault: 'process-down', target: 'etcd-1' },
    { fault: 'process-down', target: 'etcd-2' },
    60,
    { heal: 'fault-2' },
    1,
    { heal: 'fault-1' },
  )
  const lines = lab
    .cards()
    .at(-1)
    ?.lines.map(({ text }) => text.en)
  expect(lines).toContainEqual(expect.stringMatching(/3 of 3 .* so etcd keeps reading and writing\.$/))
  expect(told().join()).not.toMatch(/the cluster keeps working/)
})

test('Pods that are marked not ready stay 1/1 in a list, and the card says so', () => {
  lab.try({ fault: 'host-down', target: lab.pod().node }, 60, 'get pods')
  const { branch, length } = lab.session
  const printed = branch.stage
    .at(length)
    .terminal.values()
    .at(-1)
    ?.printed.map(({ text }) => text)
  expect(printed?.join('').match(/1\/1/g)).toHaveLength(3)
  expect(told()).toContainEqual(expect.stringMatching(/its Pods not ready. READY in .* doesn’t change/))
})

test('while three Pods are made, nobody is told of one, and of three more', () => {
  lab.try((own) => own.session.kubectl('scale deployment web --replicas=6', {}))
  const made = (lines: readonly { key: string }[] = []) => lines.filter(({ key }) => key.startsWith('made/'))
  let moments = 0
  for (let step = 0; step < 40; step++) {
    lab.wait(0.01)
    const card = lab.cards().at(-1)
    if (made(card?.lines).length === 0) continue
    moments++
    expect(made(card?.next)).toEqual([])
  }
  expect(moments).toBeGreaterThan(10)
})

test('a count has the time at which it was true', () => {
  lab.try('scale deployment web --replicas=40', 3)
  const counts = () =>
    lab.cards().flatMap(({ lines }) => lines.filter(({ text }) => /of 40 Pods/.test(text.en)))
  const seen = new Map<number, string>()
  for (let second = 0; second < 6; second++, lab.wait(1))
    for (const { at, text } of counts()) {
      const [number = ''] = /\d+(?= of 40)/.exec(text.en) ?? []
      expect(seen.get(at) ?? number).toBe(number)
      seen.set(at, number)
    }
  lab.wait(20)
  expect(counts()).toEqual([])
})

test('the look ahead tells a busy moment as the recording does later', () => {
  lab.try('scale deployment web --replicas=100', 30, ({ session }) => {
    session.kubectl('scale deployment web --replicas=2', {})
  })
  lab.narration()
  lab.wait(10)
  expect(lab.cardsThatSay(/deletes 98 Pods/)).toHaveLength(1)
})

test.each(['create deployment db --image=mysql', 'run db --image=mysql'])(
  'after `%s` the Pod is never told as ready or as cured, until its repair has run',
  (line) => {
    const repair = () => lab.cards()[0]?.lines.findLast(({ remedy }) => remedy !== null)?.remedy?.line
    lab.try(line, 10)
    for (let step = 0; step < 40; step++, lab.wait(0.5)) expect(repair()).toMatch(/MYSQL_ROOT_PASSWORD/)
    expect(lab.cardsThatSay(/Pod (of )?db (is|was) ready/)).toEqual([])
    lab.try(line, 10, () => lab.do(repair() ?? ''), 60)
    expect(lab.cardsThatSay(/Pod (of )?db is ready|rollout is complete/)).toContain(lab.cards()[1]?.act.en)
    expect(lab.cardsThatSay(/No controller replaces/)).toEqual([])
  },
)

test('Pods of a larger number are no replacements, even while another Pod is Terminating', () => {
  lab.try({ fault: 'host-down', target: 'node-2' }, 400, 'scale deployment web --replicas=500')
  // The look ahead tells it first, and keeps only the newest events.
  lab.narration()
  lab.wait(40)
  expect(lab.cardsThatSay(/Pods.* as a replacement/)).toEqual([])
})

test('a command that another one had to correct is not summed up as a success', () => {
  lab.try('create deployment shop --image=ngnix', 20, 'set image deployment/shop ngnix=nginx', 30)
  expect(lab.cards().map(({ outcome }) => outcome?.en)).toEqual(['was ErrImagePull', 'rolled out'])
})

test('an image that the page only assumes to exist is told as such', () => {
  lab.try('run known --image=redis', 'run mine --image=someone/made-up', 20)
  expect(lab.cardsThatSay(/pretends that the image exists/)).toEqual(['You created Pod mine'])
})

test.each(['run box --image=ubuntu', 'create deployment box --image=ubuntu'])(
  'after `%s` the card says why the container ends, and its repair keeps it running',
  (line) => {
    lab.try(line, 30)
    const told = lab.cards()[0]?.lines.find(({ text }) => /has no server/.test(text.en))
    lab.do(told?.remedy?.line ?? '')
    lab.wait(60)
    const { branch, length } = lab.session
    const pods = branch.stage.at(length).pods.values()
    expect(pods.filter(({ name }) => name.startsWith('box')).map(({ ready }) => ready)).toEqual([true])
  },
)

test('the corrected image of a single Pod is not told as missing', () => {
  lab.try('run box --image=ngnix', 10, 'set image pod/box box=nginx', 10)
  expect(lab.cardsThatSay(/image ngnix/)).toEqual(['You created Pod box'])
  expect(lab.cardsThatSay(/pull the image nginx/)).toEqual([])
})

test('after everything is deleted, no Service waits for Pods or leads to them', () => {
  lab.try('delete all --all', 30)
  expect(told().join()).not.toMatch(/can’t answer yet|keep running|to its Pods/)
})

test('a line that went on for seconds says that its time is only its start', () => {
  lab.try('set image deployment/web nginx=nginx:1.28', 30)
  const isGradual = (key: string) => lab.cards()[0]?.lines.find((line) => line.key.startsWith(key))?.isGradual
  expect([isGradual('replica-set/'), isGradual('made/')]).toEqual([undefined, true])
})

test('a change that a Pod doesn’t allow is explained, and the refusal is that of kube-apiserver', () => {
  lab.try('run box --image=nginx', 5, 'set env pod/box A=1')
  const [line] = lab.cards()[1]?.lines ?? []
  expect(line?.text.en).toMatch(/^Once a Pod exists/)
  expect(line?.why?.en).toMatch(/^kube-apiserver checks/)
})

test.each([
  ['kubectl scale deployment/shop --replicas=2', 'kubectl scale deployment/web --replicas=2'],
  ['kubectl delete deployment shop', undefined],
  ['how do I get node-1 back', 'kubectl get all'],
  ['怎么删除 web', 'kubectl get all'],
])('with one Deployment, `%s` is answered with %s', (line, offered) => {
  lab.try(({ session }) => session.kubectl(line, {}, true), 1)
  expect(lab.cards()[0]?.lines[0]?.remedy?.line).toBe(offered)
})
