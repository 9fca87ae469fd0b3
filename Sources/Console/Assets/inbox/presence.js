// The agent's status: whether new sessions would be assigned to them, and if not, why.

import { get, put } from '../lib/api.js';
import { h, set, setText } from '../lib/dom.js';
import { has, t } from '../lib/i18n.js';
import { nodeTime } from '../lib/node.js';
import { queued } from '../lib/modules.js';
import { alertNotLoaded, alertOf } from '../lib/notice.js';
import { moment } from '../lib/words.js';
import { absorbAgent, isWritable, listed, project, state } from '../state/store.js';

/** Changes of a project's settings are not pushed, so the status is also read at intervals. */
const READ_EVERY = 10_000;
/** The shortest time between two reads, in milliseconds. */
const READ_PAUSE = 300;

/** The API's reasons, the most fundamental first. */
const ORDER = ['cannotReply', 'overSeat', 'notInScope', 'linkRestricted', 'claimOnly',
    'outsideHours', 'atCapacity', 'rateLimited', 'unopened', 'notReceiving', 'onPhone'];

/** The reasons that are also a presence, and so apply to every project. */
const ABSENCES = ['away', 'idle', 'offline'];

/** The short name of a reason, and its explanation. */
function words(code, figures = {}) {
    const { open, openLimit: count, opensAt, rateLimitedUntil } = figures;
    const known = has(`presence.name.${code}`) ? code : 'other';
    const end = code === 'outsideHours' ? opensAt : rateLimitedUntil;
    const time = end && moment(end);
    const why = code === 'outsideHours' && !time ? t('presence.closed')
        : t(`presence.why.${known}`, { open, count, time });
    return { name: t(`presence.name.${known}`), why };
}

/** A project's reasons, without those that the agent's presence already gives. */
function reasonsIn({ reasons }) {
    if (reasons.includes('cannotReply')) return ['cannotReply'];
    const rank = (code) => (ORDER.includes(code) ? ORDER.indexOf(code) : ORDER.length);
    return reasons.filter((code) => !ABSENCES.includes(code) && code !== 'neverSignedIn')
        .sort((a, b) => rank(a) - rank(b));
}

/** The latest end of the agent's availability on their phone; undefined if there is none. */
const phoneUntil = (status) => status?.projects.map((each) => each.phoneUntil)
    .filter(Boolean).sort().at(-1);

/** The one status to show, as { dot, name, why }. `status` is the response of /me/status. */
function summary(seen, status) {
    if (seen === 'unknown') {
        return { dot: 'offline', ...words(state.link === 'lost' ? 'lost' : 'connecting') };
    }
    if (state.isReadOnly) return { dot: 'offline', ...words('readOnly') };
    if (seen !== 'receiving') {
        if (phoneUntil(status)) return { dot: 'hidden', ...words('onPhone') };
        const code = seen === 'hidden' ? 'notReceiving' : seen;
        return { dot: seen, ...words(code) };
    }
    if (!status) return { dot: 'offline', ...words('connecting') };
    const all = status.projects.map((each) => ({ ...each, code: reasonsIn(each)[0] }));
    if (!all.length) return { dot: 'idle', ...words('noProject') };
    const replying = all.filter(({ code }) => code !== 'cannotReply');
    const blocked = (replying.length ? replying : all).filter(({ code }) => code);
    if (blocked.length < replying.length) {
        const { open, openLimit } = status;
        const load = openLimit ? t('presence.why.atCapacity', { open, count: openLimit })
            : t('presence.load', { count: open });
        const part = { open: replying.length - blocked.length, count: replying.length };
        return {
            dot: 'receiving', name: t('status.online'),
            why: blocked.length ? t('presence.someProjects', part) : load,
        };
    }
    const shared = reasonsIn(blocked[0])
        .find((code) => blocked.every((each) => each.reasons.includes(code)));
    const [first, ...others] = blocked.map((each) => words(shared ?? each.code, each));
    if (others.every(({ why }) => why === first.why)) return { dot: 'idle', ...first };
    const isSame = others.every(({ name }) => name === first.name);
    return { dot: 'idle', ...words('other'), ...(isSame && { name: first.name }) };
}

function projectRow(each, seen) {
    const absence = ABSENCES.includes(seen) ? [seen] : [];
    const rules = reasonsIn(each);
    const reasons = [...absence, ...rules].map((code) => words(code, each));
    const isOnlyAbsent = reasons.length > 0 && rules.every((code) => code === 'notReceiving');
    return h('li', h(reasons.length ? 'span.dot.idle' : 'span.dot.receiving'),
        h('div', h('p.title', project(each.id).name),
            reasons.map((reason) => h('p.hint', t('presence.reason', reason))),
            !reasons.length && h('p.hint', t('presence.eligible')),
            each.phoneUntil
                && h('p.hint', t('presence.phoneUntil', { time: moment(each.phoneUntil) })),
            isOnlyAbsent && each.assignsOffline && h('p.hint', t('presence.assignsOffline'))));
}

