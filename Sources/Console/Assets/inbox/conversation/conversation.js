// The middle: who writes, what can be done, what was said, and the answer.

import { act, actionsFor } from '../actions.js';
import { openComposer } from './composer.js';
import { face, h, icon, reconcile } from '../../lib/dom.js';
import { parts, t } from '../../lib/i18n.js';
import { labelled, since } from '../../lib/format.js';
import { earlierRows, hasEarlier, loadEarlier, showEarlier } from './earlier.js';
import { nameOf } from './events.js';
import { loadOlder, loadTalk } from '../../state/load.js';
import { explain, trouble } from '../../lib/notice.js';
import {
    changed, isAlerted, isMine, isWritable, itemsOf, project, session, state, talk,
} from '../../state/store.js';
import { timelineRow, timelineRows } from './timeline.js';

const NEAR_END = 80;

/** The conversation on the page: { invite }. */
let current = null;

// Enter on a link is a click too. The open session's own row changes no address.
addEventListener('click', ({ target }) => {
    if (target.closest?.('a.session')?.hash === location.hash) current?.invite();
});
addEventListener('compose', () => queueMicrotask(() => current?.invite()));

/** Builds the conversation; gives { node, draw, routed, focusComposer }. */
export function openConversation({ togglePanel }) {
    const head = h('header.head');
    const older = h('button.quiet.older', {
        type: 'button', onclick: () => keepPlace(() => further(state.route.id)),
    }, t('talk.earlier'));
    const log = h('ol.log');
    const note = h('div.note');
    const scroll = h('div.scroll',
        { tabindex: '0', 'aria-label': t('talk.messages'), role: 'region' }, older,
        h('div', { role: 'log', 'aria-label': t('talk.conversation'), 'aria-live': 'polite' }, log),
        note);
    const toEnd = h('button.toend', { type: 'button', hidden: true, onclick: jump },
        icon('lower'), t('talk.newest'));
    const composer = openComposer({ onSent: jump });
    const blank = h('div.blank', icon('inbox'), h('p.title', t('talk.blank.title')),
        h('p', t('talk.blank.text')),
        h('p.tip', parts('talk.blank.tip', { slash: h('kbd', '/'), help: h('kbd', '?') })));
    const dropping = { ondragover: dragged, ondragleave: left, ondrop: dropped };
    const body = h('div.body', dropping, head, h('div.middle', scroll, toEnd), composer.node);
    const node = h('section.talk', { 'aria-label': t('talk.session') }, blank, body);
    let shownID = null;
    let shownArea = null;
    let isAtEnd = true;
    current = { invite };

    scroll.addEventListener('scroll', () => {
        isAtEnd = scroll.scrollHeight - scroll.scrollTop - scroll.clientHeight < NEAR_END;
        toEnd.hidden = isAtEnd;
        if (scroll.scrollTop < 40 && shownID && talk(shownID).next) {
            keepPlace(() => further(shownID));
        }
    }, { passive: true });
    const sizes = new ResizeObserver(() => { if (isAtEnd) jump(); });
    sizes.observe(scroll);
    sizes.observe(log);

    const hasFiles = (event) => [...event.dataTransfer?.types ?? []].includes('Files');

    function dragged(event) {
        if (!hasFiles(event)) return;
        event.preventDefault();
        body.classList.add('dropping');
    }

    function left(event) {
        if (!body.contains(event.relatedTarget)) body.classList.remove('dropping');
    }

    function dropped(event) {
        if (!hasFiles(event)) return;
        event.preventDefault();
        body.classList.remove('dropping');
        composer.attach([...event.dataTransfer.files]);
        composer.focus();
    }

    /** Focuses the composer, except on touch screens, where that would raise the keyboard. */
    function invite() {
        if (!matchMedia('(pointer: coarse)').matches) composer.focus();
    }

    function jump() {
        scroll.scrollTop = scroll.scrollHeight;
        isAtEnd = true;
        toEnd.hidden = true;
    }

    /** Further back: in this session, then in the customer's sessions before it. */
    function further(id) {
        return talk(id).next ? loadOlder(id) : loadEarlier(id);
    }

    async function keepPlace(load) {
        const before = scroll.scrollHeight - scroll.scrollTop;
        await load();
        queueMicrotask(() => { scroll.scrollTop = scroll.scrollHeight - before; });
    }

    function draw() {
        const { id } = state.route;
        blank.hidden = Boolean(id);
        body.hidden = !id;
        if (!id) return;
        const each = session(id);
        const one = talk(id);
        drawHead(each);
        showEarlier(one, each);
        older.hidden = !one.next && !hasEarlier(one, each);
        older.disabled = one.isLoading || Boolean(one.isReadingBack);
        const names = [each?.customer.name, each?.owner?.id];
        const wasAtEnd = isAtEnd;
        const rows = one.isGone && one.hidesMessages ? []
            : [...earlierRows(one, names), ...timelineRows(one, names)];
        reconcile(log, rows, timelineRow);
        drawNote(one, each);
        composer.draw(each, one);
        if (wasAtEnd) jump();
        if (each && !document.hidden) {
            const at = each.lastMessage?.at;
            if (at && state.seen.get(id) !== at && one.isLoaded) {
                state.seen.set(id, at);
                changed();
            }
        }
    }

    function drawHead(each) {
        const stamp = each ? JSON.stringify([
            each.customer, each.state, each.owner, project(each.project).name, each.waitingSince,
            isMine(each), isAlerted(each), state.me.projects.length, state.route.area,
        ]) : 'unknown';
        const actions = each ? actionsFor(each) : [];
        reconcile(head, [
            { key: 'back', stamp: state.route.area },
            { key: 'title', stamp, each },
            { key: 'actions', actions, each, stamp: JSON.stringify([
                actions, isWritable(), each?.id, each?.version]) },
            { key: 'panel', stamp: '' },
        ], headPart);
    }

    function headPart({ key, each, actions }) {
        if (key === 'back') {
            return h('a.bare.backlink', {
                href: `#/${state.route.area}`, 'aria-label': t('talk.back'),
            }, icon('left'));
        }
        if (key === 'title') return title(each);
        if (key === 'actions') {
            return h('div.actions', { role: 'toolbar', 'aria-label': t('talk.actions') },
                actions.map((action) => actionButton(each, action)));
        }
        return h('button.bare', {
            type: 'button', onclick: togglePanel, 'aria-label': t('talk.details'),
            title: t('talk.details'),
        }, icon('panel'));
    }

    function drawNote(one, each) {
        const row = { key: 'note', one, each };
        row.stamp = JSON.stringify([one.isGone, one.problem?.title, one.isLoaded, one.isLoading]);
        reconcile(note, [row], noteFor);
    }

    return {
        node, draw,
        focusComposer: () => composer.focus(),
        routed() {
            const isOther = state.route.id !== shownID;
            const isMoved = isOther || state.route.area !== shownArea;
            shownArea = state.route.area;
            if (isOther) {
                shownID = state.route.id;
                isAtEnd = true;
                composer.opened(shownID);
            }
            draw();
            if (shownID && isMoved && !document.activeElement.matches('input')) invite();
        },
    };
}

