// Makes the page work offline. The first page load stores all files of this version. The newest page is always requested first,
// so users never stay on an old version. The previous version's files are kept, because a tab may still use them.

declare const self: ServiceWorkerGlobalScope & {
  /** All files of the build, inserted by the build. A file without a revision has a hash in its name. */
  readonly __WB_MANIFEST: readonly { readonly url: string; readonly revision: string | null }[]
}

const PREFIX = 'vitrine '
const PAGE = 'index.html'
/** A network that is there and does not answer is as good as none. */
const PATIENCE_MILLIS = 4_000

const files = self.__WB_MANIFEST
// The page names its scripts by their hashes, and they name all others: it changes with any of them.
const version = PREFIX + (files.find(({ url }) => url === PAGE)?.revision ?? '')

async function store(): Promise<void> {
  const cache = await caches.open(version)
  await Promise.all(
    files.map(async ({ url, revision }) => {
      const known = revision === null ? await caches.match(url, { ignoreVary: true }) : undefined
      if (known === undefined) await cache.add(new Request(url, { cache: 'no-cache' }))
      else await cache.put(url, known)
    }),
  )
}

async function forgetOldVersions(): Promise<void> {
  const others = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== version)
  await Promise.all(others.slice(0, -1).map((name) => caches.delete(name)))
}

async function stored(request: Request | string): Promise<Response | undefined> {
  const cache = await caches.open(version)
  const options = { ignoreVary: true }
  return (await cache.match(request, options)) ?? caches.match(request, options)
}

async function newestPage(request: Request): Promise<Response> {
  try {
    return await fetch(request, { signal: AbortSignal.timeout(PATIENCE_MILLIS) })
  } catch (error) {
    const page = await stored(PAGE)
    if (page === undefined) throw error
    return page
  }
}

const isPage = ({ mode, url }: Request): boolean => {
  const { origin, pathname } = new URL(url)
  const scope = new URL(self.registration.scope)
  return (
    mode === 'navigate' &&
    origin === scope.origin &&
    [scope.pathname, scope.pathname + PAGE].includes(pathname)
  )
}

self.addEventListener('install', (event) => event.waitUntil(store().then(() => self.skipWaiting())))
self.addEventListener('activate', (event) =>
  event.waitUntil(forgetOldVersions().then(() => self.clients.claim())),
)
self.addEventListener('fetch', (event) => {
  const { request } = event
  if (request.method !== 'GET') return
  event.respondWith(
    isPage(request) ? newestPage(request) : stored(request).then((response) => response ?? fetch(request)),
  )
})

// A module, so that its `self` is its own.
export {}