/** Builds the status with its switch. Returns { node, draw, close }. */
export function openStatus() {
    const toggle = h('button.switch', {
        type: 'button', role: 'switch', 'aria-label': t('presence.switch'),
        title: t('presence.switchHint'), onclick: switched,
    }, h('span.knob'));
    const belief = h('span.belief');
    const why = h('span.beliefwhy');
    const [overview, phoneHost] = [h('div'), h('div.phonesection', { hidden: true })];
    const details = h('div.menu.statusmenu', {
        id: 'status-details', popover: true, role: 'group', 'aria-label': t('common.status'),
        onbeforetoggle: (event) => {
            isOpen = event.newState === 'open';
            if (isOpen) read();
            draw();
        },
    }, overview, phoneHost);
    const node = h('div.presence', h('div', { role: 'status' }, h('button.statusbutton', {
        type: 'button', popovertarget: 'status-details', title: t('presence.details'),
    }, belief, why)), toggle, details);
    let [phoneLoading, drawPhone] = [null, null];
    let status = null;
    let inputs = [];
    let stamp = null;
    let timer = null;
    let [isOpen, isReading, isStale, isClosed] = [false, false, false, false];

    async function switched() {
        try {
            const { data } = await put('/me/presence', { away: !state.me.agent.away });
            if (!isClosed) absorbAgent({ phoneUntil: undefined, ...data.agent });
        } catch (problem) {
            alertOf(problem, t('presence.notChanged'));
        }
    }

    async function read() {
        isStale = isReading;
        if (isReading || isClosed || state.link !== 'live') return;
        isReading = true;
        clearTimeout(timer);
        // After a failure the last status stays until the next read.
        status = await get('/me/status').then(({ data }) => data, () => status);
        if (isClosed) return;
        draw();
        timer = setTimeout(() => {
            isReading = false;
            if (isStale) read();
            else timer = setTimeout(read, untilNextRead());
        }, READ_PAUSE);
    }

    /** A rate limit ends, and a project opens, without an event. */
    function untilNextRead() {
        const waits = (status?.projects ?? [])
            .flatMap((each) => [each.rateLimitedUntil, each.opensAt])
            .map((at) => Date.parse(at) - nodeTime()).filter((wait) => wait > -READ_EVERY);
        return Math.max(READ_PAUSE, Math.min(READ_EVERY, ...waits));
    }

    function showPhone() {
        phoneHost.hidden = !status?.phone || !drawPhone;
        drawPhone?.(status?.phone, phoneUntil(status));
        if (!status?.phone) return;
        phoneLoading ??= queued(() => import('./phone.js')).then(({ phoneSection }) => {
            drawPhone = phoneSection(phoneHost, read);
            showPhone();
        }, alertNotLoaded);
    }

    function draw() {
        if (!state.me) return;
        const { away, presence } = state.me.agent;
        const seen = state.link === 'live' ? presence : 'unknown';
        const now = [seen, state.me.projects, listed('mine', { everywhere: true }).length,
            state.me.agent.phoneUntil];
        if (now.some((input, at) => input !== inputs[at])) read();
        inputs = now;
        const next = [seen, away, state.link, state.isReadOnly, status, isOpen];
        if (stamp?.every((input, at) => input === next[at])) return;
        stamp = next;
        set(toggle, { 'aria-checked': String(!away), disabled: !isWritable() });
        const shown = summary(seen, status);
        belief.dataset.seen = seen;
        if (belief.textContent !== shown.name || !belief.querySelector(`.dot.${shown.dot}`)) {
            belief.replaceChildren(h(`span.dot.${shown.dot}`), h('span', shown.name));
        }
        const until = shown.dot === 'receiving' && phoneUntil(status);
        setText(why, until ? t('presence.phoneUntil', { time: moment(until) }) : shown.why);
        showPhone();
        const projects = seen === 'unknown' ? [] : status?.projects ?? [];
        overview.replaceChildren(...(isOpen ? [
            h('p.title', shown.name), h('p.hint', shown.why),
            projects.length ? h('ul', projects.map((each) => projectRow(each, seen))) : '',
        ] : []));
    }

    return {
        node, draw,
        close() {
            isClosed = true;
            clearTimeout(timer);
        },
    };
}
