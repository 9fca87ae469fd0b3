// A customer's way through the project's menu: a line for each step, and a summary at a handover.

import { h } from '../../lib/dom.js';
import { has, t } from '../../lib/i18n.js';
import { menuStepName } from '../../lib/words.js';
import { session, state } from '../../state/store.js';
import { profileFeature } from '../features.js';
import { eventLine } from './events.js';

const STARTS = ['start', 'command', 'link', 'broadcast', 'keyword'];

/** The label of a customer field in the open session's project, or the key of a removed one. */
function labelOf(key) {
    const schema = profileFeature(session(state.route.id)?.project).data;
    return schema?.fields.find((each) => each.key === key)?.label ?? key;
}

const withLabel = (item) => (item.menu?.field
    ? { ...item, menu: { ...item.menu, label: labelOf(item.menu.field) } } : item);

/** A history in which each handover has the `visits` of the run through the menu that it ends. */
export function withMenuPaths(items) {
    let visits = [];
    return items.map(withLabel).map((item) => {
        // An edit after a handover belongs to no later run.
        if (item.menu?.via === 'edit' && !visits.length) return item;
        if (item.menu) visits = [...(STARTS.includes(item.menu.via) ? [] : visits), item.menu];
        if (item.kind !== 'handover' || !visits.length) return item;
        return { ...item, visits: visits.splice(0) };
    });
}

/** The element of a row with a menu item. After an erasure, the item has only its step. */
export function menuLine(row) {
    const { via, text, label: field } = row.item.menu;
    const step = menuStepName(row.item.menu);
    const isErased = !text && ['button', 'command', 'keyword', 'answer', 'edit'].includes(via);
    const key = `event.menu.${via}`;
    return eventLine(row, 'tree',
        t(has(key) && !isErased ? key : 'event.menu.step', { text, field, step }));
}

/** The choices that led to the last step, without those taken back, and all the answers. */
export function menuSummary(visits) {
    const path = [];
    const answers = new Map();
    for (const visit of visits) {
        if (visit.field && visit.text) answers.set(visit.field, visit);
        if (visit.via === 'edit') continue;
        const at = path.findIndex(({ step }) => step === visit.step);
        if (at < 0) path.push(visit);
        else path.length = at + 1;
    }
    const name = (visit) => (['button', 'command'].includes(visit.via) && visit.text)
        || menuStepName(visit);
    const fact = (label, value) => h('div', h('dt', label), h('dd', value));
    return h('dl.change.facts.menu-path',
        fact(t('event.menuPath'),
            path.map((visit, at) => [at > 0 && ' › ', h('bdi', name(visit))])),
        [...answers.values()].map(({ label, text }) => fact(h('bdi', label), h('bdi', text))));
}
