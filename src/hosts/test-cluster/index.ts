// `vitrine/testing`: a cluster for the tests of other programs. It runs in a process of its own, so that neither waits for the other.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

/** Both in the sources and in the package. */
const PROGRAM = fileURLToPath(new URL('../../../scripts/run/vitrine.mjs', import.meta.url))

export interface ClusterOptions {
  /** The number of worker nodes. */
  nodes?: number
  /** The number of members of etcd: 1, 3, 5 or 7. */
  etcd?: number
  /** The speed of the cluster's time; 1 is that of the wall clock. With 0, time moves only for `advance` and for answers. */
  speed?: number
  /** The first time on the cluster's clock, such as `2026-03-29T00:59:00Z`. */
  startTime?: string
  /** Equal seeds, start times and requests lead to equal histories. */
  seed?: number
  /** A file that says what unknown images do. */
  images?: string
  /** The scenario whose cluster runs. Default: `lab`, which is empty. */
  scenario?: string
}

/** A fault, such as `{ fault: 'host-down', target: 'node-1', for: '2m' }`. `GET /faults` of the control API lists all. */
export interface Fault {
  fault: string
  target: string
  /** Heals the fault after this time. Default: it lasts until `heal` is called. */
  for?: string
  [parameter: string]: string | number | boolean | undefined
}

export interface NamedObject {
  kind?: string
  metadata?: { name?: string; namespace?: string }
}

/** A current problem. A problem without `causes` is a root cause. */
export interface Problem {
  kind: string
  /** A machine (`node-1`), a process (`node-1/kubelet`), `etcd`, or an object (`Deployment/default/web`). */
  subject: string
  text: { en: string; 'zh-CN': string }
  causes: Problem[]
  /** The ids of faults for `heal`, or a command line. */
  fix?: { text: Problem['text']; does: { heal: string[] } | { line: string } }
}

export interface Cluster {
  /** The path of its kubeconfig file. */
  readonly kubeconfig: string
  /** The address of the Kubernetes API. */
  readonly server: string
  /** The address of the control API. */
  readonly control: string
  /** The address of a page that shows the cluster. Null: there is none. */
  readonly ui: string | null
  /** Lets time pass as fast as possible: `40s`, `5m`. */
  advance(duration: string): Promise<void>
  /** Begins a fault. Returns its id for `heal`. */
  fault(fault: Fault): Promise<string>
  heal(id: string): Promise<void>
  /** The current problems: each symptom with its causes. Empty when all is well. */
  diagnose(): Promise<Problem[]>
  /** All events so far. */
  trace(): Promise<Record<string, unknown>[]>
  /** Equal digests mean equal histories. */
  digest(): Promise<string>
  /** Explains in sentences why an object is as it is, for the message of a failed assertion. */
  explain(object: NamedObject): Promise<string>
  stop(): Promise<void>
}

/** Rejects if the options are wrong. The cluster also ends with the process that started it. */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const { startTime, ...others } = options
  const flags = Object.entries({ ...others, 'start-time': startTime }).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, String(value)],
  )
  const child = spawn(process.execPath, [PROGRAM, 'serve', ...flags], {
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
  })
  let complaints = ''
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    complaints = (complaints + text).slice(-10_000)
  })
  const ended = once(child, 'exit')
  const ready = await new Promise<string | undefined>((resolve) => {
    if (child.stdout !== null) createInterface({ input: child.stdout }).once('line', resolve)
    void ended.then(() => resolve(undefined))
  })
  if (ready === undefined) throw new Error(`the cluster has not started: ${complaints.trim()}`)
  // A test that forgets to stop its cluster can end all the same.
  child.unref()
  child.channel?.unref()
  for (const stream of [child.stdout, child.stderr]) (stream as { unref?(): void } | null)?.unref?.()

  const { server, kubeconfig, control, ui } = JSON.parse(ready) as Pick<
    Cluster,
    'server' | 'kubeconfig' | 'control' | 'ui'
  >
  const ask = async (method: string, path: string, body?: object): Promise<string> => {
    const sent = body === undefined ? {} : { body: JSON.stringify(body) }
    const answer = await fetch(control + path, { method, ...sent })
    const text = await answer.text()
    if (answer.ok) return text
    throw new Error(`${method} ${path}: ${text.trim()}`)
  }
  return {
    server,
    kubeconfig,
    control,
    ui,
    async advance(duration) {
      await ask('POST', '/clock', { advance: duration })
    },
    async fault(fault) {
      return (JSON.parse(await ask('POST', '/faults', fault)) as { id: string }).id
    },
    async heal(id) {
      await ask('DELETE', `/faults/${encodeURIComponent(id)}`)
    },
    async diagnose() {
      return JSON.parse(await ask('GET', '/diagnosis')) as Problem[]
    },
    async trace() {
      const lines = (await ask('GET', '/trace')).trim().split('\n')
      return lines.map((line) => JSON.parse(line) as Record<string, unknown>)
    },
    async digest() {
      return (JSON.parse(await ask('GET', '/digest')) as { digest: string }).digest
    },
    async explain({ kind = '', metadata: { name = '', namespace = '' } = {} }) {
      const asked = new URLSearchParams({ kind, namespace, name })
      return (await ask('GET', `/explain?${asked}`)).trim()
    },
    async stop() {
      child.ref()
      if (child.exitCode === null && child.signalCode === null) child.kill('SIGTERM')
      await ended
    },
  }
}
