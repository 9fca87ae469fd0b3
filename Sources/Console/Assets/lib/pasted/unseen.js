// Finds what is in a pasted document but is not its final text: comments, tracked deletions and
// hidden text.

import { cssOf, rulesOf } from './css.js';

/** The most style sheet rules that are applied. Each one searches the whole document. */
const MAX_RULES = 200;
const NOT_TEXT = 'script, noframes, noscript, template, title, svg, iframe, object, select, xml, '
    + 'annotation, br.Apple-interchange-newline';
const HIDDEN = '[hidden], dialog:not([open]), details:not([open]) > :not(summary), .sr-only, '
    + '.visually-hidden, .screen-reader-text';
/** LibreOffice Calc's comments, and the references to those of Word and Google Docs. */
const COMMENTS = 'comment, a.comment-indicator + .comment, a[href*="#_msocom_"], '
    + 'a[id^="cmnt_ref"]';
// Outlook on the web puts `x_` before the classes of a message.
const COMMENT_CLASS = /(\b|_)mso(comanchor|comoff|comtxt|CommentText|CommentSubject)\b/i;
const DELETION_CLASS = /(\b|_)(msoDel|msoMoveFrom|TrackChangeTextDeletion\w*|ice-del)\b/i;
const INSERTION_CLASS = /(\b|_)(msoIns|msoMoveTo|TrackChangeTextInsertion\w*|ice-ins)\b/i;
const OFFICE = '[class^="Mso"], [class^="x_Mso"], html[xmlns\\:w], meta[content^="Word."], '
    + 'meta[content^="Microsoft Word"], meta[content*="Office"]';

const isZero = (length) => Number.parseFloat(length) === 0;
const isTiny = (length) => isZero(length) || /^(0?\.\d+|1(\.0+)?)p[xt]$/.test(length);

/** Whether a style hides an element with all its content. */
function hidesAll(css) {
    const isCropped = /hidden|clip/.test(css.overflow ?? css['overflow-y'])
        && ['height', 'max-height', 'width', 'max-width'].some((name) => isTiny(css[name]));
    const isMovedAway = /absolute|fixed/.test(css.position)
        && [css.left, css.top].some((length) => /^-\d{4}/.test(length));
    return css.display === 'none' || css['mso-hide'] === 'all' || isZero(css.opacity)
        || isCropped || isMovedAway || /^rect\(([01](px)?[, ]*){4}\)/.test(css.clip)
        || /^inset\((50|100)%\)$/.test(css['clip-path']);
}

/** The ways in which an element's own text is invisible. A child can undo each of them. */
function veilsOf(css, outer) {
    const veils = { ...outer };
    const { visibility, color } = css;
    const size = css['font-size'] ?? /[\d.]+(p[xt]|r?em|%)/.exec(css.font)?.[0];
    if (visibility && visibility !== 'inherit') veils.visibility = visibility !== 'visible';
    if (size && (isZero(size) || !/(\dem|%|inherit)$/.test(size))) veils.size = isTiny(size);
    if (color && color !== 'inherit') {
        // Transparent text can show a gradient behind it.
        veils.color = /^(transparent|rgba\(.*,\s*0\))$/.test(color)
            && !Object.values(css).includes('text');
    }
    return veils;
}

const veilsText = (veils) => Object.values(veils).includes(true);

function matching(page, selector) {
    try {
        return page.querySelectorAll(selector);
    } catch {
        // A browser ignores a rule with an invalid selector too.
        return [];
    }
}

/** Adds the rules that hide something to the styles of their elements. */
function applyHidingRules(page) {
    const rules = rulesOf(page).filter(([, css]) => hidesAll(css) || veilsText(veilsOf(css, {})));
    for (const [selector, css] of rules.slice(0, MAX_RULES)) {
        for (const element of matching(page, selector)) {
            Object.assign(cssOf(element), { ...css, ...cssOf(element) });
        }
    }
}

function isComment(element, css) {
    // The class is a character style, which text typed after a comment can have too.
    const isReference = /MsoCommentReference/i.test(element.className)
        && /^\s*(\[[^\]]*\d\]\s*)?$/.test(element.textContent);
    return isReference || element.matches(COMMENTS) || COMMENT_CLASS.test(element.className)
        || /^comment/.test(css['mso-element']) || css['mso-special-character'] === 'comment';
}

/** Removes scripts and the like, and returns the nodes whose text must not be pasted. */
export function unseenIn(page) {
    applyHidingRules(page);
    const isOffice = Boolean(page.querySelector(OFFICE));
    for (const each of page.body.querySelectorAll(NOT_TEXT)) each.remove();
    // Elsewhere, a bare <del> is visible text, such as an old price.
    const isTracked = (element, tag) => element.localName === tag
        && (isOffice || element.matches('[cite], [datetime]'));
    const found = [...page.querySelectorAll('a[href^="#cmnt_ref"]')]
        .map((link) => link.closest('div > p:first-child')?.parentElement ?? link.parentElement);

    function visit(element, outerVeils, isInserted) {
        const css = cssOf(element);
        if (hidesAll(css) || element.matches(HIDDEN) || isComment(element, css)
            || isTracked(element, 'del') || DELETION_CLASS.test(element.className)
            || element.localName === 'w:del' || css['mso-table-deleted']) {
            found.push(element);
            return;
        }
        const isNew = isInserted || isTracked(element, 'ins')
            || INSERTION_CLASS.test(element.className);
        // An insertion is underlined only to show the change.
        if (isNew) Object.assign(css, { 'text-decoration': 'none', 'text-decoration-line': '' });
        const veils = veilsOf(css, outerVeils);
        if (element.matches('font[size]') && !css['font-size']) veils.size = false;
        const hidesText = veilsText(veils) || element.matches('details:not([open])');
        for (const child of element.childNodes) {
            if (child instanceof Element) visit(child, veils, isNew);
            else if (child instanceof Text && hidesText && child.data.trim()) found.push(child);
        }
    }

    visit(page.body, {}, false);
    return found;
}

/** Removes a node, and the paragraph, list item or row that had no other text. */
export function removeWithLine(node) {
    const hadText = node.textContent.trim();
    let emptied = node;
    while (emptied) {
        const line = emptied.parentElement?.closest('p, li, tr');
        emptied.remove();
        emptied = hadText && line && !line.textContent.trim() ? line : null;
    }
}