function title(each) {
    if (!each) return h('div.title', h('h1', t('talk.session')));
    const { customer } = each;
    return h('div.title', face(customer.name, `${customer.id}`),
        h('div', h('h1', { dir: 'auto' }, customer.name), h('p', standing(each))));
}

function standing(each) {
    return [
        statusOf(each),
        isAlerted(each) && [' · ', h('strong.waits', t('talk.status.noFirstReply'))],
        state.me.projects.length > 1 && [' · ', labelled(project(each.project))],
    ];
}

function statusOf(each) {
    if (each.state === 'completed') return t('talk.status.completed');
    if (each.state === 'unassigned') {
        const time = each.waitingSince && since(each.waitingSince);
        return h('strong.waits', parts('talk.status.waiting', { time }));
    }
    return t('event.kind.assigned', { to: nameOf(each.owner) });
}

function actionButton(each, action) {
    return h(action.isMain ? 'button.main' : 'button', {
        type: 'button', disabled: action.isOff || !isWritable(), 'aria-label': action.name,
        title: action.isOff ? t('composer.closed.cannotClaim') : action.name,
        // A double click would act on the next session too.
        onclick: async ({ currentTarget: button, detail }) => {
            if (detail > 1) return;
            button.disabled = true;
            await act(each, action.verb);
            if (button.isConnected) button.disabled = false;
        },
    }, icon(action.icon), h('span', action.name));
}

function noteFor({ one, each }) {
    if (one.isGone) {
        return h('div.trouble', icon('info'), h('p.title', t('talk.gone.title')),
            h('p', t('talk.gone.text')));
    }
    if (one.problem) {
        return each
            ? h('p.said', explain(one.problem), ' ', h('button.quiet', {
                type: 'button', onclick: () => loadTalk(one.id),
            }, t('common.retry')))
            : trouble(one.problem, () => loadTalk(one.id));
    }
    if (!one.isLoaded && !itemsOf(one).length) {
        return h('p.quiet', { role: 'status' }, t('talk.loading'));
    }
    return h('span');
}
