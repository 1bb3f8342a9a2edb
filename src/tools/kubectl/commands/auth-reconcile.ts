// `kubectl auth reconcile` adds the rules and subjects of manifests to existing roles and bindings. Unlike
// `apply`, it recreates a binding whose immutable `roleRef` has changed. Models
// component-helpers/auth/rbac/reconciliation, without retries on conflict.

import { findUncoveredRules } from '../../../cluster/api/policy-rules.ts'
import { api } from '../../../cluster/client/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { semanticEqual } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { printError } from '../../shared/effects.ts'
import { apiFailure, failure, visitAll } from '../../shared/failure.ts'
import { asJsonObject, getArray, getMap, getString } from '../../shared/fields.ts'
import type { Flags } from '../../shared/flags.ts'
import { DRY_RUN_FLAG, FILENAME_FLAGS, flag } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { getDryRunStrategy, isClientDryRun } from '../dry-run.ts'
import type { Manifest } from '../manifests/manifest-files.ts'
import { readManifests } from '../manifests/manifest-files.ts'
import type { Target } from '../objects.ts'
import {
  checkName,
  createObject,
  pathOf,
  resolveManifestTarget,
  sendWriteRequest,
  withNamespace,
  withTypeMeta,
} from '../objects.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import type { ResultPrinter } from '../print/result.ts'
import { createResultPrinter } from '../print/result.ts'

const RBAC_GROUP = 'rbac.authorization.k8s.io'
const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate'

export const reconcile: Command = {
  name: 'reconcile',
  summary: 'Add missing rules and subjects to roles and bindings',
  usage: 'kubectl auth reconcile -f FILENAME [options]',
  flags: [
    ...FILENAME_FLAGS,
    ...PRINT_FLAGS,
    DRY_RUN_FLAG,
    flag('remove-extra-permissions', 'bool'),
    flag('remove-extra-subjects', 'bool'),
  ],
  *run(invocation) {
    const manifests = readManifests(invocation).filter(({ object }) =>
      getString(object, 'apiVersion').startsWith(`${RBAC_GROUP}/`),
    )
    if (invocation.args.length > 0) throw failure('no arguments are allowed')
    if (getDryRunStrategy(invocation) === 'server')
      throw failure('--dry-run=server for command reconcile is not supported yet')
    const printResult = createResultPrinter(invocation)
    yield* visitAll(manifests, (manifest) => reconcileManifest(invocation, manifest, printResult))
  },
}

/** The list that is reconciled: the rules of a role, or the subjects of a binding. */
interface ReconciledList {
  readonly field: string
  readonly removalFlag: string
  /** Returns the part of `items` that `others` doesn't include. */
  subtract(items: readonly Json[], others: readonly Json[]): readonly Json[]
  /** Formats an item as Go prints a struct. */
  format(item: Json): string
}

const toRule = (rule: Json) => ({
  verbs: getArray(rule, 'verbs').map(String),
  apiGroups: getArray(rule, 'apiGroups').map(String),
  resources: getArray(rule, 'resources').map(String),
  resourceNames: getArray(rule, 'resourceNames').map(String),
  nonResourceURLs: getArray(rule, 'nonResourceURLs').map(String),
})

/** Converts `verbs` to `Verbs`, and `apiGroups` to `APIGroups`. */
const toGoName = (field: string): string => field.replace(/^api|^./, (prefix) => prefix.toUpperCase())

const RULES: ReconciledList = {
  field: 'rules',
  removalFlag: 'remove-extra-permissions',
  subtract: (items, others) => findUncoveredRules(others.map(toRule), items.map(toRule)).map(asJsonObject),
  format: (rule) =>
    Object.entries(toRule(rule))
      .map(([field, values]) => `${toGoName(field)}:[${values.join(' ')}]`)
      .join(' '),
}

const formatReference = (reference: Json | undefined): string =>
  ['kind', 'apiGroup', 'name', 'namespace']
    .map((field) => `${toGoName(field)}:${getString(reference, field)}`)
    .join(' ')

const SUBJECTS: ReconciledList = {
  field: 'subjects',
  removalFlag: 'remove-extra-subjects',
  subtract: (items, others) =>
    items.filter((item) => !others.map(formatReference).includes(formatReference(item))),
  format: formatReference,
}

interface Reconciliation {
  readonly operation: 'none' | 'create' | 'update' | 'recreate'
  readonly object: JsonObject
  readonly added: readonly Json[]
  readonly removed: readonly Json[]
}

