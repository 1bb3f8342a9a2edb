// Determines which requests an admission policy or webhook applies to. Models
// apiserver/pkg/admission/plugin/webhook/predicates and plugin/policy/matching. A rule must list the
// request's API version or a wildcard.
import type { Immutable, LabelSelector, Labels } from '../../api/objects.ts'
import { selectorFromObject, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { AdmissionAttributes } from '../admission-attributes.ts'

export interface ResourceRule {
  readonly apiGroups?: readonly string[]
  readonly apiVersions?: readonly string[]
  readonly operations?: readonly string[]
  readonly resources?: readonly string[]
  readonly resourceNames?: readonly string[]
  readonly scope?: string
}

interface AdmissionSelectors {
  readonly namespaceSelector?: Immutable<LabelSelector>
  readonly objectSelector?: Immutable<LabelSelector>
}

const exactOrWildcard = (patterns: readonly string[] | undefined, value: string): boolean =>
  patterns?.includes('*') === true || patterns?.includes(value) === true

/** `*` matches all resources, but none of their subresources. */
function matchesResource(pattern: string, { resource, subresource }: AdmissionAttributes): boolean {
  const [name = '', subresourcePattern = ''] = pattern.split('/')
  return (
    (name === '*' || name === resource) && (subresourcePattern === '*' || subresourcePattern === subresource)
  )
}

export function matchesRule(rule: ResourceRule, request: AdmissionAttributes): boolean {
  const { scope = '*', resourceNames = [] } = rule
  const isNamespaced = request.isNamespaced
  return (
    (scope === '*' || (scope === 'Namespaced') === isNamespaced) &&
    (resourceNames.length === 0 || resourceNames.includes(request.name)) &&
    exactOrWildcard(rule.operations, request.operation) &&
    exactOrWildcard(rule.apiGroups, request.group) &&
    exactOrWildcard(rule.apiVersions, request.version) &&
    (rule.resources ?? []).some((pattern) => matchesResource(pattern, request))
  )
}

const labelsOf = (object: unknown): Labels | undefined =>
  (object as { readonly metadata?: { readonly labels?: Labels } } | null)?.metadata?.labels

export function matchesSelectors(
  { namespaceSelector, objectSelector }: AdmissionSelectors,
  request: AdmissionAttributes,
): boolean {
  const { object, oldObject, namespaceLabels } = request
  if (
    namespaceLabels !== undefined &&
    !selectorMatches(selectorFromObject(namespaceSelector ?? {}), namespaceLabels)
  )
    return false
  const selector = selectorFromObject(objectSelector ?? {})
  return [object, oldObject].some(
    (candidate) => candidate !== null && selectorMatches(selector, labelsOf(candidate)),
  )
}

/**
 * Requests for admission configuration are exempt, so that a policy or webhook cannot block changes to
 * itself.
 */
export const isExempt = ({ group }: AdmissionAttributes): boolean => group === 'admissionregistration.k8s.io'
