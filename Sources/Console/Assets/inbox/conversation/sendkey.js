// The key that sends a reply or saves an edit.

import { choice } from '../../lib/theme.js';

/** Whether Enter alone sends. A touch keyboard has no Shift+Enter, so its Return is a new line. */
export const doesEnterSend = () => choice('enterSends') === 'yes'
    && !matchMedia('(pointer: coarse)').matches;

export const isSendKey = (event) => event.key === 'Enter' && !event.shiftKey
    && (doesEnterSend() || event.ctrlKey || event.metaKey);

/** A keydown handler. It ignores a held key, which would also confirm a moderation warning. */
export const submitOnSendKey = (submit) => (event) => {
    if (!isSendKey(event)) return;
    event.preventDefault();
    if (!event.repeat) submit();
};
