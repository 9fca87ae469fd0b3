// The provider's form, and the result of its test. Only a tested provider can take effect.

import { Problem } from '../../lib/api.js';
import { saving } from '../../lib/conflict.js';
import { ask, copy, field } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { loadTexts, t, textOr } from '../../lib/i18n.js';
import { explain, tell } from '../../lib/notice.js';
import { keep, visitProvider } from '../../lib/sso.js';
import { state } from '../../state/store.js';
import { card } from '../page.js';

await loadTexts('ssoSetup');

/** The fields that this tab stores during a test. The client secret is not among them. */
const PUBLIC_FIELDS = ['issuer', 'clientId', 'scopes', 'parameters'];

/** The warnings whose English `detail` has the provider's own reason. */
const SPECIFIC_WARNINGS = ['refresh_failed', 'userinfo_failed'];

/** An input for a value that is copied from the provider. */
export const literalInput = (attributes) => h('input',
    { autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' }, attributes);

/** A list of [name, value]. */
export const facts = (pairs) => h('dl.facts',
    pairs.map(([name, value]) => h('div', h('dt', name), h('dd', value || '–'))));

const isSameClient = (a, b) => a.issuer === b?.issuer && a.clientId === b?.clientId;

const withAdvice = (problem) => Object.assign(problem,
    { hint: textOr(`ssoSetup.advice.${problem.code}`, problem.hint) });

function redirectRow(value) {
    const text = literalInput({ value, readonly: true, 'aria-label': t('ssoSetup.redirectUri') });
    return h('div.sso-copy', text,
        h('button', { type: 'button', onclick: () => copy(text) }, icon('copy'), t('common.copy')));
}

/** Empties the saved provider's scopes and parameters for another issuer, unless edited. */
function tieToIssuer(inputs, provider) {
    const isSameIssuer = () => inputs.issuer.value.trim() === provider.issuer;
    for (const name of ['scopes', 'parameters']) {
        const inherited = () => (isSameIssuer() ? provider[name] ?? '' : '');
        let isEdited = inputs[name].value !== inherited();
        inputs[name].addEventListener('input', () => { isEdited = true; });
        inputs.issuer.addEventListener('input', () => {
            if (!isEdited) inputs[name].value = inherited();
        });
    }
}

/** The form. `typed` and `refusal` are the fields and the failure of the last test, if any. */
export function providerForm({ settings, reload }, typed, refusal) {
    const { provider, redirectUris } = settings;
    const inputs = Object.fromEntries(PUBLIC_FIELDS.map((name) => (
        [name, literalInput({ value: (typed ?? provider)?.[name] ?? '' })])));
    Object.assign(inputs.issuer, { required: true, type: 'url' });
    inputs.clientId.required = true;
    if (provider) tieToIssuer(inputs, provider);
    const secret = h('input', { type: 'password', autocomplete: 'new-password' });
    const fresh = h('input', { type: 'checkbox', checked: Boolean(typed?.fresh) });
    const values = () => Object.fromEntries(
        PUBLIC_FIELDS.map((name) => [name, inputs[name].value.trim() || undefined]));
    const said = h('p.said', { role: 'alert' });
    const failure = refusal && h('p.alarm', { role: 'alert' },
        refusal.body.account && [t('ssoSetup.testedWith', { account: refusal.body.account }), ' '],
        explain(withAdvice(new Problem(refusal.status, refusal.body))));

    function drawSecret() {
        secret.required = !provider || !isSameClient(values(), provider);
        secret.placeholder = secret.required ? '' : t('ssoSetup.secretKept');
    }

    async function test() {
        failure?.remove();
        const clientSecret = secret.value.trim() || undefined;
        await visitProvider('test', { ...values(), clientSecret, fresh: fresh.checked })
            .catch((problem) => { throw withAdvice(problem); });
        keep('form', values());
    }

    drawSecret();
    return h('form.card', { onsubmit: saving(said, test, reload), oninput: drawSecret },
        h('h2', t('ssoSetup.provider')), failure,
        h('fieldset', h('legend', t('ssoSetup.redirectUris')),
            h('p.hint', t('ssoSetup.redirectHint')), redirectUris.map(redirectRow)),
        field(t('ssoSetup.issuer'), inputs.issuer, t('ssoSetup.issuerHint')),
        h('div.sso-pair', field(t('ssoSetup.clientId'), inputs.clientId),
            field(t('ssoSetup.clientSecret'), secret, typed && t('ssoSetup.secretAgain'))),
        h('details', { open: Boolean(typed?.scopes || inputs.parameters.value) },
            h('summary', t('ssoSetup.advanced')),
            h('div.sso-pair', field(t('ssoSetup.scopes'), inputs.scopes, t('ssoSetup.scopesHint')),
                field(t('ssoSetup.parameters'), inputs.parameters, t('ssoSetup.parametersHint')))),
        h('label.check', fresh, t('ssoSetup.fresh')),
        h('p.hint', t('ssoSetup.testHint')), said,
        h('footer',
            provider && h('button', { type: 'button', onclick: reload }, t('common.cancel')),
            h('button.primary', { type: 'submit' }, t('ssoSetup.test'))));
}

/** Why the tested person could not sign in. Without rules, having no account is normal. */
function refusalNote({ code, detail }, rules) {
    if (code === 'sso_no_account' && !rules.length) return h('p.hint', t('ssoSetup.noAccountYet'));
    return h('div.confirm', h('p', t('ssoSetup.wouldRefuse'), ' ',
        textOr(`ssoSetup.refusal.${code}`, '') || h('span', { lang: 'en' }, detail)));
}

const codes = (values) => h('span.sso-line', values.map((value) => h('code', value)));

/** The result of a successful test. `edit` returns to the form, with any changes to its fields. */
export function resultCard({ settings: { provider, rules }, save, reload }, test, edit) {
    const said = h('p.said', { role: 'alert' });
    const claims = Object.entries(test.claims).sort(([a], [b]) => a.localeCompare(b));

    async function apply() {
        if (provider && !isSameClient(test.provider, provider)) {
            const isNewIssuer = provider.issuer !== test.provider.issuer;
            if (!await ask(t('ssoSetup.replace.title'),
                isNewIssuer ? t('ssoSetup.replace.issuer') : t('ssoSetup.replace.client'),
                t('ssoSetup.replace.action'))) return;
        }
        await save({ proof: test.proof }).catch((problem) => { throw withAdvice(problem); });
        tell(provider ? t('ssoSetup.saved') : t('ssoSetup.turnedOn'));
        if (state.me) await reload();
    }

    function reloadWithResult() {
        keep('outcome', { test });
        reload();
    }

    return card(t('ssoSetup.passed'), h('p.hint', t('ssoSetup.passedHint')),
        test.warnings.map(({ code, detail }) => h('div.confirm',
            h('p', textOr(`ssoSetup.warning.${code}`, detail)),
            SPECIFIC_WARNINGS.includes(code) && h('p', { lang: 'en' }, detail))),
        facts([
            [t('ssoSetup.issuer'), test.provider.issuer],
            [t('ssoSetup.scopes'), test.provider.scopes], [t('ssoSetup.person'), test.name],
            [t('signin.login'), test.login], [t('ssoSetup.subject'), test.subject],
        ]),
        test.refusal && refusalNote(test.refusal, rules),
        claims.length > 0 && [h('h3', t('ssoSetup.claims')), facts(claims.map(([name, values]) => (
            [h('code', name), codes(values)])))],
        h('h3', t('ssoSetup.current.title')),
        test.currentClaims?.length > 0
            ? [codes(test.currentClaims), h('p.hint', t('ssoSetup.current.some'))]
            : h('p.hint', t('ssoSetup.current.none')),
        said,
        h('footer', h('button', { type: 'button', onclick: () => edit() }, t('ssoSetup.change')),
            h('button', { type: 'button', onclick: () => edit({ fresh: true }) },
                t('ssoSetup.testAnother')),
            h('button.primary', { type: 'button', onclick: saving(said, apply, reloadWithResult) },
                provider ? t('ssoSetup.apply') : t('ssoSetup.turnOn'))));
}
