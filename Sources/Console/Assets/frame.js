// The frame around every page: the navigation, the top bar and the banners for outages,
// rehearsals, bots that are cut off and certificates.

import { PAGES, isListed } from './admin/pages.js';
import { openStatus } from './inbox/presence.js';
import { face, h, icon, set, setText } from './lib/dom.js';
import { number } from './lib/format.js';
import { t } from './lib/i18n.js';
import { queued } from './lib/modules.js';
import { alertNotLoaded, inform } from './lib/notice.js';
import { guestAdvice } from './state/guest.js';
import { pageHelp } from './state/help.js';
import { isLongVisit, leaveFor, otherNodes, readiness } from './state/move.js';
import { chooseProject } from './state/sessions.js';
import { isInUse, state, unansweredCount, watch } from './state/store.js';

const GROUPS = ['work', 'team', 'settings'];

/**
 * Builds the frame inside `page`. `blocked` returns the notification channels that the browser
 * blocks. Returns the function that closes the frame.
 */
export function openFrame(page, { signOut, blocked }) {
    const main = h('main', { id: 'main', tabindex: '-1' });
    const [side, status, outage] = [navigation(main), openStatus(), banner()];
    const [projects, warning, account] = [projectChoice(), blockWarning(blocked), menu(signOut)];
    const help = pageHelp('barhelp');
    const bar = h('header.bar',
        h('button.skip', { type: 'button', onclick: () => main.focus() }, t('nav.skip')),
        h('button.bare.navopen', {
            type: 'button', popovertarget: 'navigation', 'aria-label': t('nav.open'),
        }, icon('list')),
        projects.node, h('span.gap'), warning.node, status.node, help.node, account.node);
    const cutOff = lazyBanner(() => state.me.projects.some((each) => each.botProblems),
        () => queued(() => import('./cutoff.js')).then((module) => module.openCutOffBanner));
    const certificates = lazyBanner(() => state.me.agent.isAdmin,
        () => queued(() => import('./admin/certificates.js'))
            .then((module) => module.openCertificateBanner));
    const banners = h('div.banners', outage.node, cutOff.node, certificates.node);
    page.replaceChildren(h('div.shell', bar, side.node, banners, main));
    const parts = [side, status, outage, cutOff, certificates, projects, warning, help, account];
    const stopMeasuring = keepAlertsBelow(banners);
    const draw = () => {
        if (!state.me) return;
        for (const part of parts) part.draw();
    };
    const unwatch = watch(draw);
    addEventListener('keydown', findOnShortcut);
    draw();
    return () => {
        unwatch();
        stopMeasuring();
        removeEventListener('keydown', findOnShortcut);
        status.close();
        cutOff.close();
        certificates.close();
        showTitle(t('signin.pageTitle'), 0);
    };
}

const openFinder = () => queued(() => import('./admin/finder/finder.js'))
    .then((finder) => finder.openFinder(), alertNotLoaded);

/** Ctrl+K or Command+K, except in a message, where it adds a link. */
function findOnShortcut(event) {
    const { key, ctrlKey, metaKey, altKey, shiftKey, target } = event;
    if (key?.toLowerCase() !== 'k' || ctrlKey === metaKey || altKey || shiftKey) return;
    if (event.defaultPrevented || target.closest?.('dialog, textarea, rich-text')) return;
    event.preventDefault();
    openFinder();
}

/** A function that calls `draw` with the results of `inputs` whenever they have changed. */
function whenDifferent(inputs, draw) {
    let stamp = null;
    return () => {
        const values = inputs();
        const next = JSON.stringify(values);
        if (next === stamp) return;
        stamp = next;
        draw(...values);
    };
}

/** The compact sidebar shows a name as a tooltip, which is fixed so that it is not clipped. */
function placeNames({ currentTarget: sidebar }) {
    for (const item of sidebar.querySelectorAll('a, button')) {
        item.style.setProperty('--top', `${item.getBoundingClientRect().top}px`);
    }
}

