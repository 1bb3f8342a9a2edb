import { expect, test } from 'vitest'
import { createEmptyDiagram } from '../../projections/diagram.ts'
import { Table } from '../../projections/tables.ts'
import { listServicesWithoutClients } from './clients-down.ts'

function makeDiagram(...runningNodes: readonly string[]) {
  const names = ['node-1', 'node-2']
  const { hosts, processes } = createEmptyDiagram({
    hosts: names.map((name) => ({ name, role: 'node' })),
    processes: names.map((host) => ({ id: `${host}/containerd`, kind: 'containerd', host })),
  })
  const runtimes = processes
    .values()
    .map((process) => [process.id, { ...process, up: runningNodes.includes(process.host) }] as const)
  return { hosts, processes: Table.of(runtimes) }
}

test.each([
  ['clients are up if one node is running', [], ['node-2'], false],
  ['clients are down if no node is running', [], [], true],
  ['clients are down if their only host is off', ['node-1'], ['node-2'], true],
  ['external clients are never down', null, [], false],
])('%s', (_name, machines, runningNodes, expected) => {
  const services = { web: { perSecond: 5, machines }, stopped: { perSecond: 0, machines } }
  expect(listServicesWithoutClients(makeDiagram(...runningNodes), services)).toEqual(expected ? ['web'] : [])
})
