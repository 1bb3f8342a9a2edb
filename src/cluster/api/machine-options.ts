// The machines of a cluster, in the format used by scenario files, share links, the command line and the test
// kit.

export interface MachineOptions {
  /**
   * The number of zones (`zone-a`, `zone-b` and so on), to which nodes are assigned round-robin. Defaults to
   * 1 with the `cloud` profile, and to none otherwise.
   */
  readonly zones?: number | undefined
  /**
   * The CPU capacity of each node, as a quantity such as `4` or `1500m`. Defaults to 4 with the `cloud`
   * profile, and to 2 otherwise.
   */
  readonly nodeCpu?: string | number | undefined
  /**
   * The memory of each node, as a quantity. Defaults to `16Gi` with the `cloud` profile, and to `4Gi`
   * otherwise.
   */
  readonly nodeMemory?: string | undefined
  /**
   * `cloud` models a managed cluster with zonal network disks, in which stubs (generic simulated servers)
   * stand in for images.
   */
  readonly profile?: 'cloud' | undefined
  /** The time that a stub takes to start listening. Defaults to 10. */
  readonly startSeconds?: number | undefined
}
