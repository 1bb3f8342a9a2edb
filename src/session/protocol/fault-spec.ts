// A fault to inject, in the form that calls, links and scenario files share.

export interface FaultSpec {
  /** A name of the catalogue: "host-down", "process-down", … */
  readonly fault: string
  /** A host, a process, a link `a~b`, a Pod `namespace/name`, or a message's `seq`, depending on the fault. */
  readonly target: string
  /** "2m", "40s"; absent: until healed by hand. */
  readonly for?: string
  readonly [parameter: string]: unknown
}
