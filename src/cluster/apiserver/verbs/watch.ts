// Opens a watch that starts at a given revision, at the latest revision, or with initial events for the
// existing objects. Models apiserver/pkg/endpoints/handlers/get.go and cacher.go's Watch.

import type { Task } from '../../../simulator/task.ts'
import type { HttpRequest } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import { tooLargeResourceVersion } from '../../api/status.ts'
import { openWatch, waitUntilFresh } from '../effects.ts'
import { objectOf } from '../etcd/versioned.ts'
import { plainFailure } from '../http/failures.ts'
import {
  checkListOptions,
  parseIntegerOption,
  parseResourceVersionOption,
  sendsInitialEvents,
} from '../http/list-options.ts'
import { parseBoolParam } from '../http/router.ts'
import type { Selection } from '../http/selection.ts'
import { parseSelection } from '../http/selection.ts'
import { negotiateForm } from '../http/table.ts'
import type { ResourceCall } from '../requests/request.ts'
import { recordPhaseStep, reject, rejectInPhaseStep } from '../requests/request.ts'
import { LATEST_REVISION, NO_LIMIT, readCurrentRevision, readPage } from '../storage/storage.ts'
import type { ObjectForm } from '../watch-cache/watcher.ts'
import { checkReinitializing } from './reinitializing-cache.ts'

/** Returns null, because the response is sent together with the first watch events. */
export function* watch(call: ResourceCall): Task<null> {
  const { request, served, route } = call
  const query: typeof request.query =
    route.name === '' ? request.query : { ...request.query, fieldSelector: `metadata.name=${route.name}` }
  checkListOptions(query, true)
  const parsed = parseSelection(served, route.namespace, query)
  if ('failure' in parsed) return reject(parsed.failure)
  const timeoutSeconds = parseIntegerOption(query.timeoutSeconds) ?? 0
  const version = parseResourceVersionOption(query)
  if (typeof version === 'string') return reject(plainFailure(version))
  yield* rejectIfReinitializing(call)
  const hasInitialEvents = sendsInitialEvents(query)
  const readsFromEtcd = hasInitialEvents && !served.cached
  // Without initial events, a `resourceVersion` that is 0 or unset starts the watch at the current revision.
  const startsAtLatest = hasInitialEvents || version === undefined || version === 0
  let startRevision = 0
  if (!readsFromEtcd) startRevision = startsAtLatest ? yield* waitForStartRevision(call, version) : version
  yield* recordPhaseStep(call, 'storage', () => [
    hasInitialEvents ? 'begins with the present objects' : `begins after revision ${startRevision}`,
  ])
  const initialState = readsFromEtcd ? yield* readStoredObjects(call, parsed.selection) : null
  const bookmarks = parseBoolParam(query.allowWatchBookmarks)
  yield* openWatch({
    client: call.client,
    id: call.id,
    request: call.seq,
    kind: served.id,
    selection: parsed.selection,
    from: initialState?.revision ?? (hasInitialEvents ? null : startRevision),
    initialObjects: initialState?.objects ?? [],
    bookmarks,
    marksInitialEnd: hasInitialEvents && bookmarks,
    timeoutSeconds: timeoutSeconds > 0 ? timeoutSeconds : undefined,
    form: resolveObjectForm(request),
  })
  return null
}

function* rejectIfReinitializing(call: ResourceCall): Task<void> {
  const status = yield* checkReinitializing(call.served.id)
  if (status !== null) yield* rejectInPhaseStep(call, 'storage', status)
}

function resolveObjectForm({ headers, query }: HttpRequest): ObjectForm {
  const form = negotiateForm(headers.accept)
  if (form !== 'table') return form
  const { includeObject } = query
  return includeObject === 'None' || includeObject === 'Object' ? `table ${includeObject}` : 'table Metadata'
}

/** Waits until the cache is as fresh as an equivalent list would be, and returns its revision. */
function* waitForStartRevision(call: ResourceCall, requestedVersion: number | undefined): Task<number> {
  const { id, prefix, cached } = call.served
  let targetRevision = requestedVersion ?? 0
  if (requestedVersion === undefined || !cached) {
    const revision = yield* readCurrentRevision(prefix)
    if (!revision.ok) return yield* rejectInPhaseStep(call, 'storage', revision.status)
    if (!cached) return revision.value
    targetRevision = revision.value
  }
  const cacheRevision = yield* waitUntilFresh(id, targetRevision)
  // The cache may have started to relist during the wait. A watch opened now would miss the changes that the
  // relist picks up.
  yield* rejectIfReinitializing(call)
  if (cacheRevision >= targetRevision) return cacheRevision
  return yield* rejectInPhaseStep(call, 'storage', tooLargeResourceVersion(targetRevision, cacheRevision))
}

/** Reads the watched objects from etcd, for a kind without a cache. */
function* readStoredObjects(
  call: ResourceCall,
  { namespace }: Selection,
): Task<{ readonly objects: readonly KubeObject[]; readonly revision: number }> {
  const namespacePrefix = namespace === '' ? '' : `${namespace}/`
  const page = yield* readPage(call.served.prefix, namespacePrefix, '', NO_LIMIT, LATEST_REVISION)
  if (!page.ok) return yield* rejectInPhaseStep(call, 'storage', page.status)
  return { objects: page.value.kvs.map(objectOf), revision: page.value.revision }
}
