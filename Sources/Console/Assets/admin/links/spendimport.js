// Imports ad spend from a CSV file. The server reads the file, first for a preview.

import { post } from '../../lib/api.js';
import { field, formDialog, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { labelled, number } from '../../lib/format.js';
import { has, loadTexts, locale, t } from '../../lib/i18n.js';
import { moneyText } from '../../lib/money.js';
import { tell } from '../../lib/notice.js';
import { periodName } from '../charts/periods.js';
import { table } from '../page.js';
import { currencyField, refuse } from './rates.js';

await loadTexts('spend');

const LIST = new Intl.ListFormat(locale);
const SAMPLE_ROWS = 5;

/** The name of a date such as "2026-03-01". */
export const dayName = (day) => periodName(`${day}T00:00`, 'day');

function summary(result) {
    const { entries, changed, totals, sample, skippedRows, skippedLines, unknownLinks } = result;
    const lines = skippedLines.join(', ') + (skippedRows > skippedLines.length ? ', …' : '');
    const total = totals.map(({ amount, currency }) => moneyText(amount, currency)).join(' + ');
    return [
        entries > 0 && h('p', t('spend.import.summary', {
            entries: number(entries), changed: number(changed), total: total || '0',
            first: dayName(result.firstDay), last: dayName(result.lastDay),
        })),
        table(t('spend.import.preview'),
            [t('spend.day'), t('spend.link'), { name: t('spend.amount'), isNumeric: true }],
            sample.slice(0, SAMPLE_ROWS).map(({ day, link, amount, currency }) =>
                [dayName(day), labelled(link), amount ? moneyText(amount, currency) : '0']),
            [t('spend.import.empty'), t('spend.import.emptyHint')]),
        skippedRows > 0 && h('p.hint', t('spend.import.skipped', { lines })),
        unknownLinks.length > 0
            && h('p.hint', t('spend.import.unknown', { list: LIST.format(unknownLinks) })),
    ].filter(Boolean);
}

/** Opens the dialog for the spend at `path`, of a project with these links. */
export function importDialog(path, links, changed) {
    const file = h('input', { type: 'file', required: true, accept: '.csv,.tsv,.txt' });
    const currency = currencyField(t('spend.import.currency'), '');
    const choice = (name, values) => select([['', t('spend.import.fromFile')],
        ...values.map((value) => [value, t(`spend.import.choice.${name}.${value}`)])], '');
    const controls = {
        link: select([['', t('spend.import.fromFile')],
            ...links.map((each) => [each.id, labelled(each)])], ''),
        dateOrder: choice('dateOrder', ['dmy', 'mdy', 'ymd']),
        decimalMark: choice('decimalMark', ['point', 'comma']),
    };
    const skips = h('input', { type: 'checkbox' });
    const preview = h('div.spend-preview', { role: 'status' });
    /** The request whose preview is shown, and a counter of changes to the form. */
    let shown = null;
    let edits = 0;

    async function request() {
        const values = Object.entries(controls).map(([name, { value }]) => [name, value]);
        const query = new URLSearchParams([...values, ['currency', currency.code()],
            ['unknownLinks', skips.checked && 'skip']].filter(([, value]) => value));
        // A copy, so that the import is of the previewed bytes even if the file is saved again.
        const bytes = await file.files[0].arrayBuffer().catch(() => null);
        return bytes && { url: `${path}/import?${query}`, body: new Blob([bytes]) };
    }

    async function send({ said, button }) {
        if (shown) {
            const { data } = await post(shown.url, shown.body);
            tell(t('spend.import.done', { changed: number(data.changed) }));
            changed();
            return true;
        }
        const [mine, asked] = [edits, await request()];
        if (!asked) return refuse(said, file, t('spend.import.unreadable'));
        const { data } = await post(`${asked.url}&preview=1`, asked.body);
        if (mine !== edits) return false;
        shown = asked;
        preview.replaceChildren(...summary(data));
        button.textContent = t('spend.import.verb');
        return false;
    }

    const submit = (form) => send(form).catch((problem) => {
        const { rule, line, value } = problem.body ?? {};
        if (problem.field === 'currency' && !line) {
            return refuse(form.said, currency.input, t('spend.badCurrency'));
        }
        const key = `spend.import.error.${problem.field}.${rule}`;
        if (problem.code !== 'invalid' || !has(key)) throw problem;
        const control = { ...controls, currency: currency.input }[problem.field] ?? file;
        return refuse(form.said, control, t(key, { line: String(line), value }));
    });

    const node = formDialog(t('spend.import.title'), [
        field(t('spend.import.file'), file, t('spend.import.fileHint')),
        h('div.spend-options',
            field(t('spend.import.link'), controls.link), currency.node,
            field(t('spend.import.dateOrder'), controls.dateOrder),
            field(t('spend.import.decimalMark'), controls.decimalMark)),
        h('label.check', skips, t('spend.import.skip')), preview,
    ], { verb: t('spend.import.preview'), submit });
    node.addEventListener('input', () => {
        edits += 1;
        shown = null;
        preview.replaceChildren();
        node.querySelector('[type=submit]').textContent = t('spend.import.preview');
    });
}
