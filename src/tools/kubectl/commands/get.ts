// `kubectl get` prints server-side tables, or objects in another output format. Models kubectl/pkg/cmd/get.

import { formatBody, parseRequestUri } from '../../../cluster/api/http-text.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { now, print, printError } from '../../shared/effects.ts'
import { aggregateFailures, apiFailure, CommandFailure, failure } from '../../shared/failure.ts'
import { FILENAME_FLAGS, flag, hasFilenameFlags, SELECTOR_FLAG } from '../../shared/flags.ts'
import { followAll } from '../../shared/streams.ts'
import type { Command, Invocation } from '../command.ts'
import { findTargets, scopeOf, withTypeMeta } from '../objects.ts'
import { createCustomColumnsPrinter } from '../print/custom-columns.ts'
import type { Printer } from '../print/format.ts'
import { createPrinter, PRINT_FLAGS } from '../print/format.ts'
import { sortByJsonPath } from '../print/sort-by.ts'
import type { Table } from '../print/table.ts'
import { appendRows, asTable, printTables } from '../print/table.ts'
import { findTypes } from '../resource-types.ts'
import type { Query } from './get-fetch.ts'
import { buildTableOptions, extractListItems, fetchAllPages, TABLE_ACCEPT } from './get-fetch.ts'
import { watch } from './get-watch.ts'

const TABLE_FORMATS = ['wide', 'custom-columns', 'custom-columns-file']

export const get: Command = {
  name: 'get',
  suggestedFor: ['list', 'ps'],
  summary: 'Display one or many resources',
  usage:
    'kubectl get [(-o|--output=)json|yaml|name|go-template|jsonpath|custom-columns|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags]',
  flags: [
    ...PRINT_FLAGS,
    ...FILENAME_FLAGS,
    SELECTOR_FLAG,
    flag('all-namespaces', 'bool', 'A'),
    flag('field-selector'),
    flag('show-labels', 'bool'),
    flag('label-columns', 'slice', 'L'),
    flag('watch', 'bool', 'w'),
    flag('watch-only', 'bool'),
    flag('output-watch-events', 'bool'),
    flag('no-headers', 'bool'),
    flag('show-kind', 'bool'),
    flag('ignore-not-found', 'bool'),
    flag('sort-by'),
    flag('chunk-size', 'number'),
    flag('subresource'),
    flag('raw'),
  ],
  run: runGet,
}

function* runGet(invocation: Invocation): Task<void> {
  const { args, flags } = invocation
  if (flags.text('raw') !== '') {
    yield* getRaw(invocation)
    return
  }
  const output = flags.text('output')
  const isWatch = flags.bool('watch') || flags.bool('watch-only')
  if (flags.bool('show-labels') && output !== '' && output !== 'wide')
    throw failure(`--show-labels option cannot be used with ${output} printer`)
  if (flags.bool('output-watch-events') && !isWatch)
    throw failure('--output-watch-events option can only be used with --watch or --watch-only')
  if (args.length === 0 && !hasFilenameFlags(flags)) throw missingResourceError(invocation)
  const printer = createObjectPrinter(invocation)
  const queries = yield* buildQueries(invocation)
  if (isWatch) yield* watch(invocation, queries, printer)
  else if (printer === null) yield* showTables(invocation, queries)
  else yield* showObjects(invocation, queries, printer)
}

const missingResourceError = ({ command }: Invocation): CommandFailure =>
  new CommandFailure(
    `You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\nerror: Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).\nSee '${command} -h' for help and examples\n`,
  )

/** Returns the printer for the `-o` format, or null if the output is a server-side table. */
function createObjectPrinter(invocation: Invocation): Printer | null {
  const printer = createPrinter(invocation, TABLE_FORMATS)
  if (printer !== null) return printer
  const hasCustomColumns = invocation.flags.text('output').startsWith('custom-columns')
  return hasCustomColumns ? createCustomColumnsPrinter(invocation) : null
}

