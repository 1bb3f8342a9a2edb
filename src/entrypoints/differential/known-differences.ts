// The known differences from a real cluster, with their reasons. The differential test doesn't report them
// individually, but they can still count against its minimum agreement ratios. A workflow is a scripted test
// case that runs on both clusters.

export interface KnownDifference {
  /** Matches the test's description of the difference. */
  readonly pattern: RegExp
  /**
   * The cause of the difference.
   * - `version`: the test runs Kubernetes 1.34, but we model 1.35.
   * - `chosen`: a deliberate deviation or omission.
   * - `chance`: either outcome can occur in both the real and the simulated cluster.
   */
  readonly cause: 'version' | 'chosen' | 'chance'
  readonly reason: string
}

export const KNOWN_MANIFEST_DIFFERENCES: readonly KnownDifference[] = [
  {
    pattern: /^\w+ Event\S+ regarding\.apiVersion outdented/,
    cause: 'chosen',
    reason: 'A body for events.k8s.io is read in that version, even if its apiVersion says v1.',
  },
  {
    pattern: /^\w+ CSI\S+ \S+(nodeAllocatableUpdatePeriodSeconds|\.allocatable)/,
    cause: 'version',
    reason:
      'The number of volumes that a node takes may change from 1.35 on. 1.34 drops the period, and refuses a change.',
  },
  {
    pattern: /^update \S+ metadata\.generateName /,
    cause: 'chosen',
    reason: 'An update leaves generateName unchecked here: it has no effect once the object has its name.',
  },
  {
    pattern: /^\w+ Database\S+ spec\.since (list|large)/,
    cause: 'chosen',
    reason:
      'Upstream takes a list, or a time with too many digits, for the format date-time. We refuse both.',
  },
  {
    pattern: /^\w+ HorizontalPodAutoscaler\S+ \S+\.policies empty/,
    cause: 'chosen',
    reason:
      'Upstream refuses an empty list of scaling policies, and defaults an absent one. Decoding makes them the same here.',
  },
]

// ── with controllers ────────────────────────────────────────────────────────────────────────────────────────────────

export const KNOWN_WORKFLOW_DIFFERENCES: readonly KnownDifference[] = []

export const KNOWN_WRITE_DIFFERENCES: readonly KnownDifference[] = [
  {
    pattern: /real: endpoint-controller exists$/,
    cause: 'chosen',
    reason:
      'Our apiserver derives the deprecated Endpoints from the EndpointSlices when a client asks for them.',
  },
]

export const KNOWN_PROXY_DIFFERENCES: readonly KnownDifference[] = [
  {
    pattern: /^only real: .* KUBE-NODEPORTS -d 127\.0\.0\.0\/8 .* -m nfacct /,
    cause: 'chosen',
    reason:
      'If the kernel has nfacct, kube-proxy counts the packets to a NodePort on the loopback. We have no counters.',
  },
  {
    pattern:
      /^only real: .* KUBE-FW-|^only ours: .* KUBE-SERVICES .*"default\/range\S+ loadbalancer IP".* -j KUBE-EXT-/,
    cause: 'chosen',
    reason: 'Our kube-proxy leaves out loadBalancerSourceRanges, so a load balancer has no firewall chain.',
  },
]

// ── on real nodes ───────────────────────────────────────────────────────────────────────────────────────────────────

// One difference is not covered by any workflow: 1.34 attempts a restart every 10 to 15 s, whereas 1.35 waits
// for the backoff to expire (kubernetes#133066). We restart like 1.35, but `CrashLoopBackOff` replaces
// `Error` after 10 to 15 s as in 1.34, because we have not measured that in 1.35.

/**
 * Rewrites 1.34 messages to their 1.35 form before comparison. The 1.35 messages come from users'
 * `kubectl describe` output.
 */
export const MESSAGE_VERSION_REWRITES: readonly (readonly [RegExp, string])[] = [
  [/Created container: [\w-]+$/, 'Container created'],
  [/Started container [\w-]+$/, 'Container started'],
  [/already present on machine$/, '$& and can be accessed by the pod'],
]

/**
 * Each pattern is matched against the workflow name, the compared aspect (such as `rows` or `events`) and the
 * differing line, joined by spaces.
 */
