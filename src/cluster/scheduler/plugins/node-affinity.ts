// Enforces a Pod's nodeSelector and required node affinity, and scores nodes by its preferred terms. Models
// plugins/nodeaffinity. Omits affinity added by the scheduler's configuration.

import type { Pod } from '../../api/objects.ts'
import type { CompiledTerm, RequiredAffinity } from '../../api/selectors/node-affinity.ts'
import {
  affinityMatches,
  compileTerm,
  getRequiredNodeAffinity,
  termMatches,
} from '../../api/selectors/node-affinity.ts'
import type { Plugin } from '../framework/plugin.ts'
import { defaultNormalizeScore } from '../framework/plugin.ts'
import type { Status } from '../framework/status.ts'
import { SKIP, unresolvable } from '../framework/status.ts'

const REJECTED: Status = Object.freeze(unresolvable("node(s) didn't match Pod's node affinity/selector"))
const CONFLICT: Status = Object.freeze(unresolvable('pod affinity terms conflict'))

interface PreferredTerm {
  readonly weight: number
  readonly term: CompiledTerm
}

/**
 * Returns the node names that the required terms allow through `matchFields`, as used by DaemonSet Pods.
 * Returns null if any term doesn't restrict the name.
 */
function getRequiredNodeNames(pod: Pod): readonly string[] | null {
  const required = pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  if (required === undefined || required.nodeSelectorTerms.length === 0) return null
  // A node must match all requirements of any one term, so intersect within a term and unite across terms.
  const names: string[] = []
  for (const term of required.nodeSelectorTerms) {
    const lists = (term.matchFields ?? [])
      .filter(({ key, operator }) => key === 'metadata.name' && operator === 'In')
      .map(({ values }) => values ?? [])
    const [first, ...rest] = lists
    if (first === undefined) return null
    names.push(...first.filter((name) => rest.every((list) => list.includes(name))))
  }
  return [...new Set(names)]
}

export const nodeAffinity: Plugin<RequiredAffinity, readonly PreferredTerm[]> = {
  name: 'NodeAffinity',
  preFilter({ pod }) {
    const required = getRequiredNodeAffinity(pod.spec)
    if (required === null) return { status: SKIP }
    const nodeNames = getRequiredNodeNames(pod)
    if (nodeNames !== null && nodeNames.length === 0) return { status: CONFLICT }
    return { state: required, nodeNames }
  },
  filter: (_pod, { node }, required) => (affinityMatches(required, node) ? null : REJECTED),
  preScore({ pod }) {
    const preferred = pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []
    if (preferred.length === 0) return { status: SKIP }
    return { state: preferred.map(({ weight, preference }) => ({ weight, term: compileTerm(preference) })) }
  },
  score(_pod, { node }, preferences) {
    let sum = 0
    for (const { weight, term } of preferences) if (termMatches(term, node)) sum += weight
    return sum
  },
  normalizeScores: (scores) => defaultNormalizeScore(scores, false),
  queueingHint(pod, event) {
    if (event.resource !== 'node') return 'skip'
    const required = getRequiredNodeAffinity(pod.spec)
    if (required === null) return 'queue'
    if (!affinityMatches(required, event.node)) return 'skip'
    return event.action === 'add' || !affinityMatches(required, event.previous) ? 'queue' : 'skip'
  },
}
