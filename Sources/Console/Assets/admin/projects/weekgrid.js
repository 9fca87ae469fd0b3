// The weekly hours editor: a grid to paint with a pointer, and the same periods as exact times.

import { h, set } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { announceEdit, line, rowList } from './controls.js';
import {
    DAYS, DAY_MINUTES, isOvernight, lengthOf, minutesOf, openMinutes, spansOf, stretches, timeOf,
} from './week.js';

/** The minutes of one cell of the grid. */
const CELL = 30;
const MAX_SPANS = 100;

const clamp = (value, max) => Math.max(0, Math.min(max, Math.floor(value)));

function spanRow(span) {
    const day = t(`projects.day.${span.day}`);
    const tidy = (text) => (Number.isNaN(minutesOf(text)) ? text : timeOf(minutesOf(text)));
    const value = () => ({ day: span.day, from: tidy(from.value()), to: tidy(to.value()) });
    const from = line(span.from, (text) => !(minutesOf(text) < DAY_MINUTES)
        && t('projects.error.time'), { 'aria-label': t('projects.hours.opens', { day }) });
    const to = line(span.to, (text) => {
        if (Number.isNaN(minutesOf(text))) return t('projects.error.time');
        return minutesOf(from.value()) < DAY_MINUTES && Number.isNaN(lengthOf(value()))
            && t('projects.error.sameTime');
    }, { 'aria-label': t('projects.hours.closes', { day }) });
    const next = h('span.hint', t('projects.hours.nextDay'));
    const show = () => { next.hidden = !isOvernight(value()); };
    for (const { input } of [from, to]) {
        input.addEventListener('input', show);
        input.addEventListener('blur', () => { input.value = tidy(input.value); });
    }
    show();
    return { node: [from.node, '–', to.node, next], value };
}

/** The grid. `read` returns the periods, and `write` receives them after a stroke. */
function grid(read, write) {
    const tracks = DAYS.map(() => h('div.ps-track'));
    const canvas = h('div.ps-tracks', tracks);
    let stroke = null;

    function draw(open = openMinutes(read())) {
        tracks.forEach((track, day) => {
            track.replaceChildren(...stretches(open, day).map(([from, to]) => {
                const bar = h('div', h('span', `${timeOf(from)}–${timeOf(to)}`));
                bar.style.left = `${from / DAY_MINUTES * 100}%`;
                bar.style.width = `${(to - from) / DAY_MINUTES * 100}%`;
                return bar;
            }));
        });
    }

    function cellAt({ clientX, clientY }) {
        const { left, top, width, height } = canvas.getBoundingClientRect();
        const cells = DAY_MINUTES / CELL;
        return {
            day: clamp((clientY - top) / height * 7, 6),
            minute: clamp((clientX - left) / width * cells, cells - 1) * CELL,
        };
    }

    /** The week with the rectangle between the stroke's start and the pointer filled in. */
    function painted(event) {
        const [a, b] = [stroke.start, cellAt(event)];
        const open = stroke.open.slice();
        const value = open[a.day * DAY_MINUTES + a.minute + CELL / 2] ? 0 : 1;
        for (let day = Math.min(a.day, b.day); day <= Math.max(a.day, b.day); day += 1) {
            open.fill(value, day * DAY_MINUTES + Math.min(a.minute, b.minute),
                day * DAY_MINUTES + Math.max(a.minute, b.minute) + CELL);
        }
        return open;
    }

    canvas.addEventListener('pointerdown', (event) => {
        if (event.button !== 0) return;
        canvas.setPointerCapture(event.pointerId);
        stroke = { start: cellAt(event), open: openMinutes(read()) };
        draw(painted(event));
    });
    canvas.addEventListener('pointermove', (event) => stroke && draw(painted(event)));
    canvas.addEventListener('pointerup', (event) => {
        if (stroke) write(spansOf(painted(event), read()));
    });
    canvas.addEventListener('lostpointercapture', () => {
        stroke = null;
        draw();
    });
    const hours = [0, 3, 6, 9, 12, 15, 18, 21].map((hour) => h('span', timeOf(hour * 60)));
    const node = h('div.ps-week', { role: 'img', 'aria-label': t('projects.hours.grid') },
        h('div.ps-scale', hours),
        h('div.ps-daynames', DAYS.map((day) => h('span', t(`projects.dayShort.${day}`)))), canvas);
    return { node, draw };
}

/** Returns { node, button, value(), error() }; `button` takes the week's error. */
export function weekEditor(spans) {
    const of = (list, day) => list.filter((span) => span.day === day);
    const value = () => lists.flatMap((list) => list.value());
    const lists = DAYS.map((day, at) => {
        const name = { day: t(`projects.day.${day}`) };
        const list = rowList(of(spans, day), {
            kind: 'spans', make: spanRow, max: MAX_SPANS,
            remove: t('projects.hours.removeSpan', name),
            fresh: () => (list.value().length ? { day, from: '', to: '' }
                : { from: '09:00', to: '17:00', ...lists[at - 1]?.value()[0], day }),
        });
        set(list.button, { class: 'bare', 'aria-label': t('projects.hours.addSpan', name) });
        return list;
    });
    const picture = grid(value, (next) => {
        for (const [at, list] of lists.entries()) list.fill(of(next, DAYS[at]));
        announceEdit(node);
    });
    const node = h('fieldset.ps-stack', { oninput: () => picture.draw() }, picture.node,
        h('div.ps-days', DAYS.map((day, at) =>
            h('div', h('span.title', t(`projects.day.${day}`)), lists[at].node))));
    picture.draw();
    const error = () => {
        if (!value().length && spans.length) return t('projects.error.noSpans');
        return value().length > MAX_SPANS && t('projects.error.spanCount', { max: MAX_SPANS });
    };
    return { node, button: lists[0].button, value, error };
}
