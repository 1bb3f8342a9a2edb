// Validates Pods. Models kubernetes/pkg/apis/core/validation.

import type { Pod } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { forbidden } from '../../../api/schema/field-errors.ts'
import { MIRROR_POD_ANNOTATION } from '../../../api/static-pods.ts'
import {
  validatePodAnnotations,
  validatePodSpecUpdate,
  validatePodStatusUpdate,
  validateSpecForPod,
} from '../../pod-spec/index.ts'
import { PassedSpecs } from '../../pod-spec/passed-specs.ts'
import { validateProfilesUpdate } from '../../pod-spec/security-validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { METADATA, SPEC } from '../../strategy/kind-definition.ts'

export const podValidation: Partial<KindValidation<Pod>> = {
  validate: validatePodCreate,
  validateUpdate: (pod, old) => [
    ...validateAnnotations(pod, old),
    ...validateProfilesUpdate(pod, old),
    ...validateMirrorUpdate(pod, old),
    ...validatePodSpecUpdate(pod, old),
  ],
  validateStatusUpdate: (pod, old) =>
    validatePodStatusUpdate(pod, old).concat(validateMirrorUpdate(pod, old)),
}

// cache: specs that were valid after admission.
const validSpecs = new PassedSpecs()

function validatePodCreate(pod: Pod): readonly FieldError[] {
  const annotationErrors = validateAnnotations(pod)
  const errors = validSpecs.check(pod.spec, () => validateNewSpec(pod))
  return annotationErrors.length === 0 ? errors : [...annotationErrors, ...errors]
}

const NO_ERRORS: readonly FieldError[] = Object.freeze([])

function validateAnnotations({ metadata, spec }: Pod, old?: Pod): readonly FieldError[] {
  const { annotations } = metadata
  if (annotations === undefined || annotations === old?.metadata.annotations) return NO_ERRORS
  return validatePodAnnotations(annotations, spec, METADATA.child('annotations'))
}

function validateMirrorUpdate(pod: Pod, old: Pod): readonly FieldError[] {
  const oldValue = old.metadata.annotations?.[MIRROR_POD_ANNOTATION]
  if (pod.metadata.annotations?.[MIRROR_POD_ANNOTATION] === oldValue) return NO_ERRORS
  const detail = `may not ${oldValue === undefined ? 'add' : 'remove or update'} mirror pod annotation`
  return [forbidden(METADATA.child('annotations').key(MIRROR_POD_ANNOTATION), detail)]
}

function validateNewSpec(pod: Pod): readonly FieldError[] {
  const errors = validateSpecForPod(pod.spec, SPEC)
  if ((pod.spec.ephemeralContainers ?? []).length > 0) {
    errors.push(forbidden(SPEC.child('ephemeralContainers'), 'cannot be set on create'))
  }
  if ((pod.spec.nodeName ?? '') !== '' && (pod.spec.schedulingGates ?? []).length > 0) {
    errors.push(
      forbidden(SPEC.child('nodeName'), 'cannot be set until all schedulingGates have been cleared'),
    )
  }
  return errors
}
