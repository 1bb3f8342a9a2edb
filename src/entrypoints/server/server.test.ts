import { gzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { ClusterState } from '../../session/protocol/page-api.ts'
import { SessionBackend } from '../backend/session-backend.ts'
import { ServedCluster } from '../worker/served-cluster.ts'
import type { RunningServer } from './server.ts'
import { startServer } from './server.ts'
import type { WatchLine } from './testing/client.ts'
import { getJson, sendRequest, watch } from './testing/client.ts'
import type { WebhookServer } from './testing/webhook-server.ts'
import { registerWebhook, startWebhookServer } from './testing/webhook-server.ts'

let server: RunningServer
/** The server's clock is paused, so time advances only for pending requests and explicit calls. */
beforeAll(async () => {
  const startTime = '2028-02-29T02:59:30Z'
  server = await startServer({ scenario: 'lab', nodes: 1, etcd: 1, port: 0, speed: 0, startTime })
})
afterAll(() => server.close())

const podsPath = '/api/v1/namespaces/default/pods'
const buildPod = (name: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name: 'web', image: 'nginx:1.29' }] },
})
function phaseOf(line: WatchLine | undefined): string {
  if (line === undefined) throw new Error('the watch has ended')
  return (line.object.status as { phase: string }).phase
}
const advance = (duration: string): Promise<unknown> =>
  sendRequest(`${server.control}/clock`, 'POST', { body: { advance: duration } })

test('CronJobs, containers, object timestamps and the Date header share one clock', async () => {
  const command = ['date', '-u', '+%F %H:%M']
  const template = {
    spec: { restartPolicy: 'Never', containers: [{ name: 'date', image: 'busybox', command }] },
  }
  const spec = { schedule: '0 3 29 2 *', jobTemplate: { spec: { template } } }
  const body = { metadata: { name: 'leap' }, spec }
  await sendRequest(`${server.url}/apis/batch/v1/namespaces/kube-public/cronjobs`, 'POST', { body })
  await advance('50s')
  interface Pods {
    readonly items: readonly {
      readonly metadata: { readonly name: string; readonly creationTimestamp: string }
    }[]
  }
  const podsUrl = `${server.url}/api/v1/namespaces/kube-public/pods`
  const { items } = await getJson<Pods>(podsUrl)
  expect(items.map(({ metadata }) => metadata.creationTimestamp)).toEqual(['2028-02-29T03:00:00Z'])
  const log = await sendRequest(`${podsUrl}/${items[0]?.metadata.name}/log`)
  expect(log.text).toBe('2028-02-29 03:00\n')
  expect(log.headers.date).toMatch(/^Tue, 29 Feb 2028 03:0/)
})

test('serves the health, version and discovery endpoints', async () => {
  for (const path of ['/healthz', '/livez', '/readyz'])
    expect(await sendRequest(server.url + path)).toMatchObject({ status: 200, text: 'ok' })
  expect(await getJson(`${server.url}/version`)).toMatchObject({ major: '1', minor: '35' })
  expect(await getJson(`${server.url}/api`)).toMatchObject({ versions: ['v1'] })
  const { groups } = await getJson<{ groups: { name: string }[] }>(`${server.url}/apis`)
  expect(groups.map(({ name }) => name)).toContain('apps')
})

test('streams watch events as virtual time advances, until the watch is closed or times out', async () => {
  const openWatch = await watch(`${server.url}${podsPath}?watch=true`)
  const timedWatch = await watch(`${server.url}${podsPath}?watch=true&timeoutSeconds=30`)
  expect(await sendRequest(server.url + podsPath, 'POST', { body: buildPod('one') })).toMatchObject({
    status: 201,
  })
  await advance('10s')
  expect(await openWatch.next()).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'one' } } })
  const phases: unknown[] = []
  while (phases.at(-1) !== 'Running') phases.push(phaseOf(await openWatch.next()))
  expect(phases[0]).toBe('Pending')
  openWatch.close()
  await advance('30s')
  let events = 0
  while ((await timedWatch.next()) !== undefined) events++
  expect(events).toBeGreaterThan(3)
})

