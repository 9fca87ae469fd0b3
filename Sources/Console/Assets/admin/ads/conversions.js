// The Conversions tab: the ad platforms and trackers that learn which clicks converted.

import { empty, pill } from '../page.js';
import { get, post, put } from '../../lib/api.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { loadTexts, t, textOr } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { line } from '../projects/controls.js';
import { deleteDialog, facts, lastErrorFact, section } from '../projects/form.js';
import { showHistory } from '../projects/hookhistory.js';
import { cardButtons, liveList, statusPill } from '../projects/livelist.js';
import { projectForm, saveSettings } from '../projects/projectform.js';
import { editDestination } from './destinationform.js';
import { downloadConversions } from './googlefile.js';
import { PLATFORMS, triggerName } from './platforms.js';

await Promise.all([loadTexts('ads'), loadStyles('/assets/admin/ads/ads.css')]);

const MAX_DESTINATIONS = 8;

const eventName = (event) => textOr(`ads.trigger.${event}`, event);

function destinationFacts(destination, types) {
    const { type, events, lastDelivered, lastError, lastFailed } = destination;
    return facts([
        [t('ads.platform'), t(`ads.type.${type}`)],
        [t('ads.host'), destination.host],
        [t('projects.label.pixelId'), destination.pixelId],
        [t('projects.hooks.events'), events.map((each) =>
            [pill(`${triggerName(each, types)} → ${each.name}`), ' '])],
        [t('ads.contactDetails'),
            destination.sendContactDetails && t('projects.hooks.contentIncluded')],
        [t('projects.hooks.deliveries'), type !== 'google' && t('ads.counts', destination)],
        [t('projects.hooks.lastDelivered'), lastDelivered && full(lastDelivered)],
        lastErrorFact(lastError, lastFailed),
    ]);
}

function deleteDestination({ name, waiting, etag }, path, refresh) {
    deleteDialog(t('ads.deleteTitle'), [
        h('p', t('ads.deleteText', { name })),
        waiting > 0 && h('p', t('projects.hooks.deleteLoses', { count: waiting })),
    ], { path, etag, message: t('ads.deleted'), refresh });
}

function destinationCard(destination, context) {
    const { id, name, type, enabled, hasSecret, etag } = destination;
    const path = `${context.path}/${id}`;
    const { button, opener, refocus } = cardButtons(id, context.refresh);
    const isFile = type === 'google';
    const history = () => showHistory({
        path: `${path}/deliveries`, text: t('ads.historyText', { name }), eventName,
        gone: t('ads.gone'), explainsStatus: type === 'meta',
    }, refocus);
    return h('section.card.ps-stack.ps-hook.ads-destination',
        h('header', h('h3', { dir: 'auto' }, name), statusPill(enabled, destination.lastError)),
        !isFile && !hasSecret && h('p.alarm', t('ads.noSecret')),
        hasSecret && !enabled && h('p.confirm', t('ads.disabledText')),
        destinationFacts(destination, context.types),
        h('div.ps-inline',
            isFile && opener('download', t('common.downloadCSV'),
                () => downloadConversions(path, destination.events, context.types)),
            hasSecret && button('test', t('projects.hooks.ping'), async () => {
                await post(`${path}/test`);
                await history();
            }),
            !isFile && opener('history', t('deliveries.title'), () => history().catch(alertOf)),
            opener('edit', t('common.edit'),
                () => editDestination(context, PLATFORMS[type], destination)),
            (isFile || hasSecret) && button('switch',
                enabled ? t('projects.hooks.disable') : t('projects.hooks.enable'),
                () => put(path, { enabled: !enabled }, etag)),
            opener('delete', t('common.delete'),
                () => deleteDestination(destination, path, context.refresh))));
}

const clickIDs = (fields, { clickIdParameter = '' }) => [
    section(t('ads.clickIDs'), t('ads.clickIDsText'),
        fields.row('clickIdParameter', line(clickIdParameter,
            (text) => !/^[\w.-]{0,64}$/.test(text) && t('ads.error.parameter'),
            { autocapitalize: 'none' }))),
];

export async function conversionsTab(view) {
    const path = `/projects/${view.project.id}/conversion-destinations`;
    const { types } = (await get(`/projects/${view.project.id}/outcome-types`)).data;
    const adders = h('fieldset.ps-inline', { 'aria-label': t('ads.addDestination') },
        Object.values(PLATFORMS).map((platform) => h('button', {
            type: 'button', onclick: () => editDestination({ path, types, refresh }, platform),
        }, icon('plus'), platform.name)));
    const reminder = h('p.confirm', t('ads.noParameter'));
    const read = async () => ({
        items: (await get(path)).data.items, parameter: view.project.clickIdParameter,
    });
    const { list, refresh } = await liveList(read, ({ items, parameter }, again) => {
        adders.disabled = items.length >= MAX_DESTINATIONS;
        reminder.hidden = Boolean(parameter) || !items.some(({ type }) => type === 'postback');
        return items.length
            ? drawEach(items, (each) => destinationCard(each, { path, types, refresh: again }))
            : [empty(t('ads.none'), t('ads.noneText'))];
    });
    const save = async (changes) => {
        await saveSettings(view, changes);
        refresh();
    };
    return h('div.ps-stack', projectForm(view, clickIDs, save),
        section(t('ads.destinations'), t('ads.destinationsText'),
            h('div.ps-list', adders, reminder)), list);
}
