// The warning about certificates that expire soon or have expired.

import { get } from '../lib/api.js';
import { h, icon, iconButton, reconcile } from '../lib/dom.js';
import { calendarDate } from '../lib/format.js';
import { loadTexts, parts, t } from '../lib/i18n.js';
import { state } from '../state/store.js';

await loadTexts('certificates');

/** A console can stay open for weeks, so it checks again after this many milliseconds. */
const CHECK_INTERVAL = 600_000;

/** @param {string} expiry */
export const hasExpired = (expiry) => Date.parse(expiry) <= Date.now();

/** @param {API.ClusterOverview} cluster */
export const earliestExpiry = ({ nodes }) => nodes
    .flatMap((each) => each.certificateExpiresAt ?? [])
    .sort((one, other) => Date.parse(one) - Date.parse(other)).at(0);

/** @param {string} expiry */
const headline = (expiry) => t(
    hasExpired(expiry) ? 'certificates.expired' : 'certificates.expiring',
    { date: calendarDate(expiry) });

/** @param {string} expiry */
export const expiryWarning = (expiry) => [h('strong', headline(expiry)), ' ',
    ...parts('certificates.renew', { command: h('code', 'roundhouse certificate renew') })];

/**
 * Shows administrators the warning, except on the cluster page, which has its own. A dismissed
 * warning returns when its text changes, and with the next sign-in or page load.
 * @param {HTMLElement} host
 */
export function openCertificateBanner(host) {
    /** @type {string | undefined} */
    let expiry;
    let dismissed = '';
    let isActive = false;

    async function check() {
        if (!isActive) return;
        try {
            expiry = earliestExpiry((await get('/cluster/overview')).data);
        } catch {
            // A lost connection has its own banner, and the next check tries again.
        }
        draw();
    }

    /** @param {{ key: string, expiry: string }} warning */
    function banner(warning) {
        const dismiss = () => {
            dismissed = warning.key;
            draw();
        };
        return h('div.banner.dismissible', icon('warn'),
            h('p', expiryWarning(warning.expiry), ' ',
                h('a', { href: '#/admin/cluster' }, t('certificates.view'))),
            iconButton('close', t('certificates.dismiss'), dismiss,
                { onmousedown: (/** @type {Event} */ event) => event.preventDefault() }));
    }

    function draw() {
        const wasActive = isActive;
        const isWanted = Boolean(state.me?.agent.isAdmin) && state.route.part !== 'cluster';
        isActive = isWanted && state.link === 'live';
        if (!wasActive) check();
        const key = isWanted && expiry && headline(expiry);
        const hadFocus = host.contains(document.activeElement);
        reconcile(host, key && key !== dismissed ? [{ key, expiry }] : [], banner);
        if (hadFocus && !host.firstChild) document.getElementById('main')?.focus();
    }

    const timer = setInterval(check, CHECK_INTERVAL);
    draw();
    return { draw, close: () => clearInterval(timer) };
}
