// Validates StatefulSets. Models kubernetes/pkg/apis/apps/validation.

import { isDNS1123Label } from '../../../api/formats/name-formats.ts'
import type { StatefulSet, StatefulSetSpec } from '../../../api/groups/apps.ts'
import type { PodTemplateSpec } from '../../../api/objects.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  forbidden,
  invalid,
  notSupported,
  validateNonnegativeField,
} from '../../../api/schema/field-errors.ts'
import { equalAs } from '../../../api/schema/typed-equality.ts'
import { validateClaimSpec } from '../../pod-spec/claim-spec.ts'
import { validateTemplateForReplicas } from '../../pod-spec/index.ts'
import { validateEach, validateFormatOrBlank } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC, STATUS } from '../../strategy/kind-definition.ts'
import { checkSelector } from '../shared/pod-selector.ts'

export const statefulSetValidation: Partial<KindValidation<StatefulSet>> = {
  validate: (statefulSet) => [
    ...validateStatefulSet(statefulSet),
    ...validateEach(
      statefulSet.spec.volumeClaimTemplates,
      SPEC.child('volumeClaimTemplates'),
      ({ spec = {} }, fieldPath) => validateClaimSpec(spec, fieldPath.child('spec')),
    ),
    ...validateFormatOrBlank(statefulSet.spec.serviceName, isDNS1123Label, SPEC.child('serviceName')),
  ],
  validateUpdate: (statefulSet, old) => [
    ...validateStatefulSet(statefulSet),
    ...validateImmutableFields(statefulSet.spec, old.spec),
  ],
  validateStatusUpdate: validateStatus,
}

function validateStatefulSet({ spec }: StatefulSet): FieldError[] {
  const { podManagementPolicy: policy, ordinals } = spec
  const errors: FieldError[] = []
  if (policy !== 'OrderedReady' && policy !== 'Parallel')
    errors.push(invalid(SPEC.child('podManagementPolicy'), policy, "must be 'OrderedReady' or 'Parallel'"))
  addErrors(errors, validateStrategy(spec, SPEC.child('updateStrategy')))
  addErrors(errors, validateRetention(spec, SPEC.child('persistentVolumeClaimRetentionPolicy')))
  addErrors(errors, validateNonnegativeField(spec.replicas, SPEC.child('replicas')))
  addErrors(errors, validateNonnegativeField(spec.minReadySeconds, SPEC.child('minReadySeconds')))
  addErrors(errors, validateNonnegativeField(ordinals?.start, SPEC.child('ordinals.start')))
  const { selector, errors: selectorErrors } = checkSelector(
    spec.selector,
    SPEC.child('selector'),
    'statefulset',
  )
  addErrors(errors, selectorErrors)
  if (selector !== undefined) {
    const templatePath = SPEC.child('template')
    addErrors(errors, validateTemplateForReplicas(withClaims(spec), selector, templatePath, 'StatefulSet'))
  }
  return errors
}

/**
 * Adds a volume for each claim template, so that volume mounts that refer to the claim pass validation. An
 * added volume replaces a Pod template volume with the same name.
 */
function withClaims({ template, volumeClaimTemplates = [] }: StatefulSetSpec): PodTemplateSpec {
  const { spec } = template
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ''))
  if (spec === undefined || names.size === 0) return template
  const claimVolumes = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  const others = (spec.volumes ?? []).filter(({ name }) => !names.has(name))
  return { ...template, spec: { ...spec, volumes: [...claimVolumes, ...others] } }
}

function validateStrategy({ updateStrategy = {} }: StatefulSetSpec, path: FieldPath): FieldError[] {
  const { type, rollingUpdate } = updateStrategy
  const fieldPath = path.child('rollingUpdate')
  if (type === 'RollingUpdate')
    return validateNonnegativeField(rollingUpdate?.partition, fieldPath.child('partition'))
  if (type !== 'OnDelete') return [invalid(path, updateStrategy, "must be 'RollingUpdate' or 'OnDelete'")]
  return rollingUpdate === undefined
    ? []
    : [invalid(fieldPath, rollingUpdate, "only allowed for updateStrategy 'RollingUpdate'")]
}

function validateRetention(spec: StatefulSetSpec, path: FieldPath): FieldError[] {
  const { whenDeleted = '', whenScaled = '' } = spec.persistentVolumeClaimRetentionPolicy ?? {}
  return Object.entries({ whenDeleted, whenScaled }).flatMap(([field, policy]) =>
    RETENTION_POLICIES.includes(policy) ? [] : [notSupported(path.child(field), policy, RETENTION_POLICIES)],
  )
}

const RETENTION_POLICIES = ['Retain', 'Delete']

const MUTABLE_FIELDS = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const

function validateImmutableFields(spec: StatefulSetSpec, old: StatefulSetSpec): FieldError[] {
  const pickImmutableFields = (source: StatefulSetSpec): object =>
    Object.fromEntries(
      Object.entries(source).filter(
        ([field]) => !MUTABLE_FIELDS.some((mutableField) => mutableField === field),
      ),
    )
  if (equalAs('StatefulSetSpec', pickImmutableFields(spec), pickImmutableFields(old))) return []
  const names = MUTABLE_FIELDS.map((field) => `'${field}'`)
  const fields = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
  return [forbidden(SPEC, `updates to statefulset spec for fields other than ${fields} are forbidden`)]
}

const COUNTS = [
  'replicas',
  'readyReplicas',
  'currentReplicas',
  'updatedReplicas',
  'availableReplicas',
  'observedGeneration',
  'collisionCount',
] as const

function validateStatus({ status }: StatefulSet): FieldError[] {
  const errors = COUNTS.flatMap((field) => validateNonnegativeField(status[field], STATUS.child(field)))
  for (const field of ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const)
    if ((status[field] ?? 0) > status.replicas)
      errors.push(invalid(STATUS.child(field), status[field], 'cannot be greater than status.replicas'))
  const { availableReplicas = 0, readyReplicas = 0 } = status
  if (availableReplicas > readyReplicas) {
    const detail = 'cannot be greater than status.readyReplicas'
    errors.push(invalid(STATUS.child('availableReplicas'), availableReplicas, detail))
  }
  return errors
}
