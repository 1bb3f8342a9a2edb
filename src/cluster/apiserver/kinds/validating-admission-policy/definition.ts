// A ValidatingAdmissionPolicy defines CEL rules for objects of any kind. Models
// kubernetes/pkg/registry/admissionregistration, its defaults and its printer.

import type * as admissionV1 from 'kubernetes-types/admissionregistration/v1'
import { semanticEqual } from '../../../../simulator/json.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import type { Version } from '../shared/admission-policy.ts'
import { defaultMatchResources, GROUP } from '../shared/admission-policy.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export interface ValidatingAdmissionPolicy
  extends StoredObject<Version, 'ValidatingAdmissionPolicy', ObjectMeta> {
  readonly spec: Immutable<admissionV1.ValidatingAdmissionPolicySpec>
  readonly status?: Immutable<admissionV1.ValidatingAdmissionPolicyStatus>
}

export const validatingAdmissionPolicyKind = defineKind(
  resourceRef<ValidatingAdmissionPolicy>(
    GROUP,
    'validatingadmissionpolicies',
    'ValidatingAdmissionPolicy',
    false,
  ),
  {
    subresources: ['status'],
    columns: [NAME_COLUMN, integerColumn('Validations'), textColumn('ParamKind'), AGE_COLUMN],
    applyDefaults: (policy) => {
      const spec = policy.spec ?? {}
      const defaultedSpec = withField(spec, 'matchConstraints', defaultMatchResources(spec.matchConstraints))
      return withField(policy, 'spec', fillDefaults(defaultedSpec, { failurePolicy: 'Fail' }))
    },
    prepareForCreate: (policy) => withMeta({ ...policy, status: {} }, { generation: 1 }),
    prepareForUpdate: (policy, old) =>
      bumpGeneration({ ...policy, status: old.status ?? {} }, old, !semanticEqual(policy.spec, old.spec)),
    validateByRules: (rules, policy) => rules.validatePolicy(policy),
    row: (policy, now) => {
      const { validations = [], paramKind } = policy.spec
      const params = paramKind === undefined ? '<unset>' : `${paramKind.apiVersion}/${paramKind.kind}`
      return [policy.metadata.name, validations.length, params, ageOf(policy, now)]
    },
  },
)
