// The clicks on a link, one by one.

import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { t, textOr } from '../../lib/i18n.js';
import { drawEach } from '../../lib/placeholder.js';
import { loadMoreButton, table } from '../page.js';
import { withZoneInAddress, zone, zoned } from '../zone.js';
import { deviceName } from './linkparts.js';

const PAGE = 50;

/** The list with its first page. */
export async function clickList(link) {
    const body = h('div');
    const clicks = [];
    let cursor = null;
    const more = loadMoreButton('button', load);

    async function load() {
        const query = new URLSearchParams({ limit: PAGE, ...(cursor ? { cursor } : {}) });
        const { data } = await get(`/links/${link.id}/clicks?${query}`);
        clicks.push(...data.items);
        cursor = data.next;
        more.hidden = !cursor;
        const columns = [
            t('link.click.time'), t('link.click.visitor'),
            ...['source', 'campaign', 'referrer', 'device', 'language']
                .map((name) => t(`link.by.${name}`)),
            t('link.click.address'), t('link.click.query'), t('link.by.node')];
        body.replaceChildren(table(t('link.tab.clicks'), columns, drawEach(clicks, row),
            [t('link.click.none'), t('link.click.noneHint')]));
    }

    await load();
    return withZoneInAddress(
        h('div.link-clicks', h('p.hint', t('link.click.hint', { zone: zone() })), body, more));
}

function row(click) {
    return [
        zoned(click.at), textOr(`link.kind.${click.kind}`, click.kind),
        click.utm.source, click.utm.campaign, click.referrer,
        [...new Set([click.device, click.system, click.browser].map(deviceName))].join(' · '),
        click.language, click.address, click.query, click.node === '0' ? '' : click.node,
    ].map((text) => h('span', { title: text }, text || '—'));
}
