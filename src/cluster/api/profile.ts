// A profile describes the ways in which Kubernetes installations differ. It is chosen when the cluster is
// built and passed to each component in its config. Components must read the relevant field instead of
// inferring behavior from machine names.

import { deepFreeze } from '../../simulator/plain-data.ts'
import type { Effect, Task } from '../../simulator/task.ts'
import { perform } from '../../simulator/task.ts'
import { unitValue } from './formats/quantity.ts'
import type { NamingScheme } from './machine-names.ts'
import type { Labels } from './objects.ts'

export interface ClusterProfile {
  /** The naming scheme for machines. It determines only their names and IP addresses. */
  readonly naming: NamingScheme
  /** The CPU and memory of each machine, as resource quantities. */
  readonly machineSize: { readonly cpu: string; readonly memory: string }
  /** The CPUs of the first worker node, the second and so on. They replace `machineSize.cpu`. */
  readonly nodeCpus?: readonly number[]
  /**
   * The number of zones to spread the nodes across. If unset, nodes have no zone. Control plane nodes never
   * have one.
   */
  readonly zones?: number
  /** The value of each node's instance type label. If unset, the label is omitted. */
  readonly instanceType?: string
  /**
   * If set, every image is assumed to exist and every container runs a generic stub instead of its image's
   * program (see `images/container-stub.ts`).
   */
  readonly stubs?: { readonly startSeconds: number }
  /** True if the cloud provider's load balancer serves all Ingresses, regardless of their class. */
  readonly hasManagedIngress?: true
  /**
   * True if the default StorageClass provisions zonal disks that are attached to a node. PVCs that name a
   * nonexistent class then get such disks too.
   */
  readonly hasNetworkDisks?: true
  /** The name of each machine's network device, as `ip addr` shows it. */
  readonly networkDevice: string
  /** The kube-proxy mode. Defaults to iptables, as upstream. */
  readonly proxyMode?: 'iptables' | 'ipvs'
  /** The flannel backend. Defaults to VXLAN. */
  readonly podNetwork?: 'vxlan' | 'host-gw'
  /**
   * True if CoreDNS Pods serve DNS, or false if each node resolves queries locally. Defaults to true in a
   * kubeadm cluster.
   */
  readonly coreDns?: boolean
  /** True if machines copy their journal to `/var/log/syslog`. */
  readonly hasSyslog: boolean
  /** Aliases for the first control plane machine in its `/etc/hosts`. */
  readonly firstMachineAliases: readonly string[]
  /**
   * The directory on the first control plane machine from which a scenario's background scripts run, or null
   * if there is none.
   */
  readonly scriptDirectory: string | null
  /**
   * True if the terminal starts as root on the first control plane machine instead of on the user's computer.
   */
  readonly startsLoggedIn: boolean
  /** Additional labels for control plane nodes. */
  readonly controlPlaneLabels: Labels
  /** True if the control plane is untainted in a cluster without workers, so that it can run Pods. */
  readonly untaintsLoneControlPlane: boolean
  /**
   * True if the control plane and CoreDNS have lower resource requests than kubeadm's defaults, to leave
   * capacity on small machines.
   */
  readonly hasSmallSystemRequests: boolean
  /**
   * True if clients reach the apiserver on port 6443 of its machine's IP address. Otherwise, nothing listens
   * on that port.
   */
  readonly servesAtMachineAddress: boolean
  /**
   * True if the kubelet and admin kubeconfigs exist as files on disk. The kubelet then reads its kubeconfig
   * at startup.
   */
  readonly hasKubeconfigsOnDisk: boolean
  /** True if kubeadm may change the cluster: `init`, `join`, `reset`, `upgrade` and `certs renew`. */
  readonly allowsKubeadmChanges: boolean
  /**
   * True if `kubectl exec` and `kubectl cp` on the etcd Pod act on its host, whose directories the Pod
   * mounts.
   */
  readonly etcdPodUsesMachine: boolean
  /** The name of the default StorageClass. */
  readonly defaultStorageClass: string
  /** True if the Metrics API is unavailable until metrics-server is installed. */
  readonly needsMetricsServer: boolean
  /**
   * Where a LoadBalancer Service gets its IP address: from a cloud provider, a MetalLB pool, or the control
   * plane node.
   */
  readonly loadBalancers: 'cloud-provider' | 'address-pools' | 'node-address'
  /**
   * A regular expression for image tags that do not exist. The simulation has no tag list for most public
   * images, so it assumes that every other tag exists.
   */
  readonly missingTagPattern: string
}

/** Resembles a kind cluster with a cloud provider. */
export const DEFAULT_PROFILE: ClusterProfile = deepFreeze({
  naming: 'numbered',
  machineSize: { cpu: '2', memory: '4Gi' },
  networkDevice: 'eth0',
  hasSyslog: false,
  firstMachineAliases: [],
  scriptDirectory: null,
  startsLoggedIn: false,
  controlPlaneLabels: {},
  untaintsLoneControlPlane: false,
  hasSmallSystemRequests: false,
  servesAtMachineAddress: false,
  hasKubeconfigsOnDisk: false,
  allowsKubeadmChanges: false,
  etcdPodUsesMachine: false,
  defaultStorageClass: 'standard',
  needsMetricsServer: false,
  loadBalancers: 'cloud-provider',
  // Typical tags that users choose when they want a pull to fail.
  missingTagPattern: 'typo|exist|invalid|wrong|broken|nope|missing|fake|\\bbad|bogus|not-?found|oops|mistake',
})

export const getMachineMemoryBytes = ({ machineSize }: ClusterProfile): number =>
  unitValue(machineSize.memory)

/** The effect with which a task reads the cluster profile. The task's process resolves it from its config. */
export const GET_PROFILE_EFFECT: Effect = Object.freeze({ effect: 'cluster-profile', isConstant: true })

export const readClusterProfile = (): Task<ClusterProfile> => perform(GET_PROFILE_EFFECT)
