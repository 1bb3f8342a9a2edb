// The affinity terms of a Pod: which Pods it wants near, and which far away. Models framework.AffinityTerm. Leaves out
// labels of namespaces other than `kubernetes.io/metadata.name`, which each namespace has.

import type { Affinity, Pod } from '../../api/objects.ts'
import type { Selector } from '../../api/selectors/label-selector.ts'
import { selectorFromObject, selectorMatches } from '../../api/selectors/label-selector.ts'

type PodAffinity = NonNullable<Affinity['podAffinity']>
type PodAffinityTerm = NonNullable<PodAffinity['requiredDuringSchedulingIgnoredDuringExecution']>[number]

export interface Wish {
  /** A label of nodes: those with the same value are one place. */
  readonly topologyKey: string
  readonly selector: Selector
  readonly namespaces: readonly string[]
  readonly namespaceSelector: Selector
  /** Its weight among preferences; 1 for what has to hold. */
  readonly weight: number
}

interface Wishes {
  /** Wishes that have to be fulfilled, and others that would be nice. */
  readonly must: readonly Wish[]
  readonly should: readonly Wish[]
}

export interface PodWishes {
  readonly beside: Wishes
  readonly apart: Wishes
}

const NO_WISHES: Wishes = Object.freeze({ must: Object.freeze([]), should: Object.freeze([]) })
const NONE: PodWishes = Object.freeze({ beside: NO_WISHES, apart: NO_WISHES })

export const hasWishes = ({ spec: { affinity } }: Pod): boolean =>
  affinity !== undefined && (affinity.podAffinity !== undefined || affinity.podAntiAffinity !== undefined)

// cache: what the affinity of a Pod, which is immutable, was compiled to.
const compiled = new WeakMap<Pod, PodWishes>()

export function wishesOf(pod: Pod): PodWishes {
  if (!hasWishes(pod)) return NONE
  const known = compiled.get(pod)
  if (known !== undefined) return known
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {}
  const fresh = { beside: compile(podAffinity, pod), apart: compile(podAntiAffinity, pod) }
  if (Object.isFrozen(pod)) compiled.set(pod, fresh)
  return fresh
}

function compile(affinity: PodAffinity | undefined, pod: Pod): Wishes {
  if (affinity === undefined) return NO_WISHES
  const wish = (term: PodAffinityTerm, weight: number): Wish => {
    const { topologyKey, labelSelector, namespaces = [], namespaceSelector } = term
    const isAtHome = namespaces.length === 0 && namespaceSelector === undefined
    return {
      topologyKey,
      selector: selectorFromObject(labelSelector),
      namespaces: isAtHome ? [pod.metadata.namespace] : namespaces,
      namespaceSelector: selectorFromObject(namespaceSelector),
      weight,
    }
  }
  return {
    must: (affinity.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => wish(term, 1)),
    should: (affinity.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ weight, podAffinityTerm }) => wish(podAffinityTerm, weight),
    ),
  }
}

/** True where the wish is about this Pod. */
export const isAbout = (
  { namespaces, namespaceSelector, selector }: Wish,
  { metadata: { namespace, labels } }: Pod,
): boolean =>
  (namespaces.includes(namespace) ||
    selectorMatches(namespaceSelector, { 'kubernetes.io/metadata.name': namespace })) &&
  selectorMatches(selector, labels)
