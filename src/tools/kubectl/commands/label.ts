// `kubectl label` and `kubectl annotate` set or remove keys in an object's metadata. Models
// kubectl/pkg/cmd/label and annotate, including the small differences between them.

import { isLabelValue } from '../../../cluster/api/formats/name-formats.ts'
import { CONTENT_MERGE_PATCH } from '../../../cluster/api/http.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { setOwnProperty } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { aggregateFailures, apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getMap, getString, nameOf } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, hasFilenameFlags, MUTATION_FLAGS, SELECTOR_FLAG } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { CHANGE_CAUSE } from '../command.ts'
import type { ResourceInfo } from '../objects.ts'
import { forEachObject, NO_RESOURCE, patchResourceInfo, withTypeMeta } from '../objects.ts'
import type { Pairs } from '../pairs.ts'
import { parsePairs, splitPairs } from '../pairs.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import { createResultPrinter } from '../print/result.ts'

const createMetadataCommand = (name: string, summary: string, run: NonNullable<Command['run']>): Command => ({
  name,
  summary,
  usage: `kubectl ${name} [--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [options]`,
  flags: [
    ...FILENAME_FLAGS,
    ...MUTATION_FLAGS,
    ...PRINT_FLAGS,
    SELECTOR_FLAG,
    flag('overwrite', 'bool'),
    flag('all', 'bool'),
    flag('all-namespaces', 'bool', 'A'),
    flag('field-selector'),
    flag('resource-version'),
    flag('list', 'bool'),
    flag('local', 'bool'),
  ],
  run,
})

export const label = createMetadataCommand('label', 'Update the labels on a resource', (invocation) =>
  updateMetadata(invocation, 'label', 'labels'),
)
export const annotate = createMetadataCommand(
  'annotate',
  'Update the annotations on a resource',
  (invocation) => updateMetadata(invocation, 'annotation', 'annotations'),
)

function checkPairs({ set, removed }: Pairs, pairType: string): void {
  const conflictingKeys = removed.filter((key) => set.has(key))
  if (conflictingKeys.length > 0)
    throw failure(
      pairType === 'label'
        ? 'can not both modify and remove a label in the same command'
        : `can not both modify and remove the following annotation(s) in the same command: ${conflictingKeys.join(', ')}`,
    )
  if (pairType === 'label')
    for (const [key, value] of set) {
      if (value.includes('=')) throw failure(`invalid label spec: ${key}=${value}`)
      const problems = isLabelValue(value)
      if (problems.length > 0) throw failure(`invalid label value: "${key}=${value}": ${problems.join(';')}`)
    }
}

function* updateMetadata(
  invocation: Invocation,
  pairType: string,
  field: 'labels' | 'annotations',
): Task<void> {
  const { args, flags } = invocation
  const printResult = createResultPrinter(invocation)
  const { resources, pairs: pairArgs } = splitPairs(args, pairType)
  const pairs = parsePairs(pairArgs, pairType)
  if (resources.length === 0 && !hasFilenameFlags(flags)) throw failure(NO_RESOURCE)
  if (pairArgs.length === 0 && !flags.bool('list'))
    throw failure(`at least one ${pairType} update is required`)
  checkPairs(pairs, pairType)
  const manager = `kubectl-${pairType === 'label' ? 'label' : 'annotate'}`
  const isSingleItem = impliesSingleItem(invocation, resources)
  const resourceVersion = flags.text('resource-version')
  if (resourceVersion !== '' && !isSingleItem)
    throw failure('--resource-version may only be used with a single resource')
  const visit = function* (info: ResourceInfo): Task<void> {
    const {
      object,
      type: { kind, group },
    } = info
    const current = getMap(object, 'metadata', field)
    if (flags.bool('list')) {
      const [header, indent] = isSingleItem
        ? ['', '']
        : [`Listing ${field} for ${kind}.${group}/${nameOf(object)}:\n`, ' ']
      const lines = Object.keys(current)
        .sort()
        .map((key) => `${indent}${key}=${getString(current, key)}\n`)
      yield* print(header + lines.join(''))
      return
    }
    if (pairType === 'label')
      for (const key of pairs.removed)
        if (!Object.hasOwn(current, key)) yield* print(`label "${key}" not found.\n`)
    const changes = computeChanges(current, pairs, pairType, flags.bool('overwrite'))
    const metadata = {
      ...(Object.keys(changes).length === 0 ? {} : { [field]: changes }),
      ...(resourceVersion === '' ? {} : { resourceVersion }),
    }
    const body = Object.keys(metadata).length === 0 ? {} : { metadata }
    const result = yield* patchResourceInfo(invocation, info, body, manager, CONTENT_MERGE_PATCH)
    if (!result.ok) throw apiFailure(result.status)
    const operation = pairType === 'label' ? getLabelOperation(changes, flags.bool('overwrite')) : 'annotated'
    yield* printResult(withTypeMeta(info.type, asJsonObject(result.object)), operation)
  }
  yield* forEachObject(invocation, visit, resources)
}

/** Whether the arguments specify a single object or a single file, rather than a type or a selector. */
function impliesSingleItem({ flags }: Invocation, resources: readonly string[]): boolean {
  if (flags.has('filename')) return flags.list('filename').length === 1
  if (['all', 'selector', 'field-selector'].some((name) => flags.has(name))) return false
  // An object is specified as either `TYPE/NAME` or `TYPE NAME`.
  const argsPerObject = resources[0]?.includes('/') === true ? 1 : 2
  return resources.length === argsPerObject
}

function computeChanges(
  current: JsonObject,
  { set, removed }: Pairs,
  pairType: string,
  overwrite: boolean,
): JsonObject {
  const changes: Record<string, Json> = {}
  const conflicts: string[] = []
  for (const [key, value] of set) {
    const oldValue = Object.hasOwn(current, key) ? getString(current, key) : undefined
    if (oldValue === value) continue
    if (oldValue !== undefined && key !== CHANGE_CAUSE)
      conflicts.push(`'${key}' already has a value (${oldValue})`)
    setOwnProperty(changes, key, value)
  }
  for (const key of removed) if (Object.hasOwn(current, key)) setOwnProperty(changes, key, null)
  if (conflicts.length === 0 || overwrite) return changes
  throw pairType === 'label'
    ? aggregateFailures(conflicts.map((conflict) => failure(`${conflict}, and --overwrite is false`)))
    : failure(`--overwrite is false but found the following declared annotation(s): ${conflicts.join('; ')}`)
}

function getLabelOperation(changes: JsonObject, overwrite: boolean): string {
  const values = Object.values(changes)
  if (values.length === 0) return 'not labeled'
  return !overwrite && values.every((value) => value === null) ? 'unlabeled' : 'labeled'
}
