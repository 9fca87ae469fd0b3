// The editor's toolbar, which saves, tries, starts and deletes the draft.

import { Problem, call, get, newKey } from '../../lib/api.js';
import { h, set, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain, inform, tell } from '../../lib/notice.js';
import { mayLeave } from '../../lib/unsaved.js';
import { ruleName } from '../../lib/words.js';
import { DEFAULT } from '../menus/model.js';
import { pill } from '../page.js';
import { updateChildren } from '../refresh.js';
import { act, confirmStart, deleteBroadcast, trialDialog } from './actions.js';
import { fromDocument, toDocument } from './draft.js';
import { placeholderWarning } from './placeholders.js';
import { addressOf, hasOutdatedFilter, pathOf } from './words.js';

await loadTexts('menu');

/** A text's path in an error, with the language of its version if it has several. */
const TEXT_PATH = /^(text|unsubscribeLabel|buttons\[\d+\]\.label)(?:\.(.+))?$/;

const serialised = (draft) => JSON.stringify(toDocument(draft));
const isConflict = ({ status, code }) => [404, 412].includes(status) || code === 'wrong_state';

/** An error about one field, in the form of `firstFault`. */
function faultOf(problem) {
    const { field, code } = problem;
    if (code === 'segment_outdated' || field.startsWith('filter')) {
        return { path: 'audience', text: explain(problem) };
    }
    if (field === 'segmentId') return { path: 'audience', text: t('broadcast.error.audience') };
    const text = code === 'text_blocked'
        ? t('broadcast.error.blocked', { rule: ruleName(problem.body.moderation?.rule) })
        : explain(problem, false);
    const [, path, language = DEFAULT] = TEXT_PATH.exec(
        field?.replace(/^formatting(\.[^.]+).*/, 'text$1')) ?? [];
    if (path) return { path, language, text };
    const name = field.split('.').at(-1);
    const isKnown = ['startAt', 'step', 'url'].includes(name);
    return field && {
        path: field === 'fileAs' ? 'fileId' : field,
        text: isKnown ? t(`broadcast.error.${name}`) : text,
    };
}

/** `stored` is the saved draft or null. Returns { node, draw(), save(), isEdited() }. */
export function toolbar(editor, stored) {
    const { project, draft } = editor;
    let saved = serialised(draft);
    /** The request to save that may have taken effect, as { key, body }. */
    let unanswered = null;
    let isBusy = false;
    const isEdited = () => Boolean(unanswered) || serialised(draft) !== saved;
    const button = (spec, name, change) =>
        h(spec, { type: 'button', onclick: () => run(change) }, name);
    const status = h('p', { role: 'status' });
    const said = h('div.said', { role: 'alert' });
    const buttons = {
        remove: button('button', t('common.delete'), remove),
        save: button('button', t('menu.save'), save),
        trial: button('button', t('broadcast.trial.open'), trial),
        start: button('button.primary', null, start),
    };
    const node = h('div.mn-toolbar', { tabindex: '-1' }, status,
        h('div.mn-actions', Object.values(buttons)), said);

    function draw() {
        const hadFocus = node.contains(document.activeElement);
        updateChildren(status, pill(t('broadcast.state.draft')), ' ',
            isEdited() && pill(t('menu.status.unsaved'), 'warn'));
        setText(buttons.start, draft.isLater ? t('broadcast.schedule') : t('broadcast.send'));
        buttons.remove.hidden = !stored;
        buttons.save.disabled = Boolean(stored) && !isEdited() && !hasOutdatedFilter(stored);
        if (hadFocus && !node.querySelector(':focus:enabled:not([hidden])')) node.focus();
    }

    /** Makes one change at a time, and shows why it failed. */
    async function run(change) {
        if (isBusy) return;
        isBusy = true;
        // After a failover, the page must not move to another node between two steps of a change.
        set(node, { 'aria-busy': 'true', 'data-unsaved': true });
        said.replaceChildren();
        try {
            await change();
        } catch (problem) {
            if (problem.status === undefined) throw problem;
            failed(problem);
        } finally {
            isBusy = false;
            set(node, { 'aria-busy': null, 'data-unsaved': null });
            draw();
        }
    }

    function failed(problem) {
        if (!stored || !isConflict(problem)) {
            const fault = faultOf(problem);
            if (!fault || !editor.showFault(fault)) said.append(explain(problem));
        } else if (isEdited() || problem.status === 404) {
            said.append(h('p', t('broadcast.conflict.text')), h('div.bc-choices',
                button('button', t('broadcast.conflict.copy'), saveCopy),
                problem.status !== 404 && button('button', t('conflict.reload'), reload)));
        } else {
            inform(t('broadcast.conflict.title'), { detail: t('broadcast.conflict.shown') });
            editor.reopen(stored.id);
        }
    }

    async function submit(request) {
        unanswered = request;
        try {
            ({ data: stored } = await call(stored ? 'PUT' : 'POST', pathOf(project, stored?.id),
                JSON.parse(request.body), { key: request.key, etag: stored?.etag }));
        } catch (problem) {
            if (problem.status >= 400 && problem.status < 429) unanswered = null;
            throw problem;
        }
        [unanswered, saved] = [null, request.body];
        if (!node.isConnected) return;
        if (!stored.problem) editor.node.querySelector(':scope > .alarm')?.remove();
        setText(editor.head.querySelector('h1'), stored.name);
        history.replaceState(null, '', addressOf(project, stored.id));
        editor.guard();
    }

    /** Saves the working copy, or else checks that it is still the stored draft. */
    async function store() {
        if (unanswered) {
            // The same key creates no second draft. The response may show a later change.
            await submit(unanswered);
            saved = serialised(fromDocument(stored));
        }
        if (!stored || isEdited()) return submit({ key: newKey(), body: serialised(draft) });
        const { data } = await get(`${pathOf(project, stored.id)}?fresh=1`);
        if (data.etag !== stored.etag || data.state !== 'draft') throw new Problem(412, {});
        return null;
    }

    async function save() {
        if (!await editor.isReady()) return;
        if (stored && hasOutdatedFilter(stored)) saved = '';
        await store();
        tell(t('menu.saved'));
    }

    async function saveCopy() {
        stored = null;
        await save();
    }

    async function reload() {
        if (await mayLeave()) editor.reopen(stored.id);
    }

    async function trial() {
        if (!await editor.isReady()) return;
        await store();
        if (node.isConnected) trialDialog(project, stored);
    }

    /** The form is locked meanwhile, so that the broadcast is sent as it is shown. */
    async function start() {
        if (!await editor.isReady(true)) return;
        editor.form.inert = true;
        try {
            await store();
            const warning = placeholderWarning(editor);
            if (!node.isConnected || !await confirmStart(project, stored, warning)) return;
            await act(project, stored, 'start', { etag: stored.etag });
        } finally {
            editor.form.inert = false;
        }
        tell(stored.startAt ? t('broadcast.scheduled') : t('broadcast.started'));
        editor.reopen(stored.id);
    }

    async function remove() {
        if (!await deleteBroadcast(project, stored) || !node.isConnected) return;
        editor.node.remove();
        location.hash = addressOf(project);
    }

    return { node, draw, save: () => run(save), isEdited };
}
