// The settings that need no test: the button's name, passwords and access rules.

import { saving } from '../../lib/conflict.js';
import { ask, field, select } from '../../lib/dialog.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';
import { guardEdits } from '../../lib/unsaved.js';
import { isInUse, state } from '../../state/store.js';
import { AGENT_PERMISSIONS, listAll } from '../agents/accounts.js';
import { literalInput } from './provider.js';

await Promise.all([loadTexts('projects'), loadTexts('ssoSetup')]);

const PERMISSIONS = ['reply', 'transfer', 'view', 'manage', 'broadcast'];

/** A card that saves `values()`, if `approve(values, said)` resolves to true. */
function settingsCard({ save, reload }, { title, fields, values, approve, action }) {
    const said = h('p.said', { role: 'alert' });
    let saved = JSON.stringify(values());

    async function submit() {
        if (approve && !await approve(values(), said)) return;
        await save(values());
        saved = JSON.stringify(values());
        tell(t('ssoSetup.saved'));
    }

    const node = h('form.card', { 'aria-label': title, onsubmit: saving(said, submit, reload) },
        h('h2', title), fields, said,
        h('footer', action, h('button.primary', { type: 'submit' }, t('common.save'))));
    guardEdits(node, () => JSON.stringify(values()) !== saved);
    return node;
}

const checkbox = (value, label, chosen) => h('label.check',
    h('input', { type: 'checkbox', value, checked: chosen.includes(value) }), label);
const checkedIn = (node) => [...node.querySelectorAll('input:checked')].map(({ value }) => value);

function objection(emergencyAdmins) {
    if (!emergencyAdmins.length) return t('ssoSetup.emergencyMissing');
    const keepsAccess = state.me.sso?.linked || emergencyAdmins.includes(state.me.agent.id);
    return keepsAccess ? '' : t('ssoSetup.wouldLockOut');
}

/** Checks the emergency administrators, and asks before a change that takes passwords away. */
async function approvePasswords(before, { passwords, emergencyAdmins }, said) {
    const agents = await listAll('/agents');
    const invited = agents.find((each) => (
        emergencyAdmins.includes(each.id) && !each.hasChosenPassword));
    if (invited) {
        said.textContent = t('ssoSetup.emergencyInvited', { name: invited.name });
        return false;
    }
    if (passwords) return true;
    said.textContent = objection(emergencyAdmins);
    if (said.textContent) return false;
    const losing = agents.filter(({ id, isActive }) => isActive
        && !emergencyAdmins.includes(id)
        && (before.passwords || before.emergencyAdmins.includes(id)));
    if (!before.passwords && !losing.length) return true;
    const count = losing.filter(({ sso }) => !sso).length;
    return ask(t('ssoSetup.passwords.title'),
        [t('ssoSetup.passwords.text'), ' ', count > 0 && t('ssoSetup.passwords.lost', { count })],
        t('ssoSetup.passwords.action'));
}

/** The card with the button's name, the switch for passwords and the emergency administrators. */
export function signInCard(setup, agents) {
    const { settings } = setup;
    const name = h('input', { value: settings.name, autocomplete: 'off' });
    const emergency = h('fieldset',
        { hidden: settings.passwords && !settings.emergencyAdmins.length },
        h('legend', t('ssoSetup.emergency')), h('p.hint', t('ssoSetup.emergencyHint')),
        agents.filter((each) => each.isAdmin && each.isActive
            && (each.hasChosenPassword || settings.emergencyAdmins.includes(each.id)))
            .map((each) => (
                checkbox(each.id, `${each.name} (${each.login})`, settings.emergencyAdmins))));
    const passwords = h('input', {
        type: 'checkbox', checked: settings.passwords,
        onchange: () => { emergency.hidden = passwords.checked && !checkedIn(emergency).length; },
    });
    return settingsCard(setup, {
        title: t('ssoSetup.signInPage'),
        fields: [field(t('ssoSetup.name'), name, t('ssoSetup.nameHint')),
            h('label.check', passwords, t('ssoSetup.passwords.allow')), emergency],
        values: () => ({
            name: name.value.trim(), passwords: passwords.checked,
            emergencyAdmins: checkedIn(emergency),
        }),
        approve: (values, said) => approvePasswords(setup.settings, values, said),
    });
}

function ruleRow(rule, onRemove) {
    const value = literalInput({ value: rule.value, required: true });
    const projects = state.me.projects.filter((each) => isInUse(each) || each.id === rule.project);
    const project = select(projects.map((each) => [each.id, labelled(each)]),
        rule.project ?? projects[0]?.id, { required: true });
    const permissions = h('div.sso-line',
        { role: 'group', 'aria-label': t('ssoSetup.permissions') },
        PERMISSIONS.map((key) => checkbox(key, t(`projects.permission.${key}`), rule.permissions)));
    return {
        node: h('li', field(t('ssoSetup.value'), value), field(t('common.project'), project),
            iconButton('trash', t('ssoSetup.removeRule'), onRemove), permissions),
        read: () => ({
            value: value.value.trim(), project: project.value, permissions: checkedIn(permissions),
        }),
    };
}

/** Asks before a change after which a value no longer gives one of its permissions. */
function approveRules(before, { claim, rules }) {
    const isKept = ({ value, project, permissions }) => claim === before.claim
        && permissions.every((permission) => rules.some((rule) => rule.value === value
            && rule.project === project && rule.permissions.includes(permission)));
    return before.rules.every(isKept) || ask(t('ssoSetup.withdraw.title'),
        t('ssoSetup.withdraw.text'), t('ssoSetup.withdraw.action'));
}

/** The card with the rules that turn a claim's values into accounts and permissions. */
export function rulesCard(setup) {
    const claim = literalInput({ value: setup.settings.claim });
    const rows = new Set();
    const list = h('ul.sso-rules');
    const adder = h('button', {
        type: 'button',
        onclick: () => add({ value: '', permissions: AGENT_PERMISSIONS })
            .querySelector('input').focus(),
    }, icon('plus'), t('ssoSetup.addRule'));

    function add(rule) {
        const row = ruleRow(rule, () => {
            rows.delete(row);
            row.node.remove();
            claim.required = rows.size > 0;
            adder.focus();
        });
        rows.add(row);
        claim.required = true;
        return list.appendChild(row.node);
    }

    for (const rule of setup.settings.rules) add(rule);
    return settingsCard(setup, {
        title: t('ssoSetup.rules'), action: adder,
        fields: [h('p.hint', t('ssoSetup.rulesHint')),
            field(t('ssoSetup.claim'), claim, t('ssoSetup.claimHint')), list],
        values: () => ({ claim: claim.value.trim(), rules: [...rows].map((row) => row.read()) }),
        approve: (values) => approveRules(setup.settings, values),
    });
}
