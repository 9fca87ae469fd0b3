// The editor of a customer filter: its conditions, and the menu that adds one.

import { h, icon, set } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import {
    activityCondition, dedicatedAgentCondition, fieldCondition, languageCondition, linkCondition,
    outcomeCondition, tagCondition,
} from './conditions.js';

await loadTexts('customers');

/** The parts of a filter that are lists, and the API's limit for each. */
const LISTS = ['tags', 'withoutTags', 'fields'];
const MAX_PER_LIST = 10;
const ACTIVITY = ['activeWithinDays', 'inactiveForDays'];

const isText = (value) => typeof value === 'string' && value !== '';
const listOf = (isItem) => (value) => Array.isArray(value) && value.every(isItem);
const SHAPES = new Map(Object.entries({
    tags: listOf(isText), withoutTags: listOf(isText), language: isText, link: isText,
    fields: listOf((each) => isText(each?.key) && isText(each.op)),
    outcomes: listOf(isText), activeWithinDays: Number.isInteger, inactiveForDays: Number.isInteger,
    dedicatedAgent: isText,
}));

/** The filter in a page's address, or null if the text is no filter. */
export function parseFilter(text) {
    try {
        const filter = JSON.parse(text);
        const isValid = filter.constructor === Object
            && Object.entries(filter).every(([part, value]) => SHAPES.get(part)?.(value));
        return isValid ? filter : null;
    } catch {
        return null;
    }
}

/**
 * `changed(isTyping)` is called after each edit. Returns { node, fill, read, focusFault }.
 * `read` marks the errors and returns { filter, error }, without the incomplete conditions.
 * `agents` is absent in a project without dedicated agents.
 */
export function filterEditor({ schema, links, outcomeTypes, agents }, changed) {
    const conditions = new Map();
    const list = h('ul.customers-conditions', {
        'aria-label': t('customers.conditions'),
        oninput: ({ target }) => changed(target.matches('input:not([type=checkbox])')),
    });
    const menu = h('div.menu.customers-menu', {
        id: 'filter-menu', popover: true,
        onbeforetoggle: ({ newState }) => newState === 'open' && drawMenu(),
    });
    const add = h('button.customers-add', { type: 'button', popovertarget: menu.id },
        icon('plus'), t('customers.addFilter'));
    const clear = h('button.customers-clear', {
        type: 'button',
        onclick: () => {
            fill({});
            add.focus();
            changed(false);
        },
    }, t('customers.clear'));

    function append(condition) {
        const row = h('li', h('bdi.title', condition.title), condition.controls, h('button.bare', {
            type: 'button', 'aria-label': t('customers.removeFilter', condition),
            onclick: () => {
                conditions.delete(row);
                row.remove();
                add.focus();
                changed(false);
            },
        }, icon('close')));
        conditions.set(row, condition);
        list.append(row);
        return row;
    }

    function drawMenu() {
        const count = (...parts) => [...conditions.values()]
            .filter((each) => parts.includes(each.part())).length;
        const item = (condition, isFull) => h('button.item', {
            type: 'button', disabled: isFull,
            onclick: () => {
                menu.hidePopover();
                [...append(condition).querySelectorAll('input, select')].at(-1).focus();
                changed(false);
            },
        }, h('bdi', condition.title));
        const single = (condition) => item(condition, count(condition.part()) > 0);
        menu.replaceChildren(...[
            schema.tags.length > 0
                && item(tagCondition(schema), count('tags', 'withoutTags') >= MAX_PER_LIST),
            single(languageCondition()), links.length > 0 && single(linkCondition(links)),
            outcomeTypes.length > 0 && single(outcomeCondition(outcomeTypes)),
            agents && single(dedicatedAgentCondition(agents)),
            ...ACTIVITY.map((part) => single(activityCondition(part))),
            schema.fields.length > 0 && h('hr'),
            ...schema.fields.map(({ key }) =>
                item(fieldCondition(schema, { key }), count('fields') >= MAX_PER_LIST)),
        ].filter(Boolean));
        const { left, bottom } = add.getBoundingClientRect();
        menu.style.setProperty('--left', `${left}px`);
        menu.style.setProperty('--top', `${bottom + 4}px`);
    }

    function fill({
        tags = [], withoutTags = [], fields = [], outcomes = [], language, link, dedicatedAgent,
        ...activity
    }) {
        conditions.clear();
        list.replaceChildren();
        for (const name of tags) append(tagCondition(schema, 'tags', name));
        for (const name of withoutTags) append(tagCondition(schema, 'withoutTags', name));
        for (const each of fields) append(fieldCondition(schema, each));
        if (outcomes.length > 0) append(outcomeCondition(outcomeTypes, outcomes));
        if (language) append(languageCondition(language));
        if (link) append(linkCondition(links, link));
        if (dedicatedAgent) append(dedicatedAgentCondition(agents ?? [], dedicatedAgent));
        for (const part of ACTIVITY) {
            if (part in activity) append(activityCondition(part, activity[part]));
        }
    }

    function read() {
        const filter = {};
        let firstError = null;
        for (const [row, condition] of conditions) {
            const { value, error } = condition.read() || {};
            const part = condition.part();
            set(row, { 'data-fault': error ? 'error' : value === undefined && 'incomplete' });
            firstError ??= error ?? null;
            if (value === undefined) continue;
            filter[part] = LISTS.includes(part) ? [...filter[part] ?? [], value] : value;
        }
        clear.hidden = !conditions.size;
        return { filter, error: firstError };
    }

    /** Focuses the first condition that is incomplete or wrong. Returns whether there is one. */
    function focusFault() {
        const row = list.querySelector('[data-fault]');
        const controls = [...row?.querySelectorAll('input, select') ?? []];
        (controls.at(-1) ?? row?.lastChild)?.focus();
        return Boolean(row);
    }

    return { node: h('section.customers-filter', list, add, menu, clear), fill, read, focusFault };
}

/** A text that is equal for filters with the same conditions. */
export const filterStamp = (filter) => JSON.stringify([...SHAPES.keys()].map((part) => (
    [...LISTS, 'outcomes'].includes(part)
        ? (filter[part] ?? []).map((each) => JSON.stringify(each, ['key', 'op', 'value'])).sort()
        : filter[part])));
