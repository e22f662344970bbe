// The service worker of an attendance sheet: without a network, the sheet opens as the telephone last had it.
// static/js/attendance-sheet.js keeps the pages, under the address of the sheet, and forgets them.
const PATIENCE = 8000;
const SHEET = new URL(self.registration.scope).pathname;

async function kept({ url }) {
  const pages = await caches.open(SHEET);
  return (await pages.match(url, { ignoreVary: true })) || pages.match(url, { ignoreSearch: true, ignoreVary: true });
}

async function answer(request) {
  try {
    const fresh = await fetch(request.url, { signal: AbortSignal.timeout(PATIENCE) });
    if (fresh.status === 404 && request.destination === "document") {
      // The link is over: the names of those who came leave this telephone.
      await caches.delete(SHEET);
    }
    // A server that restarts is as good as no network.
    return fresh.status < 500 ? fresh : (await kept(request)) || fresh;
  } catch {
    return (await kept(request)) || Response.error();
  }
}

self.addEventListener("fetch", (event) => {
  // What the script of the page asks for itself is to fail without a network: it has no destination.
  if (event.request.method === "GET" && event.request.destination) {
    event.respondWith(answer(event.request));
  }
});
