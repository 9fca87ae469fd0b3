// What if: replays past traffic of a project under other routing settings.

import { call, get } from '../lib/api.js';
import { field, select } from '../lib/dialog.js';
import { h, icon, loadStyles } from '../lib/dom.js';
import { duration, number } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { explain, trouble } from '../lib/notice.js';
import { empty, managedProjects, pageHead, projectFilter } from './page.js';
import { step } from './projects/reorder.js';
import { whatIfReport } from './whatifreport.js';
import { fromLocal, reportZoneField, toLocal, zone } from './zone.js';

await loadStyles('/assets/admin/whatif.css');

const DAY = 86_400_000;
/** The request timeout in milliseconds. A node runs one simulation at a time and queues four. */
const TIMEOUT = 600_000;
/** The longest delay before an offline agent is assigned, in seconds. */
const MAX_DELAY = 604_800;
const MAX_BACKLOG_MINUTES = 1440;
const MAX_WEIGHT = 1000;
const CHOICES = {
    mode: ['roundRobin', 'onlineFirst', 'fairShare'],
    balance: ['roundRobin', 'leastLoaded', 'random'],
    scope: ['allAgents', 'specifiedAgents'],
    assignOffline: ['default', 'never', 'after'],
};

/** Shows the form, and the report below it. */
export async function openWhatIf(page) {
    const head = pageHead(t('nav.page.whatif'), t('whatif.intro'));
    if (!managedProjects().length) {
        page.replaceChildren(head, empty(t('whatif.noProject'), t('whatif.noProjectHint')));
        return;
    }
    const body = h('div');
    const chosen = projectFilter(draw);

    async function draw() {
        const id = chosen.id();
        const content = await get(`/projects/${id}`)
            .then(({ data }) => form(data), (problem) => [trouble(problem, draw)]);
        if (id === chosen.id()) body.replaceChildren(...content);
    }

    await draw();
    page.replaceChildren(head, h('div.filters', chosen.node), body);
}

function form(project) {
    const span = spanFields();
    const members = memberFields(project);
    const rules = ruleFields(project, members.showWeights);
    const said = h('p.said', { role: 'alert' });
    const button = h('button.primary', { type: 'submit' }, t('whatif.run'));
    const report = h('div.whatif-report');
    const node = h('form.card.whatif-form', {
        onsubmit: async (event) => {
            event.preventDefault();
            said.textContent = span.problem() ?? '';
            if (said.textContent) return;
            button.disabled = true;
            const stop = showProgress(report);
            try {
                const changes = { ...rules.changes(), ...members.changes() };
                report.replaceChildren(...await simulate(project, { ...span.value(), changes }));
                report.firstChild.scrollIntoView({ block: 'center' });
            } catch (problem) {
                report.replaceChildren();
                said.textContent = problemText(problem);
            }
            stop();
            button.disabled = false;
        },
    }, h('h2', t('whatif.period')), span.fields, h('h2', t('whatif.settings')), rules.fields,
    project.members.length > 0 && [h('h2', t('whatif.team')), members.node], said,
    h('footer', button));
    return [node, report];
}

/** The report, or an explanation if there is nothing to replay. */
async function simulate({ id }, question) {
    const nothing = (title, text) => [h('div', { role: 'status' }, empty(title, text))];
    const sessions = await get(`/sessions?list=all&project=${id}&limit=1`);
    if (!sessions.data.items.length) {
        return nothing(t('whatif.noSessions'), t('whatif.noSessionsHint'));
    }
    try {
        const query = new URLSearchParams({ zone: zone(), fit: 1 });
        const { data } = await call(
            'POST', `/projects/${id}/what-if?${query}`, question, { timeout: TIMEOUT });
        return whatIfReport(data, question);
    } catch (problem) {
        if (problem.code !== 'journal_begins_later') throw problem;
        return nothing(t('whatif.noHistory'), t('whatif.noHistoryHint'));
    }
}

function problemText(problem) {
    if (problem.code === 'stretch_too_long') return t('whatif.tooLong');
    if (problem.code === 'journal_fails') return t('whatif.journalFails');
    return problem.code === 'not_found' ? t('whatif.newerAgent') : explain(problem);
}

/** Shows the elapsed time. Returns a function that stops the clock. */
function showProgress(report) {
    const began = Date.now();
    const elapsed = h('span.hint', { 'aria-hidden': 'true' });
    report.replaceChildren(h('div.card', h('p', { role: 'status' }, t('whatif.running')),
        h('progress', { 'aria-label': t('whatif.running') }), elapsed));
    const timer = setInterval(() => {
        elapsed.textContent = duration((Date.now() - began) / 1000);
    }, 1_000);
    return () => clearInterval(timer);
}

function spanFields() {
    const from = h('input', {
        type: 'datetime-local', required: true, value: toLocal(Date.now() - DAY),
    });
    const to = h('input', { type: 'datetime-local' });
    const value = () => ({
        from: fromLocal(from.value), to: to.value ? fromLocal(to.value) : undefined,
    });
    return {
        fields: [field(t('range.from'), from, t('whatif.fromHint')),
            field(t('range.to'), to, t('whatif.toHint')), reportZoneField()],
        value,
        problem: () => {
            const start = Date.parse(value().from);
            const isValid = start < Date.now() && !(start >= Date.parse(value().to));
            return isValid ? null : t('whatif.invalidPeriod');
        },
    };
}

