// The dialog that edits one of the agent's messages.

import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { openEditor } from '../../lib/richtext/editor.js';
import { trimmed } from '../../lib/richtext/entities.js';
import { linkError } from '../../lib/richtext/formatdialogs.js';
import { t } from '../../lib/i18n.js';
import { editDraft } from './editdraft.js';
import { revise, ruleWarning } from './sending.js';
import { submitOnSendKey } from './sendkey.js';
import { translation } from '../translation/feature.js';
import { alertsAbout } from '../../state/alerts.js';

/** Edits a session's message at an API path, starting from its current { text, entities }. */
export function editMessage(session, path, current) {
    const words = h('rich-text',
        { 'aria-label': t('message.edit.text'), onkeydown: submitOnSendKey(submit) });
    let isConfirmed = false;
    const translator = translation?.editTranslation(session, current, { submit, setVerb });
    const draft = editDraft(session, path, current.text);
    const editor = openEditor(words, () => {
        draft.keep(editor.value());
        setVerb(t('common.save'));
        translator?.edited(editor.value());
    });
    editor.load(draft.restored ?? translator?.words ?? current);
    const node = formDialog(t('message.edit.title'), [
        field(t('message.edit.text'), words, t('message.edit.hint')), draft.hint,
        h('div.edit-tools', editor.toolbar), translator?.node,
    ], {
        verb: t('common.save'), late: alertsAbout(session), subject: session,
        submit: async ({ button, said }) => {
            const written = trimmed(editor.value());
            said.textContent = linkError(written) ?? '';
            if (said.textContent) return false;
            const message = translator ? translator.message(written) : written;
            if (!message) return false;
            const { text, entities, original } = message;
            try {
                await revise(session, path, {
                    text, entities: entities.length ? entities : undefined, original,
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
    node.addEventListener('close', draft.drop);
    words.focus();

    /** Names the main button. The text has changed, so an earlier confirmation does not count. */
    function setVerb(verb) {
        isConfirmed = false;
        node.querySelector('button[type=submit]').textContent = verb;
    }

    function submit() {
        node.querySelector('button[type=submit]').click();
    }
}
