// Validates CustomResourceDefinitions. Models apiextensions-apiserver's pkg/apis/apiextensions/validation. Upstream's internal
// type keeps the fields that all versions share at the top level, and errors name that path.

import { semanticEqual } from '../../../../linux/encodings/json.ts'
import { isDNS1035Label, isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  FieldPath,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../../api/schema/field-errors.ts'
import type { CustomResourceDefinition } from '../../kinds/custom-resource-definition.ts'
import type { Schema } from '../custom-schema.ts'
import { isSchema } from '../custom-schema.ts'
import { goText } from './go-text.ts'
import { schemaErrors } from './schema-rules.ts'
import { structuralErrors } from './structural.ts'
import { ValueValidator } from './values.ts'

type Spec = CustomResourceDefinition['spec']
type Version = Spec['versions'][number]

const METADATA = FieldPath.root('metadata')
const SPEC = FieldPath.root('spec')
const STORED = FieldPath.root('status').child('storedVersions')
const APPROVED = 'api-approved.kubernetes.io'

export function definitionErrors(
  { metadata, spec, status }: CustomResourceDefinition,
  old?: CustomResourceDefinition,
): readonly FieldError[] {
  const errors: FieldError[] = []
  const { group, names } = spec
  if (metadata.name !== `${names.plural}.${group}`)
    errors.push(invalid(METADATA.child('name'), metadata.name, 'must be spec.names.plural+"."+spec.group'))
  addErrors(errors, groupErrors(group), scopeErrors(spec.scope), versionErrors(spec), nameErrors(names))
  addErrors(errors, conversionErrors(spec), storedErrors(spec, status.storedVersions ?? []))
  if (spec.preserveUnknownFields === true)
    errors.push(
      invalid(
        SPEC.child('preserveUnknownFields'),
        true,
        'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
      ),
    )
  if (
    /(?:^|\.)(?:k8s|kubernetes)\.io$/.test(group) &&
    (metadata.annotations?.[APPROVED] ?? '') === '' &&
    old === undefined
  )
    errors.push(
      required(
        METADATA.child('annotations').key(APPROVED),
        `protected groups must have approval annotation "${APPROVED}", see https://github.com/kubernetes/enhancements/pull/1111`,
      ),
    )
  if (old !== undefined) addErrors(errors, changeErrors(spec, old.spec))
  return errors
}

function groupErrors(group: string): readonly FieldError[] {
  const at = SPEC.child('group')
  if (group === '') return [required(at)]
  const wrong = isDNS1123Subdomain(group)
  if (wrong.length > 0) return [invalid(at, group, wrong.join())]
  return group.includes('.') ? [] : [invalid(at, group, 'should be a domain with at least one dot')]
}

const SCOPES = ['Cluster', 'Namespaced']

function scopeErrors(scope: string): readonly FieldError[] {
  if (scope === '') return [required(SPEC.child('scope'))]
  return SCOPES.includes(scope) ? [] : [notSupported(SPEC.child('scope'), scope, SCOPES)]
}

const schemaIn = ({ schema }: Version): Schema | undefined => schema?.openAPIV3Schema as Schema | undefined

/** The value that all versions share; undefined: they differ, or have none. */
function shared<T>(versions: readonly Version[], read: (version: Version) => T | undefined): T | undefined {
  const [first, ...others] = versions.map(read)
  return first !== undefined && others.every((other) => semanticEqual(other, first)) ? first : undefined
}

function versionErrors({ versions }: Spec): readonly FieldError[] {
  const errors: FieldError[] = []
  const at = SPEC.child('versions')
  const top = shared(versions, schemaIn)
  const columns = shared(versions, ({ additionalPrinterColumns }) => additionalPrinterColumns)
  const subresources = shared(versions, (version) => version.subresources)
  for (const [i, version] of versions.entries()) {
    const schema = schemaIn(version)
    const here = at.index(i)
    if (schema === undefined) errors.push(required(here.child('schema', 'openAPIV3Schema')))
    const wrong = isDNS1035Label(version.name)
    if (wrong.length > 0) errors.push(invalid(here.child('name'), version.name, wrong.join()))
    if (schema !== undefined && top === undefined)
      addErrors(errors, wholeSchemaErrors(schema, version, here.child('schema', 'openAPIV3Schema')))
    if (columns === undefined) addErrors(errors, columnErrors(version, here))
    if (subresources === undefined) addErrors(errors, scaleErrors(version, here))
  }
  const [first] = versions
  const shown = versions.map((version) =>
    goText('version', { ...version, ...(top === undefined ? {} : { schema: null }) }),
  )
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    errors.push(invalid(at, shown, 'must contain unique version names'))
  if (versions.filter(({ storage }) => storage).length !== 1)
    errors.push(invalid(at, shown, 'must have exactly one version marked as storage version'))
  if (first === undefined) return errors
  const wrong = isDNS1035Label(first.name)
  if (wrong.length > 0) errors.push(invalid(SPEC.child('version'), first.name, wrong.join()))
  if (top !== undefined)
    addErrors(errors, wholeSchemaErrors(top, first, SPEC.child('validation', 'openAPIV3Schema')))
  if (columns !== undefined) addErrors(errors, columnErrors(first, SPEC))
  if (subresources !== undefined) addErrors(errors, scaleErrors(first, SPEC))
  return errors
}

const AT_ROOT =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations'
const NOT_AT_ROOT: readonly (keyof Schema)[] = [
  ...(['allOf', 'anyOf', 'oneOf', 'not', 'additionalProperties', 'enum', 'default'] as const),
  ...(['minProperties', 'maxProperties', 'x-kubernetes-embedded-resource'] as const),
]

function wholeSchemaErrors(
  schema: Schema,
  { subresources }: Version,
  path: FieldPath,
): readonly FieldError[] {
  const errors: FieldError[] = []
  if (subresources?.status !== undefined && NOT_AT_ROOT.some((name) => schema[name] !== undefined))
    errors.push(
      invalid(
        path,
        goText('schema', schema),
        `only [${AT_ROOT}] fields are allowed at the root of the schema if the status subresource is enabled`,
      ),
    )
  if (schema.nullable === true)
    errors.push(forbidden(path.child('nullable'), 'nullable cannot be true at the root'))
  const structural = structuralErrors(schema, path)
  const defaults = structural.length > 0 ? [] : defaultErrors(schema, path)
  addErrors(errors, structural, defaults)
  const isSound = structural.length + defaults.length === 0
  addErrors(errors, schemaErrors(schema, { path, isResource: true, compiles: isSound }))
  return errors
}

/** A default must be a right value itself. */
function defaultErrors(schema: Schema, path: FieldPath): readonly FieldError[] {
  const { default: usual, items, properties = {}, additionalProperties } = schema
  const at = path.child('default')
  const errors = usual === undefined ? [] : [...new ValueValidator(at).errors(usual, schema, at)]
  if (items !== undefined) addErrors(errors, defaultErrors(items, path.child('items')))
  for (const [name, property] of Object.entries(properties))
    addErrors(errors, defaultErrors(property, path.child('properties').key(name)))
  if (isSchema(additionalProperties))
    addErrors(errors, defaultErrors(additionalProperties, path.child('additionalProperties')))
  return errors
}

const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string']

function columnErrors({ additionalPrinterColumns = [] }: Version, path: FieldPath): readonly FieldError[] {
  return additionalPrinterColumns.flatMap(({ name, type, jsonPath }, i) => {
    const at = path.child('additionalPrinterColumns').index(i)
    const errors: FieldError[] = []
    const types = `must be one of ${COLUMN_TYPES.join()}`
    if ((name ?? '') === '') errors.push(required(at.child('name')))
    if ((type ?? '') === '') errors.push(required(at.child('type'), types))
    else if (!COLUMN_TYPES.includes(type)) errors.push(invalid(at.child('type'), type, types))
    if ((jsonPath ?? '') === '') errors.push(required(at.child('JSONPath')))
    else addErrors(errors, pathErrors(jsonPath, at.child('JSONPath')))
    return errors
  })
}

const pathErrors = (text: string, at: FieldPath): readonly FieldError[] =>
  text.startsWith('.') ? [] : [invalid(at, text, 'must be a simple json path starting with .')]

function scaleErrors({ subresources }: Version, path: FieldPath): readonly FieldError[] {
  const { scale } = subresources ?? {}
  if (scale === undefined) return []
  const parts = [
    ['specReplicasPath', '.spec'],
    ['statusReplicasPath', '.status'],
  ] as const
  return parts.flatMap(([name, below]) => {
    const text = scale[name] ?? ''
    const at = path.child('subresources', `scale.${name}`)
    if (text === '') return [required(at)]
    const errors = pathErrors(text, at)
    if (errors.length > 0 || text.startsWith(`${below}.`)) return errors
    return [invalid(at, text, `should be a json path under ${below}`)]
  })
}

function nameErrors(names: Spec['names']): readonly FieldError[] {
  const errors: FieldError[] = []
  const at = SPEC.child('names')
  for (const name of ['plural', 'singular', 'kind', 'listKind'] as const)
    if ((names[name] ?? '') === '') errors.push(required(at.child(name)))
  const validate = (path: FieldPath, text = '', isMixed = false): void => {
    const wrong = text === '' ? [] : isDNS1035Label(isMixed ? text.toLowerCase() : text)
    const before = isMixed ? 'may have mixed case, but should otherwise match: ' : ''
    if (wrong.length > 0) errors.push(invalid(path, text, before + wrong.join()))
  }
  validate(at.child('plural'), names.plural)
  validate(at.child('singular'), names.singular)
  validate(at.child('kind'), names.kind, true)
  validate(at.child('listKind'), names.listKind, true)
  for (const [i, name] of (names.shortNames ?? []).entries()) validate(at.child('shortNames').index(i), name)
  if (names.kind !== '' && names.kind === names.listKind)
    errors.push(invalid(at.child('listKind'), names.listKind, 'kind and listKind may not be the same'))
  for (const [i, name] of (names.categories ?? []).entries()) validate(at.child('categories').index(i), name)
  return errors
}

function conversionErrors({ conversion }: Spec): readonly FieldError[] {
  const at = SPEC.child('conversion')
  const { strategy = 'None', webhook } = conversion ?? {}
  if (!['None', 'Webhook'].includes(strategy))
    return [notSupported(at.child('strategy'), strategy, ['None', 'Webhook'])]
  if (strategy === 'None') return []
  const errors: FieldError[] = []
  if (webhook?.clientConfig === undefined)
    errors.push(required(at.child('webhookClientConfig'), 'required when strategy is set to Webhook'))
  if ((webhook?.conversionReviewVersions ?? []).length === 0)
    errors.push(required(at.child('conversionReviewVersions')))
  return errors
}

function storedErrors({ versions }: Spec, stored: readonly string[]): readonly FieldError[] {
  if (stored.length === 0) return [invalid(STORED, undefined, 'must have at least one stored version')]
  return stored.flatMap((name, i) =>
    versions.some((version) => version.name === name)
      ? []
      : [
          invalid(
            STORED.index(i),
            name,
            `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
          ),
        ],
  )
}

function changeErrors(spec: Spec, old: Spec): readonly FieldError[] {
  const fixed = [
    [SPEC.child('scope'), spec.scope, old.scope],
    [SPEC.child('names', 'kind'), spec.names.kind, old.names.kind],
    [SPEC.child('group'), spec.group, old.group],
    [SPEC.child('names', 'plural'), spec.names.plural, old.names.plural],
  ] as const
  return fixed.flatMap(([at, now, before]) =>
    now === before ? [] : [invalid(at, now, 'field is immutable')],
  )
}
