// `kubectl edit` opens each object in the user's editor and sends the changes as a patch. If the patch is
// invalid or forbidden, the editor reopens with the error at the top. Models kubectl/pkg/cmd/util/editor.

import { CONTENT_MERGE_PATCH, CONTENT_STRATEGIC_MERGE_PATCH } from '../../../cluster/api/http.ts'
import { getStructFields } from '../../../cluster/api/schema/schema.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { editText, printError } from '../../shared/effects.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getMap, nameOf } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, MUTATION_FLAGS, omitFlags } from '../../shared/flags.ts'
import { threeWayPatch } from '../apply-patch.ts'
import type { Command, Invocation } from '../command.ts'
import { buildManifestQuery } from '../dry-run.ts'
import { parseManifests } from '../manifests/manifest.ts'
import type { ResourceInfo } from '../objects.ts'
import {
  forEachObject,
  pathOf,
  readSubresource,
  sendWriteRequest,
  toObjectTarget,
  withTypeMeta,
} from '../objects.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import type { ResultPrinter } from '../print/result.ts'
import { createResultPrinter } from '../print/result.ts'
import { withGroup } from '../resource-types.ts'
import { buildEditorFile, withoutComments } from './edit-manifest.ts'

export const edit: Command = {
  name: 'edit',
  summary: 'Edit a resource on the server',
  usage: 'kubectl edit (RESOURCE/NAME | -f FILENAME) [options]',
  flags: [
    ...FILENAME_FLAGS,
    ...omitFlags(MUTATION_FLAGS, 'dry-run'),
    ...PRINT_FLAGS,
    flag('validate', 'text', '', 'strict'),
    flag('save-config', 'bool'),
    flag('subresource'),
  ],
  *run(invocation) {
    const printResult = createResultPrinter(invocation)
    yield* forEachObject(invocation, (info) => editObject(invocation, info, printResult), invocation.args, {
      allowBareType: true,
    })
  },
}

function formatErrorComment(reason: string): string {
  if (reason === '') return ''
  const lines = reason.trimEnd().split('\n')
  const comment = lines.map((line) => `# ${line}\n`).join('')
  return `${comment}#\n`
}

/** Hides managed fields, because users don't edit them. */
function withoutManagedFields(object: JsonObject): JsonObject {
  const { managedFields: _managed, ...metadata } = getMap(object, 'metadata')
  return { ...object, metadata }
}

function* editObject(invocation: Invocation, info: ResourceInfo, printResult: ResultPrinter): Task<void> {
  const subresource = invocation.flags.text('subresource')
  const before = withoutManagedFields(
    subresource === '' ? info.object : yield* readSubresource(info, subresource),
  )
  const { name, header, text: original } = buildEditorFile(invocation, before)
  for (let text = original, errorMessage = ''; ; ) {
    const saved = yield* editText(
      invocation.editor,
      name,
      `${header}${formatErrorComment(errorMessage)}${text}`,
    )
    const edited = withoutComments(saved ?? text)
    const isEmpty = edited.trim() === ''
    if (saved === null || edited === text || isEmpty) {
      if (errorMessage !== '') throw failure('Edit cancelled, no valid changes were saved.')
      yield* printError(`Edit cancelled, ${isEmpty ? 'saved file was empty' : 'no changes made'}.\n`)
      return
    }
    text = edited
    const parsed = parseManifests(edited)
    const [after] = 'objects' in parsed ? parsed.objects : []
    if (after === undefined) {
      const reason =
        'error' in parsed ? `line ${parsed.error.line}: ${parsed.error.message}` : 'no object found'
      errorMessage = `The edited file had a syntax error: ${reason}`
    } else {
      errorMessage = yield* submitEdit(invocation, info, before, after, printResult)
      if (errorMessage === '') return
    }
  }
}

/**
 * Patches the object. Returns an empty string on success, or the message to show in the editor if the patch
 * is invalid or forbidden. Throws on other API errors.
 */
function* submitEdit(
  invocation: Invocation,
  info: ResourceInfo,
  before: JsonObject,
  after: JsonObject,
  printResult: ResultPrinter,
): Task<string> {
  const { type } = info
  const patch = threeWayPatch(type.kind, before, after, before)
  const contentType =
    getStructFields(type.kind) === undefined ? CONTENT_MERGE_PATCH : CONTENT_STRATEGIC_MERGE_PATCH
  const path = pathOf(toObjectTarget(info), invocation.flags.text('subresource') || undefined)
  const result = yield* sendWriteRequest(
    'PATCH',
    path,
    patch,
    buildManifestQuery(invocation, 'kubectl-edit'),
    contentType,
  )
  if (result.ok) {
    yield* printResult(withTypeMeta(type, asJsonObject(result.object)), 'edited')
    return ''
  }
  const { reason, details, message = '' } = result.status
  if (reason !== 'Invalid' && reason !== 'BadRequest' && reason !== 'Forbidden')
    throw apiFailure(result.status)
  const causes = (details?.causes ?? []).map(({ field = '', message: text = '' }) => `* ${field}: ${text}`)
  return [
    `${withGroup(type.resource, type.group)} "${nameOf(before)}" was not valid:`,
    ...(causes.length === 0 ? [`* ${message}`] : causes),
  ].join('\n')
}
