// Horizontal bars and funnels. Every bar is labelled with its value.

import { h, svg } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { figure } from './figure.js';
import { COUNT, SHARE, shown } from './units.js';

const MAX_BARS = 7;

const share = (part, whole) => (whole ? Math.round(part / whole * 1000) / 1000 : null);

/** A bar that fills a share of its track. */
export const barShape = (part) => svg('svg', { 'aria-hidden': 'true' },
    svg('rect', { width: `${part * 100}%`, height: '100%', rx: 3 }));

function bar(label, value, largest, remark) {
    return h('li', h('span.chart-label', { title: label }, label), h('strong', number(value)),
        h('span.hint', remark), barShape(value / largest));
}

/** A figure of the largest rows. A row has a label, the bar's value, and any further columns. */
export function barChart({ rows, ...frame }) {
    const ranked = rows.filter(([, value]) => value > 0).sort((a, b) => b[1] - a[1]);
    const total = ranked.reduce((sum, [, value]) => sum + value, 0);
    const bars = ranked.slice(0, MAX_BARS).map(([label, value]) =>
        bar(label, value, ranked[0][1], shown(SHARE, share(value, total))));
    const more = ranked.length - bars.length;
    return figure({
        ...frame, rows,
        chart: total
            ? h('div', h('ol.chart-bars', bars),
                more > 0 && h('p.hint', t('chart.more', { count: more })))
            : h('p.chart-none', t('chart.noData')),
    });
}

/** A figure of `steps` as [name, count], each compared with the first and the preceding one. */
export function funnelChart({ steps, ...frame }) {
    const largest = Math.max(...steps.map(([, count]) => count));
    const rows = steps.map(([name, count], at) =>
        [name, count, share(count, steps[0][1]), share(count, steps[at - 1]?.[1])]);
    return figure({
        ...frame, rows,
        chart: largest
            ? h('ol.chart-bars.chart-funnel', rows.map(([name, count, ofFirst]) =>
                bar(name, count, largest, shown(SHARE, ofFirst))))
            : h('p.chart-none', t('chart.noData')),
        columns: [{ name: t('chart.step') }, { name: t('chart.count'), unit: COUNT },
            { name: t('chart.ofFirst'), unit: SHARE },
            { name: t('chart.ofPreceding'), unit: SHARE }],
    });
}
