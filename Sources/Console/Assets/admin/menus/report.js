// The Report tab: how many conversations reach each step of the menu, and where they go from it.

import { get } from '../../lib/api.js';
import { h, icon, svg } from '../../lib/dom.js';
import { number, percent } from '../../lib/format.js';
import { language, t } from '../../lib/i18n.js';
import { empty, table, tiles } from '../page.js';
import { reportView } from '../reports/view.js';
import { ICONS, fromDocument, treeOf } from './model.js';
import { excerpt, stepName } from './words.js';

const ENDINGS = ['handedOver', 'ended', 'left'];
const OUTCOMES = ['continued', ...ENDINGS];
const NOBODY = { reached: 0, continued: 0, handedOver: 0, ended: 0, left: 0 };
const MAX_INDENT = 4;

/** `name` is what the server calls a step that the published menu does not have. */
function stepCell(node, menu, name) {
    const title = node ? stepName(node.step, menu) : name ?? t('menu.report.removedStep');
    const detail = !node ? t('menu.report.removed')
        : node.step.name ? excerpt(node.step, language) : t(`menu.type.${node.step.type}`);
    const cell = h('div.mn-reported',
        h(`span.mn-mark.mn-${node?.step.type ?? 'other'}`, icon(ICONS[node?.step.type] ?? 'trash')),
        h('span.mn-words', h('bdi.mn-name', title), ' ', h('bdi.mn-detail', detail)));
    cell.style.setProperty('--indent', Math.min((node?.level ?? 1) - 1, MAX_INDENT));
    return cell;
}

const share = (count, whole) => [number(count), ' ',
    h('span.mn-share', whole ? percent(count / whole) : '')];

function content({ conversations, steps }, published) {
    if (!conversations) {
        return empty(t('menu.report.none'),
            published ? t('menu.report.noneText') : t('menu.report.neverPublished'));
    }
    const menu = published && fromDocument(published);
    const nodes = new Map((menu ? treeOf(menu) : [])
        .filter(({ isHome }) => isHome).map((node) => [node.step.id, node]));
    const rows = [...new Set([...nodes.keys(), ...steps.map(({ step }) => step)])].map((id) => {
        const counts = steps.find(({ step }) => step === id) ?? NOBODY;
        const bar = svg('svg', { class: 'mn-bar', 'aria-hidden': 'true' }, svg('rect',
            { width: `${counts.reached / conversations * 100}%`, height: '100%', rx: 3 }));
        return [stepCell(nodes.get(id), menu, counts.name === id ? null : counts.name),
            [share(counts.reached, conversations), bar],
            ...OUTCOMES.map((name) => [h('span.mn-column', t(`menu.count.${name}`)),
                share(counts[name], counts[name] && counts.reached)])];
    });
    const columns = [t('menu.step.title'), ...['reached', ...OUTCOMES]
        .map((name) => ({ name: t(`menu.count.${name}`), isNumeric: true }))];
    const total = (name) => steps.reduce((sum, step) => sum + step[name], 0);
    return [
        tiles([[t('menu.report.conversations'), number(conversations)], ...ENDINGS.map((name) => [
            t(`menu.count.${name}`), number(total(name)), percent(total(name) / conversations)])]),
        h('div.mn-steps', table(t('menu.report.steps'), columns, rows)),
        h('p.hint', t('menu.report.hint')),
    ];
}

/** Returns the view of `reportView`. `project()` gives the chosen project's ID. */
export function menuReport(project) {
    const view = reportView(async ({ read, current: { from, to } }) => {
        const path = `/projects/${project()}/menu`;
        const [report, { data }] = await Promise.all(
            [read(`${path}/report`, { from, to }), get(path)]);
        return () => content(report, data.published);
    });
    // The last filter is the interval of charts.
    return { ...view, filters: view.filters.slice(0, -1) };
}
