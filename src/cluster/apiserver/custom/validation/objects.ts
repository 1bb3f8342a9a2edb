// Validates a custom object as a whole. Models apiextensions-apiserver's registry/customresource/strategy.go.
import type { Json } from '../../../../linux/encodings/json.ts'
import { asJson, own } from '../../../../linux/encodings/json.ts'
import type { KubeObject } from '../../../api/objects.ts'
import type { FieldError, FieldErrorType } from '../../../api/schema/field-errors.ts'
import { FieldPath, invalid } from '../../../api/schema/field-errors.ts'
import type { Schema } from '../custom-schema.ts'
import { duplicates } from './list-types.ts'
import { RuleValidator } from './rules.ts'
import { ValueValidator } from './values.ts'

/** Rules can't be tried on an object with one of these errors. */
const BLOCKING: readonly FieldErrorType[] = [
  ...(['FieldValueNotSupported', 'FieldValueRequired', 'FieldValueTooLong'] as const),
  ...(['FieldValueTooMany', 'FieldValueTypeInvalid'] as const),
]
const NOT_CHECKED =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'

const STATUS = FieldPath.root('status')

/** @param part the subresource that is written */
export function objectErrors(
  object: KubeObject,
  schema: Schema,
  old: KubeObject | undefined,
  part: '' | 'status',
): readonly FieldError[] {
  const before: Json | undefined = old && asJson(old)
  const json = asJson(object)
  const status = own(schema.properties ?? {}, 'status')
  const values =
    part === 'status'
      ? status === undefined || own(json, 'status') === undefined
        ? []
        : new ValueValidator(STATUS).errors(
            json.status ?? null,
            status,
            STATUS,
            old && own(asJson(old), 'status'),
          )
      : new ValueValidator().errors(json, schema, FieldPath.WHOLE, before)
  const errors = [...values, ...duplicates(json, schema)]
  if (!hasRules(schema)) return errors
  if (errors.some(({ type }) => BLOCKING.includes(type)))
    return [...errors, invalid(FieldPath.WHOLE, undefined, NOT_CHECKED)]
  return [...errors, ...new RuleValidator().errors(json, schema, FieldPath.WHOLE, before)]
}

// cache: whether schemas have rules. They belong to kinds and are frozen or shared with them.
const known = new WeakMap<Schema, boolean>()

function hasRules(schema: Schema): boolean {
  let has = known.get(schema)
  if (has === undefined) {
    const { items, properties = {}, additionalProperties } = schema
    const inner = [items, additionalProperties, ...Object.values(properties)]
    has =
      (schema['x-kubernetes-validations'] ?? []).length > 0 ||
      inner.some((one) => typeof one === 'object' && hasRules(one))
    known.set(schema, has)
  }
  return has
}
