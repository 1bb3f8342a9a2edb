import { expect, test } from 'vitest'
import type { TraceEvent } from '../../simulator/trace.ts'
import { createEmptyDiagram, reduceDiagram } from './diagram.ts'

/** Builds a partial event, because the reducer reads only a few fields. */
const event = (fields: object): TraceEvent => fields as TraceEvent

const diagram = createEmptyDiagram({
  hosts: ['node-1', 'node-2', 'node-3'].map((name) => ({ name, role: 'node' })),
  processes: [{ id: 'node-1/kubelet', kind: 'kubelet', host: 'node-1' }],
})

test.each([
  ['node-1', ['node-1']],
  ['node-1/kubelet', ['node-1']],
  ['node-1,node-2~node-3', ['node-1', 'node-2', 'node-3']],
  ['node-1~*', ['node-1']],
  ['default/web', undefined],
])('a fault that targets %s affects the hosts %j', (target, hosts) => {
  const fault = event({ type: 'fault', id: 'fault-1', fault: 'x', target, at: 0, until: null })
  expect(reduceDiagram(diagram, fault).faults.get('fault-1')?.targetHosts).toEqual(hosts)
})

test('a power failure stops a node, but stopping flanneld does not', () => {
  const project = (fault: string) =>
    reduceDiagram(diagram, event({ type: 'fault', id: 'f', fault, target: 'node-1' })).faults.get('f')
  expect(project('host-down')).toHaveProperty('stopsTarget', true)
  expect(project('flanneld-down')).not.toHaveProperty('stopsTarget')
})
