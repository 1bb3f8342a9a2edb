// Builds the hosts and processes of a cluster from a topology, and adds nodes to a running cluster.

import type { Address } from '../simulator/address.ts'
import type { JsonObject } from '../simulator/json.ts'
import type { HostName, Message, ProcessDefinition, ProcessId } from '../simulator/process.ts'
import { hostName, processId } from '../simulator/process.ts'
import type { Simulator } from '../simulator/simulator.ts'
import type { AddNodeCommand } from './api/added-node.ts'
import { INSTANCE_TYPE_LABEL } from './api/labels.ts'
import type { Machine, NamingScheme } from './api/machine-names.ts'
import {
  DOCKER_HOST,
  getMachineAddress,
  machineName,
  PROBER_HOST,
  parseMachineName,
} from './api/machine-names.ts'
import type { ClusterProfile } from './api/profile.ts'
import { DEFAULT_PROFILE } from './api/profile.ts'
import { componentImage, DNS_IMAGE } from './api/release.ts'
import { buildZoneLabels, getNodeZone } from './api/zones.ts'
import { apiserver } from './apiserver/index.ts'
import { EXTRA_KINDS, KINDS } from './apiserver/kinds/index.ts'
import type { ServerConfig } from './apiserver/server-state.ts'
import { createDefaultControllerManager } from './controllers/index.ts'
import { DNS_ADDON, KUBEADM_ADDONS } from './controllers/kubeadm-addons/index.ts'
import { DISK_KINDS, diskControllers } from './controllers/network-disks/index.ts'
import { etcdMember } from './etcd/member.ts'
import type { ImageOverrides } from './images/index.ts'
import { getNetworkModes } from './network-modes.ts'
import type { CniConfig } from './node/cni/index.ts'
import { cni } from './node/cni/index.ts'
import { DISK_GIBIBYTES } from './node/disk.ts'
import { dockerd, dockershim } from './node/docker/index.ts'
import { kubelet } from './node/kubelet/index.ts'
import type { KubeletConfig } from './node/kubelet/kubelet-state.ts'
import { getNodeModule, systemd } from './node/lazy.ts'
import { kubeProxy } from './node/proxy/index.ts'
import { containerd } from './node/runtime/index.ts'
import type { ContainerdConfig } from './node/runtime/runtime-state.ts'
import { operator } from './operators/process.ts'
import { PROBER_POD_CIDR, prober } from './prober/process.ts'
import { scheduler } from './scheduler/index.ts'

export interface Topology {
  readonly controlPlanes: number
  readonly etcd: number
  /**
   * True for a stacked topology, in which etcd members run on the control plane hosts. Any surplus members,
   * or all members if this is false, get dedicated hosts.
   */
  readonly stacked?: boolean | undefined
  readonly nodes: number
  /**
   * True if the cluster was installed with kubeadm: the control plane hosts are nodes, and the control plane
   * components, kube-proxy and CoreDNS have Pods in kube-system. Otherwise, they all run as host services.
   */
  readonly kubeadm?: boolean | undefined
  /** True to add a standalone Docker host outside the cluster. */
  readonly docker?: boolean | undefined
  /** The machines that the external load balancer routes requests to. Defaults to all nodes. */
  readonly balancer?: readonly string[] | undefined
  /**
   * True if the garbage collector watches rarely used kinds from the start. By default, it watches such a
   * kind only after seeing an object that may own, or is owned by, an object of that kind.
   */
  readonly watchesAllKinds?: boolean | undefined
  /** Overrides the behavior of images that Vitrine does not model. */
  readonly images?: ImageOverrides | undefined
  /**
   * The `--kube-api-qps` and `--kube-api-burst` of kube-controller-manager and kube-scheduler, which
   * operators raise for large clusters. If unset, each component uses its default.
   */
  readonly apiQps?: number
}

/**
 * The rarely used API kinds (see `Topology.watchesAllKinds`). The garbage collector doesn't use discovery:
 * this module passes it all built-in kinds, and it learns custom kinds from their CRDs.
 */
const extraKinds = EXTRA_KINDS.map(({ ref }) => ref)
const controllerManager = createDefaultControllerManager(
  KINDS.all.map(({ ref }) => ref),
  extraKinds,
)

