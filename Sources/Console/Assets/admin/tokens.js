// API tokens for integrations: created, shown once and revoked. For administrators.

import { get, itemsIn, post, remove } from '../lib/api.js';
import { ask, field, formDialog, secretDialog, select } from '../lib/dialog.js';
import { h, icon } from '../lib/dom.js';
import { full } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { alertOf, reportResult } from '../lib/notice.js';
import { drawEach } from '../lib/placeholder.js';
import { state } from '../state/store.js';
import { again, pageHead, pill, table } from './page.js';

await loadTexts('tokens');

const SCOPES = ['read', 'sessions', 'manage'];

/** Shows the tokens. */
export async function openTokens(page) {
    const list = h('div');
    const reload = () => again(load);
    const add = h('button.primary', { type: 'button', onclick: () => create(reload) },
        icon('plus'), t('tokens.new'));

    async function load() {
        const tokens = itemsIn((await get('/tokens')).data);
        const hadFocus = list.contains(document.activeElement);
        list.replaceChildren(table(t('nav.page.tokens'),
            [t('common.name'), t('tokens.account'), t('tokens.scopes'), t('tokens.created'),
                t('tokens.expires'), ''],
            drawEach(tokens, (each) => row(each, reload)),
            [t('tokens.none'), t('tokens.noneHint')]));
        if (hadFocus) add.focus();
    }

    await load();
    page.replaceChildren(pageHead(t('nav.page.tokens'), t('tokens.intro'), add), list);
}

function row(token, reload) {
    return [
        token.name, token.agent.name,
        SCOPES.filter((scope) => token.scopes.includes(scope))
            .map((scope) => [pill(t(`tokens.scope.${scope}`)), ' ']),
        full(token.createdAt), expiry(token),
        h('span.rowactions', h('button', {
            type: 'button', 'aria-label': t('tokens.revokeNamed', { name: token.name }),
            onclick: () => revoke(token, reload),
        }, t('tokens.revoke'))),
    ];
}

function expiry({ expiresAt }) {
    if (!expiresAt) return t('tokens.never');
    const isExpired = new Date(expiresAt) <= new Date();
    return [full(expiresAt), ' ', isExpired && pill(t('tokens.expired'), 'warn')];
}

async function create(reload) {
    let agents;
    try {
        agents = itemsIn((await get('/agents')).data).filter((each) => each.isActive);
    } catch (problem) {
        alertOf(problem, t('tokens.noAccounts'));
        return;
    }
    const name = h('input', { required: true, maxlength: 100, autocomplete: 'off' });
    const agent = select(agents.map((each) => [each.id, each.name]), state.me.agent.id);
    const scopes = SCOPES.map((scope) => h('label.check',
        h('input', { type: 'checkbox', name: 'scope', value: scope, checked: scope === 'read' }),
        t(`tokens.allows.${scope}`)));
    const expires = h('input', { type: 'datetime-local' });
    formDialog(t('tokens.newTitle'), [
        field(t('common.name'), name, t('tokens.nameHint')),
        field(t('tokens.account'), agent, t('tokens.accountHint')),
        h('fieldset', h('legend', t('tokens.scopes')), scopes),
        field(t('tokens.expires'), expires, t('tokens.expiresHint')),
    ], {
        verb: t('tokens.create'),
        submit: async ({ form, said }) => {
            const chosen = new FormData(form).getAll('scope');
            const end = expires.value ? new Date(expires.value) : null;
            if (!chosen.length || (end && end <= new Date())) {
                said.textContent = t(chosen.length ? 'tokens.pastExpiry' : 'tokens.noScope');
                return false;
            }
            const { data } = await post('/tokens', {
                name: name.value.trim(), agent: agent.value, scopes: chosen,
                expiresAt: end?.toISOString(),
            });
            reload();
            secretDialog(t('tokens.createdTitle', { name: data.name }), t('tokens.copyNow'),
                t('tokens.token'), data.token);
            return true;
        },
    });
    name.focus();
}

async function revoke({ id, name }, reload) {
    const title = t('tokens.revokeTitle', { name });
    if (!await ask(title, t('tokens.revokeText'), t('tokens.revoke'))) return;
    await reportResult(remove(`/tokens/${id}`),
        t('tokens.revoked', { name }), t('tokens.notRevoked', { name }));
    reload();
}
