// The kinds that CustomResourceDefinitions add. The ID of such a kind encodes its full definition, so that a
// suspended request can be restored from the ID alone. Models the handler of apiextensions-apiserver.

import { memoize } from '../../../simulator/collections/memoize.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { asJson, getOwn, omitProperty, semanticEqual, shallowMerge } from '../../../simulator/json.ts'
import { HAS_NO_EFFECT } from '../../api/add-ons.ts'
import { evaluateJsonPath } from '../../api/json-path/evaluate.ts'
import { parseTemplate } from '../../api/json-path/parser.ts'
import { TemplateError } from '../../api/json-path/template-error.ts'
import type { KubeObject } from '../../api/objects.ts'
import { asApiObject } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { findUnknownFields, pruneAndDefault } from '../custom-schema/custom-schema.ts'
import type { CustomResourceDefinition } from '../kinds/custom-resource-definition/definition.ts'
import { AGE_COLUMN, ageOf, formatTimeSince, NAME_COLUMN } from '../kinds/shared/columns.ts'
import type { Column, KindDefinition, ScalePaths } from '../strategy/kind-definition.ts'
import { bumpGeneration, defineKind, withMeta } from '../strategy/kind-definition.ts'

interface PrinterColumn {
  readonly name: string
  readonly type: string
  readonly jsonPath: string
  readonly priority?: number
}

/** The JSON content of a custom kind's id. */
interface CustomKindDescriptor {
  readonly ref: ResourceRef<KubeObject>
  readonly singular: string
  readonly listKind: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly hasStatus: boolean
  readonly scale?: ScalePaths
  /** The CRD's `additionalPrinterColumns`, or null to show only the name and age. */
  readonly printed: readonly PrinterColumn[] | null
  readonly schema: Schema
}

const CUSTOM_ID_PREFIX = 'custom '

export const isCustomKindId = (id: string): boolean => id.startsWith(CUSTOM_ID_PREFIX)

// cache: kind IDs by CRD spec, which is frozen. Every request for a custom resource needs them.
const idsBySpec = new WeakMap<CustomResourceDefinition['spec'], readonly string[]>()

/** Returns one kind ID for each served version of a CRD. */
export function getCustomKindIds({ spec }: CustomResourceDefinition): readonly string[] {
  const ids = idsBySpec.get(spec) ?? encodeKindIds(spec)
  idsBySpec.set(spec, ids)
  return ids
}

function encodeKindIds(spec: CustomResourceDefinition['spec']): readonly string[] {
  const { group, names, scope, versions } = spec
  return versions.flatMap(({ name: version, served, schema, subresources, additionalPrinterColumns }) => {
    if (!served) return []
    const descriptor: CustomKindDescriptor = {
      ref: { group, version, resource: names.plural, kind: names.kind, namespaced: scope === 'Namespaced' },
      singular: names.singular ?? names.kind.toLowerCase(),
      listKind: names.listKind ?? `${names.kind}List`,
      shortNames: names.shortNames ?? [],
      categories: names.categories ?? [],
      hasStatus: subresources?.status !== undefined,
      ...(subresources?.scale === undefined ? {} : { scale: normalizeScalePaths(subresources.scale) }),
      printed: additionalPrinterColumns ?? null,
      schema: (schema?.openAPIV3Schema ?? {}) as Schema,
    }
    return [CUSTOM_ID_PREFIX + JSON.stringify(descriptor)]
  })
}

const normalizeScalePaths = ({
  labelSelectorPath = '',
  specReplicasPath,
  statusReplicasPath,
}: Partial<ScalePaths>): ScalePaths => ({
  labelSelectorPath,
  specReplicasPath: specReplicasPath ?? '',
  statusReplicasPath: statusReplicasPath ?? '',
})

