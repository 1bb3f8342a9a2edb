// A real control plane with one or three etcd members. It adds iptables rules, so it must run in its own network namespace.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { networkInterfaces } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { ApiClient } from '../api-client.ts'
import { startRealControlPlane } from '../real-control-plane.ts'
import { ProcessManager } from '../real-processes.ts'
import { findProgram } from '../real-programs.ts'
import type { RestoreSide } from './restore.ts'
import type { ApiSide, EtcdSide, WatchedChange } from './run-workflow.ts'
import { APISERVER, LEASE_HOLDERS, MEMBERS } from './run-workflow.ts'

const addressOf = (member: string): string => `127.0.1.${MEMBERS.indexOf(member) + 1}`
const clientUrl = (member: string): string => `http://${addressOf(member)}:2379`
const peerUrl = (member: string): string => `http://${addressOf(member)}:2380`
const now = (): number => performance.now() / 1_000

const SIGNALS = { stop: 'SIGTERM', kill: 'SIGKILL', freeze: 'SIGSTOP', 'power-loss': 'SIGSTOP' } as const

/** The flags that both etcd and a restore need. */
const buildMemberFlags = (processes: ProcessManager, name: string, members: readonly string[]) => ({
  name,
  'data-dir': processes.path(name),
  'initial-advertise-peer-urls': peerUrl(name),
  'initial-cluster': members.map((member) => `${member}=${peerUrl(member)}`).join(),
})

/** The processes are killed when this process exits. */
function startMembers(members: readonly string[]): ProcessManager {
  if (Object.keys(networkInterfaces()).length > 0) throw new Error('Expected a new network namespace.')
  execFileSync('ip', ['link', 'set', 'lo', 'up'])
  const processes = new ProcessManager()
  for (const name of members) {
    const flags = {
      ...buildMemberFlags(processes, name, members),
      'listen-client-urls': clientUrl(name),
      'advertise-client-urls': clientUrl(name),
      'listen-peer-urls': peerUrl(name),
      // The default since etcd 3.5.
      'pre-vote': true,
    }
    processes.start(name, flags, 'etcd')
  }
  return processes
}

async function findLeader(): Promise<string> {
  for (const member of MEMBERS) {
    const metrics = await new ApiClient(clientUrl(member)).requestOrThrow<string>('GET', '/metrics')
    if (/^etcd_server_is_leader 1$/m.test(metrics)) return member
  }
  throw new Error('etcd has no leader.')
}

/** Drops on INPUT, because a drop on OUTPUT is reported to the sender, whose connection then doesn't time out as it would on a network. */
function dropPackets(member: string): void {
  for (const direction of ['--source', '--destination'])
    execFileSync('iptables', ['--append', 'INPUT', direction, addressOf(member), '--jump', 'DROP'])
}

function createApiSide(api: ApiClient): ApiSide {
  async function readWatch(path: string, onChange?: (change: WatchedChange) => void): Promise<void> {
    for await (const change of api.streamLines<WatchedChange>(path, new AbortController().signal))
      onChange?.(change)
  }
  return {
    now,
    advanceTo: (time) => sleep(Math.max(0, time - now()) * 1_000),
    send(path, body, onResponse) {
      void api.request(body === undefined ? 'GET' : 'POST', path, { body }).then(onResponse, (error) =>
        onResponse({
          status: 0,
          body: error.code === 'ECONNREFUSED' ? 'connection refused' : error.message,
        }),
      )
    },
    watch: (path, onEnd, onChange) => void readWatch(path, onChange).then(onEnd, onEnd),
  }
}

export async function startRealSide(): Promise<EtcdSide> {
  const processes = startMembers(MEMBERS)
  const options = {
    hasControllers: true,
    controllers: 'serviceaccount-controller',
    hasLeaderElection: true,
    etcdServers: MEMBERS.map(clientUrl).join(),
  }
  const { api, waitForPath } = await startRealControlPlane(options, processes)
  for (const name of LEASE_HOLDERS)
    await waitForPath(`/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}`)
  return {
    ...createApiSide(api),
    findLeader,
    onExit: (component, listener) => processes.get(component).once('exit', listener),
    inject(fault, target) {
      processes.get(target).kill(SIGNALS[fault])
      if (fault === 'power-loss') dropPackets(target)
    },
    restart: (target) => processes.restart(target),
  }
}

export async function startRealRestoreSide(): Promise<RestoreSide> {
  const member = 'etcd-1'
  const processes = startMembers([member])
  const options = { hasControllers: false, etcdServers: clientUrl(member) }
  const { api, waitForPath } = await startRealControlPlane(options, processes)
  const snapshot = processes.path('snapshot.db')
  return {
    ...createApiSide(api),
    async saveSnapshot() {
      execFileSync('etcdctl', ['--endpoints', clientUrl(member), 'snapshot', 'save', snapshot])
    },
    async restoreSnapshot({ restartsApiserver }) {
      const names = restartsApiserver ? [APISERVER, member] : [member]
      for (const name of names)
        if (processes.get(name).kill('SIGKILL')) await once(processes.get(name), 'exit')
      rmSync(processes.path(member), { recursive: true })
      const flags = Object.entries(buildMemberFlags(processes, member, [member])).map(
        ([flag, value]) => `--${flag}=${value}`,
      )
      // etcd 3.5 moved this command to etcdutl.
      execFileSync(findProgram('etcdutl') ?? 'etcdctl', ['snapshot', 'restore', snapshot, ...flags])
      for (const name of names) processes.restart(name)
      await waitForPath('/readyz')
    },
  }
}