export const KNOWN_NODE_DIFFERENCES: readonly KnownDifference[] = [
  {
    pattern: /^kubelet-restarts-with-probes rows only real/,
    cause: 'version',
    reason: 'From 1.35 on, a restarted kubelet keeps its Pods ready (KEP-4781).',
  },
  {
    pattern: /^resized-\S+ events .* Resize(Started|Completed): /,
    cause: 'version',
    reason: '1.35 also says when a resize starts, and names the generation (kubernetes#134825).',
  },
  {
    pattern: /^thirteen-steps answers .*(serviceaccounts\/token|kubelet: patch pods\/status$)/,
    cause: 'chosen',
    reason:
      'A real kubelet asks the apiserver for the Pod’s token. Ours makes it up, and the lesson’s step 12 says so.',
  },
  {
    pattern: /^thirteen-steps times /,
    cause: 'chosen',
    reason:
      'The real nodes pull a small image from the same computer. Ours take the time that nginx needs from Docker Hub.',
  },
  {
    pattern: /^ready-after-three-successes times /,
    cause: 'chosen',
    reason: 'A real kubelet asks a new container for its readiness twice within a second. Ours asks once.',
  },
  {
    pattern: / counts .* DeadlineExceeded: /,
    cause: 'chosen',
    reason: 'A real kubelet repeats this Event with each status that it computes. Ours records it once.',
  },
  {
    pattern: /^post-start-fails times .*CrashLoopBackOff/,
    cause: 'chosen',
    reason:
      'A real worker syncs once for a container’s start and once for its end, so this back-off shows after a second. Ours syncs once for both.',
  },
  {
    pattern: /^(delete-slow|resized-by-restart|job-limit-counts-restarts) times /,
    cause: 'chosen',
    reason: 'The real node needs up to three seconds more to stop a container that has only just started.',
  },
  {
    pattern: /^sidecar-starts-second-time rows only real: web 0\/2 PodInitializing/,
    cause: 'chosen',
    reason: 'A real kubelet reports "started" a moment before "ready". Ours reports both at once.',
  },
  {
    pattern: /^delete-while-volume-missing events .* not registered$/,
    cause: 'chosen',
    reason:
      'A real kubelet tries the mount once more after it has forgotten the deleted Pod’s Secrets. Ours stops at once.',
  },
  {
    pattern: /^job-limit-counts-restarts status .*lastState/,
    cause: 'chosen',
    reason:
      'Whether a final status keeps its last state is a race with the removal of the older container. Ours never keeps it.',
  },
]

export const KNOWN_NODE_FAILURE_DIFFERENCES: readonly KnownDifference[] = [
  {
    pattern: /^(power-loss|reboot), recovery: Ready condition: .*; ours \w+ → False → True$/,
    cause: 'chosen',
    reason:
      'A real kubelet reports Ready=False if its first status precedes its first runtime check, which it didn’t in the recorded runs. After a boot, ours always does.',
  },
  {
    pattern:
      /^reboot, recovery: Events of the Node: real (.*), (kubelet Rebooted.*); ours \1, kubelet NodeReady, \2$/,
    cause: 'chosen',
    reason: 'This Event follows Ready=False.',
  },
  {
    pattern: /^power-loss, duration of kubectl logs cache: .*; ours 3$/,
    cause: 'chosen',
    reason:
      'A real first attempt also waits for the node’s stale ARP entry to be invalidated. We have no ARP cache.',
  },
  {
    pattern: /^runtime-stopped, from the fault to NotReady: .*; ours 3\d(\.\d)?$/,
    cause: 'chance',
    reason: 'The first status update after the threshold of 30 s can be up to 10 s away.',
  },
  {
    pattern: /^runtime-\w+, from the repair to Ready: .*; ours [0-5](\.\d)?$/,
    cause: 'chosen',
    reason:
      'A real kubelet waits for its next status update, up to 10 s. Ours reports as soon as it has reconnected.',
  },
]

// ── with etcd failures ──────────────────────────────────────────────────────────────────────────────────────────────

/** Here `version` means that the recorded etcd 3.4 differs from 3.6, which we model. Such observations aren't counted. */
export const KNOWN_ETCD_DIFFERENCES: readonly KnownDifference[] = [
  {
    pattern: /^quorum-lost, (write error|slowest failed write|last failed write):/,
    cause: 'version',
    reason:
      'Without a leader, etcd 3.4 fails a write after 7 s. Newer servers return a status code on which the client retries until the apiserver’s timeout of 34 s.',
  },
  {
    pattern: /write error: real (.*), possibly due to previous leader failure; ours \1$/,
    cause: 'chosen',
    reason: 'A real member adds this hint if it won the election while the write was waiting. Ours omits it.',
  },
  {
    pattern: /^(quorum-lost|all-members-down), GET error: real (0 socket hang up|504 [\s\S]*); ours 504 /,
    cause: 'chosen',
    reason:
      'After 60 s, the real apiserver either aborts the response or sends a 504, depending on a race. Ours always sends a 504, with the message that kubectl prints for it.',
  },
  {
    pattern: /^\w+-power-loss, (scheduler|controller manager) exits: real never; ours 1\d(\.\d)?$/,
    cause: 'chance',
    reason:
      'A Lease is lost only if round robin sends two requests of one renewal to the dead member. That happens in some real runs and with some seeds, but not in the recorded runs.',
  },
]
