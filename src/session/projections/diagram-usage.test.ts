import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'

const Mi = 2 ** 20

async function openLab() {
  const page = await openPage('lab')
  const diagram = () => page.session.branch.diagram.at(page.session.length)
  const pod = (name: string) =>
    diagram()
      .pods.values()
      .find((candidate) => candidate.name === name)
  const runPod = (name: string, image: string, resources: object, memory?: string): void => {
    const overrides = {
      metadata: { annotations: memory === undefined ? {} : { 'vitrine.sim/memory': memory } },
      spec: { nodeName: 'node-1', containers: [{ name, image, resources }] },
    }
    page.type(`kubectl run ${name} --image=${image} --overrides='${JSON.stringify(overrides)}'`)
  }
  return { page, diagram, pod, run: runPod, container: (name: string) => pod(name)?.containers[0] }
}

test('reports a container’s usage, request and limit, and its OOM kill', async () => {
  const { page, run: runPod, pod, container } = await openLab()
  const resources = { requests: { memory: '64Mi' }, limits: { memory: '128Mi' } }
  runPod('leak', 'nginx', resources, '50Mi,100Mi@40s,200Mi@80s')
  runPod('plain', 'nginx', {})
  page.wait(25)
  expect(container('leak')?.usage).toMatchObject({
    memory: { used: 50 * Mi, request: 64 * Mi, limit: 128 * Mi },
    qosClass: 'Burstable',
  })
  expect(container('plain')).toMatchObject({ state: 'running' })
  expect(container('plain')).not.toHaveProperty('usage')
  page.wait(35)
  expect(container('leak')?.usage?.memory.used).toBe(100 * Mi)
  page.wait(45)
  expect(container('leak')).toMatchObject({ restarts: 1, endReason: 'OOMKilled', oomKillBytes: 128 * Mi })
  expect(pod('leak')?.restarts).toBe(1)
  expect(container('leak')?.usage?.memory.used).toBe(50 * Mi)
})

test('traffic drives a server to its CPU limit and slows its responses', async () => {
  const { page, run: runPod, container } = await openLab()
  runPod('shop', 'registry.k8s.io/hpa-example', { limits: { cpu: '400m' } })
  page.type('kubectl expose pod shop --port=80')
  page.wait(40)
  page.session.perform({ do: 'send-requests', service: 'default/shop', perSecond: 2 })
  page.wait(45)
  expect(container('shop')?.usage).toMatchObject({ throttled: false, answerMillis: 250 })
  expect(container('shop')?.usage?.cpu.used).toBeCloseTo(200, -1)
  page.session.perform({ do: 'send-requests', service: 'default/shop', perSecond: 5 })
  page.wait(45)
  expect(container('shop')).toMatchObject({ restarts: 0, usage: { throttled: true, cpu: { used: 400 } } })
  expect(container('shop')?.usage?.answerMillis).toBeGreaterThan(1_000)
})

test('a node under memory pressure evicts only as many Pods as necessary', async () => {
  const { page, run: runPod, pod, diagram } = await openLab()
  runPod('modest', 'nginx', { requests: { memory: '2Gi' } }, '1900Mi')
  runPod('greedy', 'nginx', {}, '100Mi,1720Mi@40s')
  page.wait(30)
  const before = diagram().hosts.get('node-1')?.memory
  // The OS and system Pods also use memory.
  expect(before?.used).toBeGreaterThan(2000 * Mi)
  expect(before?.capacity).toBe(4096 * Mi)
  page.wait(70)
  expect([pod('modest')?.status, pod('greedy')?.isEvicted]).toEqual(['Running', true])
  expect(diagram().hosts.get('node-1')?.memory?.used).toBe(before!.used - 100 * Mi)
})
