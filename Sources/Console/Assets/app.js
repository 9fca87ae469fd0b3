// The entry point: who is signed in, and which view is shown.

import { Problem, post, whenSignedOut } from './lib/api.js';
import { flushDeferred, resumeActions } from './state/deferred.js';
import { openDesk } from './inbox/desk.js';
import { closeDrafts, deleteDrafts, openDrafts, restoreDraft } from './state/drafts.js';
import { openFrame } from './frame.js';
import { t } from './lib/i18n.js';
import { guardComposition } from './lib/ime.js';
import { begin, end, whenArrived } from './state/load.js';
import { dropLuggage, readLuggage } from './lib/luggage.js';
import { activity } from './state/activity.js';
import { arrive, isOwn, leaveFor, reloadPage, returnToOwnNode, standBy } from './state/move.js';
import { queued } from './lib/modules.js';
import { guestAt, useNode } from './lib/node.js';
import { alertOf, clearNotices, tell, trouble, warn } from './lib/notice.js';
import { resumeUnsettled } from './state/outcome.js';
import { adoptPreferences, isLanguageStale } from './state/preferences.js';
import { adoptRemembered } from './state/remembered.js';
import { isInstalled } from './state/serviceworker.js';
import { chooseProject } from './state/sessions.js';
import { openSignIn } from './signin.js';
import { changed, isWritable, LISTS, onlyBroadcasts, reset, state, watch } from './state/store.js';
import { settleCarried } from './lib/theme.js';
import { fragment, guardNumberFields } from './lib/typed.js';
import { holdsRoute, mayLeave } from './lib/unsaved.js';
import { afterSending, describeLosses, isSending } from './state/unsent.js';
import { resumeWriting } from './state/focus.js';

const KEYS_WARNING_STAYS = 30_000;
const isPasswordLink = () => /^(welcome|invite)\//i.test(fragment().path);
const isProviderResponse = () => /^#\/sso(\?|$)/.test(location.hash);
const page = document.getElementById('page');
let view = null;
let closeFrame = null;
let isSigningOut = false;
/** The module state/notifications.js, which is loaded after the first rows are shown. */
let notifications = null;

guardComposition();
guardNumberFields();
whenSignedOut(async (mustEnrol) => {
    // A guest's ticket expires while its computer sleeps, but its cookie does not.
    if (!guestAt() || !await returnToOwnNode()) leave(t('signin.expired'), mustEnrol);
});
addEventListener('signedout', () => leave(t('signin.ended')));
addEventListener('hashchange', route);
const stopAwaitingMentions = watch(() => {
    if (!state.me?.agent.mentions) return;
    stopAwaitingMentions();
    queued(() => import('./inbox/mentions.js'))
        .catch(() => alertOf(new Problem(0, { code: 'module' })));
});
addEventListener('hashchange',
    () => (isPasswordLink() || isProviderResponse()) && location.reload());
if (isProviderResponse()) finishCompanySignIn();
else openAddress();

function openAddress(isFresh = false) {
    if (isPasswordLink()) {
        queued(() => import('./passwordlink.js'))
            .then(({ openPasswordLink }) => openPasswordLink(page));
    } else start(isFresh);
}

function finishCompanySignIn() {
    // `fragment()` would trim punctuation from the end of a code.
    const query = new URLSearchParams(location.hash.slice('#/sso'.length));
    history.replaceState(null, '', '/');
    queued(() => import('./ssoreturn.js')).then(
        ({ openReturn }) => openReturn(page, query, () => openAddress(true)),
        () => page.replaceChildren(trouble(new Problem(0, { code: 'module' }), reloadPage)));
}

async function start(isFresh = false, luggage = readLuggage()) {
    try {
        if (luggage && !isFresh) await arrive(luggage);
        readRoute();
        await enter(luggage);
    } catch (problem) {
        const onDone = () => start(true, luggage);
        if (problem.status === 401) return openSignIn(page, { onDone });
        const fail = (reason) => openSignIn(page,
            { onDone, problem: reason, retry: () => start(false, luggage) });
        if (problem.code === 'enrolment_required') await enrol(onDone).catch(fail);
        else fail(problem);
    }
}

async function enrol(onDone) {
    const { openEnrolment } = await queued(() => import('./admin/security/enrolment.js'));
    await openEnrolment(page, { onDone, signOut: () => post('/sign-out').then(deleteDrafts) });
}

