// The connection test: a round trip through Telegram with a project's own bot.

import { call, get } from '../../lib/api.js';
import { copy } from '../../lib/dialog.js';
import { h, icon, loadStyles, reconcile } from '../../lib/dom.js';
import { clock, full, number } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain } from '../../lib/notice.js';
import { pill } from '../page.js';

await Promise.all([loadTexts('botTest'), loadStyles('/assets/admin/bottest/bottest.css')]);

const POLL_MILLISECONDS = 1_000;
const TONES = {
    passed: 'good', failed: 'bad', running: 'warn', pending: 'plain', skipped: 'plain',
};

/**
 * Shows a project's latest test, starts new ones, and follows a running one while on the page.
 * @param {string} project
 * @param {(test: API.BotTest | null) => void} [onChange]
 */
export function botTestPanel(project, onChange) {
    const path = `/projects/${project}/bot-test`;
    const status = h('div.bottest-status', { role: 'status' });
    const steps = h('ol.bottest-steps', { 'aria-label': t('botTest.steps') });
    const said = h('p.said', { role: 'alert' });
    const report = h('textarea', {
        readonly: true, hidden: true, rows: 10, 'aria-label': t('botTest.report'),
    });
    const startButton = h('button', { type: 'button', onclick: start });
    const copyButton = h('button', { type: 'button', onclick: copyReport },
        icon('copy'), t('botTest.copy'));
    const node = h('div.bottest', status, steps, said,
        h('div.bottest-actions', startButton, copyButton), report);
    /** @type {API.BotTest | null} */
    let test = null;
    /** Only the page that started a test knows its link. */
    let link = { test: '', url: '' };
    /** Counts the starts, so that a late response cannot bring an older test back. */
    let round = 0;

    /** @param {API.BotTest | null} latest */
    function show(latest) {
        test = latest;
        const url = test?.id === link.test ? link.url : '';
        const running = test?.steps.find(({ state }) => state === 'running')?.name;
        const phase = running && !['start', 'press'].includes(running) ? 'calls' : running;
        reconcile(status, test ? [{ key: 'status', stamp: `${test.id} ${phase} ${url}` }] : [],
            () => test && (phase ? instruction(phase, test, url) : verdict(test)));
        reconcile(steps, (test?.steps ?? []).map((step) => (
            { key: step.name, stamp: JSON.stringify(step), step })), stepRow);
        startButton.textContent = test ? t('botTest.again') : t('botTest.start');
        startButton.classList.toggle('primary', !test);
        copyButton.hidden = !test || test.state === 'running';
        if (copyButton.hidden || report.value !== test?.report) report.hidden = true;
        onChange?.(test);
    }

    function followSoon(mine = round) {
        setTimeout(() => mine === round && node.isConnected && follow(), POLL_MILLISECONDS);
    }

    async function follow() {
        const mine = round;
        try {
            // Without a quorum a test cannot time out, and only a fresh read says so.
            const { data } = await get(`${path}?fresh=1`);
            if (mine !== round) return;
            said.textContent = '';
            show(data.test);
            if (test?.state !== 'running') return;
        } catch (problem) {
            if (mine !== round) return;
            said.textContent = explain(problem);
        }
        followSoon();
    }

    async function start() {
        if (startButton.ariaDisabled) return;
        // Unlike `disabled`, this keeps the focus.
        startButton.ariaDisabled = 'true';
        said.textContent = '';
        try {
            const { data } = await call('POST', path, {});
            round += 1;
            link = { test: data.test.id, url: data.url };
            show(data.test);
            if (data.url) followSoon();
            status.querySelector('a')?.focus();
        } catch (problem) {
            said.textContent = explain(problem);
        }
        startButton.ariaDisabled = null;
    }

    function copyReport() {
        report.value = test?.report;
        report.hidden = false;
        copy(report);
    }

    show(null);
    follow();
    return node;
}

/**
 * What the user must do now.
 * @param {string} phase
 * @param {API.BotTest} test
 * @param {string} url
 */
function instruction(phase, test, url) {
    if (phase === 'calls') return h('p', t('botTest.sending'));
    const time = clock(test.deadline);
    if (phase === 'press') return h('p.title', t('botTest.press', { time }));
    if (!url) return h('p', t('botTest.elsewhere', { time }));
    const address = h('input', { value: url, readonly: true, 'aria-label': t('botTest.link') });
    return h('div', h('p', t('botTest.openHint', { time })),
        h('div.bottest-actions',
            h('a.button.primary', { href: url, target: '_blank', rel: 'noopener noreferrer' },
                icon('send'), t('botTest.open')),
            address,
            h('button', { type: 'button', onclick: () => copy(address) }, t('botTest.copyLink'))));
}

/** @param {API.BotTest} test */
function verdict({ failure, startedAt }) {
    const { detail } = failure ?? {};
    return h(failure ? 'div.bottest-failed' : 'div.bottest-passed',
        h('p.title', icon(failure ? 'warn' : 'check'),
            failure ? t('botTest.failed') : t('botTest.passed')),
        failure && h('p', t(`botTest.cause.${failure.cause}`)),
        detail && h('p', h('code', detail)),
        h('p.hint', t('botTest.startedAt', { at: full(startedAt) })));
}

/** @param {{step: API.BotTest['steps'][number]}} row */
function stepRow({ step: { name, state, milliseconds } }) {
    return h('li', h('span', t(`botTest.step.${name}`)),
        h('span.hint', milliseconds === null ? '' : elapsed(milliseconds)),
        pill(t(`botTest.state.${state}`), TONES[state]));
}

/** @param {number} milliseconds */
function elapsed(milliseconds) {
    return milliseconds < 1_000 ? t('botTest.milliseconds', { value: number(milliseconds) })
        : t('botTest.seconds', { value: number(Math.round(milliseconds / 100) / 10) });
}
