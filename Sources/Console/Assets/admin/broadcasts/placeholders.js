// The placeholders that a broadcast's message can have, and those that nothing would fill.

import { loadTexts, t } from '../../lib/i18n.js';

await loadTexts('broadcast');

const PLACEHOLDER = /\{[\p{L}\p{N}_.]+\}/gu;

const offered = (fields) =>
    ['{customer}', '{project}', ...fields.map(({ key }) => `{customer.${key}}`)];

/** `fields` are those of the project's customer schema. */
export const placeholderHint = ({ fields }) =>
    t('broadcast.placeholders.hint', { names: offered(fields).join(' ') });

/** Names the unknown placeholders in all language versions. Empty if there are none. */
export function placeholderWarning({ draft, fields }) {
    const known = [...offered(fields), '{minutes}'];
    const used = new Set(Object.values(draft.text).join('\n').match(PLACEHOLDER));
    const names = [...used].filter((name) => !known.includes(name)).join(' ');
    return names && t('broadcast.placeholders.unknown', { names });
}
