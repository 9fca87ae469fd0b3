// The page to which the company's provider returns, `#/sso?<its response>`.

import { post } from './lib/api.js';
import { h } from './lib/dom.js';
import { t } from './lib/i18n.js';
import { restoreReferrer } from './lib/luggage.js';
import { credentials, nodeURL } from './lib/node.js';
import { explain, tell } from './lib/notice.js';
import { askToLink, keep, take, visitProvider, withAdvice } from './lib/sso.js';

/** How long the page waits for a failover, and its pause between requests, in milliseconds. */
const RETRY_FOR = 20_000;
const RETRY_PAUSE = 1_000;

const isTemporary = (problem) => problem.status === 503 || problem.isUncertain;

/** Bypasses lib/api.js, which would report a 401 as the end of a sign-in. */
const isSignedIn = () => fetch(nodeURL('/api/v1/me'),
    { cache: 'no-store', headers: credentials(), signal: AbortSignal.timeout(RETRY_FOR) })
    .then(({ ok }) => ok, () => false);

function finish(query) {
    const value = (name) => query.get(name) ?? undefined;
    return postThroughFailover('/sign-in/sso/finish', {
        state: value('state') ?? '', code: value('code'), iss: value('iss'),
        error: value('error'), errorDescription: value('error_description'),
    });
}

async function postThroughFailover(path, body) {
    const deadline = performance.now() + RETRY_FOR;
    for (;;) {
        try {
            return (await post(path, body)).data;
        } catch (problem) {
            if (!isTemporary(problem) || performance.now() >= deadline) throw problem;
        }
        await new Promise((done) => { setTimeout(done, RETRY_PAUSE); });
    }
}

/** Buttons for the [label, action] pairs that are present. The first is the primary one. */
const buttons = (...choices) => choices.filter(Boolean).map(([label, onclick], place) => (
    h(place ? 'button' : 'button.primary', { type: 'button', onclick }, label)));

const facts = (...pairs) => h('dl.facts',
    pairs.map(([name, value]) => h('div', h('dt', name), h('dd', value))));

function show(page, title, ...content) {
    document.title = `${title} · Roundhouse`;
    page.replaceChildren(h('main.entry', h('div.signin.sso-return',
        h('img', { src: '/assets/icon.svg', alt: '', width: 44, height: 44 }),
        h('h1', { tabindex: -1 }, title), content)));
    page.querySelector('button')?.focus();
}

/** Finishes the attempt with the provider's `query`. `open` shows the page in the address. */
export function openReturn(page, query, open) {
    // The provider may return to another tab, which knows nothing about the attempt.
    const { purpose = 'signIn', address, referrer = '', invitation } = take('attempt') ?? {};
    restoreReferrer(referrer);

    function goTo(hash = '') {
        history.replaceState(null, '', `/${hash}`);
        page.querySelector('main').inert = true;
        open();
    }

    async function chooseAnother() {
        try {
            if (purpose === 'link') askToLink(address);
            else await visitProvider(purpose, { invitation, fresh: true }, address);
        } catch (problem) {
            // The invitation's page has the field for a two-factor code.
            if (problem.code === 'code_required') goTo(address);
            else await refused(problem, chooseAnother);
        }
    }

    function askToConfirm({ name, account, login, proof }, returnTo) {
        const confirm = () => run(() => postThroughFailover('/sign-in/sso/confirm', { proof }));
        show(page, t('sso.confirm.title'),
            facts([t('sso.person'), name], [t('sso.account'), account], [t('sso.login'), login]),
            h('p', t('sso.confirm.text', { login })),
            buttons([t('sso.confirm.action'), confirm],
                purpose !== 'signIn' && [t('sso.another'), chooseAnother],
                [t('common.cancel'), () => goTo(address ?? returnTo)]));
        // A second Enter, meant for the provider's form, must not confirm the link.
        page.querySelector('h1').focus();
    }

    function accepted({ test, link, returnTo }) {
        if (link) {
            askToConfirm(link, returnTo);
            return;
        }
        if (test) keep('outcome', { test });
        if (purpose === 'link') tell(t('sso.linkDone'));
        goTo(purpose === 'invitation' ? '' : address ?? returnTo);
    }

    async function refused(problem, retry) {
        // After the browser's Back button, the provider repeats an attempt that has succeeded.
        if (purpose === 'signIn' && problem.code === 'sso_expired' && await isSignedIn()) {
            goTo(address);
            return;
        }
        if (purpose === 'test' && !isTemporary(problem)) {
            keep('outcome', { refusal: { status: problem.status, body: problem.body } });
            goTo(address);
            return;
        }
        const account = problem.body?.account;
        show(page, problem.title,
            h('div', { role: 'alert' }, account && facts([t('sso.account'), account]),
                h('p', explain(withAdvice(problem), false))),
            buttons(isTemporary(problem) && [t('common.retry'), retry],
                (account || problem.code === 'sso_denied') && [
                    problem.code === 'sso_weak_sign_in' ? t('sso.again') : t('sso.another'),
                    chooseAnother],
                [t(`sso.back.${purpose}`), () => goTo(address)]));
    }

    function run(request) {
        show(page, t('nav.page.sso'), h('p.hint', { role: 'status' }, t('sso.finishing')));
        request().then(accepted, (problem) => refused(problem, () => run(request)));
    }

    run(() => finish(query));
}
