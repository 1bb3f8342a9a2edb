// `kubectl patch` sends a user-supplied patch to the server. Models kubectl/pkg/cmd/patch.
import {
  CONTENT_JSON_PATCH,
  CONTENT_MERGE_PATCH,
  CONTENT_STRATEGIC_MERGE_PATCH,
} from '../../../cluster/api/http.ts'
import { apiVersionOf } from '../../../cluster/api/objects.ts'
import type { Json } from '../../../simulator/json.ts'
import { deepEqual, getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { readYaml, YamlReadError } from '../../shared/bounded-yaml.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, MUTATION_FLAGS } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { changeCausePatch } from '../command.ts'
import { buildWriteQuery } from '../dry-run.ts'
import { readCommandFile } from '../manifests/files.ts'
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
import { createResultPrinter } from '../print/result.ts'

const UNSUPPORTED_MEDIA_TYPE = 415

const PATCH_CONTENT_TYPES: Readonly<Record<string, string>> = {
  json: CONTENT_JSON_PATCH,
  merge: CONTENT_MERGE_PATCH,
  strategic: CONTENT_STRATEGIC_MERGE_PATCH,
}

export const patch: Command = {
  name: 'patch',
  summary: 'Update fields of a resource',
  usage: 'kubectl patch (-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]',
  flags: [
    flag('patch', 'text', 'p'),
    flag('patch-file'),
    flag('type'),
    flag('subresource'),
    ...FILENAME_FLAGS,
    ...MUTATION_FLAGS,
    ...PRINT_FLAGS,
  ],
  *run(invocation) {
    const { flags } = invocation
    const printResult = createResultPrinter(invocation)
    const body = readPatch(invocation)
    const type = flags.text('type').toLowerCase() || 'strategic'
    const contentType = getOwn(PATCH_CONTENT_TYPES, type)
    if (contentType === undefined)
      throw failure(`--type must be one of [json merge strategic], not "${flags.text('type')}"`)
    const visit = function* (info: ResourceInfo): Task<void> {
      const subresource = flags.text('subresource') || undefined
      const before = subresource === undefined ? info.object : yield* readSubresource(info, subresource)
      const path = pathOf(toObjectTarget(info), subresource)
      const query = buildWriteQuery(invocation, 'kubectl-patch')
      const result = yield* sendWriteRequest('PATCH', path, body, query, contentType)
      if (!result.ok && result.status.code === UNSUPPORTED_MEDIA_TYPE) {
        const kind = `${apiVersionOf(info.type)}, Kind=${info.type.kind}`
        throw failure(`${contentType} is not supported by ${kind}: ${result.status.message}`)
      }
      if (!result.ok) throw apiFailure(result.status)
      const patched = asJsonObject(result.object)
      const isUnchanged = deepEqual(withTypeMeta(info.type, before), withTypeMeta(info.type, patched))
      if (invocation.changeCause !== '')
        yield* sendWriteRequest('PATCH', path, changeCausePatch(invocation), query, CONTENT_MERGE_PATCH)
      // A subresource response can have a different kind, such as Scale.
      const printable = patched.kind === undefined ? withTypeMeta(info.type, patched) : patched
      yield* printResult(printable, `patched${isUnchanged ? ' (no change)' : ''}`)
    }
    yield* forEachObject(invocation, visit)
  },
}

function readPatch({ flags, files }: Invocation): Json {
  const file = flags.text('patch-file')
  if (flags.text('patch') !== '' && file !== '')
    throw failure('cannot specify --patch and --patch-file together')
  if (flags.text('patch') === '' && file === '')
    throw failure('must specify --patch or --patch-file containing the contents of the patch')
  const source = file === '' ? flags.text('patch') : readCommandFile(files, file)
  if (source === undefined)
    throw failure(`unable to read patch file: open ${file}: no such file or directory`)
  const [body] = parsePatchDocuments(source)
  if (isJsonObject(body) || (body !== undefined && isJsonArray(body))) return body
  throw failure(`unable to parse "${source}": it is no object`)
}

function parsePatchDocuments(source: string): readonly Json[] {
  try {
    // `readYaml` returns only plain JSON data.
    return Array.from(readYaml(source), ({ value }) => value as Json)
  } catch (error) {
    if (!(error instanceof YamlReadError)) throw error
    const linePrefix = error.line === 0 ? '' : `line ${error.line}: `
    throw failure(`unable to parse "${source}": yaml: ${linePrefix}${error.message}`)
  }
}
