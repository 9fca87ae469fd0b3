// The customers who match a filter: their number, the table and the CSV export.

import { face, h, set, setText } from '../../lib/dom.js';
import { labelled, languageName } from '../../lib/format.js';
import { loadTexts, locale, t } from '../../lib/i18n.js';
import { storedValue, valueText } from '../../lib/profiles.js';
import { isWebURL } from '../../lib/rules.js';
import { project as projectOf } from '../../state/store.js';
import { pill } from '../page.js';
import { chatPlace } from '../../lib/words.js';
import { pagedTable } from '../paged.js';
import { zone } from '../zone.js';
import { customerActions } from './actions.js';

await loadTexts('customers');

/** The table has at least this many of the schema's fields. The CSV file has all of them. */
const FIELD_COLUMNS = 3;

/** The fields that the filter uses, and then the first of the others, in the schema's order. */
function shownFields({ fields }, filter) {
    const used = fields.filter(({ key }) => filter.fields?.some((each) => each.key === key));
    const shown = [...new Set([...used, ...fields])].slice(0, Math.max(FIELD_COLUMNS, used.length));
    return fields.filter((each) => shown.includes(each));
}

function person({ telegramId, name, username, session, unsubscribedBy, kind, chat }) {
    const title = name || t('privacy.user', { id: telegramId });
    return h('div.customers-person', face(name, telegramId), h('div',
        h('a', { href: `#/all/${session}`, dir: 'auto' }, title),
        h('p.hint', username ? `@${username}` : name && telegramId),
        chat && h('p.hint', chatPlace(kind, chat)),
        unsubscribedBy && pill(t('customers.unsubscribed'))));
}

function fieldCell(field, customer) {
    const text = valueText(field, storedValue(customer, field.key));
    return text && h('span.customers-value', { dir: 'auto', title: text },
        field.type === 'link' && isWebURL(text)
            ? h('a', { href: text, target: '_blank', rel: 'noopener noreferrer' }, text) : text);
}

/** The columns after the customer's name, as [name, function that gives a customer's cell]. */
function columnsOf(project, schema, filter) {
    const time = new Intl.DateTimeFormat(locale,
        { dateStyle: 'medium', timeStyle: 'short', timeZone: zone() });
    return [
        schema.tags.length > 0 && [t('customers.tags'), ({ tags }) => tags.length > 0
            && h('span.customers-tags', tags.map((tag) => pill(tag)))],
        ...shownFields(schema, filter).map((each) => [each.label, (one) => fieldCell(each, one)]),
        projectOf(project).dedicatedAgents && [t('common.dedicatedAgent'),
            ({ dedicatedAgent: agent }) => agent && h('bdi.customers-value', labelled(agent))],
        [t('panel.language'), ({ language }) => language && languageName(language)],
        [t('customers.link'), ({ link }) => link && h('span.customers-value', { dir: 'auto' },
            link.name || t('customers.linkNumber', link))],
        [t('customers.lastActive'), ({ lastActiveAt: at }) => (at
            ? h('time', { datetime: at }, time.format(new Date(at)))
            : h('span.hint', t('customers.never')))],
    ].filter(Boolean);
}

/** Returns { node, download, show(filter, text, unsubscribed), refuse(error) }. */
export function customerResults(project, schema) {
    const count = h('p.customers-count', { role: 'status' });
    const body = h('div.customers-table');
    const download = h('div');
    const actions = customerActions(project, schema, () => asked && show(...asked));
    const act = h('button', { type: 'button', hidden: true }, t('customers.action.open'));
    const node = h('section.customers-results', actions.node, h('div.customers-bar', count, act),
        body);
    let asked = null;
    let newest = null;

    /** The old rows stay until the new ones have arrived, so that typing does not flicker. */
    async function show(filter, text, unsubscribed) {
        asked = [filter, text, unsubscribed];
        // Until the count has arrived, the button would act on other customers than those shown.
        act.onclick = null;
        const columns = columnsOf(project, schema, filter);
        const isFiltered = Object.keys(filter).length > 0;
        let total = null;
        const table = pagedTable({
            label: t('nav.page.customers'), filename: 'customers.csv',
            columns: [t('common.customer'), ...columns.map(([name]) => name)],
            row: (customer) => [person(customer), ...columns.map(([name, cell]) => {
                const content = cell(customer);
                return content && [h('span.customers-label', name), content];
            })],
            whenEmpty: isFiltered || text || unsubscribed
                ? [t('customers.noMatch'), t('customers.noMatchHint')]
                : [t('customers.none'), t('customers.noneHint'), h('a.button',
                    { href: `#/admin/customers/import?project=${project}` },
                    t('customers.importList'))],
            source: () => ({
                path: `/projects/${project}/customers`,
                query: new URLSearchParams({
                    zone: zone(), ...(isFiltered && { filter: JSON.stringify(filter) }),
                    ...(text && { text }), ...(unsubscribed && { unsubscribed }),
                }),
            }),
            loaded: (page) => {
                total ??= page.total;
                if (newest === table) setText(count, t('customers.count', { count: total }));
            },
        });
        newest = table;
        set(node, { 'aria-busy': 'true' });
        download.replaceChildren(table.download);
        if (!body.firstChild) body.append(table.node);
        await table.reload();
        if (newest !== table) return;
        if (total === null) setText(count, '');
        act.hidden = !total;
        act.onclick = () => actions.open({
            filter, text, ...(unsubscribed && { unsubscribed: unsubscribed === 'true' }),
        }, total);
        body.replaceChildren(table.node);
        set(node, { 'aria-busy': null });
    }

    /** A list without the faulty condition would have more customers than were asked for. */
    function refuse(error) {
        newest = null;
        asked = null;
        act.hidden = true;
        set(node, { 'aria-busy': null });
        setText(count, '');
        download.replaceChildren();
        body.replaceChildren(h('p.alarm', { role: 'alert' }, error));
    }

    return { node, download, show, refuse };
}
