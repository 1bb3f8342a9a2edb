// Client tests that need a running clock, a freshly generated key, or many objects.
import { afterEach, beforeEach, expect, test } from 'vitest'
import { startWorkflowWebhooks } from '../../src/entrypoints/server/testing/workflow-cluster.ts'
import type { Cluster } from '../../src/entrypoints/test-kit/index.ts'
import { startCluster } from '../../src/entrypoints/test-kit/index.ts'
import { readAdminCredentials } from './kubeconfig.ts'
import { run, runOrFail } from './programs.ts'

let cluster: Cluster
beforeEach(async () => {
  cluster = await startCluster({ nodes: 3, speed: 10 })
})
afterEach(() => cluster.stop())

test('the server certificate passes Python 3.13’s strict checks, and a newly issued client certificate authenticates', async () => {
  const printCaCommand = 'kubectl config view --raw -o jsonpath={..certificate-authority-data} | base64 -d'
  const strictFlags = `-connect ${new URL(cluster.server).host} -CAfile ca.crt -x509_strict -verify_return_error`
  await runOrFail(cluster, `${printCaCommand} > ca.crt && openssl s_client ${strictFlags}`)

  await runOrFail(
    cluster,
    'openssl req -new -newkey rsa:2048 -nodes -keyout ada.key -subj /CN=ada -out ada.csr',
  )
  const spec =
    'signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: $(base64 -w0 ada.csr)'
  const request = `apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: {name: ada}\nspec: {${spec}}`
  await runOrFail(cluster, `echo "${request}" | kubectl create -f - && kubectl certificate approve ada`)
  await cluster.advance('2s')
  await runOrFail(cluster, 'kubectl get csr ada -o jsonpath={.status.certificate} | base64 -d > ada.crt')
  await runOrFail(cluster, 'openssl x509 -in ada.crt -checkend 86400')
  await runOrFail(
    cluster,
    'kubectl config set-credentials ada --client-certificate=ada.crt --client-key=ada.key',
  )
  expect((await run(cluster, 'kubectl --user=ada get pods')).text).toContain(
    'User "ada" cannot list resource "pods"',
  )
})

test('a watch receives events in order, converted to the requested API version', async ({
  onTestFinished,
}) => {
  const webhooks = await startWorkflowWebhooks(cluster.server, readAdminCredentials(cluster))
  onTestFinished(() => webhooks.close())
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const clientConfig = { url: `${webhooks.url}/convert`, caBundle: webhooks.caBundle }
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'doors.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'doors', kind: 'Door' },
      conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } },
      versions: ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema })),
    },
  }
  const customObject = {
    apiVersion: 'example.com/v1',
    kind: 'Door',
    metadata: { name: 'front' },
    spec: { address: 'shop:1' },
  }
  for (const object of [definition, customObject]) {
    await runOrFail(cluster, `echo '${JSON.stringify(object)}' | kubectl create -f -`)
    await cluster.advance('2s')
  }
  const version = await runOrFail(cluster, 'kubectl get door front -o jsonpath={.metadata.resourceVersion}')
  for (const port of [2, 3, 4])
    await runOrFail(
      cluster,
      `kubectl patch doors.v1.example.com front --type=merge -p '{"spec":{"address":"shop:${port}"}}'`,
    )
  await runOrFail(cluster, 'kubectl delete door front')
  const query = `watch=true&timeoutSeconds=50&resourceVersion=${version}`
  const lines = await runOrFail(cluster, `kubectl get --raw '/apis/example.com/v2/doors?${query}'`)
  const events = lines
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as unknown)
  const buildWatchEvent = (type: string, port: number) => ({
    type,
    object: { apiVersion: 'example.com/v2', spec: { port } },
  })
  expect(events).toMatchObject([
    buildWatchEvent('MODIFIED', 2),
    buildWatchEvent('MODIFIED', 3),
    buildWatchEvent('MODIFIED', 4),
    buildWatchEvent('DELETED', 4),
  ])
})

/**
 * The time that kube-controller-manager 1.34 took to delete a thousand unscheduled Pods. It depends on the
 * client's QPS limit, not on the machine.
 */
const UPSTREAM_SECONDS = 75

test('foreground deletion of a thousand Pods is about as fast as upstream', async ({ annotate }) => {
  // The nodes have capacity for a third of the Pods. The rest stay Pending.
  await runOrFail(cluster, 'kubectl create deployment many --image=nginx --replicas=1000')
  await cluster.advance('2m')
  expect(await runOrFail(cluster, 'kubectl get deploy many -o jsonpath={.status.replicas}')).toBe('1000')
  await fetch(`${cluster.control}/clock`, { method: 'POST', body: '{"pause":true}' })
  await runOrFail(cluster, 'kubectl delete deploy many --cascade=foreground --wait=false')
  let seconds = 0
  for (; seconds < 600 && (await run(cluster, 'kubectl get deploy many')).code === 0; seconds += 5)
    await cluster.advance('5s')
  await annotate(`${seconds} s of the cluster's time`)
  expect(await runOrFail(cluster, 'kubectl get pods')).toMatch(/^No resources found/)
  expect(seconds).toBeLessThan(UPSTREAM_SECONDS * 1.2)
})
