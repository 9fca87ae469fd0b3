// Sends a session's reply draft with its files, and puts back whatever was not sent.

import { Problem } from '../../lib/api.js';
import { t } from '../../lib/i18n.js';
import { inform, warn } from '../../lib/notice.js';
import { ENTITY_LIMIT } from '../../lib/richtext/entities.js';
import { linkError } from '../../lib/richtext/formatdialogs.js';
import { alertsAbout } from '../../state/alerts.js';
import { isWritable, session, state, talk, workOn } from '../../state/store.js';
import { afterReplies } from '../../state/unsent.js';
import {
    beginUpload, clearReply, endUpload, removeReply, restoreReply,
} from '../../state/composer/changes.js';
import { CAPTION } from '../conversation/attach.js';
import { obstacleOf } from '../conversation/obstacles.js';
import { sendAll } from '../conversation/sendfiles.js';
import { answer, prepareQuestion } from '../conversation/sending.js';

/**
 * @typedef {import('./access.js').WorkHolder} Holder
 * @typedef {import('../../state/composer/changes.js').ReplyDraft} Draft
 * @typedef {Draft['reply'] & Pick<API.Reply, 'original'>} Message The draft, or its translation.
 */

/** A translated caption and its original travel in the upload's URL, which has a limit. */
const CAPTION_QUERY = 10_000;

/**
 * Whether there is something to send, and it can be sent now. Otherwise tells the agent why not.
 * @type {(work: Holder, reply: Draft['reply'], isLoaded: boolean) => boolean}
 */
export function checkDraft({ id, state: { files, caption } }, reply, isLoaded) {
    if (!reply.text && (!files.length || caption)) return false;
    const [obstacle, count] = [obstacleOf(session(id)), reply.entities.length];
    const detail = (!isLoaded && t('composer.loading')) || (obstacle?.blocks && obstacle.text)
        || (files.length && caption && t('composer.afterUpload'))
        || (files.length && !isWritable() && t('composer.filesOffline'));
    if (detail) inform(t('composer.notSent'), { detail });
    else if (count > ENTITY_LIMIT) {
        warn(t('composer.formatting.title'),
            t('composer.formatting.text', { limit: ENTITY_LIMIT, count }));
    } else if (linkError(reply)) warn(t('composer.notSent'), linkError(reply));
    else return true;
    return false;
}

/**
 * The text is the files' caption, or follows them if it is too long. Resolves to false if a file
 * was not sent.
 * @type {(work: Holder, message: Message, draft: Draft, onSent: () => void, signal?: AbortSignal)
 *     => Promise<boolean>}
 */
export async function sendDraft(work, message, draft, onSent, signal) {
    if (!work.state.files.length) {
        work.apply(clearReply);
        sendText(work, message, draft);
        onSent();
        return true;
    }
    const [alert, isSureOf] = [alertsAbout(work.id), prepareQuestion(work.id)];
    const isCaption = fitsCaption(message);
    const caption = { ...isCaption && message, replyTo: draft.quote?.ordinal, signal };
    work.apply(beginUpload, draft.reply);
    let sent = await Promise.all([afterReplies(work.id), talk(work.id).reopening])
        .then(() => sendAll(work, caption), (problem) => ({ problem, isCaptionSent: false }));
    if (await isSureOf(sent.problem)) sent = await sendAll(work, caption, true);
    const { problem, isCaptionSent } = sent;
    work.apply(endUpload);
    // If the sign-in has ended meanwhile, the stored draft already has the text.
    if (workOn(work.id) !== work || work.state.isErased) return !problem;
    onSent();
    const rest = isCaptionSent ? { ...draft, quote: null } : draft;
    if (problem) {
        if (!isCaption || !isCaptionSent) work.apply(restoreReply, rest);
        if (problem.code !== 'cancelled') alert(problem, t('composer.fileNotSent'));
    } else if (isCaption) showAsOwn(work);
    else sendText(work, message, { ...draft, quote: null });
    return !problem;
}

/** @type {(work: Holder, message: Message, draft: Draft) => Promise<void>} */
async function sendText(work, { text, entities, original }, draft) {
    const alert = alertsAbout(work.id);
    const { key, problem } = await answer(work, {
        text, entities: entities.length ? entities : undefined, original,
        replyTo: draft.quote?.ordinal,
    });
    const isOpen = work.id === state.route.id;
    // While the agent types on, the reply stays a rejected bubble and leaves the draft alone.
    if (problem?.code === 'confirm_text' && (problem.wasAsked || !isOpen)) {
        work.apply(removeReply, key);
        work.apply(restoreReply, draft);
        if (!isOpen && !work.state.isErased) alert(problem, t('composer.notSent'));
    } else if (!problem) showAsOwn(work);
    else if (!problem.isUncertain) alert(problem, t('composer.notSent'));
    // In the open conversation, the reply's bubble says this.
    else if (!isOpen) alert(new Problem(0, { code: 'mayArrive' }));
}

/**
 * A reply claims a waiting session, which then belongs in Mine.
 * @param {Holder} work
 */
function showAsOwn({ id, state: { stepsIn } }) {
    if (stepsIn || id !== state.route.id || !['waiting', 'bot'].includes(state.route.area)) return;
    history.replaceState(null, '', `#/mine/${id}`);
    dispatchEvent(new HashChangeEvent('hashchange'));
}

/** @param {Message} message */
function fitsCaption({ text, entities, original }) {
    const query = original && new URLSearchParams(
        { text, entities: JSON.stringify(entities), original: JSON.stringify(original) });
    return Array.from(text).length <= CAPTION && String(query).length <= CAPTION_QUERY;
}
