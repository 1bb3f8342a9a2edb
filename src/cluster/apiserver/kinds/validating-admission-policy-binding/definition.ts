// A ValidatingAdmissionPolicyBinding selects where a policy applies. Models
// kubernetes/pkg/registry/admissionregistration, its defaults and its printer.

import type * as admissionV1 from 'kubernetes-types/admissionregistration/v1'
import { semanticEqual } from '../../../../simulator/json.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import type { Version } from '../shared/admission-policy.ts'
import { defaultMatchResources, GROUP } from '../shared/admission-policy.ts'
import { AGE_COLUMN, ageOf, formatSelectorCell, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export interface ValidatingAdmissionPolicyBinding
  extends StoredObject<Version, 'ValidatingAdmissionPolicyBinding', ObjectMeta> {
  readonly spec: Immutable<admissionV1.ValidatingAdmissionPolicyBindingSpec>
}

export const validatingAdmissionPolicyBindingKind = defineKind(
  resourceRef<ValidatingAdmissionPolicyBinding>(
    GROUP,
    'validatingadmissionpolicybindings',
    'ValidatingAdmissionPolicyBinding',
    false,
  ),
  {
    columns: [NAME_COLUMN, textColumn('PolicyName'), textColumn('ParamRef'), AGE_COLUMN],
    applyDefaults: (binding) => {
      const spec = binding.spec ?? {}
      return withField(
        binding,
        'spec',
        withField(spec, 'matchResources', defaultMatchResources(spec.matchResources)),
      )
    },
    prepareForCreate: (binding) => withMeta(binding, { generation: 1 }),
    prepareForUpdate: (binding, old) => bumpGeneration(binding, old, !semanticEqual(binding.spec, old.spec)),
    validateByRules: (rules, binding) => rules.validateBinding(binding),
    row: (binding, now) => [
      binding.metadata.name,
      binding.spec.policyName ?? '',
      formatParamRef(binding.spec.paramRef),
      ageOf(binding, now),
    ],
  },
)

function formatParamRef(ref: ValidatingAdmissionPolicyBinding['spec']['paramRef']): string {
  if (ref === undefined) return '<unset>'
  const { name = '', namespace = '', selector } = ref
  if (selector !== undefined) return formatSelectorCell(selector)
  return namespace === '' ? name : `${namespace}/${name}`
}
