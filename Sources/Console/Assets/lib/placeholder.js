// Confines an error to the row, history item or card that could not be drawn.

import { t } from './i18n.js';

/** The most errors that are remembered as reported. */
const KEPT_REPORTS = 100;
const CHILD_TAGS = { UL: 'li', OL: 'li', TBODY: 'tr', TR: 'td' };
/** More than any table has. */
const ALL_COLUMNS = 99;

const reported = new Set();

/** Writes an error to the browser's console, once however often the page is redrawn. */
function report(error) {
    const key = `${error} ${error?.stack}`;
    if (reported.has(key)) return;
    if (reported.size >= KEPT_REPORTS) reported.clear();
    reported.add(key);
    console.error('Part of the page could not be drawn:', error);
}

/** The result of `run`. If that throws, the error is reported and `fallback` gives the result. */
export function guarded(run, fallback) {
    try {
        return run();
    } catch (error) {
        report(error);
        return fallback?.();
    }
}

/** The element that stands for a broken child of an element with this tag name. */
export function placeholder(parentTag = 'DIV') {
    const node = document.createElement(CHILD_TAGS[parentTag] ?? 'div');
    if (parentTag === 'TBODY') {
        node.append(placeholder('TR'));
        return node;
    }
    if (parentTag === 'TR') node.colSpan = ALL_COLUMNS;
    node.className = 'undrawn';
    node.textContent = t('common.undrawn');
    return node;
}

/** Like `items.map(draw)`, with a placeholder for each item that cannot be drawn. */
export const drawEach = (items, draw, parentTag) => items.map((item, at) => (
    guarded(() => draw(item, at), () => placeholder(parentTag))));

/** A row for `reconcile` that is drawn as a placeholder. */
export const brokenRow = (key) => ({ key, stamp: 'broken', isBroken: true });

/** Updates a lasting element. A placeholder hides its content until an update succeeds. */
export function updateGuarded(node, update) {
    if (node.hasAttribute('data-broken')) {
        node.removeAttribute('data-broken');
        node.querySelector(':scope > .undrawn')?.remove();
    }
    guarded(update, () => {
        node.setAttribute('data-broken', '');
        node.append(placeholder(node.tagName));
    });
}
