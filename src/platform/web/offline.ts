/**
 * Keeps the page's files for times without a network. It stands alone, because a browser loads it as one plain script; the
 * build puts in what belongs to it.
 */
declare const __FILES__: readonly string[]
declare const __BUILD__: string

const worker = self as unknown as ServiceWorkerGlobalScope
/** All pages of a server share their caches, whoever made them. */
const own = `faultline ${worker.registration.scope} `
const current = own + __BUILD__

worker.addEventListener('install', (event) => {
  event.waitUntil(caches.open(current).then((cache) => cache.addAll(__FILES__)))
})

// Not before the last tab of the build before is closed.
worker.addEventListener('activate', (event) => {
  const others = caches
    .keys()
    .then((names) => names.filter((name) => name.startsWith(own) && name !== current))
  event.waitUntil(others.then((names) => Promise.all(names.map((name) => caches.delete(name)))))
  // Otherwise the tab of the first visit bypasses the cache until it is reloaded.
  event.waitUntil(worker.clients.claim())
})

// The page itself is asked for anew where there is a network: it names the files of its own build.
worker.addEventListener('fetch', (event) => {
  const { request } = event
  const kept = (): Promise<Response | undefined> =>
    caches.match(request.mode === 'navigate' ? './' : request, { cacheName: current, ignoreSearch: true })
  event.respondWith(
    request.mode === 'navigate'
      ? fetch(request).then(
          async (response) => (response.status >= 500 ? ((await kept()) ?? response) : response),
          async () => (await kept()) ?? Response.error(),
        )
      : kept().then((found) => found ?? fetch(request)),
  )
})
