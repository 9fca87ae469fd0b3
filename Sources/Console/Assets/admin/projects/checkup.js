// The checkup of a project: ten checks with verdict, evidence and what to do.

import { call, get } from '../../lib/api.js';
import { h, icon, set } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { explain, trouble } from '../../lib/notice.js';

const VERDICTS = {
    ok: ['Good', 'check'], warning: ['Look at it', 'warn'], problem: ['Problem', 'warn'],
    unknown: ['Not known', 'info'],
};

/** The card; it looks at once, and again when asked to. */
export function openCheckup(id) {
    const said = h('p.hint', { role: 'status' });
    const list = h('ul.checks', { 'aria-label': 'Checks' });
    const again = h('button', { type: 'button', onclick: run }, icon('reopen'), 'Run again');

    async function run() {
        set(again, { disabled: true });
        said.textContent = 'Looking, and asking Telegram…';
        try {
            const { data } = await get(`/projects/${id}/checkup`);
            // Clocks concern the whole cluster, so they are listed only when one is wrong.
            const clocks = data.clocks && data.clocks.verdict !== 'ok' ? [data.clocks] : [];
            list.replaceChildren(...[...clocks, ...data.checks, data.deliveries]
                .map((check) => row(check, register)));
            said.textContent = `${summary(data)} ${full(data.at)}`;
        } catch (problem) {
            said.textContent = '';
            list.replaceChildren(h('li', trouble(problem)));
        }
        set(again, { disabled: false });
    }

    async function register(url) {
        try {
            await call('POST', `/projects/${id}/webhook`, { url }, { timeout: 40_000 });
            await run();
        } catch (problem) {
            said.textContent = explain(problem);
        }
    }

    run();
    return h('section.card', { 'aria-label': 'Checkup' }, h('h2', 'Checkup'), said, list,
        h('footer', again));
}

function summary({ checks, deliveries }) {
    const good = checks.filter((each) => each.verdict === 'ok').length;
    const rest = deliveries.verdict === 'ok' ? '' : ', and messages that did not arrive';
    return `${good} of ${checks.length} checks are good${rest}.`;
}

function row(check, register) {
    const [word, mark] = VERDICTS[check.verdict] ?? VERDICTS.unknown;
    return h('li', { 'data-check': check.id, 'data-verdict': check.verdict },
        h('h3', icon(mark), check.title, h('span.verdict', word)),
        h('ul', check.evidence.map((each) =>
            h('li', { 'data-verdict': each.verdict }, each.text))),
        check.fix && h('p.fix', check.fix),
        check.registerURL && h('button', {
            type: 'button', onclick: () => register(check.registerURL),
        }, 'Register the webhook again'));
}
