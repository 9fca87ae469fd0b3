// The popover of canned replies. The composer keeps the focus; its text after `/` is the query.

import { get } from '../../lib/api.js';
import { h, set, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { inlineLines } from '../../lib/lines.js';
import { folded } from '../../lib/text.js';

/** A slash that starts a word. Chinese input methods type `、` or `／` for the slash key. */
const TRIGGER = /(^|\s)[/／、]$/;
const TYPED = ['insertText', 'insertCompositionText', 'insertFromComposition'];

/** A reply's text and the names of its files. */
const sample = ({ text, files = [] }) => [text, ...files.map(({ name }) => `📎 ${name}`)]
    .filter(Boolean).join('\n');

/** The replies that contain the query: title prefixes first, then titles, then texts. */
function matching(replies, query) {
    const wanted = folded(query);
    return [...new Set([
        ...replies.filter(({ name }) => folded(name).startsWith(wanted)),
        ...replies.filter(({ name }) => folded(name).includes(wanted)),
        ...replies.filter(({ text }) => folded(text).includes(wanted)),
    ])];
}

/** Whether a word of a reply's title starts with the query. Chinese titles have no spaces. */
function isNamed({ name }, query) {
    const at = folded(name).indexOf(folded(query));
    return at >= 0 && !/[a-z\d]/.test(folded(name)[at - 1] ?? '');
}

/**
 * Adds the popover to a text field. The replies are those of `sessionID`, and `insert` replaces
 * a range of the text. `attach` takes a reply's files. Returns { node, toggle, close, keyed }.
 */
export function openCanned(field, sessionID, insert, attach) {
    /**
     * While open: { start, from, replies, hasFailed, isComposing, early }. The query begins at
     * `from`. `early` is a choice made before the replies loaded, with the text `before` the caret.
     */
    let search = null;
    let found = [];
    /** The index of the reply that Enter inserts; -1 while Enter belongs to the text. */
    let active = -1;
    const keys = h('span');
    const list = h('ul', {
        id: 'canned-list', role: 'listbox', 'aria-label': t('canned.title'), tabindex: '0',
    });
    const preview = h('p.sample', {
        dir: 'auto', role: 'note', 'aria-label': t('canned.preview'), tabindex: '0',
    });
    const results = h('div.results', list, preview);
    const status = h('p.status', { role: 'status' });
    const node = h('div.canned', { hidden: true, onmousedown: (event) => event.preventDefault() },
        h('p.heading', h('strong', t('canned.title')), keys),
        results, status);

    field.setAttribute('aria-autocomplete', 'list');
    field.addEventListener('input', ({ inputType, isComposing }) => {
        const caret = field.selectionEnd;
        const isSlash = TYPED.includes(inputType)
            && TRIGGER.test(field.value.slice(Math.max(0, caret - 2), caret));
        if (isSlash && !search?.early) open(caret - 1, caret);
        else if (search) filter(isComposing);
    });
    field.addEventListener('compositionend', () => search && filter());
    field.addEventListener('blur', close);
    field.addEventListener('pointerdown', close);

    async function open(start, from) {
        const opened = { start, from, replies: null, hasFailed: false };
        search = opened;
        filter();
        try {
            opened.replies = (await get(`/sessions/${sessionID}/canned`)).data.items;
        } catch {
            Object.assign(opened, { replies: [], hasFailed: true });
        }
        if (search === opened) filter(opened.isComposing);
    }

    function close() {
        search = null;
        node.hidden = true;
        set(field, { 'aria-controls': null, 'aria-activedescendant': null });
    }

    /** Applies an early choice as soon as possible. Returns false if there is none to apply. */
    function chooseEarly() {
        const { early, from, replies, isComposing } = search;
        const { value, selectionEnd } = field;
        if (!early || !value.startsWith(early.before)) return false;
        if (!replies || isComposing) return true;
        const query = early.before.slice(from);
        const matches = matching(replies, query);
        const named = early.isRequested && matches.find((each) => isNamed(each, query));
        const reply = named || (!early.isEnter && matches[0]);
        if (!reply) return false;
        choose(reply, early.before.length);
        const caret = selectionEnd + field.value.length - value.length;
        field.setSelectionRange(caret, caret);
        return true;
    }

    function filter(isComposing = false) {
        search.isComposing = isComposing;
        if (chooseEarly()) return;
        search.early = null;
        const query = field.value.slice(search.from, field.selectionEnd);
        found = matching(search.replies ?? [], query);
        const isProse = /^\s|\n/.test(query)
            || (search.replies && !found.length && /\s/.test(query));
        if (field.selectionEnd < search.from || (isProse && !isComposing)) {
            close();
            return;
        }
        list.replaceChildren(...found.map((each, at) => h('li', {
            id: `canned-${at}`, role: 'option', onclick: () => choose(each),
            onpointermove: () => (active < 0 ? setText(preview, sample(each)) : highlight(at)),
        }, h('strong', { dir: 'auto' }, each.name,
            each.isPersonal && [' ', h('small.pill', t('canned.personal'))]),
        h('span', { dir: 'auto' }, inlineLines(sample(each))))));
        node.hidden = false;
        results.hidden = !found.length;
        setText(status, found.length ? '' : emptyText());
        highlight(isRequested() && (!isSlashed() || found.some((each) => isNamed(each, query)))
            ? Math.max(0, found.findIndex((each) => isNamed(each, query))) : -1);
        list.scrollTop = 0;
    }

    const isSlashed = () => search.start < search.from;

    /** A slash among other text, as in "send /help", is more likely a command or a path. */
    function isRequested() {
        const { value, selectionEnd } = field;
        return !isSlashed() || !(value.slice(0, search.start) + value.slice(selectionEnd)).trim();
    }

    function emptyText() {
        if (!search.replies) return t('common.loading');
        if (search.hasFailed) return t('canned.failed');
        return search.replies.length ? t('canned.noMatch') : t('canned.none');
    }

    function highlight(at) {
        active = at;
        for (const option of list.children) {
            set(option, { 'aria-selected': String(option === list.children[at]) });
        }
        set(field, {
            'aria-controls': found.length ? list.id : null,
            'aria-activedescendant': list.children[at]?.id,
        });
        setText(preview, found.length ? sample(found[Math.max(at, 0)]) : '');
        setText(keys, at < 0 ? t('canned.keysInText') : t('canned.keys'));
    }

    function choose({ text, files = [] }, end = field.selectionEnd) {
        const { start } = search;
        close();
        const gap = text && /\S/.test(field.value[start - 1] ?? '') ? '\n' : '';
        insert([start, end], gap + text);
        attach(files.map(({ name, size, mimeType, url }) => ({ name, size, type: mimeType, url })));
    }

    /** Handles a keydown in the field; returns whether the popover consumed it. */
    function keyed(event) {
        if (!search || event.altKey || event.shiftKey) return false;
        const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        const isEnter = event.key === 'Enter';
        const isChoice = event.key === 'Tab' || (isEnter && !event.ctrlKey && !event.metaKey
            && (search.replies ? active >= 0 : search.early || isRequested()));
        if (event.key === 'Escape') close();
        else if (step && found.length) {
            highlight(((active < 0 && step < 0 ? 0 : active) + step + found.length) % found.length);
            list.children[active].scrollIntoView({ block: 'nearest' });
        } else if (isChoice && found.length) choose(found[Math.max(active, 0)]);
        // While the replies load, Enter must not send the query to the customer.
        else if (isChoice && !search.replies) {
            const before = field.value.slice(0, field.selectionEnd);
            search.early ??= { before, isEnter, isRequested: isRequested() };
        } else {
            if (isEnter || isChoice || step || /^(Arrow|Home|End|Page)/.test(event.key)) close();
            return false;
        }
        event.preventDefault();
        event.stopPropagation();
        return true;
    }

    function toggle() {
        field.focus();
        if (search) close();
        else open(field.selectionEnd, field.selectionEnd);
    }

    return { node, toggle, close, keyed };
}
