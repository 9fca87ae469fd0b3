// A broadcast that was started: its progress, its figures and the actions on it.

import { get } from '../../lib/api.js';
import { ask, select } from '../../lib/dialog.js';
import { h, set, setText } from '../../lib/dom.js';
import { labelled, number, percent } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { DEFAULT, languagesOf, textIn } from '../menus/model.js';
import { languageName } from '../menus/words.js';
import { pageHead, tiles } from '../page.js';
import { refreshing, updateChildren } from '../refresh.js';
import { act, deleteBroadcast } from './actions.js';
import { fixedConditions } from './audience.js';
import { fromDocument, textsOf } from './draft.js';
import { preview } from './preview.js';
import { countOf, listsHint } from './recipients.js';
import {
    addressOf, audienceName, facts, handled, hasOutcomes, isWaiting, pathOf, problemNote,
    revenueLines, statePill, timeWithZone,
} from './words.js';

const DELIVERY = ['sent', 'uncertain', 'failed', 'blocked', 'skipped'];

const shareOfSent = ({ report }, count) => report.sent > 0
    && t('broadcast.shareOfSent', { share: percent(Math.min(count / report.sent, 1)) });

/** The customers who pressed each button. Empty if the broadcast has no buttons of its own. */
function presses(project, broadcast) {
    const figure = ({ label, url }, button) => {
        const [name, count] = [textIn(label, DEFAULT), broadcast.presses[button]];
        if (count === null) {
            return [h('bdi', name), '–',
                url ? t('broadcast.presses.url') : t('broadcast.presses.notCounted')];
        }
        return [h('bdi', name), countOf(project, broadcast, count,
            t('broadcast.presses.of', { name }), { list: 'pressed', button }),
        shareOfSent(broadcast, count)];
    };
    const buttons = fromDocument(broadcast).buttons.map(figure);
    return buttons.length ? [h('h2', t('broadcast.presses.title')), tiles(buttons)] : [];
}

function figures(project, broadcast) {
    const { report } = broadcast;
    const count = (list) =>
        countOf(project, broadcast, report[list], t(`broadcast.report.${list}`), { list });
    const figure = (name, value, remark) => [t(`broadcast.report.${name}`), value, remark];
    const share = (name) => figure(name, count(name), shareOfSent(broadcast, report[name]));
    const revenue = figure('revenue', report.revenue.length ? revenueLines(broadcast) : '–',
        t('broadcast.meaning.revenue'));
    const meaning = (name) => (name === 'failed' && report.walletBlocked
        ? t('broadcast.walletBlocked', { number: number(report.walletBlocked) })
        : t(`broadcast.meaning.${name}`));
    return [
        h('h2', t('broadcast.delivery')),
        tiles(DELIVERY.map((name) => figure(name, count(name), meaning(name)))),
        h('h2', t('broadcast.response')),
        tiles([share('answered'), share('unsubscribed'),
            ...(hasOutcomes(project) || report.revenue.length ? [revenue] : [])]),
        ...presses(project, broadcast), h('p.hint', listsHint(project, broadcast)),
    ];
}

function details(broadcast) {
    const { createdBy, startAt, startedAt, endedAt, recipients } = broadcast;
    return facts([
        [t('broadcast.audience.label'), audienceName(broadcast)],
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
function message(context, broadcast) {
    const content = fromDocument(broadcast);
    const languages = [DEFAULT, ...languagesOf(textsOf(content))];
    const choice = select(languages.map((each) => [each, languageName(each)]), DEFAULT, {
        'aria-label': t('menu.language.label'), onchange: () => view.draw(content, choice.value),
    });
    const view = preview(context, languages.length > 1 && choice);
    view.draw(content, DEFAULT);
    const isFileGone = broadcast.fileId && !broadcast.file;
    if (isFileGone) view.node.append(h('p.hint', t('broadcast.file.gone')));
    return view.node;
}

/** `first` is the broadcast as it was loaded. Returns { node, stop() }. */
export function broadcastReport(context, first) {
    const { project, reopen, filterChoices } = context;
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
            h('div.mn-side', h('section.card.bc-progress', status, bar, count, about,
                first.filter && fixedConditions(filterChoices, first.filter)), results),
            message(context, first)));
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
        // The audience can grow while the broadcast is sent.
        const total = Math.max(recipients, handled(latest));
        set(bar, { max: total || 1, value: handled(latest) });
        bar.hidden = count.hidden = !startedAt || state === 'done';
        setText(count, t('broadcast.handledOf', { handled: handled(latest), total }));
        updateChildren(about, details(latest));
        results.hidden = !startedAt;
        updateChildren(results, ...figures(project, latest));
        const { list } = focused.dataset;
        if (list && !focused.isConnected) results.querySelector(`[data-list="${list}"]`)?.focus();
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
