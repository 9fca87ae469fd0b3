// The styles of pasted HTML. The Content Security Policy reports and drops them even in an inert
// document, so they are renamed before parsing and read as text.

const declarations = new WeakMap();

/** Renames style sheets, style attributes and whatever else the policy would report. */
export const defused = (html) => html
    .replace(/<(\/?)style\b/gi, '<$1noframes').replace(/<(base|link)\b/gi, '<wbr')
    .replace(/<[a-z](?:[^<>=]|=\s*(?:"[^"]*"|'[^']*'|(?![\s"'])))*>/gi, (tag) => tag
        .replace(/\sstyle\s*=/gi, ' data-css=').replace(/\son[a-z]+\s*=/gi, ' data-on='));

/** The values by property, in lower case. Word marks formatting that was changed with `!msorm`. */
function parsed(text) {
    return Object.fromEntries(text.toLowerCase().replace(/!\s*important/g, '').split(';')
        .filter((rule) => rule.includes(':') && !rule.includes('!msorm'))
        .map((rule) => rule.split(':').map((each) => each.trim())));
}

/** An element's inline style. Changes to the returned object last. */
export function cssOf(element) {
    if (!declarations.has(element)) {
        declarations.set(element, parsed(element.getAttribute('data-css') ?? ''));
    }
    return declarations.get(element);
}

/** The [selector, style] pairs of a document's style sheets, except those inside at-rules. */
export function rulesOf(page) {
    const source = [...page.querySelectorAll('noframes')].map((each) => each.textContent).join('')
        .replace(/\/\*.*?(\*\/|$)|<!--|-->/gs, '');
    const pieces = source.split(/([{}])/);
    const rules = [];
    let depth = 0;
    for (const [at, piece] of pieces.entries()) {
        if (piece === '{' && !depth) rules.push([pieces[at - 1].trim(), parsed(pieces[at + 1])]);
        if (piece === '{') depth += 1;
        if (piece === '}' && depth) depth -= 1;
    }
    return rules.filter(([selector]) => !selector.startsWith('@'));
}
