// Bugs that can be planted (deliberately injected) to test the fuzzer. They affect volume attachment,
// StatefulSets, DaemonSets, Jobs, CronJobs, autoscaling, preemption, disruption budgets, certificates, role
// aggregation and leader election.
import type { PlantedBug } from './planted-bug.ts'

const controllers = 'src/cluster/controllers'

export const kindBugs: readonly PlantedBug[] = [
  {
    name: 'disk-is-shared',
    description: 'A ReadWriteOnce disk is attached to every node where a Pod uses it.',
    changes: [
      {
        file: 'src/cluster/api/volumes/disks.ts',
        find: "mode.endsWith('Many')",
        replace: "mode.startsWith('ReadWrite')",
      },
    ],
    checks: ['disks-attached-once'],
    profile: 'disks',
    seeds: 10,
  },
  {
    name: 'stateful-set-keeps-surplus',
    description: 'A StatefulSet that is scaled down keeps its surplus Pods.',
    changes: [
      {
        file: `${controllers}/stateful-set/plan.ts`,
        find: '    else condemned.push({ ordinal, pod })\n',
        replace: '',
      },
    ],
    checks: ['sets-complete'],
    profile: 'calm',
    seeds: 40,
  },
  {
    name: 'daemon-set-looks-once',
    description: 'A DaemonSet does not replace a Pod that a node has lost.',
    changes: [
      {
        file: `${controllers}/daemon-set/plan.ts`,
        find: '    if (shouldRun && nodePods.length === 0) nodesNeedingPods.push(name)\n',
        replace: '    if (shouldRun && pods.size === 0) nodesNeedingPods.push(name)\n',
      },
    ],
    checks: ['sets-complete'],
    profile: 'calm',
    seeds: 40,
  },
  {
    name: 'job-does-too-much',
    description: 'A Job runs at full parallelism even when fewer completions remain.',
    changes: [
      {
        file: `${controllers}/job/pods.ts`,
        find: 'return Math.max(0, Math.min(parallelism, completions - succeeded))',
        replace: 'return parallelism * Math.min(1, completions - succeeded)',
      },
    ],
    checks: ['sets-complete'],
    profile: 'calm',
    seeds: 30,
  },
  {
    name: 'cron-job-ignores-forbid',
    description: 'A CronJob runs concurrent Jobs although its concurrencyPolicy is Forbid.',
    changes: [
      {
        file: `${controllers}/cron-job/sync-cron-job.ts`,
        find: "if (spec.concurrencyPolicy === 'Forbid' && (status.active ?? []).length > 0) {",
        replace: "if (spec.concurrencyPolicy === 'Forbid' && (status.active ?? []).length > 1) {",
      },
    ],
    checks: ['cron-jobs-apart'],
    profile: 'calm',
    seeds: 50,
  },
  {
    name: 'autoscaler-ignores-maximum',
    description: 'The HPA does not scale down a workload that exceeds maxReplicas.',
    changes: [
      {
        file: `${controllers}/horizontal-pod-autoscaler/sync-autoscaler.ts`,
        find: 'const replicas = currentReplicas > maxReplicas ? maxReplicas : minReplicas',
        replace: 'const replicas = currentReplicas > maxReplicas ? currentReplicas : minReplicas',
      },
    ],
    checks: ['autoscalers-within-limits'],
    profile: 'calm',
    seeds: 20,
  },
  {
    name: 'preemption-takes-anybody',
    description: 'The scheduler preempts Pods regardless of their priority.',
    changes: [
      {
        file: 'src/cluster/scheduler/plugins/default-preemption.ts',
        find: '    if (priorityOf(pod) >= priority) continue\n',
        replace: '',
      },
    ],
    checks: ['victims-matter-less'],
    profile: 'calm',
    seeds: 10,
  },
  {
    name: 'budget-misses-changes',
    description: 'The disruption controller handles added Pods but ignores updates and deletions.',
    changes: [
      {
        file: `${controllers}/disruption/index.ts`,
        find: '    for (const budget of tools.list(DISRUPTION_BUDGETS)) {\n',
        replace: "    for (const budget of type === 'add' ? tools.list(DISRUPTION_BUDGETS) : []) {\n",
      },
    ],
    checks: ['budgets-counted'],
    profile: 'calm',
    seeds: 20,
  },
  {
    name: 'certificate-without-approval',
    description: 'The signer issues certificates for unapproved CertificateSigningRequests.',
    changes: [
      {
        file: `${controllers}/certificates/signer.ts`,
        find: "  isConditionTrue(status.conditions, 'Approved') &&\n",
        replace: '',
      },
    ],
    checks: ['certificates-approved'],
    profile: 'calm',
    seeds: 20,
  },
  {
    name: 'aggregation-misses-changes',
    description: 'ClusterRole aggregation handles added roles but ignores updates and deletions.',
    changes: [
      {
        file: `${controllers}/cluster-role-aggregation.ts`,
        find: '    for (const role of tools.list(CLUSTER_ROLES))\n',
        replace: "    for (const role of _change.type === 'add' ? tools.list(CLUSTER_ROLES) : [])\n",
      },
    ],
    checks: ['roles-joined'],
    profile: 'calm',
    seeds: 10,
  },
  {
    name: 'masters-all-lead',
    description: 'A controller manager or scheduler acquires a Lease that another leader still holds.',
    changes: [
      {
        file: 'src/cluster/client/leader-election.ts',
        find: "  if (holder !== '' && holder !== snapshot.identity && !isExpired(lease, snapshot, observed))\n    return { acquired: false, lease }\n",
        replace: '',
      },
    ],
    checks: ['replicas-not-exceeded'],
    profile: 'masters',
    seeds: 5,
  },
]