async function enter(luggage) {
    await begin();
    // Until now a reload had to find the luggage again.
    if (luggage) dropLuggage();
    // A person has opened the page, unless it has moved here from another node by itself.
    if (!luggage && !document.hidden) activity.touch(Date.now());
    const isMoved = Boolean(luggage) && isOwn(luggage);
    settleCarried(isMoved);
    adoptPreferences(isMoved ? luggage.unsaved : null);
    openDrafts();
    if (isMoved) unpack(luggage);
    resumeUnsettled(isMoved ? luggage.unsettled : []);
    if (isLanguageStale()) return location.reload();
    if (!location.hash && state.me.agent.isAdmin && !state.me.projects.length) {
        history.replaceState(null, '', '#/admin/setup');
    }
    if (!location.hash && onlyBroadcasts()) history.replaceState(null, '', '#/admin/broadcasts');
    standBy();
    closeFrame = openFrame(page, {
        signOut, blocked: () => (onlyBroadcasts() ? [] : notifications?.blockedChannels() ?? []),
    });
    route();
    resumeWriting(isMoved ? luggage.writingFor : undefined);
    const loading = import('./state/notifications.js')
        .catch(() => alertOf(new Problem(0, { code: 'module' })));
    whenArrived(async (kind, session) => (await loading)?.notify(kind, session));
    notifications = await loading;
    notifications?.resumePush();
    changed();
}

function unpack({ talks, project = state.project, actions = [], losses = [], ...rest }) {
    adoptRemembered(rest);
    resumeActions(actions);
    for (const [id, draft] of Object.entries(talks ?? {})) restoreDraft(id, draft);
    if (project !== state.project) chooseProject(project);
    const title = t('outage.reconnected', { host: location.host });
    const close = losses.length ? warn(title, describeLosses(losses)) : tell(title);
    // Missing keys concern only the text at hand. Other losses stay until they are dismissed.
    if (losses.join() === 'keys') {
        setTimeout(close, KEYS_WARNING_STAYS);
        addEventListener('hashchange', close, { once: true });
    }
}

function leave(message, mustEnrol = false) {
    if (!state.me) return;
    // Signing in needs a cookie, which only a node's own page can get.
    const host = !isInstalled() && guestAt();
    if (host && isSigningOut) location.assign(host);
    else if (host) leaveFor(host);
    useNode(null);
    end();
    if (isSigningOut) deleteDrafts();
    else closeDrafts();
    view?.close();
    closeFrame?.();
    [view, closeFrame] = [null, null];
    reset();
    clearNotices();
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    changed();
    if (mustEnrol) {
        page.replaceChildren();
        return start(true);
    }
    openSignIn(page, {
        onDone: () => start(true), message: isSigningOut ? t('signin.signedOut') : message,
    });
}

async function signOut() {
    if (!await mayLeave()) return;
    try {
        if (!isWritable() && isSending()) throw new Problem(0, { code: 'earlierReply' });
        await afterSending();
    } catch (problem) {
        if (state.me) alertOf(problem, t('signin.notSignedOut'));
        return;
    }
    await flushDeferred();
    // The node's event can end the sign-in before its response arrives.
    isSigningOut = true;
    try {
        await post('/sign-out');
        notifications?.forgetDevice();
        leave();
    } catch (problem) {
        if (state.me) alertOf(problem, t('signin.notSignedOut'));
    }
    isSigningOut = false;
}

function readRoute() {
    const { path, query } = fragment();
    const parts = path.split('/');
    const area = parts[0] === 'admin' || LISTS.includes(parts[0]) ? parts[0] : 'mine';
    state.route = area === 'admin'
        ? {
            path, area, id: null, part: parts[1] || 'projects', item: parts[2] ?? null,
            tab: parts[3] ?? null, section: parts[4] ?? null, query,
        }
        : { path, area, id: parts[1] || null, part: null, query };
}

function route() {
    if (holdsRoute(route)) return;
    const was = state.route.area;
    readRoute();
    const main = document.getElementById('main');
    if (!state.me || !main) return;
    const isAdmin = state.route.area === 'admin';
    if (!view || (was === 'admin') !== isAdmin) {
        view?.close();
        view = isAdmin ? openAdmin(main) : openDesk(main);
    } else {
        view.routed();
    }
    changed();
}

/** Stands in for the view of admin/admin.js while that module loads. */
function openAdmin(main) {
    let loaded = null;
    const standIn = { routed: () => loaded?.routed(), close: () => loaded?.close() };
    main.replaceChildren();
    queued(() => import('./admin/admin.js')).then((admin) => {
        if (view === standIn) loaded = admin.openAdmin(main);
    }, () => {
        const problem = new Problem(0, { code: 'module' });
        if (view === standIn) main.replaceChildren(trouble(problem, reloadPage));
    });
    return standIn;
}
