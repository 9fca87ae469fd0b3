// Starts a round trip to the company's OpenID Connect provider. ssoreturn.js finishes it.

import { Problem, post } from './api.js';
import { confirmedDialog, explainCode, ownPasswordInput } from './code.js';
import { field } from './dialog.js';
import { h, loadStyles } from './dom.js';
import { loadTexts, t, textOr } from './i18n.js';
import { referrer, withoutLuggage } from './luggage.js';
import { guestAt } from './node.js';

await Promise.all([loadStyles('/assets/lib/sso.css'), loadTexts('sso')]);

const PATHS = {
    signIn: '/sign-in/sso', invitation: '/sign-in/sso', link: '/me/sso', test: '/sso/test',
};
/** The return addresses that the API accepts. Only this tab remembers any other. */
const RETURN_ADDRESS = /^#\/[!-~]{0,254}$/;

/** Stores a value for this tab's next page. */
export function keep(name, value) {
    sessionStorage.setItem(`sso.${name}`, JSON.stringify(value));
}

/** Returns and deletes a value that `keep` stored, or returns null. */
export function take(name) {
    const text = sessionStorage.getItem(`sso.${name}`);
    sessionStorage.removeItem(`sso.${name}`);
    return JSON.parse(text);
}

/** Opens the provider's page. `purpose` is a key of `PATHS`, and `from` the page to return to. */
export async function visitProvider(purpose, body = {}, from = location.hash) {
    // The attempt needs a cookie, which only the page's own node can set.
    if (guestAt()) throw new Problem(0, { title: t('sso.nodeAway') });
    const address = withoutLuggage(from);
    const returnTo = purpose !== 'invitation' && RETURN_ADDRESS.test(address) ? address : undefined;
    const confirm = ['link', 'invitation'].includes(purpose) || undefined;
    const { data } = await post(PATHS[purpose], { ...body, returnTo, confirm });
    keep('attempt', { purpose, address: from, referrer: referrer(), invitation: body.invitation });
    location.assign(data.url);
}

/** A problem with advice for the person who is signing in, in place of the technical detail. */
export function withAdvice(problem) {
    const claim = problem.body?.omittedClaim;
    const hint = claim ? t('sso.overage', { claim }) : textOr(`sso.advice.${problem.code}`, '');
    if (!hint) return problem;
    const namesRightAddress = problem.code === 'sso_wrong_address';
    return Object.assign(problem, namesRightAddress ? { hint } : { hint, detail: '' });
}

/** The label of the sign-in button. */
export const buttonLabel = (name) => (name ? t('sso.signInWith', { name }) : t('sso.signIn'));

/** The sign-in button. It runs `start`, and explains a failure in `said`. */
export function companyButton(name, said, start) {
    const button = h('button.primary.sso-button', {
        type: 'button',
        onclick: async () => {
            button.disabled = true;
            said.textContent = '';
            said.classList.remove('calm');
            try {
                await start();
            } catch (problem) {
                said.textContent = explainCode(withAdvice(problem));
            }
            // The browser's Back button can restore this page as it is.
            button.disabled = false;
            button.focus();
        },
    }, buttonLabel(name));
    return button;
}

/** Separates the company button from a password form. */
export const divider = () => h('p.sso-divider', t('sso.or'));

/** Adds the button to the sign-in form. Returns the text for a failed password sign-in. */
export function extendSignIn({ sso, passwords }, { said, login, credentials, submit }) {
    const button = companyButton(sso.name, said, () => visitProvider('signIn'));
    const line = divider();
    const reveal = h('button.sso-reveal', {
        type: 'button',
        onclick: () => {
            showPasswordForm(true);
            login.focus();
        },
    }, t('sso.emergencySignIn'));

    function showPasswordForm(isShown) {
        for (const node of [line, ...credentials, submit]) node.hidden = !isShown;
        reveal.hidden = isShown;
    }

    said.after(button, line);
    submit.classList.remove('primary');
    if (!passwords && !login.value) {
        line.after(reveal);
        showPasswordForm(false);
        button.focus();
    }
    return t(passwords ? 'sso.wrongPassword' : 'sso.passwordsOff', { button: button.textContent });
}

/** Asks for the password, and starts linking. `from` is as in `visitProvider`. */
export function askToLink(from) {
    const password = ownPasswordInput();
    const fields = [h('p', t('sso.linkText')), field(t('sso.password'), password)];
    confirmedDialog(t('sso.link'), fields, {
        verb: t('sso.continue'),
        send: (code) => visitProvider('link', { password: password.value, code }, from)
            .catch((problem) => { throw withAdvice(problem); }),
    });
}

/** Offers linking in place of a required two-factor enrolment. */
export const linkInstead = () => h('button', { type: 'button', onclick: () => askToLink() },
    t('sso.linkInstead'));

/** The Account page's card, for the `sso` of `/me`. */
export function accountCard({ name, linked }) {
    const status = linked
        ? [h('p.hint', t('sso.linkedHint', { button: buttonLabel(name) })),
            h('p.security-status', h('span.pill.good', t('sso.linked')))]
        : [h('p.hint', t('sso.notLinkedHint')),
            h('footer', h('button.primary',
                { type: 'button', onclick: () => askToLink() }, t('sso.link')))];
    return h('section.card', h('h2', t('account.company')), status);
}