/** The process definitions, keyed by their unique process kind (such as `kubelet`). */
export const definitions: Readonly<Record<string, ProcessDefinition>> = Object.freeze(
  Object.fromEntries(
    [
      etcdMember,
      apiserver,
      controllerManager,
      scheduler,
      kubelet,
      containerd,
      cni,
      kubeProxy,
      dockerd,
      dockershim,
      systemd,
      operator,
      prober,
    ].map((definition) => [definition.kind, definition as ProcessDefinition]),
  ),
)

function buildNodeCapacity(
  name: string,
  { machineSize, nodeCpus }: ClusterProfile,
): KubeletConfig['capacity'] {
  const machine = parseMachineName(name)
  const cpus = machine?.role === 'node' ? nodeCpus?.[machine.number - 1] : undefined
  const cpu = String(cpus ?? machineSize.cpu)
  return { ...machineSize, cpu, pods: '110', 'ephemeral-storage': `${DISK_GIBIBYTES}Gi` }
}

const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane'
/** The labels and taints that `kubeadm init` applies to control plane nodes. */
const CONTROL_PLANE_REGISTRATION = {
  labels: { [CONTROL_PLANE_ROLE]: '', 'node.kubernetes.io/exclude-from-external-load-balancers': '' },
  taints: [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }],
}
/**
 * Leaves the control plane node untainted so that it can run Pods. Used in a cluster without workers if the
 * profile sets `untaintsLoneControlPlane`.
 */
const SINGLE_NODE_REGISTRATION = { labels: { [CONTROL_PLANE_ROLE]: '' }, taints: [] }

function buildWorkerRegistration(
  name: string,
  { zones, instanceType }: ClusterProfile,
): NonNullable<NodeOptions['labelsAndTaints']> {
  const labels = {
    ...(zones !== undefined && buildZoneLabels(getNodeZone(parseMachineName(name)?.number ?? 1, zones))),
    ...(instanceType !== undefined && { [INSTANCE_TYPE_LABEL]: instanceType }),
  }
  return { labels, taints: [] }
}

/** Preloaded on every node as part of the container runtime's installation. */
const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10'

/**
 * Spawns all processes. Returns the `seq` of the boot event, which is the root cause of their startup
 * activity.
 */
export function buildCluster(simulator: Simulator, topology: Topology, profile: ClusterProfile): number {
  const bootSeq = simulator.recordHostCommand({ type: 'boot', topology } as Message)
  const { naming } = profile
  const etcdMembers = generateMachineNames(naming, 'etcd', topology.etcd).map(processId)
  const controlPlaneHosts = generateMachineNames(naming, 'control-plane', topology.controlPlanes).map(
    hostName,
  )
  const stackedHosts = topology.stacked === true ? controlPlaneHosts : []
  for (const host of stackedHosts) simulator.addHost(host, 'control-plane')
  etcdMembers.forEach((member, index) => {
    const host = stackedHosts[index] ?? hostName(member)
    if (stackedHosts[index] === undefined) simulator.addHost(host, 'etcd')
    simulator.spawn(member, etcdMember.kind, host, { id: member, members: etcdMembers }, bootSeq)
  })
  controlPlaneHosts.forEach((host, index) => {
    if (stackedHosts.length === 0) simulator.addHost(host, 'control-plane')
    buildControlPlane(simulator, host, index + 1, {
      etcdMembers,
      controlPlaneHosts,
      topology,
      profile,
      bootSeq,
    })
  })
  const options: NodeOptions = {
    apiserver: getApiAddress(simulator),
    isKubeadm: topology.kubeadm === true,
    imageOverrides: topology.images,
    profile,
  }
  if (topology.docker === true) buildDockerHost(simulator, options, bootSeq)
  for (const name of generateMachineNames(naming, 'node', topology.nodes))
    buildNode(simulator, name, options, bootSeq)
  return bootSeq
}

/**
 * Adds a machine that is configured like the existing nodes, and returns its name. Its kubelet then registers
 * the Node.
 * @param usesDockershim whether to run a Kubernetes 1.23 kubelet with Docker. A real control plane would not
 * support this version skew.
 */
