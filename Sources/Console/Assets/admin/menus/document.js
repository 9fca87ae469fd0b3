// Turns the editor's working copy into the API's document.

import { formattingOf } from '../formatted.js';
import { hasContactButton, hasEffects, plain } from './model.js';

function buttonDocument(button) {
    const { label, url, step, sets } = button;
    if (url !== null) return { label: plain(label), url };
    const filled = Object.fromEntries(Object.entries(sets).filter(([, value]) => value));
    return { label: plain(label), step: step?.id, sets: hasEffects(button) ? filled : undefined };
}

const OWN_FIELDS = {
    buttons: ({ buttons }) => ({ buttons: buttons.map(buttonDocument) }),
    question: (step) => ({
        answer: step.answer, field: step.field, next: step.next?.id, retry: plain(step.retry),
        retryFormatting: formattingOf(step.retry, step.retryFormatting),
        contactLabel: hasContactButton(step) ? plain(step.contactLabel) : undefined,
        allowBack: step.allowBack, allowSkip: step.allowSkip,
        skipLabel: step.allowSkip ? plain(step.skipLabel) : undefined,
    }),
    handover: ({ poolId, tags, language, whenClosed, headStartSeconds }) => ({
        poolId: poolId || null, tags, language, whenClosed: whenClosed?.id,
        headStartSeconds: headStartSeconds || undefined,
    }),
    end: () => ({}),
};

export const stepDocument = (step) => ({
    id: step.id, type: step.type, name: step.name.trim() || null, keywords: step.keywords,
    text: plain(step.text), formatting: formattingOf(step.text, step.formatting),
    picture: step.picture,
    ...OWN_FIELDS[step.type](step),
});

/** The API document of a working copy. */
export function toDocument(menu) {
    return {
        start: menu.start?.id ?? null, timeoutSeconds: menu.timeoutSeconds, back: plain(menu.back),
        commands: menu.commands.map(({ command, description, step }) =>
            ({ command, description: plain(description), step: step?.id })),
        links: menu.links.map(({ linkId, step }) => ({ linkId, step: step?.id })),
        steps: menu.steps.map(stepDocument),
    };
}
