// A service worker for a page whose node is away. It fetches the page's modules, styles and media
// from the node that the page uses instead. It stores nothing; state/guest.js installs it.

/** A page that is not a console does not answer, and is left alone after this many milliseconds. */
const ANSWER_TIMEOUT = 1_000;

addEventListener('install', () => self.skipWaiting());
addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
addEventListener('fetch', (event) => {
    const { request, clientId } = event;
    const url = new URL(request.url);
    if (request.method !== 'GET' || request.mode === 'navigate') return;
    if (url.origin !== location.origin || !/^\/(api|assets)\//.test(url.pathname)) return;
    event.respondWith(relay(request, url.pathname + url.search, clientId));
});

async function relay(request, path, clientId) {
    const { host, headers } = await ask(await self.clients.get(clientId));
    if (!host) return fetch(request);
    if (request.headers.has('Range')) headers.Range = request.headers.get('Range');
    const response = await fetch(host + path, { headers, credentials: 'omit' });
    // A new response has the page's own origin, against which a module resolves its imports.
    return new Response(response.body, response);
}

/** Asks a page which node it uses. The browser stops an idle worker, so it cannot remember. */
function ask(client) {
    return new Promise((resolve) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => resolve(data);
        client?.postMessage('node', [port2]);
        setTimeout(resolve, ANSWER_TIMEOUT, {});
    });
}
