// Bugs that can be planted (deliberately injected) in the controllers and the scheduler to test the fuzzer.
import type { PlantedBug } from './planted-bug.ts'

const controllers = 'src/cluster/controllers'
const scheduler = 'src/cluster/scheduler'

export const controllerBugs: readonly PlantedBug[] = [
  {
    name: 'replica-set-without-expectations',
    description: 'The ReplicaSet controller ignores pending expectations and creates duplicate Pods.',
    changes: [
      {
        file: `${controllers}/shared/expectations.ts`,
        find: 'if (expectation.adds > 0) return false',
        replace: 'if (expectation.adds > 1_000_000) return false',
      },
    ],
    checks: ['replicas-not-exceeded'],
    profile: 'raft',
    seeds: 100,
  },
  {
    name: 'replica-set-counts-terminating',
    description: 'A ReplicaSet counts terminating Pods, so it runs fewer replicas than desired.',
    changes: [
      {
        file: `${controllers}/replica-set/replica-set.ts`,
        find: '...orphans].filter(isActive)',
        replace: '...orphans].filter((pod) => isActive(pod) || pod.metadata.deletionTimestamp)',
      },
      {
        file: `${controllers}/replica-set/tally.ts`,
        find: 'const state = getState(pod)',
        replace: "const state = isReady(pod) ? 'ready' : 'not-ready'",
      },
    ],
    checks: ['replica-counts'],
    seeds: 25,
  },
  {
    name: 'deployment-ignores-max-unavailable',
    description: 'A rollout terminates old Pods before new ones are available.',
    changes: [
      {
        file: `${controllers}/deployment/strategies.ts`,
        find: 'const minAvailable = replicasOf(deployment) - maxUnavailable(deployment)',
        replace: 'const minAvailable = 0 * maxUnavailable(deployment)',
      },
    ],
    checks: ['rollout-limits'],
    seeds: 20,
  },
  {
    name: 'deployment-ignores-max-surge',
    description: 'A rollout scales up the new ReplicaSet without respecting maxSurge.',
    changes: [
      {
        file: `${controllers}/deployment/replica-counts.ts`,
        find: 'const maxTotal = desired + maxSurge(deployment)',
        replace: 'const maxTotal = 10 * (desired + maxSurge(deployment))',
      },
    ],
    checks: ['rollout-limits'],
    seeds: 40,
  },
  {
    name: 'garbage-collector-forgets',
    description: 'The garbage collector skips one dependent when its owner is deleted.',
    changes: [
      {
        file: `${controllers}/garbage-collector/garbage-collector.ts`,
        find: 'const dependents = listDependentsInHandler(graph, object, tools)',
        replace: 'const dependents = listDependentsInHandler(graph, object, tools).slice(1)',
      },
    ],
    checks: ['no-orphans'],
    seeds: 5,
  },
  {
    name: 'node-keeps-its-taints',
    description: 'A node keeps its condition taints after it recovers.',
    changes: [
      {
        file: `${controllers}/node-lifecycle/taints.ts`,
        find: '    remove: existing.filter((taint) => !desired.some((other) => isSameTaint(taint, other))),',
        replace: '    remove: [],',
      },
    ],
    checks: ['desired-state'],
    seeds: 5,
  },
  {
    name: 'endpoints-keep-terminating',
    description: 'A terminating Pod remains a ready endpoint for as long as it is serving.',
    changes: [
      {
        file: `${controllers}/endpoint-slice/endpoints.ts`,
        find: '  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating)',
        replace: '  const ready = service.spec.publishNotReadyAddresses === true || serving',
      },
    ],
    checks: ['terminating-not-ready'],
    seeds: 10,
  },
  {
    name: 'scheduler-ignores-requests',
    description: 'The scheduler ignores the CPU requests of the Pods that are already on a node.',
    changes: [
      {
        file: `${scheduler}/plugins/node-resources-fit.ts`,
        find: '    podRequest.milliCpu <= allocatable.milliCpu - requested.milliCpu &&',
        replace: '    podRequest.milliCpu <= allocatable.milliCpu &&',
      },
    ],
    checks: ['node-not-overcommitted'],
    seeds: 10,
  },
  {
    name: 'scheduler-forgets-what-it-assumed',
    description: 'The scheduler treats the resources of assumed Pods as free.',
    changes: [
      {
        file: `${scheduler}/cache/cache.ts`,
        find: '  updateNodeInfo(cache, node, info, 1)\n',
        replace: '',
      },
    ],
    checks: ['node-not-overcommitted', 'invariant'],
    seeds: 10,
  },
]