// cache: kind definitions by ID, at most 64. Every request for a custom resource needs one.
export const getCustomDefinition = memoize(64, (id: string): KindDefinition => {
  const {
    ref,
    hasStatus,
    scale,
    printed: printerColumns,
    schema,
    ...names
  } = JSON.parse(id.slice(CUSTOM_ID_PREFIX.length)) as CustomKindDescriptor
  return defineKind(ref, {
    ...names,
    schema,
    typeName: '',
    subresources: [
      ...(hasStatus ? (['status'] as const) : []),
      ...(scale === undefined ? [] : (['scale'] as const)),
    ],
    scale,
    columns: [NAME_COLUMN, ...(printerColumns?.map(toTableColumn) ?? [AGE_COLUMN])],
    unknownFields: (object) => findUnknownFields(object, schema),
    applyDefaults: (object) => conformToSchema(object, schema),
    prepareForCreate: (object) =>
      withMeta(hasStatus ? preserveStatus(object, undefined) : object, { generation: 1 }),
    prepareForUpdate: (object, old) => {
      const updated = hasStatus ? preserveStatus(object, old) : object
      return bumpGeneration(updated, old, !semanticEqual(withoutMetadata(updated), withoutMetadata(old)))
    },
    prepareForStatusUpdate: (object, old) =>
      shallowMerge(old, { status: getField(object, 'status') }) as KubeObject,
    allowsUnqualifiedFinalizers: true,
    validateByRules: (rules, object, old) => rules.validateCustomObject(object, schema, old, ''),
    validateStatusByRules: (rules, object, old) => rules.validateCustomObject(object, schema, old, 'status'),
    warnings: () => (schema.description?.includes(HAS_NO_EFFECT) === true ? [schema.description] : []),
    row: (object, now) => [
      object.metadata.name,
      ...(printerColumns?.map((column) => formatCell(object, column, now)) ?? [ageOf(object, now)]),
    ],
  })
})

const getField = (object: KubeObject, name: string): Json | undefined => getOwn(asJson(object), name)

/** A change to anything except the metadata increments the generation. */
const withoutMetadata = (object: KubeObject): JsonObject => omitProperty(asJson(object), 'metadata')

/** Prunes the fields that the schema neither declares nor preserves, and optionally applies its defaults. */
export function conformToSchema(object: KubeObject, schema: Schema, shouldApplyDefaults = true): KubeObject {
  const { apiVersion, kind, metadata } = object
  return {
    ...(pruneAndDefault(asJson(object), schema, shouldApplyDefaults) as JsonObject),
    apiVersion,
    kind,
    metadata,
  }
}

/** Replaces the status with that of `old`, because writes to the main resource cannot change it. */
function preserveStatus(object: KubeObject, old: KubeObject | undefined): KubeObject {
  const { status: _, ...rest } = asJson(object)
  const oldStatus = old === undefined ? undefined : getField(old, 'status')
  return asApiObject(oldStatus === undefined ? rest : { ...rest, status: oldStatus })
}

const toTableColumn = ({ name, type, priority = 0 }: PrinterColumn): Column => ({
  name,
  type: type === 'integer' ? 'integer' : 'string',
  priority: priority > 0 ? 1 : 0,
})

/** The text of a cell: the first value at its path. Models apiextensions-apiserver's tableconvertor. */
function formatCell(object: KubeObject, { jsonPath, type }: PrinterColumn, now: number): string | number {
  const value = findFirstValue(asJson(object), jsonPath)
  if (value === undefined || value === null) return ''
  if (type === 'date') return formatTimeSince(String(value), now)
  if (type === 'integer' && typeof value === 'number') return value
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

/** The maximum cost of evaluating the JSONPath for one cell, measured in characters processed. */
const CELL_COST_BUDGET = 100_000

function findFirstValue(object: Json, path: string): Json | undefined {
  let remainingBudget = CELL_COST_BUDGET
  const spend = (characters: number): void => {
    remainingBudget -= characters
    if (remainingBudget < 0) throw new TemplateError('too much work')
  }
  try {
    return evaluateJsonPath(parseTemplate(`{${path}}`)[0]?.steps ?? [], [object], spend)[0]
  } catch (error) {
    if (error instanceof TemplateError) return undefined
    throw error
  }
}
