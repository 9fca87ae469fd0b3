// A broadcast that was started: its progress, its figures and the actions on it.

import { get } from '../../lib/api.js';
import { ask, select } from '../../lib/dialog.js';
import { h, set, setText } from '../../lib/dom.js';
import { labelled, number, percent } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { DEFAULT, languagesOf } from '../menus/model.js';
import { languageName } from '../menus/words.js';
import { pageHead, tiles } from '../page.js';
import { refreshing, updateChildren } from '../refresh.js';
import { act, deleteBroadcast } from './actions.js';
import { fromDocument, textsOf } from './draft.js';
import { preview } from './preview.js';
import {
    addressOf, facts, handled, hasOutcomes, isWaiting, pathOf, problemNote, revenueLines,
    segmentName, statePill, timeWithZone,
} from './words.js';

const DELIVERY = ['sent', 'uncertain', 'failed', 'blocked', 'skipped'];

function figures(project, broadcast) {
    const { report } = broadcast;
    const figure = (name, value, remark) => [t(`broadcast.report.${name}`), value, remark];
    const share = (name) => figure(name, number(report[name]), report.sent > 0
        && t('broadcast.shareOfSent', { share: percent(Math.min(report[name] / report.sent, 1)) }));
    const revenue = figure('revenue', report.revenue.length ? revenueLines(broadcast) : '–',
        t('broadcast.meaning.revenue'));
    const meaning = (name) => (name === 'failed' && report.walletBlocked
        ? t('broadcast.walletBlocked', { number: number(report.walletBlocked) })
        : t(`broadcast.meaning.${name}`));
    return [
        h('h2', t('broadcast.delivery')),
        tiles(DELIVERY.map((name) => figure(name, number(report[name]), meaning(name)))),
        h('h2', t('broadcast.response')),
        tiles([share('answered'), share('unsubscribed'),
            ...(hasOutcomes(project) || report.revenue.length ? [revenue] : [])]),
    ];
}

function details(broadcast) {
    const { createdBy, startAt, startedAt, endedAt, recipients } = broadcast;
    return facts([
        [t('broadcast.segment.label'), segmentName(broadcast)],
        recipients !== null && [t('broadcast.recipients'), number(recipients)],
        startAt && [t('broadcast.scheduledFor'), timeWithZone(startAt)],
        startedAt && [t('broadcast.startedAt'), timeWithZone(startedAt)],
        endedAt && [t('broadcast.endedAt'), timeWithZone(endedAt)],
        createdBy && [t('broadcast.createdBy'), labelled(createdBy)],
    ].filter(Boolean));
}

const note = (broadcast) => problemNote(broadcast)
    || (isWaiting(broadcast) && h('p.hint', t('broadcast.waitingText')));

/** The message, with a choice among its language versions. */
function message(project, broadcast) {
    const content = fromDocument(broadcast);
    const languages = [DEFAULT, ...languagesOf(textsOf(content))];
    const choice = select(languages.map((each) => [each, languageName(each)]), DEFAULT, {
        'aria-label': t('menu.language.label'), onchange: () => view.draw(content, choice.value),
    });
    const view = preview(project, languages.length > 1 && choice);
    view.draw(content, DEFAULT);
    const isFileGone = broadcast.fileId && !broadcast.file;
    if (isFileGone) view.node.append(h('p.hint', t('broadcast.file.gone')));
    return view.node;
}

/** `first` is the broadcast as it was loaded. Returns { node, stop() }. */
export function broadcastReport({ project, reopen }, first) {
    let broadcast = first;
    let isBusy = false;
    const button = (spec, name, change) => h(spec, {
        // The second click of a double click would hit the button that has replaced this one.
        type: 'button', onclick: ({ detail }) => detail < 2 && run(change),
    }, name);
    const posting = (verb) => () => act(project, broadcast, verb);
    const buttons = {
        unschedule: button('button', t('broadcast.unschedule'), posting('pause')),
        pause: button('button', t('broadcast.pause'), posting('pause')),
        resume: button('button.primary', t('broadcast.resume'), resume),
        cancel: button('button', t('broadcast.cancel.open'), cancel),
        remove: button('button', t('common.delete'), remove),
    };
    const copy = h('a.button', { href: `${addressOf(project, 'new')}&copy=${first.id}` },
        t('broadcast.duplicate'));
    const status = h('div.bc-status', { role: 'status', tabindex: '-1' });
    const bar = h('progress', { 'aria-label': t('broadcast.progress') });
    const [count, about, results] = [h('p'), h('div'), h('section.bc-figures')];
    const content = h('div.mn-editor',
        pageHead(first.name, null, Object.values(buttons), copy),
        h('div.bc-panes',
            h('div.mn-side', h('section.card.bc-progress', status, bar, count, about), results),
            message(project, first)));
    const live = refreshing(content, async () => (await get(pathOf(project, first.id))).data, show);

    function show(latest) {
        const { state, startedAt, recipients } = latest;
        // Elsewhere it may have been made a draft, edited and started again between two requests.
        const contentOf = (each) => JSON.stringify(fromDocument(each));
        if (state === 'draft' || contentOf(latest) !== contentOf(first)) {
            reopen(first.id);
            return;
        }
        broadcast = latest;
        const focused = document.activeElement;
        const hasEnded = ['done', 'cancelled'].includes(state);
        buttons.unschedule.hidden = state !== 'scheduled' || Boolean(startedAt);
        buttons.pause.hidden = !startedAt || !['scheduled', 'sending'].includes(state);
        buttons.resume.hidden = state !== 'paused';
        buttons.cancel.hidden = hasEnded;
        buttons.remove.hidden = !hasEnded;
        if (focused.hidden) status.focus();
        updateChildren(status, statePill(latest), note(latest));
        // The segment can grow while the broadcast is sent.
        const total = Math.max(recipients, handled(latest));
        set(bar, { max: total || 1, value: handled(latest) });
        bar.hidden = count.hidden = !startedAt || state === 'done';
        setText(count, t('broadcast.handledOf', { handled: handled(latest), total }));
        updateChildren(about, details(latest));
        results.hidden = !startedAt;
        updateChildren(results, ...figures(project, latest));
    }

    /** Not `disabled`, which would take the focus away. */
    function setBusy(value) {
        isBusy = value;
        for (const each of Object.values(buttons)) set(each, { 'aria-disabled': String(value) });
    }

    async function run(change) {
        if (isBusy) return;
        setBusy(true);
        try {
            await change();
        } catch (problem) {
            if (problem.code === 'wrong_state') alertOf(problem, t('broadcast.conflict.title'));
            else alertOf(problem);
        }
        await live.now();
        setBusy(false);
    }

    async function resume() {
        if (broadcast.warning && !await ask(t('broadcast.resumeHeld', broadcast),
            t('broadcast.problem.backupRestored'), t('broadcast.resume'))) return;
        await act(project, broadcast, 'resume');
    }

    async function cancel() {
        if (await ask(t('broadcast.cancel.title', broadcast), t('broadcast.cancel.text'),
            t('broadcast.cancel.verb'))) await act(project, broadcast, 'cancel');
    }

    async function remove() {
        if (!await deleteBroadcast(project, broadcast) || !content.isConnected) return;
        live.stop();
        location.hash = addressOf(project);
    }

    return live;
}
