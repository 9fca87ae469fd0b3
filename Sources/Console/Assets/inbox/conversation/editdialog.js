// The dialog that edits one of the agent's messages.

import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { openEditor } from './editor.js';
import { trimmed } from './entities.js';
import { linkError } from './formatdialogs.js';
import { t } from '../../lib/i18n.js';
import { revise, ruleWarning } from './sending.js';
import { isSendKey } from './sendkey.js';

/** Edits the message at an API path, starting from its current { text, entities }. */
export function editMessage(path, current) {
    const words = h('rich-text', { 'aria-label': t('message.edit.text'), onkeydown: keyed });
    let isConfirmed = false;
    const editor = openEditor(words, () => {
        isConfirmed = false;
        node.querySelector('button[type=submit]').textContent = t('common.save');
    });
    editor.load(current);
    const node = formDialog(t('message.edit.title'), [
        field(t('message.edit.text'), words, t('message.edit.hint')),
        h('div.edit-tools', editor.toolbar),
    ], {
        verb: t('common.save'),
        submit: async ({ button, said }) => {
            const { text, entities } = trimmed(editor.value());
            said.textContent = linkError({ text, entities }) ?? '';
            if (said.textContent) return false;
            try {
                await revise(path, {
                    text, entities: entities.length ? entities : undefined,
                    confirm: isConfirmed || undefined,
                });
                return true;
            } catch (problem) {
                if (problem.code !== 'confirm_text') throw problem;
                isConfirmed = true;
                button.textContent = t('message.edit.anyway');
                said.textContent = ruleWarning(problem);
                return false;
            }
        },
    });
    words.focus();

    function keyed(event) {
        if (!isSendKey(event)) return;
        event.preventDefault();
        // A held key must not also confirm a moderation warning.
        if (!event.repeat) node.querySelector('button[type=submit]').click();
    }
}
