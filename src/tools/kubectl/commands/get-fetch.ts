// The requests and table options that `kubectl get` and `kubectl get --watch` share.

import { resourcePath } from '../../../cluster/api/resources.ts'
import type { FailureStatus } from '../../../cluster/client/index.ts'
import { api } from '../../../cluster/client/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { listFailure } from '../../shared/failure.ts'
import { asJsonObject, getField } from '../../shared/fields.ts'
import type { Invocation } from '../command.ts'
import { selectorsOf, withTypeMeta } from '../objects.ts'
import type { TablePrintOptions } from '../print/table.ts'
import type { ResourceType } from '../resource-types.ts'

export const TABLE_ACCEPT = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json'
const DEFAULT_CHUNK_SIZE = 500

/** A single request: a list, or one object by name. */
export interface Query {
  readonly type: ResourceType
  readonly namespace: string | null
  readonly name: string | null
}

export type FetchResult =
  | { readonly ok: true; readonly body: JsonObject }
  | { readonly ok: false; readonly status: FailureStatus }

export function* fetchAllPages(invocation: Invocation, query: Query, accept: string): Task<FetchResult> {
  const { type, namespace, name } = query
  const subresource = invocation.flags.text('subresource') || undefined
  const path = resourcePath(type, namespace, name ?? undefined, subresource)
  // Sorting by a field requires the server to include the full object in each row.
  const sortParameters: Record<string, string> = invocation.flags.has('sort-by')
    ? { includeObject: 'Object' }
    : {}
  const limit = invocation.flags.number('chunk-size') ?? DEFAULT_CHUNK_SIZE
  const parameters: Readonly<Record<string, string>> =
    name === null
      ? { ...selectorsOf(invocation), ...(limit > 0 ? { limit: String(limit) } : {}), ...sortParameters }
      : sortParameters
  let body: JsonObject | null = null
  let continueToken = ''
  do {
    const pageParameters: Readonly<Record<string, string>> =
      continueToken === '' ? parameters : { ...parameters, continue: continueToken }
    const result = yield* api.raw({ method: 'GET', path, query: pageParameters, headers: { accept } })
    if (!result.ok)
      return name === null
        ? { ok: false, status: listFailure(result.status, type, selectorsOf(invocation)) }
        : result
    body = joinPages(body, asJsonObject(result.object))
    continueToken = name === null ? String(getField(body, 'metadata', 'continue') ?? '') : ''
  } while (continueToken !== '')
  return { ok: true, body }
}

function joinPages(previous: JsonObject | null, page: JsonObject): JsonObject {
  if (previous === null) return page
  const join = (key: 'items' | 'rows'): JsonObject => {
    const [a, b] = [previous[key], page[key]]
    return a !== undefined && b !== undefined && isJsonArray(a) && isJsonArray(b)
      ? { [key]: [...a, ...b] }
      : {}
  }
  return { ...page, ...join('items'), ...join('rows') }
}

export function buildTableOptions({ flags }: Invocation, queries: readonly Query[]): TablePrintOptions {
  const kinds = new Set(queries.map((query) => query.type.resource))
  return {
    wide: flags.text('output') === 'wide',
    showHeaders: !flags.bool('no-headers'),
    withNamespace: flags.bool('all-namespaces'),
    withKind: flags.bool('show-kind') || kinds.size > 1,
    showLabels: flags.bool('show-labels'),
    labelColumns: flags.list('label-columns'),
  }
}

export function extractListItems(type: ResourceType, list: JsonObject): readonly JsonObject[] {
  const listItems: Json = list.items ?? null
  return isJsonArray(listItems)
    ? listItems.filter(isJsonObject).map((object) => withTypeMeta(type, object))
    : []
}
