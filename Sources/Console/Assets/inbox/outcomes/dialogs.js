// The dialogs that record, correct and void a customer's outcome.

import { call, newKey } from '../../lib/api.js';
import { field, formDialog } from '../../lib/dialog.js';
import { h, loadStyles, set, setText } from '../../lib/dom.js';
import { localValue } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { CURRENCIES, moneyText, readAmount } from '../../lib/money.js';
import { tell, warn } from '../../lib/notice.js';
import { choice, choose } from '../../lib/theme.js';
import { plain } from '../../lib/typed.js';
import { conclusively } from '../../state/outcome.js';
import { changed, state } from '../../state/store.js';
import { readOutcomes } from './read.js';
import { remainder, surplus } from './remainder.js';
import { outcomeText } from './words.js';
import { alertsAbout } from '../../state/alerts.js';

await Promise.all([loadTexts('sales'), loadStyles('/assets/inbox/outcomes/outcomes.css')]);

/**
 * An outcome follows the clicks of its minute. The server moves the end of the current minute back
 * to the present.
 * @param {string} minute
 */
const endOfMinute = (minute) => new Date(new Date(minute).getTime() + 59_999).toISOString();

/** Counts this page's changes, so that the panel reloads after one in an earlier session. */
export const changes = { count: 0 };
/** The outcomes that this page has seen, by ID. They show that a request was a repetition. */
export const seen = new Map();

/** The texts for the problems of an order, by field and rule. */
const FIELD_ERRORS = {
    'currency conflict': () => t('sales.error.otherCurrency'),
    'transactionId limit': () => t('sales.error.full'),
    'transactionId required': () => t('sales.error.noTransaction'),
    'transactionId unique': () => t('sales.error.taken'),
};

/**
 * A dialog that makes one change, however often it is submitted. `request()` returns
 * { method, path, body, text }, or false. `refused` returns true if it has shown a problem, and
 * `repeated` if it has shown that the request added nothing.
 */
