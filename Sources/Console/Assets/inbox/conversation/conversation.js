// The middle: who writes, what can be done, what was said, and the answer.

import { act, actionsFor } from '../actions.js';
import { filesOf } from '../../lib/attachable.js';
import { hasFiles } from '../../lib/richtext/clipboard.js';
import { cannotTakeText } from '../composer/access.js';
import { openComposer } from '../composer/composer.js';
import { openAnnouncer } from './announcer.js';
import { makeOneTabStop } from '../../lib/tabstop.js';
import './strayfiles.js';
import { face, h, icon, iconButton, reconcile, setText } from '../../lib/dom.js';
import { parts, t } from '../../lib/i18n.js';
import { clock, dayAndTime, labelled, since } from '../../lib/format.js';
import { earlierRows, hasEarlier, loadEarlier, showEarlier } from './earlier.js';
import { nameOf } from './events.js';
import { releaseFiles } from './files.js';
import { loadOlder, loadTalk } from '../../state/load.js';
import { explain, retryButton, trouble } from '../../lib/notice.js';
import { guarded, updateGuarded } from '../../lib/placeholder.js';
import { mayRecord } from '../outcomes/permissions.js';
import { startRecording } from '../outcomes/record.js';
import { noteOpening, noteScreen } from '../onscreen.js';
import { moreMenu, needsMenu } from './moremenu.js';
import { markOpened } from './opened.js';
import { Position } from './position.js';
import { markRead } from './readmarks.js';
import { restFocus, restFocusWith } from './resting.js';
import { openScroller } from './scroller.js';
import {
    changed, dropOldItems, hasBot, isAboutToIdle, isAlerted, isConnectedChat, isMine, isProfileOnly,
    isWritable, lostSessions, newsOf, project, session, state, talk, translates, workOn,
} from '../../state/store.js';
import { targetMark } from '../target.js';
import { loadBotMessages, timelineRow, timelineRows } from './timeline.js';
import { loadTranslation, translation } from '../translation/feature.js';
import { chatPlace } from '../../lib/words.js';
import { fitAboveKeyboard } from './viewport.js';
import { offerComposer } from '../../state/focus.js';

/** Further from the end than this many pixels, a button leads there. */
const NEAR_END = 80;
/** Closer to the top than this many pixels, older messages are loaded. */
const NEAR_TOP = 200;

/** The conversation on the page: { showItem, jump, look }. */
let current = null;

addEventListener('showitem', ({ detail }) => current?.showItem(detail));
addEventListener('shownewest', () => current?.jump());
document.addEventListener('visibilitychange', () => current?.look({ isSideEffect: true }));