test('kubectl debug adds an ephemeral container to a running Pod', async () => {
  const podUrl = `${server.url}${podsPath}/debugged`
  await sendRequest(server.url + podsPath, 'POST', { body: buildPod('debugged') })
  await advance('10s')
  const addContainers = (...containers: readonly object[]): Promise<{ status: number; text: string }> =>
    sendRequest(`${podUrl}/ephemeralcontainers`, 'PATCH', {
      headers: { 'content-type': 'application/strategic-merge-patch+json' },
      body: JSON.stringify({ spec: { ephemeralContainers: containers } }),
    })
  const debugContainer = {
    name: 'debugger',
    image: 'busybox',
    command: ['echo', 'hi'],
    targetContainerName: 'web',
  }
  expect((await addContainers(debugContainer)).status).toBe(200)
  await advance('10s')
  interface DebuggedPod {
    readonly status: { readonly phase: string; readonly ephemeralContainerStatuses: readonly object[] }
  }
  const { status } = await getJson<DebuggedPod>(podUrl)
  expect(status).toMatchObject({ phase: 'Running', containerStatuses: [{ ready: true, restartCount: 0 }] })
  expect(status.ephemeralContainerStatuses).toMatchObject([{ state: { terminated: { exitCode: 0 } } }])
  expect((await sendRequest(`${podUrl}/log?container=debugger`)).text).toBe('hi\n')
  for (const [invalidContainer, reason] of [
    [{ ...debugContainer, image: 'alpine' }, 'may not be changed'],
    [{ name: 'web', image: 'busybox' }, 'Duplicate value'],
    [{ name: 'other' }, 'Required value'],
    [{ name: 'other', image: 'busybox', targetContainerName: 'nobody' }, 'Not found'],
  ] as const) {
    const response = await addContainers(invalidContainer)
    expect(response).toMatchObject({ status: 422, text: expect.stringContaining(reason) })
  }
})

test('serves node and Pod metrics for kubectl top', async () => {
  const metrics = `${server.url}/apis/metrics.k8s.io/v1beta1`
  interface Metrics {
    readonly items: readonly { readonly metadata: { readonly name: string } }[]
  }
  const usage = { cpu: expect.stringMatching(/^\d+n$/), memory: expect.stringMatching(/^\d+Ki$/) }
  expect((await getJson<Metrics>(`${metrics}/nodes`)).items).toMatchObject([{ usage }, { usage }])
  const { items } = await getJson<Metrics>(`${metrics}/pods?labelSelector=k8s-app%3Dkube-dns`)
  expect(items.length).toBeGreaterThan(0)
  const [{ metadata }] = items as [Metrics['items'][number]]
  const podMetrics = await getJson(`${metrics}/namespaces/kube-system/pods/${metadata.name}`)
  expect(podMetrics).toMatchObject({ kind: 'PodMetrics', containers: [{ name: 'coredns', usage }] })
  expect((await sendRequest(`${metrics}/namespaces/kube-system/pods/nobody`)).status).toBe(404)
  expect((await sendRequest(`${metrics}/nodes`, 'DELETE')).status).toBe(405)
})

test('supports YAML and paginated lists', async () => {
  const body = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {yes: "no"}\n'
  const yaml = { accept: 'application/yaml', 'content-type': 'application/yaml' }
  const url = `${server.url}/api/v1/namespaces/default/configmaps`
  const createResponse = await sendRequest(url, 'POST', { headers: yaml, body })
  expect(createResponse).toMatchObject({ status: 201, headers: { 'content-type': 'application/yaml' } })
  expect(createResponse.text).toContain('name: a\n')
  await sendRequest(url, 'POST', { body: { metadata: { name: 'b' } } })
  interface List {
    readonly metadata: { readonly continue?: string }
    readonly items: readonly { readonly metadata: { readonly name: string } }[]
  }
  const names: string[] = []
  for (let next: string | undefined = ''; next !== undefined; ) {
    const page: List = await getJson(`${url}?limit=1&continue=${next}`)
    names.push(...page.items.map(({ metadata }) => metadata.name))
    next = page.metadata.continue
  }
  expect(names).toEqual(expect.arrayContaining(['a', 'b']))
})

