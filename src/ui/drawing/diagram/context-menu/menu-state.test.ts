import { expect, test } from 'vitest'
import type { FaultEntry } from '../../../../session/protocol/calls.ts'
import type { DiagramState } from '../../../../session/protocol/views.ts'
import { emptyDiagram } from '../../../store/view.ts'
import { findDirectFaults, findHealableFaults } from './fault-targets.ts'
import { findKillFault, listAvailableFaults } from './menu-state.ts'

const makeEntry = (name: string, targets: FaultEntry['targets']): FaultEntry => ({
  name,
  title: { en: name, 'zh-CN': name },
  explains: { en: name, 'zh-CN': name },
  act: { en: name, 'zh-CN': name },
  does: { en: name, 'zh-CN': name },
  heals: null,
  targets,
  parameters: {},
})
const catalog = [
  makeEntry('host-down', ['host', 'node']),
  makeEntry('process-down', ['process']),
  makeEntry('link-cut', ['link']),
  makeEntry('message-drop', ['message']),
]
const diagram: DiagramState = {
  ...emptyDiagram,
  processes: {
    'etcd-1': {
      id: 'etcd-1',
      kind: 'etcd',
      host: 'etcd-host-1',
      up: true,
      frozen: false,
      leader: null,
      waitsFor: null,
      activity: null,
      activitySeq: 0,
      activityAt: 0,
    },
  },
}

test.each([
  [{ kind: 'host', name: 'node-1' } as const, ['host-down node-1']],
  [{ kind: 'process', id: 'node-1/kubelet' } as const, ['process-down node-1/kubelet']],
  [{ kind: 'member', id: 'etcd-1' } as const, ['process-down etcd-1', 'host-down etcd-host-1']],
  [{ kind: 'link', from: 'a', to: 'b' } as const, ['link-cut a~b']],
  [{ kind: 'event', seq: 7 } as const, ['message-drop 7']],
  [{ kind: 'pod', uid: 'u' } as const, []],
])('lists the available faults for %j', (subject, faults) => {
  expect(
    listAvailableFaults(subject, diagram, catalog).map(({ entry: { name }, target }) => `${name} ${target}`),
  ).toEqual(faults)
})

test('the K key powers off a node and kills the process of an etcd member', () => {
  expect(findKillFault({ kind: 'host', name: 'node-1' }, diagram, catalog)?.entry.name).toBe('host-down')
  expect(findKillFault({ kind: 'member', id: 'etcd-1' }, diagram, catalog)?.entry.name).toBe('process-down')
  expect(findKillFault({ kind: 'pod', uid: 'u' }, diagram, catalog)).toBeNull()
})

test('an active fault can be healed but not injected again', () => {
  const fault = { id: 'f1', fault: 'host-down', target: 'node-1', sides: [['node-1']], since: 0, until: null }
  const faultyDiagram: DiagramState = { ...diagram, faults: { f1: fault } }
  const subject = { kind: 'host', name: 'node-1' } as const
  expect(findHealableFaults(subject, faultyDiagram)).toEqual([fault])
  expect(listAvailableFaults(subject, faultyDiagram, catalog)).toEqual([])
  expect(findKillFault(subject, faultyDiagram, catalog)).toBeNull()
})

test('finds a link fault regardless of the direction of the link', () => {
  const fault = { id: 'f1', fault: 'link-cut', target: 'a~b', sides: [['a'], ['b']], since: 0, until: null }
  expect(
    findHealableFaults({ kind: 'link', from: 'b', to: 'a' }, { ...diagram, faults: { f1: fault } }),
  ).toEqual([fault])
})

test.each([
  ['node-1~control-plane-1', { kind: 'host', name: 'node-1' } as const, true],
  ['node-1,node-2~*', { kind: 'host', name: 'node-2' } as const, true],
  ['node-1,node-2~*', { kind: 'host', name: 'node-3' } as const, false],
  ['etcd-host-1~b', { kind: 'link', from: 'b', to: 'etcd-1' } as const, true],
  ['etcd-host-1~b', { kind: 'link', from: 'a', to: 'etcd-1' } as const, false],
  ['etcd-host-1~*', { kind: 'link', from: 'a', to: 'etcd-1' } as const, true],
  ['default/web/nginx', { kind: 'pod', uid: 'u' } as const, true],
  ['default/web-2', { kind: 'pod', uid: 'u' } as const, false],
])('a fault on %s affects %j: %s', (target, subject, isAffected) => {
  const pod = { uid: 'u', namespace: 'default', name: 'web' } as DiagramState['pods'][string]
  const sides = target.split('~').map((side) => side.split(','))
  const faults = { f1: { id: 'f1', fault: 'x', target, sides, since: 0, until: null } }
  expect(findDirectFaults(subject, { ...diagram, faults, pods: { u: pod } })).toHaveLength(isAffected ? 1 : 0)
})

test('offers a kubelet-only fault for a node but not for other process kinds', () => {
  const certificate = { ...makeEntry('expired', ['node', 'process']), kinds: ['kubelet'] }
  const listFaults = (subject: Parameters<typeof listAvailableFaults>[0]) =>
    listAvailableFaults(subject, { ...diagram, nodes: { 'node-1': {} as DiagramState['nodes'][string] } }, [
      certificate,
    ])
  expect(listFaults({ kind: 'host', name: 'node-1' })).toHaveLength(1)
  expect(listFaults({ kind: 'member', id: 'etcd-1' })).toHaveLength(0)
})
