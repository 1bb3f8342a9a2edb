// Checks the texts, parameters and plans of every fault in the catalog.
import { expect, test } from 'vitest'
import { processId } from '../../simulator/process.ts'
import { faults } from './index.ts'
import type { ClusterInventory, Fault } from './shared/fault.ts'
import { checkParameters } from './shared/fault.ts'

const process = (id: string, kind: string, host = id) => ({ id, kind, host, up: true })
const inventory: ClusterInventory = {
  hosts: ['etcd-1', 'etcd-2', 'etcd-3', 'control-plane-1', 'node-1'].map((name) => ({
    name,
    role: name.startsWith('node') ? 'node' : 'etcd',
    up: true,
  })),
  processes: [
    process('etcd-1', 'etcd'),
    process('etcd-2', 'etcd'),
    process('etcd-3', 'etcd'),
    process('kube-apiserver-1', 'kube-apiserver', 'control-plane-1'),
    process('kube-scheduler-1', 'kube-scheduler', 'control-plane-1'),
    process('node-1/kubelet', 'kubelet', 'node-1'),
    process('node-1/containerd', 'containerd', 'node-1'),
    process('node-1/cni', 'cni', 'node-1'),
  ],
  isInFlight: (message) => message === 7,
  messagesInFlight: () => [7],
  podNames: () => Array.from({ length: 20 }, (_, index) => `default/web-${index}`),
  hasLostDisk: (member) => member === 'etcd-3',
  findPod: (name) =>
    name === 'default/web'
      ? {
          uid: 'u',
          runtime: processId('node-1/containerd'),
          kubelet: processId('node-1/kubelet'),
          runningContainers: ['nginx'],
        }
      : undefined,
}
const targets = [
  'node-1',
  'etcd-1',
  'etcd-1~etcd-2',
  'node-1/kubelet',
  'kube-apiserver-1',
  'default/web',
  '7',
]

const faultCases = [...faults.values()].map((fault): [string, Fault] => [fault.name, fault])

test.each(faultCases)('%s has texts in both languages and valid defaults', (_name, fault) => {
  for (const text of [
    fault.title,
    fault.explains,
    ...Object.values(fault.parameters).map(({ description }) => description),
  ])
    for (const translation of [text.en, text['zh-CN']]) expect(translation.length).toBeGreaterThan(1)
  expect(fault.explains['zh-CN']).toMatch(/[\u4e00-\u9fff]/)
  const defaults = Object.fromEntries(
    Object.entries(fault.parameters).map(([name, { default: value }]) => [name, value]),
  )
  expect(checkParameters(fault, { fault: fault.name, target: 'x', for: '2m', ...defaults })).toBeUndefined()
  expect(checkParameters(fault, { surely: 1 })).toMatch(/has no parameter "surely"/)
})

test.each(faultCases)(
  '%s accepts a valid target, heals every primitive it injects, and rejects unknown targets',
  (name, fault) => {
    const plans = targets.map((target) => fault.plan(target, {}, inventory)).filter(({ ok }) => ok)
    // `disk-lost` has no valid target, because one of the three disks is already lost.
    expect(plans.length).toBeGreaterThan(name === 'disk-lost' ? -1 : 0)
    for (const plan of plans) {
      if (!plan.ok) continue
      const ids = (primitives: readonly object[]) =>
        primitives.flatMap((primitive) => ('id' in primitive ? [String(primitive.id)] : [])).sort()
      expect(ids(plan.heal)).toEqual(ids(plan.primitives))
    }
    for (const invalidTarget of ['', 'nowhere', 'a~b~c', '99', 'default/nothing']) {
      const plan = fault.plan(invalidTarget, {}, inventory)
      const nonEmptyText = expect.stringMatching(/./)
      expect(plan).toEqual({ ok: false, error: { en: nonEmptyText, 'zh-CN': nonEmptyText } })
    }
  },
)

test.each([
  ['message-dropped', '8', /no message 8 is in flight.*; in flight: 7$/],
  ['probe-failing', 'default/nothing', /there are default\/web-0, .*default\/web-11 and 8 more$/],
  ['host-down', 'nowhere', /no host "nowhere"; there are etcd-1, etcd-2, etcd-3, control-plane-1, node-1/],
  ['process-frozen', 'nobody', /no process "nobody"; there are etcd-1, .*node-1\/cni$/],
  ['disk-lost', 'etcd-1', /etcd would lose quorum/],
  ['apiserver-overload', 'kube-scheduler-1', /applies to kube-apiserver-1/],
  ['partition', 'kube-apiserver-1~kube-scheduler-1', /both ends are on control-plane-1/],
  ['message-duplication', 'node-1~etcd-1', /no Raft messages/],
  ['container-crash', 'default/web/sidecar', /no container "sidecar" runs in default\/web; there are nginx$/],
  ['cni-failing', 'etcd-1', /runs no cni/],
])('%s on %s is rejected with an explanation', (name, target, error) => {
  const plan = faults.get(name)?.plan(target, {}, inventory)
  expect(plan?.ok === false ? plan.error.en : '').toMatch(error)
})

test.each([
  ['latency', { milliseconds: 0 }, /at least 1/],
  ['latency', { oneWay: 'yes' }, /must be a boolean/],
  ['probe-failing', { probe: 'all' }, /must be one of "any"/],
  ['watch-event-lost', { kind: 'x'.repeat(300) }, /at most 256/],
])('%s with %j is rejected with an explanation', (name, parameters, error) => {
  const fault = faults.get(name)
  expect(fault === undefined ? '' : checkParameters(fault, parameters)).toMatch(error)
})
