// Favors nodes on which CPU and memory would be equally utilized. Models BalancedAllocation in
// plugins/noderesources, which also skips Pods that request neither.

import type { NodeInfo } from '../framework/node-info.ts'
import type { Plugin } from '../framework/plugin.ts'
import { MAX_NODE_SCORE } from '../framework/plugin.ts'
import type { PodInfo } from '../framework/pod-info.ts'
import { SKIP } from '../framework/status.ts'

export const nodeResourcesBalancedAllocation: Plugin = {
  name: 'NodeResourcesBalancedAllocation',
  preScore: ({ requested }) => (requested.milliCpu === 0 && requested.memory === 0 ? { status: SKIP } : {}),
  score: balancedAllocationScore,
}

/**
 * Favors nodes whose requested fractions of CPU and memory are similar: 100 × (1 − their standard deviation).
 */
function balancedAllocationScore(pod: PodInfo, node: NodeInfo): number {
  const { allocatable, requested } = node
  if (allocatable.milliCpu === 0 || allocatable.memory === 0) return MAX_NODE_SCORE
  const cpu = Math.min(1, (requested.milliCpu + pod.requested.milliCpu) / allocatable.milliCpu)
  const memory = Math.min(1, (requested.memory + pod.requested.memory) / allocatable.memory)
  const standardDeviation = Math.abs((cpu - memory) / 2)
  return Math.trunc((1 - standardDeviation) * MAX_NODE_SCORE)
}
