// Placeholders such as {customer|there}: how they are filled in, and the dialog that writes one.

import { field, formDialog, select } from '../lib/dialog.js';
import { h, setText } from '../lib/dom.js';
import { loadTexts, t } from '../lib/i18n.js';

await loadTexts('projects');

/** A name and an optional fallback. */
const PLACEHOLDER = /\{([^{}|\n]+)(?:\|([^{}\n]*))?\}/g;
/** A value with only spaces and invisible characters, which the fallback replaces. */
const BLANK = new RegExp('^[ \\t-\\r\\xa0\\xad\\u115f\\u1160\\u2000-\\u200f\\u2028-\\u202f'
    + '\\u205f-\\u206f\\u2800\\u3000\\u3164\\ufeff\\uffa0]*$');
const NAME = /^[\p{L}\p{N}_.]+$/u;
/** What was meant as a placeholder, even if it has spaces or a Chinese keyboard's wide signs. */
const ATTEMPT = /[{｛]\s*(?:customer|project|minutes)[^{}｛｝\n]*[}｝]/gi;

/** The values for a hint that has `{example}`. */
export const fallbackExample = () =>
    ({ example: `{customer|${t('projects.placeholder.example')}}` });

/** The names in braces in a text. */
export const namesIn = (text) => [...text.matchAll(PLACEHOLDER)].map(([, name]) => name);

/** The placeholders to suggest. `fields` are those of the customer schema. */
export const offered = (fields) =>
    ['{customer}', '{project}', ...fields.map(({ key }) => `{customer.${key}}`)];

/** Names what looks like a placeholder in a text but is none. Empty if there is nothing. */
export function unknownWarning(text, fields) {
    const known = [...offered(fields), '{minutes}'];
    const isName = (name) => NAME.test(name);
    const used = new Set([
        ...namesIn(text).filter(isName).map((name) => `{${name}}`),
        ...(text.match(ATTEMPT) ?? []).filter((typed) => !namesIn(typed).some(isName))]);
    const names = [...used].filter((name) => !known.includes(name)).join(' ');
    return names && t('projects.placeholder.unknown', { names });
}

/** Whether a placeholder is empty for a customer who is known only by their ID. */
export const isAboutCustomer = (name) => /^customer(\.\w+)?$/.test(name);

/**
 * Fills in a formatted text as the server does. `lookUp(name, typed)` returns a value, or undefined
 * to leave the braces alone. `values` in the result has the range of each value.
 */
export function filled({ text, entities }, lookUp) {
    const values = [];
    let growth = 0;
    const result = text.replace(PLACEHOLDER, (typed, name, fallback, from) => {
        const known = lookUp(name, typed);
        if (known === undefined) return typed;
        const value = BLANK.test(known) ? fallback ?? known : known;
        values.push({ from, to: from + typed.length, offset: from + growth, length: value.length });
        growth += value.length - typed.length;
        return value;
    });
    // A value is formatted like the first letter of its placeholder's name.
    const moved = (at) => {
        const last = values.findLast(({ from }) => from < at);
        if (!last) return at;
        return at === last.from + 1 ? last.offset
            : last.offset + last.length + Math.max(0, at - last.to);
    };
    return {
        text: result, values,
        entities: entities.map((each) => ({
            ...each, offset: moved(each.offset),
            length: moved(each.offset + each.length) - moved(each.offset),
        })).filter((each) => each.length > 0),
    };
}

/** Asks for a placeholder and its fallback. `fields` are those of the customer schema. */
export function askPlaceholder(fields, insert) {
    const name = select([
        ['customer', t('projects.placeholder.customer')],
        ...fields.map(({ key, label }) => [`customer.${key}`, label || key]),
        ['project', t('projects.placeholder.project')],
        ['minutes', t('projects.placeholder.minutes')],
    ], 'customer', { oninput: draw });
    const fallback = h('input', { dir: 'auto', autocomplete: 'off', oninput: draw });
    const fallbackField = field(
        t('projects.placeholder.fallback'), fallback, t('projects.placeholder.fallbackHint'));
    const sample = h('code');

    function draw() {
        fallbackField.hidden = name.value === 'project';
        const words = fallbackField.hidden ? '' : fallback.value.replace(/[{}]/g, '').trim();
        setText(sample, words ? `{${name.value}|${words}}` : `{${name.value}}`);
    }

    draw();
    const node = formDialog(t('projects.placeholder.insert'),
        [field(t('projects.placeholder.name'), name), fallbackField, h('p', sample)], {
            verb: t('projects.placeholder.verb'),
            // An open dialog makes the text field inert.
            submit: () => {
                node.close();
                insert(sample.textContent);
            },
        });
    fallback.focus();
}
