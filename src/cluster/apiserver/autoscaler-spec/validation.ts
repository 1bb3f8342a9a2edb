// Validates the specification of a HorizontalPodAutoscaler. Models kubernetes/pkg/apis/autoscaling/validation.

import { isDNS1123Label, isValidPathSegment } from '../../api/formats/name-formats.ts'
import { milliValue } from '../../api/formats/quantity.ts'
import type { AutoscalerSpec, MetricSpec, MetricTarget, ScalingRules } from '../../api/groups/autoscaling.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import { validateContainerResourceName } from '../pod-spec/resources-validation.ts'
import { validateRequiredFormat, validateTypedReference } from '../strategy/field-validators.ts'
import { SPEC } from '../strategy/kind-definition.ts'
import { isBlank } from '../strategy/object-meta.ts'

export function validateAutoscaler({
  minReplicas = 1,
  maxReplicas = 0,
  scaleTargetRef,
  metrics = [],
  behavior = {},
}: AutoscalerSpec): FieldError[] {
  const errors: FieldError[] = []
  const [minPath, maxPath] = [SPEC.child('minReplicas'), SPEC.child('maxReplicas')]
  if (minReplicas < 1) errors.push(invalid(minPath, minReplicas, 'must be greater than or equal to 1'))
  if (maxReplicas < 1) errors.push(invalid(maxPath, maxReplicas, 'must be greater than 0'))
  if (maxReplicas < minReplicas)
    errors.push(invalid(maxPath, maxReplicas, 'must be greater than or equal to `minReplicas`'))
  addErrors(errors, validateReference(scaleTargetRef, SPEC.child('scaleTargetRef'), true))
  for (const [i, metric] of metrics.entries())
    addErrors(errors, validateMetric(metric, SPEC.child('metrics').index(i)))
  for (const direction of ['scaleUp', 'scaleDown'] as const)
    addErrors(errors, validateRules(behavior[direction], SPEC.child('behavior', direction)))
  return errors
}

/** Maps each metric source type to its field. */
const SOURCE_FIELDS = {
  ContainerResource: 'containerResource',
  External: 'external',
  Object: 'object',
  Pods: 'pods',
  Resource: 'resource',
} as const
const TYPES = Object.keys(SOURCE_FIELDS)

/**
 * @param isScaleTarget if true, `apiVersion` must include an API group, unless the kind is
 * ReplicationController
 */
function validateReference(
  reference: Partial<AutoscalerSpec['scaleTargetRef']> | undefined,
  path: FieldPath,
  isScaleTarget: boolean,
): FieldError[] {
  const { apiVersion = '', kind = '', name = '' } = reference ?? {}
  const errors = validateTypedReference({ kind, name }, path)
  const hasGroup = apiVersion.indexOf('/') > 0
  const apiVersionPath = path.child('apiVersion')
  if (apiVersion.split('/').length > 2)
    errors.push(invalid(apiVersionPath, apiVersion, `unexpected GroupVersion string: ${apiVersion}`))
  else if (isScaleTarget && kind !== 'ReplicationController' && !hasGroup)
    errors.push(invalid(apiVersionPath, apiVersion, 'apiVersion must specify API group'))
  return errors
}

function validateMetric(metric: MetricSpec, path: FieldPath): FieldError[] {
  const { type } = metric
  if ((type ?? '') === '') return [required(path.child('type'), 'must specify a metric source type')]
  if (!TYPES.includes(type)) return [notSupported(path.child('type'), type, TYPES)]
  const field = SOURCE_FIELDS[type as keyof typeof SOURCE_FIELDS]
  const source = metric[field]
  const sourcePath = path.child(field)
  if (source === undefined)
    return [required(sourcePath, 'must populate information for the given metric source')]
  const others = Object.values(SOURCE_FIELDS).filter(
    (other) => other !== field && metric[other] !== undefined,
  )
  return [
    ...validateSource(metric, field, sourcePath),
    ...validateTarget(source.target, sourcePath.child('target')),
    ...others.map((other) => forbidden(path.child(other), 'must populate the given metric source only')),
  ]
}

