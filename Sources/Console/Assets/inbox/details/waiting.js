// The card that explains why a session is waiting and offers the fixes.

import { get } from '../../lib/api.js';
import { select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { duration } from '../../lib/format.js';
import { has, locale, t } from '../../lib/i18n.js';
import { about, inform, trouble } from '../../lib/notice.js';
import { isAssignable, moment, reasonTexts } from '../../lib/words.js';
import { alertsAbout, customerName } from '../../state/alerts.js';
import { isWritable, manages, project, state, talk } from '../../state/store.js';
import { candidates, nameOf } from '../decision.js';
import { applyRelease, assign, joinAndTake, mayApply, roleFor } from './fixes.js';

/** Time and other agents' workload change the answer without an event. In milliseconds. */
const REFRESH = 10_000;
/** Releases beyond this many are behind a disclosure. */
const SHOWN = 3;
/** The API counts no more sessions than this ahead in the queue. */
const MAX_AHEAD = 100;
const LIST = new Intl.ListFormat(locale, { style: 'narrow' });
const OPENING = new Intl.DateTimeFormat(locale, {
    weekday: 'long', day: 'numeric', month: 'long', hour: '2-digit', minute: '2-digit',
    timeZoneName: 'short',
});

/** The card of one session inside `host`. Returns { row(session), stop() }. */
export function waitingCard(host, redraw) {
    const view = { assignee: null, isExpanded: false, isBusy: false, run };
    let detail = null;
    let problem = null;
    let stamp = '';
    let inputs = null;
    let timer = null;
    let turn = 0;

    function stop() {
        turn += 1;
        clearTimeout(timer);
        [inputs, detail, problem, stamp] = [null, null, null, ''];
    }

    async function load() {
        if (!inputs || !host.isConnected) return;
        const mine = ++turn;
        clearTimeout(timer);
        const answer = await get(`/sessions/${inputs.id}`).catch((failure) => ({ failure }));
        if (mine !== turn) return;
        [detail, problem] = [answer.data, answer.failure];
        const { version, blockers, releases, waiting, headStartSeconds } = detail ?? {};
        stamp = JSON.stringify(
            [version, blockers, releases, waiting, headStartSeconds, problem?.code]);
        timer = setTimeout(load, REFRESH);
        redraw();
    }

    /** Runs one fix at a time. */
    async function run(fix) {
        if (view.isBusy) return;
        view.isBusy = true;
        const [name, alert] = [customerName(), alertsAbout()];
        const outdated = { detail: t('why.outdated'), subject: state.route.id };
        try {
            await fix();
        } catch (failure) {
            const isOutdated = ['version_conflict', 'needs_confirmation'].includes(failure.code);
            if (isOutdated) inform(about(name, t('why.notApplied')), outdated);
            else alert(failure, failure.isUncertain ? undefined : t('why.notApplied'));
        }
        await load();
        view.isBusy = false;
    }

    function row(each) {
        if (each.state !== 'unassigned') {
            stop();
            return null;
        }
        const before = inputs;
        inputs = {
            id: each.id, version: each.version, project: project(each.project).index,
            blockers: talk(each.id).blockers && JSON.stringify(talk(each.id).blockers),
        };
        const isStale = !before || before.version !== inputs.version
            || before.project !== inputs.project
            || (before.blockers && before.blockers !== inputs.blockers);
        if (isStale) load();
        return {
            key: 'waiting', stamp: `${stamp} ${isWritable()} ${manages(each.project)}`,
            part: () => h('section.card.why', h('h2', t('why.waiting')),
                problem ? trouble(problem, load)
                    : detail?.blockers ? content(detail, view) : h('p.hint', t('common.loading'))),
        };
    }

    return { row, stop };
}

function content(detail, view) {
    const { blockers, waiting = {} } = detail;
    const isManager = manages(detail.project);
    // Without a known opening, the time in a release is only the end of the resolved hours.
    const releases = (detail.releases ?? [])
        .filter(({ code }) => code !== 'time' || !waiting.closed || waiting.opensAt);
    return [
        h('div.why-summary', summary(detail, waiting).map((text) => h('p', text))),
        isManager && directFix(detail, view),
        releases.length > 0 && releaseList(detail, releases, view),
        !releases.length && !waiting.assignable && blockers.length > 0
            && h('p.hint', t('why.noSingleFix')),
        detail.triedAll === false && h('p.hint', t('why.notAllTried')),
        !isManager && h('p.hint', t(detail.canClaim ? 'why.youCanClaim' : 'why.managerCanAssign')),
        blockers.length > 0 && [h('h3', t('why.agents')), candidates(blockers)],
    ];
}

/** Every sentence that is true of the wait. */
function summary({ blockers, headStartSeconds }, waiting) {
    const { claimOnly, closed, opensAt, ahead, assignable, backlogUntil } = waiting;
    const isAnyoneFree = assignable || blockers.some(({ reasons }) => !reasons.length);
    return [
        !blockers.length && t('why.noMembers'),
        closed && (opensAt ? t('why.closed', { time: OPENING.format(new Date(opensAt)) })
            : t('why.closedIndefinitely')),
        claimOnly && t('why.claimOnly'),
        assignable && t('why.assignable'),
        !isAnyoneFree && blockers.length > 0 && t('why.nobodyAvailable'),
        backlogUntil && t('why.backlog', { time: moment(backlogUntil) }),
        headStartSeconds > 0 && t('why.headStart', { time: duration(headStartSeconds) }),
        ahead > 0 && t(ahead < MAX_AHEAD ? 'why.ahead' : 'why.aheadMany', { count: ahead }),
    ].filter(Boolean);
}

function fixButton(spec, label, view, fix) {
    return h(spec, { type: 'button', disabled: !isWritable(), onclick: () => view.run(fix) },
        label);
}

/** The fix that a manager always has: assigning the session, if necessary to themselves. */
function directFix(detail, view) {
    const weights = { neverSignedIn: 9, offline: 4, away: 2, idle: 2, onPhone: -0.5 };
    const weight = ({ reasons }) => reasons
        .reduce((sum, { code }) => sum + (weights[code] ?? 1), 0);
    const choices = detail.blockers.filter(isAssignable).sort((a, b) => weight(a) - weight(b));
    if (!choices.length) {
        return h('div.why-fix',
            fixButton('button.primary', t('why.join'), view, () => joinAndTake(detail)),
            h('p.hint', t('why.joinEffect')),
            h('a', { href: `#/admin/projects/${detail.project}/team` }, t('why.openTeam')));
    }
    const chosen = () => choices.find(({ agent }) => agent.id === view.assignee) ?? choices[0];
    const effect = h('p.hint');
    const describe = () => {
        const codes = chosen().reasons.map(({ code }) => code).filter((code) => code !== 'onPhone');
        const reasons = LIST.format(reasonTexts(codes));
        effect.textContent = reasons ? t('why.assignDespite', { reasons }) : t('why.assignEffect');
    };
    const control = select(choices.map(({ agent }) => [agent.id, nameOf(agent)]),
        chosen().agent.id, {
            'aria-label': t('why.assignTo'),
            onchange: () => {
                view.assignee = control.value;
                describe();
            },
        });
    describe();
    return h('div.why-fix', h('div.why-assign', control,
        fixButton('button.primary', t('why.assignNow'), view,
            () => assign(detail, chosen().agent, chosen().reasons.length > 0))), effect);
}

function releaseList(detail, releases, view) {
    // What the user can do comes first, and changes for one agent before those for the project.
    const rank = (release) => (release.code === 'time' ? 0
        : (mayApply(release, detail) ? 1 : 3) + (release.agent ? 0 : 1));
    const rows = releases.toSorted((a, b) => rank(a) - rank(b))
        .map((release) => releaseRow(release, detail, view));
    return [
        // An agent who becomes available takes the earliest session, which may be another one.
        h('h3', t(detail.waiting?.ahead > 0 ? 'why.queueFixes' : 'why.fixes')),
        h('ul', rows.slice(0, SHOWN)),
        rows.length > SHOWN && h('details', {
            open: view.isExpanded, ontoggle: ({ target }) => { view.isExpanded = target.open; },
        }, h('summary', t('why.moreFixes', { count: rows.length - SHOWN })),
        h('ul', rows.slice(SHOWN))),
    ];
}

function releaseRow(release, detail, view) {
    const { agent, limit, until } = release;
    const isOwnStatus = release.code === 'notAway' && agent.id === state.me.agent.id;
    const code = isOwnStatus ? 'notAwayYou' : `${release.code}${limit === 0 ? 'Removed' : ''}`;
    if (!has(`why.release.${code}`)) return h('li.why-fix', h('p', release.text));
    const values = { name: agent?.name, limit, time: until && moment(until) };
    const text = t(`why.release.${code}`, values);
    const role = roleFor(release);
    const row = h('li.why-fix', { 'data-release': release.code }, h('p', text));
    if (mayApply(release, detail)) {
        const button = fixButton('button.quiet', t('why.apply'), view,
            () => applyRelease(release, detail, text));
        button.setAttribute('aria-label', t('why.applyLabel', { change: text }));
        row.append(button, h('p.hint', t(`why.effect.${release.code}`, values)));
    } else if (role) {
        row.append(h('p.hint', t(`why.who.${role}`, values)));
    }
    return row;
}
