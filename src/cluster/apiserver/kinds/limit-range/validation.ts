// Validates LimitRanges. Models kubernetes/pkg/apis/core/validation.

import { isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { Quantity } from '../../../api/formats/quantity.ts'
import { compareQuantities, formatQuantity, mustParseQuantity } from '../../../api/formats/quantity.ts'
import type { Amounts } from '../../../api/quota/amounts.ts'
import { parseResourceList } from '../../../api/quota/amounts.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { addErrors, duplicate, forbidden, invalid, required } from '../../../api/schema/field-errors.ts'
import {
  isOvercommitAllowed,
  validateContainerResourceName,
  validateResourceName,
} from '../../pod-spec/resources-validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import type { LimitRange, LimitRangeField, LimitRangeItem } from './definition.ts'
import { LIMIT_RANGE_FIELDS } from './definition.ts'

export const limitRangeValidation: Partial<KindValidation<LimitRange>> = {
  validate,
  validateUpdate: validate,
}

function validate({ spec }: LimitRange): FieldError[] {
  const errors: FieldError[] = []
  const types = new Set<string>()
  for (const [index, item] of spec.limits.entries()) {
    const path = SPEC.child('limits').index(index)
    const { type = '' } = item
    addErrors(errors, validateType(type, path.child('type')))
    if (types.has(type)) errors.push(duplicate(path.child('type'), type))
    types.add(type)
    addErrors(errors, validateItem(item, path))
  }
  return errors
}

function validateType(type: string, path: FieldPath): FieldError[] {
  const errors = isQualifiedName(type).map((message) => invalid(path, type, message))
  if (
    errors.length === 0 &&
    !type.includes('/') &&
    !['Pod', 'Container', 'PersistentVolumeClaim'].includes(type)
  )
    errors.push(invalid(path, type, 'must be a standard limit type or fully qualified'))
  return errors
}

function validateItem(item: LimitRangeItem, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const isPodLimit = item.type === 'Pod'
  const names = new Set<string>()
  for (const field of LIMIT_RANGE_FIELDS) {
    if (isPodLimit && (field === 'default' || field === 'defaultRequest')) {
      if (Object.keys(item[field] ?? {}).length > 0)
        errors.push(forbidden(path.child(field), "may not be specified when `type` is 'Pod'"))
      continue
    }
    const validateName =
      isPodLimit || item.type === 'Container' ? validateContainerResourceName : validateResourceName
    for (const name of Object.keys(item[field] ?? {})) {
      addErrors(errors, validateName(name, path.child(field).key(name)))
      names.add(name)
    }
  }
  if (item.type === 'PersistentVolumeClaim' && !('storage' in { ...item.min, ...item.max })) {
    const detail = 'either minimum or maximum storage value is required, but neither was provided'
    errors.push(required(path.child('limits'), detail))
  }
  for (const name of names) addErrors(errors, validateResourceBounds(item, name, path))
  return errors
}

/**
 * Checks that minimum ≤ default request ≤ default limit ≤ maximum, and that `maxLimitRequestRatio` is between
 * 1 and maximum / minimum.
 */
function validateResourceBounds(item: LimitRangeItem, name: string, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  const getQuantity = (field: LimitRangeField): Quantity | undefined =>
    (parseResourceList(item[field]) as Amounts).get(name)
  const min = getQuantity('min')
  const max = getQuantity('max')
  const limit = getQuantity('default')
  const request = getQuantity('defaultRequest')
  const ratio = getQuantity('maxLimitRequestRatio')
  const checkAtMost = (
    [lower, lowerLabel]: readonly [Quantity | undefined, string],
    [upper, upperLabel]: readonly [Quantity | undefined, string],
    errorField: LimitRangeField,
  ): void => {
    if (lower === undefined || upper === undefined || compareQuantities(lower, upper) <= 0) return
    const detail = `${lowerLabel} value ${formatQuantity(lower)} is greater than ${upperLabel} value ${formatQuantity(upper)}`
    errors.push(invalid(path.child(errorField).key(name), item[errorField]?.[name], detail))
  }
  checkAtMost([min, 'min'], [max, 'max'], 'min')
  checkAtMost([min, 'min'], [request, 'default request'], 'defaultRequest')
  checkAtMost([request, 'default request'], [max, 'max'], 'defaultRequest')
  checkAtMost([request, 'default request'], [limit, 'default limit'], 'defaultRequest')
  checkAtMost([min, 'min'], [limit, 'default'], 'default')
  checkAtMost([limit, 'default'], [max, 'max'], 'default')
  const ratioPath = path.child('maxLimitRequestRatio').key(name)
  if (ratio !== undefined && compareQuantities(ratio, mustParseQuantity('1')) < 0)
    errors.push(invalid(ratioPath, formatQuantity(ratio), `ratio ${formatQuantity(ratio)} is less than 1`))
  if (ratio !== undefined && min !== undefined && max !== undefined) {
    const maxRatio = Number(max.nano) / Number(min.nano)
    if (Number(ratio.nano) / 1e9 > maxRatio) {
      const detail = `ratio ${formatQuantity(ratio)} is greater than max/min = ${maxRatio.toFixed(6)}`
      errors.push(invalid(ratioPath, formatQuantity(ratio), detail))
    }
  }
  if (
    !isOvercommitAllowed(name) &&
    limit !== undefined &&
    request !== undefined &&
    compareQuantities(limit, request) !== 0
  ) {
    const detail = `default value ${formatQuantity(limit)} must equal to defaultRequest value ${formatQuantity(request)} in ${name}`
    errors.push(invalid(path.child('defaultRequest').key(name), formatQuantity(request), detail))
  }
  return errors
}
