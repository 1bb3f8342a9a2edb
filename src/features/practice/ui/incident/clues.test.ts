import { expect, test } from 'vitest'
import { findClueLines, revealsCause } from './clues.ts'

const clue = { look: 'kubectl -n shop get service shop', shows: 'ClusterIP', subject: 'shop' }

test.each([
  ['k -n shop get svc', 'NAME TYPE\nstock ClusterIP\nshop ClusterIP', [2]],
  ['k -n shop get svc shop stock', 'NAME TYPE\nshop ClusterIP\nstock ClusterIP', [1]],
  ['k get all -A', 'NAMESPACE NAME TYPE\nshop service/stock ClusterIP\nshop service/shop ClusterIP', [2]],
  ['k get svc -A | grep shop', 'shop stock ClusterIP\nshop shop ClusterIP', [1]],
  ['k -n shop describe svc', 'Name: shop\nType: ClusterIP\nName: stock\nType: ClusterIP', [1]],
  ['k -n shop get svc shop -o yaml', 'metadata:\n  name: shop\nspec:\n  type: ClusterIP', [3]],
  ['k -n shop describe svc shop | grep Type', 'Type: ClusterIP', [0]],
  ['k -n shop describe svc stock | grep Type', 'Type: ClusterIP', []],
  ['k get svc', 'NAME TYPE\nkubernetes ClusterIP', []],
])('highlights only the object at fault in the output of %s', (command, output, expected) => {
  expect(findClueLines(clue, command, output)).toEqual(expected)
  expect(revealsCause(clue, command, output)).toBe(expected.length > 0)
})

test('a list that lacks the object is a clue without a highlighted line', () => {
  const missing = { look: 'kubectl -n kube-system get pods', shows: 'etcd', subject: 'kube-scheduler' }
  const attempt = [missing, 'k get pods -n kube-system', 'NAME\netcd-controlplane'] as const
  expect([revealsCause(...attempt), findClueLines(...attempt)]).toEqual([true, []])
})