const json = { 'content-type': 'application/json' }
const protobufType = 'application/vnd.kubernetes.protobuf'
test.each([
  ['a foreign Host', 'GET', podsPath, { headers: { host: 'evil.example' } }, 403],
  ['a foreign Origin', 'GET', podsPath, { headers: { origin: 'http://evil.example' } }, 403],
  ['a cross-site request', 'GET', podsPath, { headers: { 'sec-fetch-site': 'cross-site' } }, 403],
  ['a request from another port', 'GET', podsPath, { headers: { 'sec-fetch-site': 'same-site' } }, 403],
  ['an unknown bearer token', 'GET', podsPath, { headers: { authorization: 'Bearer x' } }, 401],
  ['a request that accepts only protobuf', 'GET', podsPath, { headers: { accept: protobufType } }, 406],
  [
    'an invalid protobuf body',
    'POST',
    podsPath,
    { headers: { 'content-type': protobufType }, body: 'k8s' },
    400,
  ],
  [
    'a compressed body',
    'POST',
    '/api/v1/namespaces',
    { headers: { ...json, 'content-encoding': 'gzip' }, body: gzipSync('{"metadata":{"name":"packed"}}') },
    400,
  ],
  ['an invalid JSON body', 'POST', podsPath, { headers: json, body: '{' }, 400],
  [
    'a body nested too deep',
    'POST',
    podsPath,
    { headers: json, body: '['.repeat(5_000) + ']'.repeat(5_000) },
    400,
  ],
  ['a body that is too large', 'POST', podsPath, { headers: json, body: ' '.repeat(4_000_000) }, 413],
  ['an invalid URL escape', 'GET', '/api/%zz', {}, 400],
  ['a path that is too long', 'GET', `/${'x'.repeat(5_000)}`, {}, 400],
  ['an unsupported method', 'PROPFIND', podsPath, {}, 405],
  [
    'server-side apply without a field manager',
    'PATCH',
    `${podsPath}/x`,
    { headers: { 'content-type': 'application/apply-patch+yaml' }, body: 'a: b' },
    400,
  ],
  ['OpenAPI 4', 'GET', '/openapi/v4', {}, 404],
])('rejects %s', async (_label, method, path, options, status) => {
  const response = await sendRequest(server.url + path, method, options)
  expect(response.status).toBe(status)
  expect(JSON.parse(response.text)).toMatchObject({ kind: 'Status', status: 'Failure', code: status })
})

test('serves the protobuf format that Go clients request for OpenAPI 2, and only there', async () => {
  const accept = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'
  const response = await fetch(`${server.url}/openapi/v2`, { headers: { accept } })
  expect(response.headers.get('content-type')).toBe(accept.replace('@', '.'))
  expect((await sendRequest(server.url + podsPath, 'GET', { headers: { accept } })).status).toBe(406)
})

test('authenticates a service account by its token and enforces its roles', async () => {
  const tokenRequestUrl = `${server.url}/api/v1/namespaces/default/serviceaccounts/default/token`
  const { text } = await sendRequest(tokenRequestUrl, 'POST', { body: {} })
  const { token } = (JSON.parse(text) as { status: { token: string } }).status
  const response = await sendRequest(server.url + podsPath, 'GET', {
    headers: { authorization: `Bearer ${token}` },
  })
  expect(response.status).toBe(403)
  expect(response.text).toContain('User \\"system:serviceaccount:default:default\\" cannot list resource')
  const trace = (await sendRequest(`${server.control}/trace`)).text
  expect(trace).toContain('"user":"system:serviceaccount:default:default"')
})

test('the control API advances the clock, injects faults and returns the trace', async () => {
  const { control, url } = server
  const before = await getJson<{ now: number }>(`${control}/clock`)
  await advance('40s')
  expect(await getJson(`${control}/clock`)).toEqual({ now: before.now + 40_000_000, speed: 0, paused: true })
  const fault = { fault: 'process-down', target: 'kube-apiserver-1' }
  const { text } = await sendRequest(`${control}/faults`, 'POST', { body: fault })
  const { id } = JSON.parse(text) as { id: string }
  await expect(sendRequest(url + podsPath)).rejects.toMatchObject({ code: 'ECONNREFUSED' })
  expect((await getJson<ClusterState>(`${control}/state`)).faults).toMatchObject([fault])
  expect((await sendRequest(`${control}/faults/${id}`, 'DELETE')).status).toBe(200)
  await advance('30s')
  expect((await sendRequest(url + podsPath)).status).toBe(200)
  expect(await getJson(`${control}/digest`)).toMatchObject({ digest: expect.stringMatching(/^[0-9a-f]{8}$/) })
  const traceLines = (await sendRequest(`${control}/trace`)).text.trim().split('\n')
  const { seq } = JSON.parse(traceLines.at(-3) ?? '') as { seq: number }
  expect((await sendRequest(`${control}/trace?since=${seq}`)).text.trim().split('\n')).toEqual(
    traceLines.slice(-2),
  )
  for (const [method, path, body, status] of [
    ['POST', 'clock', '{"advance":"soon"}', 400],
    ['POST', 'clock', '{', 400],
    ['POST', 'faults', '{"fault":"flood","target":"x"}', 400],
    ['DELETE', 'faults/fault-99', '', 404],
    ['GET', 'weather', '', 404],
  ] as const)
    expect((await sendRequest(`${control}/${path}`, method, { body })).status).toBe(status)
})

