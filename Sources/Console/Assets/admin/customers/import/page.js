// The import of customers.

import { get } from '../../../lib/api.js';
import { h } from '../../../lib/dom.js';
import { loadTexts, t } from '../../../lib/i18n.js';
import { shownText } from '../../../lib/workbook/cell.js';
import { quoted } from '../../../lib/workbook/csv.js';
import { project as projectOf } from '../../../state/store.js';
import { columnChooser, columnName } from '../../import/columns.js';
import { importPage } from '../../import/page.js';
import { sheetText } from '../../import/sheet.js';
import { keyFor } from '../../projects/keys.js';
import { optOutEditor } from './optouts.js';
import { previewOf } from './preview.js';
import { importProgress } from './progress.js';

await Promise.all([loadTexts('importing'), loadTexts('schema')]);

const MAX_FILE_BYTES = 64 << 20;
const PARTS = ['telegramId', 'name', 'firstName', 'lastName', 'username', 'language', 'tags',
    'unsubscribed', 'subscribed', 'lastActiveAt'];
const TYPES = ['text', 'number', 'date', 'choice', 'boolean', 'link'];
/** The parts and types of fields that get a sheet's cells as it shows them. */
const SHOWN = ['name', 'firstName', 'lastName', 'username', 'language', 'text', 'choice', 'link'];
/** The target of a field that the import adds. */
const NEW_FIELD = /^fields\.(\w+):(\w+)$/;

/** @type {(label: string, options: string[][]) => unknown} */
const group = (label, options) => options.length > 0 && h('optgroup', { label },
    options.map(([value, name]) => h('option', { value }, name)));

/** @param {API.ImportColumn} column */
const newKeyOf = ({ target }) => NEW_FIELD.exec(target)?.[1];

/** @type {import('../../import/sheet.js').Reader} A number such as `1,500` is one tag. */
function tagsIn(cell) {
    const shown = shownText(cell);
    return shown && cell.number ? quoted(shown) : shown;
}

/** @type {Parameters<typeof importPage<API.CustomerImportPreview>>[1]['editor']} */
async function editor(project, changed) {
    /** @type {{key: string, label: string, type: string}[]} */
    const existing = (await get(`/projects/${project}/customer-schema`)).data.fields;
    const taken = existing.map(({ key }) => key);
    const parts = projectOf(project).dedicatedAgents ? [...PARTS, 'dedicatedAgent'] : PARTS;

    /** @type {Parameters<typeof columnChooser>[0]} */
    function targets(column, all) {
        const key = newKeyOf(column)
            ?? keyFor(column.header, [...taken, ...all.map(newKeyOf)], 'field');
        taken.push(key);
        return [
            ...parts.map((part) => h('option', { value: part }, t(`importing.part.${part}`))),
            group(t('schema.fields'), existing.map((each) => [`fields.${each.key}`, each.label])),
            group(t('importing.newFields'), TYPES.map((type) => [`fields.${key}:${type}`,
                t('importing.newField', { type: t(`schema.type.${type}`) })])),
        ];
    }

    /** @param {{columns: API.ImportColumn[]}} preview */
    const filledFields = ({ columns }) => columns.flatMap((column) => {
        const [, key, type] = NEW_FIELD.exec(column.target) ?? [];
        return key ? { key, type, label: columnName(column).replace(/^fields\./, '') }
            : existing.filter((each) => `fields.${each.key}` === column.target);
    });

    /** @param {API.ImportColumn} column */
    function readerOf(column) {
        if (column.target === 'tags') return tagsIn;
        const [field] = filledFields({ columns: [column] });
        return SHOWN.includes(field?.type ?? column.target) ? shownText : undefined;
    }

    const chooser = columnChooser(targets, ['tags', 'unsubscribed', 'subscribed'], (column) => {
        if (column) optOuts.forget(column);
        changed();
    });
    const optOuts = optOutEditor(changed);
    return {
        path: `/projects/${project}/customers/import`,
        node: h('div.import-steps', h('p.hint', t('importing.columnsHint')), chooser.node,
            h('div.import-controls', optOuts.question, chooser.dateOrder, chooser.decimalMark),
            optOuts.node),
        query: () => ({ ...chooser.query(), optOutValues: optOuts.query() }),
        readSheet: (rows, columns) => sheetText(rows, columns, readerOf),
        isAnswered: optOuts.isAnswered,
        show(preview) {
            chooser.show(preview);
            optOuts.show(preview);
            const types = filledFields(preview).map(({ type }) => type);
            chooser.decimalMark.hidden = !types.includes('number');
            chooser.dateOrder.hidden = !types.includes('date')
                && !preview.columns.some(({ target }) => target === 'lastActiveAt');
        },
        preview: (preview, start) => previewOf(preview, filledFields(preview), start),
    };
}

/** @param {HTMLElement} page */
export const openImport = (page) => importPage(page, {
    title: t('importing.title'), intro: t('importing.intro'), fileHint: t('importing.fileHint'),
    maxBytes: MAX_FILE_BYTES, listName: t('nav.page.customers'), listAddress: '#/admin/customers',
    editor,
    run: ({ url, body, preview }, listAddress, startOver) =>
        importProgress({ url, body, total: preview.valid }, listAddress, startOver),
});