export function addNode(simulator: Simulator, usesDockershim = false): string {
  const names = new Set<string>(simulator.hosts().map(({ name }) => name))
  const { naming } = getClusterProfile(simulator)
  let number = 1
  while (names.has(machineName({ naming, role: 'node', number }))) number++
  const node = machineName({ naming, role: 'node', number })
  const processDefinitions = usesDockershim ? [...nodeProcesses, dockerd, dockershim] : nodeProcesses
  const processes = processDefinitions.map(({ kind }) => ({ id: `${node}/${kind}`, kind }))
  const command: AddNodeCommand = { type: 'add-node', node, processes }
  buildNode(
    simulator,
    node,
    { ...inferNodeOptions(simulator), usesDockershim },
    simulator.recordHostCommand(command),
  )
  return node
}

/**
 * Adds the prober, a client that sends test requests into the cluster, and its host, unless they already
 * exist.
 */
export function addProber(simulator: Simulator): void {
  if (simulator.hosts().some(({ name }) => name === PROBER_HOST)) return
  const { apiserver, profile } = inferNodeOptions(simulator)
  const { podNetwork = 'vxlan', proxyMode: mode = 'iptables' } = profile
  const bootSeq = simulator.recordHostCommand({ type: 'add-prober' })
  const host = hostName(PROBER_HOST)
  const start = ({ kind }: Pick<ProcessDefinition, 'kind'>, config: object): void =>
    simulator.spawn(processId(`${host}/${kind}`), kind, host, { node: host, apiserver, ...config }, bootSeq)
  simulator.addHost(host, 'prober')
  start(cni, { podNetwork, podCIDR: PROBER_POD_CIDR })
  start(containerd, { cni: `${host}/cni`, profile })
  start(kubeProxy, { mode })
  start(prober, {})
}

const generateMachineNames = (
  naming: NamingScheme,
  role: Machine['role'],
  count: number,
): readonly string[] =>
  Array.from({ length: count }, (_, index) => machineName({ naming, role, number: index + 1 }))

/** Returns kubeadm's `controlPlaneEndpoint`: the only apiserver, or the load balancer in front of several. */
export function getApiAddress(simulator: Simulator): Address {
  const slots = simulator.slots().filter(({ kind }) => kind === apiserver.kind)
  const servers = slots.map(({ id }) => id)
  const [firstServer] = slots
  if (firstServer === undefined || slots.length > 1) return { name: 'cluster-endpoint', servers }
  // kubeadm writes the machine's IP address into all configuration files.
  return getClusterProfile(simulator).servesAtMachineAddress
    ? { name: getMachineAddress(firstServer.host), servers }
    : firstServer.id
}

/** The profile with which the cluster was built. */
function getClusterProfile(simulator: Simulator): ClusterProfile {
  const config = simulator.slots().find(({ kind }) => kind === apiserver.kind)?.config as
    | ServerConfig
    | undefined
  return config?.profile ?? DEFAULT_PROFILE
}

interface ControlPlaneOptions {
  readonly etcdMembers: readonly ProcessId[]
  readonly controlPlaneHosts: readonly HostName[]
  readonly topology: Topology
  readonly profile: ClusterProfile
  readonly bootSeq: number
}

/**
 * Builds one control plane host. As with kubeadm, its controller manager and scheduler connect to the local
 * apiserver.
 */
