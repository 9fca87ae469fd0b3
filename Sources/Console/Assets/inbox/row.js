// The content of one row of the session list.

import { face, h, icon, set } from '../lib/dom.js';
import { clock, dayAndTime, duration, since } from '../lib/format.js';
import { nodeTime } from '../lib/node.js';
import { parts, t } from '../lib/i18n.js';
import { inlineLines } from '../lib/lines.js';
import { updateGuarded } from '../lib/placeholder.js';
import {
    isAlerted, isConnectedChat, isEdited, isEditedLate, isMine, isProfileOnly, isUnanswered, newsOf,
    project, state,
} from '../state/store.js';
import { unsentParts } from '../state/unsent.js';
import { targetMark } from './target.js';
import { chatKindIcon, chatPlace, said } from '../lib/words.js';

const MOST_ON_BADGE = 99;
const DRAFT_PREVIEW = 120;
const DAY = 86_400_000;

/** Everything that a row shows. A row is redrawn when one of these values changes. */
export function rowModel(each, area) {
    const isOpen = each.id === state.route.id;
    const isForMe = isMine(each) || each.state === 'unassigned';
    const needsMe = (isForMe && isUnanswered(each)) || isEditedLate(each);
    const hasProjects = state.me.projects.length > 1 && !state.project;
    const drafts = isOpen ? [] : unsentParts(each.id).drafts;
    const isMarked = state.seen.isMarkedUnread(each.id);
    return {
        each,
        area,
        isOpen,
        isSelected: state.selection?.has(each.id),
        isUnread: isMarked || (needsMe && state.seen.get(each.id) !== newsOf(each)),
        hasAlert: isAlerted(each),
        draft: drafts[0]?.text.slice(0, DRAFT_PREVIEW),
        draftKinds: [...new Set(drafts.map(({ kind }) => kind))].join(),
        projectName: hasProjects ? project(each.project).name : '',
    };
}

/** Fills a row's link. The link itself stays, and with it the focus and a click under way. */
export function fillRow(link, model) {
    const { each, area, isOpen, isUnread } = model;
    link.className = isUnread ? 'session fresh' : 'session';
    link.setAttribute('href', `#/${area}/${each.id}`);
    const checked = model.isSelected?.toString();
    set(link, { role: checked && 'checkbox', 'aria-checked': checked });
    link.ariaCurrent = isOpen ? 'true' : null;
    updateGuarded(link, () => fillContent(link, model));
}

function fillContent(link, model) {
    const { each } = model;
    const { customer, lastMessage } = each;
    const waitsSince = each.waitingSince ?? each.unansweredSince;
    link.replaceChildren(
        face(customer.name, customer.id),
        h('span.lines',
            h('span.top',
                h('strong', { dir: 'auto' }, customer.name),
                waitsSince ? waitingTime(waitsSince) : since(lastMessage?.at ?? each.openedAt)),
            h('span.preview-line', h('span.text', { dir: 'auto' }, preview(model)), badge(model)),
            labels(model)));
}

function waitingTime(at) {
    // After a day, `since` shows a date instead of a duration.
    const key = nodeTime() - Date.parse(at) < DAY ? 'list.waitingFor' : 'list.waitingSince';
    return h('span.waits', parts(key, { time: since(at) }));
}

function preview({ each: { lastMessage: last }, draft, draftKinds }) {
    if (draft) {
        const kinds = draftKinds.split(',').map((kind) => t(`list.draftOf.${kind}`)).join(' + ');
        return [h('i.draft', { dir: 'auto' }, t('list.draft', { kinds })), ' ', inlineLines(draft)];
    }
    if (!last) return t('list.noMessage');
    // Under its title, a Mini App's data is raw and cut off.
    const summary = last.kind === 'web_app_data' ? last.text.split('\n')[0] : last.text;
    return [
        last.from === 'agent' && [icon('back'), h('bdi.unseen', t('list.agentReply'), ' ')],
        last.from === 'bot' && [icon('bot'), h('bdi.unseen', t('list.botReply'), ' ')],
        last.author && [h('bdi.last-author', last.author), ': '],
        last.forwarded && [h('i', { dir: 'auto' }, t('list.forwarded')), ' '],
        last.summary ? h('i', inlineLines(summary)) : inlineLines(said(last)),
    ];
}

function badge({ each, isUnread }) {
    if (!isUnanswered(each) && !isUnread) return null;
    const count = each.unread;
    if (!count && state.seen.isMarkedUnread(each.id)) {
        return [h('span.unread.dot'), h('span.unseen', t('list.markedUnread'))];
    }
    const shown = count > MOST_ON_BADGE ? `${MOST_ON_BADGE}+` : count;
    return [
        h('span.unread', { 'aria-hidden': 'true' }, shown),
        h('span.unseen', t(isUnread ? 'list.unread' : 'list.unanswered', { count })),
    ];
}

/** A session's state or owner, for lists that mix them. */
export function standingOf(each) {
    if (isProfileOnly(each)) return t('talk.status.profileOnly');
    if (each.state === 'completed') return t('list.tab.completed');
    if (each.state === 'unassigned') return t('list.unassigned');
    if (each.state === 'bot') return t('list.tab.bot');
    return isMine(each) ? t('list.assignedToYou') : each.owner?.name;
}

/** Whether the customer waits again because the last reply failed or may not have arrived. */
const isUndelivered = (each) => isUnanswered(each) && !isEdited(each)
    && each.lastMessage?.from === 'agent' && each.lastMessage.kind !== 'deleted'
    && !each.lastMessage.author;

function labels({ each, area, hasAlert, projectName }) {
    const standing = ['all', 'alerted', 'undelivered'].includes(area) && standingOf(each);
    const found = [
        targetMark(each),
        hasAlert && h('span.alerted', t('list.tab.alerted')),
        (each.undelivered || isUndelivered(each)) && h('span.alerted', t('list.undelivered')),
        isEdited(each) && (isUnanswered(each) || each.lastOwner) && h('span', t('list.edited')),
        each.snoozedUntil && h('span', icon('snooze'),
            t('list.snoozedUntil', { time: dayAndTime(each.snoozedUntil) })),
        each.isUnopened && !each.wokeAt && h('span.alerted', each.openDueAt
            ? t('list.unopenedUntil', { time: clock(each.openDueAt) }) : t('list.unopened')),
        each.reassignAt
            && h('span.alerted', t('list.reassignAt', { time: clock(each.reassignAt) })),
        each.state === 'unassigned' && each.headStartSeconds
            && h('span', t('list.headStart', { time: duration(each.headStartSeconds) })),
        each.wokeAt && h('span.woke', icon('snooze'),
            t(each.isUnopened ? 'list.wokeUnopened' : 'list.woke')),
        isConnectedChat(each) && h('span', icon(chatKindIcon(each.customer.kind)),
            chatPlace(each.customer.kind, each.chat)),
        standing && h('span', standing),
        projectName && h('span', projectName),
        each.source?.name && h('span', icon('link'), each.source.name),
        ...(each.tags ?? []).map((tag) => h('span.label-tag', tag)),
    ].filter(Boolean);
    return found.length > 0 && h('span.tags', found);
}
