// Separates writes to the spec from writes to the status.

import { asJson, semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import type { KubeObject } from '../../../api/objects.ts'
import { asApiObject } from '../../../api/objects.ts'
import { bumpGeneration, withMeta } from '../../strategy/kind-definition.ts'

/**
 * The strategy for kinds whose status is written only through the status subresource, and whose `generation`
 * tracks spec changes.
 */
export const STATUS_STRATEGY = {
  prepareForCreate: <T extends KubeObject>(object: T): T =>
    withMeta(shallowMerge(object, { status: {} }), { generation: 1 }),
  prepareForUpdate<T extends KubeObject>(object: T, old: T): T {
    const { status } = asJson(old)
    const withOldStatus =
      status === undefined ? omitField(object, 'status') : shallowMerge(object, { status })
    return bumpGeneration(withOldStatus, old, !semanticEqual(asJson(withOldStatus).spec, asJson(old).spec))
  },
  prepareForStatusUpdate: <T extends KubeObject>(object: T, old: T): T =>
    shallowMerge(old, { status: asJson(object).status }),
}

function omitField<T extends KubeObject>(object: T, name: string): T {
  const { [name]: _, ...rest } = asJson(object)
  return asApiObject<T>(rest)
}
