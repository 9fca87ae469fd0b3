// The controls of settings forms. Each is { node, input, value() }; `input` takes the label.

import { select } from '../../lib/dialog.js';
import { h, icon, iconButton, set } from '../../lib/dom.js';
import { duration } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { isWebURL } from '../../lib/rules.js';
import { decimal, digits } from '../../lib/typed.js';
import { reorderable } from './reorder.js';
import { checked, textError } from './validation.js';

const UNITS = { seconds: 1, minutes: 60, hours: 3600, days: 86_400 };
export const DAY = UNITS.days;

/** Tells the form about an edit that the browser does not report, such as a removed row. */
export const announceEdit = (node) => node.dispatchEvent(new Event('input', { bubbles: true }));

const control = (input, value) => ({ node: input, input, value });

/** A line of text with a check of its trimmed value. */
export function line(value, check, attributes = {}) {
    const input = h('input', { value, autocomplete: 'off', spellcheck: 'false' }, attributes);
    return control(checked(input, (text) => check(text.trim())), () => input.value.trim());
}

/** Several lines of text, of at most `limit` bytes. */
export function paragraph(value, limit, isRequired, attributes = {}) {
    const input = h('textarea', { rows: 3, dir: 'auto', value }, attributes);
    checked(input, (text) => textError(text, limit, isRequired));
    return control(input, () => (input.value.trim() ? input.value : ''));
}

/** A choice among [value, name] pairs. */
export function choice(options, value, attributes) {
    const input = select(options, value, attributes);
    return control(input, () => input.value);
}

/** On or off. */
export function toggle(value) {
    const input = h('input', { type: 'checkbox', checked: Boolean(value) });
    return control(input, () => input.checked);
}

/** A whole number up to `max`. If it `isLimit`, an empty field and 0 mean "no limit". */
export function count(value, max, isLimit = true) {
    const read = (text) => (isLimit && !text ? 0 : Number(digits(text) || NaN));
    const { input } = line(isLimit ? value || '' : value,
        (text) => !(read(text) <= max) && t('projects.error.count', { max }),
        { inputmode: 'numeric', placeholder: isLimit && t('projects.noLimit') });
    input.classList.add('ps-number');
    return control(input, () => read(input.value.trim()));
}

/** The largest unit that shows a duration exactly. One day reads better as 24 hours. */
function unitOf(seconds, units) {
    const fits = units.filter((name) => seconds % UNITS[name] === 0
        && (name !== 'days' || seconds > DAY));
    return (seconds === 0 ? units[1] : fits.at(-1)) ?? units[0];
}

/**
 * A duration in seconds, as an amount and a unit. `off` is [value, name] for a setting that can be
 * turned off; `seconds` is then null while it is off. `step` is the unit that the server stores.
 */
export function period(seconds, { max, off, step = 1, min = off?.[0] === 0 ? step : 0 }) {
    const units = Object.keys(UNITS).filter((name) => UNITS[name] >= step && UNITS[name] <= max);
    const isOff = seconds === null || seconds === undefined;
    const first = isOff ? 'off' : unitOf(seconds, units);
    const unit = select([...units.map((name) => [name, t(`projects.unit.${name}`)]),
        ...(off ? [['off', off[1]]] : [])], first);
    const amount = h('input.ps-number', {
        inputmode: 'decimal', autocomplete: 'off', value: isOff ? '' : seconds / UNITS[first],
    });
    const value = () => {
        if (unit.value === 'off') return off[0];
        return Math.round(decimal(amount.value) * UNITS[unit.value]);
    };
    checked(amount, () => {
        if (!(value() >= min && value() <= max)) {
            return t('projects.error.period', { min: duration(min), max: duration(max) });
        }
        return value() % step !== 0 && t('projects.error.wholeDays');
    });
    const show = () => { amount.hidden = unit.value === 'off'; };
    unit.addEventListener('input', show);
    show();
    return { node: h('div.ps-inline', amount, unit), input: amount, unit, value };
}

/**
 * Rows that can be added and removed. `make` turns an entry into { node, value() }, and `fresh`
 * returns the entry of a new row. `add` and `remove` name the buttons. With `move`, the name of a
 * handle, the rows can be reordered.
 */
export function rowList(entries, { kind, make, fresh, add, remove, move, max }) {
    const list = h(`ul.ps-rows.ps-${kind}`);
    const values = new WeakMap();
    const button = h('button', {
        type: 'button',
        onclick: () => {
            append(fresh()).querySelector('input, .ps-versions select').focus();
            announceEdit(list);
        },
    }, icon('plus'), add);
    const limit = () => set(button, { disabled: list.children.length >= max });

    function append(entry) {
        const { node, value } = make(entry);
        const row = h('li', node, iconButton('close', remove, () => {
            row.remove();
            limit();
            button.focus();
            announceEdit(list);
        }));
        if (move) {
            const handle = iconButton('list', move);
            handle.classList.add('ps-handle');
            row.prepend(handle);
            reorderable(row, handle, () => announceEdit(list));
        }
        values.set(row, value);
        list.append(row);
        limit();
        return row;
    }

    function fill(next) {
        list.replaceChildren();
        next.forEach(append);
    }

    fill(entries);
    return {
        node: h('div.ps-list', list, button), button, fill,
        value: () => [...list.children].map((row) => values.get(row)()),
    };
}

/** The entries of a comma-separated list of member tags, as the server stores them. */
export function tagsIn(text) {
    const lower = text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
    return [...new Set(lower.split(/[,，]/).map((each) => each.trim()).filter(Boolean))];
}

/** The error for the first member tag that the server would refuse. */
export function tagsError(tags) {
    const tag = tags.find((each) => /[\s\p{Cc}]/u.test(each) || textError(each, 64));
    return tag && t('projects.error.tag', { tag });
}

/** The error for a text that is not an HTTP or HTTPS URL. */
export const urlError = (text) => textError(text, 1024)
    || !isWebURL(text) && t('projects.error.url');
