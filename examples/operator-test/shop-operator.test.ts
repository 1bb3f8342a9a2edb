import type { KubernetesObject } from '@kubernetes/client-node'
import {
  ApiextensionsV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
  KubernetesObjectApi,
  PatchStrategy,
} from '@kubernetes/client-node'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Cluster } from 'vitrine/testing'
import { startCluster } from 'vitrine/testing'
import definition from './shop-definition.json' with { type: 'json' }
import type { Shop } from './shop-operator.ts'
import { ShopOperator } from './shop-operator.ts'

const shop = { apiVersion: 'example.com/v1', kind: 'Shop', metadata: { name: 'tea', namespace: 'default' } }
const place = { group: 'example.com', version: 'v1', plural: 'shops', name: 'tea', namespace: 'default' }

// A machine that is busy needs longer than ten seconds.
vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 })

let cluster: Cluster
let operator: ShopOperator
const config = new KubeConfig()

beforeAll(async () => {
  cluster = await startCluster({ nodes: 3, speed: 10 })
  config.loadFromFile(cluster.kubeconfig)
  await config.makeApiClient(ApiextensionsV1Api).createCustomResourceDefinition({ body: definition })
  await cluster.advance('2s')
  operator = new ShopOperator(config)
  await operator.start()
  await objects().create({ ...shop, spec: { replicas: 2, greeting: 'hello' } } as KubernetesObject)
  await allReady()
})

afterAll(async () => {
  await operator?.stop()
  await cluster?.stop()
})

const objects = (): KubernetesObjectApi => KubernetesObjectApi.makeApiClient(config)
const core = (): CoreV1Api => config.makeApiClient(CoreV1Api)
const readyPods = async (): Promise<number> => {
  const found = (await config.makeApiClient(CustomObjectsApi).getNamespacedCustomObject(place)) as Shop
  return found.status?.ready ?? 0
}

/** Waits until the Shop says so. A failure tells what happened to it. */
async function allReady(): Promise<void> {
  await vi
    .waitUntil(async () => (await readyPods()) === 2, { timeout: 20_000, interval: 100 })
    .catch(async () => expect.fail(await cluster.explain(shop)))
}

/** Cuts the power to the node of a Pod until the cluster has noticed. Returns the id of the fault. */
async function loseANode(): Promise<string> {
  const { items } = await core().listNamespacedPod({ namespace: 'default' })
  const node = items.find(({ metadata }) => !metadata?.deletionTimestamp)?.spec?.nodeName ?? ''
  const fault = await cluster.fault({ fault: 'host-down', target: node })
  await cluster.advance('1m')
  return fault
}

test('a Shop outlives the node on which it runs', async () => {
  const fault = await loseANode()
  await vi.waitUntil(async () => (await readyPods()) < 2, { timeout: 20_000 })
  // After five minutes, other nodes get the Pods.
  await cluster.advance('6m')
  await allReady()
  await cluster.heal(fault)
})

test('an operator that has missed a change finds out by the conflict', async () => {
  await cluster.fault({ fault: 'watch-event-lost', target: 'kubectl', kind: 'Shop' })
  await objects().patch(
    { ...shop, spec: { greeting: 'good morning' } } as KubernetesObject,
    ...([undefined, undefined, undefined, undefined, PatchStrategy.MergePatch] as const),
  )
  const greeting = async (): Promise<string | undefined> =>
    (await core().readNamespacedConfigMap({ name: 'tea', namespace: 'default' })).data?.greeting
  expect(await greeting()).toBe('hello')
  const { conflicts } = operator

  // The operator has a new status to write, to a Shop that has changed.
  await loseANode()
  await vi.waitUntil(async () => (await greeting()) === 'good morning', { timeout: 20_000 })
  expect(operator.conflicts).toBeGreaterThan(conflicts)
})
