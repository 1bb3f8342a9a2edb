// Validates the scheduling constraints of a Pod: tolerations, affinity and topology spread. Models the
// corresponding parts of kubernetes/pkg/apis/core/validation.

import { hasOwn } from '../../../simulator/json.ts'
import {
  isDNS1123Label,
  isDNS1123Subdomain,
  isLabelValue,
  isQualifiedName,
} from '../../api/formats/name-formats.ts'
import type { Affinity, NodeSelectorTerm, PodSpec, Toleration } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../api/selectors/label-selector.ts'
import { TAINT_EFFECTS } from '../strategy/field-validators.ts'
import { isBlank } from '../strategy/object-meta.ts'
import type { WithLabelKeys } from './label-keys.ts'

export function validateTolerations(tolerations: readonly Toleration[], path: FieldPath): FieldError[] {
  return tolerations.flatMap((toleration, index) => validateToleration(toleration, path.index(index)))
}

function validateToleration(toleration: Toleration, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const operator = toleration.operator ?? ''
  if (!isBlank(toleration.key)) {
    const key = toleration.key
    addErrors(
      errors,
      isQualifiedName(key).map((message) => invalid(path.child('key'), key, message)),
    )
  } else if (operator !== 'Exists') {
    const detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
    errors.push(invalid(path.child('operator'), operator, detail))
  }
  if (toleration.tolerationSeconds !== undefined && toleration.effect !== 'NoExecute') {
    const detail = "effect must be 'NoExecute' when `tolerationSeconds` is set"
    errors.push(invalid(path.child('effect'), toleration.effect ?? '', detail))
  }
  const { value = '' } = toleration
  if (operator === '' || operator === 'Equal') {
    const messages = isLabelValue(value)
    if (messages.length > 0) errors.push(invalid(path.child('operator'), value, messages.join(';')))
  } else if (operator !== 'Exists') {
    const comparisonOperators = operator === 'Lt' || operator === 'Gt' ? ['Lt', 'Gt'] : []
    errors.push(notSupported(path.child('operator'), operator, ['Equal', 'Exists', ...comparisonOperators]))
  } else if (value !== '') {
    errors.push(invalid(path.child('operator'), value, "value must be empty when `operator` is 'Exists'"))
  }
  if (!isBlank(toleration.effect) && !TAINT_EFFECTS.includes(toleration.effect)) {
    errors.push(notSupported(path.child('effect'), toleration.effect, TAINT_EFFECTS))
  }
  return errors
}

export function validateAffinity(affinity: Affinity, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const nodeAffinityPath = path.child('nodeAffinity')
  const requiredSelector = affinity.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  if (requiredSelector !== undefined) {
    const terms = requiredSelector.nodeSelectorTerms ?? []
    const termsPath = nodeAffinityPath.child(
      'requiredDuringSchedulingIgnoredDuringExecution',
      'nodeSelectorTerms',
    )
    if (terms.length === 0) errors.push(required(termsPath, 'must have at least one node selector term'))
    terms.forEach((term, index) => {
      addErrors(errors, validateNodeSelectorTerm(term, termsPath.index(index), true))
    })
  }
  affinity.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.forEach((preference, index) => {
    const termPath = nodeAffinityPath.child('preferredDuringSchedulingIgnoredDuringExecution').index(index)
    addErrors(errors, validateWeight(preference.weight, termPath))
    addErrors(errors, validateNodeSelectorTerm(preference.preference ?? {}, termPath.child('preference')))
  })
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const requiredPath = path.child(kind, 'requiredDuringSchedulingIgnoredDuringExecution')
    affinity[kind]?.requiredDuringSchedulingIgnoredDuringExecution?.forEach((term, index) => {
      addErrors(errors, validatePodAffinityTerm(term, requiredPath.index(index)))
    })
    const preferredPath = path.child(kind, 'preferredDuringSchedulingIgnoredDuringExecution')
    affinity[kind]?.preferredDuringSchedulingIgnoredDuringExecution?.forEach((preference, index) => {
      const termPath = preferredPath.index(index)
      addErrors(errors, validateWeight(preference.weight, termPath))
      addErrors(
        errors,
        validatePodAffinityTerm(preference.podAffinityTerm ?? {}, termPath.child('podAffinityTerm')),
      )
    })
  }
  return errors
}

