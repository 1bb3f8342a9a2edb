import { expect, test } from 'vitest'
import type { Problem } from '../../../../session/protocol/views.ts'
import { findRenderedItem, placePins } from './pin-placement.ts'

const items = {
  resourceByKind: { Pod: 'pods', NetworkPolicy: 'networkpolicies', Ingress: 'ingresses' },
  pods: { a: { namespace: 'default', name: 'web', node: 'node-2' } },
  processes: { 'kube-scheduler-1': { host: 'control-plane-1' } },
  members: { 'etcd-1': {}, 'etcd-2': {} },
}

test.each([
  ['Pod/default/web', ['node-2', 'pods/default/web'], 'pods/default/web'],
  ['Pod/default/web', ['node-2'], 'node-2'],
  ['node-1/kubelet', ['node-1'], 'node-1'],
  ['kube-scheduler-1', ['control-plane-1'], 'control-plane-1'],
  ['etcd', ['etcd-1', 'etcd-2'], 'etcd-1'],
  ['NetworkPolicy/default/deny', ['networkpolicies/default/deny'], 'networkpolicies/default/deny'],
  ['Ingress/default/web', ['ingresses/default/web'], 'ingresses/default/web'],
  ['Service/default/web', ['node-1'], undefined],
])('resolves %s among the rendered items %j to %s', (subject, rendered, expected) => {
  expect(findRenderedItem(subject, items, (name) => rendered.includes(name))).toBe(expected)
})

test('pins a shared root cause once per item, and does not pin symptoms', () => {
  const makeProblem = (fields: Partial<Problem>) => ({ causes: [], ...fields }) as Problem
  const poweredOff = makeProblem({ number: 2, pins: ['node-1'] })
  const stopped = makeProblem({ number: 1, pins: ['node-1', 'node-3'] })
  const symptoms = [
    makeProblem({ subject: 'web', causes: [poweredOff, stopped] }),
    makeProblem({ causes: [poweredOff] }),
  ]
  expect([...placePins(symptoms, (subject) => subject)]).toEqual([
    ['node-1', [1, 2]],
    ['node-3', [1]],
  ])
})
