// The placeholders that a broadcast's message can have, and those that nothing would fill.

import { loadTexts, t } from '../../lib/i18n.js';
import { fallbackExample, offered, unknownWarning } from '../placeholders.js';

await loadTexts('broadcast');

/** `fields` are those of the project's customer schema. */
export const placeholderHint = ({ fields }) =>
    t('broadcast.placeholders.hint', { names: offered(fields).join(' '), ...fallbackExample() });

/** Names the unknown placeholders in all language versions. Empty if there are none. */
export const placeholderWarning = ({ draft, fields }) =>
    unknownWarning(Object.values(draft.text).join('\n'), fields);