const validateWeight = (weight = 0, path: FieldPath): FieldError[] =>
  weight >= 1 && weight <= 100 ? [] : [invalid(path.child('weight'), weight, 'must be in the range 1-100')]

type PodAffinityTerm = Partial<
  NonNullable<NonNullable<Affinity['podAffinity']>['requiredDuringSchedulingIgnoredDuringExecution']>[number]
>

function validatePodAffinityTerm(term: PodAffinityTerm, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['labelSelector', 'namespaceSelector'] as const) {
    const selector = term[name]
    if (selector !== undefined) addErrors(errors, validateLabelSelector(selector, path.child(name)))
  }
  for (const namespace of term.namespaces ?? [])
    for (const message of isDNS1123Label(namespace))
      errors.push(invalid(path.child('namespace'), namespace, message))
  addErrors(errors, validateLabelKeys(term, path))
  const { topologyKey = '' } = term
  const keyPath = path.child('topologyKey')
  if (topologyKey === '') errors.push(required(keyPath, 'can not be empty'))
  return [...errors, ...isQualifiedName(topologyKey).map((message) => invalid(keyPath, topologyKey, message))]
}

/** Validates `matchLabelKeys` and `mismatchLabelKeys`, whose values come from the Pod's labels. */
function validateLabelKeys(term: WithLabelKeys, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const field of ['matchLabelKeys', 'mismatchLabelKeys'] as const) {
    const keys = term[field] ?? []
    const keysPath = path.child(field)
    if (keys.length > 0 && term.labelSelector === undefined)
      errors.push(forbidden(keysPath, 'must not be specified when labelSelector is not set'))
    else
      keys.forEach((key, index) => {
        for (const message of isQualifiedName(key)) errors.push(invalid(keysPath.index(index), key, message))
      })
  }
  const mismatchKeys = new Set(term.mismatchLabelKeys)
  const { matchLabels = {}, matchExpressions = [] } = term.labelSelector ?? {}
  term.matchLabelKeys?.forEach((key, index) => {
    // One expression for the key is allowed, because `applyLabelKeys` has already added it to a Pod's
    // selector.
    const maxExpressions = hasOwn(matchLabels, key) ? 0 : 1
    const expressionCount = matchExpressions.filter((expression) => expression.key === key).length
    if (expressionCount > maxExpressions)
      errors.push(invalid(path.index(index), key, 'exists in both matchLabelKeys and labelSelector'))
    if (!mismatchKeys.has(key)) return
    const detail = 'exists in both matchLabelKeys and mismatchLabelKeys'
    errors.push(invalid(path.child('matchLabelKeys').index(index), key, detail))
  })
  return errors
}

/**
 * @param requireLabelValues whether values must be valid label values, which preferred terms do not require
 */