/** The routing settings. Those left unchanged are not sent. */
function ruleFields(project, showWeights) {
    const choice = (name) => select([['', t('whatif.unchanged')],
        ...CHOICES[name].map((code) => [code, t(`whatif.choice.${name}.${code}`)])], '');
    const limit = (name) => h('input', {
        type: 'number', min: 0,
        placeholder: t('whatif.unchangedFrom',
            { value: project[name] ? number(project[name]) : t('whatif.noLimit') }),
    });
    const inputs = {
        mode: choice('mode'), balance: choice('balance'), scope: choice('scope'),
        seats: limit('seats'), openLimit: limit('openLimit'), newPerMinute: limit('newPerMinute'),
        assignOffline: choice('assignOffline'),
    };
    const delay = delayField();
    inputs.assignOffline.addEventListener('change',
        () => delay.show(inputs.assignOffline.value === 'after'));
    const backlog = backlogField(project);
    const followMode = () => {
        const isFairShare = (inputs.mode.value || project.mode) === 'fairShare';
        backlog.show(isFairShare);
        showWeights(isFairShare);
    };
    inputs.mode.addEventListener('change', followMode);
    followMode();
    const sent = ({ type, value }) => {
        if (type === 'number') return Number(value);
        return value === 'after' ? { afterSeconds: delay.seconds() } : value;
    };
    return {
        fields: [Object.entries(inputs).map(([name, input]) => field(t(`whatif.field.${name}`),
            input, input.type === 'number' && t('whatif.zeroHint'))), delay.node, backlog.node],
        changes: () => ({
            ...Object.fromEntries(Object.entries(inputs).filter(([, input]) => input.value !== '')
                .map(([name, input]) => [name, sent(input)])),
            ...backlog.changes(),
        }),
    };
}

function backlogField({ backlogSeconds }) {
    const input = h('input', {
        type: 'number', min: 0, max: MAX_BACKLOG_MINUTES,
        placeholder: t('whatif.unchangedFrom', { value: number(backlogSeconds / 60) }),
    });
    const node = field(t('whatif.backlog'), input, t('whatif.backlogHint'));
    return {
        node,
        show: (isShown) => {
            node.hidden = !isShown;
            input.disabled = !isShown;
        },
        changes: () => !input.disabled && input.value !== ''
            && { backlogSeconds: input.valueAsNumber * 60 },
    };
}

function delayField() {
    const amount = h('input', {
        type: 'number', min: 0, max: MAX_DELAY / 60, step: 'any', value: 5, required: true,
        'aria-label': t('whatif.delay'),
    });
    const unit = select([['60', t('whatif.minutes')], ['3600', t('whatif.hours')]], '60', {
        'aria-label': t('whatif.delayUnit'),
        onchange: () => { amount.max = MAX_DELAY / unit.value; },
    });
    const node = h('fieldset', h('legend', t('whatif.delay')), h('div.whatif-delay', amount, unit));
    const show = (isShown) => {
        node.hidden = !isShown;
        node.disabled = !isShown;
    };
    show(false);
    return { node, show, seconds: () => Math.round(amount.value * unit.value) };
}

/** The agents in the simulation, with their order, weights and account limits. */
function memberFields(project) {
    let isEdited = false;
    const list = h('ol.whatif-members',
        project.members.map((each) => memberRow(each, () => { isEdited = true; })));
    const collect = (read) => [...list.children].map(read).filter(Boolean);
    return {
        node: h('div.whatif-wide', h('p.hint', t('whatif.teamHint')), list),
        showWeights: (isShown) => {
            for (const row of list.children) row.showWeight(isShown);
        },
        changes: () => {
            const limits = collect((row) => row.limits());
            return {
                ...(limits.length ? { agents: limits } : {}),
                ...(isEdited ? { members: collect((row) => row.member()) } : {}),
            };
        },
    };
}

function memberRow({ agent, permissions, inScope, tags, weight }, edited) {
    const { name } = agent;
    const takesPart = h('input', { type: 'checkbox', checked: true, onchange: edited });
    const limit = (setting) => h('input', {
        type: 'number', min: 0, placeholder: t(`whatif.member.${setting}`),
        'aria-label': t(`whatif.memberLabel.${setting}`, { name }),
    });
    const inputs = { openLimit: limit('openLimit'), newPerMinute: limit('newPerMinute') };
    const newWeight = h('input', {
        type: 'number', min: 1, max: MAX_WEIGHT, oninput: edited,
        placeholder: t('whatif.weight', { weight }), 'aria-label': t('whatif.weightOf', { name }),
    });
    const move = (label, isUp) => h('button.bare', {
        type: 'button', 'aria-label': label, onclick: () => step(node, isUp ? -1 : 1) && edited(),
    }, icon(isUp ? 'up' : 'lower'));
    const node = h('li', h('label.check', takesPart, name),
        h('span.whatif-limits', newWeight, Object.values(inputs)),
        move(t('whatif.moveUp', { name }), true), move(t('whatif.moveDown', { name }), false));
    node.showWeight = (isShown) => {
        newWeight.hidden = !isShown;
        newWeight.disabled = !isShown;
    };
    node.member = () => takesPart.checked && {
        agent: agent.id, permissions, inScope, tags,
        weight: (!newWeight.disabled && newWeight.valueAsNumber) || weight,
    };
    node.limits = () => {
        const given = Object.entries(inputs).filter(([, input]) => input.value !== '')
            .map(([setting, input]) => [setting, Number(input.value)]);
        return takesPart.checked && given.length > 0
            && { agent: agent.id, ...Object.fromEntries(given) };
    };
    return node;
}
