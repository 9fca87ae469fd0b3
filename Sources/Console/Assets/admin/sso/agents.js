// Company sign-in on the Agents page: the way to its set-up, each account's link, and unlinking.

import { get, remove } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { reportResult, trouble } from '../../lib/notice.js';
import { state } from '../../state/store.js';
import { card, pill } from '../page.js';

await loadTexts('agents');

/** The settings as the card last loaded them. */
let settings = null;

/** Whether only emergency administrators may use a password. */
export const arePasswordsOff = () => Boolean(state.me.sso)
    && !(state.me.sso.mayUsePassword && settings?.passwords !== false);

/** Whether an account's invitation offers company sign-in. */
export const mayLinkByInvitation = ({ id }) => Boolean(state.me.sso)
    && !settings?.emergencyAdmins.includes(id);

/** Marks a linked account, without repeating its login. */
export function companyMark({ label, subject, status }, login) {
    const person = label || subject;
    return [
        h('p.hint', person.toLowerCase() === login.toLowerCase()
            ? t('agents.sso.linked') : t('agents.sso.mark', { label: person })),
        status === 'unchecked' && h('p.hint', t('agents.sso.unchecked')),
        status === 'suspended' && h('p.hint', t('agents.sso.suspended')),
    ];
}

/** Marks a link that would count again if its provider were set up. */
export const formerCompanyMark = ({ label, subject, issuer }) => (
    h('p.hint', { title: issuer }, t('agents.sso.former', { label: label || subject })));

async function unlink(agent, done) {
    const { name } = agent;
    if (!await ask(t('agents.sso.unlinkTitle', { name }), t('agents.sso.unlinkText'),
        t('agents.sso.unlinkConfirm'))) return;
    await reportResult(remove(`/agents/${agent.id}/sso`), t('agents.sso.unlinked', { name }),
        t('agents.notChanged', { name }));
    done();
}

/** The entries for an account's menu. */
export const companyActions = (agent) => (
    agent.sso || agent.formerSso ? [[t('agents.sso.unlink'), unlink]] : []);

/** The card that leads to the set-up. */
export function companyCard() {
    const body = h('div');
    const node = card(t('nav.page.sso'), body);
    node.hidden = true;

    async function load() {
        try {
            settings = (await get('/sso')).data;
            const { provider, checkFailure } = settings;
            body.replaceChildren(h('div.security-status',
                provider ? pill(t('agents.sso.on'), 'good') : pill(t('agents.sso.off')),
                checkFailure && pill(t('agents.sso.failing'), 'bad'),
                h('a', { href: '#/admin/sso' },
                    provider ? t('agents.sso.manage') : t('agents.sso.setUp'))));
        } catch (problem) {
            body.replaceChildren(trouble(problem, load));
        }
        node.hidden = false;
    }

    load();
    return node;
}
