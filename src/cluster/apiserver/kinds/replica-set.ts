// ReplicaSet. Models kubernetes/pkg/registry/apps/replicaset and apps validation.

import type { ReplicaSet } from '../../api/objects.ts'
import { REPLICA_SETS } from '../../api/resources.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, isNonNegative } from '../../api/schema/field-errors.ts'
import { defaultPodTemplate, validateTemplateForReplicas } from '../pod-spec/index.ts'
import { templateWarnings } from '../pod-spec/warnings.ts'
import { change, fill } from '../strategy/fill.ts'
import { defineKind, SPEC } from '../strategy/kind-definition.ts'
import { immutableField } from '../strategy/object-meta.ts'
import { checkSelector } from './shared/pod-selector.ts'
import { REPLICATED } from './shared/replicated.ts'

export const replicaSetKind = defineKind(REPLICA_SETS, {
  ...REPLICATED,
  shortNames: ['rs'],
  applyDefaults: (set) => {
    const spec = fill(set.spec ?? {}, { replicas: 1 })
    return change(set, 'spec', change(spec, 'template', defaultPodTemplate(spec.template)))
  },
  validate: validateReplicaSet,
  warnings: (set, old) => templateWarnings(set, old, set.spec.template, SPEC.child('template')),
  validateUpdate: (set, old) => [
    ...validateReplicaSet(set),
    ...immutableField(set.spec.selector, old.spec.selector, SPEC.child('selector')),
  ],
})

function validateReplicaSet(set: ReplicaSet): FieldError[] {
  const { spec } = set
  const errors = isNonNegative(spec.replicas, SPEC.child('replicas'))
  addErrors(errors, isNonNegative(spec.minReadySeconds, SPEC.child('minReadySeconds')))
  const { selector, errors: selectorErrors } = checkSelector(spec.selector, SPEC.child('selector'))
  addErrors(errors, selectorErrors)
  if (selector !== undefined) {
    addErrors(errors, validateTemplateForReplicas(spec.template, selector, SPEC.child('template')))
  }
  return errors
}