export function validateNodeSelectorTerm(
  term: NodeSelectorTerm,
  path: FieldPath,
  requireLabelValues = false,
): FieldError[] {
  const errors: FieldError[] = []
  term.matchExpressions?.forEach((expression, index) => {
    const requirementPath = path.child('matchExpressions').index(index)
    const { key = '', operator = '', values = [] } = expression
    const count = values.length
    switch (operator) {
      case 'In':
      case 'NotIn':
        if (count === 0)
          errors.push(
            required(requirementPath.child('values'), "must be specified when `operator` is 'In' or 'NotIn'"),
          )
        break
      case 'Exists':
      case 'DoesNotExist':
        if (count > 0) {
          const detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"
          errors.push(forbidden(requirementPath.child('values'), detail))
        }
        break
      case 'Gt':
      case 'Lt':
        if (count !== 1) {
          const detail = "must be specified single value when `operator` is 'Lt' or 'Gt'"
          errors.push(required(requirementPath.child('values'), detail))
        }
        break
      default:
        errors.push(invalid(requirementPath.child('operator'), operator, 'not a valid selector operator'))
    }
    for (const message of isQualifiedName(key))
      errors.push(invalid(requirementPath.child('key'), key, message))
    if (!requireLabelValues) return
    values.forEach((value, valueIndex) => {
      for (const message of isLabelValue(value))
        errors.push(invalid(requirementPath.child('values').index(valueIndex), value, message))
    })
  })
  term.matchFields?.forEach((field, index) => {
    const requirementPath = path.child('matchFields').index(index)
    const { key = '', operator = '', values = [] } = field
    if (operator !== 'In' && operator !== 'NotIn')
      errors.push(invalid(requirementPath.child('operator'), operator, 'not a valid selector operator'))
    else if (values.length !== 1) {
      const detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
      errors.push(required(requirementPath.child('values'), detail))
    }
    if (key !== 'metadata.name')
      errors.push(invalid(requirementPath.child('key'), key, 'not a valid field selector key'))
    else
      values.forEach((value, valueIndex) => {
        for (const message of isDNS1123Subdomain(value))
          errors.push(invalid(requirementPath.child('values').index(valueIndex), value, message))
      })
  })
  return errors
}

const UNSATISFIABLE_ACTIONS: readonly string[] = ['DoNotSchedule', 'ScheduleAnyway']
const NODE_INCLUSION_POLICIES: readonly string[] = ['Honor', 'Ignore']

export function validateTopologySpreadConstraints(
  { topologySpreadConstraints: constraints = [] }: PodSpec,
  path: FieldPath,
): FieldError[] {
  const formatKey = ({ topologyKey = '', whenUnsatisfiable = '' }: (typeof constraints)[number]): string =>
    `{${topologyKey}, ${whenUnsatisfiable}}`
  const lastIndexByKey = new Map(constraints.map((constraint, index) => [formatKey(constraint), index]))
  return constraints.flatMap((constraint, index) => {
    const constraintPath = path.index(index)
    const { maxSkew = 0, topologyKey, whenUnsatisfiable: action = '', minDomains, labelSelector } = constraint
    const errors: FieldError[] = []
    if (maxSkew <= 0)
      errors.push(invalid(constraintPath.child('maxSkew'), maxSkew, 'must be greater than zero'))
    if (isBlank(topologyKey)) errors.push(required(constraintPath.child('topologyKey'), 'can not be empty'))
    if (!UNSATISFIABLE_ACTIONS.includes(action))
      errors.push(notSupported(constraintPath.child('whenUnsatisfiable'), action, UNSATISFIABLE_ACTIONS))
    if (lastIndexByKey.get(formatKey(constraint)) !== index)
      errors.push(duplicate(constraintPath.child('{topologyKey, whenUnsatisfiable}'), formatKey(constraint)))
    if (minDomains !== undefined) {
      const minDomainsPath = constraintPath.child('minDomains')
      if (minDomains <= 0) errors.push(invalid(minDomainsPath, minDomains, 'must be greater than zero'))
      if (action !== 'DoNotSchedule') {
        const detail = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`
        errors.push(invalid(minDomainsPath, minDomains, detail))
      }
    }
    for (const field of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const) {
      const policy = constraint[field]
      if (policy !== undefined && !NODE_INCLUSION_POLICIES.includes(policy))
        errors.push(notSupported(constraintPath.child(field), policy, NODE_INCLUSION_POLICIES))
    }
    addErrors(errors, validateLabelKeys(constraint, constraintPath))
    if (labelSelector === undefined) return errors
    return [...errors, ...validateLabelSelector(labelSelector, constraintPath.child('labelSelector'))]
  })
}
