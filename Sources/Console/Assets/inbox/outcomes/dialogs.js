// The dialogs that record, correct and void a customer's outcome.

import { call, newKey } from '../../lib/api.js';
import { field, formDialog } from '../../lib/dialog.js';
import { h, loadStyles, set } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { CURRENCIES, readAmount } from '../../lib/money.js';
import { tell } from '../../lib/notice.js';
import { choice, choose } from '../../lib/theme.js';
import { plain } from '../../lib/typed.js';
import { conclusively } from '../../state/outcome.js';
import { changed } from '../../state/store.js';
import { outcomeText } from './words.js';
import { alertsAbout } from '../../state/alerts.js';

await Promise.all([loadTexts('sales'), loadStyles('/assets/inbox/outcomes/outcomes.css')]);

/** Counts this page's changes, so that the panel reloads after one in an earlier session. */
export const changes = { count: 0 };

/**
 * A dialog that makes one change, however often it is submitted. `request()` returns
 * { method, path, body, text }, or false. `refused` returns true if it has shown a problem.
 */
function changeDialog(title, content, { request, done, refused, ...options }) {
    let key = newKey();
    const alert = alertsAbout();
    let isInDoubt = false;

    async function submit({ said }) {
        const change = request(said);
        if (!change) return false;
        const { method, path, body, text } = change;
        try {
            const { data } = await conclusively({ key, kind: 'outcome', text },
                (used) => call(method, path, body, { key: used }));
            changes.count += 1;
            changed();
            tell(done, { detail: data ? outcomeText(data) : text });
            return true;
        } catch (problem) {
            // An attempt that may still arrive shares its key with all later ones.
            isInDoubt ||= problem.isUncertain;
            if (!isInDoubt) key = newKey();
            if (!node.open) alert(problem, t('sales.notSaved', { outcome: text }));
            else if (!refused?.(problem, said)) throw problem;
            return false;
        }
    }

    const node = formDialog(title, content, { ...options, submit });
    node.classList.add('outcome-dialog');
    node.querySelector(':checked, [type=submit]').focus();
}

/** The controls for a type and an amount. Returns { nodes, read(said), refused(problem, said) }. */
function outcomeForm(types, stored, transaction) {
    const radios = types.map(({ key }) =>
        h('input', { type: 'radio', name: 'type', value: key, checked: key === stored.type }));
    const typed = { autocomplete: 'off', spellcheck: 'false' };
    const amount = h('input', typed, { inputmode: 'decimal', value: stored.amount ?? '' });
    const currency = h('input', typed, {
        list: 'currencies', autocapitalize: 'characters',
        value: stored.currency ?? choice('currency') ?? '',
    });
    const controls = { amount, currency, transactionId: transaction };

    function reject(said, name, text = t(`sales.error.${name}`)) {
        const control = set(controls[name], { 'aria-invalid': 'true' });
        control.addEventListener('input', () => set(control, { 'aria-invalid': null }));
        control.focus();
        said.textContent = text;
    }

    function read(said) {
        for (const control of [amount, currency]) set(control, { 'aria-invalid': null });
        const { key: type, name } = types[radios.findIndex((each) => each.checked)];
        if (!amount.value.trim()) return { type, name, amount: null, currency: null };
        const code = plain(currency.value).toUpperCase();
        const value = amount.value === stored.amount && code === stored.currency
            ? stored.amount : readAmount(amount.value, code);
        if (!value) return reject(said, 'amount', t('sales.error.format'));
        if (!code) return reject(said, 'currency');
        return { type, name, amount: value, currency: code };
    }

    function refused({ code, field: name }, said) {
        if (code === 'transaction_conflict') reject(said, name, t('sales.error.taken'));
        else if (controls[name]) reject(said, name);
        else if (name === 'type') said.textContent = t('sales.error.type');
        return Boolean(said.textContent);
    }

    return {
        read, refused,
        nodes: [
            h('fieldset', h('legend', t('sales.type')), h('div.choices', types.map(
                ({ name }, at) => h('label.choice', radios[at], h('bdi.name', name))))),
            h('div.outcome-money', field(t('sales.amount'), amount),
                field(t('sales.currency'), currency)),
            h('datalist', { id: 'currencies' },
                CURRENCIES.map((value) => h('option', { value }))),
            transaction && field(t('sales.transaction'), transaction, t('sales.transactionHint')),
        ],
    };
}

/** Asks for an outcome of one of the project's `types`, and records it in the session. */
export function recordOutcome(session, types) {
    if (document.querySelector('dialog[open]')) return;
    const transaction = h('input', { autocomplete: 'off', spellcheck: 'false' });
    const form = outcomeForm(types, { type: types[0].key }, transaction);
    changeDialog(t('sales.recordTitle', session.customer), form.nodes, {
        verb: t('sales.record'), done: t('sales.recorded'), refused: form.refused,
        request: (said) => {
            const values = form.read(said);
            if (!values) return false;
            const { type, amount, currency } = values;
            const transactionId = transaction.value.trim() || undefined;
            if (currency) choose('currency', currency);
            return {
                method: 'POST', path: `/sessions/${session.id}/outcomes`, text: outcomeText(values),
                body: { type, transactionId, ...(amount && { amount, currency }) },
            };
        },
    });
}

const correction = (outcome, body, values = outcome) => ({
    method: 'PATCH', path: `/sessions/${outcome.sessionId}/outcomes/${outcome.id}`, body,
    text: outcomeText(values),
});

/** Sends only what the agent changed, so that a colleague's correction of the rest stays. */
export function correctOutcome(outcome, types) {
    const isRemoved = !types.some(({ key }) => key === outcome.type);
    const form = outcomeForm(
        isRemoved ? [...types, { key: outcome.type, name: outcome.name }] : types, outcome);
    changeDialog(t('sales.correctTitle'), [form.nodes, h('p.hint', t('sales.correctHint'))], {
        verb: t('common.save'), done: t('sales.corrected'), refused: form.refused,
        request: (said) => {
            const values = form.read(said);
            if (!values) return false;
            const { type, amount, currency } = values;
            const isSame = amount === outcome.amount && currency === outcome.currency;
            return correction(outcome,
                { ...(type !== outcome.type && { type }), ...(!isSame && { amount, currency }) },
                values);
        },
    });
}

/** Voids an outcome, or restores a voided one. */
export function toggleVoided(outcome) {
    const verb = outcome.voided ? 'restore' : 'void';
    changeDialog(t(`sales.${verb}.title`),
        [h('p.title', h('bdi', outcomeText(outcome))), h('p', t(`sales.${verb}.text`))], {
            verb: t(`sales.${verb}.verb`), done: t(`sales.${verb}.done`), isDanger: !outcome.voided,
            request: () => correction(outcome, { voided: !outcome.voided }),
        });
}
