// The filters of the search: status, tag, agent, magic link, kind of chat and dates.

import { get, itemsIn } from '../lib/api.js';
import { field, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { labelled } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { CHAT_KINDS, chatKindName } from '../lib/words.js';
import { hasBot, manages, state } from '../state/store.js';

/** Builds the filters. Returns { node, values }, where `values` returns the API parameters. */
export function openFilters(onchange) {
    const any = ['', t('search.any')];
    const tags = new Set(state.me.projects.flatMap((each) => each.tags ?? []));
    const inputs = {
        status: select([any, ['unassigned', t('list.tab.waiting')],
            ['assigned', t('search.assigned')], ['completed', t('list.tab.completed')],
            ...hasBot() ? [['bot', t('list.tab.bot')]] : []], ''),
        tag: select([any, ...[...tags].map((tag) => [tag, tag])], ''),
        agent: select([any, ...[...state.agents.values()].map((each) => [each.id, each.name])
            .sort((a, b) => a[1].localeCompare(b[1]))], ''),
        link: select([any], ''),
        kind: select([any, ...CHAT_KINDS.map((kind) => [kind, chatKindName(kind)])], ''),
        from: h('input', { type: 'date', max: '9999-12-31' }),
        to: h('input', { type: 'date', max: '9999-12-31' }),
    };
    const links = field(t('search.link'), inputs.link);
    links.hidden = true;
    if (manages()) offerLinks(inputs.link, links);
    return {
        node: h('div.search-filters',
            { role: 'group', 'aria-label': t('search.filters'), onchange },
            field(t('range.from'), inputs.from), field(t('range.to'), inputs.to),
            field(t('common.status'), inputs.status), field(t('search.tag'), inputs.tag),
            field(t('common.agent'), inputs.agent), links,
            state.me.projects.some((each) => each.hasChats)
                && field(t('common.chatKind'), inputs.kind)),
        values: () => Object.fromEntries(Object.entries(inputs).filter(([, input]) => input.value)
            .map(([name, { value }]) => [name, DATES[name]?.(value) ?? value])),
    };
}

/** Days as the moments at which they begin in the browser's zone. The last day is included. */
const DATES = {
    from: (day) => dayAt(day, 0),
    to: (day) => dayAt(day, 1),
};

function dayAt(day, later) {
    const [year, month, date] = day.split('-').map(Number);
    return new Date(year, month - 1, date + later).toISOString();
}

async function offerLinks(choice, node) {
    // The other filters work without the links.
    const found = await get('/links?status=all').then(({ data }) => itemsIn(data), () => []);
    choice.append(...found.map((each) => h('option', { value: each.id }, labelled(each))));
    node.hidden = !found.length;
}
