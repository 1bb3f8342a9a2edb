// Validates CSINodes. Models kubernetes/pkg/apis/storage/validation.

import { semanticEqual } from '../../../../simulator/json.ts'
import { isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import { validateDriverName } from '../../pod-spec/storage-sources.ts'
import {
  validateEach,
  validateNoDuplicates,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'
import type { CSINode } from './definition.ts'

function validateCsiNode({ spec: { drivers } }: CSINode, old?: CSINode): readonly FieldError[] {
  const path = SPEC.child('drivers')
  const errors = validateEach(drivers, path, (driver, itemPath) => {
    const { name, nodeID = '', allocatable, topologyKeys = [] } = driver
    const oldDriver = old?.spec.drivers.find((candidate) => candidate.name === name)
    // Only `allocatable` is mutable.
    const changesImmutableField =
      oldDriver !== undefined &&
      !semanticEqual({ ...driver, allocatable: {} }, { ...oldDriver, allocatable: {} })
    return [
      ...validateDriverName(name, itemPath.child('name')),
      ...validateRequiredFormat(
        nodeID,
        ({ length }) => (length > 256 ? ['must be 256 characters or less'] : []),
        itemPath.child('nodeID'),
      ),
      ...validateNonnegativeField(allocatable?.count, itemPath.child('allocatable', 'count')),
      ...topologyKeys.flatMap((key) => validateRequiredFormat(key, isQualifiedName, itemPath)),
      ...validateNoDuplicates(topologyKeys, itemPath.child('topologyKeys')),
      ...(changesImmutableField ? validateImmutableField(driver, oldDriver, path) : []),
    ]
  })
  return [
    ...errors,
    ...validateNoDuplicates(
      drivers.map(({ name }) => name),
      path,
      'name',
    ),
  ]
}

export const csiNodeValidation: Partial<KindValidation<CSINode>> = {
  validate: validateCsiNode,
  validateUpdate: validateCsiNode,
}
