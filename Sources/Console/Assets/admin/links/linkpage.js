// One magic link: its report, its settings, its address as a QR code, and its clicks.

import { get } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { lifecycleButtons } from '../lifecycle.js';
import { again, card, pageHead, tabs } from '../page.js';
import { address, copy } from './address.js';
import { clickList } from './linkclicks.js';
import { linkForm } from './linkform.js';
import { lifecycleOf, linkStatus } from './linkparts.js';
import { linkReport } from './linkreport.js';

const TABS = { settings: linkForm, qr: qrCode, telegram: telegramAddress, clicks: clickList };

/** Shows a tab of a link, by default its report. Returns the function that stops it. */
export async function openLink(page, id, tab) {
    let stop = null;
    async function draw() {
        const link = (await get(`/links/${id}`)).data;
        stop?.();
        stop = await showTab(page, link, tab, () => again(draw));
    }
    await draw();
    return () => stop?.();
}

async function showTab(page, link, tab, reload) {
    const isDeleted = lifecycleOf(link) === 'deleted';
    const names = ['report', ...(isDeleted ? ['clicks'] : Object.keys(TABS))]
        .filter((name) => name !== 'telegram' || link.startUrl);
    const current = names.includes(tab) ? tab : 'report';
    const head = [
        pageHead(link.name, [h('code.link-address', address(link)), ' ', linkStatus(link)],
            lifecycleOf(link) === 'active' && h('button',
                { type: 'button', onclick: () => copy(address(link)) }, icon('copy'),
                t('link.copy')),
            !isDeleted && lifecycleButtons('link', link, reload),
            h('a.button', { href: '#/admin/links' }, t('link.all'))),
        tabs(link.name, names.map((name) =>
            [`#/admin/links/${link.id}/${name}`, t(`link.tab.${name}`), name === current])),
    ];
    page.classList.add('link-page');
    if (current === 'report') return linkReport(page, head, link);
    page.replaceChildren(...head, await TABS[current](link, reload));
    return null;
}

function telegramAddress({ startUrl }) {
    return card(t('link.tab.telegram'), h('div.link-start',
        h('p', t('link.startHint')),
        h('code.link-address', startUrl),
        h('button', { type: 'button', onclick: () => copy(startUrl) }, icon('copy'),
            t('link.startCopy')),
        h('p.hint', t('link.startClickId'))));
}

function qrCode(link) {
    const path = `/api/v1/links/${link.id}/qr.svg`;
    return card(t('link.tab.qr'), h('div.link-qr',
        h('img', {
            src: path, alt: t('link.qrOf', { url: address(link) }), width: 220, height: 220,
        }),
        h('div', h('p', t('link.qrHint')),
            h('a.button', { href: path, download: `${link.code}.svg` }, icon('download'),
                t('link.qrDownload')))));
}
