// Validates CustomResourceDefinitions. Models apiextensions-apiserver's pkg/apis/apiextensions/validation. If
// a field is identical in all versions, upstream's internal type stores it directly under `spec`, so its
// errors have that path instead of `spec.versions[i]`.

import { semanticEqual } from '../../../../simulator/json.ts'
import { isDNS1035Label, isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  FieldPath,
  forbidden,
  invalid,
  notSupported,
  required,
  tooMany,
} from '../../../api/schema/field-errors.ts'
import type { Schema } from '../../custom-schema/custom-schema.ts'
import { findUnknownFields, isSchema } from '../../custom-schema/custom-schema.ts'
import { toGoStruct } from '../../custom-validation/go-struct.ts'
import { findSchemaAtPath, validateOpenApiSchema } from '../../custom-validation/schema-rules.ts'
import { validateStructural } from '../../custom-validation/structural.ts'
import { ValueValidator } from '../../custom-validation/values.ts'
import { validateEach, validateEnum, validateNoDuplicates } from '../../strategy/field-validators.ts'
import { validateClientConfig, validateReviewVersions } from '../shared/client-config.ts'
import type { CustomResourceDefinition } from './definition.ts'

type Spec = CustomResourceDefinition['spec']
type Version = Spec['versions'][number]

const METADATA = FieldPath.root('metadata')
const SPEC = FieldPath.root('spec')
const STORED_VERSIONS_PATH = FieldPath.root('status').child('storedVersions')
const API_APPROVED_ANNOTATION = 'api-approved.kubernetes.io'
const MAX_SELECTABLE_FIELDS = 8

export function validateDefinition(
  { metadata, spec, status }: CustomResourceDefinition,
  old?: CustomResourceDefinition,
): readonly FieldError[] {
  const errors: FieldError[] = []
  const { group, names } = spec
  if (old === undefined && metadata.name !== `${names.plural}.${group}`)
    errors.push(invalid(METADATA.child('name'), metadata.name, 'must be spec.names.plural+"."+spec.group'))
  addErrors(
    errors,
    validateGroup(group),
    validateScope(spec.scope),
    validateVersions(spec),
    validateNames(names),
  )
  addErrors(errors, validateConversion(spec), validateStoredVersions(spec, status.storedVersions ?? []))
  if (spec.preserveUnknownFields === true)
    errors.push(
      invalid(
        SPEC.child('preserveUnknownFields'),
        true,
        'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
      ),
    )
  const approval = metadata.annotations?.[API_APPROVED_ANNOTATION] ?? ''
  const isApprovalNewOrChanged =
    old === undefined || approval !== (old.metadata.annotations?.[API_APPROVED_ANNOTATION] ?? '')
  const isProtectedGroup = /(?:^|\.)(?:k8s|kubernetes)\.io$/.test(group)
  if (isProtectedGroup && isApprovalNewOrChanged) addErrors(errors, validateApiApproval(approval))
  if (old !== undefined) addErrors(errors, validateSpecUpdate(spec, old.spec))
  return errors
}

function validateApiApproval(approval: string): readonly FieldError[] {
  const fieldPath = METADATA.child('annotations').key(API_APPROVED_ANNOTATION)
  const detail = (suffix: string): string =>
    `protected groups must have approval annotation "${API_APPROVED_ANNOTATION}"${suffix}, see https://github.com/kubernetes/enhancements/pull/1111`
  if (approval === '') return [required(fieldPath, detail(''))]
  return /^(unapproved|[a-zA-Z]+:\/\/[^/\s])/.test(approval)
    ? []
    : [invalid(fieldPath, approval, detail(' with either a URL or a reason starting with "unapproved"'))]
}

function validateGroup(group: string): readonly FieldError[] {
  const fieldPath = SPEC.child('group')
  if (group === '') return [required(fieldPath)]
  const messages = isDNS1123Subdomain(group)
  if (messages.length > 0) return [invalid(fieldPath, group, messages.join())]
  return group.includes('.') ? [] : [invalid(fieldPath, group, 'should be a domain with at least one dot')]
}

const SCOPES = ['Cluster', 'Namespaced']

function validateScope(scope: string): readonly FieldError[] {
  if (scope === '') return [required(SPEC.child('scope'))]
  return SCOPES.includes(scope) ? [] : [notSupported(SPEC.child('scope'), scope, SCOPES)]
}

