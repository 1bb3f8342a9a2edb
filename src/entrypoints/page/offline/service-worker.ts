// Makes the app work offline by precaching all files of this version on the first load. The page itself is
// fetched network-first, so users don't stay on an old version. The previous version's cache is kept, because
// an open tab may still use it.

import { waitForUrgentDownloads } from './download-priority.ts'

declare const self: ServiceWorkerGlobalScope
/**
 * The files to cache and a hash of their contents. `scripts/build/offline.ts` prepends this constant to the
 * script.
 */
declare const BUILD: { readonly version: string; readonly paths: readonly string[] }

/** Includes the scope, because all installations on an origin share its cache storage. */
const CACHE_PREFIX = `vitrine ${self.registration.scope} `
/** Before 0.7.0, cache names had no scope. */
const UNSCOPED_CACHE_NAME = /^vitrine \S+$/
const PAGE = 'index.html'
/** An unresponsive network is treated as offline after this time. */
const NETWORK_TIMEOUT_MILLIS = 4_000

/**
 * Files in this folder have a content hash in their names, so copies from an earlier version can be reused.
 */
const HASHED_ASSETS_PREFIX = 'assets/'

const cacheName = CACHE_PREFIX + BUILD.version

/** Leaves half of a browser's six HTTP/1.1 connections to the page. */
const MAX_CONCURRENT_DOWNLOADS = 3

async function addToCache(cache: Cache, url: string): Promise<void> {
  const isHashed = url.startsWith(HASHED_ASSETS_PREFIX)
  const cachedResponse = isHashed ? await caches.match(url, { ignoreVary: true }) : undefined
  if (cachedResponse !== undefined) return cache.put(url, cachedResponse)
  await waitForUrgentDownloads()
  await cache.add(new Request(url, { cache: isHashed ? 'default' : 'no-cache', priority: 'low' }))
}

async function precache(): Promise<void> {
  const cache = await caches.open(cacheName)
  // The concurrent loops share one iterator, so each file is downloaded once.
  const queue = BUILD.paths.values()
  const drainQueue = async (): Promise<void> => {
    for (const url of queue) await addToCache(cache, url)
  }
  await Promise.all(Array.from({ length: MAX_CONCURRENT_DOWNLOADS }, drainQueue))
}

async function belongsToInstallation(name: string): Promise<boolean> {
  if (!UNSCOPED_CACHE_NAME.test(name)) return name.startsWith(CACHE_PREFIX)
  return (await caches.match(PAGE, { cacheName: name, ignoreVary: true })) !== undefined
}

async function deleteOldCaches(): Promise<void> {
  const oldCacheNames: string[] = []
  for (const name of await caches.keys())
    if (name !== cacheName && (await belongsToInstallation(name))) oldCacheNames.push(name)
  // Caches are listed in creation order, so the last one is the previous version's, which is kept.
  await Promise.all(oldCacheNames.slice(0, -1).map((name) => caches.delete(name)))
}

async function matchCached(request: Request | string): Promise<Response | undefined> {
  const cache = await caches.open(cacheName)
  const options = { ignoreVary: true }
  return (await cache.match(request, options)) ?? caches.match(request, options)
}

async function fetchPageNetworkFirst(request: Request): Promise<Response> {
  try {
    return await fetch(request, { signal: AbortSignal.timeout(NETWORK_TIMEOUT_MILLIS) })
  } catch (error) {
    const page = await matchCached(PAGE)
    if (page === undefined) throw error
    return page
  }
}

const isPageRequest = ({ mode, url }: Request): boolean => {
  const { origin, pathname } = new URL(url)
  const scope = new URL(self.registration.scope)
  return (
    mode === 'navigate' &&
    origin === scope.origin &&
    [scope.pathname, scope.pathname + PAGE].includes(pathname)
  )
}

self.addEventListener('install', (event) => event.waitUntil(precache().then(() => self.skipWaiting())))
self.addEventListener('activate', (event) =>
  event.waitUntil(deleteOldCaches().then(() => self.clients.claim())),
)
self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET') return
  event.respondWith(
    isPageRequest(request)
      ? fetchPageNetworkFirst(request)
      : matchCached(request).then((response) => response ?? fetch(request)),
  )
})
