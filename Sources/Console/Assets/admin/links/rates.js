// A project's reporting currency and its fixed exchange rates.

import { put } from '../../lib/api.js';
import { field, formDialog } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { CURRENCIES, readAmount } from '../../lib/money.js';
import { plain } from '../../lib/typed.js';
import { card } from '../page.js';

await loadTexts('spend');

let listSerial = 0;

/** A field for a currency code, with suggestions. Returns { node, input, code() }. */
export function currencyField(label, value, { hint, required = false } = {}) {
    const list = h('datalist', { id: `currencies${++listSerial}` },
        CURRENCIES.map((code) => h('option', { value: code })));
    const input = h('input', {
        value: value ?? '', required, maxlength: 8, autocomplete: 'off', spellcheck: 'false',
    });
    input.setAttribute('list', list.id);
    const node = field(label, input, hint);
    node.append(list);
    return { node, input, code: () => plain(input.value).toUpperCase() };
}

/** Shows why a form's field is refused. Returns false, which keeps the dialog open. */
export function refuse(said, input, text) {
    said.textContent = text;
    input.focus();
    return false;
}

/** The card for a project's outcome settings, which hold the rates. */
export function ratesCard(path, settings, changed) {
    const { reportingCurrency, rates = {} } = settings;
    const lines = Object.keys(rates).sort()
        .map((code) => h('li', `1 ${code} = ${rates[code]} ${reportingCurrency}`));
    return card(t('spend.rates.title'),
        h('p.hint', reportingCurrency
            ? t('spend.rates.current', { currency: reportingCurrency }) : t('spend.rates.none')),
        lines.length > 0 && h('ul.spend-rates', lines),
        h('div', h('button', { type: 'button', onclick: () => edit(path, settings, changed) },
            t('spend.rates.edit'))));
}

/**
 * Why a typed rate is refused. One such as "16.000" gets both readings in a clear form.
 * @param {string} typed
 */
function unreadableRate(typed) {
    const [, whole, rest] = /^(\d{1,3})[.,](\d{3})$/.exec(plain(typed)) ?? [];
    return whole ? t('spend.rates.ambiguous', { large: whole + rest, small: `${whole}.${rest}0` })
        : t('spend.rates.badRate');
}

function edit(path, { reportingCurrency, rates = {}, etag }, changed) {
    const target = currencyField(t('spend.rates.reporting'), reportingCurrency,
        { hint: t('spend.rates.reportingHint') });
    const rows = new Set();
    const list = h('div');
    const addButton = h('button', { type: 'button', onclick: () => add('', '').input.focus() },
        icon('plus'), t('spend.rates.add'));

    function add(code, value) {
        const source = currencyField(t('spend.currency'), code, { required: true });
        const rate = h('input', { value, required: true, inputmode: 'decimal' });
        const row = { source, rate, stored: value };
        const node = h('div.spend-rate', source.node, field(t('spend.rates.rate'), rate),
            h('button.bare', {
                type: 'button', 'aria-label': t('spend.rates.remove'),
                onclick: () => {
                    rows.delete(row);
                    node.remove();
                    addButton.focus();
                },
            }, icon('trash')));
        rows.add(row);
        list.append(node);
        return source;
    }

    async function submit({ said }) {
        const body = { reportingCurrency: target.code() || null, rates: {} };
        for (const { source, rate, stored } of rows) {
            const value = rate.value === stored ? stored : readAmount(rate.value);
            if (!value) return refuse(said, rate, unreadableRate(rate.value));
            if (Object.hasOwn(body.rates, source.code())) {
                return refuse(said, source.input, t('spend.rates.repeated'));
            }
            body.rates[source.code()] = value;
        }
        try {
            await put(path, body, etag);
        } catch (problem) {
            if (problem.code !== 'invalid') throw problem;
            const row = [...rows].find(({ source }) => problem.field === `rates.${source.code()}`);
            if (!row && problem.field !== 'reportingCurrency') throw problem;
            const { rule } = problem.body;
            if (rule === 'unique') return refuse(said, row.source.input, t('spend.rates.repeated'));
            return row && rule !== 'choice' ? refuse(said, row.rate, t('spend.rates.badRate'))
                : refuse(said, (row?.source ?? target).input, t('spend.badCurrency'));
        }
        changed();
        return true;
    }

    // The stored rates are wrong for another reporting currency.
    target.input.addEventListener('input', () => {
        const isSame = target.code() === reportingCurrency;
        for (const { rate, stored } of rows) {
            if (['', stored].includes(rate.value)) rate.value = isSame ? stored : '';
        }
    });
    for (const code of Object.keys(rates).sort()) add(code, rates[code]);
    formDialog(t('spend.rates.title'),
        [target.node, h('p.hint', t('spend.rates.hint')), list, h('div', addButton)],
        { verb: t('common.save'), submit, reload: changed });
}
