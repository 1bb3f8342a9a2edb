// Validates DaemonSets. Models kubernetes/pkg/apis/apps/validation.

import type { DaemonSet, DaemonSetSpec } from '../../../api/groups/apps.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  invalid,
  notSupported,
  required,
  validateNonnegativeField,
} from '../../../api/schema/field-errors.ts'
import { NOTHING } from '../../../api/selectors/label-selector.ts'
import { validateTemplateForReplicas } from '../../pod-spec/index.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC, STATUS } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'
import { isZero, validateAtMost100Percent, validatePositiveIntOrPercent } from '../shared/int-or-percent.ts'
import { checkSelector } from '../shared/pod-selector.ts'

export const daemonSetValidation: Partial<KindValidation<DaemonSet>> = {
  validate: validateDaemonSet,
  validateUpdate: (daemonSet, old) => [
    ...validateDaemonSet(daemonSet),
    ...validateImmutableField(daemonSet.spec.selector, old.spec.selector, SPEC.child('selector')),
  ],
  validateStatusUpdate: ({ status }) =>
    COUNTS.flatMap((field) => validateNonnegativeField(status[field], STATUS.child(field))),
}

const COUNTS = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const

function validateDaemonSet({ spec }: DaemonSet): FieldError[] {
  const templatePath = SPEC.child('template')
  const { selector, errors } =
    spec.selector === undefined
      ? { selector: NOTHING, errors: [] }
      : checkSelector(spec.selector, SPEC.child('selector'), 'daemonset')
  const allErrors = [...errors]
  if (selector !== undefined)
    addErrors(allErrors, validateTemplateForReplicas(spec.template, selector, templatePath, 'DaemonSet'))
  addErrors(allErrors, validateNonnegativeField(spec.minReadySeconds, SPEC.child('minReadySeconds')))
  addErrors(allErrors, validateStrategy(spec, SPEC.child('updateStrategy')))
  addErrors(
    allErrors,
    validateNonnegativeField(spec.revisionHistoryLimit, SPEC.child('revisionHistoryLimit')),
  )
  return allErrors
}

function validateStrategy({ updateStrategy = {} }: DaemonSetSpec, path: FieldPath): FieldError[] {
  const { type, rollingUpdate } = updateStrategy
  if (type === 'OnDelete') return []
  if (type !== 'RollingUpdate') return [notSupported(path, updateStrategy, ['RollingUpdate', 'OnDelete'])]
  const rollingUpdatePath = path.child('rollingUpdate')
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {}
  const errors = [
    ...validatePositiveIntOrPercent(maxUnavailable, rollingUpdatePath.child('maxUnavailable')),
    ...validatePositiveIntOrPercent(maxSurge, rollingUpdatePath.child('maxSurge')),
    ...validateAtMost100Percent(maxUnavailable, rollingUpdatePath.child('maxUnavailable')),
    ...validateAtMost100Percent(maxSurge, rollingUpdatePath.child('maxSurge')),
  ]
  const [hasUnavailable, hasSurge] = [!isZero(maxUnavailable), !isZero(maxSurge)]
  if (hasUnavailable && hasSurge)
    errors.push(
      invalid(
        rollingUpdatePath.child('maxSurge'),
        maxSurge,
        'may not be set when maxUnavailable is non-zero',
      ),
    )
  if (!hasUnavailable && !hasSurge)
    errors.push(required(rollingUpdatePath.child('maxUnavailable'), 'cannot be 0 when maxSurge is 0'))
  return errors
}
