// Step 5: wait for a message to the bot, and show who received it and why.

import { webhookState } from './connect.js';
import { addressOf, backLink, stepHead, warning } from './step.js';
import { pill } from '../page.js';
import { get } from '../../lib/api.js';
import { face, h, icon, reconcile } from '../../lib/dom.js';
import { clock } from '../../lib/format.js';
import { has, parts, t } from '../../lib/i18n.js';
import { reasonTexts, said } from '../../lib/words.js';
import { watch } from '../../state/store.js';

/** Milliseconds for which live events are collected before the session is read. */
const GATHER = 300;
/** Milliseconds between the questions to Telegram about failed deliveries. */
const RECHECK = 5_000;
/** The most members whose reasons are listed. */
const CANDIDATES = 8;

/** Follows the project's newest session until `signal` aborts. */
export async function testStep(project, signal) {
    const result = h('div.setup-group', { 'aria-live': 'polite' });
    const trouble = h('div.setup-group', { role: 'status' });
    const footer = h('footer');
    let session = null;
    let isLoading = false;
    let isOutdated = false;
    let isAsking = false;

    async function load() {
        const { data } = await get(`/sessions?list=all&project=${project.id}&limit=1`);
        session = data.items[0] ? (await get(`/sessions/${data.items[0].id}`)).data : null;
        const stamp = JSON.stringify(session);
        reconcile(result, [{ key: 'result', stamp }], () => (session
            ? arrival(project, session)
            : h('p.setup-waiting', h('span.setup-pulse'), t('setup.test.waiting'))));
        reconcile(footer, [{ key: 'back' }, { key: 'end', stamp: session?.id }], ({ key }) =>
            (key === 'back' ? backLink(project, 'test') : endLink(session)));
        if (session) trouble.replaceChildren();
    }

    // A failed read is repeated within seconds, and a lost connection has its own banner.
    function loadSoon() {
        isOutdated = true;
        if (isLoading || signal.aborted) return;
        isLoading = true;
        setTimeout(async () => {
            isOutdated = false;
            await load().catch(() => {});
            isLoading = false;
            if (isOutdated) loadSoon();
        }, GATHER);
    }

    async function checkDelivery() {
        if (session || isAsking) return;
        isAsking = true;
        const webhook = await webhookState(project).catch(() => null);
        isAsking = false;
        if (!webhook || session) return;
        const reason = obstacle(webhook);
        const step = h('a', { href: addressOf(project, 'connect') }, t('setup.step.connect'));
        reconcile(trouble, reason ? [{ key: reason }] : [],
            () => warning(parts('setup.test.blocked', { reason, step })));
    }

    await load();
    checkDelivery();
    const stop = watch(loadSoon);
    const timer = setInterval(() => { loadSoon(); checkDelivery(); }, RECHECK);
    signal.addEventListener('abort', () => { stop(); clearInterval(timer); });
    return h('div.card.setup-step',
        stepHead(t('setup.test.title'), t('setup.test.text')),
        h('a.button.setup-aside', {
            href: `https://t.me/${project.botUsername}`, target: '_blank', rel: 'noreferrer',
        }, icon('send'), t('setup.test.open', { username: project.botUsername })),
        result, trouble, footer);
}

/** Why Telegram's messages cannot arrive; empty if nothing is known to be wrong. */
function obstacle(webhook) {
    if (webhook.url === null) return t('setup.test.noTelegram');
    if (webhook.foreign) return t('setup.test.foreign', { url: webhook.url });
    if (webhook.intake === 'polling') return webhook.pollingError;
    if (!webhook.url) return t('setup.test.noWebhook');
    return webhook.pending > 0 && webhook.lastError;
}

function endLink(session) {
    if (!session) return h('a.button', { href: '#/mine' }, t('setup.test.skip'));
    return h('a.button.primary', { href: `#/all/${session.id}` }, t('setup.test.openSession'));
}

function outcome(project, { state, owner, decision }) {
    if (state === 'completed') return t('setup.test.completed');
    if (!owner) return project.claimOnly ? t('setup.test.toClaim') : t('setup.test.nobody');
    const key = `setup.test.chosen.${decision?.mode}`;
    const isRouted = ['new', 'reopen', 'drain'].includes(decision?.cause) && has(key);
    return t(isRouted ? key : 'setup.test.assigned', { name: owner.name });
}

function arrival(project, session) {
    const { customer, lastMessage, owner } = session;
    const candidates = [...session.blockers ?? session.decision?.candidates ?? []]
        .sort((a, b) => b.chosen - a.chosen).slice(0, CANDIDATES);
    const verdict = ({ agent, reasons }) => {
        if (agent.id === owner?.id) return pill(t('setup.test.got'), 'good');
        return h('span.hint', reasonTexts(reasons).join(' · ') || t('setup.test.eligible'));
    };
    return h('div.setup-arrival',
        h('h3', icon('check'), t('setup.test.arrived')),
        h('div.setup-bot', face(customer.name, customer.id),
            h('div', h('p.title', customer.name), lastMessage && h('p', said(lastMessage))),
            h('span.hint', clock(lastMessage?.at ?? session.openedAt))),
        h('p', outcome(project, session)),
        h('ul.setup-candidates', candidates.map((each) =>
            h('li', h('span', each.agent.name), verdict(each)))));
}
