// What a form says when its settings were not saved, above all when somebody else was quicker.

import { get } from './api.js';
import { h } from './dom.js';
import { t } from './i18n.js';
import { explain } from './notice.js';

let listChanges = () => '';

/** Sets the function that turns an audit entry into an element. The admin pages provide it. */
export function listConflictsWith(list) {
    listChanges = list;
}

/**
 * Says in `said` why something was not saved. Where it was changed since the form was filled in, it
 * tells what by whom, as far as one may know, and offers to load it: `reload` does that, and what
 * was typed is lost with it.
 */
export async function notSaved(said, problem, reload) {
    said.textContent = explain(problem);
    if (problem.status !== 412) return;
    const button = h('button', { type: 'button', onclick: reload }, t('conflict.reload'));
    said.append(' ', button);
    const { version } = problem.body;
    try {
        const { data } = await get(`/audit?limit=1&cursor=${version + 1}`);
        const line = data.items.find((each) => Number(each.index) === version);
        if (line) button.before(await listChanges(line));
    } catch {
        // Who may not read the audit log has been told who it was.
    }
}

/**
 * What the button of a card does: `save`, and say why where that fails, with `reload` as above. The
 * card rests meanwhile: a second click would be refused as somebody else's change.
 */
export function saving(said, save, reload) {
    return async (event) => {
        event.preventDefault();
        const card = event.currentTarget.closest('.card');
        const focused = document.activeElement;
        card.inert = true;
        said.textContent = '';
        try {
            await save();
        } catch (problem) {
            notSaved(said, problem, reload);
        }
        card.inert = false;
        if (document.activeElement === document.body) focused.focus();
    };
}
