// The card for a session's tags.

import { post } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { absorbSession, isErased, isWritable, may, project } from '../../state/store.js';
import { alertsAbout } from '../../state/alerts.js';

/** The card's row in the panel, or null. */
export function tagsRow(each) {
    const set = each.tags ?? [];
    const mayTag = may(each.project, 'reply', 'manage');
    const others = (project(each.project).tags ?? []).filter((tag) => mayTag && !set.includes(tag));
    if (isErased(each) || (!set.length && !others.length)) return null;
    return {
        key: 'tags', stamp: JSON.stringify([set, others, mayTag, isWritable()]),
        part: () => h('section.card', h('h2', t('notes.tags')), tagList(each, set, others, mayTag)),
    };
}

function tagList(each, set, others, mayTag) {
    const toggle = (tag, isSet) => h(isSet ? 'button.tag.set' : 'button.tag', {
        type: 'button', 'aria-pressed': String(isSet), disabled: !mayTag || !isWritable(),
        // The field in use keeps the focus.
        onmousedown: (event) => event.preventDefault(),
        onclick: async (click) => {
            const alert = alertsAbout(each.id);
            const button = click.currentTarget;
            button.disabled = true;
            try {
                const change = isSet ? { remove: [tag] } : { add: [tag] };
                const { data, index } = await post(`/sessions/${each.id}/tags`, change);
                if (data) absorbSession(data, index);
            } catch (problem) {
                alert(problem, t('notes.notTagged'));
                button.disabled = !isWritable();
            }
        },
    }, isSet && icon('check'), tag);
    return h('div.tagset', { role: 'group', 'aria-label': t('notes.tags') },
        set.map((tag) => toggle(tag, true)), others.map((tag) => toggle(tag, false)));
}
