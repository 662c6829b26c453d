// Answers requests without a network: it keeps the files of one version of the site. The build
// writes the version and the list of files above this code.

/** @typedef {{ VERSION: string, FILES: string[] }} Site */

const scope = /** @type {any} */ (self);
const { VERSION, FILES } = /** @type {Site} */ (scope.BIVOUAC);
/** All copies of the site on one host share their caches, so the name has this copy's address. */
const NAME = `bivouac ${scope.registration.scope} `;
const CACHE = NAME + VERSION;

/** Stores all files of a version, or none: the page does not work with files of two versions. */
async function precache() {
  const cache = await caches.open(CACHE);
  await cache.addAll(FILES.map((file) => new Request(file, { cache: 'reload' })));
}

/** Deletes the files of older versions. */
async function activate() {
  for (const name of await caches.keys()) {
    if (name.startsWith(NAME) && name !== CACHE) await caches.delete(name);
  }
  await scope.clients.claim();
}

/** The page itself comes from the network if there is one. An older page would ask the server for
 * files that it does not have any more. @param {Request} request @returns {Promise<Response>} */
async function respond(request) {
  const cache = await caches.open(CACHE);
  const { pathname } = new URL(request.url);
  const cached = await cache.match(pathname.endsWith('/') ? `${pathname}index.html` : pathname);
  // A newer page needs the files of the newer version, which waits until this one is not used.
  const isAsset = request.url.startsWith(`${scope.registration.scope}assets/`);
  if (!cached) return (isAsset && (await caches.match(pathname))) || fetch(request);
  return request.mode === 'navigate' ? fetch(request).catch(() => cached) : cached;
}

scope.addEventListener('install', (/** @type {any} */ event) => event.waitUntil(precache()));
// This happens when no page of the older version is open any more.
scope.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(activate()));
scope.addEventListener('fetch', (/** @type {any} */ event) => {
  const { request } = event;
  const ours = request.method === 'GET' && request.url.startsWith(scope.registration.scope);
  if (ours) event.respondWith(respond(request));
});
