// The agent's desk: the session list, the conversation and the customer panel. The list is shown
// first, and the rest is loaded after it.

import { h, loadStyles } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { pressed } from './keys.js';
import { openList } from './list.js';
import { loadTalk } from '../state/load.js';
import { queued } from '../lib/modules.js';
import { trouble } from '../lib/notice.js';
import { whenUnrelayed } from '../state/guest.js';
import { reloadPage } from '../state/move.js';
import { session, state, talk, watch } from '../state/store.js';
import { choice, choose } from '../lib/theme.js';
import { countInput } from '../state/unsent.js';

let loading = null;

const TEXT_FIELDS = 'input, textarea, rich-text';

/** Whether the customer panel opens over the conversation. */
const hasDrawer = () => matchMedia('(max-width: 1120px)').matches;

/** The session ID in an address such as `#/mine/12?item=3`. */
const sessionIn = (address) => address.split(/[/?]/)[2];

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

/** Builds the desk inside `main`; gives { routed, write, close }. */
export function openDesk(main) {
    const list = openList({
        // On a touch screen, the keyboard would cover the conversation.
        onOpened: (address) => matchMedia('(pointer: coarse)').matches || writeAt(address),
    });
    const placeholder = h('div.desk-loading', h('p.quiet', t('common.loading')));
    const root = h('div.desk', list.node, placeholder);
    /** { talk, panel, act } once their modules are loaded. */
    let rest = null;
    /** Set while the composer or the note field is to get the focus. See `writeAt`. */
    let writing = null;
    /** Whether the agent has entered this session's note field, and not chosen to leave it. */
    let isInNote = false;
    let shownID = null;
    let isClosed = false;
    root.dataset.panel = choice('panel');
    main.replaceChildren(root);
    root.addEventListener('focusin', ({ target }) => {
        const isField = target.matches(TEXT_FIELDS);
        if (isField) isInNote = target.matches('.about textarea');
        // The field in use must stay visible if the window becomes narrow.
        if (!hasDrawer()) root.dataset.drawer = isField && target.closest('.panel') ? 'yes' : 'no';
    });
    root.addEventListener('click', ({ target }) => {
        if (target.closest('.talk button, .composer')) isInNote = false;
    }, true);

    function addRest([{ openConversation }, { openPanel }, { act }]) {
        if (isClosed) return;
        rest = { talk: openConversation(commands), panel: openPanel(), act };
        rest.panel.onClose(() => {
            root.dataset.drawer = 'no';
            isInNote = false;
        });
        placeholder.replaceWith(rest.talk.node, rest.panel.node);
        rest.talk.routed();
        drawRest();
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

    /** A note follows its session, because a claim changes the list in the address. */
    function isAwaitingNote() {
        return writing?.isNote && sessionIn(writing.address) === sessionIn(location.hash);
    }

    /** Whether keys belong to a note, even if its field is missing or has lost the focus. */
    function isWritingNote() {
        if (isAwaitingNote()) return true;
        return isInNote && shownID === sessionIn(location.hash) && talk(shownID).about !== '';
    }

    function drawRest() {
        if (!rest) return;
        rest.talk.draw();
        rest.panel.draw();
        const { id } = state.route;
        const isWanted = isAwaitingNote() || writing?.address === location.hash;
        if (!isWanted || !writing.address.includes(`/${id}`)) return;
        const { focused, isNote } = writing;
        const active = document.activeElement;
        // The fields appear only when the session is known.
        if (session(id)) writing = null;
        if (active !== focused && active.matches(TEXT_FIELDS)) return;
        if (isNote) rest.panel.focusNote();
        else rest.talk.focusComposer();
    }

    /** Focuses a field once an address is shown, unless the agent enters another one. */
    function writeAt(address, isNote = false) {
        writing = { address, isNote, focused: document.activeElement };
        isInNote = isNote;
        drawRest();
    }

    function writeNote() {
        countInput();
        showPanel();
        // While the session loads, the note's first letters must not go into the reply. An input
        // method writes at the selection, even without the focus.
        document.activeElement.blur();
        if (!session(state.route.id)) getSelection().removeAllRanges();
        writeAt(location.hash, true);
    }

    function showPanel() {
        if (root.dataset[hasDrawer() ? 'drawer' : 'panel'] !== 'yes') togglePanel();
    }

    function togglePanel() {
        isInNote = false;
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
        // A claim moves the open session to another list, perhaps in the middle of a note.
        if (!id || id !== shownID) {
            root.dataset.drawer = 'no';
            isInNote = false;
            if (writing?.isNote && !isAwaitingNote()) writing = null;
        }
        shownID = id;
        list.routed();
        rest?.talk.routed();
        drawRest();
        if (id) loadTalk(id);
    }

    const commands = {
        list, togglePanel, writeNote, isWritingNote,
        write() {
            // The panel would cover the reply.
            root.dataset.drawer = 'no';
            writeAt(location.hash);
        },
        act(open, verb) {
            if (['complete', 'give-back'].includes(verb)) isInNote = false;
            return rest?.act(open, verb);
        },
    };
    const keys = (event) => pressed(event, commands);
    document.addEventListener('keydown', keys);
    const unwatch = watch(({ isListOnly }) => {
        list.redraw();
        if (!isListOnly) drawRest();
    });
    routed();
    loadModules().then(addRest, notLoaded);
    return {
        routed,
        write: commands.write,
        close() {
            isClosed = true;
            document.removeEventListener('keydown', keys);
            unwatch();
        },
    };
}
