// The scripted failures (workflows) of one of three workers, and the workloads that run during each of them.
import type { Partition } from '../sides.ts'
import type { Step } from '../workflows/workflow.ts'

export const WORKERS = 3
export const FAILING_NODE = 'node-2'
/** Shorter than the default of 300 s, which `nodes/lost-node.yaml` covers, so that a run takes two minutes. */
const TOLERATION_SECONDS = 20

/** The state of containerd. While it lasts, the container of the Pod `cache` is killed. */
type RuntimeFault = 'stopped' | 'frozen'

export interface FailureWorkflow {
  readonly name: string
  readonly fault: 'power' | Partition | 'kubelet' | 'cordon' | RuntimeFault
  /** How long the fault lasts. By default, it lasts until an evicted Pod has been replaced. */
  readonly seconds?: number
}

export const FAILURE_WORKFLOWS: readonly FailureWorkflow[] = [
  { name: 'power-loss', fault: 'power' },
  { name: 'reboot', fault: 'power', seconds: 5 },
  { name: 'partition', fault: 'cable' },
  { name: 'partition-from-control-plane', fault: 'firewall' },
  { name: 'kubelet-stopped', fault: 'kubelet' },
  { name: 'cordon', fault: 'cordon', seconds: 15 },
  // Long enough for two status updates that each wait two minutes for the runtime.
  { name: 'runtime-frozen', fault: 'frozen', seconds: 280 },
  // Longer than the three minutes after which the PLEG is unhealthy.
  { name: 'runtime-stopped', fault: 'stopped', seconds: 210 },
]

const container = { sh: "echo started; trap 'exit 0' TERM; sleep 9999 & wait" }
const nodeSelector = { 'kubernetes.io/hostname': FAILING_NODE }
const tolerations = ['unreachable', 'not-ready'].map((name) => ({
  key: `node.kubernetes.io/${name}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: TOLERATION_SECONDS,
}))
const preference = {
  matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [FAILING_NODE] }],
}
const affinity = {
  nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] },
}

/** All three Pods start on the failing node. `web` and `db` are evicted, while `cache` outlasts the failure. */
export const WORKLOADS: readonly Step[] = [
  { create: 'deployments/web', pod: { affinity, tolerations }, container },
  { create: 'statefulsets/db', pod: { nodeSelector, tolerations }, container },
  { create: 'pods/cache', pod: { nodeSelector }, container },
  { create: 'services/cache' },
]

/** These kubectl commands run at the end of a failure that has led to evictions. */
export const COMMANDS = ['logs cache', 'logs -f cache', 'exec cache -- true', 'get endpoints cache'] as const
