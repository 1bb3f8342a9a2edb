import { beforeAll, expect, test } from 'vitest'
import { AskedHost } from '../../../hosts/session-host/testing/asked-host.ts'
import type { Arrival } from '../../../session/protocol/views.ts'
import { sceneOf, viewOf } from '../testing/scenes.ts'
import { layOut } from './index.ts'
import { sharedPrefix, shortName } from './names.ts'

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

let asked: AskedHost

const pass = (seconds: number) => asked.ask('seek', { at: asked.host.session.cursor + seconds * 1_000_000 })

beforeAll(async () => {
  asked = await AskedHost.open({ scenario: 'lab' })
  await asked.ask('showGrid')
  const files = { 'app.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n') }
  await asked.ask('openApplication', { files, machines: { nodes: 2 } })
})

const gridNow = (arrivals: readonly Arrival[] = []) =>
  layOut(sceneOf(viewOf(asked), { arrivals, height: 500 }))
const labels = () => gridNow().rows.map(({ label }) => `${label?.text} ${label?.look}`)

test('a Service that has had no endpoint yet is starting, and not down', async () => {
  await pass(0.3)
  expect(labels()).toEqual(['web starting', 'cart starting', 'lonely idle'])
})

test('a caller stands above what it names, on a dotted lane, and each Pod is plugged into its own Service', async () => {
  await pass(30)
  const { rows, lanes, columns } = gridNow()
  expect(labels()).toEqual(['web answers', 'cart answers', 'lonely idle'])
  expect(lanes).toMatchObject([{ from: 'services/default/web', to: 'services/default/cart', isNamed: true }])
  const plugged = rows.map(({ cells }) =>
    cells.filter(({ marks }) => marks[0]?.isPlugged).map(({ column }) => columns[column]?.node),
  )
  expect(plugged).toEqual([['node-2'], ['node-1'], []])
})

test('a dead node takes its Service down at once, and the Service that only names it stays green', async () => {
  await asked.ask('fault', { fault: 'host-down', target: 'node-1' })
  await pass(1)
  expect(labels()).toEqual(['web answers', 'cart down', 'lonely idle'])
  expect(gridNow().lanes).toMatchObject([{ fails: false }])
})

test('the forecast marks the replacement in the same row', async () => {
  let view = await asked.ask('logView')
  while (!view.isComplete) view = await asked.ask('logView')
  const cart = gridNow(view.arrivals).rows[1]
  expect(cart?.cells.map(({ marks }) => marks.map(({ look }) => look))).toEqual([['recorded'], ['coming']])
  expect(cart?.arcs).toHaveLength(1)
})

test('a Pod that no node takes waits in the last column, as unschedulable', async () => {
  await asked.ask('kubectl', {
    line: `kubectl run huge --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`,
  })
  await pass(5)
  const { rows, columns } = gridNow()
  expect(rows.find(({ label }) => label?.text === 'huge')?.cells).toMatchObject([
    { column: columns.length - 1, marks: [{ look: 'unschedulable' }] },
  ])
})

test('a long name loses the prefix that all share, and then its middle', () => {
  const prefix = sharedPrefix(['harbor-prod-core', 'harbor-prod-jobservice', 'harbor-prod-registry'])
  expect(shortName('harbor-prod-registry', prefix, 200, 13)).toBe('harbor-prod-registry')
  expect(shortName('harbor-prod-registry', prefix, 90, 13)).toBe('…registry')
  expect(shortName('harbor-prod-jobservice', prefix, 70, 13)).toMatch(/^…jo.*….*ce$/)
})