const schemaOf = ({ schema }: Version): Schema | undefined => schema?.openAPIV3Schema as Schema | undefined

/** Returns the value that all versions share, or undefined if they differ or don't set it. */
function findCommonValue<T>(
  versions: readonly Version[],
  read: (version: Version) => T | undefined,
): T | undefined {
  const [first, ...others] = versions.map(read)
  return first !== undefined && others.every((other) => semanticEqual(other, first)) ? first : undefined
}

function validateVersions({ versions }: Spec): readonly FieldError[] {
  const errors: FieldError[] = []
  const fieldPath = SPEC.child('versions')
  const commonSchema = findCommonValue(versions, schemaOf)
  const commonColumns = findCommonValue(versions, ({ additionalPrinterColumns }) => additionalPrinterColumns)
  const commonSubresources = findCommonValue(versions, (version) => version.subresources)
  for (const [i, version] of versions.entries()) {
    const schema = schemaOf(version)
    const versionPath = fieldPath.index(i)
    if (schema === undefined) errors.push(required(versionPath.child('schema', 'openAPIV3Schema')))
    const messages = isDNS1035Label(version.name)
    if (messages.length > 0) errors.push(invalid(versionPath.child('name'), version.name, messages.join()))
    if (schema !== undefined && commonSchema === undefined)
      addErrors(errors, validateRootSchema(schema, version, versionPath.child('schema', 'openAPIV3Schema')))
    if (commonColumns === undefined) addErrors(errors, validatePrinterColumns(version, versionPath))
    if (commonSubresources === undefined) addErrors(errors, validateScaleSubresource(version, versionPath))
    addErrors(
      errors,
      validateDeprecationWarning(version, versionPath.child('deprecationWarning')),
      validateSelectableFields(
        version,
        (commonSchema === undefined ? versionPath : SPEC).child('selectableFields'),
      ),
    )
  }
  const [first] = versions
  const versionsForError = versions.map((version) =>
    toGoStruct('version', { ...version, ...(commonSchema === undefined ? {} : { schema: null }) }),
  )
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    errors.push(invalid(fieldPath, versionsForError, 'must contain unique version names'))
  if (versions.filter(({ storage }) => storage).length !== 1)
    errors.push(
      invalid(fieldPath, versionsForError, 'must have exactly one version marked as storage version'),
    )
  if (first === undefined) return errors
  const messages = first.name === '' ? [] : isDNS1035Label(first.name)
  if (messages.length > 0) errors.push(invalid(SPEC.child('version'), first.name, messages.join()))
  if (commonSchema !== undefined)
    addErrors(errors, validateRootSchema(commonSchema, first, SPEC.child('validation', 'openAPIV3Schema')))
  if (commonColumns !== undefined) addErrors(errors, validatePrinterColumns(first, SPEC))
  if (commonSubresources !== undefined) addErrors(errors, validateScaleSubresource(first, SPEC))
  return errors
}

const ALLOWED_ROOT_FIELDS =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations'
const FORBIDDEN_ROOT_FIELDS: readonly (keyof Schema)[] = [
  'allOf',
  'anyOf',
  'oneOf',
  'not',
  'additionalProperties',
  'enum',
  'default',
  'minProperties',
  'maxProperties',
  'x-kubernetes-embedded-resource',
]

function validateRootSchema(
  schema: Schema,
  { subresources }: Version,
  path: FieldPath,
): readonly FieldError[] {
  const errors: FieldError[] = []
  if (subresources?.status !== undefined && FORBIDDEN_ROOT_FIELDS.some((name) => schema[name] !== undefined))
    errors.push(
      invalid(
        path,
        toGoStruct('schema', schema),
        `only [${ALLOWED_ROOT_FIELDS}] fields are allowed at the root of the schema if the status subresource is enabled`,
      ),
    )
  if (schema.nullable === true)
    errors.push(forbidden(path.child('nullable'), 'nullable cannot be true at the root'))
  const structuralErrors = validateStructural(schema, path)
  const defaultErrors = structuralErrors.length > 0 ? [] : validateDefaults(schema, path)
  addErrors(errors, structuralErrors, defaultErrors)
  const isValid = structuralErrors.length + defaultErrors.length === 0
  addErrors(errors, validateOpenApiSchema(schema, { path, isResource: true, compileRules: isValid }))
  return errors
}

