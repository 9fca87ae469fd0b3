// The page to which the company's provider returns, `#/sso?<its response>`.

import { post } from './lib/api.js';
import { h } from './lib/dom.js';
import { t } from './lib/i18n.js';
import { restoreReferrer } from './lib/luggage.js';
import { credentials, nodeURL } from './lib/node.js';
import { explain, tell } from './lib/notice.js';
import { keep, take, withAdvice } from './lib/sso.js';

/** How long the page waits for a failover, and its pause between requests, in milliseconds. */
const RETRY_FOR = 20_000;
const RETRY_PAUSE = 1_000;

const isTemporary = (problem) => problem.status === 503 || problem.isUncertain;

/** Bypasses lib/api.js, which would report a 401 as the end of a sign-in. */
const isSignedIn = () => fetch(nodeURL('/api/v1/me'),
    { cache: 'no-store', headers: credentials(), signal: AbortSignal.timeout(RETRY_FOR) })
    .then(({ ok }) => ok, () => false);

async function finish(query) {
    const value = (name) => query.get(name) ?? undefined;
    const body = {
        state: value('state') ?? '', code: value('code'), iss: value('iss'),
        error: value('error'), errorDescription: value('error_description'),
    };
    const deadline = performance.now() + RETRY_FOR;
    for (;;) {
        try {
            return (await post('/sign-in/sso/finish', body)).data;
        } catch (problem) {
            if (!isTemporary(problem) || performance.now() >= deadline) throw problem;
        }
        await new Promise((done) => { setTimeout(done, RETRY_PAUSE); });
    }
}

function show(page, title, ...content) {
    document.title = `${title} · Roundhouse`;
    page.replaceChildren(h('main.entry', h('div.signin.sso-return',
        h('img', { src: '/assets/icon.svg', alt: '', width: 44, height: 44 }),
        h('h1', title), content)));
    page.querySelector('button')?.focus();
}

/** Finishes the attempt with the provider's `query`. `open` shows the page in the address. */
export function openReturn(page, query, open) {
    // The provider may return to another tab, which knows nothing about the attempt.
    const { purpose = 'signIn', address, referrer = '' } = take('attempt') ?? {};
    restoreReferrer(referrer);

    function goTo(hash = '') {
        history.replaceState(null, '', `/${hash}`);
        page.querySelector('main').inert = true;
        open();
    }

    function accepted({ test, returnTo }) {
        if (test) keep('outcome', { test });
        if (purpose === 'link') tell(t('sso.linkDone'));
        goTo(purpose === 'invitation' ? '' : address ?? returnTo);
    }

    async function refused(problem) {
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
        const mayRetry = isTemporary(problem);
        show(page, problem.title, h('p', { role: 'alert' }, explain(withAdvice(problem), false)),
            mayRetry && h('button.primary', { type: 'button', onclick: run }, t('common.retry')),
            h(mayRetry ? 'button' : 'button.primary',
                { type: 'button', onclick: () => goTo(address) }, t(`sso.back.${purpose}`)));
    }

    function run() {
        show(page, t('nav.page.sso'), h('p.hint', { role: 'status' }, t('sso.finishing')));
        finish(query).then(accepted, refused);
    }

    run();
}
