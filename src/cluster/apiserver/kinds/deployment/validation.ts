// Validates Deployments. Models kubernetes/pkg/apis/apps/validation.

import type { Deployment, DeploymentSpec } from '../../../api/objects.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  forbidden,
  invalid,
  notSupported,
  validateNonnegativeField,
} from '../../../api/schema/field-errors.ts'
import { validateTemplateForReplicas } from '../../pod-spec/index.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC, STATUS } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'
import { isZero, validateAtMost100Percent, validatePositiveIntOrPercent } from '../shared/int-or-percent.ts'
import { checkSelector } from '../shared/pod-selector.ts'
import { validateReplicaCounts } from '../shared/replica-counts.ts'

export const deploymentValidation: Partial<KindValidation<Deployment>> = {
  validate: validateDeployment,
  validateUpdate: (deployment, old) => [
    ...validateDeployment(deployment),
    ...validateImmutableField(deployment.spec.selector, old.spec.selector, SPEC.child('selector')),
  ],
  validateStatusUpdate: validateStatus,
}

function validateDeployment({ spec }: Deployment): FieldError[] {
  const errors = validateNonnegativeField(spec.replicas, SPEC.child('replicas'))
  const { selector, errors: selectorErrors } = checkSelector(spec.selector, SPEC.child('selector'))
  addErrors(errors, selectorErrors)
  if (selector !== undefined) {
    addErrors(errors, validateTemplateForReplicas(spec.template, selector, SPEC.child('template')))
  }
  addErrors(errors, validateStrategy(spec, SPEC.child('strategy')))
  addErrors(errors, validateNonnegativeField(spec.minReadySeconds, SPEC.child('minReadySeconds')))
  addErrors(errors, validateNonnegativeField(spec.revisionHistoryLimit, SPEC.child('revisionHistoryLimit')))
  const deadline = spec.progressDeadlineSeconds
  if (deadline !== undefined) {
    const path = SPEC.child('progressDeadlineSeconds')
    addErrors(errors, validateNonnegativeField(deadline, path))
    if (deadline <= (spec.minReadySeconds ?? 0)) {
      errors.push(invalid(path, deadline, 'must be greater than minReadySeconds'))
    }
  }
  return errors
}

function validateStrategy(spec: DeploymentSpec, path: FieldPath): FieldError[] {
  const { type, rollingUpdate } = spec.strategy ?? {}
  if (type === 'Recreate') {
    if (rollingUpdate === undefined) return []
    return [forbidden(path.child('rollingUpdate'), "may not be specified when strategy `type` is 'Recreate'")]
  }
  if (type !== 'RollingUpdate') {
    // Upstream prints its internal type here, so the fields have their Go names.
    const RollingUpdate =
      rollingUpdate === undefined
        ? null
        : { MaxUnavailable: rollingUpdate.maxUnavailable, MaxSurge: rollingUpdate.maxSurge }
    return [notSupported(path, { Type: type ?? '', RollingUpdate }, ['Recreate', 'RollingUpdate'])]
  }
  const rollingUpdatePath = path.child('rollingUpdate')
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {}
  const errors = [
    ...validatePositiveIntOrPercent(maxUnavailable, rollingUpdatePath.child('maxUnavailable')),
    ...validatePositiveIntOrPercent(maxSurge, rollingUpdatePath.child('maxSurge')),
  ]
  if (isZero(maxUnavailable) && isZero(maxSurge)) {
    errors.push(
      invalid(rollingUpdatePath.child('maxUnavailable'), maxUnavailable, 'may not be 0 when `maxSurge` is 0'),
    )
  }
  return [...errors, ...validateAtMost100Percent(maxUnavailable, rollingUpdatePath.child('maxUnavailable'))]
}

const REPLICA_COUNT_FIELDS = [
  'replicas',
  'updatedReplicas',
  'readyReplicas',
  'availableReplicas',
  'unavailableReplicas',
] as const

function validateStatus({ status }: Deployment): FieldError[] {
  const errors = validateNonnegativeField(status.observedGeneration, STATUS.child('observedGeneration'))
  for (const field of REPLICA_COUNT_FIELDS)
    addErrors(errors, validateNonnegativeField(status[field], STATUS.child(field)))
  return [...errors, ...validateReplicaCounts(status, 'updatedReplicas')]
}
