// kubectl events: lists Events, oldest first. Models kubectl/pkg/cmd/events.

import { EVENTS, resourcePath } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import { parseTime } from '../../../linux/encodings/time.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { nextEvent, now, openWatch, print, printError } from '../../shared/effects.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { alignTabs, TABLE_TABS } from '../../shared/print/tab-writer.ts'
import type { Command, Invocation } from '../command.ts'
import { apiVersionOf, parseTargets, withTypeMeta } from '../objects.ts'
import { formatEventAge } from '../print/event-age.ts'
import type { Printer } from '../print/format.ts'
import { createPrinter, PRINT_FLAGS } from '../print/format.ts'
import { withZeroValues } from '../print/zero-values.ts'

export const events: Command = {
  name: 'events',
  summary: 'List events',
  usage: 'kubectl events [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
  flags: [
    flag('all-namespaces', 'bool', 'A'),
    flag('for'),
    flag('types', 'slice'),
    flag('watch', 'bool', 'w'),
    flag('no-headers', 'bool'),
    flag('chunk-size', 'number'),
    ...PRINT_FLAGS,
  ],
  run: runEvents,
}

function* runEvents(invocation: Invocation): Task<void> {
  const { flags, namespace } = invocation
  const allNamespaces = flags.bool('all-namespaces')
  const printer = createPrinter(invocation)
  const types = flags.list('types').map((type) => type.toLowerCase())
  if (types.some((type) => !['normal', 'warning'].includes(type)))
    throw failure('valid --types are Normal or Warning')
  const selector = yield* buildEventSelector(invocation)
  const matchesType = (event: JsonObject): boolean =>
    types.length === 0 || types.includes(getString(event, 'type').toLowerCase())
  if (flags.bool('watch')) {
    yield* watchEvents(invocation, selector, matchesType, printer)
    return
  }
  const result = yield* api.list(EVENTS, allNamespaces ? null : namespace, selector)
  if (!result.ok) throw apiFailure(result.status)
  const matchingEvents = result.object.items
    .map((event) => withTypeMeta(EVENTS, asJsonObject(event)))
    .filter(matchesType)
    .sort((a, b) => getLastSeenTime(a) - getLastSeenTime(b))
  if (matchingEvents.length === 0) {
    yield* printError(allNamespaces ? 'No events found.\n' : `No events found in ${namespace} namespace.\n`)
    return
  }
  const nowMicros = yield* now()
  if (printer === null) {
    const rows = matchingEvents.map((event) => formatRow(event, nowMicros, allNamespaces))
    return yield* print(alignTabs(formatHeader(invocation) + rows.join(''), TABLE_TABS))
  }
  const items = matchingEvents.map((event) => withZeroValues('Event', event))
  yield* print(printer({ apiVersion: 'v1', kind: 'EventList', metadata: {}, items }))
}

/** The field selector for `--for pod/web`, which lists the Events of a single object. */
function* buildEventSelector(invocation: Invocation): Task<{ readonly fieldSelector?: string }> {
  const { flags } = invocation
  if (!flags.has('for')) return {}
  if (!flags.text('for').includes('/')) throw failure('--for must be in resource/name form')
  const [target] = yield* parseTargets(invocation, [flags.text('for')])
  if (target === undefined) return {}
  const { type, name } = target
  const terms = { kind: type.kind, apiVersion: apiVersionOf(type), name }
  return {
    fieldSelector: Object.entries(terms)
      .map(([field, value]) => `involvedObject.${field}=${value}`)
      .join(','),
  }
}

/** Prints Events as they arrive. The watch begins with the existing ones, in the server's order. */
function* watchEvents(
  invocation: Invocation,
  selector: { readonly fieldSelector?: string },
  matchesType: (event: JsonObject) => boolean,
  printer: Printer | null,
): Task<void> {
  const allNamespaces = invocation.flags.bool('all-namespaces')
  const columnWidths: number[] = []
  let header = formatHeader(invocation)
  const watchResult = yield* openWatch(
    resourcePath(EVENTS, allNamespaces ? null : invocation.namespace),
    selector,
  )
  if (!watchResult.ok) throw apiFailure(watchResult.status)
  for (;;) {
    const watchEvent = yield* nextEvent(watchResult.object, null)
    if (watchEvent.type === 'END' || watchEvent.type === 'DEADLINE' || watchEvent.type === 'ERROR') return
    const event = withTypeMeta(EVENTS, asJsonObject(watchEvent.object))
    if (watchEvent.type === 'BOOKMARK' || watchEvent.type === 'DELETED' || !matchesType(event)) continue
    if (printer === null) {
      yield* print(
        alignTabs(header + formatRow(event, yield* now(), allNamespaces), {
          ...TABLE_TABS,
          rememberedWidths: columnWidths,
        }),
      )
      header = ''
    } else yield* print(printer(event))
  }
}

const formatHeader = ({ flags }: Invocation): string =>
  flags.bool('no-headers')
    ? ''
    : `${flags.bool('all-namespaces') ? 'NAMESPACE\t' : ''}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n`

function formatRow(event: JsonObject, nowMicros: number, withNamespace: boolean): string {
  const cells = [
    formatEventAge(event, nowMicros),
    getString(event, 'type'),
    getString(event, 'reason'),
    `${getString(event, 'involvedObject', 'kind')}/${getString(event, 'involvedObject', 'name')}`,
    getString(event, 'message').trim(),
  ]
  return `${withNamespace ? `${getString(event, 'metadata', 'namespace')}\t` : ''}${cells.join('\t')}\n`
}

const getLastSeenTime = (event: JsonObject): number =>
  parseTime(
    getString(event, 'series', 'lastObservedTime') ||
      getString(event, 'lastTimestamp') ||
      getString(event, 'eventTime'),
  ) ?? 0
