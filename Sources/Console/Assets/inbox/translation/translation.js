// The parts of translation that a conversation uses. feature.js loads them together.

import { loadStyles } from '../../lib/dom.js';

export { translateButton } from './again.js';
export { editTranslation } from './edit.js';
export { requestVisible, withTranslations } from './incoming.js';
export { openReplyTranslation } from './outgoing.js';
export { translateSuggestion } from './suggested.js';
export { alteredWarning, ownWords, translatedWords } from './words.js';

await loadStyles('/assets/inbox/translation/translation.css');
