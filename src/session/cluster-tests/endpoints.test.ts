// Tests the Endpoints of Services with a selector, and the mirroring of manual Endpoints.
import { expect, test } from 'vitest'
import type { Endpoints } from '../../cluster/api/objects.ts'
import { startWith } from '../testing/kubectl-driver.ts'

const SLICES = 'endpointslices -l kubernetes.io/service-name=db'
const service = (spec: string): string =>
  `---\n{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {${spec}}}\n`
const endpoints = (subsets: string, metadata = ''): string =>
  `---\n{apiVersion: v1, kind: Endpoints, metadata: {name: db${metadata}}, subsets: [${subsets}]}\n`
const pod = (name: string, ports: string): string => `---
{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: db}},
  spec: {nodeName: node-1, containers: [{name: db, image: "nginx:1.27", ports: [${ports}]}]}}
`
const ONE_ADDRESS = '{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}'

test('mirrors the manual Endpoints of an ExternalName Service', () => {
  const { list } = startWith(service('type: ExternalName, externalName: db.example') + endpoints(ONE_ADDRESS))
  expect(list(SLICES, '.endpoints[*].addresses[0]')).toEqual(['192.0.2.1'])
})

test('mirrors a repeated address once, and as not ready if any copy is', () => {
  const subsets = `{addresses: [{ip: 192.0.2.1}, {ip: 192.0.2.1}, {ip: 192.0.2.2}], ports: [{port: 80}]},
    {notReadyAddresses: [{ip: 192.0.2.2}], ports: [{port: 80}]}`
  const { list } = startWith(service('ports: [{port: 80}]') + endpoints(subsets))
  expect(list(SLICES, '.endpoints[*].addresses[0]')).toEqual(['192.0.2.1', '192.0.2.2'])
  expect(list(SLICES, '.endpoints[*].conditions.ready')).toEqual(['true', 'false'])
})

test('keeps the slices of deleted Endpoints that a finalizer holds, but creates no more', () => {
  const { run, list } = startWith(
    service('ports: [{port: 80}]') + endpoints(ONE_ADDRESS, ', finalizers: [example.com/hold]'),
  )
  run('delete endpoints db --wait=false')
  expect(list(SLICES)).toHaveLength(1)
  run(`delete ${SLICES}`)
  expect(list(SLICES)).toEqual([])
})

test('a subset of the Endpoints holds the ports that have the same addresses', () => {
  const { run } = startWith(
    service(
      'selector: {app: db}, ports: [{name: web, port: 80}, {name: admin, port: 81, targetPort: admin}]',
    ) +
      pod('a', '{name: admin, containerPort: 81}') +
      pod('b', ''),
  )
  const { subsets = [] }: Endpoints = JSON.parse(run('get endpoints db -o json'))
  const summaries = subsets.map(
    ({ ports = [], addresses = [] }) =>
      `${ports.map(({ name }) => name)}: ${addresses.map(({ targetRef }) => targetRef?.name).sort()}`,
  )
  expect(summaries.sort()).toEqual(['admin: a', 'web: a,b'])
})

test('a Pod whose Node was deleted leaves the EndpointSlice, but stays in the Endpoints', () => {
  const { run, list } = startWith(service('selector: {app: db}, ports: [{port: 80}]') + pod('a', ''))
  run('delete node node-1', 1)
  run('label service db synced=again', 2)
  expect(list(SLICES, '.endpoints[*].targetRef.name')).toEqual([])
  expect(list('endpoints -l synced', '.subsets[*].addresses[*].targetRef.name')).toEqual(['a'])
})
