// The simulated control plane with three etcd members. It bypasses HTTP, because a paused server advances its
// clock until each request has a response, whereas the etcd failure tests need many requests to be pending at
// once.

import { loadAllCode } from '../../backend/lazy-code.ts'
import { SessionBackend } from '../../backend/session-backend.ts'
import { Cluster } from '../../server/cluster.ts'
import type { ClientResponse, EtcdSide } from './run-workflow.ts'
import { APISERVER } from './run-workflow.ts'
import type { Fault } from './workflows.ts'

const FAULTS: Readonly<Record<Fault, string>> = {
  kill: 'process-down',
  freeze: 'process-frozen',
  'power-loss': 'host-down',
}

const ignore = (): void => {}

function sendRequest(
  cluster: Cluster,
  url: string,
  body: object | undefined,
  onResponse: (response: ClientResponse) => void,
  onEnd = ignore,
): void {
  const [path = '', search] = url.split('?')
  cluster.sendRequest(
    {
      user: 'kubernetes-admin',
      method: body === undefined ? 'GET' : 'POST',
      path,
      query: Object.fromEntries(new URLSearchParams(search)),
      headers: { 'content-type': 'application/json' },
      body: body === undefined ? null : JSON.stringify(body),
    },
    {
      onResponse,
      onWatchEvent: ignore,
      onStreamPart: ignore,
      onEnd,
      onConnectionError(reason) {
        onResponse({ status: 0, body: cluster.isApiserverDown ? 'connection refused' : reason })
        onEnd()
      },
    },
  )
}

/** Responses and exits are reported during the next call to `advanceTo`. */
export async function startSimulatedSide(seed: number): Promise<EtcdSide> {
  await loadAllCode()
  const backend = new SessionBackend({})
  const options = { scenario: 'lab', nodes: 1, etcd: 3, seed } as const
  await backend.prepare('open', [options])
  backend.call('open', [options])
  await backend.prepare('state', [])
  const cluster = new Cluster(backend.session)
  const faultIds = new Map<string, string>()
  const exitListeners = new Map<string, () => void>()
  return {
    now: () => cluster.now / 1_000_000,
    async advanceTo(time) {
      const { recording } = backend.session.branch
      const firstIndex = recording.length
      cluster.advanceTo(Math.round(time * 1_000_000), () => false)
      for (let index = firstIndex; index < recording.length; index++) {
        const event = recording.event(index)
        if (event?.type === 'process' && 'target' in event && event.step === 'down')
          exitListeners.get(event.target)?.()
      }
    },
    send: (path, body, onResponse) => sendRequest(cluster, path, body, onResponse),
    watch: (path, onEnd) => sendRequest(cluster, path, undefined, ignore, onEnd),
    onExit: (component, listener) => exitListeners.set(`${component}-1`, listener),
    async findLeader() {
      const leader = backend.call('state', []).etcd.find(({ role }) => role === 'leader')
      if (leader === undefined) throw new Error('etcd has no leader.')
      return leader.id
    },
    inject(fault, target) {
      const spec = { fault: FAULTS[fault], target: target === APISERVER ? `${APISERVER}-1` : target }
      faultIds.set(target, backend.call('fault', [spec]).id)
    },
    restart: (target) => backend.call('heal', [faultIds.get(target) ?? '']),
  }
}
