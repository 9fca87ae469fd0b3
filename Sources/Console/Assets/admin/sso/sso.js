// The set-up of company sign-in.

import { get, put, remove } from '../../lib/api.js';
import { saving } from '../../lib/conflict.js';
import { ask } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { take } from '../../lib/sso.js';
import { mayLeave } from '../../lib/unsaved.js';
import { readMe } from '../../state/load.js';
import { state } from '../../state/store.js';
import { listAll } from '../agents/accounts.js';
import { again, pageHead, pill } from '../page.js';
import { rulesCard, signInCard } from './access.js';
import { facts, providerForm, resultCard } from './provider.js';

await Promise.all([loadStyles('/assets/admin/sso/sso.css'), loadTexts('ssoSetup')]);

/** Shows the settings, or the outcome of the test from which the browser has returned. */
export async function openCompanySignIn(page) {
    const [{ data, etag }, agents] =
        await Promise.all([get('/sso'), listAll('/agents'), readMe()]);
    const { test, refusal } = take('outcome') ?? {};
    const typed = take('form');
    const setup = {
        settings: data, etag,
        reload: () => again(() => openCompanySignIn(page)),
        async save(changes) {
            const saved = await put('/sso', changes, setup.etag);
            Object.assign(setup, { settings: saved.data, etag: saved.etag });
            page.querySelector('.sso-status')?.replaceWith(statusCard(setup, edit));
            await readMe();
        },
    };

    function show(...cards) {
        page.replaceChildren(pageHead(t('nav.page.sso'), t('ssoSetup.intro'),
            h('a.button', { href: '#/admin/agents' }, t('ssoSetup.toAgents'))), ...cards);
    }

    async function edit(changes) {
        if (!await mayLeave()) return;
        const fields = typed ?? test?.provider;
        show(providerForm(setup, fields && { ...fields, ...changes }));
        page.querySelector('input:not([readonly])').focus();
    }

    page.classList.add('sso');
    if (test) show(resultCard(setup, test, edit));
    else if (typed || refusal || !data.provider) show(providerForm(setup, typed, refusal));
    else show(statusCard(setup, edit), signInCard(setup, agents), rulesCard(setup));
}

function statusCard({ settings, reload }, edit) {
    const { provider, linked, unlinked, unchecked, checkFailure } = settings;
    const own = state.me.sso;
    const said = h('p.said', { role: 'alert' });

    async function turnOff() {
        const isLockedOut = own?.linked && !own.hasPassword;
        if (!await ask(t('ssoSetup.off.title'),
            [t('ssoSetup.off.text'), ' ', isLockedOut && h('strong', t('ssoSetup.noOwnPassword'))],
            t('ssoSetup.off.action'))) return;
        await remove('/sso');
        tell(t('ssoSetup.off.done'));
        // This may have ended the administrator's own sign-in.
        await readMe();
        if (state.me) await reload();
    }

    return h('section.card.sso-status', h('h2', t('ssoSetup.provider')),
        h('p.sso-line', pill(t('agents.sso.on'), 'good'),
            pill(t('ssoSetup.linked', { count: linked })),
            unlinked > 0 && pill(t('ssoSetup.unlinked', { count: unlinked })),
            !own?.linked && h('a', { href: '#/admin/account?find=account.company' },
                t('ssoSetup.linkOwn'))),
        checkFailure && h('div.alarm',
            h('p', t('ssoSetup.checkFailure', { since: full(checkFailure.since) })),
            h('p', { lang: 'en' }, h('code', checkFailure.detail))),
        unchecked > 0 && h('p.confirm', t('ssoSetup.unchecked', { count: unchecked })),
        facts([
            [t('ssoSetup.issuer'), provider.issuer], [t('ssoSetup.clientId'), provider.clientId],
        ]),
        said,
        h('footer', h('button', { type: 'button', onclick: () => edit() }, t('ssoSetup.change')),
            h('button', { type: 'button', onclick: saving(said, turnOff, reload) },
                t('ssoSetup.off.action'))));
}
