// The Messages tab: automatic messages, canned replies and session tags.

import { get, put } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { locale, t } from '../../lib/i18n.js';
import {
    formattedBox, formattingError, formattingOf, withFormatting, withLabelFor,
} from '../formatted.js';
import { fallbackExample } from '../placeholders.js';
import { line, paragraph, rowList } from './controls.js';
import { section, settingsForm } from './form.js';
import { withVersions } from './localized.js';
import { customerPlaceholders } from './placeholders.js';
import { replyFiles } from './replyfiles.js';
import { checked, textError } from './validation.js';

const AUTOMATIC = ['welcome', 'privacyNotice', 'nobodyAvailable', 'outOfHours'];
const TEXT_BYTES = 4096;
/** The server's placeholders, which the catalogues would take for their own. */
const PLACEHOLDERS = Object.fromEntries(['customer', 'agent', 'project', 'minutes']
    .map((name) => [name, `{${name}}`]));

/** A name that must differ from the others that `all` returns. */
function uniqueName(value, label, all) {
    return line(value, (text) => textError(text, 64)
        || all().filter((each) => each === text).length > 1 && t('projects.error.duplicate'),
    { dir: 'auto', 'aria-label': label, placeholder: label });
}

/** The control of an automatic message. Its value is { standard, versions, formatting }. */
function automaticMessage(name, desk, schema) {
    function box(text, label, language) {
        const control = formattedBox(withFormatting(text, desk.formatting?.[name]?.[language]),
            schema.fields, { 'aria-label': label });
        checked(control.input, (words) => textError(words, TEXT_BYTES, language !== 'default')
            || formattingError(control.value()));
        return control;
    }

    const { node, input, value } = withVersions(
        box(desk[name], t(`projects.label.${name}`), 'default'),
        desk.translations?.[name] ?? {}, box);
    const textsOf = (all) =>
        Object.fromEntries(Object.entries(all).map(([language, { text }]) => [language, text]));
    return {
        node, input,
        value: () => {
            const [standard, versions] = value();
            const all = { ...versions, default: standard };
            return {
                standard: standard.text.trim() ? standard.text : '', versions: textsOf(versions),
                formatting: formattingOf(textsOf(all), all),
            };
        },
    };
}

function build(fields, desk, project, schema) {
    const replies = rowList(desk.cannedReplies, {
        kind: 'replies', max: 100, fresh: () => ({ name: '', text: '' }),
        add: t('projects.messages.addReply'), remove: t('projects.messages.removeReply'),
        make: (reply) => {
            const name = uniqueName(reply.name, t('projects.messages.replyName'),
                () => replies.value().map((each) => each.name));
            const label = t('projects.messages.replyText');
            const text = paragraph(reply.text, TEXT_BYTES, true,
                { rows: 2, 'aria-label': label, placeholder: label });
            const files = replyFiles(project, reply.files ?? []);
            checked(text.input, (value) => textError(value, TEXT_BYTES, !files.value().length));
            return {
                node: [name.node, h('div.ps-reply', text.node, files.node)],
                value: () => ({ name: name.value(), text: text.value(), files: files.value() }),
            };
        },
    });
    const tags = rowList(desk.tags, {
        kind: 'tags', max: 64, fresh: () => '',
        add: t('projects.messages.addTag'), remove: t('projects.messages.removeTag'),
        make: (tag) => uniqueName(tag, t('projects.messages.tagName'), () => tags.value()),
    });
    const wait = desk.expectedWaitSeconds;
    const hints = { ...PLACEHOLDERS, ...fallbackExample() };
    return [
        section(t('projects.messages.automatic'),
            t('projects.messages.automaticText', hints), customerPlaceholders(schema),
            AUTOMATIC.map((name) => {
                const control = automaticMessage(name, desk, schema);
                return withLabelFor(control.input, fields.row(name, control));
            }),
            h('p.hint', wait === null ? t('projects.messages.noWait', PLACEHOLDERS)
                : t('projects.messages.wait',
                    { ...PLACEHOLDERS, count: Math.max(1, Math.ceil(wait / 60)) }))),
        section(t('projects.messages.replies'), t('projects.messages.repliesText', hints),
            customerPlaceholders(schema), fields.track('cannedReplies', replies)),
        section(t('projects.messages.tags'), t('projects.messages.tagsText'),
            fields.track('tags', tags)),
    ];
}

/** The request for a form's changes. `translations` and `formatting` cover all messages. */
function request(changes, fields) {
    const body = { ...changes };
    const ofAll = (part) =>
        Object.fromEntries(AUTOMATIC.map((name) => [name, fields.value(name)[part]]));
    for (const name of AUTOMATIC.filter((each) => each in changes)) {
        body[name] = changes[name].standard;
        body.translations ??= ofAll('versions');
        body.formatting ??= ofAll('formatting');
    }
    return body;
}

/** The names of the stored replies that `wanted` drops with files that no other reply has. */
function droppedWithFiles(stored, wanted = stored) {
    const kept = wanted.flatMap(({ files = [] }) => files.map(({ id }) => id));
    return stored.filter(({ name, files = [] }) => !wanted.some((each) => each.name === name)
        && files.some(({ id }) => !kept.includes(id))).map(({ name }) => name);
}

export async function messagesTab({ project, reload }) {
    const path = `/projects/${project.id}/desk`;
    const [desk, schema] = await Promise.all(
        [get(path), get(`/projects/${project.id}/customer-schema`)]);
    let { data } = desk;
    return settingsForm({
        build: (fields) => build(fields, data, project.id, schema.data), reload,
        save: async (changes, fields) => {
            const body = request(changes, fields);
            const dropped = droppedWithFiles(data.cannedReplies, changes.cannedReplies);
            if (dropped.length) {
                const list = new Intl.ListFormat(locale).format(dropped);
                body.confirm = await ask(t('projects.messages.filesLostTitle'),
                    t('projects.messages.filesLostText', { list }),
                    t('projects.retention.confirm'));
                if (!body.confirm) return false;
            }
            ({ data } = await put(`${path}?checkWallets=true`, body, data.etag));
            return true;
        },
    });
}