let webhookServer: WebhookServer
beforeAll(async () => {
  webhookServer = await startWebhookServer({
    async '/judge'({ name }) {
      const allowed = name !== 'bad'
      return { allowed, ...(allowed ? {} : { status: { code: 403, message: 'bad names are bad' } }) }
    },
    async '/change'() {
      // A webhook can call the API while the original request is waiting for it.
      const { metadata } = await getJson<{ metadata: { name: string } }>(
        `${server.url}/api/v1/namespaces/kube-system`,
      )
      const patch = [{ op: 'add', path: '/metadata/labels', value: { seen: metadata.name } }]
      const text = JSON.stringify(patch)
      return { allowed: true, patchType: 'JSONPatch', patch: Buffer.from(text).toString('base64') }
    },
    '/think': () => new Promise((resolve) => setTimeout(resolve, 200, { allowed: true })),
    '/sleep': () => new Promise(() => {}),
  })
})
afterAll(() => webhookServer.close())

async function createConfigMap(name: string, query = ''): Promise<object> {
  const body = { metadata: { name } }
  const { status, text } = await sendRequest(`${server.url}${configMapsPath}${query}`, 'POST', { body })
  return { status, ...JSON.parse(text) }
}

test('a local webhook validates and mutates objects', async () => {
  const { url, caBundle, requests } = webhookServer
  const removeValidatingWebhook = await registerWebhook(server, 'validating', {
    clientConfig: { url: `${url}/judge`, caBundle },
  })
  const message = 'admission webhook "hook.example.com" denied the request: bad names are bad'
  expect(await createConfigMap('bad')).toMatchObject({ code: 403, message })
  expect(await createConfigMap('tried', '?dryRun=All')).toMatchObject({ metadata: { name: 'tried' } })
  expect(requests.at(-1)).toMatchObject({ operation: 'CREATE', dryRun: true, name: 'tried' })
  await createConfigMap('spared')
  const configMapUrl = `${server.url}${configMapsPath}/spared`
  expect(
    (await sendRequest(configMapUrl, 'DELETE', { body: { propagationPolicy: 'Background' } })).status,
  ).toBe(200)
  expect(requests.at(-1)).toMatchObject({
    operation: 'DELETE',
    object: null,
    oldObject: { metadata: { name: 'spared' } },
    options: { kind: 'DeleteOptions', propagationPolicy: 'Background' },
  })
  await removeValidatingWebhook()
  const removeMutatingWebhook = await registerWebhook(server, 'mutating', {
    clientConfig: { url: `${url}/change`, caBundle },
  })
  expect(await createConfigMap('good')).toMatchObject({ metadata: { labels: { seen: 'kube-system' } } })
  expect(JSON.parse((await sendRequest(`${server.url}${configMapsPath}/good`, 'DELETE')).text)).toMatchObject(
    {
      code: 500,
      message: `Internal error occurred: admission webhook "hook.example.com" attempted to modify the object, which is not supported for this operation`,
    },
  )
  await removeMutatingWebhook()
})

test('failed calls to a local webhook produce the same errors as Go', async () => {
  const { url, caBundle } = webhookServer
  const untrusted = 'tls: failed to verify certificate: x509: '
  for (const [clientConfig, reason] of [
    [{ url: `${url}/judge` }, `${untrusted}certificate signed by unknown authority`],
    [
      { url: url.replace('127.0.0.1', 'localhost'), caBundle },
      `${untrusted}certificate is not valid for any names, but wanted to match localhost`,
    ],
    [{ url: 'https://127.0.0.1:1/', caBundle }, 'dial tcp 127.0.0.1:1: connect: connection refused'],
    [
      { url: server.url.replace('http', 'https'), caBundle },
      'http: server gave HTTP response to HTTPS client',
    ],
    [{ url: `${url}/sleep`, caBundle }, 'context deadline exceeded'],
  ] as const) {
    const timeoutSeconds = clientConfig.url.endsWith('/sleep') ? 1 : 20
    const removeWebhook = await registerWebhook(server, 'validating', { clientConfig, timeoutSeconds })
    const call = `failed to call webhook: Post "${clientConfig.url}?timeout=${timeoutSeconds}s": ${reason}`
    const message = `Internal error occurred: failed calling webhook "hook.example.com": ${call}`
    expect(await createConfigMap('lost')).toMatchObject({ code: 500, message })
    await removeWebhook()
  }
  const clientConfig = { url: 'https://127.0.0.1:1/' }
  const removeWebhook = await registerWebhook(server, 'validating', { clientConfig, failurePolicy: 'Ignore' })
  expect(await createConfigMap('passed')).toMatchObject({ status: 201 })
  await removeWebhook()
})

