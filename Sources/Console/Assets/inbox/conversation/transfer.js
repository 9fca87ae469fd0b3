// The dialog that transfers or assigns a session.

import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { project, state } from '../../state/store.js';
import { noCandidateTexts, presenceName, reasonTexts } from '../../lib/words.js';

/**
 * Asks for the receiving agent and a note. `send` takes the fields and the dialog, and returns its
 * success. `late` gets a problem that arrives after the dialog was closed.
 */
export function openTransfer(session, verb, send, late) {
    const { name } = session.customer;
    const isWaiting = !session.owner;
    const people = colleagues(session);
    const choices = h('div.choices', { role: 'radiogroup', 'aria-label': t('common.agent') },
        option('any', t('transfer.anyone'), t('transfer.anyoneHint'), 'any'),
        people.map((each) => option(
            each.id, each.name, presenceName(each), each.presence ?? 'offline')));
    const note = h('textarea', { rows: 2, maxlength: 500, dir: 'auto' });
    let warning = null;
    const title = isWaiting ? t('transfer.assignTitle', { name }) : t('transfer.title', { name });
    const node = formDialog(title, [
        choices, field(t('transfer.note'), note, t('transfer.noteHint')),
    ], {
        verb, late, subject: session.id,
        submit: async ({ form, button, said }) => {
            const to = new FormData(form).get('to');
            const agent = people.find((each) => each.id === to)?.name;
            try {
                const isDone = await send({
                    to, remark: note.value.trim() || undefined, confirm: warning ? true : undefined,
                }, node);
                if (isDone) {
                    tell(agent ? t('transfer.done', { name, agent })
                        : t('transfer.doneAnyone', { name }), { subject: session.id });
                }
                return true;
            } catch (problem) {
                if (!node.open) throw problem;
                if (problem.code === 'no_candidate') {
                    said.replaceChildren(t('transfer.noCandidate'),
                        ...noCandidateTexts(problem).map((text) => h('span.cause', text)));
                } else if (problem.code === 'needs_confirmation') {
                    warning = confirmation(agent, problem.body.reasons ?? []);
                    said.before(warning);
                    button.textContent = isWaiting
                        ? t('transfer.assignAnyway') : t('transfer.anyway');
                } else throw problem;
                return false;
            }
        },
    });
    choices.addEventListener('change', () => {
        warning?.remove();
        warning = null;
        node.querySelector('button[type=submit]').textContent = verb;
    });
    choices.querySelector('input').focus();
}

/** The project's other members, those who are online first. */
function colleagues(session) {
    const isOnline = (each) => each.presence === 'receiving';
    return (project(session.project).members ?? [])
        .map((each) => ({ ...each, ...state.agents.get(each.id) }))
        .filter((each) => each.id !== session.owner?.id)
        .sort((a, b) => isOnline(b) - isOnline(a));
}

function option(value, name, text, presence) {
    return h('label.choice',
        h('input', { type: 'radio', name: 'to', value, checked: value === 'any' }),
        h(`span.dot.${presence}`), h('span.name', name), h('span.text', text));
}

function confirmation(agent, reasons) {
    return h('div.confirm', { role: 'alert' },
        h('p.title', t('transfer.unavailable', { agent })),
        h('ul', reasonTexts(reasons).map((text) => h('li', text))),
        h('p', t('transfer.override')));
}
