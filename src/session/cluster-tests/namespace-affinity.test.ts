// Tests Pod affinity whose `namespaceSelector` matches the labels of Namespaces.
import { expect, test } from 'vitest'
import { startWith } from '../testing/kubectl-driver.ts'

const NAMESPACES = `---
{apiVersion: v1, kind: Namespace, metadata: {name: red, labels: {team: red}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: blue, labels: {team: blue}}}
`
const pod = (namespace: string, name: string, fields: string): string => `---
{apiVersion: v1, kind: Pod, metadata: {namespace: ${namespace}, name: ${name}, labels: {app: ${name}}},
  spec: {containers: [{name: app, image: "nginx:1.27"}], ${fields}}}
`
const term = (app: string, team: string): string => `{topologyKey: kubernetes.io/hostname,
  labelSelector: {matchLabels: {app: ${app}}}, namespaceSelector: {matchLabels: {team: ${team}}}}`
const required = (kind: string, app: string, team: string): string =>
  `affinity: {${kind}: {requiredDuringSchedulingIgnoredDuringExecution: [${term(app, team)}]}}`
const preferred = (kind: string, app: string, team: string): string =>
  `affinity: {${kind}: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: ${term(app, team)}}]}}`
const CACHES = pod('red', 'cache', 'nodeName: node-1') + pod('blue', 'cache', 'nodeName: node-2')

test.for([
  ['required affinity', required, 'podAffinity', 'node-1'],
  ['required anti-affinity', required, 'podAntiAffinity', 'node-2'],
  ['preferred affinity', preferred, 'podAffinity', 'node-1'],
] as const)('%s follows the Pods of the selected team', ([, rule, kind, node]) => {
  const { apply, list } = startWith(NAMESPACES)
  apply(CACHES)
  apply(pod('default', 'a', rule(kind, 'cache', 'red')) + pod('default', 'b', rule(kind, 'cache', 'red')))
  expect(list('pods', '.spec.nodeName')).toEqual([node, node])
})

test('the anti-affinity of a running Pod applies to a Namespace that gains the label', () => {
  const { run, apply, list } = startWith(
    pod('default', 'guard', `nodeName: node-1, ${required('podAntiAffinity', 'web', 'red')}`),
  )
  run('label namespace default team=red')
  apply(pod('default', 'web', 'nodeSelector: {kubernetes.io/hostname: node-1}'))
  expect(list('pods -l app=web', '.status.phase')).toEqual(['Pending'])
})

test('a Pod that waits for its affinity is scheduled once the other Pod exists', () => {
  const { apply, list } = startWith(
    NAMESPACES + pod('default', 'web', required('podAffinity', 'cache', 'blue')),
  )
  apply(CACHES, 400)
  expect(list('pods', '.spec.nodeName')).toEqual(['node-2'])
})
