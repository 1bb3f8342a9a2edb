// Models the ports that a machine's services listen on, so that `curl` can connect to them and `ss` and
// `netstat` can list them.

import type { MachineSnapshot, SystemdUnit } from '../../cluster/node/machine/machine-calls.ts'
import { baseName } from '../../linux/files/files.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import type { Task } from '../../simulator/task.ts'
import { getInstalledVersion } from '../kubectl/commands/discovery.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../shared/machine-client.ts'
import { listCustomUnits } from './custom-units.ts'

/** Ignores the sign of each entry in `ports`, because a negative entry marks a loopback-only port. */
const listensOn = ({ ports }: SystemdUnit, port: number): boolean =>
  ports.some((unitPort) => Math.abs(unitPort) === port)

/** Returns the response of a service on this machine, or null if the request isn't handled here. */
export function handleLocalRequest(
  { address, units }: MachineSnapshot,
  request: NetworkRequest,
): NetworkResponse | null {
  const { host, port, protocol, path = '/' } = request
  const unit = units.find((candidate) => listensOn(candidate, port))
  if (unit === undefined || !['localhost', '127.0.0.1', address].includes(host)) return null
  // The node's network stack handles requests to these two services, as it does for remote clients.
  if (unit.name === 'kubelet' || unit.name === 'kube-proxy') return null
  if (unit.state !== 'running') return { kind: 'refused', address: host }
  if (protocol !== 'http') return { kind: 'answered', status: 0, headers: {}, body: '', address: host }
  const isHealthCheck = /^\/(?:healthz|livez|readyz)\/?(?:\?|$)/.test(path)
  const [status, body] = isHealthCheck ? [200, 'ok'] : [401, 'Unauthorized\n']
  return { kind: 'answered', status, headers: {}, body, address: host }
}

interface ListeningSocket {
  readonly name: string
  readonly pid: number
  readonly port: number
  readonly isLoopback: boolean
}

/**
 * Lists the listening sockets of running systemd units and of containerized control plane components. A
 * negative entry in `ports` means loopback only.
 */
function* listTcpSockets(): Task<readonly ListeningSocket[]> {
  const { units, processes } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const components = processes.map(({ command: [path = ''], pid, ports = [] }) => ({
    name: baseName(path),
    pid,
    ports,
  }))
  const customUnits = (yield* listCustomUnits(units)).map((unit) => ({
    ...unit,
    name: baseName(unit.command[0] ?? ''),
  }))
  const runningUnits = [...units, ...customUnits].filter(({ state }) => state === 'running')
  return [...runningUnits, ...components].flatMap(({ name, pid, ports }) =>
    [...new Set(ports)].map((port) => ({ name, pid, port: Math.abs(port), isLoopback: port < 0 })),
  )
}

/** Returns the address of the kernel's VXLAN socket, if the machine uses VXLAN. */
function* listUdpSockets(): Task<readonly string[]> {
  const { tables } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Network' })
  return tables?.machine.podNetwork === 'vxlan' ? ['0.0.0.0:8472'] : []
}

const ss: LongProgram = function* ({ args, streams }) {
  const options = parseOptions(args, 'tulnpa4', {
    tcp: 't',
    udp: 'u',
    listening: 'l',
    numeric: 'n',
    processes: 'p',
  })
  const showsBothProtocols = options.has('t') === options.has('u')
  const protocol = showsBothProtocols ? 'tcp   ' : ''
  const tcpRows = (yield* listTcpSockets()).map(({ name, pid, port, isLoopback }) => {
    const localAddress = `${isLoopback ? '127.0.0.1' : '*'}:${port}`.padStart(21)
    const processInfo = options.has('p') ? ` users:(("${name}",pid=${pid},fd=3))` : ''
    return `${protocol}LISTEN 0      4096  ${localAddress} ${(isLoopback ? '0.0.0.0:*' : '*:*').padStart(17)}${processInfo} \n`
  })
  const header = `${showsBothProtocols ? 'Netid ' : ''}State  Recv-Q Send-Q    Local Address:Port Peer Address:Port Process\n`
  const udpRows = (yield* listUdpSockets()).map(
    (localAddress) =>
      `${showsBothProtocols ? 'udp   ' : ''}UNCONN 0      0     ${localAddress.padStart(21)} ${'0.0.0.0:*'.padStart(17)} \n`,
  )
  const singleProtocolRows = options.has('u') ? udpRows : tcpRows
  const visibleRows = showsBothProtocols ? [...udpRows, ...tcpRows] : singleProtocolRows
  yield* streams.stdout.write(header + visibleRows.join(''))
  return 0
}

