// The actions on a saved broadcast, and the dialogs that precede them.

import { Problem, allItems, call, get } from '../../lib/api.js';
import { ask, field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { duration, number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { digits } from '../../lib/typed.js';
import { conclusively } from '../../state/outcome.js';
import { line } from '../projects/controls.js';
import { reject, validate } from '../projects/validation.js';
import { audienceName, facts, pathOf, timeWithZone } from './words.js';

/** The Telegram ID of this page's last trial. */
let lastTrial = '';

/** Posts an action such as `start`. If its response is lost, it cannot take effect later. */
export async function act(project, { id, name }, verb, { body, etag } = {}) {
    try {
        await conclusively({ kind: 'broadcast', text: name },
            (key) => call('POST', `${pathOf(project, id)}/${verb}`, body, { key, etag }));
    } catch (problem) {
        if (problem.code !== 'mayArrive') throw problem;
        throw new Problem(0, { title: problem.title, hint: t('broadcast.mayArrive') });
    }
}

async function segmentVersion(project, { audience, segmentId }) {
    if (audience !== 'segment') return undefined;
    const segments = await allItems(`/projects/${project}/segments`, { fresh: 1 });
    return segments.find(({ id }) => id === segmentId)?.etag;
}

/** Resolves to whether the user confirms. Throws if the segment has changed in the meantime. */
export async function confirmStart(project, broadcast, warning) {
    // The draft's own ETag does not cover its segment's filters.
    const shown = await segmentVersion(project, broadcast);
    if (!await startDialog(project, broadcast, warning)) return false;
    if (await segmentVersion(project, broadcast) === shown) return true;
    throw new Problem(0, { title: t('broadcast.confirm.segmentChanged') });
}

/** Shows the audience and the expected duration. Resolves to whether the user confirms. */
async function startDialog(project, broadcast, warning) {
    const { id, name, startAt } = broadcast;
    const { recipients, excluded, seconds } = (await get(`${pathOf(project, id)}/estimate`)).data;
    const isPointless = !recipients && !startAt;
    return new Promise((resolve) => {
        const dialog = formDialog(
            t(startAt ? 'broadcast.confirm.schedule' : 'broadcast.confirm.send', { name }), [
                facts([
                    [t('broadcast.audience.label'), audienceName(broadcast)],
                    [t('broadcast.recipients'), h('strong', number(recipients))],
                    [t('broadcast.confirm.excluded'),
                        t('broadcast.confirm.excludedText', { count: excluded })],
                    [t('broadcast.confirm.duration'), t('broadcast.confirm.about',
                        { duration: duration(Math.max(seconds, 1)) })],
                    [t('broadcast.when.label'),
                        startAt ? timeWithZone(startAt) : t('broadcast.when.now')]]),
                warning && h('p.alarm', warning),
                h('p.confirm', isPointless ? t('broadcast.confirm.nobody')
                    : t(startAt ? 'broadcast.confirm.laterText' : 'broadcast.confirm.nowText')),
            ], {
                verb: startAt ? t('broadcast.confirm.scheduleVerb')
                    : t('broadcast.confirm.sendVerb', { count: recipients }),
                submit: () => resolve(true),
            });
        dialog.classList.add('bc-confirm');
        dialog.querySelector('[type="submit"]').disabled = isPointless;
        dialog.addEventListener('close', () => resolve(false));
    });
}

export function trialDialog(project, broadcast) {
    const user = line(lastTrial, (text) => !digits(text) && t('broadcast.trial.badID'),
        { inputmode: 'numeric' });
    const dialog = formDialog(t('broadcast.trial.title'), [
        h('p', t('broadcast.trial.text')),
        field(t('privacy.telegramID'), user.node, t('broadcast.trial.hint')),
    ], {
        verb: t('broadcast.trial.verb'),
        submit: async ({ form }) => {
            if (!validate(form)) return false;
            const telegramId = digits(user.value());
            try {
                await act(project, broadcast, 'trial', { body: { telegramId } });
            } catch (problem) {
                if (problem.field !== 'telegramId') throw problem;
                return reject(user.input, t('broadcast.trial.unknown'));
            }
            lastTrial = telegramId;
            tell(t('broadcast.trial.sent'));
            return true;
        },
    });
    dialog.classList.add('ps-dialog');
    user.input.focus();
}

/** Asks, and deletes a draft or an ended broadcast. Resolves to whether it did. */
export async function deleteBroadcast(project, { id, name, state, etag }) {
    const text = t(state === 'draft' ? 'broadcast.delete.draft' : 'broadcast.delete.ended');
    if (!await ask(t('broadcast.delete.title', { name }), text, t('common.delete'))) return false;
    await call('DELETE', pathOf(project, id), {}, { etag });
    tell(t('broadcast.delete.done'));
    return true;
}
