// Installs each chart and manifest of the folder in `npm run clients -- FOLDER`. Each has a cluster to itself, and has arrived when its
// workloads are ready and no container had to be restarted. Then it loses what its Pods need, and must not come up again.
import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { afterEach, beforeEach, test } from 'vitest'
import type { Cluster } from '../src/test-cluster/index.ts'
import { startCluster } from '../src/test-cluster/index.ts'
import { takeNeedsAway } from './needs.ts'
import { noRestarts, runWell } from './programs.ts'

const inFolder = (folder: string): readonly string[] => readdirSync(folder).map((name) => join(folder, name))
const isFolder = (path: string): boolean => statSync(path).isDirectory()
const isChart = (path: string): boolean => existsSync(join(path, 'Chart.yaml'))

const folder = process.env.VITRINE_CHARTS ?? ''
/** Says what the programs of the installations write for each other. */
const images = join(folder, 'images.yaml')
const entries = inFolder(folder).filter(
  (path) => path !== images && (isFolder(path) || /\.ya?ml$/.test(path)),
)

let cluster: Cluster
beforeEach(async () => {
  cluster = await startCluster({ nodes: 6, speed: 10, ...(existsSync(images) ? { images } : {}) })
})
afterEach(() => cluster.stop())

/** In a folder of manifests, the folders inside come first: they have the definitions and namespaces. */
async function apply(path: string): Promise<void> {
  for (const inner of isFolder(path) ? inFolder(path).filter(isFolder) : []) await apply(inner)
  await runWell(cluster, `kubectl apply --server-side -f "${path}"`)
}

async function installManifests(path: string): Promise<void> {
  await runWell(cluster, 'kubectl create namespace trial')
  await runWell(cluster, 'kubectl config set-context --current --namespace=trial')
  await apply(path)
  const kinds = 'deployments,statefulsets,daemonsets'
  const names = 'jsonpath=\'{range .items[*]}{.metadata.namespace} {.kind}/{.metadata.name}{"\\n"}{end}\''
  for (const line of (await runWell(cluster, `kubectl get ${kinds} -A -o ${names}`)).trim().split('\n')) {
    const [namespace, name] = line.split(' ')
    await runWell(cluster, `kubectl rollout status -n ${namespace} ${name} --timeout=2m`)
  }
}

test.for(entries.map((path) => [basename(path), path] as const))('%s', async ([, path], { annotate }) => {
  if (isChart(path))
    await runWell(cluster, `helm install trial "${path}" -n trial --create-namespace --wait --timeout 2m`)
  else await installManifests(path)
  // A liveness probe needs some time to fail.
  await cluster.advance('3m')
  await noRestarts(cluster)
  for (const said of await takeNeedsAway(cluster)) await annotate(said)
})
