// The report on ratings: scores and response rate by period, agent and link, and the comments.

import { field, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { labelled, number } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { drawEach } from '../../lib/placeholder.js';
import { timeChart } from '../charts/timechart.js';
import { COUNT, SCORE, SHARE, shown } from '../charts/units.js';
import { empty, managedProjects, pageHead, projectFilter, table, tiles } from '../page.js';
import { pagedTable } from '../paged.js';
import { csvAddress, zoned } from '../zone.js';
import { compared, comparison, noProject, reportView, showReport, tableSection } from './view.js';

await Promise.all([loadTexts('ratings'), loadTexts('report')]);

const SCORES = [1, 2, 3, 4, 5];
const stars = (score) => `${score} ★`;

/** Shows the report. */
export function openRatings(page) {
    const head = pageHead(t('nav.page.ratings'), t('ratings.intro'));
    if (!managedProjects().length) {
        page.replaceChildren(head, noProject());
        return null;
    }
    const view = reportView(load);
    const project = projectFilter(view.draw,
        managedProjects().sort((a, b) => Boolean(b.hasRatings) - Boolean(a.hasRatings)));

    async function load({ read, interval, current, previous, comparable }) {
        const path = `/projects/${project.id()}/ratings`;
        const [now, before, earlier] = await Promise.all([
            read(path, current, { interval }), read(path, comparable),
            read(path, previous, { interval })]);
        if (!now.enabled && !now.all.asked) return () => switchedOff(project.id());
        const { gap, note } = comparison(current, now, before);
        const csv = csvAddress(path, Object.entries({ ...current, interval }));
        return () => [
            note, keyFigures(now.all, before.all, gap),
            charts({ periods: now.periods, previous: earlier.periods, interval }),
            tableSection(t('ratings.byAgent'), csv, 'ratings.csv',
                figureTable(t('ratings.byAgent'), t('common.agent'),
                    now.agents.map(({ agent, figures }) => [labelled(agent), figures]))),
            now.links.some(({ link }) => link) && titled(t('ratings.byLink'), null,
                figureTable(t('ratings.byLink'), t('ratings.link'), now.links.map(
                    ({ link, figures }) => [link?.name ?? t('ratings.noLink'), figures]))),
            comments(`${path}/comments`, current, now.agents),
        ];
    }

    return showReport(page, [head], view, project.node);
}

const switchedOff = (id) => empty(t('ratings.off'), t('ratings.offHint'),
    h('a.button', { href: `#/admin/projects/${id}/ratings` }, t('ratings.openSettings')));

const titled = (title, control, content) =>
    h('section.report-section', h('header', h('h2', title), control), content);

function keyFigures(now, before, gap) {
    const figure = (key, unit, remark) => compared(
        t(`ratings.figure.${key}`), unit, now[key], before[key], { gap, remark, better: 1 });
    return tiles([
        figure('average', SCORE),
        figure('satisfaction', SHARE, t('ratings.satisfactionHint')),
        figure('responseRate', SHARE, t('ratings.answered', now)),
        figure('rated', COUNT),
    ]);
}

function charts(data) {
    const chart = (key, unit) => timeChart({
        ...data, name: key, title: t(`ratings.figure.${key}`), unit,
        series: [
            { name: t(`ratings.figure.${key}`), style: 'line', value: (x) => x.figures[key] }],
    });
    return h('div.report-charts', chart('average', SCORE), chart('responseRate', SHARE));
}

/** A table of `rows` as [name, figures]. */
function figureTable(label, subject, rows) {
    const numeric = ['average', 'satisfaction', 'responseRate', 'asked']
        .map((key) => t(`ratings.figure.${key}`)).concat(SCORES.map(stars));
    return table(label, [subject, ...numeric.map((name) => ({ name, isNumeric: true }))],
        drawEach(rows, ([name, figures]) => [
            name, shown(SCORE, figures.average), shown(SHARE, figures.satisfaction),
            shown(SHARE, figures.responseRate), number(figures.asked),
            ...figures.scores.map((count) => number(count))]),
        [t('ratings.none'), t('ratings.noneHint')]);
}

function comments(path, range, agents) {
    const list = pagedTable({
        label: t('ratings.comments'), row: commentRow,
        columns: [t('ratings.score'), t('ratings.comment')],
        whenEmpty: [t('ratings.noComments'), t('ratings.noCommentsHint')],
        source: () => ({
            path,
            query: new URLSearchParams(
                { ...range, maxScore: maxScore.value, ...(agent.value && { agent: agent.value }) }),
        }),
    });
    const agent = select([['', t('report.allAgents')],
        ...agents.map((each) => [each.agent.id, labelled(each.agent)])], '',
    { onchange: list.reload });
    const maxScore = select(SCORES.map((score) => [String(score),
        score === 5 ? t('ratings.anyScore') : t('ratings.atMost', { score })]).reverse(), '5',
    { onchange: list.reload });
    list.node.classList.add('rating-comments');
    list.reload();
    return titled(t('ratings.comments'), null, [
        h('div.filters', field(t('common.agent'), agent), field(t('ratings.score'), maxScore)),
        list.node]);
}

function commentRow({ session, ordinal, at, customer, agent, score, text }) {
    return [stars(score), [
        text === null ? h('p.quiet', t('ratings.withheld')) : h('p', { dir: 'auto' }, text),
        h('p.hint', h('a', { href: `#/completed/${session}?item=${ordinal}` }, customer.name),
            ` · ${labelled(agent)} · `, h('time', { datetime: at }, zoned(at))),
    ]];
}
