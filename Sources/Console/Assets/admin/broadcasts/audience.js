// Who gets a broadcast: all customers, those who match a filter, or a saved segment.

import { field, select } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { filterEditor, parseFilter } from '../customers/filter.js';
import { parameter } from '../page.js';

await Promise.all([loadTexts('broadcast'), loadStyles('/assets/admin/customers/customers.css')]);

/** The audience in the page's address, as part of a broadcast. A bad filter chooses nobody. */
export function addressedAudience() {
    const filter = parseFilter(parameter('filter'));
    if (filter) return { audience: 'filter', filter };
    if (parameter('segment')) return { audience: 'segment', segmentId: parameter('segment') };
    return parameter('audience') === 'all' ? { audience: 'all' } : {};
}

function segmentOptions(segments, chosen) {
    const options = segments.toSorted((a, b) => a.name.localeCompare(b.name)).map((each) =>
        h('option', { value: each.id },
            each.problem ? t('broadcast.segment.outdated', each) : each.name));
    if (chosen && !segments.some(({ id }) => id === chosen)) {
        options.push(h('option', { value: chosen }, t('broadcast.segment.deleted')));
    }
    return options;
}

/** Returns { field, conditions, fault() }. `fault` is the text that keeps the draft from saving. */
export function audienceControl(editor) {
    const { draft, segments, filterChoices } = editor;
    const conditions = filterEditor(filterChoices, () => {
        draft.filter = conditions.read().filter;
        editor.edited();
    });
    const choice = select([
        ['', t('broadcast.audience.choose')], ['all', t('broadcast.audience.all')],
        ['filter', t('broadcast.audience.filter')],
    ], '', {
        'data-field': 'audience',
        oninput: ({ target: { value } }) => {
            const isSegment = /^\d/.test(value);
            draft.audience = isSegment ? 'segment' : value;
            draft.segmentId = isSegment ? value : '';
            conditions.node.hidden = value !== 'filter';
        },
    });
    const saved = segmentOptions(segments, draft.segmentId);
    if (saved.length) choice.append(h('optgroup', { label: t('broadcast.segments') }, saved));
    choice.value = draft.segmentId || draft.audience;
    conditions.fill(draft.filter);
    conditions.read();
    conditions.node.hidden = draft.audience !== 'filter';

    /** Leaving out a faulty or incomplete condition would send to too many customers. */
    function fault() {
        if (!draft.audience) return t('broadcast.error.audience');
        if (draft.audience !== 'filter') return null;
        const { filter, error } = conditions.read();
        if (conditions.focusFault()) return error ?? t('broadcast.error.condition');
        return Object.keys(filter).length ? null : t('broadcast.error.filter');
    }

    return {
        field: field(t('broadcast.audience.label'), choice, t('broadcast.audience.hint')),
        conditions: conditions.node, fault,
    };
}

/** The conditions of a filter, which cannot be changed. */
export function fixedConditions(filterChoices, filter) {
    const conditions = filterEditor(filterChoices, () => {});
    conditions.fill(filter);
    conditions.read();
    return h('fieldset.bc-fixed', { disabled: true }, conditions.node);
}
