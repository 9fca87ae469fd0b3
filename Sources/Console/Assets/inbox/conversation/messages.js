// What an agent does with a message of theirs: changes it, deletes it, takes it back. The way to
// Telegram is that of every message; the old words stay in the conversation for the desk.

import { ask } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { paragraph } from '../../lib/richtext/format.js';
import { alertNotLoaded } from '../../lib/notice.js';
import { canDelete, canSend, isBeforeUpgrade } from './obstacles.js';
import { revise } from './sending.js';
import { replyButton } from './quotes.js';
import { saveReplyButton } from './savereply.js';
import { isWritable, session as sessionOf, state, translates } from '../../state/store.js';
import { loadTranslation, translation } from '../translation/feature.js';
import { alertsAbout } from '../../state/alerts.js';
import { openWhenLoaded } from '../../state/focus.js';

/** What became of messages: by their ordinal, { shown, isDeleted, items }. */
export function revisionsOf(items) {
    const found = new Map();
    for (const item of items) {
        if (item.kind !== 'revised' && item.kind !== 'deleted') continue;
        const known = found.get(item.of) ?? { shown: null, isDeleted: false, isUnderWay: false };
        if (item.delivery === 'sent') {
            if (item.kind === 'deleted') known.isDeleted = true;
            else known.shown = item;
        }
        if (item.delivery === 'queued' || item.delivery === 'sending') known.isUnderWay = true;
        found.set(item.of, known);
    }
    return found;
}

/** The words of a message as its reader has them, and what they were. */
export function wordsNow(item, revision) {
    if (revision?.isDeleted) {
        return [h('p.kind', t('message.deleted')),
            item.text && before(item, t('message.original'))];
    }
    const shown = revision?.shown ?? item;
    if (!shown.text) return [];
    const words = inAgentLanguage(shown, paragraph(shown.summary ? 'p.text.summary' : 'p.text',
        shown, shown.summary && h('span.unseen', t('message.summary'), ' ')));
    return revision?.shown && item.text
        ? [words, before(item, t('message.beforeEdit'))] : [words];
}

/** The element `words` with an item's text, behind the version that the agent reads, if any. */
export function inAgentLanguage(item, words) {
    const sent = item.original && translation ? translation.ownWords(item, words) : words;
    const shown = item.translated ? translation.translatedWords(item.translated, sent) : sent;
    // A bubble has this button among its tools.
    const isInLine = item.translatable && (item.kind === 'edited' || item.kind === 'rating');
    return isInLine ? [shown, translation.translateButton(item.translatable)] : shown;
}

function before(item, title) {
    return h('details.before', h('summary', title), inAgentLanguage(item, paragraph('p', item)));
}

/**
 * The buttons of a message, or null if it has none. `album` are its items. A message of an earlier
 * session can only be translated or saved.
 */
export function messageTools(item, session, revision, album, isEarlier) {
    if (revision?.isDeleted) return null;
    const translatable = (revision?.shown ? [revision.shown] : album)
        .find((each) => each.translatable)?.translatable;
    const tools = [
        !isEarlier && replyButton(item, session),
        translatable && translation.translateButton(translatable),
        !isEarlier && ownTools(item, session, revision, album),
        !item.hiddenBy && saveReplyButton(item, revision?.shown ?? item, session),
    ].filter(Boolean);
    return tools.length ? h('p.tools', tools.map((each, at) => [at > 0 && ' ', each])) : null;
}

function ownTools(item, session, revision, album) {
    const isMine = item.from === 'agent' && item.agent?.id === state.me.agent.id;
    if (!isMine || !item.outbox || revision?.isUnderWay || item.hiddenBy) return null;
    if (isBeforeUpgrade(item, sessionOf(session))) return null;
    const isSent = item.delivery === 'sent';
    const isWaiting = item.delivery === 'queued';
    if (!isSent && !isWaiting && item.delivery !== 'failed') return null;
    const now = revision?.shown ?? item;
    return [
        (isSent || isWaiting) && canSend(sessionOf(session)) && h('button.quiet', {
            type: 'button', disabled: !isWritable(),
            onclick: () => changeDialog(item, now, session),
        }, t('common.edit')), ' ',
        (!isSent || canDelete(sessionOf(session))) && h('button.quiet', {
            type: 'button', disabled: !isWritable(),
            onclick: () => deleteMessage(album, session, isSent),
        }, isSent ? t('common.delete') : t('message.withdraw')),
    ];
}

const address = (item, session) => `/sessions/${session}/messages/${item.ordinal}`;

export function changeDialog(item, now, session) {
    const parts = [import('./editdialog.js'), translates(session) && loadTranslation()];
    openWhenLoaded(Promise.all(parts), ([{ editMessage }]) => {
        if (translates(session) && !translation) alertNotLoaded();
        else editMessage(session, address(item, session), now);
    }).catch(alertNotLoaded);
}

async function deleteMessage(album, session, isSent) {
    const alert = alertsAbout(session);
    const isSure = await (isSent
        ? ask(t('message.delete.title'), t('message.delete.text'), t('common.delete'))
        : ask(t('message.withdraw.title'), t('message.withdraw.text'), t('message.withdraw')));
    if (!isSure) return;
    try {
        for (const item of album) await revise(session, address(item, session));
    } catch (problem) {
        alert(problem, isSent ? t('message.notDeleted') : t('message.notWithdrawn'));
    }
}
