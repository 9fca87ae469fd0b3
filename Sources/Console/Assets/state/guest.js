// What a page needs to stay loaded while it uses another node: that node's consent, and a way to
// load the URLs that still name the page's own node.

import { saveResponse } from '../lib/download.js';
import { t } from '../lib/i18n.js';
import { currentTicket, guestAt } from '../lib/node.js';
import { startWorker, workers } from './serviceworker.js';

// Times are in milliseconds.
const CONSENT_TIMEOUT = 3_000;
/** A draining node waits 3 seconds for its consoles. */
const RELAY_TIMEOUT = 2_000;

/** Whether a node serves this page as its guest. */
export const acceptsGuest = (url) => fetch(`${url}/api/v1/me`, {
    cache: 'no-store', credentials: 'omit', signal: AbortSignal.timeout(CONSENT_TIMEOUT),
    headers: { Authorization: `Ticket ${currentTicket()}` },
}).then(({ ok }) => ok, () => false);

/** Whether modules and media load while the page's own node is away. */
const hasRelay = () => Boolean(workers?.controller);

/** What the agent can and cannot do on a guest's page. */
export const guestAdvice = () => t(hasRelay() ? 'outage.text.guest' : 'outage.text.limitedGuest');

let loadAhead = () => {};

/** Sets what a page without the relay loads before its node stops. */
export function whenUnrelayed(load) {
    loadAhead = load;
}

/** Installs the service worker while the page's own node can still serve it. */
export function startRelay() {
    if (hasRelay()) return Promise.resolve();
    return new Promise((done) => {
        setTimeout(done, RELAY_TIMEOUT);
        if (!workers) {
            Promise.resolve(loadAhead()).then(done);
            return;
        }
        workers.addEventListener('controllerchange', done, { once: true });
        startWorker().catch(done);
    });
}

/** Browsers follow a link without asking the relay, so a guest downloads its target itself. */
function download(event) {
    const link = guestAt() && event.target.closest?.('a[href^="/api/"]');
    if (!link || event.defaultPrevented) return;
    event.preventDefault();
    saveResponse(link.getAttribute('href'), link.download || 'file');
}
addEventListener('click', download);
