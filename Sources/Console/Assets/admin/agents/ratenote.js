// Explains the accounts' limit of new sessions per minute wherever a team is set up.

import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { updateChildren } from '../refresh.js';

await loadTexts('agents');

/** The limit of a new account. */
const DEFAULT_PER_MINUTE = 6;

/** @param {number[]} limits */
function summary(limits) {
    if (!limits.length) return t('agents.rateNote.default', { count: DEFAULT_PER_MINUTE });
    const count = Math.min(...limits.filter(Boolean));
    if (count === Infinity) return null;
    const isUniform = limits.every((each) => each === count);
    return t(isUniform ? 'agents.rateNote.all' : 'agents.rateNote.some', { count });
}

/** Describes a new account until `show` gets a team, and is hidden if no member has a limit. */
export function rateNote() {
    const node = h('p.ratenote');

    /** @param {{newPerMinute?: number}[]} accounts */
    function show(accounts) {
        const text = summary(accounts.flatMap(({ newPerMinute }) => newPerMinute ?? []));
        node.hidden = !text;
        updateChildren(node, h('strong', text), ' ', t('agents.rateNote.advice'));
    }

    show([]);
    return { node, show };
}
