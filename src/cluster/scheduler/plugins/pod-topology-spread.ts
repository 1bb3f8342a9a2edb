// Spreads Pods evenly over zones, nodes or the values of another label. It follows the constraints in their specs, and otherwise
// prefers to separate the Pods of one workload. Models plugins/podtopologyspread. shared/spread-constraints.ts has the rules.
import type { Plugin } from '../framework/plugin.ts'
import type { ScoreState, SpreadState } from './shared/spread-constraints.ts'
import * as spreading from './shared/spread-constraints.ts'

export const podTopologySpread: Plugin<SpreadState, ScoreState> = {
  name: 'PodTopologySpread',
  preFilter: (pod, snapshot) => spreading.preFilter(pod, snapshot),
  recount: (pod, state, other, { node }, sign) => spreading.recount(pod, state, other, node, sign),
  filter: (_pod, node, state) => spreading.filter(node, state),
  preScore: (pod, snapshot, nodes) => spreading.preScore(pod, snapshot, nodes),
  score: (pod, node, state) => spreading.score(pod, node, state),
  normalizeScores: (scores) => spreading.normalizeScores(scores),
  queueingHint: (pod, event) => spreading.queueingHint(pod, event),
}