/** Builds the conversation; gives { node, draw, routed, focusComposer, close }. */
export function openConversation(togglePanel) {
    const head = h('header.head');
    const older = h('button.quiet.older', {
        type: 'button', tabindex: '-1', onclick: () => further(state.route.id),
    }, t('talk.earlier'));
    const log = h('ol.log');
    const note = h('div.note');
    const scroll = h('div.scroll',
        { tabindex: '0', 'aria-label': t('talk.messages'), role: 'region' }, older,
        h('div', { role: 'log', 'aria-label': t('talk.conversation'), 'aria-live': 'off' }, log),
        note);
    const toEndLabel = h('span');
    const toEnd = h('button.toend', { type: 'button', hidden: true, onclick: jump },
        icon('lower'), toEndLabel);
    const spoken = h('div.unseen.spoken', { 'aria-live': 'polite' });
    const blank = h('div.blank', icon('inbox'), h('p.title', t('talk.blank.title')),
        h('p', t('talk.blank.text')),
        h('p.tip', parts('talk.blank.tip', { slash: h('kbd', '/'), help: h('kbd', '?') })));
    const dropping = { ondragover: dragged, ondragleave: left, ondrop: dropped };
    const body = h('div.body', dropping, head, h('div.middle', scroll, toEnd));
    const menu = moreMenu(() => menuEntries(session(shownID)));
    const node = h('section.talk', { 'aria-label': t('talk.session') }, blank, body, spoken);
    head.after(menu.node);
    /** The open session's composer and announcer. */
    let [composer, announce] = [null, null];
    let shownID = null;
    /** The customer's messages that arrived below the part in view. */
    let missed = 0;
    /** After a failure, scrolling loads older messages only once the agent has left the top. */
    let hasOlderFailed = false;
    const scroller = openScroller(scroll, log, scrolled);
    let position = new Position(null, scroller, log);
    current = { showItem, jump, look };
    makeOneTabStop(scroll, '[data-row], .older:not([hidden])');
    fitAboveKeyboard();
    restFocusWith(() => composer?.focus());
    if (hasBot()) loadBotMessages();
    if (state.me.projects.some((each) => each.translation)) loadTranslation();

    function scrolled() {
        if (!shownID || !state.me) return;
        if (missed && scroller.isAtEnd()) changed();
        look();
        drawToEnd();
        const isNearTop = scroll.scrollTop < NEAR_TOP && !scroller.isAtEnd();
        if (isNearTop && !position.isOpening && !hasOlderFailed) {
            loadOlder(shownID, undefined, () => { hasOlderFailed = true; });
        }
        if (!isNearTop) hasOlderFailed = false;
        translation?.requestVisible(scroll, log);
    }

    function look(options) {
        if (shownID && state.me) noteScreen(position, options);
    }

    function showItem(item) {
        position.want(item);
        changed();
    }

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
        composer.attach(filesOf(event.dataTransfer));
        offerComposer();
    }

    function jump() {
        position.toEnd();
        scrolled();
    }

    function sent(id) {
        if (id !== shownID) return;
        position.toEnd();
        look({ isSideEffect: true });
        scrolled();
    }

    /** Further back: in this session, then in the customer's sessions before it. */
    function further(id) {
        return talk(id).next ? loadOlder(id) : loadEarlier(id);
    }

    function draw() {
        const { id } = state.route;
        blank.hidden = Boolean(id);
        body.hidden = !id;
        if (!id) return;
        const each = session(id);
        const one = talk(id);
        const isPrepared = position.prepare(one, each);
        scroller.keep(() => {
            guarded(() => drawHead(each), () => drawHead(undefined));
            drawLog(one, each, isPrepared);
            updateGuarded(composer.node, composer.draw);
        });
        announce();
        position.apply(one);
        look();
        if (translates(id)) loadTranslation();
        translation?.requestVisible(scroll, log);
        missed = position.missed(one);
        if (isPrepared && position.isFollowing()) dropOldItems(one);
        drawToEnd();
        if (each?.isUnopened && one.isLoaded) markOpened(each);
        if (each && !document.hidden && !position.isOpening && !missed) {
            if (each.sending?.marksRead && one.isLoaded) markRead(each);
            const at = newsOf(each);
            // Another tab may have marked it while it was open here.
            if (at && state.seen.get(id) !== at && one.isLoaded && !state.seen.isMarkedUnread(id)) {
                state.seen.set(id, at);
                changed();
            }
        }
    }

    /** The rows wait while the history for a position is loaded, so that they move only once. */
    function drawLog(one, each, isPrepared) {
        showEarlier(one, each);
        const isBlank = !isPrepared && position.isOpening;
        older.hidden = isBlank || (!one.next && !hasEarlier(one, each));
        older.disabled = one.isLoading || Boolean(one.isReadingBack);
        const names = [each?.customer?.name, each?.owner?.id];
        if (isBlank || (one.isGone && one.hidesMessages)) reconcile(log, [], null);
        else if (isPrepared) {
            const rows = [...earlierRows(one, names), ...timelineRows(one, names, position.unread)];
            reconcile(log, rows, timelineRow);
        }
        drawNote(one, each, isBlank || (!one.isLoaded && !one.items.size));
    }

    function drawToEnd() {
        toEnd.hidden = !missed && scroller.distanceToEnd() < NEAR_END;
        toEnd.classList.toggle('primary', missed > 0);
        setText(toEndLabel, missed ? t('talk.missed', { count: missed }) : t('talk.newest'));
    }

    function drawHead(each) {
        const stamp = each ? JSON.stringify([
            each.customer, each.state, each.owner, project(each.project).name, each.waitingSince,
            isMine(each), isAlerted(each), state.me.projects.length, state.route.area,
            each.replyDueAt, each.isOverdue, each.snoozedUntil, each.chat, each.reassignAt,
            isAboutToIdle(each),
        ]) : 'unknown';
        const hasMenu = Boolean(each) && needsMenu();
        const actions = each ? actionsFor(each).filter(({ isMain }) => isMain || !hasMenu) : [];
        if (!hasMenu) menu.close();
        reconcile(head, [
            { key: 'back', stamp: state.route.area },
            { key: 'title', stamp, each },
            { key: 'actions', actions, each, stamp: JSON.stringify([
                actions, isWritable(), each?.id, each?.version]) },
            hasMenu && { key: 'more', stamp: '' },
            !hasMenu && each && mayRecord(each) && { key: 'outcome', stamp: isWritable() },
            !hasMenu && each && { key: 'unread', stamp: '' },
            { key: 'panel', stamp: '' },
        ].filter(Boolean), headPart);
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
        if (key === 'more') return menu.button();
        if (key === 'unread') {
            return iconButton('unread', t('talk.markUnread'),
                () => act(session(shownID), 'mark-unread'));
        }
        if (key === 'outcome') {
            return h('button.bare.record-outcome', {
                type: 'button', disabled: !isWritable(), 'aria-label': t('talk.recordOutcome'),
                title: t('talk.recordOutcome'),
                onclick: () => startRecording(session(state.route.id)),
            }, icon('banknote'));
        }
        return iconButton('panel', t('talk.details'), togglePanel);
    }

    function drawNote(one, each, isWaiting) {
        const row = { key: 'note', one, each, isWaiting };
        row.stamp = JSON.stringify(
            [one.isGone, lossOf(one), one.problem?.title, isWaiting, one.isLoading]);
        reconcile(note, [row], noteFor);
    }

    return {
        node, draw,
        close: () => composer?.close(),
        focusComposer() {
            draw();
            composer?.focus();
        },
        routed() {
            const { id } = state.route;
            if (id !== shownID) {
                shownID = id;
                menu.close();
                state.seen.noteOpened(id);
                position = new Position(shownID, scroller, log);
                noteOpening(shownID);
                reconcile(log, [], null);
                releaseFiles();
                composer?.close();
                composer = id && openComposer(workOn(id), () => sent(id));
                if (id) body.append(composer.node);
                announce = openAnnouncer(id, log, spoken);
            }
            const ordinal = takeLinkedItem();
            if (ordinal) position.want({ id: shownID, ordinal });
            draw();
        },
    };
}

