// Two-factor sign-in on the Agents page: the requirement, each account's status, and the reset.

import { get, put, remove } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf, reportResult, tell, trouble } from '../../lib/notice.js';
import { card, pill, usesPassword } from '../page.js';

await Promise.all([
    loadStyles('/assets/admin/security/security.css'), loadTexts('agents'), loadTexts('twoFactor'),
]);

/** Marks an account that has a second factor. */
export const twoFactorMark = () => h('p.hint.security-mark', icon('key'), t('twoFactor.mark'));

async function reset(agent, done) {
    const { name } = agent;
    if (!await ask(t('twoFactor.reset.title', { name }), t('twoFactor.reset.text'),
        t('twoFactor.reset.action'))) return;
    await reportResult(remove(`/agents/${agent.id}/two-factor`),
        t('twoFactor.reset.done', { name }), t('agents.notChanged', { name }));
    done();
}

/** The entries for another account's menu. */
export const twoFactorActions = (agent) => (
    agent.hasTwoFactor ? [[t('twoFactor.reset.action'), reset]] : []);

/** The card with the switch that requires two-factor sign-in. */
export function policyCard() {
    const body = h('div');
    const node = card(t('twoFactor.title'), body);
    node.hidden = true;

    async function change(required) {
        try {
            const count = (await get('/two-factor')).data.notEnrolled;
            if (required && count > 0 && !await ask(t('twoFactor.policy.title'),
                t('twoFactor.policy.text', { count }), t('twoFactor.policy.confirm'))) return;
            await put('/two-factor', { required });
            tell(required ? t('twoFactor.policy.required') : t('twoFactor.policy.optional'));
        } catch (problem) {
            alertOf(problem);
        }
    }

    async function load() {
        try {
            const [{ data: { required, notEnrolled: count } }, { data: own }] =
                await Promise.all([get('/two-factor'), get('/me/two-factor')]);
            const box = h('input', {
                type: 'checkbox', checked: required, disabled: !own.enabled,
                onchange: async () => {
                    await change(box.checked);
                    await load();
                    body.querySelector('input')?.focus();
                },
            });
            body.replaceChildren(h('div.security-status',
                h('label.check', box, t('twoFactor.policy.switch')),
                count > 0 && pill(t('twoFactor.policy.without', { count })),
                !own.enabled && (usesPassword()
                    ? h('a', { href: '#/admin/account' }, t('twoFactor.policy.first'))
                    : h('span.hint', t('twoFactor.policy.passwordsOnly')))));
        } catch (problem) {
            body.replaceChildren(trouble(problem, load));
        }
        node.hidden = false;
    }

    load();
    return node;
}
