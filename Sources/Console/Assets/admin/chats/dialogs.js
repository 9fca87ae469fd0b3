// The dialogs that approve a Business account or a group, and that change its options.

import { call, post } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { choice, toggle } from '../projects/controls.js';
import { settingsDialog } from '../projects/form.js';
import { options } from '../projects/projectform.js';
import { checked } from '../projects/validation.js';

await loadTexts('chats');

/** An erased owner's account has no title. */
export const chatName = ({ title, id }) => title || t('chats.unnamed', { id });

/** What tells a person or group from another with the same name. */
export const identity = ({ username, telegramId }) => [
    username && `@${username}`, t('chats.telegramID', { id: telegramId }),
].filter(Boolean).join(' · ');

/** With `mustChoose`, no answer is preselected. */
function answerer(chat, mustChoose) {
    const control = choice([
        ...mustChoose ? [['', t('chats.choose')]] : [],
        ...options('answeredBy', ['agents', 'both']),
    ], mustChoose ? '' : chat.answeredBy);
    checked(control.input, (value) => !value && t('chats.mustChoose'));
    return control;
}

function optionRows(fields, project, chat, mustChoose) {
    const isGroup = chat.kind === 'group';
    return [
        project.botProgram.enabled && [h('p.confirm', t('chats.program')),
            fields.row('answeredBy', answerer(chat, mustChoose))],
        fields.row('automaticMessages', toggle(chat.automaticMessages)),
        isGroup && fields.row('signsReplies', toggle(chat.signsReplies)),
        isGroup && fields.row('anonymousAdministrators', choice(
            options('anonymousAdministrators', ['client', 'staff']), chat.anonymousAdministrators)),
    ];
}

export function approveDialog(project, chat, refresh) {
    const name = chatName(chat);
    settingsDialog(t('chats.approve.title', { name }), (fields) => [
        h('p', t(`chats.approve.${chat.kind}`, { identity: identity(chat) })),
        optionRows(fields, project, chat, true),
    ], {
        verb: t('chats.approve'),
        submit: async (fields) => {
            await post(`/projects/${project.id}/chats/${chat.id}/approve`, fields.changes());
            tell(t('chats.approvedChat', { name }));
            refresh();
        },
    });
}

export function optionsDialog(project, chat, refresh) {
    const title = t('chats.options.title', { name: chatName(chat) });
    settingsDialog(title, (fields) => optionRows(fields, project, chat, false), {
        verb: t('common.save'),
        submit: async (fields) => {
            await call('PATCH', `/projects/${project.id}/chats/${chat.id}`, fields.changes());
            refresh();
        },
    });
}
