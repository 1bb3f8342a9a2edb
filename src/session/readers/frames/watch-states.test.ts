// Tests the watch states that frames report.

import { expect, test } from 'vitest'
import { TestBackend } from '../../../entrypoints/backend/testing/test-backend.ts'
import { readEtcdStatus } from './etcd-status.ts'
import { FleetFrameBuilder } from './fleet-frame-builder.ts'
import { readWatchStates } from './watch-states.ts'

test('a partition breaks a watch at once, and a client that is down has none', async () => {
  const { backend } = await TestBackend.open({ scenario: 'lab', nodes: 2 })
  expect(backend.frame()).toMatchObject({
    watchStates: { 'node-1/kubelet': 'open', 'node-2/kubelet': 'open' },
    resourceByKind: { Ingress: 'ingresses' },
  })
  const { session } = backend
  session.fault({ fault: 'partition', target: 'node-1' })
  session.fault({ fault: 'host-down', target: 'node-2' })
  session.goTo(session.cursor + 1_000)
  expect(backend.frame()?.watchStates).toMatchObject({
    'node-1/kubelet': 'broken',
    'node-2/kubelet': 'none',
    'kube-scheduler-1': 'open',
  })
  session.fault({ fault: 'process-down', target: 'kube-scheduler-1' })
  session.goTo(session.cursor + 1_000)
  expect(backend.frame()?.transition).toBe('resuming')
})

test('a large cluster reports only the control plane and the nodes in focus', async () => {
  const { session } = (await TestBackend.open({ scenario: 'lab', nodes: 2 })).backend
  const diagram = session.branch.diagram.at(session.length)
  const fleet = new FleetFrameBuilder(diagram)
  fleet.setFocus({ nodes: ['node-2'], pods: [] })
  fleet.buildFrame(diagram)
  const etcd = readEtcdStatus(diagram.members.values(), [], session.cursor)
  const states = readWatchStates(diagram, etcd, fleet.listSentClients())
  expect(states).toMatchObject({ 'kube-apiserver-1': 'open', 'node-2/kubelet': 'open' })
  expect(states['node-1/kubelet']).toBeUndefined()
})

test('the target `a~*` partitions a host from all others', async () => {
  const { backend } = await TestBackend.open({ scenario: 'lab', nodes: 2 })
  const { session } = backend
  session.fault({ fault: 'partition', target: 'node-1~*' })
  session.goTo(session.cursor + 1_000)
  expect(session.branch.diagram.at(session.length).faults.values()).toMatchObject([
    { sides: [['node-1'], ['*']], partitionSides: [['node-1']] },
  ])
  expect(backend.frame()?.watchStates).toMatchObject({ 'node-1/kubelet': 'broken', 'node-2/kubelet': 'open' })
  session.fault({ fault: 'partition', target: 'control-plane-1~*' })
  session.goTo(session.cursor + 1_000)
  expect(backend.frame()?.watchStates).toMatchObject({
    'node-2/kubelet': 'broken',
    'kube-scheduler-1': 'open',
  })
})

test.each([
  ['etcd-1', false],
  ['etcd-1~etcd-2,etcd-3', false],
  ['etcd-1,etcd-2', true],
])('the scheduler and the etcd status agree on the quorum in partition %s', async (target, lacksQuorum) => {
  const { backend } = await TestBackend.open({ scenario: 'lab', nodes: 2 })
  const { session } = backend
  session.fault({ fault: 'partition', target })
  session.goTo(session.cursor + 1_000)
  const { processes } = session.branch.diagram.at(session.length)
  expect(backend.frame()).toMatchObject({ etcd: { lacksQuorum } })
  expect(processes.get('kube-scheduler-1')?.waitsFor).toBe(lacksQuorum ? 'etcd' : null)
})
