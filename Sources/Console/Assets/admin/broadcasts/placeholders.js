// The placeholders that a broadcast's message can have, and those that nothing would fill.

import { loadTexts, t } from '../../lib/i18n.js';
import { fallbackExample, namesIn } from '../placeholders.js';

await loadTexts('broadcast');

const NAME = /^[\p{L}\p{N}_.]+$/u;
/** What was meant as a placeholder, even if it has spaces or a Chinese keyboard's wide signs. */
const ATTEMPT = /[{｛]\s*(?:customer|project|minutes)[^{}｛｝\n]*[}｝]/gi;

const offered = (fields) =>
    ['{customer}', '{project}', ...fields.map(({ key }) => `{customer.${key}}`)];

/** `fields` are those of the project's customer schema. */
export const placeholderHint = ({ fields }) =>
    t('broadcast.placeholders.hint', { names: offered(fields).join(' '), ...fallbackExample() });

/** Names the unknown placeholders in all language versions. Empty if there are none. */
export function placeholderWarning({ draft, fields }) {
    const known = [...offered(fields), '{minutes}'];
    const text = Object.values(draft.text).join('\n');
    const isName = (name) => NAME.test(name);
    const used = new Set([
        ...namesIn(text).filter(isName).map((name) => `{${name}}`),
        ...(text.match(ATTEMPT) ?? []).filter((typed) => !namesIn(typed).some(isName))]);
    const names = [...used].filter((name) => !known.includes(name)).join(' ');
    return names && t('broadcast.placeholders.unknown', { names });
}
