// What the reports on sessions and on links share: the time filters, loading, and comparisons.

import { get } from '../../lib/api.js';
import { field, select } from '../../lib/dialog.js';
import { h, icon, set } from '../../lib/dom.js';
import { percent } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { loadingNote, retryButton, trouble } from '../../lib/notice.js';
import { calendarDates, dayCount, shifted } from '../calendar.js';
import { SHARE, shown } from '../charts/units.js';
import { empty, parameter, setParameters, tiles } from '../page.js';
import { rangeFilter } from '../range.js';
import { fromLocal, toLocal } from '../zone.js';

await loadTexts('report');

/** How a conversation that began with the bot went, by the API's field names. */
export const BOT_OUTCOMES = ['alone', 'reachedPerson'];

const INTERVALS = ['hour', 'day', 'week', 'month'];
/** The longest ranges, in days: by hour by default, by hour at all, and what the API accepts. */
const HOURLY_DAYS = 2;
const MAX_HOURLY_DAYS = 31;
const MAX_DAYS = 9_999;
const MINUTE = 60_000;
const DAY = 86_400_000;
/** The API's gaps that rule out a comparison, the most telling first. */
const GAPS = ['deleted', 'beforeCreation', 'newAgent', 'splitTotals'];

/** The last request. They take turns, because a node limits an account's concurrent reports. */
let queue = Promise.resolve();

/**
 * Returns { filters, body, draw(), stop() }. `load` gets { read, interval, current, previous,
 * begun, comparable } and returns a function that makes the content. `read(path, ...parameters)`
 * gets a report. The last four are ranges. `begun` is `current` without the days after today, which
 * can already have ad spend. `comparable` is as much of `previous` as has passed of `current`.
 */
export function reportView(load) {
    const range = rangeFilter(draw);
    const interval = select(INTERVALS.map((name) => [name, t(`chart.interval.${name}`)]), '', {
        onchange: () => {
            setParameters({ interval: interval.value });
            draw();
        },
    });
    const body = h('div.report-body', loadingNote());
    let turn = 0;

    /** Sets the interval for the range, and returns whether hours were wanted in vain. */
    function fitInterval() {
        const coarse = range.unit() === 'year' ? 'month' : 'day';
        const usual = range.days() <= HOURLY_DAYS ? 'hour' : coarse;
        const wanted = INTERVALS.find((name) => name === parameter('interval')) ?? usual;
        interval.value = wanted === 'hour' && range.days() > MAX_HOURLY_DAYS ? 'day' : wanted;
        return interval.value !== wanted;
    }

    async function content(mine) {
        const isCoarser = fitInterval();
        if (range.days() > MAX_DAYS) {
            return () => empty(t('report.tooLong'), t('report.tooLongHint', { count: MAX_DAYS }));
        }
        let isWhole = true;
        const read = async (path, ...parameters) => {
            const query = new URLSearchParams(Object.assign({}, ...parameters));
            const request = queue.then(() => {
                if (mine !== turn) throw new Error('A newer report replaced this one.');
                return get(`${path}?${query}`);
            });
            // The caller handles the failure; the queue only needs the request to end.
            queue = request.catch(() => {});
            const { data } = await request;
            isWhole &&= data.whole ?? true;
            return data;
        };
        const [current, previous] = [range.query(), range.previous()].map(Object.fromEntries);
        const make = await load({
            read, interval: interval.value, current, previous,
            ...partsSoFar(current, previous, range.unit()),
        });
        return () => [
            !isWhole && h('p.report-note', { role: 'alert' }, t('report.incomplete'), ' ',
                retryButton(draw)),
            isCoarser && h('p.report-note', { role: 'status' },
                t('report.daysInstead', { count: MAX_HOURLY_DAYS })),
            make(),
        ];
    }

    async function draw() {
        const mine = ++turn;
        set(body, { 'aria-busy': 'true' });
        const make = await content(mine).catch((problem) => () => trouble(problem, draw));
        if (mine !== turn) return;
        const focused = document.activeElement;
        body.replaceChildren(...[make()].flat(2).filter(Boolean));
        if (body.contains(focused)) focused.focus({ preventScroll: true });
        set(body, { 'aria-busy': null });
    }

    return {
        filters: [...range.nodes, field(t('report.interval'), interval)], body, draw,
        stop: () => { turn += 1; },
    };
}

/** Fills a page with a `reportView`, after the page's own `filters`. Returns its `stop`. */
export function showReport(page, head, view, ...filters) {
    page.classList.add('report-page');
    page.replaceChildren(...head, h('div.filters', filters, view.filters), view.body);
    view.draw();
    return view.stop;
}

