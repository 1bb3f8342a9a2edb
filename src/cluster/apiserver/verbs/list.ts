// GET of an object or a collection. An unset `resourceVersion` means the latest state, 0 means any cached
// state, and any other value means at least that version. Models apiserver/pkg/storage/cacher (GetList) and
// pagination. A list with a continue token is read from etcd at the token's revision.

import type { Task } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import { apiVersionOf } from '../../api/objects.ts'
import { badRequest, notFound, tooLargeResourceVersion } from '../../api/status.ts'
import type { ListedObjects } from '../effects.ts'
import { currentTime, listFromCache, lookup, waitUntilFresh } from '../effects.ts'
import { objectOf } from '../etcd/versioned.ts'
import { plainFailure } from '../http/failures.ts'
import { checkListOptions, parseIntegerOption, parseResourceVersionOption } from '../http/list-options.ts'
import { respond } from '../http/responses.ts'
import type { Selection } from '../http/selection.ts'
import { matchesSelection, parseSelection } from '../http/selection.ts'
import { buildTable, negotiateForm, toPartialObjectMetadata } from '../http/table.ts'
import type { ResourceCall } from '../requests/request.ts'
import { recordPhaseStep, reject, rejectInPhaseStep } from '../requests/request.ts'
import type { ContinueToken } from '../storage/continue-token.ts'
import { decodeContinue, encodeContinue } from '../storage/continue-token.ts'
import { LATEST_REVISION, NO_LIMIT, readCurrentRevision, readObject, readPage } from '../storage/storage.ts'
import { checkReinitializing } from './reinitializing-cache.ts'

export function* get(call: ResourceCall): Task<HttpResponse> {
  const object = yield* readRequestedObject(call)
  if (object === null) return reject(notFound(call.definition, call.route.name))
  yield* recordPhaseStep(call, 'storage', () => [formatReadNote(call.route.etcdKey)])
  return yield* respondObject(call, object)
}

/** Responds with the full object, its metadata or a Table, depending on the Accept header. */
export function* respondObject(
  { definition, request }: ResourceCall,
  object: KubeObject,
): Task<HttpResponse> {
  const form = negotiateForm(request.headers.accept)
  if (form === 'object') return respond(object)
  if (form === 'metadata') return respond(toPartialObjectMetadata(object))
  const meta = { resourceVersion: object.metadata.resourceVersion }
  return respond(buildTable(definition, [object], meta, request.query.includeObject, yield* currentTime()))
}

const formatReadNote = (key: string): string => `read ${key}`

/**
 * Reads from the watch cache if the request has a `resourceVersion` and the cache is available. Otherwise,
 * does a quorum read from etcd.
 */
function* readRequestedObject(call: ResourceCall): Task<KubeObject | null> {
  const version = parseRequestedVersion(call)
  if (version !== undefined && call.served.cached && (yield* checkReinitializing(call.served.id)) === null) {
    yield* waitForVersion(call, version)
    return yield* lookup(call.served.id, call.route.etcdKey)
  }
  const result = yield* readObject(call.route.etcdKey)
  if (!result.ok) return yield* rejectInPhaseStep(call, 'storage', result.status)
  if (version === undefined || version === 0) return result.value
  const latestRevision = yield* fetchLatestRevision(call)
  if (latestRevision < version)
    yield* rejectInPhaseStep(call, 'storage', tooLargeResourceVersion(version, latestRevision))
  return result.value
}

export function* list(call: ResourceCall): Task<HttpResponse> {
  const { query } = call.request
  checkListOptions(query, false)
  const parsed = parseSelection(call.served, call.route.namespace, query)
  if ('failure' in parsed) return reject(parsed.failure)
  // A limit of 0 or less means no limit.
  const limit = Math.max(parseIntegerOption(query.limit) ?? 0, 0)
  const token = query.continue ?? ''
  const listFirstPage = call.served.cached ? listCachedKind : listFromStore
  const listResult =
    token === ''
      ? yield* listFirstPage(call, parsed.selection, limit)
      : yield* listFromToken(call, parsed.selection, limit, token)
  yield* recordPhaseStep(call, 'storage', () => [
    `${listResult.items.length} objects at revision ${listResult.revision}`,
  ])
  return yield* listResponse(call, listResult)
}

/** Returns undefined if the request is for the latest state. */
function parseRequestedVersion({ request, route }: ResourceCall): number | undefined {
  const version = parseResourceVersionOption(request.query)
  if (typeof version !== 'string') return version
  return reject(
    route.verb === 'get' ? plainFailure(version) : badRequest(`invalid resource version: ${version}`),
  )
}

function* waitForVersion(call: ResourceCall, version: number): Task<void> {
  if (version === 0) return
  const cacheRevision = yield* waitUntilFresh(call.served.id, version)
  if (cacheRevision < version)
    yield* rejectInPhaseStep(call, 'storage', tooLargeResourceVersion(version, cacheRevision))
}

