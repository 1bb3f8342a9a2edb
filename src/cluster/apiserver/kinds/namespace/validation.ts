// Validates Namespaces. Models kubernetes/pkg/apis/core/validation.

import type { Namespace } from '../../../api/objects.ts'
import { invalid } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC, STATUS } from '../../strategy/kind-definition.ts'
import { validateFinalizers } from '../../strategy/object-meta.ts'

export const namespaceValidation: Partial<KindValidation<Namespace>> = {
  validate: ({ spec: { finalizers = [] } }) => validateFinalizers(finalizers, SPEC.child('finalizers')),
  validateStatusUpdate: ({ metadata, status }) => {
    const isTerminating = metadata.deletionTimestamp !== undefined
    const phase = isTerminating ? 'Terminating' : 'Active'
    if (status.phase === phase) return []
    const detail = `may only be '${phase}' if \`deletionTimestamp\` is ${isTerminating ? 'not ' : ''}empty`
    return [invalid(STATUS.child('Phase'), status.phase ?? '', detail)]
  },
}
