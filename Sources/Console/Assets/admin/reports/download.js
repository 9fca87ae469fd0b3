// The whole Reports page as one workbook. It is made from the figures that the page shows.

import { saveFile } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { workbookOf, XLSX } from '../../lib/workbook/writer.js';
import { seriesValues } from '../charts/timechart.js';
import { SHARE } from '../charts/units.js';
import { amountsIn, returnText } from '../links/moneyfigures.js';
import { toLocal, zone } from '../zone.js';
import { agentRows, mainColumns, workloadColumns } from './agenttable.js';
import { summaryFigures, workloadFigures } from './keyfigures.js';
import { linkRows } from './linkranking.js';

await Promise.all([loadTexts('link'), loadTexts('report')]);

/** @typedef {import('./types.js').Report} Report */
/** @typedef {import('../../lib/workbook/writer.js').Cell} Cell */

/** @type {(unit: unknown, value: any) => Cell} */
function cell(unit, value) {
    if (value === null || value === undefined) return null;
    return unit === SHARE ? { share: value } : Number(value);
}

/** @param {string} time */
const localTime = (time) => toLocal(Date.parse(time)).replace('T', ' ');

/**
 * What a figure's tile says besides its comparison, and its texts that are converted or missing.
 * @param {import('./types.js').KeyFigure} figure
 */
function remarkOf({ remark, missing, value, before, unit, gap }) {
    const text = missing !== '—' && (value === null || missing?.startsWith('≈')) && missing;
    const was = !gap && typeof before === 'number' ? unit.text(before) : '';
    return [text, was.startsWith('≈') && t('report.change.was', { before: was }), remark]
        .flat().filter(Boolean)
        .map((each) => (each instanceof Node ? each.textContent : each)).join('; ') || null;
}

/** @type {(report: Report, filters: string[][], notes: string[]) => Cell[][]} */
function summaryRows(report, filters, notes) {
    const periods = [report.totals, report.before.totals];
    return [
        [report.totals.project.name, t('report.file.period'), t('report.file.previous'),
            t('report.file.notes')],
        ...['from', 'to'].map((end) =>
            [t(`report.file.${end}`), ...periods.map((each) => localTime(each[end]))]),
        [t('range.zone'), zone()], ...filters, [],
        ...[...summaryFigures(report), ...workloadFigures(report)].map((figure) => [
            figure.unit.column(figure.name), cell(figure.unit, figure.value),
            figure.gap ? t(`report.gap.${figure.gap}`) : cell(figure.unit, figure.before),
            remarkOf(figure)]),
        [], ...notes.map((note) => [note]),
    ];
}

/** @type {(report: Report) => Cell[][]} */
function agentSheet(report) {
    /** @type {any[]} */
    const main = mainColumns(report);
    const columns = [...main, ...workloadColumns(report)]
        .flatMap((column) => [column, ...column.more ?? []]);
    return [
        [t('common.agent'), ...columns.map(({ name, unit }) => unit.column(name)),
            t('report.lastSignIn'), t('report.file.marked')],
        ...agentRows(report).map((/** @type {any} */ row) => [
            labelled(row.agent), ...columns.map(({ unit, value }) => cell(unit, value(row))),
            row.lastSignIn && localTime(row.lastSignIn),
            main.filter(({ mark }) => Object.hasOwn(row.marks, mark)).map(({ name }) => name)
                .join('; ') || null]),
    ];
}

/** @type {(links: any) => Cell[][]} */
function linkSheet(links) {
    /** @type {string[]} */
    const currencies = links.outcomes?.currencies ?? [];
    /** @type {import('./types.js').ReturnName[]} */
    const names = links.outcomes?.total.returns
        ? ['net', 'spend', 'roas', 'costPerLead', 'costPerSale'] : [];
    return [
        [t('link.revenue.link'), t('link.people'), t('link.starts'),
            ...currencies.map((currency) => t('link.revenue.netIn', { currency })),
            ...names.map((name) => t(`link.returns.figure.${name}`)),
            ...(names.length ? [t('report.file.currency'), t('report.file.converted')] : [])],
        ...linkRows(links).map(({ name, clicks, starts, figures }) => [
            name, clicks, starts,
            ...currencies.map((currency) => cell(null, amountsIn(figures, currency)?.net ?? 0)),
            ...names.map((key) => cell(null, figures.returns?.[key])
                ?? (returnText(figures, key).replace('—', '') || null)),
            figures.returns?.currency ?? null,
            figures.returns?.converted.map((key) => t(`link.returns.figure.${key}`)).join('; ')
                || null]),
    ];
}

/** @type {(charts: any[]) => Cell[][]} */
function chartSheet(charts) {
    const columns = charts.flatMap((chart) => seriesValues(chart).map(
        (/** @type {any} */ { name, values }) => ({
            name: name.includes(chart.title) ? name : `${chart.title}: ${name}`,
            unit: chart.unit, values,
        })));
    /** @type {{interval: string, periods: {from: string}[]}} */
    const { interval, periods } = charts[0];
    return [
        [t(`chart.interval.${interval}`), ...columns.map(({ name, unit }) => unit.column(name))],
        ...periods.map(({ from }, at) =>
            [localTime(from), ...columns.map(({ unit, values }) => cell(unit, values[at]))]),
    ];
}

/**
 * @param {Report} report
 * @param {any[]} charts The arguments of `timeChart`.
 * @param {string[][]} filters The name and value of each filter that is set.
 * @param {string[]} notes The page's paragraphs that qualify the figures.
 */
export function saveReport(report, charts, filters, notes) {
    const hasLinks = report.links && linkRows(report.links).length > 0 && !report.agent;
    const sheets = [
        { name: t('report.summary'), rows: summaryRows(report, filters, notes) },
        { name: t('report.agents'), rows: agentSheet(report) },
        ...(hasLinks ? [{ name: t('report.links.title'), rows: linkSheet(report.links) }] : []),
        { name: t('report.file.charts'), rows: chartSheet(charts) },
    ];
    saveFile(`report-${localTime(report.totals.from).slice(0, 10)}.xlsx`, XLSX, workbookOf(sheets));
}
