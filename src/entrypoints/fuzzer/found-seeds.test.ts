// Regression tests for seeds that once found a bug. Each bug is described here, because a seed produces a
// different test case when the generator changes. `npm run test:full` runs all seeds, and `npm test -- --all`
// runs a sample.
import { expect, test } from 'vitest'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { findViolation } from './testing/find-violation.ts'

const regressionSeeds = [
  ['all', 4, 'the linearizability search tried every ordering of pending reads'],
  ['all', 14, 'Pods stayed not ready after their node recovered from a one-minute partition'],
  ['all', 5005, 'a kubelet that had lost its runtime stopped a Pod without querying its running containers'],
  ['all', 5071, 'a restarted kubelet created a second sandbox while the first call was still in flight'],
  ['all', 1087, 'the steady-state checks ran while a Lease was being renewed'],
  ['all', 5359, 'a leader accepted stale acknowledgments that a member sent before losing its disk'],
  ['all', 5855, 'a create was retried after its Pod had been deleted, and the new Pod reused the UID'],
  ['all', 7372, 'a rollout stalled forever, as it does in Kubernetes (kubernetes/kubernetes issue 102551)'],
  ['all', 2305, 'a ReplicaSet kept counting a relabeled terminating Pod, which blocked its Deployment'],
  ['all', 3757, 'a container ran twice because the kubelet restarted while starting it'],
  ['all', 4876, 'a ReplicaSet outlived its owner, which was replaced while the apiserver was down'],
  ['all', 7891, 'a controller that was frozen for more than a minute acted on stale state'],
  ['all', 9885, 'a bookmark overtook events delayed by a partition, so their loss went undetected'],
  ['all', 9259, 'a controller with an expired certificate backed off for 15 minutes, as in Kubernetes'],
  ['all', 30547, 'a kubelet that restarted under disk pressure rejected a Pod but left it running'],
  [
    'all',
    2343,
    'a Pod waited forever for a container whose start was interrupted by a power failure, as in Kubernetes (issue 118321)',
  ],
  ['disks', 680195, 'two Pods sharing a new claim were bound to nodes in different zones'],
  ['disks', 681054, 'a PodDisruptionBudget kept counting relabeled Pods, as it does in Kubernetes'],
  ['raft', 2043, 'a member lost its disk, including its persisted vote, while it was down'],
  ['raft', 2052, 'a deletion waited for minutes until etcd regained quorum'],
  ['raft', 11, 'a member that had lost its disk reported the latest revision twice'],
] as const

test.each(sampleRows<(typeof regressionSeeds)[number]>(regressionSeeds, 8))(
  '%s, seed %i: %s',
  { timeout: 300_000 },
  (profile, seed, _description) => {
    expect(findViolation(seed, profile)).toBeUndefined()
  },
)