const netstat: LongProgram = function* ({ args, streams }) {
  const tcpRows = (yield* listTcpSockets()).map(({ name, pid, port, isLoopback }) => {
    const [protocol, localAddress, peer] = isLoopback
      ? ['tcp ', '127.0.0.1', '0.0.0.0:*']
      : ['tcp6', '::', ':::*']
    const localEndpoint = `${localAddress}:${port}`.padEnd(23)
    return `${protocol}       0      0 ${localEndpoint} ${peer.padEnd(23)} LISTEN      ${pid}/${name}\n`
  })
  const header = `Active Internet connections (only servers)\nProto Recv-Q Send-Q ${'Local Address'.padEnd(23)} ${'Foreign Address'.padEnd(23)} State       PID/Program name\n`
  const udpRows = (yield* listUdpSockets()).map(
    (localAddress) => `udp        0      0 ${localAddress.padEnd(23)} ${'0.0.0.0:*'.padEnd(35)} -\n`,
  )
  const [hasTcp, hasUdp] = [/^-\w*t|^--tcp/, /^-\w*u|^--udp/].map((flag) =>
    args.some((arg) => flag.test(arg)),
  )
  const showsBothProtocols = hasTcp === hasUdp
  const singleProtocolRows = hasUdp ? udpRows : tcpRows
  const visibleRows = showsBothProtocols ? [...tcpRows, ...udpRows] : singleProtocolRows
  yield* streams.stdout.write(header + visibleRows.join(''))
  return 0
}

/** Lists listening sockets, as in `lsof -i :6443`. Other uses of `lsof` are not supported. */
const lsof: LongProgram = function* ({ args, streams }) {
  const port = /:(\d+)$/.exec(args.find((arg) => arg.includes(':')) ?? '')?.[1]
  const sockets = (yield* listTcpSockets()).filter(
    (socket) => port === undefined || String(socket.port) === port,
  )
  if (sockets.length === 0) return 1
  if (args.includes('-t')) {
    yield* streams.stdout.write(sockets.map(({ pid }) => `${pid}\n`).join(''))
    return 0
  }
  const rows = sockets.map(
    ({ name, pid, port: localPort, isLoopback }) =>
      `${name.slice(0, 9).padEnd(9)} ${String(pid).padStart(5)} root    3u  IPv${isLoopback ? 4 : 6}  25001      0t0  TCP ${isLoopback ? 'localhost' : '*'}:${localPort} (LISTEN)\n`,
  )
  yield* streams.stdout.write(`COMMAND     PID USER   FD   TYPE DEVICE SIZE/OFF NODE NAME\n${rows.join('')}`)
  return 0
}

/** The output of `containerd config default`, abridged to include the lines that setup guides modify. */
const CONTAINERD_CONFIG = `version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
temp = ''
disabled_plugins = []
required_plugins = []
oom_score = 0
imports = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.images']
    snapshotter = 'overlayfs'

    [plugins.'io.containerd.cri.v1.images'.pinned_images]
      sandbox = 'registry.k8s.io/pause:3.10.1'

    [plugins.'io.containerd.cri.v1.images'.registry]
      config_path = ''

  [plugins.'io.containerd.cri.v1.runtime']
    enable_selinux = false

    [plugins.'io.containerd.cri.v1.runtime'.containerd]
      default_runtime_name = 'runc'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes]
        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
          runtime_type = 'io.containerd.runc.v2'

          [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
            BinaryName = ''
            SystemdCgroup = false

    [plugins.'io.containerd.cri.v1.runtime'.cni]
      bin_dirs = ['/opt/cni/bin']
      conf_dir = '/etc/cni/net.d'
`

/**
 * The `kubelet` and `containerd` commands. Because systemd runs the daemons, only `--version` and
 * `containerd config` are supported.
 */
const daemonCli: LongProgram = function* ({ name, args, streams }) {
  if (name === 'containerd' && args[0] === 'config') {
    yield* streams.stdout.write(CONTAINERD_CONFIG)
    return 0
  }
  const { units } = yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'GetSnapshot' })
  const unit = units.find((candidate) => candidate.name === name)
  if (unit === undefined || !args.some((arg) => arg === '--version' || arg === '-v')) {
    yield* streams.stderr.write(`${name}: systemd looks after it: see "systemctl status ${name}"\n`)
    return 1
  }
  const version = name === 'kubelet' ? yield* getInstalledVersion('kubelet') : unit.version
  yield* streams.stdout.write(
    name === 'kubelet' ? `Kubernetes ${version}\n` : `${name} github.com/${name}/${name}/v2 v${version}\n`,
  )
  return 0
}

export const SERVER_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  lsof,
  ss,
  netstat,
  kubelet: daemonCli,
  containerd: daemonCli,
}
