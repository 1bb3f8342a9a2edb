// Generates a selector that matches Pods by the Job's UID, unless `manualSelector` is set. Models
// generateSelector of kubernetes/pkg/registry/batch/job/strategy.go and validateGeneratedSelector.

import { getOwn } from '../../../simulator/json.ts'
import type { Job } from '../../api/groups/batch.ts'
import type { LabelSelector, Labels } from '../../api/objects.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { invalid, required } from '../../api/schema/field-errors.ts'
import {
  selectorFromObject,
  selectorMatches,
  validateLabelSelector,
} from '../../api/selectors/label-selector.ts'
import { SPEC } from '../strategy/kind-definition.ts'

const CONTROLLER_UID = 'batch.kubernetes.io/controller-uid'

/** Includes the legacy labels without the `batch.kubernetes.io/` prefix. */
const generateLabels = ({ metadata: { name, uid } }: Job): Labels => ({
  [CONTROLLER_UID]: uid,
  'batch.kubernetes.io/job-name': name,
  'controller-uid': uid,
  'job-name': name,
})

export function generateSelector(job: Job): Job {
  const { metadata, spec } = job
  const { template, selector } = spec
  const isManual = spec.manualSelector === true
  const templateLabels = template.metadata?.labels
  const labels = isManual ? templateLabels : { ...generateLabels(job), ...templateLabels }
  const hasLabels = Object.keys(metadata.labels ?? {}).length > 0
  // A Job without labels inherits those of its Pod template.
  const jobMetadata = hasLabels || labels === undefined ? metadata : { ...metadata, labels }
  if (isManual) return { ...job, metadata: jobMetadata }
  const matchLabels = { [CONTROLLER_UID]: metadata.uid, ...selector?.matchLabels }
  return {
    ...job,
    metadata: jobMetadata,
    spec: {
      ...spec,
      selector: { ...selector, matchLabels },
      template: { ...template, metadata: { ...template.metadata, labels: labels ?? {} } },
    },
  }
}

/** Rejects user-supplied labels or selectors that conflict with the generated ones. */
export function validateGeneratedSelector(job: Job): FieldError[] {
  const { manualSelector, selector, template } = job.spec
  if (manualSelector === true || selector === undefined) return []
  const expected = generateLabels(job)
  const labels = template.metadata?.labels ?? {}
  const path = SPEC.child('template', 'metadata', 'labels')
  const errors = Object.entries(expected).flatMap(([key, value]) => {
    const actual = getOwn(labels, key)
    if (actual === undefined) return [required(path.key(key), `must be '${value}'`)]
    return actual === value ? [] : [invalid(path.key(key), labels, `must be '${value}'`)]
  })
  if (isSelectorMismatch(selector, expected))
    errors.push(invalid(SPEC.child('selector'), selector, '`selector` not auto-generated'))
  return errors
}

/** An invalid selector doesn't count as a mismatch: its error is reported elsewhere. */
export const isSelectorMismatch = (selector: LabelSelector, labels: Labels): boolean =>
  validateLabelSelector(selector, SPEC).length === 0 && !selectorMatches(selectorFromObject(selector), labels)
