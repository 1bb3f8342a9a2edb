// The profiles that a scenario's topology can choose: the default one, and those of the platforms that exercises are written for.
import { INSTANCE_TYPE_LABEL } from '../cluster/api/labels.ts'
import type { ClusterProfile } from '../cluster/api/profile.ts'
import { DEFAULT_PROFILE } from '../cluster/api/profile.ts'
import type { Topology } from '../cluster/world.ts'

export interface ScenarioTopology extends Topology {
  /** True for a cluster like those of practice platforms and exams. */
  readonly practice?: boolean | undefined
  /** True if the cluster identifies itself as k3s. */
  readonly k3s?: boolean | undefined
  readonly proxyMode?: ClusterProfile['proxyMode']
  readonly podNetwork?: ClusterProfile['podNetwork']
  readonly coreDns?: ClusterProfile['coreDns']
}

/** A bare kubeadm cluster on small machines. Exercises count on these details, for example on the size for preemption. */
export const PRACTICE_PROFILE: ClusterProfile = {
  ...DEFAULT_PROFILE,
  naming: 'compact',
  machineSize: { cpus: 1, gibibytes: 2 },
  networkDevice: 'enp1s0',
  hasSyslog: true,
  firstMachineAliases: ['host01'],
  scriptFolder: '/var/run/kc-internal/scenario-service',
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

/** k3s brings its own metrics-server and load balancer. */
const K3S_PROFILE: ClusterProfile = {
  ...PRACTICE_PROFILE,
  controlPlaneLabels: { [INSTANCE_TYPE_LABEL]: 'k3s' },
  needsMetricsServer: false,
  loadBalancers: 'node-address',
}

export function profileFor({
  practice,
  k3s,
  proxyMode,
  podNetwork,
  coreDns,
}: Omit<ScenarioTopology, keyof Topology>): ClusterProfile {
  const ofPlatform = k3s === true ? K3S_PROFILE : PRACTICE_PROFILE
  const profile = practice === true ? ofPlatform : DEFAULT_PROFILE
  return {
    ...profile,
    ...(proxyMode && { proxyMode }),
    ...(podNetwork && { podNetwork }),
    ...(coreDns !== undefined && { coreDns }),
  }
}
