// When a Pod is created, merges `matchLabelKeys` and `mismatchLabelKeys` into the label selectors, using the
// values of the Pod's labels. Models mutatePodAffinity and mutateTopologySpreadConstraints of
// kubernetes/pkg/registry/core/pod.
import { getOwn } from '../../../simulator/json.ts'
import type { LabelSelector, Labels, PodSpec } from '../../api/objects.ts'
import { mapCopyOnWrite, withField } from '../strategy/defaulting.ts'

const REQUIRED_TERMS = 'requiredDuringSchedulingIgnoredDuringExecution'
const PREFERRED_TERMS = 'preferredDuringSchedulingIgnoredDuringExecution'

export interface WithLabelKeys {
  readonly labelSelector?: LabelSelector
  readonly matchLabelKeys?: readonly string[]
  readonly mismatchLabelKeys?: readonly string[]
}

export function applyLabelKeys(spec: PodSpec, labels: Labels = {}): PodSpec {
  const resolve = <T extends WithLabelKeys>(term: T): T => resolveLabelKeys(term, labels)
  const { topologySpreadConstraints: constraints } = spec
  let { affinity } = spec
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const podAffinity = affinity?.[kind]
    if (affinity === undefined || podAffinity === undefined) continue
    const preferredTerms = podAffinity[PREFERRED_TERMS]
    const preferences =
      preferredTerms &&
      mapCopyOnWrite(preferredTerms, (preference) =>
        withField(
          preference,
          'podAffinityTerm',
          preference.podAffinityTerm && resolve(preference.podAffinityTerm),
        ),
      )
    const terms = withField(
      podAffinity,
      REQUIRED_TERMS,
      podAffinity[REQUIRED_TERMS] && mapCopyOnWrite(podAffinity[REQUIRED_TERMS], resolve),
    )
    affinity = withField(affinity, kind, withField(terms, PREFERRED_TERMS, preferences))
  }
  const specWithAffinity = withField(spec, 'affinity', affinity)
  return withField(
    specWithAffinity,
    'topologySpreadConstraints',
    constraints && mapCopyOnWrite(constraints, resolve),
  )
}

function resolveLabelKeys<T extends WithLabelKeys>(term: T, labels: Labels): T {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term
  // A missing selector matches no Pods, so there is nothing to narrow.
  if (labelSelector === undefined) return term
  const requirements = [
    ...buildRequirements(matchLabelKeys, 'In', labels),
    ...buildRequirements(mismatchLabelKeys, 'NotIn', labels),
  ]
  if (requirements.length === 0) return term
  const matchExpressions = [...(labelSelector.matchExpressions ?? []), ...requirements]
  return { ...term, labelSelector: { ...labelSelector, matchExpressions } }
}

type Requirement = NonNullable<LabelSelector['matchExpressions']>[number]

const buildRequirements = (keys: readonly string[], operator: string, labels: Labels): Requirement[] =>
  keys.flatMap((key) => {
    const value = getOwn(labels, key)
    return value === undefined ? [] : [{ key, operator, values: [value] }]
  })
