// A Pod's compiled inter-Pod affinity and anti-affinity terms. Models framework.AffinityTerm.

import type { Affinity, Pod } from '../../api/objects.ts'
import type { Selector } from '../../api/selectors/label-selector.ts'
import { selectorFromObject, selectorMatches } from '../../api/selectors/label-selector.ts'

type PodAffinity = NonNullable<Affinity['podAffinity']>
type PodAffinityTerm = NonNullable<PodAffinity['requiredDuringSchedulingIgnoredDuringExecution']>[number]

export interface AffinityTerm {
  /** A node label. Nodes with the same value are in the same topology domain. */
  readonly topologyKey: string
  readonly selector: Selector
  readonly namespaces: readonly string[]
  /** Selects further namespaces by their labels. */
  readonly namespaceSelector: Selector | null
  /** The weight of a preferred term, or `HARD_POD_AFFINITY_WEIGHT` for a required term. */
  readonly weight: number
}

interface AffinityTerms {
  readonly required: readonly AffinityTerm[]
  readonly preferred: readonly AffinityTerm[]
}

export interface PodAffinityTerms {
  readonly affinity: AffinityTerms
  readonly antiAffinity: AffinityTerms
}

/** Upstream's default for how strongly an existing Pod's required affinity attracts a matching Pod. */
const HARD_POD_AFFINITY_WEIGHT = 1

const NO_TERMS: AffinityTerms = Object.freeze({ required: Object.freeze([]), preferred: Object.freeze([]) })
const NO_AFFINITY: PodAffinityTerms = Object.freeze({ affinity: NO_TERMS, antiAffinity: NO_TERMS })

export const hasAffinity = ({ spec: { affinity } }: Pod): boolean =>
  affinity !== undefined && (affinity.podAffinity !== undefined || affinity.podAntiAffinity !== undefined)

// cache: the compiled affinity terms of each frozen Pod.
const termsCache = new WeakMap<Pod, PodAffinityTerms>()

export function getAffinityTerms(pod: Pod): PodAffinityTerms {
  if (!hasAffinity(pod)) return NO_AFFINITY
  const cached = termsCache.get(pod)
  if (cached !== undefined) return cached
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {}
  const terms = { affinity: compileTerms(podAffinity, pod), antiAffinity: compileTerms(podAntiAffinity, pod) }
  if (Object.isFrozen(pod)) termsCache.set(pod, terms)
  return terms
}

function compileTerms(affinity: PodAffinity | undefined, pod: Pod): AffinityTerms {
  if (affinity === undefined) return NO_TERMS
  const compileTerm = (term: PodAffinityTerm, weight: number): AffinityTerm => {
    const { topologyKey, labelSelector, namespaces = [], namespaceSelector } = term
    const usesPodNamespace = namespaces.length === 0 && namespaceSelector === undefined
    return {
      topologyKey,
      selector: selectorFromObject(labelSelector),
      namespaces: usesPodNamespace ? [pod.metadata.namespace] : namespaces,
      namespaceSelector: namespaceSelector === undefined ? null : selectorFromObject(namespaceSelector),
      weight,
    }
  }
  return {
    required: (affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) =>
      compileTerm(term, HARD_POD_AFFINITY_WEIGHT),
    ),
    preferred: (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ weight, podAffinityTerm }) => compileTerm(podAffinityTerm, weight),
    ),
  }
}

function listAllTerms(pod: Pod): readonly AffinityTerm[] {
  const { affinity, antiAffinity } = getAffinityTerms(pod)
  return [...affinity.required, ...affinity.preferred, ...antiAffinity.required, ...antiAffinity.preferred]
}

export const selectsNamespaces = (pod: Pod): boolean =>
  hasAffinity(pod) && listAllTerms(pod).some(({ namespaceSelector }) => namespaceSelector !== null)

export type TermMatcher = (term: AffinityTerm, pod: Pod) => boolean

/** @param isSelected tells whether a selector matches the labels of a Namespace */
export const createTermMatcher =
  (isSelected: (selector: Selector, namespace: string) => boolean): TermMatcher =>
  ({ namespaces, namespaceSelector, selector }, { metadata: { namespace, labels } }) =>
    (namespaces.includes(namespace) ||
      (namespaceSelector !== null && isSelected(namespaceSelector, namespace))) &&
    selectorMatches(selector, labels)