function buildControlPlane(
  simulator: Simulator,
  host: HostName,
  hostNumber: number,
  options: ControlPlaneOptions,
): void {
  const { etcdMembers, controlPlaneHosts, topology, profile, bootSeq } = options
  const { apiQps } = topology
  const server = processId(`kube-apiserver-${hostNumber}`)
  // kubeadm points a stacked apiserver only at the member on its own machine.
  const localMembers = etcdMembers.filter((member) => simulator.slotOf(member).host === host)
  const hasEtcd = localMembers.length > 0
  simulator.spawn(
    server,
    apiserver.kind,
    host,
    { etcd: hasEtcd ? localMembers : etcdMembers, hasPeers: controlPlaneHosts.length > 1, profile },
    bootSeq,
  )
  const limits = apiQps === undefined ? {} : { qps: apiQps, burst: apiQps }
  const address = topology.controlPlanes === 1 ? getApiAddress(simulator) : server
  const clientConfig = { apiserver: address, ...limits }
  const diskConfig = profile.hasNetworkDisks === true ? { hasNetworkDisks: true } : null
  const watchedKinds = topology.watchesAllKinds === true ? extraKinds : diskConfig && DISK_KINDS
  const dnsAddon = profile.coreDns === true ? DNS_ADDON : null
  const addons = topology.kubeadm === true ? KUBEADM_ADDONS : dnsAddon
  const optionalControllers = [
    ...(addons === null ? [] : [addons]),
    ...(diskConfig === null ? [] : diskControllers.map(({ name }) => name)),
  ]
  const managerConfig = {
    ...clientConfig,
    ...(watchedKinds && { extraWatchedKinds: watchedKinds }),
    profile,
    ...(optionalControllers.length > 0 && { controllers: ['*', ...optionalControllers] }),
  }
  simulator.spawn(
    processId(`kube-controller-manager-${hostNumber}`),
    controllerManager.kind,
    host,
    managerConfig,
    bootSeq,
  )
  simulator.spawn(
    processId(`kube-scheduler-${hostNumber}`),
    scheduler.kind,
    host,
    { ...clientConfig, ...diskConfig },
    bootSeq,
  )
  if (topology.kubeadm !== true) return
  const manifests = getNodeModule(simulator).buildControlPlaneManifests({
    host,
    externalEtcd: hasEtcd ? [] : etcdMembers,
    isSmall: profile.hasSmallSystemRequests,
  })
  const defaults =
    profile.untaintsLoneControlPlane && topology.nodes === 0
      ? SINGLE_NODE_REGISTRATION
      : CONTROL_PLANE_REGISTRATION
  const labelsAndTaints = { ...defaults, labels: { ...defaults.labels, ...profile.controlPlaneLabels } }
  buildNode(
    simulator,
    host,
    {
      apiserver: address,
      isKubeadm: true,
      manifests,
      labelsAndTaints,
      imageOverrides: topology.images,
      profile,
    },
    bootSeq,
  )
}

/** The processes of every node, in the order in which they start. */
const nodeProcesses: readonly Pick<ProcessDefinition, 'kind'>[] = [cni, containerd, kubelet, kubeProxy]

/** Derives the options for a joining node from the existing nodes. */
function inferNodeOptions(simulator: Simulator): NodeOptions {
  const cniConfig = simulator.slots().find(({ kind }) => kind === cni.kind)?.config as CniConfig | undefined
  const containerdSlot = simulator.slots().find(({ id }) => String(id) === `${cniConfig?.node}/containerd`)
  const { imageOverrides, images } = (containerdSlot?.config ?? {}) as Partial<ContainerdConfig>
  const { podNetwork, proxyMode } = getNetworkModes(simulator)
  return {
    apiserver: getApiAddress(simulator),
    isKubeadm: images?.includes(componentImage('kube-proxy')) === true,
    imageOverrides,
    profile: {
      ...getClusterProfile(simulator),
      ...(podNetwork && { podNetwork }),
      ...(proxyMode && { proxyMode }),
    },
  }
}

function buildDockerHost(
  simulator: Simulator,
  { apiserver, profile, imageOverrides }: NodeOptions,
  bootSeq: number,
): void {
  const host = hostName(DOCKER_HOST)
  const containerdId = processId(`${DOCKER_HOST}/containerd`)
  const cniId = processId(`${DOCKER_HOST}/cni`)
  simulator.addHost(host, 'docker')
  simulator.spawn(cniId, cni.kind, host, { node: DOCKER_HOST, apiserver, bridge: 'docker0' }, bootSeq)
  const imageConfig = imageOverrides === undefined ? {} : { imageOverrides }
  simulator.spawn(
    containerdId,
    containerd.kind,
    host,
    { node: DOCKER_HOST, cni: cniId, profile, ...imageConfig },
    bootSeq,
  )
  simulator.spawn(
    processId(`${DOCKER_HOST}/dockerd`),
    dockerd.kind,
    host,
    { runtime: containerdId, profile },
    bootSeq,
  )
}

