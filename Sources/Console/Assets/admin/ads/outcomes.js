// The Outcomes tab: the results that a project records, and how they are credited to links.

import { get, put } from '../../lib/api.js';
import { ask, field } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { loadTexts, locale, t } from '../../lib/i18n.js';
import { DAY, announceEdit, choice, line, period, rowList } from '../projects/controls.js';
import { section, settingsForm } from '../projects/form.js';
import { keyLine } from '../projects/keys.js';
import { textError } from '../projects/validation.js';

await Promise.all([loadTexts('ads'), loadStyles('/assets/admin/projects/customers.css')]);

const KINDS = ['lead', 'sale', 'refund'];
const MAX_TYPES = 50;
const NAME_BYTES = 64;
const MAX_DAYS = 365;
const LIST = new Intl.ListFormat(locale, { type: 'conjunction' });

/** `keys` returns the keys of all rows. */
function typeRow(stored, keys) {
    const name = line(stored.name, (text) => textError(text, NAME_BYTES), { dir: 'auto' });
    const key = keyLine(stored.key, name, keys, 'outcome');
    const kind = choice(KINDS.map((each) => [each, t(`ads.kind.${each}`)]), stored.kind);
    return {
        node: h('div.schema-row.schema-field', field(t('ads.name'), name.node),
            field(t('ads.kindLabel'), kind.node), field(t('ads.key'), key.node)),
        value: () => ({ key: key.value(), name: name.value(), kind: kind.value() }),
    };
}

/** A choice among the types of one kind, which follows the list as it is edited. */
function telegramChoice(types, kind, stored) {
    const { node, input } = choice([], '');
    let wanted = stored;
    const offered = () => types.value().filter((each) => each.kind === kind && each.key);
    const value = () => offered().find(({ key }) => key === wanted)?.key ?? null;
    input.addEventListener('input', () => { wanted = input.value; });
    return {
        node, input, value,
        choose: (key) => { wanted = key; },
        draw() {
            const options = [{ key: '', name: t('ads.notRecorded') }, ...offered()];
            if (document.activeElement === input && input.length === options.length) return;
            input.replaceChildren(
                ...options.map(({ key, name }) => h('option', { value: key }, name)));
            input.value = value() ?? '';
        },
    };
}

function build(fields, stored, project) {
    const types = rowList(stored.types, {
        kind: 'schema', max: MAX_TYPES, fresh: () => ({ key: '', name: '', kind: 'sale' }),
        add: t('ads.addType'), remove: t('ads.removeType'), move: t('ads.moveType'),
        make: (each) => typeRow(each, () => types.value().map(({ key }) => key)),
    });
    const payment = telegramChoice(types, 'sale', stored.payment);
    const refund = telegramChoice(types, 'refund', stored.refund);
    const days = period(stored.attributionDays * DAY, { max: MAX_DAYS * DAY, step: DAY, min: DAY });
    const start = h('button.primary', {
        type: 'button',
        onclick: () => {
            types.fill(KINDS.map((kind) => ({ key: kind, name: t(`ads.kind.${kind}`), kind })));
            payment.choose('sale');
            refund.choose('refund');
            announceEdit(types.node);
            types.button.focus();
            start.form.requestSubmit();
        },
    }, t('ads.start'));
    types.button.before(start);
    const telegram = section(t('ads.telegram'), t('ads.telegramText'),
        fields.row('payment', payment), fields.row('refund', refund));
    fields.onEdit(() => {
        start.hidden = types.value().length > 0;
        telegram.hidden = !start.hidden;
        payment.draw();
        refund.draw();
    });
    return [
        section(t('ads.types'), t('ads.typesText'), fields.track('types', types)),
        section(t('ads.attribution'), null,
            fields.row('attributionDays', { ...days, value: () => days.value() / DAY }),
            h('p', h('a', { href: `#/admin/projects/${project.id}/conversions` },
                t('ads.openConversions')))),
        telegram,
    ];
}

export async function outcomesTab({ project, reload }) {
    const path = `/projects/${project.id}/outcome-types`;
    let { data } = await get(path);
    return settingsForm({
        reload,
        build: (fields) => build(fields, data, project),
        save: async (_, fields) => {
            const body = Object.fromEntries(['types', 'attributionDays', 'payment', 'refund']
                .map((name) => [name, fields.value(name)]));
            const removed = data.types.filter(({ key, kind }) =>
                !body.types.some((each) => each.key === key && each.kind === kind));
            const list = LIST.format(removed.map(({ name }) => name));
            if (removed.length && !await ask(t('ads.removal.title'),
                t('ads.removal.text', { list }), t('ads.removal.confirm'))) return false;
            ({ data } = await put(path, body, data.etag));
            return true;
        },
    });
}
