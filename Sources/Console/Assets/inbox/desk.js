// The agent's desk: the session list, the conversation and the customer panel. The list is shown
// first, and the rest is loaded after it.

import { h, isInField, loadStyles } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { pressed } from './keys.js';
import { openList } from './list.js';
import { loadTalk } from '../state/load.js';
import { queued } from '../lib/modules.js';
import { trouble } from '../lib/notice.js';
import { whenUnrelayed } from '../state/guest.js';
import { reloadPage } from '../state/move.js';
import { state, watch } from '../state/store.js';
import { choice, choose } from '../lib/theme.js';
import { beginAction } from '../state/focus.js';

let loading = null;

/** Whether the customer panel opens over the conversation. */
const hasDrawer = () => matchMedia('(max-width: 1120px)').matches;

function loadModules() {
    loading ??= Promise.all([
        import('./conversation/conversation.js'), import('./panel.js'), import('./actions.js'),
        loadStyles('/assets/inbox/conversation/talk.css'),
        loadStyles('/assets/lib/richtext/editor.css'),
        loadStyles('/assets/inbox/panel.css'),
    ]);
    return loading;
}

whenUnrelayed(() => Promise.allSettled([
    queued(() => import('../lib/richtext/emoji.js')),
    queued(() => import('./conversation/snooze.js')),
    queued(() => import('./mentions.js')), queued(() => import('./bulk/selection.js')),
]));

/** Builds the desk inside `main`; gives { routed, close }. */
export function openDesk(main) {
    const list = openList();
    const placeholder = h('div.desk-loading', h('p.quiet', t('common.loading')));
    const root = h('div.desk', list.node, placeholder);
    /** { talk, panel, act } once their modules are loaded. */
    let rest = null;
    /** The action that asked for the composer before its modules had loaded. */
    let earlyAction = null;
    let shownID = null;
    let isClosed = false;
    root.dataset.panel = choice('panel');
    main.replaceChildren(root);
    root.addEventListener('focusin', ({ target }) => {
        // The field in use must stay visible if the window becomes narrow.
        const isInPanel = isInField() && target.closest('.panel');
        if (!hasDrawer()) root.dataset.drawer = isInPanel ? 'yes' : 'no';
    });

    function addRest([{ openConversation }, { openPanel }, { act }]) {
        if (isClosed) return;
        rest = { talk: openConversation(togglePanel), panel: openPanel(closeDrawer), act };
        placeholder.replaceWith(rest.talk.node, rest.panel.node);
        rest.talk.routed();
        drawRest();
        if (earlyAction?.isAwaited() && !isInField()) focusComposer();
        // Fetched now, so that they are there during an outage. A failure matters only on use.
        Promise.allSettled([
            queued(() => import('./details/details.js')),
            queued(() => import('./search.js')), queued(() => import('./shortcuts.js')),
            import('./conversation/transfer.js'), import('./conversation/editdialog.js'),
        ]);
    }

    /** A browser does not retry a failed import until the page is reloaded. */
    function notLoaded() {
        placeholder.replaceChildren(trouble(
            { title: t('list.deskNotLoaded'), hint: t('list.reloadHint') },
            reloadPage));
    }

    function drawRest() {
        rest?.talk.draw();
        rest?.panel.draw();
    }

    function closeDrawer() {
        root.dataset.drawer = 'no';
    }

    function focusComposer() {
        closeDrawer();
        if (rest) rest.talk.focusComposer();
        else earlyAction = beginAction();
    }

    function togglePanel() {
        if (hasDrawer()) {
            root.dataset.drawer = root.dataset.drawer === 'yes' ? 'no' : 'yes';
            if (root.dataset.drawer === 'yes') rest?.panel.node.focus();
        } else {
            root.dataset.panel = root.dataset.panel === 'yes' ? 'no' : 'yes';
            choose('panel', root.dataset.panel);
        }
    }

    function routed() {
        const { id } = state.route;
        root.dataset.open = id ? 'yes' : 'no';
        if (!id || id !== shownID) closeDrawer();
        shownID = id;
        list.routed();
        rest?.talk.routed();
        drawRest();
        if (id) loadTalk(id);
    }

    const commands = { list, togglePanel, act: (open, verb) => rest?.act(open, verb) };
    const keys = (event) => pressed(event, commands);
    document.addEventListener('keydown', keys);
    addEventListener('compose', focusComposer);
    const unwatch = watch(({ isListOnly }) => {
        list.redraw();
        if (!isListOnly) drawRest();
    });
    routed();
    loadModules().then(addRest, notLoaded);
    return {
        routed,
        close() {
            isClosed = true;
            document.removeEventListener('keydown', keys);
            removeEventListener('compose', focusComposer);
            rest?.talk.close();
            unwatch();
        },
    };
}