/** Counts calendar days and the time of day, because the clocks can change in either range. */
function partsSoFar(current, previous, unit) {
    const now = Date.now();
    if (now <= Date.parse(current.from) || now >= Date.parse(current.to)) {
        return { begun: current, comparable: previous };
    }
    const firstDay = ({ from }) => toLocal(Date.parse(from)).slice(0, 10);
    const [today, time] = toLocal(now).split('T');
    // A leap day shifts the rest of a year, so a year is compared month by month.
    const isYear = unit === 'year';
    const [first, last] = isYear ? calendarDates('month', today, 12) : [firstDay(previous)];
    const start = isYear ? calendarDates('month', today)[0] : firstDay(current);
    const limit = isYear ? fromLocal(`${shifted(last, 1)}T00:00`) : previous.to;
    const sameDay = shifted(first, dayCount(start, today) - 1);
    const sameTime = Date.parse(fromLocal(`${sameDay}T${time}`)) + now % MINUTE;
    const end = Math.min(Date.parse(limit), sameTime);
    return {
        begun: { ...current, to: fromLocal(`${shifted(today, 1)}T00:00`) },
        comparable: { ...previous, to: new Date(end).toISOString() },
    };
}

/**
 * Decides whether the report `now` on the range `current` can be compared with `before`. Returns
 * { gap, note }: the reason if it cannot, and a paragraph for the top of the page.
 */
export function comparison(current, now, before, agentGaps = []) {
    const [own, earlier] = [now.gaps ?? [], before.gaps ?? []];
    const passed = Date.now() - Date.parse(current.from);
    // Less than a quarter of an hour is within a percent of a day.
    const gaps = [...own, ...earlier, ...agentGaps]
        .filter((gap) => gap !== 'splitTotals' || passed < DAY);
    const gap = (!(now.whole && before.whole) && 'building') || (passed <= 0 && 'future')
        || GAPS.find((each) => gaps.includes(each));
    const warning = (text) => h('p.report-note', { role: 'status' }, text);
    if (own.includes('deleted')) return { gap, note: warning(t('report.lost')) };
    if (earlier.includes('deleted')) return { gap, note: warning(t('report.lostBefore')) };
    return { gap, note: !gap && own.includes('running') && h('p.hint', t('report.running')) };
}

/**
 * A key figure for `tiles`, with its change, or with the `gap` that rules one out. `better` is 1 if
 * more is better, -1 if less is.
 */
export function compared(name, unit, value, before, { better = 0, remark, gap, missing } = {}) {
    const versus = gap ? h('span', t(`report.gap.${gap}`)) : change(unit, value, before, better);
    return [name, (value === null && missing) || shown(unit, value), [versus, h('span', remark)]];
}

/**
 * Tiles for figures with the fields of `compared`. One without a `before` has no comparison, and
 * `gap` rules out those of all.
 */
export const keyTiles = (figures, gap) => tiles(figures.map((each) => ('before' in each
    ? compared(each.name, each.unit, each.value, each.before, { ...each, gap: gap || each.gap })
    : [each.name, shown(each.unit, each.value), each.remark])));

function change(unit, value, before, better) {
    if (!Number.isFinite(before)) return h('span', t('report.change.unknown'));
    const values = { before: unit.text(before) };
    const isLevel = () => unit.text(value) === values.before
        || (unit !== SHARE && points(Math.abs(value / before - 1)) === 0);
    // A percentage of a negative amount means nothing.
    if (!Number.isFinite(value) || before <= 0 || isLevel()) {
        return h('span', t('report.change.was', values));
    }
    const size = unit === SHARE
        ? t('report.change.points', { count: Math.abs(points(value) - points(before)) })
        : percent(Math.abs(value / before - 1));
    const tone = ['.report-worse', '', '.report-better'][Math.sign(value - before) * better + 1];
    return h(`span${tone}`,
        t(value > before ? 'report.change.up' : 'report.change.down', { ...values, size }));
}

const points = (share) => Math.round(share * 100);

/** A titled table with the address of its CSV file. */
export function tableSection(title, href, filename, ...content) {
    return h('section.report-section',
        h('header', h('h2', title), h('a.button', { href, download: filename },
            icon('download'), t('common.downloadCSV'))),
        content);
}

/** Takes the place of a report for somebody who manages no project. */
export const noProject = () => empty(t('report.noProject'), t('report.noProjectHint'));
