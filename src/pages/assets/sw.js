// Keeps one page for the time without a network, and nothing else: what is booked is never shown from memory.
// app.js knows this name too.
const kept = "mesto-offline-1";
// `assets.rs` adds all that these files load: the fonts, and the scripts that are imported.
const files = ["/offline", "./mesto.css", "./app.js"];

self.addEventListener("install", (event) => {
  event.waitUntil(caches.open(kept).then((cache) => cache.addAll(files)).then(() => self.skipWaiting()));
});

self.addEventListener("activate", (event) => {
  // What a version before this one kept has other names.
  const clear = async () => {
    const cache = await caches.open(kept);
    const old = (await cache.keys()).filter(({ url }) => !files.includes(new URL(url).pathname));
    await Promise.all(old.map((request) => cache.delete(request)));
  };
  event.waitUntil(clear().then(() => self.clients.claim()));
});

self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET") return;
  if (request.mode === "navigate") {
    event.respondWith(fetch(request).catch(() => caches.match("/offline")));
  } else if (new URL(request.url).pathname.startsWith("/assets/")) {
    event.respondWith(fetch(request).catch(() => caches.match(request)));
  }
});
