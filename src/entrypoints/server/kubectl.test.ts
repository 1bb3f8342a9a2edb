// Replays requests recorded from a real kubectl, and checks the responses of a served cluster.
import { readdirSync, readFileSync } from 'node:fs'
import { afterEach, expect, test } from 'vitest'
import { compileJsonPath } from '../../tools/kubectl/print/json-path.ts'
import { startServer } from './server.ts'
import type { TestResponse } from './testing/client.ts'
import { sendRequest, watch } from './testing/client.ts'
import type { RecordedCommand, RecordedRequest } from './testing/recording.ts'
import {
  decodeBody,
  detectOutputFormat,
  parseAssignment,
  parseFailureMessage,
  parseRecording,
} from './testing/recording.ts'
import type { AdminCredentials } from './testing/workflow-cluster.ts'
import { startWorkflowWebhooks, WORKFLOW_CLUSTER, WORKFLOW_IMAGES } from './testing/workflow-cluster.ts'

const readFixture = (path: string): string =>
  readFileSync(new URL(`./testing/${path}`, import.meta.url), 'utf8')

interface ReplayContext {
  readonly url: string
  readonly tls: AdminCredentials
  /** Values for placeholders in the recorded requests. */
  readonly variables: Record<string, string>
  advance(duration: string): Promise<unknown>
}

const openServers: { close(): void }[] = []
afterEach(() => {
  for (const openServer of openServers.splice(0)) openServer.close()
})

async function start(): Promise<ReplayContext> {
  const server = await startServer({
    ...WORKFLOW_CLUSTER,
    scenario: 'lab',
    port: 0,
    images: readFileSync(WORKFLOW_IMAGES, 'utf8'),
    tls: { address: '127.0.0.1', names: [] },
  })
  openServers.push(server)
  const { authority, certificate, key } = server.credentials ?? expect.fail('the server has no credentials')
  const tls = { ca: authority, cert: certificate, key }
  const advance = (duration: string) =>
    sendRequest(`${server.control}/clock`, 'POST', { body: { advance: duration } })
  return { url: server.url, tls, variables: {}, advance }
}

/** Returns the response, or undefined for a watch. */
async function send(
  { url: server, tls, variables, advance }: ReplayContext,
  request: RecordedRequest,
): Promise<TestResponse | undefined> {
  const expand = (template: string): string =>
    template.replaceAll(/\{(\w+)\}/g, (placeholder, name) => variables[name] ?? placeholder)
  const {
    after: delay,
    method,
    url,
    accept,
    contentType,
    body = '',
    from: authorizationHeader,
    says: expectedError,
    warns: expectedWarning,
  } = request
  if (delay !== '0') await advance(delay)
  const headers = {
    accept,
    'user-agent': 'kubectl/v1.35.2',
    ...(contentType === undefined ? {} : { 'content-type': contentType }),
    ...(authorizationHeader === undefined || authorizationHeader === 'nobody'
      ? {}
      : { authorization: expand(authorizationHeader) }),
  }
  const options = { headers, tls: authorizationHeader === undefined ? tls : { ca: tls.ca } }
  if (url.includes('watch=true')) return void (await watch(server + expand(url), options)).close()
  // `kubectl replace` sends the version that it has just read, which any change to the simulation can shift.
  const currentBody = url.includes('kubectl-replace')
    ? body.replace(/(?<="resourceVersion":")\d+/, '{version}')
    : body
  const response = await sendRequest(server + expand(url), method, {
    ...options,
    body: decodeBody(expand(currentBody)),
  })
  expect(response.status, `${method} ${url}: ${response.text.slice(0, 500)}`).toBe(request.status)
  if (expectedError !== undefined)
    expect(parseFailureMessage(response.status, response.text)).toBe(expand(expectedError))
  if (expectedWarning !== undefined) expect(response.headers.warning).toBe(expectedWarning)
  variables.version = /"resourceVersion":"(\d+)"/.exec(response.text)?.[1] ?? '0'
  return response
}

async function replayCommand(
  context: ReplayContext,
  { line, requests, outputPatterns }: RecordedCommand,
): Promise<void> {
  expect(requests.length, line).toBeGreaterThan(0)
  let lastBody = ''
  for (const request of requests) lastBody = (await send(context, request))?.text ?? lastBody
  const [name] = parseAssignment(line) ?? []
  if (name === undefined && outputPatterns.length === 0) return
  const { template } =
    detectOutputFormat(line) ?? expect.fail(`the output of this line is not known: ${line}`)
  const text = template === null ? lastBody : compileJsonPath(template)(JSON.parse(lastBody))
  for (const pattern of outputPatterns) expect(text, line).toMatch(new RegExp(pattern, 'm'))
  if (name !== undefined) context.variables[name] = text
}

interface PodList {
  readonly items: readonly {
    readonly metadata: { readonly name: string; readonly deletionTimestamp?: string }
    readonly spec: { readonly nodeName?: string }
  }[]
}

test('replays the lifecycle of a Deployment and commands from every kubectl family', async () => {
  const context = await start()
  const commands = parseRecording(readFixture('kubectl-requests.txt'))
  expect(commands.map(({ line }) => line.split(' ')[1])).toEqual(
    expect.arrayContaining(['get', 'apply', 'rollout', 'scale', 'logs', 'describe', 'drain', 'delete']),
  )
  for (const command of commands) {
    await context.advance('5s')
    const { text } = await sendRequest(`${context.url}/api/v1/namespaces/default/pods`, 'GET', {
      tls: context.tls,
    })
    const firstPod = (JSON.parse(text) as PodList).items.find(
      (pod) => pod.metadata.deletionTimestamp === undefined,
    )
    const [pod, node] = [firstPod?.metadata.name ?? 'none', firstPod?.spec.nodeName ?? 'node-1']
    Object.assign(context.variables, { pod, node, version: '0' })
    await replayCommand(context, command)
  }
})

const recordedSessions = readdirSync(new URL('./testing/workflows/', import.meta.url)).map((file) => {
  const text = readFixture(`workflows/${file}`)
  return [text.slice('# '.length, text.indexOf('\n')), parseRecording(text)] as const
})

test.each(recordedSessions)('%s', async (_title, commands) => {
  const context = await start()
  if (commands.some(({ requests }) => requests.some(({ body }) => body?.includes('{HOOK}')))) {
    const webhookServer = await startWorkflowWebhooks(context.url, context.tls)
    openServers.push(webhookServer)
    Object.assign(context.variables, { HOOK: webhookServer.url, HOOK_CA: webhookServer.caBundle })
  }
  for (const command of commands) await replayCommand(context, command)
})