/** Prints the server's response unchanged, as in `kubectl get --raw /healthz`. */
function* getRaw({ args, flags }: Invocation): Task<void> {
  const uri = flags.text('raw')
  if (args.length > 0) throw failure('arguments may not be passed when --raw is specified')
  if (flags.has('output')) throw failure('--raw and --output are mutually exclusive')
  if (!uri.startsWith('/'))
    throw failure(`--raw must be a valid URL path: parse ${JSON.stringify(uri)}: invalid URI for request`)
  const { path, query } = parseRequestUri(uri)
  if ('watch' in query || 'follow' in query || path.includes('/watch/'))
    return yield* followAll([{ path, query, prefix: '' }], (_, text) => text)
  const result = yield* api.raw({ method: 'GET', path, query, headers: { accept: 'application/json' } })
  if (!result.ok) throw apiFailure(result.status)
  yield* print(formatBody(result.object))
}

function* buildQueries(invocation: Invocation): Task<readonly Query[]> {
  const { args, flags, namespace } = invocation
  const [first = '', ...names] = args
  if (hasFilenameFlags(flags) || names.length > 0 || first.includes('/')) {
    if (flags.bool('all-namespaces') && !hasFilenameFlags(flags))
      throw failure('a resource cannot be retrieved by name across all namespaces')
    return yield* findTargets(invocation)
  }
  const types = yield* findTypes(first)
  return types.map((type) => ({
    type,
    namespace: flags.bool('all-namespaces') ? null : scopeOf(type, namespace),
    name: null,
  }))
}

/**
 * Runs all queries. Errors are returned instead of thrown, so that the caller can print the successful
 * results first.
 */
function* fetchAll(
  invocation: Invocation,
  queries: readonly Query[],
  accept: string,
  onResponse: (query: Query, body: JsonObject) => void,
): Task<readonly CommandFailure[]> {
  const failures: CommandFailure[] = []
  for (const query of queries) {
    const result = yield* fetchAllPages(invocation, query, accept)
    if (result.ok) onResponse(query, result.body)
    else if (result.status.reason !== 'NotFound' || !invocation.flags.bool('ignore-not-found'))
      failures.push(apiFailure(result.status))
  }
  return failures
}

function* showTables(invocation: Invocation, queries: readonly Query[]): Task<void> {
  const { flags } = invocation
  const tables: Table[] = []
  const successfulQueries: Query[] = []
  const nowMicros = yield* now()
  const failures = yield* fetchAll(invocation, queries, TABLE_ACCEPT, (query, body) => {
    successfulQueries.push(query)
    const table = asTable(query.type, body, nowMicros)
    const last = tables.at(-1)
    // Objects of the same type that were requested by name share a table.
    if (last?.type.resource === table.type.resource && query.name !== null)
      tables[tables.length - 1] = appendRows(last, table)
    else tables.push(table)
  })
  const nonEmptyTables = tables
    .filter((table) => table.rows.length > 0)
    .map((table) => ({
      ...table,
      rows: sortByJsonPath(table.rows, flags.text('sort-by'), ({ object }) => object),
    }))
  if (nonEmptyTables.length > 0)
    yield* print(printTables(nonEmptyTables, buildTableOptions(invocation, successfulQueries)))
  else if (failures.length === 0 && !flags.bool('ignore-not-found'))
    yield* printError(`${noResourcesMessage(invocation, queries)}\n`)
  if (failures.length > 0) throw aggregateFailures(failures)
}

const noResourcesMessage = ({ flags, namespace }: Invocation, queries: readonly Query[]): string =>
  flags.bool('all-namespaces') || queries.some(({ type }) => !type.namespaced)
    ? 'No resources found'
    : `No resources found in ${namespace} namespace.`

function* showObjects(invocation: Invocation, queries: readonly Query[], printer: Printer): Task<void> {
  const { flags } = invocation
  const fetchedObjects: JsonObject[] = []
  const failures = yield* fetchAll(invocation, queries, 'application/json', (query, body) => {
    // A subresource response can have a different kind, such as Scale.
    if (query.name !== null)
      fetchedObjects.push(body.kind === undefined ? withTypeMeta(query.type, body) : body)
    else fetchedObjects.push(...extractListItems(query.type, body))
  })
  const isSingleObject = queries.length === 1 && queries[0]?.name != null
  const objects = sortByJsonPath(fetchedObjects, flags.text('sort-by'), (object) => object)
  const [first] = objects
  if (isSingleObject && first === undefined && failures.length > 0) throw aggregateFailures(failures)
  if (first !== undefined || !flags.bool('ignore-not-found')) {
    const list = { apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: '' }, items: objects }
    yield* print(printer(isSingleObject && first !== undefined ? first : list))
  }
  if (failures.length > 0) throw aggregateFailures(failures)
}
