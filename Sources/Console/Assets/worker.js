// The console's service worker. It stores nothing, so it cannot serve an outdated version. It shows
// pushes and an offline page, and relays the modules, styles and media of a page whose node is
// away. state/serviceworker.js installs it.

/** A page that is not a console does not answer, and is left alone after this many milliseconds. */
const ANSWER_TIMEOUT = 1_000;
/** How long a busy page may take to answer if its own node does not respond. */
const LATE_ANSWER_TIMEOUT = 10_000;
const OFFLINE_SCRIPT = '/offline.js';
/** The console, and the address that redirects to it after a company sign-in. */
const CONSOLE_PATHS = ['/', '/api/v1/sign-in/sso/callback'];

/** The IDs of pages that are still loading. They cannot answer yet, and are no guests. */
const loading = new Set();

addEventListener('install', () => self.skipWaiting());
addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
addEventListener('message', (event) => {
    loading.delete(event.source.id);
    if (event.data === 'claim') event.waitUntil(self.clients.claim());
});
addEventListener('fetch', (event) => {
    const { request, clientId } = event;
    const { origin, pathname, search } = new URL(request.url);
    if (request.method !== 'GET' || origin !== location.origin) return;
    if (request.mode === 'navigate') {
        if (!CONSOLE_PATHS.includes(pathname)) return;
        loading.add(event.resultingClientId);
        event.respondWith(openConsole(request));
    } else if (pathname === OFFLINE_SCRIPT) {
        event.respondWith(new Response(`(${waitForNode})()`,
            { headers: { 'Content-Type': 'text/javascript; charset=utf-8' } }));
    } else if (isRelayed(pathname, request) && !loading.has(clientId)) {
        event.respondWith(relay(request, pathname + search, clientId));
    }
});
addEventListener('push', (event) => event.waitUntil(showPush(event.data)));
addEventListener('notificationclick', (event) => {
    event.notification.close();
    event.waitUntil(openAddress(event.notification.data?.hash ?? ''));
});
addEventListener('pushsubscriptionchange', (event) => event.waitUntil(resubscribe(event)));

/**
 * A script's API calls, which have no `destination`, already name the node in use. The manual's
 * pages do not answer, so each of their files would wait for ANSWER_TIMEOUT.
 */
const isRelayed = (path, { destination }) => /^\/assets\/(?!manual\/)/.test(path)
    || (path.startsWith('/api/') && destination !== '');

async function relay(request, path, clientId) {
    const client = await self.clients.get(clientId);
    let { host, headers } = await ask(client, ANSWER_TIMEOUT);
    if (!host) {
        const own = await fetch(request).catch(() => Response.error());
        if (own.type !== 'error' && own.status < 500) return own;
        ({ host, headers } = await ask(client, LATE_ANSWER_TIMEOUT));
        if (!host) return own;
    }
    if (request.headers.has('Range')) headers.Range = request.headers.get('Range');
    const response = await fetch(host + path, { headers, credentials: 'omit' });
    // A new response has the page's own origin, against which a module resolves its imports.
    return new Response(response.body, response);
}

/** Asks a page which node it uses. The browser stops an idle worker, so it cannot remember. */
function ask(client, timeout) {
    return new Promise((resolve) => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => resolve(data);
        client?.postMessage({ type: 'node' }, [port2]);
        setTimeout(resolve, timeout, {});
    });
}

/** An installed app has no reload button, so an error page would be a dead end. */
async function openConsole(request) {
    const response = await fetch(request).catch(() => null);
    if (response && response.status < 500) return response;
    return new Response(`<!doctype html><title>Roundhouse</title>
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <style>body { padding: 25vh 24px 0; font: 16px/1.5 system-ui; text-align: center; }
        h1 { font-size: 1.3em; }</style>
        <main><h1></h1><p></p></main><script src="${OFFLINE_SCRIPT}"></script>`, {
        status: 503,
        headers: { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store' },
    });
}

/** The offline page's script. It runs in that page, where the text catalogues cannot be loaded. */
function waitForNode() {
    const RETRY_PAUSE = 2_000;
    const RETRY_TIMEOUT = 10_000;
    const isChinese = (localStorage.getItem('language') || navigator.language).startsWith('zh');
    const [title, text] = isChinese
        ? ['无法连接 Roundhouse', '请检查网络。连接恢复后，控制台会自动打开。']
        : ['Roundhouse is unreachable', 'Check your connection. The console will open by itself.'];
    document.documentElement.lang = isChinese ? 'zh-Hans' : 'en';
    document.querySelector('h1').textContent = title;
    document.querySelector('p').textContent = text;
    navigator.serviceWorker.onmessage = ({ data }) => {
        if (data.type === 'open') location.hash = data.hash;
    };
    async function retry() {
        const options = { cache: 'no-store', signal: AbortSignal.timeout(RETRY_TIMEOUT) };
        if (await fetch('/', options).then(({ ok }) => ok, () => false)) location.reload();
        else setTimeout(retry, RETRY_PAUSE);
    }
    setTimeout(retry, RETRY_PAUSE);
}

/** Every push must show a notification, even an unreadable one, or Safari revokes permission. */
function showPush(data) {
    const { kind, sessionId, title, body, tag } = readPush(data);
    const list = { overdue: 'alerted', undelivered: 'undelivered' }[kind] ?? 'mine';
    return self.registration.showNotification(title || 'Roundhouse', {
        body, tag, renotify: Boolean(tag),
        icon: '/assets/icons/app192.png', badge: '/assets/icons/badge96.png',
        data: { hash: sessionId ? `#/${list}/${sessionId}` : '' },
    });
}

function readPush(data) {
    try {
        return { ...data.json() };
    } catch {
        return {};
    }
}

/** Shows an address in the console that was used last, or in a new one. */
async function openAddress(hash) {
    const pages = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
    const page = pages.find(({ url }) => new URL(url).pathname === '/');
    if (!page) return self.clients.openWindow(`/${hash}`);
    // A navigation could reload the page and lose its attachments.
    if (hash) page.postMessage({ type: 'open', hash });
    return page.focus();
}

/**
 * Moves this browser's device to its new endpoint, unless the device was removed. Without a
 * sign-in, the console's next start does it.
 */
async function resubscribe({ oldSubscription, newSubscription }) {
    if (!oldSubscription || !await isRegistered(oldSubscription.endpoint)) return;
    const subscription = newSubscription
        ?? await self.registration.pushManager.subscribe(oldSubscription.options);
    await fetch('/api/v1/me/push/devices', {
        method: 'POST', headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({ ...subscription.toJSON(), replaces: oldSubscription.endpoint }),
    });
}

async function isRegistered(endpoint) {
    const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(endpoint));
    const hash = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0'));
    const { devices = [] } = await (await fetch('/api/v1/me/push')).json();
    return devices.some(({ endpointHash }) => endpointHash === hash.join(''));
}
