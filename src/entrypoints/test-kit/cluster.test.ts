// Tests the test kit's API on a cluster whose clock is paused.

import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, expectTypeOf, test } from 'vitest'
import { faults } from '../../cluster/faults/index.ts'
import { TestBackend } from '../backend/testing/test-backend.ts'
import type { Cluster } from './cluster.ts'
import type { Fault, FaultParameters } from './faults.ts'
import { startInProcessCluster } from './testing/in-process-cluster.ts'

const webManifest = (image: string, replicas = 3): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: ${image}
          readinessProbe: { httpGet: { path: /, port: 80 } }
          lifecycle: { preStop: { sleep: { seconds: 3 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`

async function rolloutAndDrain(cluster: Cluster) {
  await cluster.apply(webManifest('nginx:1.28'))
  await expect(cluster).toHaveReady('deployment/web', 3)
  const requests = await cluster.sendRequests({ service: 'web' })
  await cluster.kubectl('set image deployment/web web=nginx:1.29')
  await cluster.kubectl('rollout status deployment/web')
  await cluster.kubectl('drain node-1 --ignore-daemonsets --delete-emptydir-data')
  await expect(cluster).toBeHealthy()
  return requests.stop()
}

test('a rollout and a drain lose no requests, reads leave the history unchanged, and both link and file replay it', async () => {
  const [cluster, secondCluster] = [await startInProcessCluster(), await startInProcessCluster()]
  const counts = await rolloutAndDrain(cluster)
  expect(counts).toEqual({ served: expect.toSatisfy((served) => served > 30), failed: 0, downSeconds: 0 })
  await secondCluster.list('pods', { namespace: '*' })
  expect(await rolloutAndDrain(secondCluster)).toEqual(counts)
  const digest = await cluster.digest()
  expect(await secondCluster.digest()).toBe(digest)

  const pods = await cluster.list('pods', { selector: 'app=web' })
  expect(pods.map(({ spec }) => spec.nodeName)).not.toContain('node-1')
  const web = await cluster.get('deploy/web')
  expectTypeOf(web.status.readyReplicas).toEqualTypeOf<number | undefined>()
  expect(await cluster.digest()).toBe(digest)
  for (const source of [{ shared: await cluster.link() }, { history: await cluster.history() }])
    expect(await (await TestBackend.open({ scenario: 'file', ...source })).call('digest')).toBe(digest)
  const apiObject = JSON.parse((await cluster.kubectl('get deploy web -o json --show-managed-fields')).stdout)
  expect(web).toEqual(apiObject)
})

test('a node failure loses requests, but the Service is down only while no Pod can respond', async () => {
  const cluster = await startInProcessCluster()
  await cluster.apply(webManifest('nginx:1.29', 2))
  await expect(cluster).toBeHealthy()
  const requests = await cluster.sendRequests({ service: 'default/web', perSecond: 2 })
  await cluster.fault({ fault: 'host-down', target: '$nodeOf(web-)' })
  await expect(expect(cluster).toHaveReady('deployment/web', 2, { within: '5s' })).rejects.toThrow(
    'its status reports 2 ready, with 1 actually running',
  )
  const seconds = await cluster.until(
    async () => (await cluster.get('deployment/web')).status.readyReplicas === 1,
  )
  expect(seconds).toSatisfy((elapsed: number) => elapsed > 30 && elapsed < 55)
  expect(await requests.result()).toMatchObject({
    failed: expect.toSatisfy((failed) => failed > 20),
    downSeconds: 0,
  })
  await expect(cluster.until(() => false, { within: '0s' })).rejects.toThrow(
    /Failed requests:\n.*to default\/web: .*Pod web-\S+, whose node node-\d had no power/,
  )
  const { served, failed } = await requests.result()
  expect((served + failed) / (seconds + 5), 'the request rate stays constant').toBeCloseTo(2, 0.5)
  await cluster.fault({ fault: 'host-down', target: '$nodeOf(web-, 2)' })
  await cluster.advance('20s')
  expect((await requests.stop()).downSeconds).toSatisfy((down: number) => down >= 18 && down <= 24)
})

test('the report explains why a rollout without preStop loses requests', async () => {
  const cluster = await startInProcessCluster()
  await cluster.apply(webManifest('nginx:1.28').replace(/ +lifecycle:.*\n/, ''))
  await expect(cluster).toBeHealthy()
  await cluster.sendRequests({ service: 'web', perSecond: 20 })
  await cluster.kubectl('set image deployment/web web=nginx:1.29')
  await cluster.kubectl('rollout status deployment/web')
  await expect(cluster.until(() => false, { within: '1s' })).rejects.toThrow(
    /refused; sent to Pod web-.*preStop/,
  )
})

test('error messages include the cause', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  await cluster.apply(webManifest('nginx:1.999', 1))
  const cause = /The cluster at 0:\d\d[\s\S]*nginx:1\.999/
  await expect(cluster.until(() => false, { within: '0s' })).rejects.toThrow(cause)
  await expect(expect(cluster).toBeHealthy({ within: '20s' })).rejects.toThrow(cause)
  await expect(cluster.kubectl('rollout status deployment/web', { within: '5s' })).rejects.toThrow(
    /did not finish within 5s[\s\S]*nginx:1\.999/,
  )
  await expect(cluster.kubectl('get pod nobody')).rejects.toThrow(/exit code 1\n.*NotFound/)
  expect(await cluster.kubectl('get pod nobody', { check: false })).toMatchObject({ exitCode: 1, stdout: '' })
  await expect(cluster.kubectl('edit deployment web')).rejects.toThrow('is waiting for input')
  await expect(cluster.get('deployment/wed')).rejects.toThrow(
    'deployment "wed" not found in namespace default; there are web',
  )
  await expect(cluster.get('web')).rejects.toThrow("such as 'deployment/web'")
  await expect(cluster.list('deplyments')).rejects.toThrow('no resource type "deplyments"')
  await expect(cluster.apply('nowhere.yaml')).rejects.toThrow('file or folder "nowhere.yaml" not found')
  await expect(cluster.sendRequests({ service: 'shop' })).rejects.toThrow('there is no Service default/shop')
  await expect(expect(cluster).not.toHaveReady('deployment/web', 0, { within: '1s' })).rejects.toThrow(
    '.not.toHaveReady',
  )
})

test('the report includes the diagnosis notes and the last action, regardless of its age', async () => {
  const cluster = await startInProcessCluster({ nodes: 2 })
  await cluster.apply(webManifest('nginx:1.27', 2).replace('kind: Deployment', 'kind: StatefulSet'))
  await expect(cluster).toBeHealthy({ within: '5m' })
  await cluster.kubectl('create deployment api --image=nginx:1.27 --replicas=6')
  await expect(cluster).toBeHealthy()
  await cluster.fault({ fault: 'host-down', target: 'node-1' })
  await cluster.advance('7m')
  await expect(expect(cluster).toBeHealthy({ within: '0s' })).rejects.toThrow(
    /note: StatefulSet Pods there aren’t replaced[\s\S]*cut the power to node-1\n +…/,
  )
})

test('apply accepts files, folders and objects, and kubectl reads the local files that it references', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
  const [firstFolder, secondFolder] = [
    mkdtempSync(join(tmpdir(), 'kit-')),
    mkdtempSync(join(tmpdir(), 'kit-')),
  ]
  for (const [folder, name] of [
    [firstFolder, 'a'],
    [firstFolder, 'b'],
    [secondFolder, 'c'],
    [secondFolder, 'd'],
  ] as const)
    writeFileSync(join(folder, `${name}.yaml`), JSON.stringify(configMap(name)))
  await cluster.apply(firstFolder)
  await cluster.apply(join(secondFolder, 'c.yaml'))
  await cluster.kubectl(`kubectl create -f ${join(secondFolder, 'd.yaml')}`)
  await cluster.apply([configMap('e'), configMap('f')])
  await cluster.apply(configMap('g'), { namespace: 'kube-public' })
  const names = (await cluster.list('configmaps')).map(({ metadata }) => metadata.name)
  expect(names).toEqual(expect.arrayContaining(['a', 'b', 'c', 'd', 'e', 'f']))
  expect(await cluster.get('cm/g', { namespace: 'kube-public' })).toMatchObject(configMap('g'))
})

test('the Fault type lists every fault in the catalog with its parameters', () => {
  const declaredParameters: { readonly [Name in Fault['fault']]: readonly (keyof FaultParameters[Name])[] } =
    {
      'host-down': [],
      'process-down': [],
      'process-crash': ['restartSeconds'],
      'process-frozen': [],
      'process-slow': ['milliseconds'],
      'clock-skew': ['seconds'],
      'disk-slow': ['milliseconds'],
      'disk-full': [],
      'disk-lost': [],
      'apiserver-overload': ['percent'],
      'certificate-expired': [],
      'watch-event-lost': ['kind'],
      partition: ['oneWay'],
      latency: ['milliseconds', 'oneWay'],
      'packet-loss': ['oneWay', 'percent'],
      'connections-cut': [],
      'message-duplication': ['oneWay', 'percent'],
      'message-reordering': ['milliseconds', 'oneWay'],
      'message-dropped': [],
      'image-pull-failing': [],
      'image-pull-slow': ['factor'],
      'cni-failing': [],
      'node-memory-pressure': ['availableMebibytes'],
      'node-disk-pressure': ['availableMebibytes'],
      'vxlan-blocked': [],
      'flanneld-down': [],
      'br-netfilter-off': [],
      'container-crash': ['exitCode'],
      'container-oom': [],
      'probe-failing': ['probe'],
    }
  expect(declaredParameters).toEqual(
    Object.fromEntries([...faults].map(([name, { parameters }]) => [name, Object.keys(parameters).sort()])),
  )
})
