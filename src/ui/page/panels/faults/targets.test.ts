// Possible targets of faults, and the form for their parameters.

import { expect, test } from 'vitest'
import type { FaultEntry } from '../../../../session/protocol/calls.ts'
import type { InFlightMessage } from '../../../../session/protocol/frame.ts'
import type { DiagramState } from '../../../../session/protocol/views.ts'
import { emptyDiagram } from '../../../store/view.ts'
import { buildParameterFields, formatLinkTarget, listFaultTargets, parseParameterInputs } from './targets.ts'

const makeEntry = (overrides: Partial<FaultEntry>): FaultEntry => ({
  name: 'latency',
  title: { en: '', 'zh-CN': '' },
  explains: { en: '', 'zh-CN': '' },
  act: { en: '', 'zh-CN': '' },
  does: { en: '', 'zh-CN': '' },
  heals: null,
  targets: ['host', 'node'],
  parameters: { milliseconds: { type: 'integer', default: 200, minimum: 1, maximum: 60_000 } },
  ...overrides,
})

const diagram: DiagramState = {
  ...emptyDiagram,
  hosts: {
    'node-1': { name: 'node-1', role: 'node', up: true },
    'control-plane-1': { name: 'control-plane-1', role: 'control-plane', up: true },
  },
  nodes: {
    'node-1': {
      name: 'node-1',
      ready: 'True',
      isNew: false,
      isStale: false,
      unschedulable: false,
      taints: [],
      hasNoExecuteTaint: false,
      acceptedPods: 'any',
      podCIDR: null,
      renewedAt: null,
      renewalDeadline: null,
      cpu: { requested: 0, allocatable: 0 },
      memory: { requested: 0, allocatable: 0 },
      podCapacity: 110,
    },
  },
}

const message: InFlightMessage = {
  seq: 7,
  type: 'request',
  from: 'a',
  to: 'b',
  sentAt: 0,
  deliveredAt: 1,
  label: '',
  detail: '',
  shortLabel: { en: '', 'zh-CN': '' },
  level: 'story',
  isTracked: false,
  lost: false,
}

test('lists a target once even if it is both a host and a node', () => {
  expect(listFaultTargets(makeEntry({}), diagram, [])).toEqual(['node-1', 'control-plane-1'])
})

test('lists in-flight messages as targets unless they are lost', () => {
  const entry = makeEntry({ targets: ['message'] })
  expect(listFaultTargets(entry, diagram, [message, { ...message, seq: 8, lost: true }])).toEqual(['7'])
})

test.each([
  [{}, { milliseconds: 200 }],
  [{ milliseconds: '50' }, { milliseconds: 50 }],
  [{ milliseconds: ' ' }, {}],
])('the input %j is sent as %j', (inputs, expected) => {
  expect(parseParameterInputs(buildParameterFields(makeEntry({})), inputs)).toEqual(expected)
})

test('maps booleans to checkboxes and enums to choices', () => {
  const parameters = {
    oneWay: { type: 'boolean', default: false },
    probe: { type: 'string', enum: ['any', 'liveness'], default: 'any' },
  }
  const fields = buildParameterFields(makeEntry({ parameters }))
  expect(fields.map(({ type, options }) => [type, options])).toEqual([
    ['checkbox', []],
    ['choice', ['any', 'liveness']],
  ])
  expect(parseParameterInputs(fields, { oneWay: 'true' })).toEqual({ oneWay: true, probe: 'any' })
})

test('reads parameters nested under properties', () => {
  const entry = makeEntry({ parameters: { type: 'object', properties: { reason: { type: 'string' } } } })
  expect(buildParameterFields(entry).map(({ name, type }) => [name, type])).toEqual([['reason', 'text']])
})

test.each([
  ['node-1', '', 'node-1'],
  [' etcd-1 , etcd-2', 'etcd-3', 'etcd-1,etcd-2~etcd-3'],
  ['', '', '*'],
  ['', 'node-1', '*~node-1'],
  ['node-1', '*', 'node-1'],
  ['node-1,', ', ,', 'node-1'],
])('formats the sides "%s" and "%s" as the link %s', (left, right, link) => {
  expect(formatLinkTarget(left, right)).toBe(link)
})
