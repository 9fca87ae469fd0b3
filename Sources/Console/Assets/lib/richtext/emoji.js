// The emoji picker. Its search field keeps the focus, and the arrow keys move through the grid.

import { h, loadStyles, set, setText } from '../dom.js';
import { language, loadTexts, t } from '../i18n.js';
import { GROUPS } from './emojilist.js';

await Promise.all([loadTexts('emoji'), loadStyles('/assets/lib/richtext/emoji.css')]);

/** As in emoji.css. */
const COLUMNS = 8;
const RECENT = 'emoji.recent';
const RECENT_LIMIT = 2 * COLUMNS;

const groups = Object.entries(GROUPS).map(([name, entries]) => [
    t(`emoji.group.${name}`), entries.trim().split(/[;\n]/).map((entry) => {
        const [, emoji, en, zh] = /^(\S+) (.+) (\S+)$/.exec(entry);
        const [label] = (language === 'zh' ? zh : en).split(',');
        return { emoji, label, en: `,${en.toLowerCase().replaceAll(' ', ',')}`, zh };
    }),
]);
const all = groups.flatMap(([, entries]) => entries);

const recent = () => (localStorage.getItem(RECENT) ?? '').split(' ')
    .flatMap((emoji) => all.filter((each) => each.emoji === emoji));

function remember(entry) {
    const entries = [...new Set([entry, ...recent()])].slice(0, RECENT_LIMIT);
    try {
        localStorage.setItem(RECENT, entries.map(({ emoji }) => emoji).join(' '));
    } catch {} // The storage is full.
}

/** The groups to show, as [title, entries]. English matches at the start of a word. */
function groupsFor(query) {
    const words = query.normalize('NFKC').toLowerCase().split(/[\s:_]+/).filter(Boolean);
    if (!words.length) return [[t('emoji.recent'), recent()], ...groups];
    return [[t('emoji.results'), all.filter(({ en, zh }) => words
        .every((word) => en.includes(`,${word}`) || zh.includes(word)))]];
}

/** Opens the picker at a button. Calls `done` with the emoji, or with null after Escape. */
export function pickEmoji(button, done) {
    /** The options, as rows of { entry, node }. */
    let rows = [];
    let active = null;
    const search = h('input', {
        role: 'combobox', 'aria-label': t('emoji.search'), placeholder: t('emoji.search'),
        'aria-controls': 'emoji-list', autocomplete: 'off', autocapitalize: 'off',
        oninput: draw,
    });
    const list = h('div.emoji-grid', {
        id: 'emoji-list', role: 'listbox', 'aria-label': t('editor.style.emoji'), tabindex: '0',
    });
    const status = h('p.hint', { role: 'status' });
    const node = h('div.emoji-picker', {
        popover: true, role: 'dialog', 'aria-label': t('editor.style.emoji'), onkeydown: keyed,
        ontoggle: ({ newState }) => newState === 'closed' && node.remove(),
    }, search, list, status);

    function draw() {
        rows = [];
        const shown = groupsFor(search.value).filter(([, entries]) => entries.length);
        list.replaceChildren(...shown.map(([title, entries], group) => {
            const options = entries.map((entry, at) => ({
                entry,
                node: h('span', {
                    id: `emoji-${group}-${at}`, role: 'option', 'aria-label': entry.label,
                    title: entry.label, onclick: () => finish(entry),
                }, entry.emoji),
            }));
            for (let at = 0; at < options.length; at += COLUMNS) {
                rows.push(options.slice(at, at + COLUMNS));
            }
            return h('div', { role: 'group', 'aria-label': title },
                h('p', { 'aria-hidden': 'true' }, title), options.map((each) => each.node));
        }));
        list.hidden = !rows.length;
        list.scrollTop = 0;
        setText(status, rows.length ? '' : t('emoji.noMatch'));
        highlight(rows[0]?.[0]);
    }

    function highlight(option) {
        active?.node.removeAttribute('aria-selected');
        active = option;
        active?.node.setAttribute('aria-selected', 'true');
        set(search, {
            'aria-expanded': String(Boolean(active)), 'aria-activedescendant': active?.node.id,
        });
    }

    function neighbour(key) {
        const step = key === 'ArrowLeft' || key === 'ArrowUp' ? -1 : 1;
        if (key === 'ArrowLeft' || key === 'ArrowRight') {
            return rows.flat()[rows.flat().indexOf(active) + step];
        }
        const at = rows.findIndex((row) => row.includes(active));
        return rows[at + step]?.[rows[at].indexOf(active)] ?? rows[at + step]?.at(-1);
    }

    function keyed(event) {
        if (event.key === 'Escape' || event.key === 'Tab') finish(null);
        else if (event.key === 'Enter' && active) finish(active.entry);
        else if (event.key.startsWith('Arrow') && active && !event.shiftKey) {
            highlight(neighbour(event.key) ?? active);
            active.node.scrollIntoView({ block: 'nearest' });
        } else return;
        event.preventDefault();
    }

    function finish(entry) {
        node.remove();
        if (entry) remember(entry);
        done(entry?.emoji ?? null);
    }

    document.querySelector('.emoji-picker')?.remove();
    (button.closest('dialog') ?? document.body).append(node);
    draw();
    node.showPopover();
    const { left, top } = button.getBoundingClientRect();
    const margin = 8;
    const inside = (at, limit) => `${Math.max(margin, Math.min(at, limit - margin))}px`;
    node.style.left = inside(left, innerWidth - node.offsetWidth);
    node.style.top = inside(top - margin - node.offsetHeight, innerHeight);
    // On a touch screen, the keyboard would cover the grid.
    (matchMedia('(pointer: coarse)').matches ? list : search).focus();
}
