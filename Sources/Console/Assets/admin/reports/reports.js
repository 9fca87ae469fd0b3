// Reports on a project or one of its agents: key figures, charts, and the table of agents.

import { field, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { number, percent } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { CHAT_KINDS, chatKindName } from '../../lib/words.js';
import { project as projectOf } from '../../state/store.js';
import { timeChart } from '../charts/timechart.js';
import { COUNT, SHARE, TIME, WORK } from '../charts/units.js';
import {
    managedProjects, pageHead, parameter, projectFilter, setParameters, tiles,
} from '../page.js';
import { csvAddress } from '../zone.js';
import { agentTable } from './agenttable.js';
import {
    BOT_OUTCOMES, compared, comparison, noProject, reportView, showReport, tableSection,
} from './view.js';

const TIMES = ['assignment', 'firstReply', 'resolution'];

/** Shows the reports. */
export function openReports(page) {
    const head = pageHead(t('nav.page.numbers'), t('report.intro'));
    if (!managedProjects().length) {
        page.replaceChildren(head, noProject());
        return null;
    }
    const view = reportView(load);
    const chooseAgent = (id) => {
        setParameters({ agent: id });
        view.draw();
    };
    const project = projectFilter(() => chooseAgent(null));
    const everybody = ['', t('report.allAgents')];
    const agents = select([everybody], '', { onchange: () => chooseAgent(agents.value) });

    const kinds = select([['', t('report.allKinds')],
        ...CHAT_KINDS.map((kind) => [kind, chatKindName(kind)])],
    CHAT_KINDS.find((kind) => kind === parameter('kind')) ?? '', {
        onchange: () => {
            setParameters({ kind: kinds.value });
            view.draw();
        },
    });
    const kindFilter = field(t('common.chatKind'), kinds);

    async function load({ read: readAll, interval, current, previous, comparable }) {
        kindFilter.hidden = !projectOf(project.id()).hasChats;
        const ofKind = kinds.value && !kindFilter.hidden ? { kind: kinds.value } : {};
        const read = (...request) => readAll(...request, ofKind);
        const path = `/projects/${project.id()}/numbers`;
        const totals = await read(path, current, { previousFrom: previous.from });
        const agent = totals.agents.find((each) => each.agent.id === parameter('agent'))?.agent.id;
        const asked = { interval, ...(agent && { agent }) };
        const [before, series, earlier] = await Promise.all([read(path, comparable),
            read(`${path}/series`, current, asked), read(`${path}/series`, previous, asked)]);
        return () => {
            const choices = [everybody, ...totals.agents.map((x) => [x.agent.id, x.agent.name])];
            agents.replaceChildren(...choices.map(([value, name]) => h('option', { value }, name)));
            agents.value = agent ?? '';
            const agentGaps = agent && before.agents.find((x) => x.agent.id === agent)?.gaps;
            const { gap, note } = comparison(current, totals, before, agentGaps);
            return [
                note, ofKind.kind && h('p.hint', t('report.kindHint')),
                totals.alert && h('p.alarm', { role: 'alert' }, t('report.alert', {
                    now: percent(totals.all.successRate),
                    before: percent(totals.before.successRate),
                })),
                keyFigures(totals, before, agent, gap),
                charts({ periods: series.periods, previous: earlier.periods, interval }, agent),
                tableSection(t('report.agents'),
                    csvAddress(path, Object.entries({ ...current, ...ofKind })),
                    'agents.csv', agentTable(totals.agents)),
            ];
        };
    }

    return showReport(
        page, [head], view, project.node, field(t('common.agent'), agents), kindFilter);
}

/** The figures of the project or of one agent; undefined if the report lacks the agent. */
function figuresOf(totals, agent) {
    const rows = totals.agents.filter((each) => !agent || each.agent.id === agent);
    const online = rows.reduce((sum, each) => sum + each.onlineSeconds, 0);
    const figures = agent ? rows[0]?.figures : totals.all;
    return figures && { ...figures, online };
}

const volumeName = (agent) => t(agent ? 'report.assigned' : 'report.opened');
const targetShare = (figures) => figures.replyTarget?.share ?? null;

function keyFigures(totals, previous, agent, gap) {
    const [now, before] = [figuresOf(totals, agent), figuresOf(previous, agent)];
    const figure = (name, unit, value, options) =>
        compared(name, unit, value(now), before && value(before), { gap, ...options });
    const target = now.replyTarget && figure(t('report.target'), SHARE, targetShare,
        { better: 1, remark: t('report.targetCount', now.replyTarget) });
    return tiles([
        figure(volumeName(agent), COUNT, (each) => each.sessions,
            { remark: t('report.completedCount', { count: now.completed }) }),
        figure(t('report.success'), SHARE, (each) => each.successRate,
            { better: 1, remark: t('report.inTime', now) }),
        figure(t('report.online'), WORK, (each) => each.online),
        agent ? [t('report.openNow'), number(now.openNow)]
            : [t('report.waitingNow'), number(totals.unassignedNow),
                t('report.openCount', { count: now.openNow })],
        ...TIMES.map((key) => figure(t('report.medianOf', { name: t(`report.time.${key}`) }),
            TIME, (each) => each[key].median, {
                better: -1,
                remark: now[key].count > 0 && t('report.p90Is', { time: TIME.text(now[key].p90) }),
            })),
        figure(t('report.offline'), COUNT, (each) => each.offline, { better: -1 }),
        ...(target ? [target] : []),
        ...(now.bot ? BOT_OUTCOMES : []).map((key) => figure(t(`report.bot.${key}`), COUNT,
            (each) => each.bot?.[key], {
                remark: now.bot[key] > 0 && t('report.botShare',
                    { share: percent(now.bot[key] / (now.bot.alone + now.bot.reachedPerson)) }),
            })),
    ]);
}

function charts(data, agent) {
    const series = (name, style, value) => ({ name, style, value });
    return h('div.report-charts',
        timeChart({
            ...data, name: 'volume', title: t('report.volume'), unit: COUNT,
            hint: t(agent ? 'report.volumeHintAgent' : 'report.volumeHint'),
            series: [
                series(volumeName(agent), 'bar', (each) => (agent ? each.assigned : each.opened)),
                series(t('report.completed'), 'dotted', (each) => each.completed)],
        }),
        data.periods[0].bot && timeChart({
            ...data, name: 'bot', title: t('report.botTitle'), unit: COUNT,
            hint: t('report.botHint'),
            series: BOT_OUTCOMES.map((key, at) => series(
                t(`report.bot.${key}`), at ? 'dotted' : 'bar', (each) => each.bot?.[key] ?? null)),
        }),
        timeChart({
            ...data, name: 'success-rate', title: t('report.success'), unit: SHARE,
            hint: t('report.successHint'),
            series: [series(t('report.rate'), 'line', (each) => each.successRate)],
        }),
        data.periods[0].replyTarget && timeChart({
            ...data, name: 'reply-target', title: t('report.target'), unit: SHARE,
            hint: t('report.targetHint'), series: [series(t('report.target'), 'line', targetShare)],
        }),
        TIMES.map((key) => timeChart({
            ...data, name: key, title: t(`report.time.${key}`), unit: TIME,
            hint: agent && key === 'firstReply'
                ? t('report.firstReplyHintAgent') : t(`report.timeHint.${key}`),
            series: [series(t('report.median'), 'line', (each) => each[key].median),
                series(t('report.p90'), 'dotted', (each) => each[key].p90)],
        })),
        timeChart({
            ...data, name: 'online-time', title: t('report.online'), unit: WORK,
            hint: t(agent ? 'report.onlineHintAgent' : 'report.onlineHint'),
            series: [series(t('report.online'), 'bar', (each) => each.onlineSeconds)],
        }));
}
