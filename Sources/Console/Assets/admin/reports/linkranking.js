// The best and worst links of a project, by the most telling figure that it has.

import { h } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { moneyText } from '../../lib/money.js';
import { NOTHING, returnText } from '../links/moneyfigures.js';
import { rateNotes } from '../links/returns.js';
import { parameter } from '../page.js';

await loadTexts('report');

/** The most links that each of the two lists shows. */
const LISTED = 3;

/**
 * @typedef {object} LinkRow
 * @property {string} id
 * @property {string} name
 * @property {number} clicks By people.
 * @property {number} starts
 * @property {API.RevenueFigures} figures
 */

/**
 * The links that had clicks, outcomes or spend.
 * @param {any} report The API's report on a project's links.
 * @returns {LinkRow[]}
 */
export function linkRows({ items, outcomes }) {
    /** @type {Map<string, API.RevenueFigures>} */
    const figures = new Map(outcomes?.links.map((/** @type {any} */ x) => [x.link?.id, x.figures]));
    return items.filter((/** @type {any} */ x) => x.clicks.human || figures.has(x.link))
        .map((/** @type {any} */ item) => ({
            id: item.link, name: labelled(item), clicks: item.clicks.human,
            starts: item.funnel.starts, figures: figures.get(item.link) ?? NOTHING,
        }));
}

/** @param {LinkRow} row */
const startsText = ({ clicks, starts }) => t('report.links.clicks', { count: clicks, starts });

/**
 * A ranking gives each link a `size`, which is null if it cannot be ranked, a `text` and a `note`.
 * @typedef {Record<'size' | 'text' | 'note', (row: LinkRow) => any> & {name: string}} Ranking
 * @param {any} outcomes
 * @returns {Ranking}
 */
function rankingOf(outcomes) {
    if (outcomes?.paid) {
        return {
            name: 'return', size: ({ figures }) => figures.returns?.roas ?? null,
            text: ({ figures }) => returnText(figures, 'roas'),
            note: ({ figures }) => t('report.links.earned',
                { net: returnText(figures, 'net'), spend: returnText(figures, 'spend') }),
        };
    }
    if (!outcomes?.attributed.revenue.length) {
        return { name: 'starts', size: (row) => row.starts, text: () => '', note: startsText };
    }
    // Without every rate, the links are ranked in the currency with the most sales.
    const { returns, revenue: [{ currency }] } = outcomes.attributed;
    const isConverted = returns && returns.net !== null;
    /** @param {LinkRow} row */
    const net = ({ figures }) => (isConverted ? figures.returns?.net
        : figures.revenue.find((each) => each.currency === currency)?.net) ?? '0';
    return {
        name: 'revenue', size: net, note: startsText,
        text: (row) => {
            const { revenue } = row.figures;
            if (!revenue.length) return moneyText('0', isConverted ? returns.currency : currency);
            return isConverted ? returnText(row.figures, 'net')
                : revenue.map((each) => moneyText(each.net, each.currency)).join(' + ');
        },
    };
}

/** The address of a report on links, for the period that this page shows. */
function reportAddress(/** @type {string} */ path, /** @type {string[][]} */ more = []) {
    const kept = ['range', 'from', 'to', 'zone'].map((name) => [name, parameter(name)]);
    return `#/admin/links/${path}?${
        new URLSearchParams([...more, ...kept].filter(([, value]) => value))}`;
}

/**
 * Returns null if no link had clicks, outcomes or spend.
 * @param {any} report The API's report on a project's links.
 */
export function linkSection(report) {
    const rows = linkRows(report);
    if (!rows.length) return null;
    const { name, size, text, note } = rankingOf(report.outcomes);
    const ranked = rows.filter((row) => size(row) !== null).sort((a, b) => size(b) - size(a));
    const best = ranked.slice(0, Math.min(LISTED, Math.ceil(ranked.length / 2)));
    const worst = ranked.slice(best.length).slice(-LISTED).reverse();
    /** @type {(end: string, links: LinkRow[]) => unknown} */
    const list = (end, links) => links.length > 0 && [
        h('h3', t(`report.links.${end}.${name}`)),
        h('ol', links.map((row) => h('li',
            h('a', { href: reportAddress(`${row.id}/report`), dir: 'auto' }, row.name),
            h(name === 'return' && size(row) < 1 ? 'strong.report-worse' : 'strong', text(row)),
            h('span.hint', note(row)))))];
    return h('section.report-section.report-links',
        h('header', h('h2', t('report.links.title')),
            h('a', { href: reportAddress('compare', [['project', report.project]]) },
                t('report.links.all'))),
        ranked.length > 0 && h('div.card', list('best', best), list('worst', worst)),
        rateNotes(report.outcomes, report.project));
}
