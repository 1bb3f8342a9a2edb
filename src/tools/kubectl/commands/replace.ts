// kubectl replace: overwrites an object with a manifest. With --force, deletes the object and creates a new one. Models
// kubectl/pkg/cmd/replace.

import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { apiFailure, failure, visitAll } from '../../shared/failure.ts'
import { asJsonObject, getMap, getString } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, MUTATION_FLAGS, omitFlags } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { buildManifestQuery, getDryRunStrategy, isClientDryRun } from '../dry-run.ts'
import type { Manifest } from '../manifests/manifest-files.ts'
import { readManifests } from '../manifests/manifest-files.ts'
import type { Target } from '../objects.ts'
import {
  assertNoResourceArgs,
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
import { neverRetry, waitForDeletion } from '../wait-for.ts'
import { formatDeletedMessage } from './delete.ts'
import { LAST_APPLIED, withLastApplied } from './last-applied.ts'

const FIELD_MANAGER = 'kubectl-replace'

export const replace: Command = {
  name: 'replace',
  summary: 'Replace a resource by file name or stdin',
  usage: 'kubectl replace -f FILENAME [options]',
  flags: [
    ...FILENAME_FLAGS,
    ...omitFlags(MUTATION_FLAGS, 'record'),
    ...PRINT_FLAGS,
    flag('validate', 'text', '', 'strict'),
    flag('save-config', 'bool'),
    flag('force', 'bool'),
    flag('grace-period', 'number'),
    flag('timeout', 'duration'),
  ],
  *run(invocation) {
    const { args, flags } = invocation
    if (flags.number('grace-period') !== undefined && !flags.bool('force'))
      throw failure('--grace-period must have --force specified')
    if (flags.bool('force') && getDryRunStrategy(invocation) !== 'none')
      throw failure('--dry-run can not be used when --force is set')
    const printResult = createResultPrinter(invocation)
    const manifests = readManifests(invocation)
    assertNoResourceArgs(args)
    yield* visitAll(manifests, (manifest) => replaceObject(invocation, manifest, printResult))
  },
}

function* replaceObject(invocation: Invocation, manifest: Manifest, printResult: ResultPrinter): Task<void> {
  const { source, object: parsedObject } = manifest
  const target = yield* resolveManifestTarget(manifest, invocation)
  checkName(target, 'replacing')
  // Update the last-applied annotation if the manifest has one, so a later `apply` compares with this manifest.
  const hasLastApplied = getString(getMap(parsedObject, 'metadata', 'annotations'), LAST_APPLIED) !== ''
  const object =
    hasLastApplied || invocation.flags.bool('save-config')
      ? withLastApplied(parsedObject, target.namespace)
      : parsedObject
  if (isClientDryRun(invocation)) {
    yield* printResult(withNamespace(object, target.namespace), 'replaced')
    return
  }
  if (invocation.flags.bool('force')) yield* deleteAndWait(invocation, target)
  const query = buildManifestQuery(invocation, FIELD_MANAGER)
  const result = invocation.flags.bool('force')
    ? yield* createObject(target, withoutVersionAndUid(object), query)
    : yield* sendWriteRequest('PUT', pathOf(target), object, query)
  if (!result.ok) throw apiFailure(result.status, `error when replacing "${source}"`)
  yield* printResult(withTypeMeta(target.type, asJsonObject(result.object)), 'replaced')
}

function* deleteAndWait({ flags }: Invocation, target: Target): Task<void> {
  const { type, namespace, name } = target
  const grace = flags.number('grace-period') ?? -1
  const deleted = yield* api.delete(type, namespace, name, {
    propagationPolicy: 'Background',
    // Send at least 1, because a grace period of 0 could lose data.
    ...(grace < 0 ? {} : { gracePeriodSeconds: Math.max(grace, 1) }),
  })
  if (!deleted.ok && deleted.status.reason === 'NotFound') return
  if (!deleted.ok) throw apiFailure(deleted.status, `error when deleting "${target.source ?? ''}"`)
  yield* print(`${formatDeletedMessage(target)}\n`)
  yield* waitForDeletion(target, asJsonObject(deleted.object), flags.text('timeout'), neverRetry)
}

/** Removes the `resourceVersion` and `uid`, which identify the deleted object. */
function withoutVersionAndUid(object: JsonObject): JsonObject {
  const { resourceVersion: _version, uid: _uid, ...metadata } = getMap(object, 'metadata')
  return { ...object, metadata }
}
