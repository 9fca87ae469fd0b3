// The checkup of a project: each check with its verdict, findings and fixes.

import { call, get } from '../../lib/api.js';
import { h, icon, loadStyles, set } from '../../lib/dom.js';
import { duration, full } from '../../lib/format.js';
import { has, loadTexts, parts, t, textOr } from '../../lib/i18n.js';
import { alertOf, trouble } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { failureWords } from '../../lib/words.js';
import { checkHelp } from '../../state/help.js';
import { pill } from '../page.js';

await Promise.all([loadStyles('/assets/admin/projects/checkup.css'), loadTexts('checkup')]);

/** The tone and icon of each verdict, worst first. */
const VERDICTS = {
    problem: ['bad', 'warn'], warning: ['warn', 'warn'], unknown: ['plain', 'info'],
    ok: ['good', 'check'],
};

/** The project tab in which the findings of a check are fixed, and the exceptions by finding. */
const CHECK_TABS = {
    botToken: 'telegram', webhook: 'telegram', roster: 'team', scope: 'team', seats: 'routing',
    signIns: 'team', botProgram: 'bot', chats: 'chats',
};
const FINDING_TABS = {
    emptyPool: 'pools', poolOutOfScope: 'pools', linkToOtherBot: 'telegram',
    blockedCustomerWrote: 'privacy',
};

/** The card. It runs the checkup at once, and again on request. */
export function openCheckup(id) {
    const said = h('p.hint', { role: 'status' });
    const list = h('ul.checkup-list', { 'aria-label': t('checkup.checks') });
    const advice = h('div.checkup-advice');
    const again = h('button', { type: 'button', onclick: run }, icon('reopen'), t('checkup.again'));

    async function run() {
        set(again, { disabled: true });
        said.textContent = t('checkup.running');
        try {
            const { data } = await get(`/projects/${id}/checkup`);
            // Clocks concern the whole cluster, so they are listed only when one is wrong.
            const clocks = data.clocks && data.clocks.verdict !== 'ok' ? [data.clocks] : [];
            const rank = ({ verdict }) => Object.keys(VERDICTS).indexOf(verdict);
            const checks = [...clocks, ...data.checks, data.botProgram, data.chats, data.deliveries]
                .filter(Boolean)
                .sort((a, b) => rank(a) - rank(b));
            list.replaceChildren(...drawEach(checks, (check) => row(check, id, register),
                list.tagName));
            advice.replaceChildren(...(data.recommendations ?? []).map(({ setting, text }) => h('p',
                icon('info'), h('span', textOr(`checkup.recommend.${setting}`, text), ' ',
                    h('a', { href: `#/admin/projects/${id}/automation` },
                        t('checkup.open.automation'))))));
            said.textContent = t('checkup.summary', {
                count: checks.filter(({ verdict }) => verdict === 'ok').length,
                total: checks.length, time: full(data.at),
            });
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
            alertOf(problem, t('checkup.notRegistered'));
        }
    }

    run();
    return h('section.card', { 'aria-label': t('checkup.title') },
        h('div.checkup-head', h('div', h('h2', t('checkup.title')), said), again), advice, list);
}

function row(check, project, register) {
    const verdict = Object.hasOwn(VERDICTS, check.verdict) ? check.verdict : 'unknown';
    const [tone, mark] = VERDICTS[verdict];
    const open = check.evidence.filter((each) => each.verdict !== 'ok' && each.code !== 'more');
    const fixes = new Set(open.map((each) => fixText(each) ?? check.fix).filter(Boolean));
    const tabs = new Set(open.map(({ code, link }) => (
        FINDING_TABS[code] ?? (!link && CHECK_TABS[check.id]))).filter(Boolean));
    return h('li', { 'data-check': check.id, 'data-verdict': verdict },
        h('h3', icon(mark), textOr(`checkup.check.${check.id}`, check.title),
            pill(t(`checkup.verdict.${verdict}`), tone)),
        h('ul', check.evidence.map((each) => h('li', { 'data-verdict': each.verdict },
            findingText(each), each.values?.reason && h('code', each.values.reason)))),
        [...fixes].map((text) => h('p.fix', text)),
        h('div.checkup-actions',
            [...tabs].map((tab) => h('a', { href: `#/admin/projects/${project}/${tab}` },
                t(`checkup.open.${tab}`))),
            check.registerURL && h('button', {
                type: 'button', onclick: () => register(check.registerURL),
            }, t('checkup.register')),
            verdict !== 'ok' && checkHelp(check.id)));
}

/** Whether a finding is about links that work, but only while one node is up. */
const isAboutOneNode = (code, values) => code === 'linksWork' && Boolean(values.url);

function findingText({ code, values, text, agent, link, pool, session, chat }) {
    if (isAboutOneNode(code, values)) return t('checkup.oneNode.finding', values);
    if (!has(`checkup.finding.${code}`)) return text;
    return parts(`checkup.finding.${code}`, {
        ...values,
        at: values.at && full(values.at),
        duration: values.seconds && duration(values.seconds),
        expected: values.expected?.join(', '),
        agent: agent?.name,
        pool: pool?.name,
        chat: chat?.name,
        link: link && h('a', { href: `#/admin/links/${link.id}` }, link.name),
        session: session && h('a', { href: `#/all/${session}` }, session),
    });
}

function fixText({ code, values }) {
    if (isAboutOneNode(code, values)) return t('checkup.oneNode.fix');
    const key = values?.cause ? `checkup.cause.${values.cause}` : `checkup.fix.${code}`;
    return failureWords(values?.cause, values?.failureCause) ?? textOr(key, null);
}
