// Validates that an update doesn't change the immutable fields of a Job's spec. Models ValidateJobSpecUpdate
// of kubernetes/pkg/apis/batch/validation.

import type { Job, JobSpec } from '../../api/groups/batch.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, invalid } from '../../api/schema/field-errors.ts'
import { equalAs } from '../../api/schema/typed-equality.ts'
import { SPEC } from '../strategy/kind-definition.ts'
import { validateImmutableField } from '../strategy/object-meta.ts'

const IMMUTABLE_FIELDS = [
  'selector',
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const

export function validateJobSpecUpdate({ spec }: Job, old: Job): FieldError[] {
  const errors = validateCompletions(spec, old.spec)
  const template = hasMutableSchedulingDirectives(old)
    ? withSchedulingDirectives(spec, old.spec)
    : old.spec.template
  if (!equalAs('PodTemplateSpec', spec.template, template))
    addErrors(errors, validateImmutableField(spec.template, template, SPEC.child('template')))
  for (const field of IMMUTABLE_FIELDS)
    addErrors(errors, validateImmutableField(spec[field], old.spec[field], SPEC.child(field)))
  return errors
}

function validateCompletions(spec: JobSpec, old: JobSpec): FieldError[] {
  const path = SPEC.child('completions')
  if (spec.completionMode !== 'Indexed')
    return validateImmutableField(spec.completions, old.completions, path)
  const isAllowed = spec.completions === old.completions || spec.completions === spec.parallelism
  return isAllowed
    ? []
    : [invalid(path, spec.completions, 'can only be modified in tandem with spec.parallelism')]
}

/**
 * The scheduling directives (such as node affinity and tolerations) of a suspended Job that has never started
 * are mutable, so that a queueing system can set them.
 */
const hasMutableSchedulingDirectives = ({ spec, status }: Job): boolean =>
  spec.suspend === true && status.startTime === undefined

/**
 * Copies the new scheduling directives into the old template, so that the immutability check ignores them.
 */
function withSchedulingDirectives({ template }: JobSpec, old: JobSpec): object {
  const { metadata, spec } = template
  const oldTemplate = old.template
  const { affinity, nodeSelector, tolerations, schedulingGates } = spec ?? {}
  const { nodeAffinity: _oldNodeAffinity, ...podAffinities } = oldTemplate.spec?.affinity ?? {}
  const { nodeAffinity } = affinity ?? {}
  const directives = {
    affinity: nodeAffinity === undefined ? podAffinities : { ...podAffinities, nodeAffinity },
    nodeSelector,
    tolerations,
    schedulingGates,
  }
  return {
    metadata: { ...oldTemplate.metadata, labels: metadata?.labels, annotations: metadata?.annotations },
    spec: { ...oldTemplate.spec, ...directives },
  }
}