function validateSource(
  metric: MetricSpec,
  field: (typeof SOURCE_FIELDS)[keyof typeof SOURCE_FIELDS],
  path: FieldPath,
): FieldError[] {
  const targetPath = path.child('target')
  if (field === 'resource' || field === 'containerResource') {
    const { name, target = {} } = metric[field] ?? {}
    const errors = isBlank(name) ? [required(path.child('name'), 'must specify a resource name')] : []
    if (field === 'containerResource') {
      if (!isBlank(name)) addErrors(errors, validateContainerResourceName(name, path.child('name')))
      addErrors(
        errors,
        validateRequiredFormat(metric[field]?.container, isDNS1123Label, path.child('container')),
      )
    }
    return [...errors, ...validateResourceTarget(target, targetPath)]
  }
  const { value, averageValue } = metric[field]?.target ?? {}
  const errors = validateRequiredFormat(
    metric[field]?.metric?.name,
    isValidPathSegment,
    path.child('metric', 'name'),
  )
  if (field === 'object')
    addErrors(errors, validateReference(metric.object?.describedObject, path.child('describedObject'), false))
  if (averageValue === undefined && (value === undefined || field === 'pods'))
    errors.push(
      required(
        targetPath.child('averageValue'),
        field === 'pods'
          ? 'must specify a positive target averageValue'
          : 'must set either a target value or averageValue',
      ),
    )
  if (field === 'external' && value !== undefined && averageValue !== undefined)
    errors.push(
      forbidden(targetPath.child('value'), 'may not set both a target value for metric and a per-pod target'),
    )
  return errors
}

const TARGET_TYPES = ['Utilization', 'Value', 'AverageValue']

function validateTarget(target: Partial<MetricTarget> | undefined, path: FieldPath): FieldError[] {
  // An omitted amount is replaced with 1, so that it passes the checks below.
  const { type = '', averageUtilization = 1, value = '1', averageValue = '1' } = target ?? {}
  const errors: FieldError[] = []
  if (type === '') errors.push(required(path.child('type'), 'must specify a metric target type'))
  else if (!TARGET_TYPES.includes(type))
    errors.push(invalid(path.child('type'), type, 'must be either Utilization, Value, or AverageValue'))
  if (averageUtilization < 1)
    errors.push(invalid(path.child('averageUtilization'), averageUtilization, 'must be greater than 0'))
  for (const [field, amount] of Object.entries({ value, averageValue }))
    if (!(milliValue(amount) > 0)) errors.push(invalid(path.child(field), amount, 'must be positive'))
  return errors
}

/** A resource target must set exactly one of `averageUtilization` and `averageValue`. */
function validateResourceTarget(
  { averageUtilization, averageValue }: Partial<MetricTarget>,
  path: FieldPath,
): FieldError[] {
  if (averageUtilization === undefined && averageValue === undefined) {
    const detail = 'must set either a target raw value or a target utilization'
    return [required(path.child('averageUtilization'), detail)]
  }
  if (averageUtilization === undefined || averageValue === undefined) return []
  return [
    forbidden(path.child('averageValue'), 'may not set both a target raw value and a target utilization'),
  ]
}

const MAX_STABILIZATION_WINDOW_SECONDS = 3600
const MAX_PERIOD_SECONDS = 1800
const SELECT_POLICIES = ['Disabled', 'Max', 'Min']
const POLICY_TYPES = ['Percent', 'Pods']

function validateRules(rules: ScalingRules | undefined, path: FieldPath): FieldError[] {
  if (rules === undefined) return []
  const { stabilizationWindowSeconds: window = 0, selectPolicy = 'Max', policies = [] } = rules
  const errors: FieldError[] = []
  const windowPath = path.child('stabilizationWindowSeconds')
  if (window < 0) errors.push(invalid(windowPath, window, 'must be greater than or equal to zero'))
  if (window > MAX_STABILIZATION_WINDOW_SECONDS)
    errors.push(
      invalid(windowPath, window, `must be less than or equal to ${MAX_STABILIZATION_WINDOW_SECONDS}`),
    )
  if (!SELECT_POLICIES.includes(selectPolicy))
    errors.push(notSupported(path.child('selectPolicy'), selectPolicy, SELECT_POLICIES))
  if (policies.length === 0) errors.push(required(path.child('policies'), 'must specify at least one Policy'))
  for (const [i, { type, value, periodSeconds }] of policies.entries()) {
    const policyPath = path.child('policies').index(i)
    if (!POLICY_TYPES.includes(type)) errors.push(notSupported(policyPath.child('type'), type, POLICY_TYPES))
    if (!(value > 0)) errors.push(invalid(policyPath.child('value'), value ?? 0, 'must be greater than zero'))
    const period = periodSeconds ?? 0
    if (period <= 0)
      errors.push(invalid(policyPath.child('periodSeconds'), period, 'must be greater than zero'))
    if (period > MAX_PERIOD_SECONDS) {
      const detail = `must be less than or equal to ${MAX_PERIOD_SECONDS}`
      errors.push(invalid(policyPath.child('periodSeconds'), period, detail))
    }
  }
  return errors
}
