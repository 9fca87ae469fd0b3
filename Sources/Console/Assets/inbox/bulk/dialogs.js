// The dialogs that transfer, tag or complete several sessions, and the one with the results.
// Each takes the sessions, and a function to call with those for which the action failed.

import { dialog, field, formDialog, select } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { concerning } from '../../lib/erasure.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { inform } from '../../lib/notice.js';
import { runForEach } from './run.js';
import { project, session as latest, state } from '../../state/store.js';
import { presenceName } from '../../lib/words.js';
import { noteSeen } from '../unseen.js';

await loadTexts('bulk');

const projectsOf = (sessions) => [...new Set(sessions.map((each) => each.project))].map(project);

/** A snooze does not change the version, and a transfer or a completion would end it. */
const unlessSnoozed = (requestOf) => (selected) => {
    const until = latest(selected.id)?.snoozedUntil;
    return until && until !== selected.snoozedUntil
        ? { failure: t('bulk.failure.snoozed') } : requestOf(selected);
};

/** Transfers or assigns the sessions. */
export function transferAll(sessions, onDone) {
    const members = new Map(projectsOf(sessions).flatMap((each) => each.members)
        .map((each) => [each.id, { ...each, ...state.agents.get(each.id) }]));
    const to = select([
        ['any', t('transfer.anyone')],
        ...[...members.values()].map((each) => (
            [each.id, t('bulk.agent', { name: each.name, presence: presenceName(each) })])),
    ], 'any', { onchange: () => { override.hidden = to.value === 'any'; } });
    const confirm = h('input', { type: 'checkbox' });
    const override = h('label.check', { hidden: true }, confirm, t('bulk.override'));
    const note = h('textarea', { rows: 2, maxlength: 500, dir: 'auto' });
    ask(t('bulk.transferTitle', { count: sessions.length }), [
        field(t('common.agent'), to), override,
        field(t('transfer.note'), note, t('transfer.noteHint')),
    ], t('action.name.transfer'), sessions, onDone, () => {
        const fields = { to: to.value, remark: note.value.trim(), confirm: confirm.checked };
        return unlessSnoozed(({ version }) => ({ verb: 'transfer', body: { version, ...fields } }));
    });
    to.focus();
}

/** Adds a tag to the sessions, or removes one. */
export function tagAll(sessions, onDone) {
    const tags = [...new Set([...projectsOf(sessions), ...sessions].flatMap((each) => each.tags))];
    if (!tags.length) return inform(t('bulk.noTags'), { detail: t('bulk.noTagsHint') });
    const tag = select(tags.map((each) => [each, each]), tags[0]);
    const change = select([['add', t('bulk.addTag')], ['remove', t('bulk.removeTag')]], 'add');
    ask(t('bulk.tagTitle', { count: sessions.length }),
        [field(t('bulk.tag'), tag), field(t('bulk.change'), change)],
        t('bulk.apply'), sessions, onDone, () => {
            const body = { [change.value]: [tag.value] };
            return () => ({ verb: 'tags', body });
        });
    tag.focus();
}

/** Completes the sessions. */
export function completeAll(sessions, onDone) {
    // New messages do not change the version, and completing would bury them.
    const marks = new Map(sessions.map((each) => [each.id, noteSeen(each)]));
    const requestOf = ({ id, version }) => {
        const { seen, hasNews } = marks.get(id);
        return hasNews() ? { failure: t('bulk.failure.newMessage') }
            : { verb: 'complete', body: { version, seen } };
    };
    ask(t('bulk.completeTitle', { count: sessions.length }), h('p', t('bulk.completeText')),
        t('action.name.complete'), sessions, onDone, () => unlessSnoozed(requestOf));
}

/** Shows a form. `plan` reads its fields, and returns the `requestOf` for `runForEach`. */
function ask(title, fields, verb, sessions, onDone, plan) {
    const progress = h('p.hint', { role: 'status' });
    const node = formDialog(title, [fields, progress], {
        verb,
        async submit() {
            const results = await runForEach(sessions, plan(), (count) => {
                progress.textContent = t('bulk.progress', { count, total: sessions.length });
                return node.open;
            });
            node.close();
            if (!state.me) return;
            onDone(results.filter((each) => each.failure).map((each) => each.session));
            showResults(results);
        },
    });
}

function showResults(results) {
    const failed = results.filter((each) => each.failure);
    const done = results.filter((each) => !each.failure);
    const close = h('button.primary', { type: 'button', onclick: () => node.close() },
        t('common.done'));
    const title = t('bulk.results', { count: done.length, total: results.length });
    const node = dialog(title,
        h('ul.bulk-results', { tabindex: '0', 'aria-label': title },
            [...failed, ...done].map(({ session, failure }) => h(failure ? 'li.failed' : 'li',
                icon(failure ? 'warn' : 'check'),
                h('div',
                    concerning(session.id, h('strong', { dir: 'auto' }, session.customer.name)),
                    h('p.hint', failure ?? t('common.done')))))),
        h('footer', close));
    close.focus();
}
