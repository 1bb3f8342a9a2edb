// Validates a Job's spec, and the template of a CronJob. Models validateJobSpec of kubernetes/pkg/apis/batch/validation.

import { isDNS1123Label, isDomainPrefixedPath } from '../../api/formats/name-formats.ts'
import type { Job, JobSpec } from '../../api/groups/batch.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  invalid,
  notSupported,
  required,
  tooLong,
  validateNonnegativeField,
} from '../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../api/selectors/label-selector.ts'
import { validatePodTemplate } from '../pod-spec/index.ts'
import { validateFormat } from '../strategy/field-validators.ts'
import { METADATA, SPEC } from '../strategy/kind-definition.ts'
import { validateFailurePolicy, validateSuccessPolicy } from './policy-validation.ts'
import { isSelectorMismatch } from './selector.ts'

const NON_NEGATIVE_FIELDS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const
const REQUIRES_INDEXED_MESSAGE = 'requires indexed completion mode'
const MAX_MANAGED_BY_LENGTH = 63
const INDEXED_JOB_LIMIT = 100_000
/** The stricter limit for Jobs with `backoffLimitPerIndex` and more than `INDEXED_JOB_LIMIT` completions. */
const HIGH_COMPLETIONS_LIMIT = 10_000

export function validateJobSpec(spec: JobSpec): FieldError[] {
  const errors = validateJobTemplate(spec, SPEC)
  const { selector, template } = spec
  if (selector === undefined) return [...errors, required(SPEC.child('selector'))]
  addErrors(errors, validateLabelSelector(selector, SPEC.child('selector')))
  const labels = template.metadata?.labels ?? {}
  if (isSelectorMismatch(selector, labels)) {
    const path = SPEC.child('template', 'metadata', 'labels')
    errors.push(invalid(path, labels, '`selector` does not match template `labels`'))
  }
  return errors
}

/** Validates everything except the selector, which is generated when the Job is created. */
export function validateJobTemplate(spec: JobSpec, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const field of NON_NEGATIVE_FIELDS)
    addErrors(errors, validateNonnegativeField(spec[field], path.child(field)))
  const { backoffLimitPerIndex, maxFailedIndexes, completionMode, successPolicy } = spec
  if (maxFailedIndexes !== undefined && backoffLimitPerIndex === undefined)
    errors.push(required(path.child('backoffLimitPerIndex'), 'when maxFailedIndexes is specified'))
  addErrors(errors, validateManagedBy(spec.managedBy, path.child('managedBy')))
  if (completionMode === 'Indexed') addErrors(errors, validateIndexed(spec, path))
  else {
    if (completionMode !== undefined && completionMode !== 'NonIndexed')
      errors.push(notSupported(path.child('completionMode'), completionMode, ['NonIndexed', 'Indexed']))
    for (const field of ['backoffLimitPerIndex', 'maxFailedIndexes', 'successPolicy'] as const)
      if (spec[field] !== undefined)
        errors.push(invalid(path.child(field), spec[field], REQUIRES_INDEXED_MESSAGE))
  }
  addErrors(errors, validateFailurePolicy(spec, path.child('podFailurePolicy')))
  if (completionMode === 'Indexed' && successPolicy !== undefined)
    addErrors(
      errors,
      validateSuccessPolicy(successPolicy, spec.completions ?? 0, path.child('successPolicy')),
    )
  addErrors(errors, validateReplacement(spec, path.child('podReplacementPolicy')))
  addErrors(errors, validatePodTemplate(spec.template, path.child('template')))
  addErrors(errors, validateRestartPolicy(spec, path.child('template', 'spec', 'restartPolicy')))
  return errors
}

function validateManagedBy(managedBy: string | undefined, path: FieldPath): FieldError[] {
  if (managedBy === undefined) return []
  const errors = validateFormat(managedBy, isDomainPrefixedPath, path)
  if (managedBy.length > MAX_MANAGED_BY_LENGTH) errors.push(tooLong(path, MAX_MANAGED_BY_LENGTH))
  return errors
}

function validateIndexed(spec: JobSpec, path: FieldPath): FieldError[] {
  const { completions, parallelism = 1, maxFailedIndexes, backoffLimitPerIndex } = spec
  if (completions === undefined)
    return [required(path.child('completions'), 'when completion mode is Indexed')]
  const errors: FieldError[] = []
  const checkMax = (field: 'parallelism' | 'maxFailedIndexes', max: number, qualifier = ''): void => {
    const value = spec[field]
    if (value !== undefined && value > max)
      errors.push(invalid(path.child(field), value, `must be less than or equal to ${max}${qualifier}`))
  }
  checkMax('parallelism', INDEXED_JOB_LIMIT, ' when completion mode is Indexed')
  if (maxFailedIndexes !== undefined && maxFailedIndexes > completions)
    errors.push(
      invalid(path.child('maxFailedIndexes'), maxFailedIndexes, 'must be less than or equal to completions'),
    )
  checkMax('maxFailedIndexes', INDEXED_JOB_LIMIT)
  if (completions <= INDEXED_JOB_LIMIT || backoffLimitPerIndex === undefined) return errors
  if (maxFailedIndexes === undefined)
    errors.push(
      required(
        path.child('maxFailedIndexes'),
        `must be specified when completions is above ${INDEXED_JOB_LIMIT}`,
      ),
    )
  const qualifier = ` when completions are above ${INDEXED_JOB_LIMIT} and used with backoff limit per index`
  if (parallelism <= INDEXED_JOB_LIMIT) checkMax('parallelism', HIGH_COMPLETIONS_LIMIT, qualifier)
  checkMax('maxFailedIndexes', HIGH_COMPLETIONS_LIMIT, qualifier)
  return errors
}

function validateReplacement(
  { podFailurePolicy, podReplacementPolicy }: JobSpec,
  path: FieldPath,
): FieldError[] {
  if (podReplacementPolicy === undefined) return []
  const supported = podFailurePolicy === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed']
  return supported.includes(podReplacementPolicy) ? [] : [notSupported(path, podReplacementPolicy, supported)]
}

function validateRestartPolicy({ podFailurePolicy, template }: JobSpec, path: FieldPath): FieldError[] {
  const policy = template.spec?.restartPolicy ?? ''
  // `Always` is the Pod default, so the user may have omitted the field. Report it as required.
  if (policy === 'Always' || policy === '') return [required(path, 'valid values: "OnFailure", "Never"')]
  if (policy !== 'OnFailure' && policy !== 'Never')
    return [notSupported(path, policy, ['OnFailure', 'Never'])]
  return podFailurePolicy !== undefined && policy !== 'Never'
    ? [invalid(path, policy, 'only "Never" is supported when podFailurePolicy is specified')]
    : []
}

/** The Pods of an Indexed Job have the hostname `<name>-<index>`, which must be a valid DNS label. */
export function validateIndexedJobName({ metadata: { name }, spec }: Job): FieldError[] {
  const { completionMode, completions = 0 } = spec
  if (completionMode !== 'Indexed' || completions <= 0) return []
  const longestHostname = `${name}-${completions - 1}`
  const detail = `will not able to create pod with invalid DNS label: ${longestHostname}`
  return isDNS1123Label(longestHostname).length === 0 ? [] : [invalid(METADATA.child('name'), name, detail)]
}
