// The rows of a file of ad spend that may be totals, and the manager's decision about each.

import { select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { table } from '../page.js';

await Promise.all([loadTexts('importing'), loadTexts('spend')]);

/** @param {() => void} changed */
export function totalChooser(changed) {
    /** @type {Map<number, string>} By line. */
    const chosen = new Map();
    /** The decision about the other rows, including those that are not listed. */
    let rest = 'ask';
    /** @type {Map<number, HTMLSelectElement>} */
    let controls = new Map();
    let rowCount = 0;
    let drawn = '';
    const node = h('div.import-steps.import-columns.import-totals');

    /** @param {number} line */
    function control(line) {
        const options = [['skip', t('spend.totals.skip')], ['count', t('spend.totals.count')]];
        /** @type {HTMLSelectElement} */
        const made = select(options, '', {
            'aria-label': t('spend.totals.decisionOf', { line: String(line) }),
            onchange: () => {
                chosen.set(line, made.value);
                changed();
            },
        });
        made.prepend(h('option', { value: 'ask', disabled: true }, t('importing.choose')));
        return made;
    }

    function fill() {
        for (const [line, each] of controls) each.value = chosen.get(line) ?? rest;
    }

    /**
     * @param {string} decision
     * @param {string} name
     */
    const allButton = (decision, name) => h('button', {
        type: 'button',
        onclick: () => {
            rest = decision;
            chosen.clear();
            fill();
            changed();
        },
    }, name);

    /** @param {Partial<API.SpendResult>} result A refusal lists no rows, and leaves them shown. */
    function show({ possibleTotals: rows, possibleTotalRows: count = 0 }) {
        const listed = JSON.stringify([count, rows], ['line', 'label', 'amount']);
        if (!rows || listed === drawn) return;
        // A decision about all rows does not cover those that another setting has added since.
        const isStale = rest !== 'ask'
            && (count > rowCount || rows.some(({ line }) => !controls.has(line)));
        if (isStale) rest = 'ask';
        [drawn, rowCount] = [listed, count];
        controls = new Map(rows.map(({ line }) => [line, control(line)]));
        fill();
        const title = t('spend.totals.title');
        node.replaceChildren(...count ? [
            h('h3', title), h('p.hint', t('spend.totals.hint')),
            h('div.import-controls', allButton('skip', t('spend.totals.skipAll')),
                allButton('count', t('spend.totals.countAll'))),
            table(title, [t('importing.line'), t('spend.totals.label'),
                { name: t('spend.amount'), isNumeric: true }, t('spend.totals.decision')],
            rows.map(({ line, label, amount }) =>
                [String(line), h('bdi', label), h('bdi', amount), controls.get(line)]), []),
            h('p.hint', count > rows.length
                && t('spend.totals.unlisted', { count: count - rows.length })),
        ] : []);
        if (isStale) changed();
    }

    /** @param {string} decision */
    const lines = (decision) =>
        [...chosen].filter(([, each]) => each === decision).map(([line]) => line).join();
    const query = () =>
        ({ possibleTotals: rest, skipLines: lines('skip'), countLines: lines('count') });

    return { node, show, query };
}
