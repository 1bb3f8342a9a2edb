// The differences from the real control plane that we know of, each with its reason. The differential test counts them as
// differences, but doesn't fail for them.

export interface KnownDifference {
  /** Matches the text by which the test reports the difference. */
  readonly pattern: RegExp
  /** `version`: 1.34, which the test runs, differs from 1.35, which we model. `chosen`: we differ on purpose, or leave it out. */
  readonly cause: 'version' | 'chosen'
  readonly reason: string
}

export const KNOWN_IN_MANIFESTS: readonly KnownDifference[] = [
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

export const KNOWN_IN_STORIES: readonly KnownDifference[] = []

export const KNOWN_IN_WRITES: readonly KnownDifference[] = [
  {
    pattern: /real: endpoint-controller exists$/,
    cause: 'chosen',
    reason:
      'Our apiserver derives the deprecated Endpoints from the EndpointSlices when a client asks for them.',
  },
]

export const KNOWN_IN_PROXY: readonly KnownDifference[] = [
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
