// The dialog that adds or edits one of the agent's own canned replies.

import { post, Problem, put } from './api.js';
import { field, formDialog } from './dialog.js';
import { h } from './dom.js';
import { loadTexts, t } from './i18n.js';
import { alertOf, tell } from './notice.js';

await loadTexts('personal');

export const PATH = '/me/canned-replies';

/**
 * Edits the reply with `id`, or adds one. `subject` is the session from which the text comes.
 * @param {{ id?: string, name?: string, text?: string }} reply
 * @param {{ subject?: string, onSaved?: () => unknown }} options
 */
export function editPersonalReply({ id, name = '', text = '' }, { subject, onSaved }) {
    const title = h('input', { value: name, required: true, maxlength: 64, dir: 'auto' });
    const words = h('textarea', { value: text, rows: 6, required: true, dir: 'auto' });
    const hint = t('personal.textHint', { customer: '{customer}', agent: '{agent}' });
    formDialog(t(id ? 'personal.edit' : 'personal.new'), [
        field(t('personal.name'), title, t('personal.nameHint')),
        field(t('personal.text'), words, hint),
    ], {
        verb: t('common.save'), subject,
        late: (/** @type {Problem} */ problem) => alertOf(problem, t('personal.notSaved')),
        async submit() {
            const body = { name: title.value.trim(), text: words.value.trim() };
            await (id ? put(`${PATH}/${id}`, body) : post(PATH, body)).catch(reword);
            tell(t('personal.saved'));
            onSaved?.();
        },
    });
    title.focus();
}

/**
 * The API explains these in English only.
 * @param {Problem} problem
 */
function reword(problem) {
    const { rule, field: name } = problem.body;
    const cause = rule === 'length' ? `${name}Length` : rule;
    if (!['unique', 'limit', 'nameLength', 'textLength'].includes(cause)) throw problem;
    throw new Problem(0, { title: t(`personal.problem.${cause}`) });
}