function computeReconciliation(
  existing: JsonObject | null,
  expected: JsonObject,
  { field, removalFlag, subtract }: ReconciledList,
  flags: Flags,
): Reconciliation {
  const expectedItems = getArray(expected, field)
  if (existing === null) return { operation: 'create', object: expected, added: expectedItems, removed: [] }
  if (formatReference(existing.roleRef) !== formatReference(expected.roleRef))
    return { operation: 'recreate', object: expected, added: [], removed: [] }
  const existingItems = getArray(existing, field)
  const removesExtra = flags.bool(removalFlag)
  const added = subtract(expectedItems, existingItems)
  // The rules of an aggregated role belong to the aggregation controller.
  const removed =
    removesExtra && expected.aggregationRule === undefined ? subtract(existingItems, expectedItems) : []
  const { aggregationRule: _rule, ...otherFields } = existing
  const items = removesExtra ? expectedItems : [...existingItems, ...added]
  const object = {
    ...otherFields,
    metadata: mergeMetadata(getMap(existing, 'metadata'), getMap(expected, 'metadata')),
    ...mergeAggregationRules(removesExtra ? {} : existing, expected),
    ...(added.length + removed.length === 0 ? {} : { [field]: items }),
  }
  return { operation: semanticEqual(object, existing) ? 'none' : 'update', object, added, removed }
}

/** Adds missing labels and annotations. Existing values take precedence. */
function mergeMetadata(existing: JsonObject, expected: JsonObject): JsonObject {
  const maps = ['labels', 'annotations']
    .filter((field) => Object.keys(getMap(expected, field)).length > 0)
    .map((field) => [field, { ...getMap(expected, field), ...getMap(existing, field) }])
  return { ...existing, ...Object.fromEntries(maps) }
}

function mergeAggregationRules(existing: JsonObject, expected: JsonObject): JsonObject {
  if (expected.aggregationRule === undefined) return {}
  const clusterRoleSelectors = [existing, expected]
    .flatMap((role) => getArray(role, 'aggregationRule', 'clusterRoleSelectors'))
    .filter((selector, index, all) => all.findIndex((other) => semanticEqual(other, selector)) === index)
  return { aggregationRule: { clusterRoleSelectors } }
}

function* reconcileManifest(
  invocation: Invocation,
  manifest: Manifest,
  printResult: ResultPrinter,
): Task<void> {
  const target = yield* resolveManifestTarget(manifest, invocation)
  checkName(target)
  const { type, namespace, name } = target
  const current = yield* api.get(type, namespace, name)
  if (!current.ok && current.status.reason !== 'NotFound') throw apiFailure(current.status)
  const existing = current.ok ? asJsonObject(current.object) : null
  const list = type.kind.endsWith('Binding') ? SUBJECTS : RULES
  const result = computeReconciliation(
    existing,
    withNamespace(manifest.object, namespace),
    list,
    invocation.flags,
  )
  const isProtected = getString(existing, 'metadata', 'annotations', AUTOUPDATE) === 'false'
  const object = isProtected || isClientDryRun(invocation) ? result.object : yield* write(target, result)
  yield* printResult(withTypeMeta(type, object), 'reconciled')
  if (result.operation === 'none') return
  const formatSection = (title: string, items: readonly Json[]): string =>
    items.length === 0 ? '' : `\t${title}:\n${items.map((item) => `\t\t{${list.format(item)}}\n`).join('')}`
  const caveat = isProtected ? `, but object opted out (${AUTOUPDATE}: false)` : ''
  yield* printError(
    `\treconciliation required ${result.operation}${caveat}\n` +
      formatSection(`missing ${list.field} added`, result.added) +
      formatSection(`extra ${list.field} removed`, result.removed),
  )
}

function* write(target: Target, { operation, object }: Reconciliation): Task<JsonObject> {
  if (operation === 'none') return object
  if (operation === 'recreate') {
    const deleted = yield* api.delete(target.type, target.namespace, target.name)
    if (!deleted.ok && deleted.status.reason !== 'NotFound') throw apiFailure(deleted.status)
  }
  if (operation === 'create' && target.namespace !== null) yield* tryCreateNamespace(target.namespace)
  const result = yield* operation === 'update'
    ? sendWriteRequest('PUT', pathOf(target), object, {})
    : createObject(target, object, {})
  if (!result.ok) throw apiFailure(result.status)
  return asJsonObject(result.object)
}

/** A user who may not create namespaces can still reconcile roles in an existing one. */
function* tryCreateNamespace(name: string): Task<void> {
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } }
  const result = yield* sendWriteRequest('POST', '/api/v1/namespaces', namespace, {})
  if (!result.ok && !['AlreadyExists', 'Forbidden'].includes(result.status.reason ?? ''))
    throw apiFailure(result.status)
}