type Manifests = Readonly<Record<string, JsonObject>>

interface NodeOptions {
  readonly apiserver: Address
  readonly isKubeadm: boolean
  readonly profile: ClusterProfile
  /** The control plane's static Pod manifests, if it runs on this machine. */
  readonly manifests?: Manifests
  readonly labelsAndTaints?: Pick<KubeletConfig, 'labels' | 'taints'>
  readonly usesDockershim?: boolean
  readonly imageOverrides?: ImageOverrides | undefined
}

const DOCKERSHIM_RELEASE = { kubelet: 'v1.23.17', runtime: 'docker://20.10.7' }

/**
 * Spawns dockershim and dockerd between the kubelet and containerd. Returns dockershim, which the kubelet
 * calls.
 */
function spawnDockershim(
  simulator: Simulator,
  host: HostName,
  containerdId: ProcessId,
  bootSeq: number,
): ProcessId {
  const dockerdId = processId(`${host}/dockerd`)
  const dockershimId = processId(`${host}/dockershim`)
  simulator.spawn(dockerdId, dockerd.kind, host, { runtime: containerdId, isRelay: true }, bootSeq)
  simulator.spawn(dockershimId, dockershim.kind, host, { next: dockerdId }, bootSeq)
  return dockershimId
}

/** Returns the images and files that kubeadm installs on a machine. */
function buildKubeadmAssets(
  simulator: Simulator,
  host: string,
  { apiserver: server, manifests, profile }: NodeOptions,
): Pick<ContainerdConfig, 'images' | 'files'> {
  const controlPlaneImages = Object.keys(manifests ?? {}).map(componentImage)
  const images = [PAUSE_IMAGE, DNS_IMAGE, componentImage('kube-proxy'), ...controlPlaneImages]
  const files = getNodeModule(simulator).buildInitialFiles(
    host,
    profile.hasKubeconfigsOnDisk && typeof server === 'object' ? `https://${server.name}:6443` : null,
    manifests,
  )
  return files === null ? { images } : { images, files }
}

function buildNode(simulator: Simulator, name: string, options: NodeOptions, bootSeq: number): void {
  const {
    apiserver: address,
    isKubeadm,
    manifests,
    labelsAndTaints = buildWorkerRegistration(name, options.profile),
    usesDockershim = false,
    imageOverrides,
    profile,
  } = options
  const host = hostName(name)
  const containerdId = processId(`${name}/containerd`)
  const cniId = processId(`${name}/cni`)
  if (manifests === undefined) simulator.addHost(host, 'node')
  const { coreDns = isKubeadm, podNetwork = 'vxlan' } = profile
  simulator.spawn(
    cniId,
    cni.kind,
    host,
    { node: name, apiserver: address, hasLocalDns: !coreDns, podNetwork },
    bootSeq,
  )
  simulator.spawn(
    containerdId,
    containerd.kind,
    host,
    {
      node: name,
      cni: cniId,
      apiserver: address,
      profile,
      ...(isKubeadm
        ? buildKubeadmAssets(simulator, name, options)
        : { images: coreDns ? [PAUSE_IMAGE, DNS_IMAGE] : [PAUSE_IMAGE] }),
      ...(imageOverrides === undefined ? {} : { imageOverrides }),
    },
    bootSeq,
  )
  const kubeletConfig = {
    node: name,
    apiserver: address,
    capacity: buildNodeCapacity(name, profile),
    profile,
    ...labelsAndTaints,
  }
  const runtimeConfig = usesDockershim
    ? { runtime: spawnDockershim(simulator, host, containerdId, bootSeq), release: DOCKERSHIM_RELEASE }
    : { runtime: containerdId }
  simulator.spawn(
    processId(`${name}/kubelet`),
    kubelet.kind,
    host,
    { ...kubeletConfig, ...runtimeConfig },
    bootSeq,
  )
  simulator.spawn(
    processId(`${name}/kube-proxy`),
    kubeProxy.kind,
    host,
    { node: name, apiserver: address, mode: profile.proxyMode ?? 'iptables' },
    bootSeq,
  )
}
