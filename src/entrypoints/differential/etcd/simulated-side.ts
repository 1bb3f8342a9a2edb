// The simulated control plane with one or three etcd members. It bypasses HTTP, because a paused server advances its
// clock until each request has a response, whereas the etcd failure tests need many requests to be pending at
// once.

import { parseScenario } from '../../../session/scenarios/scenario-file.ts'
import { loadAllCode } from '../../backend/lazy-code.ts'
import { SessionBackend } from '../../backend/session-backend.ts'
import { Cluster } from '../../server/cluster.ts'
import { openCluster } from '../kubectl/clusters.ts'
import type { RestoreSide } from './restore.ts'
import type { ApiSide, ClientResponse, EtcdSide, WatchedChange } from './run-workflow.ts'
import { APISERVER } from './run-workflow.ts'
import type { Fault } from './workflows.ts'

const FAULTS: Readonly<Record<Exclude<Fault, 'stop'>, string>> = {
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
  onWatchEvent: (change: WatchedChange) => void = ignore,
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
      onWatchEvent,
      onStreamPart: ignore,
      onEnd,
      onConnectionError(reason) {
        onResponse({ status: 0, body: cluster.isApiserverDown ? 'connection refused' : reason })
        onEnd()
      },
    },
  )
}

const createApiSide = (cluster: Cluster): ApiSide => ({
  now: () => cluster.now / 1_000_000,
  advanceTo: async (time) => void cluster.advanceTo(Math.round(time * 1_000_000), () => false),
  send: (path, body, onResponse) => sendRequest(cluster, path, body, onResponse),
  watch: (path, onEnd, onChange) => sendRequest(cluster, path, undefined, ignore, onEnd, onChange),
})

/** Starts a command line on a machine without waiting for it. */
const startOn = ({ session }: Cluster, host: string, line: string): void =>
  void session.branch.perform({ do: 'kubectl', line: `ssh ${host} '${line}'`, files: {}, typed: true }, false)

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
  const apiSide = createApiSide(cluster)
  return {
    ...apiSide,
    async advanceTo(time) {
      const { recording } = backend.session.branch
      const firstIndex = recording.length
      await apiSide.advanceTo(time)
      for (let index = firstIndex; index < recording.length; index++) {
        const event = recording.event(index)
        if (event?.type === 'process' && 'target' in event && event.step === 'down')
          exitListeners.get(event.target)?.()
      }
    },
    onExit: (component, listener) => exitListeners.set(`${component}-1`, listener),
    async findLeader() {
      const leader = backend.call('state', []).etcd.find(({ role }) => role === 'leader')
      if (leader === undefined) throw new Error('etcd has no leader.')
      return leader.id
    },
    inject(fault, target) {
      if (fault === 'stop') return startOn(cluster, target, 'systemctl stop etcd')
      const spec = { fault: FAULTS[fault], target: target === APISERVER ? `${APISERVER}-1` : target }
      faultIds.set(target, backend.call('fault', [spec]).id)
    },
    restart: (target) => backend.call('heal', [faultIds.get(target) ?? '']),
  }
}

/** Long enough for the kubelet to replace a static Pod. */
const RESTART_SECONDS = 30

/** Uses a kubeadm cluster, because the simulated etcd reads its data directory only in a static Pod. */
export async function startSimulatedRestoreSide(seed: number): Promise<RestoreSide> {
  await loadAllCode()
  const topology = { nodes: 1, etcd: 1, kubeadm: true, stacked: true }
  const cluster = new Cluster(
    openCluster(parseScenario(JSON.stringify({ name: 'restore', title: 'Restore', seed, topology }))),
  )
  const side = createApiSide(cluster)
  async function run(line: string): Promise<void> {
    startOn(cluster, 'control-plane-1', line)
    await side.advanceTo(side.now() + RESTART_SECONDS)
  }
  await side.advanceTo(RESTART_SECONDS)
  return {
    ...side,
    saveSnapshot: () => run('etcdctl snapshot save /root/snapshot.db'),
    async restoreSnapshot({ restartsApiserver }) {
      await run(
        'etcdutl snapshot restore /root/snapshot.db --data-dir /var/lib/new; sed -i s,/var/lib/etcd,/var/lib/new, /etc/kubernetes/manifests/etcd.yaml',
      )
      if (restartsApiserver) await run('crictl stop $(crictl ps -q --name kube-apiserver)')
    },
  }
}
