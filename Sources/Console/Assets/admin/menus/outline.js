// The menu as an outline: a tree that is operated with the pointer or the arrow keys.

import { h, icon, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { DEFAULT, ICONS, isUntranslated, pathTo, textsOf } from './model.js';
import { excerpt, stepName, wayName } from './words.js';

/** Deeper levels are not indented further, which leaves their texts some room. */
const MAX_INDENT = 7;

/** Returns { node, draw(), reveal(step) }. */
export function outline(editor) {
    const node = h('div.mn-tree', { role: 'tree', 'aria-label': t('menu.outline'), onkeydown });
    const collapsed = new WeakSet();
    /** The visible nodes of the menu's tree, in the order of the elements. */
    let shown = [];
    const nodeOf = (element) => shown[[...node.children].indexOf(element)];

    /** Everything that a row shows. */
    function describe(each) {
        const { step, isHome, kind, level, siblings, children } = each;
        const { language } = editor;
        const name = wayName(each, language, editor.links);
        // A step that is named after its button shows its message instead.
        const about = () => (step.name && step.name !== each.source?.label?.[DEFAULT]
            ? step.name : excerpt(step, language));
        const detail = (kind === 'url' && each.source.url) || (!step && t('menu.noTarget'))
            || (isHome ? about() : t('menu.goesTo', { step: stepName(step, editor.menu) }));
        return {
            level, name, detail, isHome, place: siblings.indexOf(each) + 1, size: siblings.length,
            type: isHome && step.type,
            mark: isHome ? ICONS[step.type]
                : (step && 'back') || (kind === 'url' ? 'link' : 'plus'),
            isOpen: children.length ? !collapsed.has(step) : null,
            isSelected: isHome && step === editor.step,
            tone: isHome && editor.problems.toneOf(step),
            isUntranslated: isHome && isUntranslated(textsOf(step), language),
        };
    }

    function element({ row }) {
        const item = h(row.isHome ? 'div.mn-row' : 'div.mn-row.mn-leaf', {
            role: 'treeitem', tabindex: '-1', 'aria-level': row.level, 'aria-posinset': row.place,
            'aria-setsize': row.size, 'aria-selected': String(row.isSelected),
            'aria-expanded': row.isOpen === null ? null : String(row.isOpen),
            onclick: ({ target }) => (row.isOpen !== null && target.closest('.mn-twist')
                ? toggle(nodeOf(item)) : choose(nodeOf(item), false)),
            onfocus: () => makeTabStop(item),
        },
        h('span.mn-twist', row.isOpen !== null && icon(row.isOpen ? 'down' : 'right')),
        h(`span.mn-mark.mn-${row.type || 'other'}`, icon(row.mark)),
        h('span.mn-words', h('bdi.mn-name', row.name), ' ', h('bdi.mn-detail', row.detail),
            row.type && h('span.unseen', ' ', t(`menu.type.${row.type}`))),
        row.isUntranslated && flag('soft', 'globe', t('menu.untranslated')),
        row.tone && flag(row.tone, 'warn', t(`menu.tone.${row.tone}`)));
        item.style.setProperty('--indent', Math.min(row.level - 1, MAX_INDENT));
        return item;
    }

    function makeTabStop(item) {
        for (const other of node.querySelectorAll('[tabindex="0"]')) other.tabIndex = -1;
        if (item) item.tabIndex = 0;
    }

    function draw() {
        const focused = [...node.children].indexOf(document.activeElement);
        shown = editor.tree.filter((each) =>
            !pathTo(each.parent).some(({ step }) => collapsed.has(step)));
        reconcile(node, shown.map((each, key) => {
            const row = describe(each);
            return { key, row, stamp: JSON.stringify(row) };
        }), element);
        node.hidden = !shown.length;
        makeTabStop(node.children[focused] ?? selected() ?? node.firstChild);
        node.children[focused]?.focus({ preventScroll: true });
    }

    const selected = () => node.querySelector('[aria-selected="true"]');

    function toggle({ step }) {
        if (!collapsed.delete(step)) collapsed.add(step);
        draw();
    }

    /** A row without a step opens the control that gives it one. */
    function choose({ kind, step, parent, field }, movesFocus) {
        if (kind === 'keyword') editor.open(step, field);
        else if (step) editor.open(step, movesFocus ? 'text' : null);
        else editor.open(parent?.step ?? null, field);
    }

    function onkeydown(event) {
        const each = nodeOf(event.target);
        if (!each || event.altKey || event.ctrlKey || event.metaKey) return;
        const at = shown.indexOf(each);
        const go = (index) => node.children[index]?.focus();
        const isOpen = event.target.getAttribute('aria-expanded');
        const action = {
            ArrowDown: () => go(at + 1),
            ArrowUp: () => go(at - 1),
            Home: () => go(0),
            End: () => go(shown.length - 1),
            ArrowRight: () => (isOpen === 'false' ? toggle(each) : isOpen && go(at + 1)),
            ArrowLeft: () => (isOpen === 'true' ? toggle(each) : go(shown.indexOf(each.parent))),
            ' ': () => choose(each, false),
            Enter: () => choose(each, true),
        }[event.key];
        if (!action) return;
        event.preventDefault();
        action();
    }

    /** Expands the branches above a step and scrolls the outline, but not the page, to it. */
    function reveal(step) {
        for (const above of pathTo(editor.homeOf(step)?.parent)) collapsed.delete(above.step);
        draw();
        const item = selected();
        if (!item) return;
        node.scrollTop = Math.min(item.offsetTop, Math.max(node.scrollTop,
            item.offsetTop + item.offsetHeight - node.clientHeight));
    }

    return { node, draw, reveal };
}

const flag = (tone, mark, text) => h(`span.mn-flag.mn-${tone}`, { title: text }, icon(mark),
    h('span.unseen', ' ', text));