/** Checks that each default value satisfies its own schema. */
function validateDefaults(schema: Schema, path: FieldPath): readonly FieldError[] {
  const { default: defaultValue, items, properties = {}, additionalProperties } = schema
  const fieldPath = path.child('default')
  const errors =
    defaultValue === undefined
      ? []
      : [...new ValueValidator(fieldPath).validate(defaultValue, schema, fieldPath)]
  if (defaultValue !== undefined && findUnknownFields(defaultValue, schema).length > 0)
    errors.push(invalid(fieldPath, defaultValue, 'must not have unknown fields'))
  if (items !== undefined) addErrors(errors, validateDefaults(items, path.child('items')))
  for (const [name, property] of Object.entries(properties))
    addErrors(errors, validateDefaults(property, path.child('properties').key(name)))
  if (isSchema(additionalProperties))
    addErrors(errors, validateDefaults(additionalProperties, path.child('additionalProperties')))
  return errors
}

const COLUMN_FORMATS = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password']
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string']

function validatePrinterColumns(
  { additionalPrinterColumns = [] }: Version,
  path: FieldPath,
): readonly FieldError[] {
  return additionalPrinterColumns.flatMap(({ name, type, format, jsonPath }, i) => {
    const fieldPath = path.child('additionalPrinterColumns').index(i)
    const errors: FieldError[] = []
    const typeDetail = `must be one of ${COLUMN_TYPES.join()}`
    if ((name ?? '') === '') errors.push(required(fieldPath.child('name')))
    if ((type ?? '') === '') errors.push(required(fieldPath.child('type'), typeDetail))
    else if (!COLUMN_TYPES.includes(type)) errors.push(invalid(fieldPath.child('type'), type, typeDetail))
    if (format !== undefined && !COLUMN_FORMATS.includes(format))
      errors.push(invalid(fieldPath.child('format'), format, `must be one of ${COLUMN_FORMATS.join()}`))
    if ((jsonPath ?? '') === '') errors.push(required(fieldPath.child('JSONPath')))
    else addErrors(errors, validateSimpleJsonPath(jsonPath, fieldPath.child('JSONPath')))
    return errors
  })
}

const validateSimpleJsonPath = (text: string, fieldPath: FieldPath): readonly FieldError[] =>
  text.startsWith('.') ? [] : [invalid(fieldPath, text, 'must be a simple json path starting with .')]

function validateScaleSubresource({ subresources }: Version, path: FieldPath): readonly FieldError[] {
  const { scale } = subresources ?? {}
  if (scale === undefined) return []
  const pathFields = [
    ['specReplicasPath', '.spec'],
    ['statusReplicasPath', '.status'],
    ['labelSelectorPath', '.spec', '.status'],
  ] as const
  return pathFields.flatMap(([name, ...allowedRoots]) => {
    const text = scale[name] ?? ''
    const fieldPath = path.child('subresources', `scale.${name}`)
    if (text === '') return name === 'labelSelectorPath' ? [] : [required(fieldPath)]
    const errors = validateSimpleJsonPath(text, fieldPath)
    if (errors.length > 0 || allowedRoots.some((root) => text.startsWith(`${root}.`))) return errors
    return [
      invalid(
        fieldPath,
        text,
        `should be a json path under ${allowedRoots.length > 1 ? 'either ' : ''}${allowedRoots.join(' or ')}`,
      ),
    ]
  })
}

function validateNames(names: Spec['names']): readonly FieldError[] {
  const errors: FieldError[] = []
  const fieldPath = SPEC.child('names')
  for (const name of ['plural', 'singular', 'kind', 'listKind'] as const)
    if ((names[name] ?? '') === '') errors.push(required(fieldPath.child(name)))
  const validate = (path: FieldPath, text: string | undefined, allowMixedCase = false): void => {
    const messages = text === undefined ? [] : isDNS1035Label(allowMixedCase ? text.toLowerCase() : text)
    const prefix = allowMixedCase ? 'may have mixed case, but should otherwise match: ' : ''
    if (messages.length > 0) errors.push(invalid(path, text, prefix + messages.join()))
  }
  for (const name of ['plural', 'singular', 'kind', 'listKind'] as const) {
    const allowMixedCase = name === 'kind' || name === 'listKind'
    validate(fieldPath.child(name), names[name] || undefined, allowMixedCase)
  }
  for (const [i, name] of (names.shortNames ?? []).entries())
    validate(fieldPath.child('shortNames').index(i), name)
  if (names.kind !== '' && names.kind === names.listKind)
    errors.push(invalid(fieldPath.child('listKind'), names.listKind, 'kind and listKind may not be the same'))
  for (const [i, name] of (names.categories ?? []).entries())
    validate(fieldPath.child('categories').index(i), name)
  return errors
}

