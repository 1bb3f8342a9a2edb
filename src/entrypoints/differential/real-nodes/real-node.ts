// A real node consisting of a kubelet, containerd and kube-proxy, booted by `node.sh`. A bridge connects the
// nodes and the control plane, and each node has routes to the other nodes' Pods. Settings are upstream's
// defaults, except where the sandbox requires otherwise.
import type { ChildProcess } from 'node:child_process'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, openSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { RealControlPlane } from '../real-control-plane.ts'
import { findProgram } from '../real-programs.ts'
import type { Partition, ProgramState } from '../sides.ts'
import { SCRIPTS_DIRECTORY } from './sandbox.ts'

export const BRIDGE = 'cluster'
export const CONTROL_PLANE_ADDRESS = '192.0.2.1'
export const REGISTRY = new URL(`http://${CONTROL_PLANE_ADDRESS}:5000`)

export const getNodeAddress = (node: number): string => `192.0.2.${10 + node}`
const getPodCidr = (node: number): string => `10.244.${node}.0/24`

/** Matches the memory of a simulated node. */
const MEMORY_KIB = 4 * 1024 * 1024
const LOG_TAIL_CHARACTERS = 2_000

/** Kubelet feature gates that exist in 1.34 and are enabled by default from 1.35. */
export const NODE_FEATURES = { ContainerRestartRules: true, EnvFiles: true }

const KUBELET_CONFIG = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  featureGates: NODE_FEATURES,
  clusterDomain: 'cluster.local',
  clusterDNS: ['10.96.0.10'],
  resolvConf: '',
  // Anonymous access is safe because the kubelet is unreachable from outside the sandbox.
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
  failCgroupV1: false,
  failSwapOn: false,
  protectKernelDefaults: true,
  oomScoreAdj: 0,
  volumePluginDir: '/var/lib/kubelet/volume-plugins',
  // The node shares the host's disk, which may be nearly full.
  imageGCHighThresholdPercent: 100,
  evictionHard: { 'memory.available': '100Mi' },
}

const KUBE_PROXY_CONFIG = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  clientConnection: { kubeconfig: 'kube-proxy.kubeconfig' },
  clusterCIDR: '10.244.0.0/16',
  oomScoreAdj: 0,
  // Disable conntrack tuning, because some of these settings would affect the whole host.
  conntrack: { maxPerCore: 0, tcpEstablishedTimeout: '0s', tcpCloseWaitTimeout: '0s' },
}

const buildContainerdConfig = (folder: string): string => `version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.10"
restrict_oom_score_adj = true
disable_apparmor = true
cni = { bin_dir = "${dirname(findProgram('host-local') ?? '')}", conf_dir = "${folder}/cni" }
registry = { config_path = "${folder}/registries" }
`

const buildCniConfig = (node: number) => ({
  cniVersion: '1.0.0',
  name: 'pods',
  plugins: [
    {
      type: 'bridge',
      bridge: 'cni0',
      isDefaultGateway: true,
      hairpinMode: true,
      ipam: { type: 'host-local', subnet: getPodCidr(node), dataDir: '/run/cni-addresses' },
    },
  ],
})

/** Runs iproute2 commands in the sandbox's network namespace. */
export const runIpCommands = (...lines: readonly string[]): unknown =>
  execFileSync('ip', ['-batch', '-'], { input: lines.join('\n') })

export class RealNode {
  readonly name: string
  private readonly number: number
  private readonly folder: string
  private process: ChildProcess | null = null

  constructor(
    folder: string,
    number: number,
    allNodeNumbers: readonly number[],
    controlPlane: RealControlPlane,
  ) {
    this.name = `node-${number}`
    this.number = number
    this.folder = join(folder, this.name)
    const others = allNodeNumbers.filter((other) => other !== number)
    const files = {
      'kubelet.state': 'running',
      'containerd.state': 'running',
      'kubelet.json': JSON.stringify(KUBELET_CONFIG),
      'kubelet.kubeconfig': controlPlane.buildKubeconfig(`system:node:${this.name}`),
      'kube-proxy.json': JSON.stringify(KUBE_PROXY_CONFIG),
      'kube-proxy.kubeconfig': controlPlane.buildKubeconfig('system:kube-proxy'),
      'containerd.toml': buildContainerdConfig(this.folder),
      'cni/pods.conflist': JSON.stringify(buildCniConfig(number)),
      'registries/docker.io/hosts.toml': `server = "${REGISTRY.origin}"\n[host]\n`,
      'registries/registry.k8s.io/hosts.toml': `server = "${REGISTRY.origin}"\n[host]\n`,
      network: [
        'link set lo up',
        `address add ${getNodeAddress(number)}/24 dev eth0`,
        // Use a fixed MAC address so that neighbors still recognize the node after a reboot.
        `link set eth0 address 02:00:00:00:00:0${number} up`,
        `route add default via ${CONTROL_PLANE_ADDRESS}`,
        ...others.map((other) => `route add ${getPodCidr(other)} via ${getNodeAddress(other)}`),
      ].join('\n'),
    }
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true })
      writeFileSync(join(this.folder, name), text)
    }
  }

  async powerOn(): Promise<void> {
    const log = openSync(join(this.folder, 'boot.log'), 'a')
    this.process = spawn('bash', [resolve(SCRIPTS_DIRECTORY, 'node.sh'), this.name], {
      cwd: this.folder,
      env: { ...process.env, ADDRESS: getNodeAddress(this.number), MEMORY_KIB: String(MEMORY_KIB) },
      stdio: ['ignore', log, log],
    })
    const { pid } = this.process
    // The veth pair can be created only after `node.sh` has entered its network namespace.
    do {
      await sleep(50)
      if (this.process.exitCode !== null) throw new Error(`${this.name} has not booted:\n${this.tailLogs()}`)
    } while (readlinkSync(`/proc/${pid}/ns/net`) === readlinkSync('/proc/self/ns/net'))
    runIpCommands(`link add ${this.name} up master ${BRIDGE} type veth peer name eth0 netns ${pid}`)
  }

  /**
   * Removes the network link first, because otherwise peers would see the killed processes close their
   * connections.
   */
  async powerOff(): Promise<void> {
    runIpCommands(`link delete ${this.name}`)
    if (this.process?.kill('SIGKILL') === true) await once(this.process, 'exit')
  }

  setNetwork(partition: Partition, isConnected: boolean): void {
    const rule = ['INPUT', '--source', getNodeAddress(this.number), '--jump', 'DROP']
    if (partition === 'firewall') execFileSync('iptables', [isConnected ? '--delete' : '--append', ...rule])
    // Without `arp off`, the detached end of the veth pair would still answer the node.
    else
      runIpCommands(`link set ${this.name} ${isConnected ? `master ${BRIDGE} arp on` : 'nomaster arp off'}`)
  }

  /** Takes effect within half a second, when `node.sh` reads the file. */
  setState(program: 'kubelet' | 'containerd', state: ProgramState): void {
    writeFileSync(join(this.folder, `${program}.state`), state)
  }

  /** Returns the tail of each component's log. */
  tailLogs(): string {
    // `a+` creates the log of a component that hasn't started, instead of throwing.
    return ['boot', 'containerd', 'kube-proxy', 'kubelet']
      .map((name) => readFileSync(join(this.folder, `${name}.log`), { encoding: 'utf8', flag: 'a+' }))
      .map((text) => text.slice(-LOG_TAIL_CHARACTERS))
      .join('\n')
  }
}
