// The editor's working copy of a broadcast, in which every text is an object of language versions.

import { loadTexts, t } from '../../lib/i18n.js';
import { formattingError, formattingOf } from '../formatted.js';
import { DEFAULT, plain, versions } from '../menus/model.js';
import { urlError } from '../projects/controls.js';
import { textError } from '../projects/validation.js';

await loadTexts('broadcast');

export const LIMITS = { name: 100, text: 4096, caption: 1024, label: 64, buttons: 8 };

/** A button has a `url`, a `step`, or neither if a press counts as the customer's answer. */
export const newButton = ({ label, url = null, step = null } = {}) =>
    ({ label: versions(label), url, step });

/** The working copy of the API's broadcast, or of `{}`. */
export function fromDocument(document) {
    const { name = '', audience = '', file, fileId, fileAs, buttons = [], startAt } = document;
    return {
        name, audience, segmentId: audience === 'segment' ? document.segmentId : '',
        filter: document.filter ?? {}, text: versions(document.text),
        formatting: { ...document.formatting },
        file: file ? { ...file, id: fileId } : null, fileAs: fileAs ?? 'picture',
        buttons: buttons.map(newButton), unsubscribeLabel: versions(document.unsubscribeLabel),
        isLater: Boolean(startAt), startAt: startAt ? new Date(startAt).toISOString() : null,
    };
}

/** The body of a request that saves a working copy. */
export function toDocument(draft) {
    return {
        name: draft.name.trim(), audience: draft.audience, segmentId: draft.segmentId || undefined,
        filter: draft.audience === 'filter' ? draft.filter : undefined,
        text: plain(draft.text),
        formatting: formattingOf(draft.text, draft.formatting),
        fileId: draft.file?.id ?? null, fileAs: draft.file ? draft.fileAs : 'picture',
        buttons: draft.buttons.map(({ label, url, step }) =>
            ({ label: plain(label), url: url ?? undefined, step: step ?? undefined })),
        unsubscribeLabel: plain(draft.unsubscribeLabel),
        startAt: draft.isLater ? draft.startAt : null,
    };
}

export const textsOf = (draft) =>
    [draft.text, draft.unsubscribeLabel, ...draft.buttons.map(({ label }) => label)];

/** The errors in the versions of a text. Translations need a default text to fall back on. */
function textFaults(path, text, limit, isRequired) {
    const needsDefault = isRequired || Object.values(text).some((words) => words.trim());
    return Object.entries({ [DEFAULT]: '', ...text }).map(([language, words]) => {
        const size = [...words].length;
        return {
            path, language,
            text: size > limit ? t('broadcast.error.tooLong', { size, limit })
                : language === DEFAULT && textError(words, Infinity, needsDefault),
        };
    });
}

const needsWebURL = (url) => url !== null && !/^tg:/i.test(url);

/** The first value that the server would refuse, as { path, language, text }. */
export function firstFault(draft, isStarting, audienceFault) {
    const { name, text, file, buttons, unsubscribeLabel, isLater, startAt } = draft;
    const isPast = isStarting && isLater && Date.parse(startAt) <= Date.now();
    return [
        { path: 'name', text: textError(name.trim(), LIMITS.name) },
        { path: 'audience', text: audienceFault },
        ...textFaults('text', text, file ? LIMITS.caption : LIMITS.text, !file),
        ...Object.entries(formattingOf(text, draft.formatting)).map(([language, version]) =>
            ({ path: 'text', language, text: formattingError(version) })),
        ...buttons.flatMap(({ label, url }, at) => [
            ...textFaults(`buttons[${at}].label`, label, LIMITS.label, true),
            { path: `buttons[${at}].url`, text: needsWebURL(url) && urlError(url) }]),
        ...textFaults('unsubscribeLabel', unsubscribeLabel, LIMITS.label, false),
        { path: 'startAt', text: isLater && !startAt && t('projects.error.moment') },
        { path: 'startAt', text: isPast && t('broadcast.error.startAt') },
    ].find((fault) => fault.text);
}
