// The dialog that assigns a waiting session, or transfers an open one, from the board.

import { post } from '../../lib/api.js';
import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { inform, tell } from '../../lib/notice.js';
import { isAssignable, noCandidateTexts, reasonTexts } from '../../lib/words.js';
import { loadText, statusPill } from './status.js';

/** The refusals that mean that the session changed while the dialog was open. */
const OUTDATED = ['version_conflict', 'wrong_state', 'owned'];

/** Opens the dialog. `members` are the board's, and `done` is called when it closes. */
export function reassign(session, members, done) {
    const { id: subject, owner, customer: { name } } = session;
    const verb = t(owner ? 'board.transfer' : 'board.assign');
    const targets = members
        .filter((each) => each.agent.id !== owner?.id && isAssignable(each))
        .sort((a, b) => a.reasons.length - b.reasons.length);
    const warning = h('div.confirm', { role: 'alert', hidden: true });
    const remark = h('textarea', { rows: 2, maxlength: 500 });
    const choices = h('div.boardtargets', {
        role: 'radiogroup', 'aria-label': t('common.agent'),
        onchange: () => {
            warning.hidden = true;
            node.querySelector('button[type=submit]').textContent = verb;
        },
    }, option('any', t('board.automatic'), t('board.automaticHint')), targets.map((each) =>
        option(each.agent.id, each.agent.name, [loadText(each), ' ', statusPill(each)])));

    async function submit({ form, button, said }) {
        const to = new FormData(form).get('to');
        try {
            const { data } = await post(`/sessions/${session.id}/transfer`, {
                to, version: session.version, remark: remark.value.trim(), confirm: !warning.hidden,
            });
            tell(t('board.assigned', { name, agent: data.owner?.name }), { subject });
        } catch (problem) {
            if (problem.code === 'no_candidate') {
                said.replaceChildren(t('board.noCandidate'),
                    ...noCandidateTexts(problem).map((text) => h('span.cause', text)));
                return false;
            }
            if (problem.code === 'needs_confirmation') {
                warning.replaceChildren(h('p.title', t('board.unavailable')),
                    h('ul', reasonTexts(problem.body.reasons ?? []).map((text) => h('li', text))),
                    h('p', t('board.overrideHint')));
                warning.hidden = false;
                button.textContent = t(owner ? 'board.transferAnyway' : 'board.assignAnyway');
                return false;
            }
            if (!OUTDATED.includes(problem.code)) throw problem;
            inform(t('board.outdated'), { detail: t('board.outdatedHint') });
        }
        return true;
    }

    const node = formDialog(t(owner ? 'board.transferNamed' : 'board.assignNamed', { name }),
        [choices, field(t('board.note'), remark, t('board.noteHint')), warning],
        { verb, submit, subject });
    node.addEventListener('close', done);
    choices.querySelector('input').focus();
}

function option(value, name, detail) {
    return h('label.choice',
        h('input', { type: 'radio', name: 'to', value, checked: value === 'any' }),
        h('span.name', name), h('span.text', detail));
}