/** The ordinal in an address such as `#/all/12?item=3`. It is removed, so it is used only once. */
function takeLinkedItem() {
    const { query } = state.route;
    const ordinal = query?.get('item');
    if (!ordinal) return null;
    query.delete('item');
    history.replaceState(null, '', location.hash.split('?')[0]);
    return ordinal;
}

function title(each) {
    if (!each) return h('div.title', h('h1', t('talk.session')));
    const { customer } = each;
    return h('div.title', face(customer.name, `${customer.id}`),
        h('div', heading(each), h('p', standing(each))));
}

/** A topic's name gets a line of its own if it does not fit beside the group's. */
function heading({ customer: { name }, chat }) {
    if (!chat?.topic || !name.includes(' / ')) return h('h1', { dir: 'auto' }, name);
    const group = `${chat.title} / `;
    const at = name.startsWith(group) ? group.length : name.indexOf(' / ') + ' / '.length;
    return h('h1.of-topic', { dir: 'auto', title: name },
        h('span', name.slice(0, at)), h('span.topic', name.slice(at)));
}

/** The most urgent part comes first, because a narrow header cuts off the end. */
function standing(each) {
    const warning = isAboutToIdle(each) ? 'talk.status.idleSoon' : 'talk.status.moves';
    return [
        each.reassignAt
            && [h('strong.waits', t(warning, { time: clock(each.reassignAt) })), ' · '],
        (each.replyDueAt || each.isOverdue) && [targetMark(each), ' · '],
        isConnectedChat(each) && [h('bdi', chatPlace(each.customer.kind, each.chat)), ' · '],
        statusOf(each),
        isAlerted(each) && [' · ', h('strong.waits', t('talk.status.noFirstReply'))],
        state.me.projects.length > 1 && [' · ', labelled(project(each.project))],
    ];
}

