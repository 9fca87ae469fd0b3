// What an import would do, and the button that starts it.

import { h } from '../../../lib/dom.js';
import { calendarDate, languageName, number } from '../../../lib/format.js';
import { loadTexts, locale, t } from '../../../lib/i18n.js';
import { storedValue, valueText } from '../../../lib/profiles.js';
import { pill, table, tiles } from '../../page.js';
import { rejectedRows } from './rejected.js';

await loadTexts('importing');

const LIST = new Intl.ListFormat(locale);
const SAMPLE_ROWS = 5;

/** The first valid rows as they would be stored, without the columns that none of them fills. */
function sampleTable(sample, fields) {
    const rows = sample.slice(0, SAMPLE_ROWS);
    const columns = [
        [t('importing.part.telegramId'), (row) => row.telegramId],
        [t('importing.part.name'), ({ name }) => name && h('bdi', name)],
        [t('importing.part.username'), ({ username }) => username && `@${username}`],
        [t('importing.part.language'), ({ language }) => language && languageName(language)],
        [t('importing.part.tags'), ({ tags }) => tags.length > 0
            && h('span.customers-tags', tags.map((tag) => pill(tag)))],
        [t('importing.part.dedicatedAgent'),
            ({ dedicatedAgent }) => dedicatedAgent && h('bdi', dedicatedAgent)],
        ...fields.map((each) => [each.label, (row) => {
            const text = valueText(each, storedValue(row, each.key));
            return text && h('span.customers-value', { dir: 'auto', title: text }, text);
        }]),
        [t('importing.part.unsubscribed'), (row) => row.unsubscribed && t('profile.yes')],
        [t('importing.part.lastActiveAt'),
            ({ lastActiveAt }) => lastActiveAt && calendarDate(lastActiveAt)],
    ].filter(([, cell]) => rows.some(cell));
    return table(t('importing.sample'), columns.map(([name]) => name),
        rows.map((row) => columns.map(([, cell]) => cell(row))),
        [t('importing.nothing'), t('importing.nothingHint')]);
}

function additions({ newTags, newFields, newChoices }, fields) {
    const labelOf = (key) => fields.find((each) => each.key === key)?.label ?? key;
    return [
        newTags.length > 0 && t('importing.addsTags', { list: LIST.format(newTags) }),
        newFields.length > 0 && t('importing.addsFields',
            { list: LIST.format(newFields.map(({ label }) => label)) }),
        ...newChoices.map(({ field, choices }) => t('importing.addsChoices',
            { label: labelOf(field), list: LIST.format(choices) })),
    ].filter(Boolean).map((text) => h('p', text));
}

/** `fields` are those that the file fills. */
export function previewOf(preview, fields, start) {
    const { valid, existing, unsubscribed, rejected, rejectedCount } = preview;
    if (!preview.columns.some(({ target }) => target === 'telegramId')) {
        return h('p.alarm', { role: 'alert' }, t('importing.needsID'));
    }
    const hasOnlyOptOuts = valid === 0 && unsubscribed > 0;
    return h('div.import-steps',
        tiles([
            [t('importing.count.created'), number(valid - existing)],
            [t('importing.count.existing'), number(existing)],
            [t('importing.part.unsubscribed'), number(unsubscribed)],
            [t('importing.count.rejected'), number(rejectedCount)],
        ]),
        additions(preview, fields), !hasOnlyOptOuts && sampleTable(preview.sample, fields),
        rejectedRows(rejected, rejectedCount),
        (valid > 0 || hasOnlyOptOuts) && h('div.import-start', h('p.hint', t('importing.rules')),
            h('button.primary', { type: 'button', onclick: start },
                hasOnlyOptOuts ? t('importing.startOptOuts', { count: unsubscribed })
                    : t('importing.start', { count: valid }))));
}
