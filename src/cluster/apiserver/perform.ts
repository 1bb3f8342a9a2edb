// Performs the effects that apiserver tasks yield.

import type { Context } from '../../simulator/process.ts'
import type { Effect, Outcome, Token } from '../../simulator/task.ts'
import type { KubeObject } from '../api/objects.ts'
import type { ListedObjects, ServerEffect, Step, StepOutcome } from './effects.ts'
import { callEtcd } from './etcd/etcd-client.ts'
import { Rejection } from './http/rejection.ts'
import type { Selection } from './http/selection.ts'
import { callKubelet } from './kubelets/kubelet-client.ts'
import { openKubeletStream } from './kubelets/kubelet-streams.ts'
import { getServedKind } from './served-kinds/served-kinds.ts'
import type { ServerState } from './server-state.ts'
import { cacheOf } from './server-state.ts'
import { releaseServiceAddresses } from './services/service-addresses.ts'
import type { WatchCache } from './watch-cache/watch-cache.ts'
import { getCachedObject } from './watch-cache/watch-cache.ts'
import { installList, waitForRevision } from './watches/cache-sync.ts'
import { forEachSelectedObject, openWatch } from './watches/open-watches.ts'
import { callWebhook, sendRequest } from './webhooks/webhook-client.ts'

export interface WakeMessage {
  readonly type: 'wake'
  readonly token: Token
}

const DONE: Outcome = Object.freeze({ value: null })

export function performEffect(
  state: ServerState,
  rawEffect: Effect,
  token: Token,
  context: Context,
  wake: (token: Token, value: unknown) => void,
): Outcome {
  const effect = rawEffect as ServerEffect
  switch (effect.effect) {
    case 'step':
      return { value: runStep(effect.run, state, context) }
    case 'etcd':
      callEtcd(state.etcd, effect.op, token, context, effect.timeoutMicros, effect.client)
      return 'pending'
    case 'kubelet':
      return callKubelet(state.kubelets, effect.node, effect.request, token, context)
    case 'kubelet-stream':
      openKubeletStream(state, effect, context)
      return DONE
    case 'webhook':
      return callWebhook(state, effect.call, effect.body, token, context)
    case 'request-endpoint': {
      const { host, port } = effect.request
      sendRequest(state, effect.endpoint, effect.request, { token, host, port, isProxied: true }, context)
      return 'pending'
    }
    case 'sleep': {
      const message: WakeMessage = { type: 'wake', token }
      context.timer(effect.micros, message, { continues: true })
      return 'pending'
    }
    case 'ready':
      return waitForCaches(state, effect.kind, token)
    case 'fresh': {
      // `fresh` waits until the watch cache has reached the requested revision.
      const cache = cacheOf(state, effect.kind)
      return waitForRevision(cache, effect.revision, token, context) ? 'pending' : { value: cache.revision }
    }
    case 'lookup':
      return { value: getCachedObject(cacheOf(state, effect.kind), effect.key) }
    case 'cached-list':
      return { value: listCachedObjects(cacheOf(state, effect.kind), effect.selection, effect.limit) }
    case 'watch':
      openWatch(state, effect.watchRequest, context)
      return DONE
    case 'now':
      return { value: context.clock }
    case 'release-addresses':
      releaseServiceAddresses(state.addresses, effect.service, effect.keep)
      return DONE
    case 'install-list':
      installList(state, effect.kind, effect.kvs, effect.revision, context, wake)
      return DONE
  }
}

function runStep(run: Step<unknown>, state: ServerState, context: Context): StepOutcome {
  try {
    return { value: run(state, context) }
  } catch (error) {
    if (error instanceof Rejection) return { rejection: error.status }
    throw error
  }
}

/**
 * Suspends the task if a watch cache hasn't loaded its initial list yet. The cache of the requested kind is
 * checked first.
 */
function waitForCaches(state: ServerState, kind: string, token: Token): Outcome {
  const requestedCache = cacheOf(state, kind)
  const isRequestedCacheLoading = !requestedCache.ready && getServedKind(kind).cached
  const unreadyCache = isRequestedCacheLoading ? requestedCache : findUnreadyCache(state)
  if (unreadyCache === undefined) return DONE
  unreadyCache.readyWaiters = [...unreadyCache.readyWaiters, token]
  return 'pending'
}

/**
 * Returns a cache that hasn't loaded its initial list, if there is one. During startup, a request waits for
 * all caches, because admission also reads other kinds.
 */
function findUnreadyCache(state: ServerState): WatchCache | undefined {
  if (state.unreadyCacheCount === 0) return undefined
  for (const id in state.caches) {
    const cache = state.caches[id]
    if (cache !== undefined && !cache.ready && getServedKind(id).cached) return cache
  }
  return undefined
}

export const isReady = (state: ServerState): boolean => findUnreadyCache(state) === undefined

function listCachedObjects(cache: WatchCache, selection: Selection, limit: number): ListedObjects {
  const items: KubeObject[] = []
  const served = getServedKind(cache.kind)
  let lastKey = ''
  let remaining = 0
  forEachSelectedObject(cache, served, selection, (object, key) => {
    if (limit > 0 && items.length === limit) {
      remaining++
      return
    }
    items.push(object)
    lastKey = key
  })
  const continuation = remaining === 0 ? null : { lastKey: lastKey.slice(served.prefix.length), remaining }
  return Object.freeze({ items: Object.freeze(items), revision: cache.revision, continuation })
}
