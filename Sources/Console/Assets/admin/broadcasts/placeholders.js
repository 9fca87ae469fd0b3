// The placeholders that a broadcast's message can have, and those that nothing would fill.

import { loadTexts, t } from '../../lib/i18n.js';
import { fallbackExample, namesIn } from '../placeholders.js';

await loadTexts('broadcast');

const NAME = /^[\p{L}\p{N}_.]+$/u;

const offered = (fields) =>
    ['{customer}', '{project}', ...fields.map(({ key }) => `{customer.${key}}`)];

/** `fields` are those of the project's customer schema. */
export const placeholderHint = ({ fields }) =>
    t('broadcast.placeholders.hint', { names: offered(fields).join(' '), ...fallbackExample() });

/** Names the unknown placeholders in all language versions. Empty if there are none. */
export function placeholderWarning({ draft, fields }) {
    const known = [...offered(fields), '{minutes}'];
    const used = new Set(namesIn(Object.values(draft.text).join('\n'))
        .filter((name) => NAME.test(name)).map((name) => `{${name}}`));
    const names = [...used].filter((name) => !known.includes(name)).join(' ');
    return names && t('broadcast.placeholders.unknown', { names });
}
