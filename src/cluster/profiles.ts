// The cluster profiles that a scenario's topology can select: the default cluster, a managed cloud cluster,
// and "practice" clusters, which imitate the online training platforms that exercises are written for.

import { canonicalizeQuantity } from './api/formats/quantity.ts'
import { INSTANCE_TYPE_LABEL } from './api/labels.ts'
import type { MachineOptions } from './api/machine-options.ts'
import type { ClusterProfile } from './api/profile.ts'
import { DEFAULT_PROFILE } from './api/profile.ts'
import type { Topology } from './build-cluster.ts'

export interface ScenarioTopology extends Topology, MachineOptions {
  /**
   * True for a practice cluster, which imitates those of online training platforms and certification exams.
   */
  readonly practice?: boolean | undefined
  /** The CPUs of the first node, the second and so on. Ignored if `nodeCpu` is set. */
  readonly nodeCpus?: readonly number[] | undefined
  /** True if the cluster identifies itself as k3s. */
  readonly k3s?: boolean | undefined
  /** True if the PersistentVolumeClaims of a practice cluster are backed by network disks. */
  readonly networkDisks?: boolean | undefined
  readonly proxyMode?: ClusterProfile['proxyMode']
  readonly podNetwork?: ClusterProfile['podNetwork']
  readonly coreDns?: ClusterProfile['coreDns']
}

/**
 * A plain kubeadm cluster on small machines. Exercises depend on these details, such as the machine size that
 * triggers preemption.
 */
export const PRACTICE_PROFILE: ClusterProfile = {
  ...DEFAULT_PROFILE,
  naming: 'compact',
  machineSize: { cpu: '1', memory: '2Gi' },
  networkDevice: 'enp1s0',
  hasSyslog: true,
  firstMachineAliases: ['host01'],
  scriptDirectory: '/var/run/kc-internal/scenario-service',
  startsLoggedIn: true,
  untaintsLoneControlPlane: true,
  hasSmallSystemRequests: true,
  servesAtMachineAddress: true,
  hasKubeconfigsOnDisk: true,
  allowsKubeadmChanges: true,
  etcdPodUsesMachine: true,
  defaultStorageClass: 'local-path',
  needsMetricsServer: true,
  loadBalancers: 'address-pools',
}

/** k3s bundles metrics-server and a load balancer. */
const K3S_PROFILE: ClusterProfile = {
  ...PRACTICE_PROFILE,
  controlPlaneLabels: { [INSTANCE_TYPE_LABEL]: 'k3s' },
  needsMetricsServer: false,
  loadBalancers: 'node-address',
}

/** The practice profile on cloud machines, with the cloud's storage driver. */
const PRACTICE_WITH_DISKS: ClusterProfile = {
  ...PRACTICE_PROFILE,
  zones: 1,
  hasNetworkDisks: true,
  defaultStorageClass: 'standard',
}

/**
 * A managed cluster. The provider runs the control plane and DNS outside of the cluster's nodes and zones.
 */
const CLOUD_PROFILE: ClusterProfile = {
  ...DEFAULT_PROFILE,
  machineSize: { cpu: '4', memory: '16Gi' },
  zones: 1,
  instanceType: 'standard',
  stubs: { startSeconds: 10 },
  hasManagedIngress: true,
  hasNetworkDisks: true,
  proxyMode: 'iptables',
  coreDns: false,
}

type ProfileOptions = Omit<ScenarioTopology, keyof Topology>

function selectBaseProfile({ profile, practice, k3s, networkDisks }: ProfileOptions): ClusterProfile {
  if (profile === 'cloud') return CLOUD_PROFILE
  if (practice !== true) return DEFAULT_PROFILE
  if (networkDisks === true) return PRACTICE_WITH_DISKS
  return k3s === true ? K3S_PROFILE : PRACTICE_PROFILE
}

export function resolveProfile(options: ProfileOptions): ClusterProfile {
  const { proxyMode, podNetwork, coreDns, zones, nodeCpu, nodeCpus, nodeMemory, startSeconds } = options
  const profile = selectBaseProfile(options)
  const { cpu, memory } = profile.machineSize
  return {
    ...profile,
    machineSize: {
      cpu: canonicalizeQuantity(String(nodeCpu ?? cpu)) ?? cpu,
      memory: canonicalizeQuantity(nodeMemory ?? memory) ?? memory,
    },
    ...(nodeCpus !== undefined && nodeCpu === undefined && { nodeCpus }),
    ...(zones !== undefined && { zones }),
    ...(profile.stubs !== undefined && startSeconds !== undefined && { stubs: { startSeconds } }),
    ...(proxyMode && { proxyMode }),
    ...(podNetwork && { podNetwork }),
    ...(coreDns !== undefined && { coreDns }),
  }
}

/**
 * Returns the topology to build the cluster from. Its fields enter the digest verbatim, so the machine
 * options that the profile already covers are omitted. For a managed cluster, `kubeadm` and `docker` are also
 * omitted, because it has no machines other than its nodes.
 */
export function toClusterTopology(topology: ScenarioTopology): Topology {
  const {
    profile,
    zones: _zones,
    nodeCpu: _cpu,
    nodeCpus: _cpus,
    nodeMemory: _memory,
    startSeconds: _start,
    ...clusterTopology
  } = topology
  const { kubeadm: _kubeadm, docker: _docker, ...managedTopology } = clusterTopology
  return profile === 'cloud' ? managedTopology : clusterTopology
}
