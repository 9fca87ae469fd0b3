// The Webhooks tab: a project's outgoing webhooks and their pending deliveries.

import { empty, pill, table } from '../page.js';
import { get, post, put, remove } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { full, number } from '../../lib/format.js';
import { t, textOr } from '../../lib/i18n.js';
import { alertOf, tell } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { facts, lastErrorFact, section } from './form.js';
import { deleteHook, editHook, renewSecret } from './hookdialogs.js';
import { showHistory } from './hookhistory.js';
import { cardButtons, liveList, statusPill } from './livelist.js';

const MAX_HOOKS = 8;
/** The pending deliveries shown at first, and the most that one request lists. */
const PAGE = 10;
const MAX_SHOWN = 1000;

const eventName = (event) => textOr(`projects.event.${event}`, event);

const hookFacts = (hook) => facts([
    [t('projects.hooks.events'), hook.events.map((each) => [pill(eventName(each)), ' '])],
    [t('projects.hooks.content'), hook.includeContent && t('projects.hooks.contentIncluded')],
    [t('projects.hooks.deliveries'), t('projects.hooks.counts', hook)],
    [t('projects.hooks.lastDelivered'), hook.lastDelivered && full(hook.lastDelivered)],
    lastErrorFact(hook.lastError, hook.lastFailed),
    [t('projects.hooks.nextTry'), hook.enabled && hook.nextTry && full(hook.nextTry)],
]);

function deliveryTable(hook, button) {
    const stateOf = ({ failures }) => {
        if (!hook.enabled) return pill(t('projects.hooks.paused'));
        return failures ? pill(t('projects.hooks.retrying'), 'warn')
            : pill(t('projects.hooks.queued'));
    };
    const skip = async ({ id }) => {
        if (await ask(t('projects.hooks.skipTitle'), t('projects.hooks.skipText'),
            t('projects.hooks.skip'))) await remove(`/hooks/${hook.id}/deliveries/${id}`);
    };
    return table(t('projects.hooks.pendingFor', hook), [
        t('projects.hooks.event'), t('projects.hooks.created'), t('common.status'),
        { name: t('projects.hooks.attempts'), isNumeric: true }, '',
    ], drawEach(hook.pending, (each) => [
        eventName(each.event), full(each.at), stateOf(each), number(each.failures ?? 0),
        h('div.ps-inline', button(each.id, t('projects.hooks.skip'), () => skip(each))),
    ]));
}

function hookCard(project, hook, refresh, showMore) {
    const path = `/hooks/${hook.id}`;
    const { button, opener, refocus } = cardButtons(hook.id, refresh);
    const history = {
        path: `${path}/attempts`, text: t('projects.hooks.historyText', hook), eventName,
        gone: t('projects.hooks.gone'),
    };
    const shown = hook.pending.length;
    return h('section.card.ps-stack.ps-hook',
        h('header', h('h3', hook.url), statusPill(hook.enabled, hook.failures)),
        hookFacts(hook), shown > 0 && deliveryTable(hook, button),
        h('div.ps-inline',
            hook.waiting > shown && shown < MAX_SHOWN
                && button('more', t('common.loadMore'), showMore),
            hook.enabled && button('ping', t('projects.hooks.ping'), async () => {
                await post(`${path}/ping`);
                tell(t('projects.hooks.pinged'));
            }),
            opener('history', t('deliveries.title'),
                () => showHistory(history, refocus).catch(alertOf)),
            opener('edit', t('common.edit'), () => editHook(project, hook, refresh)),
            button('switch',
                hook.enabled ? t('projects.hooks.disable') : t('projects.hooks.enable'),
                () => put(path, { enabled: !hook.enabled }, hook.etag)),
            opener('secret', t('projects.hooks.renew'), () => renewSecret(hook, refresh)),
            opener('delete', t('common.delete'), () => deleteHook(hook, refresh))));
}

export async function hooksTab({ project }) {
    const add = h('button', { type: 'button', onclick: () => editHook(project, null, refresh) },
        icon('plus'), t('projects.hooks.new'));
    let limit = PAGE;
    const showMore = () => { limit = Math.min(MAX_SHOWN, limit * 2); };

    async function withPending(hook) {
        const path = `/hooks/${hook.id}/deliveries?limit=${limit}`;
        return { ...hook, pending: hook.waiting ? (await get(path)).data.items : [] };
    }

    async function read() {
        const { data } = await get(`/projects/${project.id}/hooks`);
        return Promise.all(data.items.map(withPending));
    }

    const { list, refresh } = await liveList(read, (hooks, again) => {
        add.disabled = hooks.length >= MAX_HOOKS;
        return hooks.length ? drawEach(hooks, (hook) => hookCard(project, hook, again, showMore))
            : [empty(t('projects.hooks.none'), t('projects.hooks.noneText'))];
    });
    return h('div.ps-stack',
        section(t('projects.hooks.title'), t('projects.hooks.text'), h('div.ps-list', add)), list);
}
