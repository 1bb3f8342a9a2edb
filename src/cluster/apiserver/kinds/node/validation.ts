// Validates Nodes. Models kubernetes/pkg/apis/core/validation.

import { semanticEqual } from '../../../../simulator/json.ts'
import { isValidCIDR } from '../../../api/formats/ip-formats.ts'
import { isLabelValue, isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { Node, NodeStatus } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../../api/schema/field-errors.ts'
import { TAINT_EFFECTS, validateEach, validateFormat } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { METADATA, SPEC, STATUS } from '../../strategy/kind-definition.ts'
import { isBlank } from '../../strategy/object-meta.ts'
import { hasDuplicateIPFamily } from '../shared/ip-families.ts'

export const nodeValidation: Partial<KindValidation<Node>> = {
  validate: (node) => [...validateNode(node), ...validateNodeResources(node.status)],
  validateUpdate: (node, old) => [...validateNode(node), ...validateSpecUpdate(node, old)],
}

function validateNode(node: Node): FieldError[] {
  const errors: FieldError[] = []
  // Upstream reports taint errors under `metadata`, although taints are in the spec.
  const path = METADATA.child('taints')
  const seenTaints = new Set<string>()
  node.spec.taints?.forEach((taint, index) => {
    const taintPath = path.index(index)
    for (const message of isQualifiedName(taint.key ?? ''))
      errors.push(invalid(taintPath.child('key'), taint.key ?? '', message))
    const problems = isLabelValue(taint.value ?? '')
    if (problems.length > 0) errors.push(invalid(taintPath.child('value'), taint.value, problems.join(';')))
    if (isBlank(taint.effect)) errors.push(required(taintPath.child('effect')))
    else if (!TAINT_EFFECTS.includes(taint.effect)) {
      errors.push(notSupported(taintPath.child('effect'), taint.effect, TAINT_EFFECTS))
    }
    const key = `${taint.key}:${taint.effect}`
    if (seenTaints.has(key)) {
      // Upstream prints its internal type here, so the fields have their Go names.
      const { key: Key, value: Value = '', effect: Effect, timeAdded: TimeAdded = null } = taint
      const error = duplicate(taintPath, { Key, Value, Effect, TimeAdded })
      errors.push({ ...error, body: `${error.body}: taints must be unique by key and effect pair` })
    }
    seenTaints.add(key)
  })
  const { podCIDRs = [] } = node.spec
  const cidrsPath = SPEC.child('podCIDRs')
  addErrors(
    errors,
    validateEach(podCIDRs, cidrsPath, (cidr, cidrPath) => validateFormat(cidr, isValidCIDR, cidrPath)),
  )
  if (hasDuplicateIPFamily(podCIDRs))
    errors.push(invalid(cidrsPath, podCIDRs, 'may specify no more than one CIDR for each IP family'))
  return errors
}

const validateNodeResources = (status: NodeStatus): FieldError[] =>
  (['capacity', 'allocatable'] as const).flatMap((field) =>
    Object.entries(status[field] ?? {}).flatMap(([name, quantity]) =>
      quantity.startsWith('-')
        ? [invalid(STATUS.child(field, name), quantity, 'must be greater than or equal to 0')]
        : [],
    ),
  )

function validateSpecUpdate(node: Node, old: Node): FieldError[] {
  const errors: FieldError[] = []
  const oldCIDRs = old.spec.podCIDRs ?? []
  if (oldCIDRs.length > 0 && !semanticEqual(oldCIDRs, node.spec.podCIDRs)) {
    errors.push(
      forbidden(SPEC.child('podCIDRs'), 'node updates may not change podCIDR except from "" to valid'),
    )
  }
  if (!isBlank(old.spec.providerID) && old.spec.providerID !== node.spec.providerID) {
    errors.push(
      forbidden(SPEC.child('providerID'), 'node updates may not change providerID except from "" to valid'),
    )
  }
  return errors
}
