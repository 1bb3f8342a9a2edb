// The initial cluster for the scripted kubectl sessions ("workflows") in `e2e/clients/workflows/`. It is used
// both to run them with a real kubectl and to replay the recorded requests.
import { fileURLToPath } from 'node:url'
import { sendRequest } from './client.ts'
import type { WebhookServer } from './webhook-server.ts'
import { startWebhookServer } from './webhook-server.ts'

/** The clock is paused so that workflows are deterministic even on a busy machine. */
export const WORKFLOW_CLUSTER = {
  nodes: 2,
  etcd: 1,
  seed: 1,
  speed: 0,
  startTime: '2031-05-17T02:57:00Z',
} as const

export const WORKFLOW_IMAGES = fileURLToPath(new URL('./images.yaml', import.meta.url))

/** The administrator's PEM-encoded credentials. */
export interface AdminCredentials {
  readonly ca: string
  readonly cert: string
  readonly key: string
}

const toBase64Json = (value: unknown): string => Buffer.from(JSON.stringify(value)).toString('base64')

/** Starts the webhook server for workflows, which get its URL as `$HOOK` and its CA bundle as `$HOOK_CA`. */
export const startWorkflowWebhooks = (server: string, tls: AdminCredentials): Promise<WebhookServer> =>
  startWebhookServer({
    // A validating webhook.
    '/judge': async ({ name }) =>
      name === 'bad'
        ? { allowed: false, status: { code: 403, message: 'bad names are bad' } }
        : { allowed: true },
    async '/change'() {
      // A webhook may call the API itself while the original request is waiting.
      const { text } = await sendRequest(`${server}/api/v1/namespaces/kube-system`, 'GET', { tls })
      const phase = (JSON.parse(text) as { status: { phase: string } }).status.phase
      const patch = toBase64Json([{ op: 'add', path: '/metadata/labels', value: { seen: phase } }])
      return { allowed: true, patchType: 'JSONPatch', patch }
    },
    '/sleep': () => new Promise(() => {}),
    // v1 has `address: host:port`, while v2 has separate `host` and `port` fields.
    async '/convert'({ desiredAPIVersion: apiVersion, objects }) {
      if (objects.some(({ spec }) => spec.host === 'nowhere'))
        return { result: { status: 'Failure', message: 'nowhere has no address' } }
      const convertedObjects = objects.map(({ spec, ...rest }) => {
        const [host, port] = String(spec.address).split(':')
        const isV1 = apiVersion.endsWith('/v1')
        const convertedSpec = isV1 ? { address: `${spec.host}:${spec.port}` } : { host, port: Number(port) }
        return { ...rest, apiVersion, spec: convertedSpec }
      })
      return { result: { status: 'Success' }, convertedObjects }
    },
  })