function changeDialog(title, content, { request, done, refused, repeated, ...options }) {
    let key = newKey();
    const [alert, subject] = [alertsAbout(), state.route.id];
    let isInDoubt = false;
    const earlier = new Map(seen);

    async function submit({ said }) {
        const change = request(said);
        if (!change) return false;
        const { method, path, body, text } = change;
        try {
            const { data, id = data?.id } = await conclusively({ key, kind: 'outcome', text },
                (used) => call(method, path, body, { key: used }));
            changes.count += 1;
            changed();
            if (data) seen.set(id, data);
            if (repeated?.(data ?? earlier.get(id), earlier.has(id), said)) {
                [key, isInDoubt] = [newKey(), false];
                const notSaved = t('sales.notSaved', { outcome: text });
                if (!node.open) warn(notSaved, said.textContent, subject);
                return false;
            }
            tell(done, { detail: data ? outcomeText(data) : text, subject });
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

    const node = formDialog(title, content, { ...options, submit, subject });
    node.classList.add('outcome-dialog');
    node.querySelector(':checked, [type=submit]').focus();
}

/**
 * The controls for a type, an amount and a time, and for the IDs of a new outcome. With the
 * customer's `listed` outcomes, the form suggests what is left to refund.
 * Returns { nodes, read(said), refused(problem, said), repeated(outcome, wasSeen, said) }.
 */
function outcomeForm(session, types, stored, { isNew = false, listed } = {}) {
    const radios = types.map(({ key }) =>
        h('input', { type: 'radio', name: 'type', value: key, checked: key === stored.type }));
    const typed = { autocomplete: 'off', spellcheck: 'false' };
    const amount = h('input', typed, { inputmode: 'decimal', value: stored.amount ?? '' });
    const currency = h('input', typed, {
        list: 'currencies', autocapitalize: 'characters',
        value: stored.currency ?? choice('currency') ?? '',
    });
    const transactionId = isNew && h('input', typed, { value: stored.transactionId ?? '' });
    const refundId = isNew && h('input', typed);
    const storedTime = isNew ? '' : localValue(stored.happenedAt ?? stored.at);
    const happenedAt = h('input',
        { type: 'datetime-local', max: '9999-12-31T23:59', value: storedTime });
    const controls = { amount, currency, transactionId, refundId, happenedAt };
    const chosen = () => types[radios.findIndex((each) => each.checked)];
    const isRefund = () => isNew && chosen().kind === 'refund';
    const refundField = isNew && field(t('sales.refundId'), refundId, t('sales.refundIdHint'));
    const showRefundField = () => { if (isNew) refundField.hidden = !isRefund(); };
    showRefundField();

    const warning = h('p.outcome-warning', { role: 'status' });
    let [outcomes, isSuggesting, isRequested] = [listed ?? [], Boolean(listed), false];

    function compareWithSale() {
        const order = chosen().kind === 'refund'
            && (isNew ? transactionId.value.trim() : stored.transactionId);
        if (order && !isRequested) {
            isRequested = true;
            // The panel may list only a part. After a failure, the next input tries again.
            readOutcomes(session).then((all) => {
                outcomes = all;
                compareWithSale();
            }, () => { isRequested = false; });
        }
        const left = order && remainder(outcomes.filter(({ id }) => id !== stored.id), order);
        const suggested = left?.amount ?? '';
        if (isSuggesting && amount.value !== suggested) amount.value = suggested;
        const code = plain(currency.value).toUpperCase();
        const value = readAmount(amount.value, code);
        let text = '';
        if (left && !left.amount) text = t('sales.warning.refunded');
        else if (left?.currency === code && value && surplus(value, left.amount)) {
            text = t('sales.warning.beyond', { amount: moneyText(left.amount, code) });
        }
        setText(warning, text);
    }

    for (const control of [amount, currency, transactionId, ...radios].filter(Boolean)) {
        control.addEventListener('input', () => {
            isSuggesting = false;
            compareWithSale();
        });
    }
    compareWithSale();

    function reject(said, name, text = t(`sales.error.${name}`)) {
        const control = set(controls[name], { 'aria-invalid': 'true' });
        control.addEventListener('input', () => set(control, { 'aria-invalid': null }));
        control.focus();
        said.textContent = text;
    }

    function read(said) {
        for (const control of Object.values(controls).filter(Boolean)) {
            set(control, { 'aria-invalid': null });
        }
        const { key: type, name } = chosen();
        const values = {
            type, name, amount: null, currency: null,
            transactionId: (isNew && transactionId.value.trim()) || undefined,
            refundId: (isRefund() && refundId.value.trim()) || undefined,
        };
        // A repeated submission must not change its amount.
        isSuggesting = false;
        if (!happenedAt.validity.valid) return reject(said, 'happenedAt');
        if (happenedAt.value !== storedTime) {
            values.happenedAt = happenedAt.value ? endOfMinute(happenedAt.value) : null;
        }
        if (!amount.value.trim()) return values;
        const code = plain(currency.value).toUpperCase();
        const value = amount.value === stored.amount && code === stored.currency
            ? stored.amount : readAmount(amount.value, code);
        if (!value) return reject(said, 'amount', t('sales.error.format'));
        if (!code) return reject(said, 'currency');
        return { ...values, amount: value, currency: code };
    }

    function refused({ code, field: name, body }, said) {
        const special = FIELD_ERRORS[`${name} ${body?.rule}`];
        if (code === 'transaction_conflict') {
            if (isRefund()) reject(said, 'refundId', t('sales.error.refundTaken'));
            else if (isNew) reject(said, name, t('sales.error.taken'));
            else said.textContent = t('sales.error.taken');
        } else if (special && controls[name]) reject(said, name, special());
        else if (controls[name]) reject(said, name);
        else if (name === 'type') said.textContent = t('sales.error.type');
        return Boolean(said.textContent);
    }

    function repeated(outcome, wasSeen, said) {
        if (outcome?.voided) said.textContent = t('sales.repeat.voided');
        else if (wasSeen && isRefund()) reject(said, 'refundId', t('sales.repeat.refund'));
        else if (wasSeen) said.textContent = t('sales.repeat.recorded');
        return Boolean(said.textContent);
    }

    return {
        read, refused, repeated,
        nodes: [
            h('fieldset', { onchange: showRefundField }, h('legend', t('sales.type')),
                h('div.choices', types.map(
                    ({ name }, at) => h('label.choice', radios[at], h('bdi.name', name))))),
            h('div.outcome-money', field(t('sales.amount'), amount),
                field(t('sales.currency'), currency)),
            warning,
            h('datalist', { id: 'currencies' },
                CURRENCIES.map((value) => h('option', { value }))),
            isNew && field(t('sales.transaction'), transactionId, t('sales.transactionHint')),
            refundField,
            field(t('sales.time'), happenedAt, t('sales.timeHint')),
        ],
    };
}

/**
 * Asks for an outcome of one of the project's `types`, and records it in the session. The form
 * begins with the values of `preset`, and with what the `listed` outcomes leave of its order.
 */
export function recordOutcome(session, types, preset = {}, listed = null) {
    if (document.querySelector('dialog[open]')) return;
    const form = outcomeForm(
        session, types, { ...preset, type: types[0].key }, { isNew: true, listed });
    changeDialog(t('sales.recordTitle', session.customer), form.nodes, {
        verb: t('sales.record'), done: t('sales.recorded'), refused: form.refused,
        repeated: form.repeated,
        request: (said) => {
            const values = form.read(said);
            if (!values) return false;
            const { type, amount, currency, transactionId, refundId, happenedAt } = values;
            if (currency) choose('currency', currency);
            return {
                method: 'POST', path: `/sessions/${session.id}/outcomes`, text: outcomeText(values),
                body: {
                    type, transactionId, refundId, happenedAt, ...(amount && { amount, currency }),
                },
            };
        },
    });
}

const correction = (outcome, body, values = outcome) => ({
    method: 'PATCH', path: `/sessions/${outcome.sessionId}/outcomes/${outcome.id}`, body,
    text: outcomeText(values),
});

/** Sends only what the agent changed, so that a colleague's correction of the rest stays. */
export function correctOutcome(session, outcome, types) {
    const isRemoved = !types.some(({ key }) => key === outcome.type);
    const form = outcomeForm(session,
        isRemoved ? [...types, { key: outcome.type, name: outcome.name }] : types, outcome);
    changeDialog(t('sales.correctTitle'), [form.nodes, h('p.hint', t('sales.correctHint'))], {
        verb: t('common.save'), done: t('sales.corrected'), refused: form.refused,
        request: (said) => {
            const values = form.read(said);
            if (!values) return false;
            const { type, amount, currency, happenedAt } = values;
            const isSame = amount === outcome.amount && currency === outcome.currency;
            return correction(outcome, {
                happenedAt, ...(type !== outcome.type && { type }),
                ...(!isSame && { amount, currency }),
            }, values);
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
            refused: ({ field: name, body }, said) => {
                said.textContent = FIELD_ERRORS[`${name} ${body?.rule}`]?.() ?? '';
                return Boolean(said.textContent);
            },
        });
}