test('a local webhook gets wall-clock time to respond to controllers, however fast the clock advances', async () => {
  const { url, caBundle, requests } = webhookServer
  const clientConfig = { url: `${url}/think`, caBundle }
  const removeWebhook = await registerWebhook(server, 'validating', { clientConfig, timeoutSeconds: 2 })
  await sendRequest(`${server.url}/api/v1/namespaces`, 'POST', { body: { metadata: { name: 'more' } } })
  await advance('20s')
  expect(requests.filter(({ name }) => name === 'kube-root-ca.crt')).toHaveLength(1)
  expect((await sendRequest(`${server.url}/api/v1/namespaces/more/configmaps/kube-root-ca.crt`)).status).toBe(
    200,
  )
  await removeWebhook()
})

test('virtual time follows the wall clock, and closing the server ends watches', async () => {
  const fastServer = await startServer({ scenario: 'lab', nodes: 1, etcd: 1, port: 0, speed: 50 })
  const podWatch = await watch(`${fastServer.url}${podsPath}?watch=true`)
  await sendRequest(fastServer.url + podsPath, 'POST', { body: buildPod('one') })
  while (phaseOf(await podWatch.next()) !== 'Running');
  fastServer.close()
  while ((await podWatch.next()) !== undefined);
  await fastServer.closed
  await expect(sendRequest(fastServer.url)).rejects.toThrow('ECONNREFUSED')
})

/** A server with a running clock. Sessions attach to it, which means that they mirror its history. */
let sharedServer: RunningServer
beforeAll(async () => {
  sharedServer = await startServer({ scenario: 'lab', nodes: 2, etcd: 1, port: 0, speed: 20 })
})
afterAll(() => sharedServer.close())

const configMapsPath = '/api/v1/namespaces/default/configmaps'
const createSharedConfigMap = (name: string): Promise<unknown> =>
  sendRequest(sharedServer.url + configMapsPath, 'POST', {
    body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } },
  })

async function attach(): Promise<SessionBackend> {
  const backend = new SessionBackend({ remote: new ServedCluster() })
  const options = [{ scenario: 'lab', attached: sharedServer.control }] as const
  await backend.prepare('open', options)
  backend.call('open', [...options])
  return backend
}

function listConfigMapKeys({ session: { branch } }: SessionBackend): string[] {
  const objects = branch.projections.objects.at(branch.recording.length)
  return [...objects.keys()].filter((key) => key.startsWith('/registry/configmaps/default/'))
}

test('an attached session replays the actions of other clients and runs its commands on the server', async () => {
  const clientConfig = { url: `${webhookServer.url}/think`, caBundle: webhookServer.caBundle }
  const removeWebhook = await registerWebhook(sharedServer, 'validating', { clientConfig, timeoutSeconds: 2 })
  await createSharedConfigMap('before')
  await removeWebhook()
  const reviewCount = webhookServer.requests.length
  const page = await attach()
  expect(listConfigMapKeys(page)).toContain('/registry/configmaps/default/before')
  await createSharedConfigMap('after')
  await vi.waitFor(() => expect(listConfigMapKeys(page)).toContain('/registry/configmaps/default/after'), {
    timeout: 5_000,
  })
  await vi.waitFor(() => {
    page.call('seek', [{ end: 'head' }])
    const logLines = page.call('log', []).map(({ text }) => text.en)
    expect(logLines.at(-1)).toBe('A client created ConfigMap after')
  }, 20_000)
  expect(() => page.call('replayWithout', [page.call('log', []).at(-1)?.seq ?? 0])).toThrow(
    /only one history/,
  )
  const output = await page.callAsync('kubectl', [
    { line: 'kubectl create configmap mine --from-literal=a=1' },
  ])
  expect(output.exitCode).toBeNull()
  await vi.waitFor(async () => {
    const { status } = await sendRequest(`${sharedServer.url}${configMapsPath}/mine`)
    expect(status).toBe(200)
  }, 20_000)
  // Pause so that the server and the session reach the same time. The pause may fall between two events of
  // one microsecond, so advance to the end of a later microsecond.
  await sendRequest(`${sharedServer.control}/clock`, 'POST', { body: { pause: true } })
  await sendRequest(`${sharedServer.control}/clock`, 'POST', { body: { advance: '1ms' } })
  const serverState = JSON.parse((await sendRequest(`${sharedServer.control}/digest`)).text) as {
    now: number
    digest: string
  }
  await vi.waitFor(() => expect(page.session.branch.head).toBe(serverState.now), 20_000)
  page.call('seek', [{ end: 'head' }])
  expect(page.call('digest', [])).toBe(serverState.digest)
  // The page replayed the recorded webhook response instead of calling the webhook again.
  expect(webhookServer.requests).toHaveLength(reviewCount)
})
