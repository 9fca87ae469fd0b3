// Catches a text for a colleague that is about to go to the customer, or to nobody.

import { dialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { concerning } from '../../lib/erasure.js';
import { t } from '../../lib/i18n.js';
import { compose } from '../../state/focus.js';
import { isMe, project, session } from '../../state/store.js';
import { moveReplyToNote, NOTE_LENGTH } from '../../state/composer/changes.js';
import { AT, namedAt } from './mentionnames.js';

/**
 * The project's other members whom a text names after an @, by full name or first name.
 * @type {(text: string, id: string) => { name: string, at: number }[]}
 */
export function colleaguesIn(text, id) {
    /** @type {API.Named[]} */
    const members = project(session(id)?.project).members ?? [];
    const names = members.filter((each) => !isMe(each))
        .flatMap(({ name }) => [{ name }, { name: name.split(' ')[0] }]);
    return [...text.matchAll(AT)].flatMap(({ index: at = 0 }) => (
        namedAt(text.slice(at + 1), names, []).slice(0, 1)
            .map((/** @type {{ name: string }} */ { name }) => ({ name, at }))));
}

/**
 * Asks about a reply that begins by mentioning `colleague`. Resolves to whether it is to be sent.
 * @type {(work: import('./access.js').WorkHolder, colleague: string) => Promise<boolean>}
 */
export const askAboutMention = (work, colleague) => new Promise((resolve) => {
    const { name } = session(work.id).customer;
    const fitsNote = moveReplyToNote(work.state).note.length <= NOTE_LENGTH;
    /** @type {(spec: string, label: string, run: () => void) => HTMLElement} */
    const button = (spec, label, run) => h(spec, { type: 'button', onclick: run }, label);
    /** @type {HTMLDialogElement} */
    const node = concerning(work.id, dialog(t('composer.mention.title', { name }),
        h('p', t('composer.mention.text', { colleague })),
        h('footer.wrapping', button('button', t('common.cancel'), () => node.close()),
            button('button', t('composer.mention.send'), () => {
                resolve(true);
                node.close();
            }),
            fitsNote && button('button.primary', t('composer.mention.toNote'), () => {
                node.close();
                work.apply(moveReplyToNote);
                compose();
            }))));
    node.addEventListener('close', () => resolve(false));
});