function validateConversion({ conversion }: Spec): readonly FieldError[] {
  const fieldPath = SPEC.child('conversion')
  const { strategy } = conversion ?? { strategy: 'None' }
  const clientConfig = conversion?.webhook?.clientConfig
  const reviewVersions = conversion?.webhook?.conversionReviewVersions ?? []
  const clientPath = fieldPath.child('webhookClientConfig')
  const reviewVersionsPath = fieldPath.child('conversionReviewVersions')
  if (strategy === 'Webhook')
    return [
      ...(clientConfig === undefined
        ? [required(clientPath, 'required when strategy is set to Webhook')]
        : validateClientConfig(clientConfig, clientPath)),
      ...(reviewVersions.length === 0
        ? [required(reviewVersionsPath)]
        : validateReviewVersions(reviewVersions, reviewVersionsPath)),
    ]
  const detail = 'should not be set when strategy is not set to Webhook'
  return [
    ...validateEnum(strategy, ['None', 'Webhook'], fieldPath.child('strategy')),
    ...(clientConfig === undefined ? [] : [forbidden(clientPath, detail)]),
    ...(reviewVersions.length === 0 ? [] : [forbidden(reviewVersionsPath, detail)]),
  ]
}

function validateDeprecationWarning(
  { deprecated, deprecationWarning: text }: Version,
  path: FieldPath,
): readonly FieldError[] {
  if (text === undefined) return []
  if (deprecated !== true) return [invalid(path, text, 'can only be set for deprecated versions')]
  if (text === '') return [invalid(path, text, 'must not be an empty string')]
  return text.length > 256 ? [invalid(path, text, 'must be <= 256 characters long')] : []
}

function validateSelectableFields(version: Version, path: FieldPath): readonly FieldError[] {
  const jsonPaths = version.selectableFields?.map(({ jsonPath = '' }) => jsonPath) ?? []
  const errors = validateEach(jsonPaths, path, (text, itemPath) => {
    const fieldPath = itemPath.child('jsonPath')
    if (text === '') return [required(fieldPath)]
    const fieldSchema = findSchemaAtPath(schemaOf(version) ?? {}, text)
    if (fieldSchema === undefined)
      return [invalid(fieldPath, text, 'is an invalid path: does not refer to a valid field')]
    if (text.startsWith('.metadata'))
      return [invalid(fieldPath, text, 'must not point to fields in metadata')]
    const detail =
      'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.'
    return ['string', 'boolean', 'integer'].includes(fieldSchema.type ?? '')
      ? []
      : [invalid(fieldPath, text, detail)]
  })
  return [
    ...errors,
    ...validateNoDuplicates(jsonPaths, path, 'jsonPath'),
    ...(jsonPaths.length > MAX_SELECTABLE_FIELDS
      ? [tooMany(path, jsonPaths.length, MAX_SELECTABLE_FIELDS)]
      : []),
  ]
}

function validateStoredVersions({ versions }: Spec, stored: readonly string[]): readonly FieldError[] {
  if (stored.length === 0)
    return [invalid(STORED_VERSIONS_PATH, undefined, 'must have at least one stored version')]
  return stored.flatMap((name, i) =>
    versions.some((version) => version.name === name)
      ? []
      : [
          invalid(
            STORED_VERSIONS_PATH.index(i),
            name,
            `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
          ),
        ],
  )
}

function validateSpecUpdate(spec: Spec, old: Spec): readonly FieldError[] {
  const immutableFields = [
    [SPEC.child('scope'), spec.scope, old.scope],
    [SPEC.child('names', 'kind'), spec.names.kind, old.names.kind],
    [SPEC.child('group'), spec.group, old.group],
    [SPEC.child('names', 'plural'), spec.names.plural, old.names.plural],
  ] as const
  return immutableFields.flatMap(([fieldPath, newValue, oldValue]) =>
    newValue === oldValue ? [] : [invalid(fieldPath, newValue, 'field is immutable')],
  )
}
