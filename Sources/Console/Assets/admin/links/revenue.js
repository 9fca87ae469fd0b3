// The outcomes and revenue in a link report.

import { h } from '../../lib/dom.js';
import { labelled, number } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { moneyText } from '../../lib/money.js';
import { barShape } from '../charts/barchart.js';
import { figure } from '../charts/figure.js';
import { COUNT } from '../charts/units.js';
import { keyTiles } from '../reports/view.js';
import {
    amountsIn, currencyFigures, MAX_CURRENCIES, NOTHING, returnFigure, returnText,
} from './moneyfigures.js';

await loadTexts('link');

/** The most that key figures and bars show. The tables have all. */
const MAX_TYPES = 6;
const MAX_BARS = 5;
const AMOUNTS = ['net', 'gross', 'refunds'];

/** Whether some revenue is in another currency than the reporting one. */
const isMixed = ({ currencies, total }) =>
    Boolean(total.returns) && currencies.some((each) => each !== total.returns.currency);
const convertedName = ({ returns }) => t('link.revenue.allIn', { currency: returns.currency });
const countOf = (figures, { key }) => Object.hasOwn(figures.counts, key) ? figures.counts[key] : 0;

/**
 * The section for a report's `outcomes`. `before` has those of the comparable period. `touch` and
 * `property` are the controls, `by` is { name, label(value) } for the chosen property, and
 * `address(part)` returns the address of a CSV file. `overTime` has the charts by period.
 * `agentCredit` is a control too, but only in a project with dedicated agents.
 */
export function revenueSection(outcomes, options) {
    const { before, gap, isProject, touch, property, agentCredit, by, address, overTime } = options;
    const chart = (name, part, heading, rows, control, hint = name) =>
        revenueChart(outcomes, heading, rows, {
            name: `revenue-${name}`, title: t(`link.revenue.by.${name}`),
            hint: t(`link.revenue.hint.${hint}`), href: address(part), control,
        });
    const label = (value) =>
        (value === '(unattributed)' ? t('link.revenue.noLink') : by.label(value));
    return h('section.report-section.revenue',
        h('header', h('h2', t('link.revenue.title')), touch),
        h('p.hint', t('link.revenue.dates')),
        keyFigures(outcomes, before?.total ?? NOTHING, gap),
        overTime.length > 0 && h('div.report-charts', overTime),
        h('div.report-charts',
            isProject && chart('link', 'revenue', t('link.revenue.link'),
                outcomes.links.map(({ link, figures }) =>
                    [link ? labelled(link) : t('link.revenue.noLink'), figures])),
            chart('value', 'revenueGroups', by.name,
                outcomes.groups.map(({ value, figures }) => [label(value), figures]), property),
            chart('agent', 'revenueAgents', t('link.revenue.agent'),
                outcomes.agents.map(({ agent, figures }) =>
                    [agent ? labelled(agent) : t('link.revenue.noAgent'), figures]),
                agentCredit, agentCredit?.value === 'dedicated' ? 'dedicatedAgent' : 'agent')));
}

function keyFigures({ types, total }, before, gap) {
    const count = (type) => ({
        name: type.name, unit: COUNT, value: countOf(total, type), before: countOf(before, type),
        better: type.kind === 'refund' ? -1 : 1,
    });
    const counted = [...types].sort((a, b) => !countOf(total, a) - !countOf(total, b));
    const currencies = [...total.revenue, ...before.revenue].map((each) => each.currency);
    const converted = isMixed({ currencies, total })
        ? [{ ...returnFigure('net', total, before), name: convertedName(total) }] : [];
    return keyTiles([...converted, ...currencyFigures(total, before),
        ...counted.slice(0, MAX_TYPES).map(count)], gap);
}

/** A figure of `rows`, which are [label, figures]. */
function revenueChart(outcomes, heading, rows, frame) {
    const { currencies, types } = outcomes;
    const amounts = currencies.flatMap((currency) => AMOUNTS.map((name) => [currency, name]));
    const mixed = isMixed(outcomes)
        ? [{ name: convertedName(outcomes.total), isNumeric: true }] : [];
    return figure({
        ...frame,
        chart: rows.length ? bars(outcomes, rows) : h('p.chart-none', t('link.revenue.none')),
        columns: [{ name: heading }, ...mixed,
            ...amounts.map(([currency, name]) =>
                ({ name: t(`link.revenue.${name}In`, { currency }), isNumeric: true })),
            ...types.map(({ name }) => ({ name, unit: COUNT }))],
        rows: rows.map(([label, figures]) => [label, ...mixed.map(() => returnText(figures, 'net')),
            ...amounts.map(([currency, name]) => amountText(figures, currency, name)),
            ...types.map((type) => countOf(figures, type))]),
    });
}

function amountText(figures, currency, name) {
    const amounts = amountsIn(figures, currency);
    return amounts ? moneyText(amounts[name], currency) : '—';
}

/** One ranking for each currency, or one by the number of outcomes if none has an amount. */
function bars({ currencies }, rows) {
    const byNet = (currency) => rows.filter(([, figures]) => amountsIn(figures, currency))
        .map(([label, figures]) => ({
            label, size: Number(amountsIn(figures, currency).net),
            text: amountText(figures, currency, 'net'),
        }));
    const byCount = () => rows.map(([label, { counts }]) => {
        const size = Object.values(counts).reduce((sum, count) => sum + count, 0);
        return { label, size, text: number(size) };
    });
    const rankings = currencies.length
        ? currencies.slice(0, MAX_CURRENCIES).map(byNet) : [byCount()];
    const listed = rankings.map((each) => each.sort((a, b) => b.size - a.size).slice(0, MAX_BARS));
    const isCut = currencies.length > MAX_CURRENCIES
        || rankings.some((each) => each.length > MAX_BARS);
    return h('div.revenue-bars',
        listed.map((ranking) => h('ol.chart-bars', ranking.map(({ label, size, text }) =>
            h('li', h('span.chart-label', { title: label }, label), h('strong', text),
                barShape(size > 0 ? size / ranking[0].size : 0))))),
        isCut && h('p.hint', t('link.revenue.more')));
}

/** The steps that extend a funnel, as [name, number of customers]: leads, then sales. */
export function outcomeSteps(outcomes, starts) {
    if (!outcomes?.funnel) return [];
    const customers = ({ key }) => {
        const step = outcomes.funnel.find(({ type }) => type === key);
        // Each outcome of a deleted session counts as a customer, which can be too many.
        return step.unidentified ? Math.min(step.customers, starts) : step.customers;
    };
    return ['lead', 'sale'].flatMap((kind) => outcomes.types.filter((each) => each.kind === kind)
        .map((type) => [type.name, customers(type)]));
}

/** The columns that extend the table of links, as { name, cell(link ID) }. */
export function revenueColumns(outcomes) {
    if (!outcomes) return { net: [], counts: [] };
    const byLink = new Map(outcomes.links.map(({ link, figures }) => [link?.id, figures]));
    const of = (link) => byLink.get(link) ?? NOTHING;
    return {
        net: outcomes.currencies.map((currency) => ({
            name: t('link.revenue.netIn', { currency }),
            cell: (link) => amountText(of(link), currency, 'net'),
        })),
        counts: outcomes.types.map((type) =>
            ({ name: type.name, cell: (link) => number(countOf(of(link), type)) })),
    };
}
