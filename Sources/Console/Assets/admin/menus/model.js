// The editor's working copy of a menu. It differs from the API's document in three ways: a target
// is a step object instead of an ID, every text is an object of language versions, and a step has
// the fields of all types, so that changing its type loses nothing.

export const TYPES = ['buttons', 'question', 'handover', 'end'];
export const ICONS = { buttons: 'list', question: 'question', handover: 'person', end: 'check' };
export const LIMITS = {
    steps: 100, buttons: 10, commands: 20, links: 100, languages: 20, name: 64,
};
/** The key of the version that a customer gets if there is none in their language. */
export const DEFAULT = 'default';

const EFFECTS = ['tag', 'field', 'value', 'language'];

/** The API's form of a text as an object of language versions. */
export const versions = (text) => (typeof text === 'string' ? { [DEFAULT]: text } : { ...text });

/** The reverse of `versions`, without the empty ones. */
export function plain(text) {
    const filled = Object.entries(text).filter(([key, words]) => key !== DEFAULT && words.trim());
    const first = text[DEFAULT] ?? '';
    return filled.length ? { [DEFAULT]: first, ...Object.fromEntries(filled.sort()) } : first;
}

/** The version of a text that a customer with this language gets. */
export function textIn(text, language) {
    if (text[language]?.trim()) return text[language];
    return language === DEFAULT ? '' : textIn(text, language.replace(/-?[^-]*$/, '') || DEFAULT);
}

export const hasContactButton = ({ answer }) => answer === 'phone' || answer === 'anyPhone';

export const newButton = ({ label, url = null, sets } = {}) => ({
    label: versions(label), url, step: null,
    sets: Object.fromEntries(EFFECTS.map((name) => [name, sets?.[name] ?? ''])),
});

/** Whether a button sets a tag, a field or the language. */
export const hasEffects = ({ url, sets }) => url === null && Object.values(sets).some(Boolean);

/** The working copy of a step of the API's document, without its targets. */
export function newStep(step) {
    return {
        id: step.id, type: step.type, text: versions(step.text), picture: step.picture ?? null,
        name: step.name ?? '', keywords: step.keywords ?? [],
        formatting: structuredClone(step.formatting ?? {}),
        retryFormatting: structuredClone(step.retryFormatting ?? {}),
        buttons: (step.buttons ?? []).map(newButton),
        allowBack: step.allowBack ?? false, allowSkip: step.allowSkip ?? false,
        skipLabel: versions(step.skipLabel),
        answer: step.answer ?? 'text', field: step.field ?? '', next: null,
        retry: versions(step.retry), contactLabel: versions(step.contactLabel),
        poolId: step.poolId ?? '', tags: step.tags ?? [], language: step.language ?? '',
        whenClosed: null, headStartSeconds: step.headStartSeconds ?? 0,
    };
}

/** The working copy of an API document. */
export function fromDocument(document) {
    const steps = document.steps.map(newStep);
    const find = (id) => steps.find((step) => step.id === id) ?? null;
    for (const [at, { buttons = [], next, whenClosed }] of document.steps.entries()) {
        Object.assign(steps[at], { next: find(next), whenClosed: find(whenClosed) });
        for (const [index, { step }] of buttons.entries()) {
            steps[at].buttons[index].step = find(step);
        }
    }
    return {
        steps, start: find(document.start), timeoutSeconds: document.timeoutSeconds,
        back: versions(document.back),
        commands: document.commands.map(({ command, description, step }) =>
            ({ command, description: versions(description), step: find(step) })),
        links: document.links.map(({ linkId, step }) => ({ linkId, step: find(step) })),
    };
}

/** The texts of a step that customers can see. */
export function textsOf(step) {
    if (step.type === 'buttons') return [step.text, ...step.buttons.map(({ label }) => label)];
    if (step.type !== 'question') return [step.text];
    return [step.text, step.retry, ...(hasContactButton(step) ? [step.contactLabel] : []),
        ...(step.allowSkip ? [step.skipLabel] : [])];
}

export const allTexts = (menu) => [
    menu.back, ...menu.commands.map(({ description }) => description),
    ...menu.steps.flatMap(textsOf)];

