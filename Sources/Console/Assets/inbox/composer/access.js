// Whether and how the agent may reply in a session.

import { t } from '../../lib/i18n.js';
import { presenceName, reachOf } from '../../lib/words.js';
import { deferred } from '../../state/deferred.js';
import { compose } from '../../state/focus.js';
import {
    isConnectedChat, isErased, isMine, isProfileOnly, may, state, talk,
} from '../../state/store.js';
import { stepIn } from '../../state/composer/changes.js';

/**
 * @typedef {import('../../state/composer/holder.js').WorkHolder} WorkHolder
 * @typedef {object} Access
 * @property {string} [closed] Why the agent may not reply; absent if they may.
 * @property {{ name: string, run: () => void }} [step] A button that lets them reply.
 * @property {string} [place] The reply box's placeholder.
 * @property {string} [verb] The label of Send, if sending does more than that.
 */

/**
 * Why the bot cannot reach a customer in its own chat.
 * @param {API.Session} each
 */
export const botReach = (each) => (
    isConnectedChat(each) ? null : reachOf(each.customer.unreachable));

/** @type {(each: API.Session | undefined, work: WorkHolder) => Access} */
export function accessTo(each, work) {
    const one = talk(work.id);
    // The agent can begin a draft while the session loads.
    if (!each) return one.isGone || one.problem ? { closed: '' } : {};
    const { kind, name: fullName } = each.customer;
    const name = kind === 'group' ? fullName : fullName.split(' ')[0];
    const action = deferred(each.id);
    if (action) {
        return {
            closed: t(`action.deferred.${action.verb}`, { name: fullName }),
            step: { name: t('common.undo'), run: () => deferred(each.id)?.undo() },
        };
    }
    if (isErased(each)) return { closed: t('composer.closed.erased') };
    if (botReach(each)?.closed) return { closed: botReach(each)?.closed };
    if (isProfileOnly(each)) return { closed: t('composer.closed.profileOnly') };
    const isCompleted = each.state === 'completed';
    if (isCompleted && !one.reopening) return { closed: t('composer.closed.completed') };
    if (isCompleted || isMine(each)) return { place: t('composer.place.reply', { name }) };
    if (each.state === 'bot') {
        return each.canClaim ? {
            place: t('composer.place.takeOver', { name }), verb: t('composer.takeOverAndSend'),
        } : { closed: cannotTakeText(each) };
    }
    if (each.state === 'unassigned' && each.canClaim) {
        return { place: t('composer.place.claim', { name }), verb: t('composer.claimAndSend') };
    }
    const closed = each.owner ? assignedText(each.owner) : cannotTakeText(each);
    if (!may(each.project, 'manage')) return { closed };
    if (work.state.stepsIn) return { place: t('composer.place.stepIn', { name }) };
    const run = () => {
        work.apply(stepIn);
        compose();
    };
    return { closed, step: { name: t('composer.stepIn'), run } };
}

/**
 * Why the agent cannot claim a session that waits or is with the bot.
 * @param {API.Session} each
 */
export function cannotTakeText(each) {
    if (each.state !== 'bot') return t('composer.closed.cannotClaim');
    return t(may(each.project, 'reply') ? 'composer.closed.botBusy' : 'composer.closed.bot');
}

/** @param {API.Named} owner */
function assignedText({ id, name: agent }) {
    const presence = state.agents.get(id)?.presence ?? 'receiving';
    return presence === 'receiving' ? t('composer.closed.assigned', { agent })
        : t('composer.closed.absent', { agent, status: presenceName(state.agents.get(id)) });
}