function* listCachedKind(call: ResourceCall, selection: Selection, limit: number): Task<ListedObjects> {
  const { id } = call.served
  const requested = parseRequestedVersion(call)
  const unavailableStatus = yield* checkReinitializing(id)
  if (unavailableStatus !== null) {
    // Only an unfiltered page is cheap enough to read from etcd instead (`shouldDelegateListOnNotReadyCache`).
    if (limit > 0 && !hasSelector(call)) return yield* listFromStore(call, selection, limit)
    return yield* rejectInPhaseStep(call, 'storage', unavailableStatus)
  }
  if (requested === undefined) return yield* listConsistent(call, selection, limit)
  // `resourceVersion=0` ignores the limit, because a list from the cache puts no load on etcd.
  if (requested === 0) return yield* listFromCache(id, selection, NO_LIMIT)
  yield* waitForVersion(call, requested)
  if (needsExactVersion(call, limit))
    return yield* listPages(call, selection, limit, { revision: requested, start: '' })
  return yield* listFromCache(id, selection, limit)
}

/**
 * Reports whether the list must be at exactly the requested version, which is the default for paginated
 * lists.
 */
function needsExactVersion({ request: { query } }: ResourceCall, limit: number): boolean {
  const { resourceVersionMatch: match = '', resourceVersion = '' } = query
  return match === 'Exact' || (match === '' && limit > 0 && resourceVersion !== '' && resourceVersion !== '0')
}

/** Lists directly from etcd, for a kind whose watch cache is missing or unavailable. */
function* listFromStore(call: ResourceCall, selection: Selection, limit: number): Task<ListedObjects> {
  const requested = parseRequestedVersion(call) ?? 0
  const revision = needsExactVersion(call, limit) ? requested : LATEST_REVISION
  const listResult = yield* listPages(call, selection, limit, { revision, start: '' })
  if (listResult.revision >= requested) return listResult
  return yield* rejectInPhaseStep(call, 'storage', tooLargeResourceVersion(requested, listResult.revision))
}

/**
 * Lists the latest state. Falls back to etcd if the cache doesn't catch up in time, for example because its
 * watch is on a dead member.
 */
export function* listConsistent(call: ResourceCall, selection: Selection, limit = 0): Task<ListedObjects> {
  const { id, cached } = call.served
  if (cached) {
    const revision = yield* fetchLatestRevision(call)
    if ((yield* waitUntilFresh(id, revision)) >= revision) return yield* listFromCache(id, selection, limit)
  }
  return yield* listPages(call, selection, limit, { revision: LATEST_REVISION, start: '' })
}

const hasSelector = ({ request: { query } }: ResourceCall): boolean =>
  (query.labelSelector ?? '') !== '' || (query.fieldSelector ?? '') !== ''

function* fetchLatestRevision(call: ResourceCall): Task<number> {
  const revision = yield* readCurrentRevision(call.served.prefix)
  return revision.ok ? revision.value : yield* rejectInPhaseStep(call, 'storage', revision.status)
}

function* listFromToken(
  call: ResourceCall,
  selection: Selection,
  limit: number,
  text: string,
): Task<ListedObjects> {
  const token = decodeContinue(text)
  if ('error' in token) return reject(badRequest(`invalid continue token: ${token.error}`))
  const version = call.request.query.resourceVersion ?? ''
  if (version !== '' && version !== '0')
    reject(badRequest('specifying resource version is not allowed when using continue'))
  return yield* listPages(call, selection, limit, token)
}

/** Reads pages from etcd until `limit` objects match. A token with revision 0 reads the latest state. */
function* listPages(
  call: ResourceCall,
  selection: Selection,
  limit: number,
  startToken: ContinueToken,
): Task<ListedObjects> {
  const { served } = call
  const namespacePrefix = selection.namespace === '' ? '' : `${selection.namespace}/`
  const items: KubeObject[] = []
  let position = startToken
  for (;;) {
    const page = yield* readPage(served.prefix, namespacePrefix, position.start, limit, position.revision)
    if (!page.ok) return yield* rejectInPhaseStep(call, 'storage', page.status)
    const { kvs, more, count, revision } = page.value
    position = { ...position, revision }
    for (const [index, kv] of kvs.entries()) {
      const object = objectOf(kv)
      const lastKey = kv.key.slice(served.prefix.length)
      position = { revision, start: lastKey }
      if (!matchesSelection(selection, served, object)) continue
      items.push(object)
      const hasMoreKeys = more || index < kvs.length - 1
      if (limit > 0 && items.length === limit && hasMoreKeys) {
        return { items, revision, continuation: { lastKey, remaining: count - index - 1 } }
      }
    }
    if (!more) return { items, revision, continuation: null }
  }
}

export function* listResponse(call: ResourceCall, listResult: ListedObjects): Task<HttpResponse> {
  const { definition, request } = call
  const { items, revision, continuation } = listResult
  const metadata = {
    resourceVersion: String(revision),
    ...(continuation === null ? {} : { continue: encodeContinue({ revision, start: continuation.lastKey }) }),
    ...(continuation === null || hasSelector(call) ? {} : { remainingItemCount: continuation.remaining }),
  }
  const form = negotiateForm(request.headers.accept)
  if (form === 'table') {
    return respond(buildTable(definition, items, metadata, request.query.includeObject, yield* currentTime()))
  }
  if (form === 'metadata') {
    const partial = items.map(toPartialObjectMetadata)
    return respond({
      kind: 'PartialObjectMetadataList',
      apiVersion: 'meta.k8s.io/v1',
      metadata,
      items: partial,
    })
  }
  return respond({ kind: definition.listKind, apiVersion: apiVersionOf(definition), metadata, items })
}
