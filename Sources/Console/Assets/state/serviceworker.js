// The page's side of the service worker. Only an installed app, notifications and a draining node
// need the worker, so other browsers never get it.

import { credentials, guestAt } from '../lib/node.js';

/** Browsers offer service workers only over HTTPS and on localhost. */
export const workers = navigator.serviceWorker;

/** Whether the console runs as an installed app. */
export const isInstalled = () => matchMedia('(display-mode: standalone)').matches
    || navigator.standalone === true;

/** Installs the worker if necessary, and resolves to its active registration. */
export async function startWorker() {
    // Registering may need the page's own node, which a guest cannot reach.
    if (!workers.controller) {
        const { active } = await workers.register('/assets/worker.js', { scope: '/' });
        // A forced reload bypasses a worker that is already installed.
        active?.postMessage('claim');
    }
    return workers.ready;
}

workers?.addEventListener('message', ({ data, ports }) => {
    if (data.type === 'node') ports[0].postMessage({ host: guestAt(), headers: credentials() });
    if (data.type === 'open') location.hash = data.hash;
});
workers?.startMessages();
workers?.controller?.postMessage('loaded');
// A failed node cannot serve the worker any more. After a failure here, the next start tries again.
if (workers && isInstalled()) startWorker().catch(() => {});