/** The sidebar. On a touch screen it opens as a drawer, which is the browser's popover. */
function navigation(main) {
    const count = h('span.navcount');
    const link = (href, name, symbol, ...more) => h('a', { href },
        icon(symbol), h('span.navname', name), more);
    const inbox = link('#/mine', t('nav.inbox'), 'inbox', count);
    const groups = h('div');
    const find = h('button.navfind', {
        type: 'button',
        onclick: () => {
            node.togglePopover(false);
            openFinder();
        },
    }, icon('search'), h('span.navname', t('nav.find')));
    const node = h('nav.sidebar', {
        id: 'navigation', popover: true, 'aria-label': t('nav.label'),
        onpointerover: placeNames, onfocusin: placeNames, onscroll: placeNames,
        onclick: (event) => {
            if (!event.target.closest('a')) return;
            node.togglePopover(false);
            main.focus();
        },
    }, h('p.navbrand', h('img', { src: '/assets/icon.svg', alt: '', width: 24, height: 24 }),
        h('span.navname', 'Roundhouse')), find, inbox, groups);
    const allowed = () => Object.keys(PAGES).filter(isListed);
    const drawLinks = whenDifferent(allowed, (...names) => {
        groups.replaceChildren(...GROUPS.map((group) => {
            const links = names.filter((part) => PAGES[part].group === group)
                .map((part) => link(`#/admin/${part}`, t(`nav.page.${part}`), PAGES[part].icon));
            if (!links.length || group === 'work') return h('div', links);
            const name = t(`nav.group.${group}`);
            return h('div.navgroup', { role: 'group', 'aria-label': name },
                h('p.navname', { 'aria-hidden': 'true' }, name), links);
        }));
    });
    const drawPlace = whenDifferent(() => [
        state.route.part, unansweredCount({ everywhere: true }), allowed(),
    ], (part, unanswered) => {
        const here = part ? `#/admin/${part}` : '#/mine';
        for (const each of node.querySelectorAll('a')) {
            set(each, { 'aria-current': each.hash === here ? 'page' : null });
        }
        node.classList.toggle('compact', !part);
        count.hidden = !unanswered;
        setText(count, number(unanswered));
        showTitle(Object.hasOwn(PAGES, part) && t(`nav.page.${part}`), unanswered);
    });
    return { node, draw: () => { drawLinks(); drawPlace(); } };
}

/** Shows the page's name and the number of unanswered sessions in the browser's tab. */
function showTitle(name, count) {
    document.title = [count && `(${count})`, name && `${name} ·`, 'Roundhouse']
        .filter(Boolean).join(' ');
    const image = count ? '/assets/iconalert.svg' : '/assets/icon.svg';
    const link = document.getElementById('icon');
    if (link.getAttribute('href') !== image) link.setAttribute('href', image);
}

function projectChoice() {
    const select = h('select.project', {
        'aria-label': t('common.project'), onchange: () => chooseProject(select.value),
    });
    const node = h('div.barplace');
    const draw = whenDifferent(() => [
        state.me.projects.filter(isInUse).map(({ id, name }) => [id, name]), state.project,
        state.route.area === 'admin',
    ], (projects, chosen, isPage) => {
        select.replaceChildren(...[['', t('nav.allProjects')], ...projects]
            .map(([value, name]) => h('option', { value }, name)));
        select.value = chosen;
        const shown = projects.length > 1 ? select : h('span.title', t('nav.inbox'));
        if (isPage) node.replaceChildren();
        else if (node.firstChild !== shown) node.replaceChildren(shown);
    });
    return { node, draw };
}

function blockWarning(blocked) {
    const text = h('span');
    const node = h('a.barwarning', { href: '#/admin/account/notifications' }, icon('bell'), text);
    const draw = whenDifferent(blocked, (...channels) => {
        node.hidden = !channels.length;
        if (node.hidden) return;
        node.title = t(`notify.blocked.${channels.length > 1 ? 'both' : channels[0]}`);
        setText(text, node.title);
    });
    return { node, draw };
}

