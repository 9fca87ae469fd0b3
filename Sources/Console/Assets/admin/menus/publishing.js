// The editor's toolbar: the menu's status, and saving, publishing and unpublishing.

import { call, get, put } from '../../lib/api.js';
import { notSaved } from '../../lib/conflict.js';
import { ask, formDialog } from '../../lib/dialog.js';
import { h, icon, set } from '../../lib/dom.js';
import { loadTexts, parts, t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { mayLeave } from '../../lib/unsaved.js';
import { ruleName } from '../../lib/words.js';
import { readMe } from '../../state/load.js';
import { pill } from '../page.js';
import { updateChildren } from '../refresh.js';
import { toDocument } from './document.js';
import { fromDocument } from './model.js';
import { pathInStep } from './problems.js';

await loadTexts('menu');

const canonical = (document) => JSON.stringify(document && toDocument(fromDocument(document)));

/** `stored` is the response of `GET /menu`. Returns { node, draw(), save(), isEdited() }. */
export function toolbar(editor, stored) {
    const path = `/projects/${editor.project}/menu`;
    let saved = canonical(stored.draft);
    let isBusy = false;
    const current = () => JSON.stringify(toDocument(editor.menu));
    const isEdited = () => current() !== saved;
    const button = (spec, name, onclick) => h(spec, { type: 'button', onclick }, name);
    const status = h('p.mn-status', { role: 'status' });
    const count = button('button.quiet', null, () => editor.problems.node.focus());
    const said = h('div.said', { role: 'alert' });
    const buttons = {
        revert: button('button', t('menu.revert.verb'), revert),
        unpublish: button('button', t('menu.unpublish.verb'), () => run(unpublish)),
        save: button('button', t('menu.save'), save),
        publish: button('button.primary', t('menu.publish.verb'), () => run(publish)),
    };
    const node = h('div.mn-toolbar', { tabindex: '-1' }, status, count,
        h('div.mn-actions', Object.values(buttons)), said);

    function draw() {
        const { enabled, version, hasChanges } = stored;
        const edited = isEdited();
        const { all, blocking } = editor.problems;
        updateChildren(status,
            enabled ? pill(t('menu.status.published', { version }), 'good')
                : pill(t('menu.status.off')), ' ',
            edited ? pill(t('menu.status.unsaved'), 'warn')
                : enabled && hasChanges && pill(t('menu.status.unpublished')));
        count.hidden = !all.length;
        count.replaceChildren(
            h(`span.mn-flag.mn-${blocking.length ? 'bad' : 'warn'}`, icon('warn')),
            t('menu.problemCount', { count: all.length }));
        const hadFocus = node.contains(document.activeElement);
        buttons.revert.hidden = !stored.published || !(edited || hasChanges);
        buttons.unpublish.hidden = !enabled;
        buttons.save.disabled = !edited;
        buttons.publish.disabled = enabled && !edited && !hasChanges;
        if (hadFocus && !node.querySelector(':focus:enabled:not([hidden])')) node.focus();
    }

    /** Makes one change at a time, and shows why it failed. */
    async function run(change) {
        if (isBusy) return;
        isBusy = true;
        set(node, { 'aria-busy': 'true' });
        said.replaceChildren();
        try {
            await change();
        } catch (problem) {
            await failed(problem);
        }
        isBusy = false;
        set(node, { 'aria-busy': null });
        draw();
    }

    async function failed(problem) {
        if (problem.code === 'bot_conflict') {
            const settings = h('a', { href: `#/admin/projects/${editor.project}/bot` },
                t('menu.programLink'));
            said.append(...parts('menu.programIsOn', { settings }));
        } else if (problem.code === 'text_blocked') {
            const place = /^steps\[(\d+)/.exec(problem.field)?.[1];
            editor.open(editor.menu.steps[place] ?? null, pathInStep(problem.field));
            said.append(t('menu.blocked', { rule: ruleName(problem.body.moderation?.rule) }));
        } else if (['invalid', 'menu_incomplete'].includes(problem.code) && await isBlocked()) {
            said.append(problem.code === 'invalid' ? t('menu.notSaved') : t('menu.notPublished'));
        } else {
            notSaved(said, problem, async () => await mayLeave() && editor.reload());
            if (problem.status !== 412 || !isEdited()) return;
            said.append(' ', button('button', t('menu.overwrite'), () => run(overwrite)));
        }
    }

    /** Opens the first problem that prevents publishing, if there is one. */
    async function isBlocked() {
        await editor.problems.check();
        const [first] = editor.problems.blocking;
        if (first) editor.problems.open(first);
        return Boolean(first);
    }

    /** Edits made during the request stay in the working copy, as unsaved ones. */
    async function store(etag = stored.etag) {
        const sent = current();
        ({ data: stored } = await put(`${path}/draft`, JSON.parse(sent), etag));
        saved = sent;
    }

    function save() {
        return run(async () => {
            if (!await editor.isReady() || !isEdited()) return;
            await store();
            tell(t('menu.saved'));
        });
    }

    async function overwrite() {
        await store((await get(path)).data.etag);
        tell(t('menu.saved'));
    }

    async function turn(verb) {
        ({ data: stored } = await call('POST', `${path}/${verb}`, {}, { etag: stored.etag }));
        readMe();
    }

    async function publish() {
        if (!await editor.isReady()) return;
        if (await isBlocked()) {
            said.append(t('menu.notPublished'));
            return;
        }
        if (!await confirmPublishing(stored.enabled, editor.problems.all.length)) return;
        // Loading drops targets that do not exist, so a stored draft can have further problems.
        if (isEdited() || stored.problems.some(({ blocking }) => blocking)) await store();
        await turn('publish?checkWallets=true');
        tell(t('menu.publish.done'));
    }

    async function unpublish() {
        if (!await ask(t('menu.unpublish.title'), t('menu.unpublish.text'),
            t('menu.unpublish.verb'))) return;
        await turn('unpublish');
        tell(t('menu.unpublish.done'));
    }

    function revert() {
        return run(async () => {
            if (!await ask(t('menu.revert.title'), t('menu.revert.text', stored),
                t('menu.revert.verb'))) return;
            if (stored.hasChanges) await put(`${path}/draft`, stored.published, stored.etag);
            await editor.reload();
        });
    }

    return { node, draw, save, isEdited };
}

function confirmPublishing(isUpdate, warnings) {
    return new Promise((resolve) => {
        formDialog(t('menu.publish.title'), [
            h('p', isUpdate ? t('menu.publish.update') : t('menu.publish.first')),
            warnings > 0 && h('p.confirm', t('menu.publish.warnings', { count: warnings })),
        ], { verb: t('menu.publish.verb'), submit: () => resolve(true) })
            .addEventListener('close', () => resolve(false));
    });
}
