// An account's sign-ins: the agent's own on the Account page, and anybody's on the Agents page.

import { get, remove } from '../../lib/api.js';
import { dialog } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { reportResult, trouble } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { card, pill } from '../page.js';

await loadStyles('/assets/admin/security/security.css');

const OWN = '/me/sign-ins';

// The first match counts: Edge also claims to be Chrome, and Chrome to be Safari.
const BROWSERS = [
    [/Edg(A|iOS)?\//, 'Edge'], [/OPR\//, 'Opera'], [/Firefox\/|FxiOS\//, 'Firefox'],
    [/Chrome\/|CriOS\//, 'Chrome'], [/Safari\//, 'Safari'],
];
const SYSTEMS = [
    [/Android/, 'Android'], [/iPhone|iPad/, 'iOS'], [/Windows/, 'Windows'], [/CrOS/, 'ChromeOS'],
    [/Macintosh/, 'macOS'], [/Linux/, 'Linux'],
];

/** A short name for a browser, such as "Safari on iOS". */
export function clientName(userAgent) {
    if (!userAgent) return t('signIns.unknown');
    const [browser, system] = [BROWSERS, SYSTEMS]
        .map((names) => names.find(([pattern]) => pattern.test(userAgent))?.[1]);
    return browser && system ? t('signIns.client', { browser, system }) : userAgent;
}

/**
 * Returns the card as `node`, and `load`, which reads the list again. `onLoad` runs with each
 * reading, for whatever ends together with a sign-in.
 */
export function signInCard(onLoad) {
    const { body, load } = signInList(OWN, onLoad);
    return { node: card(t('signIns.title'), h('p.hint', t('signIns.intro')), body), load };
}

/** Shows an account's sign-ins to an administrator. */
export function showSignIns({ id, name }, done) {
    dialog(t('signIns.of', { name }), signInList(`/agents/${id}/sign-ins`).body)
        .addEventListener('close', () => done());
}

function signInList(source, onLoad) {
    const body = h('div.security-list', h('p.hint', t('common.loading')));

    async function end(path, message) {
        await reportResult(remove(path), message, t('signIns.notEnded'));
        await load();
        (body.closest('dialog') ?? body).querySelector('button')?.focus();
    }

    function row({ id, current, createdAt, expiresAt, userAgent, address }) {
        const [name, time] = [clientName(userAgent), full(createdAt)];
        return h('li',
            h('div', h('p', h('strong', name), ' ', address),
                h('p.hint', t('signIns.times', { time, expires: full(expiresAt) }))),
            current ? pill(t('signIns.current'), 'good') : h('button', {
                type: 'button', 'aria-label': t('signIns.endNamed', { name, time }),
                onclick: () => end(`${source}/${id}`, t('signIns.ended')),
            }, t('signIns.end')));
    }

    async function load() {
        onLoad?.();
        try {
            const { items } = (await get(source)).data;
            items.reverse().sort((a, b) => b.current - a.current);
            body.replaceChildren(h('ul.security-signins', drawEach(items, row, 'UL')));
            if (!items.length) body.replaceChildren(h('p.hint', t('signIns.none')));
            if (items.length < 2 || source !== OWN) return;
            body.append(h('footer', h('button', {
                type: 'button', onclick: () => end(OWN, t('signIns.endedOthers')),
            }, t('signIns.endOthers'))));
        } catch (problem) {
            body.replaceChildren(trouble(problem, load));
        }
    }

    load();
    return { body, load };
}
