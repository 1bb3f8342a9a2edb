// The kubelet's answer at /stats/summary: the resource use of its node and Pods.

interface MeasuredUsage {
  readonly cpu: { readonly usageNanoCores: number }
  /** In bytes. */
  readonly memory: { readonly workingSetBytes: number }
}

export interface StatsSummary {
  readonly node: MeasuredUsage & { readonly nodeName: string }
  readonly pods: readonly {
    readonly podRef: { readonly name: string; readonly namespace: string; readonly uid: string }
    readonly containers: readonly (MeasuredUsage & { readonly name: string })[]
  }[]
}

export interface Usage {
  /** Thousandths of a core. */
  readonly cpu: number
  /** Bytes. */
  readonly memory: number
}

export const usageIn = ({ cpu, memory }: MeasuredUsage): Usage => ({
  cpu: cpu.usageNanoCores / 1_000_000,
  memory: memory.workingSetBytes,
})
