// Texts for the API's codes: reasons, causes, modes, presence and kinds of messages.

import { clock, full, isToday } from './format.js';
import { has, t, textOr } from './i18n.js';

/** The time of a moment, with its date unless that is today. */
export const moment = (at) => (isToday(at) ? clock(at) : full(at));

/** The name of the moderation rule that matched a text. */
export function ruleName(rule = '') {
    const [, network] = /^wallet:(TRON|Ethereum|Bitcoin|TON)$/.exec(rule) ?? [];
    return network ? t('rule.wallet', { network }) : rule;
}

/** The name of a routing mode. */
export const modeName = (mode) => textOr(`why.mode.${mode}`, mode);

/** What triggered a decision. */
export const causeText = ({ cause }) => textOr(`why.cause.${cause}`, cause);

/** The colleagues that a refused transfer to any agent names. The others are counted. */
const NAMED_CANDIDATES = 5;

/** The router's reasons for the error `no_candidate`, one line each. */
export function noCandidateTexts({ body }) {
    const { pool, candidates = [] } = body ?? {};
    const others = candidates.length - NAMED_CANDIDATES;
    return [
        pool && t('why.pool', { pool: pool.name }),
        ...candidates.slice(0, NAMED_CANDIDATES).map(({ agent, reasons }) => (
            t('why.candidate', { name: agent.name, reasons: reasonTexts(reasons).join(' · ') }))),
        others > 0 && t('why.moreAgents', { count: others }),
    ].filter(Boolean);
}

/** Why an agent is not eligible, one text per reason. A reason may be a bare code. */
export function reasonTexts(reasons) {
    return reasons.map((reason) => {
        const { code, text, count, limit, since, until } = typeof reason === 'string'
            ? { code: reason } : reason;
        const general = textOr(`why.reason.${code}`, text || code);
        const at = since ?? until;
        const isComplete = code === 'rateLimited' ? limit && at : limit ?? at;
        return isComplete
            ? textOr(`why.reasonDetail.${code}`, general, { count, limit, time: at && moment(at) })
            : general;
    });
}

const PRESENCES = { receiving: 'online', hidden: 'hidden', away: 'away', idle: 'idle' };
const statusOf = (presence) => PRESENCES[presence] ?? 'offline';

/** Whether an agent gets sessions only on their phone. */
export const isOnPhone = (agent) => Boolean(agent.phoneUntil) && agent.presence !== 'receiving';

/** Whether a manager can assign a session to a member despite the member's `reasons`. */
export const isAssignable = ({ reasons }) => !reasons.some(
    ({ code }) => ['deactivated', 'cannotReply', 'overSeat'].includes(code));

/** An agent's status, such as "Online" for receiving. */
export function presenceName(agent) {
    return isOnPhone(agent) ? t('status.onPhone') : t(`status.${statusOf(agent.presence)}`);
}

/** The text of a message, or its kind. */
export function said(message) {
    if (message.text) return message.text;
    const kind = message.kind ?? message.messageKind ?? 'message';
    if (kind === 'text') return t('words.emptyMessage');
    return textOr(`words.kind.${kind}`, t('words.unsupported', { kind }));
}

/** "Video note" for video_note. */
export function kindName(kind) {
    const words = kind.replace(/_/g, ' ');
    return textOr(`words.kind.${kind}`,
        textOr(`words.summaryKind.${kind}`, words.charAt(0).toUpperCase() + words.slice(1)));
}

/**
 * Why Telegram delivers nothing to a customer. `fact` is for the panel and `event` for the
 * timeline; `closed` replaces the composer, and `warns` appears below it.
 */
export function reachOf(code) {
    if (!code) return null;
    const kind = has(`words.reach.${code}.fact`) ? code : 'notAllowed';
    const isFinal = kind === 'blockedBot' || kind === 'deactivated';
    return {
        fact: t(`words.reach.${kind}.fact`),
        event: t(`words.reach.${kind}.event`),
        [isFinal ? 'closed' : 'warns']: t(`words.reach.${kind}.advice`),
    };
}

export const CHAT_KINDS = ['private', 'business', 'group'];

/** "Business account" for the API's kind of chat `business`. */
export const chatKindName = (kind) => textOr(`words.chatKind.${kind}`, kind);

export const chatKindIcon = (kind) => (kind === 'group' ? 'people' : 'person');

/** Where a customer of a Business account or a group writes. `chat` is absent for other ones. */
export const chatPlace = (kind, chat) => (kind === 'business' && chat?.title
    ? t('words.viaAccount', { name: chat.title }) : chatKindName(kind));

/** Why a Business chat or a group takes no reply, as { text, advice }. */
export const obstacleWords = ({ code, text, advice }) => ({
    text: textOr(`words.obstacle.${code}.text`, text),
    advice: textOr(`words.obstacle.${code}.advice`, advice),
});

/** What happened to a failed message and what to do, or null if only the error itself says it. */
export function failureWords(code, cause) {
    const { text, advice } = obstacleWords({ code });
    return textOr(`delivery.advice.${cause}`, text ? `${text} ${advice}` : null);
}

/** A placeholder in a step's message, or the start of one where the server cut the message. */
const PLACEHOLDER = /\{(?:customer(?:\.[^{}|]+)?|project|minutes)(?:\|[^{}]*)?\}|\{[^{}]*…$/g;

/**
 * What to call a menu's step. The server has only the ID for a handover without a name or message,
 * and in the history of earlier releases. An ID that the editor made up means nothing to a reader.
 * A step without a name is called by its message, whose placeholders have no values here.
 */
export function menuStepName({ name, step, type = 'handover' }) {
    if (!/^s(tep)?\d+$/.test(name ?? step)) return (name ?? step).replace(PLACEHOLDER, '…');
    return type === 'handover' ? t('event.menuHandover') : t('event.menuUnnamed');
}
