// kubectl get --watch: prints the existing objects, and then each change.

import { resourcePath } from '../../../cluster/api/resources.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { isJsonArray } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { closeWatch, nextEvent, now, openWatch, print, printError } from '../../shared/effects.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getString } from '../../shared/fields.ts'
import type { Invocation } from '../command.ts'
import { selectorsOf, withTypeMeta } from '../objects.ts'
import type { Printer } from '../print/format.ts'
import type { Table } from '../print/table.ts'
import { asTable, printTable } from '../print/table.ts'
import type { Query } from './get-fetch.ts'
import { buildTableOptions, extractListItems, fetchAllPages, TABLE_ACCEPT } from './get-fetch.ts'

/** @param printer The printer for `-o`, or null to stream table rows. */
export function* watch(
  invocation: Invocation,
  queries: readonly Query[],
  printer: Printer | null,
): Task<void> {
  const { flags } = invocation
  const [query, extraQuery] = queries
  if (query === undefined || extraQuery !== undefined)
    throw failure('you may only specify a single resource type')
  if (flags.has('sort-by'))
    yield* printError(
      flags.bool('watch')
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received\n'
        : 'warning: --watch-only requested, --sort-by will be ignored\n',
    )
  const accept = printer === null ? TABLE_ACCEPT : 'application/json'
  const initialResult = yield* fetchAllPages(invocation, query, accept)
  if (!initialResult.ok && initialResult.status.reason === 'NotFound' && flags.bool('ignore-not-found'))
    return
  if (!initialResult.ok) throw apiFailure(initialResult.status)
  const withEvents = flags.bool('output-watch-events')
  const format =
    printer === null
      ? createStreamingTablePrinter(invocation, query, withEvents, yield* now())
      : (body: JsonObject, eventType: string) =>
          formatObjects(query, body, withEvents ? eventType : '', printer)
  if (!flags.bool('watch-only')) yield* print(format(initialResult.body, 'ADDED'))
  const path = resourcePath(query.type, query.namespace)
  const watchResult = yield* openWatch(path, buildWatchParameters(invocation, query, initialResult.body), {
    accept,
  })
  if (!watchResult.ok) throw apiFailure(watchResult.status)
  for (;;) {
    const event = yield* nextEvent(watchResult.object, null)
    if (event.type === 'END' || event.type === 'DEADLINE' || event.type === 'ERROR') break
    if (event.type !== 'BOOKMARK') yield* print(format(asJsonObject(event.object), event.type))
  }
  yield* closeWatch(watchResult.object)
}

/** Returns a formatter that prints the header once and remembers column widths between events. */
function createStreamingTablePrinter(
  invocation: Invocation,
  query: Query,
  withEvents: boolean,
  nowMicros: number,
): (body: JsonObject, eventType: string) => string {
  const tableOptions = buildTableOptions(invocation, [query])
  const widths: number[] = []
  // Only the first event of a watch includes the column definitions.
  let columns: Table['columns'] = []
  return (body, eventType) => {
    const table = asTable(query.type, body, nowMicros, columns)
    columns = table.columns
    if (table.rows.length === 0) return ''
    // `printTable` fills in `widths`.
    const isFirstOutput = widths.length === 0
    const showHeaders = tableOptions.showHeaders && isFirstOutput
    return printTable(table, { ...tableOptions, showHeaders, ...(withEvents ? { eventType } : {}) }, widths)
  }
}

function buildWatchParameters(
  invocation: Invocation,
  { name }: Query,
  body: JsonObject,
): Record<string, string> {
  const { fieldSelector, ...rest } = selectorsOf(invocation)
  const terms = [fieldSelector ?? '', name === null ? '' : `metadata.name=${name}`].filter(
    (term) => term !== '',
  )
  return {
    ...rest,
    ...(terms.length === 0 ? {} : { fieldSelector: terms.join(',') }),
    resourceVersion: getString(body, 'metadata', 'resourceVersion') || '0',
  }
}

function formatObjects({ type, name }: Query, body: JsonObject, eventType: string, printer: Printer): string {
  const objects =
    name === null && isJsonArray(body.items ?? null)
      ? extractListItems(type, body)
      : [withTypeMeta(type, body)]
  return objects.map((object) => printer(eventType === '' ? object : { type: eventType, object })).join('')
}