function menu(signOut) {
    const who = h('button.who', { type: 'button', popovertarget: 'menu' });
    const [title, facts] = [h('p.title'), h('p.hint')];
    const item = (symbol, name, onclick) => h('button.item', { type: 'button', onclick },
        icon(symbol), name);
    // A phone's top bar has no room for its own link.
    const help = pageHelp('item');
    const list = h('div.menu', {
        id: 'menu', popover: true,
        onclick: (event) => event.target.closest('.item') && list.togglePopover(false),
    }, title, facts, h('hr'),
    h('a.item', { href: '#/admin/account' }, icon('person'), t('nav.page.account')),
    item('info', t('nav.shortcuts'), async () => (await import('./inbox/keys.js')).showKeys()),
    help.node,
    item('back', t('nav.signOut'), signOut));
    const draw = whenDifferent(() => {
        const { id, name, login } = state.me.agent;
        return [id, name, login, state.me.node];
    }, (id, name, login, node) => {
        who.replaceChildren(face(name, id), h('span', name));
        set(who, { 'aria-label': t('nav.menu', { name }) });
        setText(title, name);
        setText(facts, t('nav.signedInAs', { login, node }));
    });
    return { node: [who, list], draw: () => { draw(); help.draw(); } };
}

/**
 * Gives the style sheet the banners' height, so that no alert covers them. Returns its closer.
 * @param {HTMLElement} banners
 */
function keepAlertsBelow(banners) {
    const { style } = document.getElementById('alerts');
    const observer = new ResizeObserver(
        () => style.setProperty('--banners', `${banners.offsetHeight}px`));
    observer.observe(banners);
    return () => {
        observer.disconnect();
        style.removeProperty('--banners');
    };
}

function outage() {
    if (state.link === 'lost') return 'lost';
    if (state.isReadOnly) return 'readOnly';
    return isLongVisit() && 'guest';
}

function banner() {
    const node = h('div.banner', { role: 'status' });
    const inputs = () => [outage(), state.me.nodes, state.me.isRehearsal];
    const draw = whenDifferent(inputs, (kind, nodes, isRehearsal) => {
        node.hidden = !kind && !isRehearsal;
        if (node.hidden) return;
        node.replaceChildren(icon('warn'));
        if (isRehearsal) {
            node.append(h('p', h('strong', t('rehearsal.title')), ' ', t('rehearsal.text')));
        }
        if (!kind) return;
        const links = otherNodes(nodes).map(nodeLink);
        const text = kind === 'guest' ? guestAdvice() : t(`outage.text.${kind}`);
        node.append(h('p', h('strong', t(`outage.title.${kind}`)), ' ', text),
            links.length ? h('p.nodes', t('outage.otherNodes'), links) : '');
    });
    return { node, draw };
}

/** Stands in for a banner until it `isNeeded`. `load` returns the function that opens it. */
function lazyBanner(isNeeded, load) {
    const node = h('div', { 'aria-live': 'polite' });
    let isRequested = false;
    let loaded = null;
    const draw = () => {
        loaded?.draw();
        if (isRequested || !isNeeded() || state.link !== 'live') return;
        isRequested = true;
        // A lost connection has its own banner, and the next page load tries again.
        load().then((open) => {
            if (node.isConnected && state.me) loaded = open(node);
        }, () => {});
    };
    return { node, draw, close: () => loaded?.close() };
}

/** A link that takes the sign-in and the drafts along, if its node responds. */
function nodeLink(url) {
    const { host } = new URL(url);
    return h('a', {
        href: `${url}/`,
        onclick: async (event) => {
            if (event.ctrlKey || event.metaKey || event.shiftKey) return;
            event.preventDefault();
            if (await readiness(url)) leaveFor(url);
            else inform(t('outage.noResponse', { host }), { detail: t('outage.tryAnother') });
        },
    }, host);
}
