import { beforeAll, expect, test } from 'vitest'
import { TestBackend } from '../../../../entrypoints/backend/testing/test-backend.ts'
import type { ForecastPlacement } from '../../../../session/protocol/views.ts'
import { createScene, readLatestView } from '../testing/scenes.ts'
import { layOut } from './index.ts'
import { findSharedPrefix, shortenName } from './text-fit.ts'

const deployment = (name: string, node: string, env: object[] = []) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              {
                weight: 100,
                preference: {
                  matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }],
                },
              },
            ],
          },
        },
        containers: [{ name, image: `example.com/${name}:1`, env }],
      },
    },
  },
})

const service = (name: string, app = name) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app }, ports: [{ port: 80 }] },
})

const objects = [
  deployment('cart', 'node-1'),
  deployment('web', 'node-2', [{ name: 'CART_ADDR', value: 'cart:80' }]),
  service('cart'),
  service('web'),
  service('web-too', 'web'),
  service('lonely'),
]

let client: TestBackend

const advanceSeconds = (seconds: number) =>
  client.call('seek', { at: client.backend.session.cursor + seconds * 1_000_000 })

beforeAll(async () => {
  client = await TestBackend.open({ scenario: 'lab' })
  await client.call('showGrid')
  const files = { 'app.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n') }
  await client.call('openApplication', { files, machines: { nodes: 2 } })
})

const currentGrid = (placements: readonly ForecastPlacement[] = []) =>
  layOut(createScene(readLatestView(client), { placements, height: 500 }))
/** Returns the name and appearance of each Service. `answers` means that the Service is available. */
const serviceStates = () => currentGrid().rows.map(({ service }) => `${service?.name} ${service?.appearance}`)

test('a Service that has never had an endpoint is starting rather than down', async () => {
  await advanceSeconds(0.3)
  expect(serviceStates()).toEqual(['cart starting', 'web starting', 'lonely idle'])
})

test('a reference in the configuration is a dotted arrow, and each Pod is an endpoint of its own Service', async () => {
  await advanceSeconds(30)
  const { rows, arrows, columns } = currentGrid()
  expect(serviceStates()).toEqual(['cart answers', 'web answers', 'lonely idle'])
  expect(arrows).toMatchObject([
    { from: 'services/default/web', to: 'services/default/cart', isReferenceOnly: true },
  ])
  const nodes = rows.map(({ pods }) =>
    pods.filter(({ isEndpoint }) => isEndpoint).map(({ column }) => columns[column]?.node),
  )
  expect(nodes).toEqual([['node-1'], ['node-2'], []])
})

test('a Pod shows the name, READY, STATUS and RESTARTS that kubectl prints, inside the box of its ReplicaSet', async () => {
  const { stdout } = await client.call('kubectl', { line: 'kubectl get pods -l app=cart --no-headers' })
  const [name, ready, status, restarts] = stdout.split(/\s+/)
  const [cart] = layOut(createScene(readLatestView(client), { height: 900 })).rows
  expect(cart?.pods).toMatchObject([{ card: { name, ready, status, restarts: Number(restarts) } }])
  expect(cart?.bands).toMatchObject([
    { title: { kind: 'ReplicaSet', prefix: 'cart-', suffix: name?.split('-')[1] } },
  ])
})

test('a larger window scales the figure by at most 1.3, and centers it without stretching a shape', () => {
  const [large, huge] = [2000, 4000].map((size) =>
    layOut(createScene(readLatestView(client), { width: size, height: size })),
  )
  expect(huge?.scale).toBe(1.3)
  expect(huge?.rows).toEqual(large?.rows)
  expect(huge!.origin.x + (huge!.width * 1.3) / 2).toBeCloseTo(2000, -1)
})

test('a node failure takes its Service down immediately, while a Service that only references it stays healthy', async () => {
  await client.call('fault', { fault: 'host-down', target: 'node-1' })
  await advanceSeconds(1)
  expect(serviceStates()).toEqual(['cart down', 'web answers', 'lonely idle'])
  expect(currentGrid().arrows).toMatchObject([{ isFailing: false }])
})

test('the forecast shows the replacement in the same row', async () => {
  let view = await client.call('logView')
  while (!view.isComplete) view = await client.call('logView')
  const [cart] = currentGrid(view.placements).rows
  expect(cart?.pods.map(({ appearance }) => appearance)).toEqual(['lost', 'coming'])
  expect(cart?.arcs).toHaveLength(1)
  expect(readLatestView(client).application?.workloads.find(({ name }) => name === 'cart')).toMatchObject({
    missingReplacements: 1,
    pods: [{ needsReplacement: true }],
  })
})

test('an unschedulable Pod waits in a column before the nodes', async () => {
  await client.call('kubectl', {
    line: `kubectl run huge --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
  })
  await advanceSeconds(5)
  const { rows, columns } = currentGrid()
  expect(rows.find(({ id }) => id === 'pods/default/huge')?.pods).toMatchObject([
    { column: 0, appearance: 'unschedulable', variant: 'card' },
  ])
  expect(columns[0]?.node).toBeNull()
})

test('in a large application, a caller is above the Service that it references', async () => {
  for (const name of ['a', 'b', 'c'])
    await client.call('kubectl', { line: `kubectl create service clusterip ${name} --tcp=80` })
  await advanceSeconds(1)
  expect(serviceStates().slice(0, 2)).toEqual(['web answers', 'cart down'])
})

test('a partition isolates only the node that it targets', async () => {
  await client.call('fault', { fault: 'partition', target: 'node-2' })
  await advanceSeconds(1)
  expect(readLatestView(client).application?.machines).toMatchObject({
    'node-1': { isIsolated: false },
    'node-2': { isIsolated: true, unreachablePeers: [], isReservedForControlPlane: false },
  })
})

test('shortens a long name by removing the shared prefix first, then the middle', () => {
  const prefix = findSharedPrefix(['harbor-prod-core', 'harbor-prod-jobservice', 'harbor-prod-registry'])
  expect(shortenName('harbor-prod-registry', prefix, 200, 13)).toBe('harbor-prod-registry')
  expect(shortenName('harbor-prod-registry', prefix, 90, 13)).toBe('…registry')
  expect(shortenName('harbor-prod-jobservice', prefix, 70, 13)).toMatch(/^…jo.*….*ce$/)
})
