// The buttons that edit and delete a note in the history, and the mark of its last change.

import { ask, field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { dayAndTime } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertsAbout } from '../../state/alerts.js';
import { isMe, manages, session } from '../../state/store.js';
import { editDraft } from './editdraft.js';
import { nameOf } from './events.js';
import { revise } from './sending.js';

/** @param {{ item: API.HistoryItem, id: string, from?: string }} row */
export function noteTools({ item, id, from }) {
    const { noteChange: change, agent, text } = item;
    const path = `/sessions/${id}/notes/${item.ordinal}`;
    const mayDelete = text && !from && (isMe(agent) || manages(session(id)?.project));

    function edit() {
        const draft = editDraft(id, path, text);
        const input = h('textarea', {
            value: draft.restored?.text ?? text, rows: 5, dir: 'auto', required: true,
            oninput: () => draft.keep({ text: input.value, entities: [] }),
        });
        const dialog = formDialog(t('notes.edit.title'),
            [field(t('message.edit.text'), input, t('notes.edit.hint')), draft.hint], {
                verb: t('common.save'), late: alertsAbout(id), subject: id,
                submit: () => revise(id, path, { text: input.value.trim() }),
            });
        input.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
            const isSave = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
            if (isSave) dialog.querySelector('[type=submit]').click();
        });
        dialog.addEventListener('close', draft.drop);
        input.focus();
    }

    async function remove() {
        const alert = alertsAbout(id);
        if (!await ask(t('notes.delete.title'), t('notes.delete.text'), t('common.delete'))) return;
        revise(id, path)
            .catch((/** @type {Error} */ error) => alert(error, t('notes.notDeleted')));
    }

    return (change || mayDelete) && h('p.note-tools',
        change && t(`notes.change.${change.action}`,
            { agent: nameOf(change.agent), time: dayAndTime(change.at) }),
        mayDelete && isMe(agent) && h('button.quiet', { onclick: edit }, t('common.edit')),
        mayDelete && h('button.quiet', { onclick: remove }, t('common.delete')));
}
