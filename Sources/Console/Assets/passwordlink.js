// The page of a one-time link, `#/welcome/<token>` or `#/invite/<token>`: choose a password.

import { get, post } from './lib/api.js';
import { codeField, explainCode } from './lib/code.js';
import { field } from './lib/dialog.js';
import { h, loadStyles } from './lib/dom.js';
import { loadTexts, t } from './lib/i18n.js';
import { queued } from './lib/modules.js';
import { trouble } from './lib/notice.js';
import { fragment } from './lib/typed.js';

await Promise.all([loadStyles('/assets/passwordlink.css'), loadTexts('agents')]);

/** Starts the console at an address, which takes the link's place in the browser's history. */
function goTo(address) {
    history.replaceState(null, '', address);
    location.reload();
}

function show(page, tag, title, ...content) {
    document.title = `${title} · Roundhouse`;
    page.replaceChildren(h('main.passwordlink', h(tag,
        h('img', { src: '/assets/icon.svg', alt: '', width: 44, height: 44 }),
        h('h1', title), content)));
}

/** Shows the page of the link in the address. */
export async function openPasswordLink(page) {
    const [name, token = ''] = fragment().path.split('/');
    const kind = name.toLowerCase();
    try {
        const { data } = await post('/sign-in/link/check', { token });
        const mayLink = kind === 'invite' && !data.passwordOnly;
        showForm(page, kind, token, data, mayLink && await companySignIn());
    } catch (problem) {
        if (problem.code === 'invalid_link') showInvalid(page, kind);
        else {
            show(page, 'div', t('passwordLink.unchecked'),
                trouble(problem, () => openPasswordLink(page)));
        }
    }
}

/** The button's `name` and the exports of lib/sso.js, or null while company sign-in is off. */
async function companySignIn() {
    const { sso } = (await get('/sign-in/methods')).data;
    return sso && { ...sso, ...await queued(() => import('./lib/sso.js')) };
}

function showInvalid(page, kind) {
    show(page, 'div', t('passwordLink.invalid'),
        h('p.hint', t(`passwordLink.invalidHint.${kind}`)),
        h('button.primary', { type: 'button', onclick: () => goTo('/') },
            t('passwordLink.toSignIn')));
}

function showForm(page, kind, token, account, company) {
    const secret = () => h('input', {
        type: 'password', required: true, minlength: 8, autocomplete: 'new-password',
    });
    const [password, repeated] = [secret(), secret()];
    const code = account.hasTwoFactor ? codeField() : null;
    const said = h('p.said', { role: 'alert' });
    const button = h(company ? 'button' : 'button.primary', { type: 'submit' },
        t('passwordLink.submit'));

    async function submit(event) {
        event.preventDefault();
        if (password.value !== repeated.value) {
            said.textContent = t('passwordLink.mismatch');
            repeated.select();
            return;
        }
        said.textContent = '';
        button.disabled = true;
        try {
            await post('/sign-in/link',
                { token, password: password.value, code: code?.input.value });
            goTo('/');
        } catch (problem) {
            if (problem.code === 'invalid_link') showInvalid(page, kind);
            said.textContent = explainCode(problem);
            button.disabled = false;
        }
    }

    const title = t(`passwordLink.title.${kind}`, { name: account.name });
    const fields = [
        field(t('agents.login'),
            h('input', { value: account.login, readonly: true, autocomplete: 'username' })),
        field(t('agents.newPassword'), password, t('agents.passwordHint')),
        field(t('passwordLink.repeat'), repeated),
    ];
    if (!company) {
        show(page, 'form', title, { onsubmit: submit },
            h('p.hint', t(`passwordLink.intro.${kind}`)), fields, code?.node, said, button);
        password.focus();
        return;
    }
    const offer = companyOffer(company, token, code);
    show(page, 'form', title, { onsubmit: account.ssoOnly ? offer.submit : submit },
        h('p.hint', t('agents.sso.invited', { login: account.login })), code?.node, offer.nodes,
        !account.ssoOnly && [company.divider(), fields, said, button]);
    page.querySelector('input, button').focus();
}

/** The button that accepts an invitation with a company account. Returns { nodes, submit }. */
function companyOffer({ name, companyButton, visitProvider }, invitation, code) {
    const said = h('p.said', { role: 'alert' });
    const button = companyButton(name, said,
        () => visitProvider('invitation', { invitation, code: code?.input.value || undefined }));
    return {
        nodes: [said, button],
        submit(event) {
            event.preventDefault();
            button.click();
        },
    };
}