function statusOf(each) {
    if (each.state === 'bot') return t('list.tab.bot');
    if (isProfileOnly(each)) return t('talk.status.profileOnly');
    if (each.state === 'completed') {
        const hadBot = each.botOnly && each.lastMessage;
        return t(hadBot ? 'talk.status.botOnly' : 'talk.status.completed');
    }
    if (each.state === 'unassigned') {
        const time = each.waitingSince && since(each.waitingSince);
        return h('strong.waits', parts('talk.status.waiting', { time }));
    }
    const owner = t('event.kind.assigned', { to: nameOf(each.owner) });
    if (!each.snoozedUntil) return owner;
    return `${t('list.snoozedUntil', { time: dayAndTime(each.snoozedUntil) })} · ${owner}`;
}

/** The actions that have no button in a narrow window. */
function menuEntries(each) {
    const entry = (action) => ({
        ...action,
        run: () => act({ ...session(each.id) ?? each, version: each.version }, action.verb),
    });
    return [
        ...actionsFor(each).filter(({ isMain }) => !isMain),
        ...mayRecord(each)
            ? [{ verb: 'record-outcome', name: t('talk.recordOutcome'), icon: 'banknote' }] : [],
    ].map((action) => ({ ...action, isOff: action.isOff || !isWritable() }))
        .concat({ verb: 'mark-unread', name: t('talk.markUnread'), icon: 'unread' }).map(entry);
}

function actionButton(each, action) {
    return h(action.isMain ? 'button.main' : 'button', {
        type: 'button', disabled: action.isOff || !isWritable(), 'aria-label': action.name,
        title: action.isOff ? action.whyOff ?? cannotTakeText(each) : action.name,
        // A double click would act on the next session too.
        onclick: async ({ currentTarget: button, detail }) => {
            if (detail > 1) return;
            button.disabled = true;
            // New messages change the session without redrawing this button.
            await act({ ...session(each.id) ?? each, version: each.version }, action.verb);
            if (!button.isConnected) return;
            button.disabled = false;
            // A key press that was refused has lost the focus with the disabled button.
            if (!detail && document.activeElement === document.body) restFocus();
        },
    }, icon(action.icon), h('span', action.name));
}

/** Why a timer took a conversation from this agent, if one did. */
const lossOf = ({ id }) => lostSessions().find((each) => each.session === id)?.reason;

function noteFor({ one, each, isWaiting }) {
    if (one.isGone && lossOf(one)) {
        return h('div.trouble', icon('info'), h('p.title', t('lost.heading')),
            h('p', t(`lost.reason.${lossOf(one)}`), ' ', t('lost.noMessages')));
    }
    if (one.isGone) {
        return h('div.trouble', icon('info'), h('p.title', t('talk.gone.title')),
            h('p', t(one.lastState === 'bot' ? 'talk.gone.bot' : 'talk.gone.text')));
    }
    if (one.problem) {
        return each
            ? h('p.said', explain(one.problem), ' ', retryButton(() => loadTalk(one.id)))
            : trouble(one.problem, () => loadTalk(one.id));
    }
    if (isWaiting) {
        return h('p.quiet', { role: 'status' }, t('talk.loading'));
    }
    return h('span');
}
