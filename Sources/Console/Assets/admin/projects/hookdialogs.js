// The dialogs that create, edit and delete an outgoing webhook, and replace its secret.

import { post, put } from '../../lib/api.js';
import { formDialog, secretDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { project as ownProject } from '../../state/store.js';
import { line, toggle, urlError } from './controls.js';
import { deleteDialog, settingsDialog } from './form.js';
import { checked, reject } from './validation.js';

const EVENTS = [
    'session.opened', 'session.assigned', 'session.unassigned', 'session.completed',
    'session.reopened', 'session.overdue', 'session.tagged', 'message.received', 'message.sent',
    'message.failed', 'link.clicked', 'customer.updated', 'customer.erased',
    'customer.unsubscribed', 'customer.subscribed', 'customer.blocked', 'customer.unblocked',
    'bot.handover', 'bot.resumed', 'bot.completed',
    'rating.received', 'rating.poor', 'outcome.recorded', 'outcome.corrected',
];
const DEFAULT_EVENTS = ['session.assigned', 'session.completed', 'link.clicked'];

function showSecret({ secret }) {
    secretDialog(t('projects.hooks.secretTitle'), t('projects.hooks.secretText'),
        t('projects.hooks.secret'), secret);
}

/** Edits a webhook of the project, or creates one if `hook` is null. */
export function editHook(project, hook, refresh) {
    const url = line(hook?.url ?? '', urlError, { inputmode: 'url' });
    const chosen = hook?.events ?? DEFAULT_EVENTS;
    const hasOutcomes = ownProject(project.id).outcomeTypesRevision;
    const boxes = EVENTS
        .filter((each) => !each.startsWith('bot.') || project.botProgram?.enabled
            || chosen.includes(each))
        .filter((each) => !each.startsWith('rating.') || project.ratings?.enabled
            || chosen.includes(each))
        .filter((each) => !each.startsWith('outcome.') || hasOutcomes || chosen.includes(each))
        .map((value) => h('input', { type: 'checkbox', value, checked: chosen.includes(value) }));
    const content = toggle(hook?.includeContent);
    const events = () => boxes.filter((box) => box.checked).map((box) => box.value);
    checked(boxes[0], () => !events().length && t('projects.error.noEvents'));
    settingsDialog(hook ? t('projects.hooks.edit') : t('projects.hooks.new'), (fields) => [
        fields.row('hookURL', url),
        fields.track('events', {
            node: h('fieldset', h('legend', t('projects.hooks.events')), h('div.ps-events',
                boxes.map((box) => h('label.check', box, t(`projects.event.${box.value}`))))),
            value: events,
        }),
        fields.row('hookContent', content),
    ], {
        verb: hook ? t('common.save') : t('projects.hooks.create'),
        reload: refresh,
        submit: async () => {
            const body = { url: url.value(), events: events(), includeContent: content.value() };
            try {
                if (hook) await put(`/hooks/${hook.id}`, body, hook.etag);
                else showSecret((await post(`/projects/${project.id}/hooks`, body)).data);
            } catch (problem) {
                if (problem.code === 'private_address') {
                    return reject(url.input, t('projects.error.privateAddress'));
                }
                if (problem.field !== 'url') throw problem;
                return reject(url.input, t('projects.error.hookURL'));
            }
            if (hook) tell(t('projects.hooks.saved'));
            refresh();
        },
    });
}

export function renewSecret(hook, refresh) {
    formDialog(t('projects.hooks.renewTitle'), h('p', t('projects.hooks.renewText')), {
        verb: t('projects.hooks.renewVerb'), isDanger: true,
        submit: async () => {
            showSecret((await post(`/hooks/${hook.id}/secret`)).data);
            refresh();
        },
    });
}

export function deleteHook(hook, refresh) {
    deleteDialog(t('projects.hooks.deleteTitle'), [
        h('p', t('projects.hooks.deleteText', hook)),
        hook.waiting > 0 && h('p', t('projects.hooks.deleteLoses', { count: hook.waiting })),
    ], {
        path: `/hooks/${hook.id}`, etag: hook.etag, message: t('projects.hooks.deleted'), refresh,
    });
}
