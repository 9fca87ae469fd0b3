// The dialogs that approve a Business account or a group, and that change its options.

import { call, get, post, put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf, tell } from '../../lib/notice.js';
import { choice, toggle } from '../projects/controls.js';
import { settingsDialog } from '../projects/form.js';
import { options } from '../projects/projectform.js';
import { checked } from '../projects/validation.js';

await Promise.all([loadTexts('chats'), loadTexts('projects')]);

/** An erased owner's account has no title. */
export const chatName = ({ title, id }) => title || t('chats.unnamed', { id });

/** What tells a person or group from another with the same name. */
export const identity = ({ username, telegramId }) => [
    username && `@${username}`, t('chats.telegramID', { id: telegramId }),
].filter(Boolean).join(' · ');

/** Who added the bot to a group, if Telegram has said so. */
export const inviter = ({ addedBy }) => addedBy
    && t('chats.addedBy', { name: addedBy.name, identity: identity(addedBy) });

/** With `mustChoose`, no answer is preselected. */
function answerer(chat, mustChoose) {
    const control = choice([
        ...mustChoose ? [['', t('chats.choose')]] : [],
        ...options('answeredBy', ['agents', 'both']),
    ], mustChoose ? '' : chat.answeredBy);
    checked(control.input, (value) => !value && t('chats.mustChoose'));
    return control;
}

/** Checkboxes for the project's customer tags, or null if it has none. */
async function tagChoice(project, path) {
    const [schema, stored] = await Promise.all(
        [get(`/projects/${project.id}/customer-schema`), get(`${path}/tags`)]);
    const boxes = schema.data.tags.map(({ name }) =>
        h('input', { type: 'checkbox', value: name, checked: stored.data.tags.includes(name) }));
    return boxes.length > 0 ? {
        node: h('fieldset', h('legend', t('chats.tags')), h('p.hint', t('chats.tagsHint')),
            h('div.ps-boxes.chats-tags', boxes.map((box) => h('label.check', box, box.value)))),
        value: () => boxes.filter((box) => box.checked).map((box) => box.value),
    } : null;
}

/** Shows a chat's options. `save(path, changes)` stores all of them except the tags. */
async function chatDialog(project, chat, { title, intro = [], verb, mustChoose = false, save }) {
    const path = `/projects/${project.id}/chats/${chat.id}`;
    const tagBoxes = await tagChoice(project, path);
    if (document.querySelector('dialog[open]')) return;
    const isGroup = chat.kind === 'group';
    settingsDialog(title, (fields) => [
        intro.filter(Boolean).map((text) => h('p', text)),
        project.botProgram.enabled && [h('p.confirm', t('chats.program')),
            fields.row('answeredBy', answerer(chat, mustChoose))],
        fields.row('automaticMessages', toggle(chat.automaticMessages)),
        isGroup && fields.row('signsReplies', toggle(chat.signsReplies)),
        isGroup && fields.row('mentionsOnly', toggle(chat.mentionsOnly)),
        isGroup && fields.row('anonymousAdministrators', choice(
            options('anonymousAdministrators', ['client', 'staff']), chat.anonymousAdministrators)),
        tagBoxes && fields.track('tags', tagBoxes),
    ], {
        verb,
        late: (problem) => alertOf(problem, null, chatName(chat)),
        submit: async (fields) => {
            const { tags, ...changes } = fields.changes();
            // The tags go first, so that they route the first message after an approval.
            if (tags) await put(`${path}/tags`, { tags });
            await save(path, changes);
        },
    });
}

export function approveDialog(project, chat, refresh) {
    const name = chatName(chat);
    return chatDialog(project, chat, {
        title: t('chats.approve.title', { name }), verb: t('chats.approve'), mustChoose: true,
        intro: [t(`chats.approve.${chat.kind}`, { identity: identity(chat) }), inviter(chat)],
        save: async (path, changes) => {
            await post(`${path}/approve`, changes);
            tell(t('chats.approvedChat', { name }));
            refresh();
        },
    });
}

export const optionsDialog = (project, chat, refresh) => chatDialog(project, chat, {
    title: t('chats.options.title', { name: chatName(chat) }), verb: t('common.save'),
    save: async (path, changes) => {
        if (Object.keys(changes).length) await call('PATCH', path, changes);
        tell(t('projects.saved'));
        refresh();
    },
});
