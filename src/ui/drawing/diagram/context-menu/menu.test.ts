// Tests the suggested actions and the fault groups of the context menu.
import { expect, test } from 'vitest'
import { getFaultCatalog } from '../../../../session/commands/fault-plans.ts'
import type { DiagramState, Subject } from '../../../../session/protocol/views.ts'
import { emptyDiagram } from '../../../store/view.ts'
import { nodeView, podView } from '../../../testing/views.ts'
import { getFirstSentence, groupFaults } from './fault-groups.ts'
import { listAvailableFaults } from './menu-state.ts'
import { getSuggestedActions } from './suggested-actions.ts'

const catalog = getFaultCatalog()

const makeProcess = (id: string, kind: string, host: string): DiagramState['processes'][string] => ({
  id,
  kind,
  host,
  up: true,
  frozen: false,
  leader: null,
  waitsFor: null,
  activity: null,
  activitySeq: 0,
  activityAt: 0,
})
const diagram: DiagramState = {
  ...emptyDiagram,
  hosts: { 'node-1': { name: 'node-1', role: 'node', up: true } },
  nodes: { 'node-1': nodeView('node-1') },
  processes: {
    'node-1/kubelet': makeProcess('node-1/kubelet', 'kubelet', 'node-1'),
    'node-1/containerd': makeProcess('node-1/containerd', 'containerd', 'node-1'),
    'etcd-1': makeProcess('etcd-1', 'etcd', 'etcd-1'),
  },
  pods: { u: podView('web', { uid: 'u', namespace: 'shop' }) },
}

const listActionNames = (subject: Subject, currentDiagram = diagram): readonly string[] =>
  getSuggestedActions(
    subject,
    currentDiagram,
    listAvailableFaults(subject, currentDiagram, catalog),
    undefined,
  ).map(({ name }) => (typeof name === 'string' ? name : name.en))

test.each<[Subject, readonly string[]]>([
  [{ kind: 'host', name: 'node-1' }, ['Cut the power', 'Cut the network', 'stopKubelet', 'takeNoPods']],
  [{ kind: 'member', id: 'etcd-1' }, ['Cut the power', 'Stop']],
  [{ kind: 'process', id: 'node-1/kubelet' }, ['Stop', 'Freeze']],
  [{ kind: 'pod', uid: 'u' }, ['deletePod', 'Crash its container']],
  [{ kind: 'link', from: 'node-1/kubelet', to: 'kube-apiserver-1' }, ['Cut the network']],
  [{ kind: 'link', from: 'node-1/kubelet', to: 'node-1/containerd' }, []],
  [{ kind: 'event', seq: 7 }, ['Drop this message']],
  [{ kind: 'object', key: 'services/shop/web' }, ['sendRequests']],
])('for %j, suggests %j', (subject, actions) => {
  expect(listActionNames(subject)).toEqual(actions)
})

test('does not offer Raft message faults on links without Raft traffic', () => {
  const link = { kind: 'link', from: 'node-1/kubelet', to: 'kube-apiserver-1' } as const
  const names = listAvailableFaults(link, diagram, catalog).map(({ entry }) => entry.name)
  expect(names).toContain('latency')
  expect(names).not.toContain('message-duplication')
})

test('deletes a Pod with an ordinary kubectl command', () => {
  const [first] = getSuggestedActions({ kind: 'pod', uid: 'u' }, diagram, [], undefined)
  expect(first?.operation).toEqual({ line: 'kubectl delete pod web -n shop --wait=false' })
})

test('offers to stop requests to a Service that is receiving them', () => {
  const serviceRequests = {
    streams: {},
    services: {
      'shop/web': {
        perSecond: 5,
        from: null,
        machines: null,
        successRate: null,
        earlier: [],
        lost: 0,
        seconds: [],
        history: { from: 0, secondsPerColumn: 1, columns: [] },
      },
    },
    latest: [],
  }
  const actions = getSuggestedActions(
    { kind: 'object', key: 'services/shop/web' },
    diagram,
    [],
    serviceRequests,
  )
  expect(actions).toEqual([{ name: 'stopRequests', operation: { serviceRequests: 'shop/web', stop: true } }])
})

test('suggests no actions for a powered-off node', () => {
  const fault = {
    id: 'fault-1',
    fault: 'host-down',
    target: 'node-1',
    sides: [['node-1']],
    since: 0,
    until: null,
  }
  const poweredOff = {
    ...diagram,
    hosts: { 'node-1': { name: 'node-1', role: 'node', up: false } },
    faults: { 'fault-1': fault },
  }
  expect(listActionNames({ kind: 'host', name: 'node-1' }, poweredOff)).toEqual([])
})

test('every fault in the catalog has a group and a one-sentence summary in both languages', () => {
  const groups = groupFaults(catalog.map((entry) => ({ entry, target: '' })))
  expect(groups.map(([name]) => name)).toEqual(['machine', 'network', 'storage', 'containers'])
  expect(groups.flatMap(([, faults]) => faults)).toHaveLength(catalog.length)
  for (const { explains } of catalog) {
    expect(getFirstSentence(explains.en)).toMatch(/^[^.]+(\.\w[^.]*)*\.$/)
    expect(getFirstSentence(explains['zh-CN'])).toMatch(/^[^。]+。$/)
  }
})

test('every heal label has exactly one placeholder for the target', () => {
  const healLabels = catalog.flatMap(({ name, heals }) => (heals === null ? [] : [[name, heals] as const]))
  expect(Object.fromEntries(healLabels)['host-down']).toEqual({
    en: 'Turn … back on',
    'zh-CN': '恢复 … 的供电',
  })
  for (const [name, { en, 'zh-CN': chinese }] of healLabels)
    expect(
      [en, chinese].every((text) => text.split('…').length === 2),
      name,
    ).toBe(true)
})
