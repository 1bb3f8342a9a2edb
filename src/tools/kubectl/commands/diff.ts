// `kubectl diff` prints a unified diff of the changes that `kubectl apply` would make. The server computes
// each merged object in a dry run. Models kubectl/pkg/cmd/diff.

import {
  CONTENT_APPLY_PATCH,
  CONTENT_MERGE_PATCH,
  CONTENT_STRATEGIC_MERGE_PATCH,
} from '../../../cluster/api/http.ts'
import { getStructFields } from '../../../cluster/api/schema/schema.ts'
import type { ApiResult } from '../../../cluster/client/index.ts'
import { api } from '../../../cluster/client/index.ts'
import { formatMicroTime } from '../../../linux/encodings/time.ts'
import { unifiedDiff } from '../../../linux/shell/programs/diff/formats.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { now, print } from '../../shared/effects.ts'
import { apiFailure, CommandFailure } from '../../shared/failure.ts'
import { asJsonObject, getField, getMap } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, SELECTOR_FLAG } from '../../shared/flags.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import { threeWayPatch } from '../apply-patch.ts'
import type { Command, Invocation } from '../command.ts'
import type { Manifest } from '../manifests/manifest-files.ts'
import { readManifests } from '../manifests/manifest-files.ts'
import type { Target } from '../objects.ts'
import {
  apiVersionOf,
  createObject,
  pathOf,
  resolveManifestTarget,
  sendWriteRequest,
  withNamespace,
  withTypeMeta,
} from '../objects.ts'
import { getLastApplied, LAST_APPLIED } from './last-applied.ts'

export const diff: Command = {
  name: 'diff',
  summary: 'Diff the live version against a would-be applied version',
  usage: 'kubectl diff -f FILENAME [options]',
  flags: [...FILENAME_FLAGS, SELECTOR_FLAG, flag('field-manager'), flag('server-side', 'bool')],
  convertFlagError: ({ stderr }) =>
    new CommandFailure(stderr.replace("--help' for usage.", "-h' for help and examples"), 2),
  *run(invocation) {
    let differs = false
    try {
      for (const manifest of readManifests(invocation)) {
        const text = yield* diffManifest(invocation, manifest)
        differs ||= text !== ''
        yield* print(text)
      }
    } catch (error) {
      throw error instanceof CommandFailure ? new CommandFailure(error.stderr, 2) : error
    }
    // As with `diff`, the exit code is 1 if there are differences, and 2 after an error.
    if (differs) throw new CommandFailure('', 1)
  },
}

/** Serializes one version of an object. A Secret shows only which of its values differ from those in `other`. */
function toComparableYaml(object: JsonObject, other: JsonObject | null, side: 'before' | 'after'): string {
  const { managedFields: _managed, ...metadata } = getMap(object, 'metadata')
  if (object.kind !== 'Secret' || object.data === undefined) return toYamlText({ ...object, metadata })
  const maskedData = Object.entries(getMap(object, 'data')).map(([key, value]) => {
    const otherValue = getField(other, 'data', key) ?? null
    const isChanged = otherValue !== null && otherValue !== value
    return [key, isChanged ? `*** (${side})` : '***']
  })
  return toYamlText({ ...object, metadata, data: Object.fromEntries(maskedData) })
}

/** Applies the manifest in a dry run. The last-applied annotation is left alone, because it would repeat every change. */
function* previewApply(
  invocation: Invocation,
  target: Target,
  modified: JsonObject,
  live: JsonObject | null,
): Task<ApiResult<unknown>> {
  const { flags } = invocation
  const isServerSide = flags.bool('server-side')
  const fieldManager = flags.text('field-manager') || (isServerSide ? 'kubectl' : 'kubectl-client-side-apply')
  const query = { dryRun: 'All', fieldManager }
  if (isServerSide)
    return yield* sendWriteRequest('PATCH', pathOf(target), modified, query, CONTENT_APPLY_PATCH)
  if (live === null) return yield* createObject(target, modified, query)
  const { kind } = target.type
  const metadata = getMap(modified, 'metadata')
  const { [LAST_APPLIED]: _applied, ...annotations } = getMap(metadata, 'annotations')
  const patch = threeWayPatch(
    kind,
    getLastApplied(live),
    { ...modified, metadata: { ...metadata, annotations } },
    live,
  )
  const contentType =
    getStructFields(kind) === undefined ? CONTENT_MERGE_PATCH : CONTENT_STRATEGIC_MERGE_PATCH
  return yield* sendWriteRequest('PATCH', pathOf(target), patch, query, contentType)
}

function* diffManifest(invocation: Invocation, manifest: Manifest): Task<string> {
  const target = yield* resolveManifestTarget(manifest, invocation)
  const { type, namespace, name } = target
  const current = yield* api.get(type, namespace, name)
  if (!current.ok && current.status.reason !== 'NotFound') throw apiFailure(current.status)
  const live = current.ok ? withTypeMeta(type, asJsonObject(current.object)) : null
  const preview = yield* previewApply(invocation, target, withNamespace(manifest.object, namespace), live)
  if (!preview.ok)
    throw apiFailure(preview.status, live === null ? '' : `error when patching "${manifest.source}"`)
  const merged = withTypeMeta(type, asJsonObject(preview.object))
  const file = [apiVersionOf(type).replace('/', '.'), type.kind, namespace ?? '', name].join('.')
  const [livePath, mergedPath] = [`/tmp/LIVE/${file}`, `/tmp/MERGED/${file}`]
  // GNU diff prints times as `2026-01-01 00:00:00.000000000 +0000`.
  const time = formatMicroTime(yield* now())
    .replace('T', ' ')
    .replace('Z', '000 +0000')
  const hunks = unifiedDiff(
    [`${livePath}\t${time}`, `${mergedPath}\t${time}`],
    live === null ? '' : toComparableYaml(live, merged, 'before'),
    toComparableYaml(merged, live, 'after'),
  )
  return hunks === '' ? '' : `diff -u -N ${livePath} ${mergedPath}\n${hunks}`
}
