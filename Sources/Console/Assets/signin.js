// Sign-in.

import { get, post } from './lib/api.js';
import { h } from './lib/dom.js';
import { LANGUAGES, language, t } from './lib/i18n.js';
import { queued } from './lib/modules.js';
import { alertNotLoaded, explain, trouble } from './lib/notice.js';
import { choose } from './lib/theme.js';

/** The pause before a node that is away is asked for its sign-in methods again, in milliseconds. */
const METHODS_RETRY = 3_000;

/** Shows the form; `onDone` runs when the node has set its cookie. */
export function openSignIn(page, { onDone, message, problem, retry }) {
    document.title = `${t('signin.pageTitle')} · Roundhouse`;
    const login = h('input', {
        id: 'login', name: 'username', autocomplete: 'username', required: true,
        autocapitalize: 'none', spellcheck: 'false',
    });
    const password = h('input', {
        id: 'password', name: 'password', type: 'password', required: true,
        autocomplete: 'current-password',
    });
    const button = h('button.primary', { type: 'submit' }, t('signin.submit'));
    const said = h(message ? 'p.said.calm' : 'p.said', { role: 'alert', id: 'said' }, message);
    const credentials = [
        h('label', { htmlFor: 'login' }, t('signin.login')), login,
        h('label', { htmlFor: 'password' }, t('signin.password')), password,
    ];
    /** The second step, once the node has asked for a code: { node, input, explain }. */
    let code = null;
    let wrongPassword = t('signin.wrong');

    async function offerCompany() {
        if (!form.isConnected) return;
        try {
            const { data } = await get('/sign-in/methods');
            // A rehearsal offers no company sign-in, even if passwords are off.
            if (!data.passwords) wrongPassword = t('signin.emergencyOnly');
            if (!data.sso) return;
            const { extendSignIn } = await queued(() => import('./lib/sso.js'));
            wrongPassword = extendSignIn(data, { said, login, credentials, submit: button });
        } catch ({ status }) {
            if (status === undefined) alertNotLoaded();
            else if (status === 0 || status >= 429) setTimeout(offerCompany, METHODS_RETRY);
        }
    }

    async function askForCode() {
        const { codeField, explainCode } = await queued(() => import('./lib/code.js'));
        code = { ...codeField(), explain: explainCode };
        for (const node of credentials) node.hidden = true;
        button.before(code.node);
        button.after(h('button', {
            type: 'button', onclick: () => openSignIn(page, { onDone }),
        }, t('common.cancel')));
        code.input.focus();
    }

    async function submit() {
        try {
            await post('/sign-in', {
                login: login.value.trim(), password: password.value, code: code?.input.value,
            });
        } catch (failure) {
            if (failure.code === 'code_required' && !code) return askForCode();
            throw failure;
        }
        await onDone();
    }

    const form = h('form.signin', {
        'aria-labelledby': 'signin-title', 'aria-describedby': 'said',
        onsubmit: async (event) => {
            event.preventDefault();
            button.disabled = true;
            button.textContent = t('signin.busy');
            said.textContent = '';
            said.classList.remove('calm');
            try {
                await submit();
            } catch (failure) {
                said.textContent = failure.status === 401
                    ? wrongPassword : (code?.explain ?? explain)(failure);
                (code?.input ?? password).select();
            } finally {
                button.disabled = false;
                button.textContent = t('signin.submit');
            }
        },
    },
    h('img', { src: '/assets/icon.svg', alt: '', width: 44, height: 44 }),
    h('h1', { id: 'signin-title' }, t('signin.title')),
    said, credentials, button);
    page.replaceChildren(
        h('main.entry', problem ? trouble(problem, retry) : null, form, languageSwitch()));
    login.focus();
    offerCompany();
}

/** The choice of language for pages that are shown before the sign-in. */
function languageSwitch() {
    return h('select.entrylanguage', {
        'aria-label': t('account.language'),
        onchange: (event) => {
            choose('language', event.target.value);
            location.reload();
        },
    }, Object.entries(LANGUAGES).map(([code, name]) =>
        h('option', { value: code, lang: code, selected: code === language }, name)));
}
