// A real control plane with three etcd members. It adds iptables rules, so it must run in its own network namespace.
import { execFileSync } from 'node:child_process'
import { networkInterfaces } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { ApiClient } from '../api-client.ts'
import { startRealControlPlane } from '../real-control-plane.ts'
import { ProcessManager } from '../real-processes.ts'
import type { EtcdSide } from './run-workflow.ts'
import { LEASE_HOLDERS, MEMBERS } from './run-workflow.ts'

const addressOf = (member: string): string => `127.0.1.${MEMBERS.indexOf(member) + 1}`
const clientUrl = (member: string): string => `http://${addressOf(member)}:2379`
const peerUrl = (member: string): string => `http://${addressOf(member)}:2380`
const now = (): number => performance.now() / 1_000

function startMember(processes: ProcessManager, name: string): void {
  const flags = {
    name,
    'data-dir': processes.path(name),
    'listen-client-urls': clientUrl(name),
    'advertise-client-urls': clientUrl(name),
    'listen-peer-urls': peerUrl(name),
    'initial-advertise-peer-urls': peerUrl(name),
    'initial-cluster': MEMBERS.map((member) => `${member}=${peerUrl(member)}`).join(),
    // The default since etcd 3.5.
    'pre-vote': true,
  }
  processes.start(name, flags, 'etcd')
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

/** The processes are killed when this process exits. */
export async function startRealSide(): Promise<EtcdSide> {
  if (Object.keys(networkInterfaces()).length > 0) throw new Error('Expected a new network namespace.')
  execFileSync('ip', ['link', 'set', 'lo', 'up'])
  const processes = new ProcessManager()
  for (const member of MEMBERS) startMember(processes, member)
  const options = {
    hasControllers: true,
    controllers: 'serviceaccount-controller',
    hasLeaderElection: true,
    etcdServers: MEMBERS.map(clientUrl).join(),
  }
  const { api, waitForPath } = await startRealControlPlane(options, processes)
  for (const name of LEASE_HOLDERS)
    await waitForPath(`/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}`)
  async function drainWatch(path: string): Promise<void> {
    for await (const _event of api.streamLines(path, new AbortController().signal));
  }
  return {
    now,
    findLeader,
    advanceTo: (time) => sleep(Math.max(0, time - now()) * 1_000),
    send(path, body, onResponse) {
      void api.request(body === undefined ? 'GET' : 'POST', path, { body }).then(onResponse, (error) =>
        onResponse({
          status: 0,
          body: error.code === 'ECONNREFUSED' ? 'connection refused' : error.message,
        }),
      )
    },
    watch: (path, onEnd) => void drainWatch(path).then(onEnd, onEnd),
    onExit: (component, listener) => processes.get(component).once('exit', listener),
    inject(fault, target) {
      processes.get(target).kill(fault === 'kill' ? 'SIGKILL' : 'SIGSTOP')
      if (fault === 'power-loss') dropPackets(target)
    },
    restart: (target) => processes.restart(target),
  }
}