/** The languages in which one of the texts has a version. */
export const languagesOf = (texts) => [...new Set(texts.flatMap((text) =>
    Object.keys(text).filter((key) => key !== DEFAULT && text[key].trim())))];

/** Whether a customer with this language would get the default version of one of the texts. */
export const isUntranslated = (texts, language) => language !== DEFAULT && texts.some((text) =>
    text[DEFAULT]?.trim() && !textIn({ ...text, [DEFAULT]: '' }, language));

/** Removes a step and disconnects what led to it. Returns the function that undoes this. */
export function removeStep(menu, step) {
    const at = menu.steps.indexOf(step);
    const holders = [menu, ...menu.commands, ...menu.links,
        ...menu.steps.flatMap((each) => [each, ...each.buttons])];
    const slots = holders.flatMap((holder) => ['start', 'step', 'next', 'whenClosed']
        .filter((name) => holder[name] === step).map((name) => [holder, name]));
    menu.steps.splice(at, 1);
    for (const [holder, name] of slots) holder[name] = null;
    return () => {
        while (menu.steps.some(({ id }) => id === step.id)) step.id += '2';
        menu.steps.splice(at, 0, step);
        for (const [holder, name] of slots) holder[name] ??= step;
        // Steps that were removed in the meantime stay removed.
        for (const holder of [step, ...step.buttons]) {
            for (const name of ['step', 'next', 'whenClosed']) {
                if (holder[name] && !menu.steps.includes(holder[name])) holder[name] = null;
            }
        }
    };
}

/** The ways on from a step, as { kind, field, step, source }. `field` is the API's path. */
function exits(step) {
    if (step.type === 'buttons') {
        return step.buttons.map((source, at) => (source.url === null
            ? { kind: 'button', field: `buttons[${at}].step`, step: source.step, source }
            : { kind: 'url', field: `buttons[${at}].url`, step: null, source }));
    }
    if (step.type === 'question') return [{ kind: 'next', field: 'next', step: step.next }];
    return step.type === 'handover' && step.whenClosed
        ? [{ kind: 'whenClosed', field: 'whenClosed', step: step.whenClosed }] : [];
}

/** The ways into the menu, in the form of `exits`. */
function starts(menu) {
    const each = (kind, name) => menu[name].map((source, at) =>
        ({ kind, field: `${name}[${at}].step`, step: source.step, source }));
    return [...(menu.start ? [{ kind: 'start', field: 'start', step: menu.start }] : []),
        ...each('command', 'commands'), ...each('link', 'links'),
        ...menu.steps.filter(({ keywords }) => keywords.length)
            .map((step) => ({ kind: 'keyword', field: 'keywords', step }))];
}

/**
 * The menu as a tree: its nodes in reading order. A node is an exit or a start with `parent`,
 * `children`, `siblings` and `level`. Each step has one node that `isHome`, on its shortest path
 * from the first start that reaches it. The other nodes of a step only refer to it.
 */
export function treeOf(menu) {
    const placed = new Set();
    const roots = [];

    function place(way, parent) {
        const isHome = Boolean(way.step) && !placed.has(way.step);
        const siblings = parent?.children ?? roots;
        const level = (parent?.level ?? 0) + 1;
        const node = { ...way, parent, siblings, level, isHome, children: [] };
        placed.add(way.step);
        siblings.push(node);
        return node;
    }

    function grow(way) {
        const queue = [place(way, null)];
        for (const node of queue) {
            if (node.isHome) queue.push(...exits(node.step).map((exit) => place(exit, node)));
        }
    }

    starts(menu).forEach(grow);
    const targets = new Set(menu.steps.flatMap(exits).map(({ step }) => step));
    for (const step of [...menu.steps.filter((each) => !targets.has(each)), ...menu.steps]) {
        if (!placed.has(step)) grow({ kind: 'unreachable', step });
    }
    const flatten = (node) => [node, ...node.children.flatMap(flatten)];
    return roots.flatMap(flatten);
}

/** The nodes from a root down to a node. */
export const pathTo = (node) => (node ? [...pathTo(node.parent), node] : []);
