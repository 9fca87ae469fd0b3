// The dialogs that create an account and show its one-time link.

import {
    AGENT_PERMISSIONS, createAgent, isLocal, issueLink, setMember,
} from './accounts.js';
import { rateNote } from './ratenote.js';
import { arePasswordsOff, mayLinkByInvitation } from '../sso/agents.js';
import { field, formDialog, secretDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertOf, tell } from '../../lib/notice.js';
import { isInUse, state } from '../../state/store.js';

/** An input for a new password. */
export const passwordInput = () => h('input', {
    type: 'password', required: true, minlength: 8, autocomplete: 'new-password',
});

/** Issues a link for an account and shows it. */
export async function showNewLink(agent) {
    try {
        const { url, expires } = await issueLink(agent);
        secretDialog(t('agents.link.title', { name: agent.name }), [
            t(mayLinkByInvitation(agent) ? 'agents.sso.linkText' : 'agents.link.text',
                { name: agent.name, expires: full(expires) }),
            isLocal(url) && h('span.agents-local', t('agents.link.local')),
        ], t('agents.link.label'), url);
    } catch (problem) {
        alertOf(problem, t('agents.link.failed', { name: agent.name }));
    }
}

const suggestLogin = (name) => name.trim().toLowerCase().replace(/\s+/g, '.');

/** Asks for a new agent. With a `project` ID the agent joins it; otherwise the dialog asks. */
export function invite(done, project) {
    const name = h('input', {
        required: true, maxlength: 100, autocomplete: 'off', pattern: '.*\\S.*',
        oninput: () => { if (!isLoginTyped) login.value = suggestLogin(name.value); },
    });
    let isLoginTyped = false;
    const login = h('input', {
        required: true, autocapitalize: 'none', spellcheck: 'false', autocomplete: 'off',
        oninput: () => { isLoginTyped = login.value !== ''; },
    });
    const projects = (project ? [] : state.me.projects.filter(isInUse)).map((each, _, all) => ({
        ...each, box: h('input', { type: 'checkbox', checked: all.length === 1 }),
    }));
    const isAdmin = h('input', { type: 'checkbox' });
    const password = passwordInput();
    const passwordField = field(t('agents.newPassword'), password, t('agents.passwordHint'));
    const hasPassword = h('input', { type: 'checkbox', onchange: showPassword });

    function showPassword() {
        passwordField.hidden = !hasPassword.checked;
        password.disabled = !hasPassword.checked;
    }

    async function submit({ said }) {
        let agent;
        try {
            agent = await createAgent({
                name: name.value.trim(), login: login.value.trim(), isAdmin: isAdmin.checked,
                password: hasPassword.checked ? password.value : null,
            });
        } catch (problem) {
            if (problem.code !== 'already_exists') throw problem;
            said.textContent = t('agents.loginTaken', { login: login.value.trim() });
            login.select();
            return false;
        }
        // The account exists now, so a later failure must not leave the form to be sent again.
        const chosen = projects.filter(({ box }) => box.checked).map(({ id }) => id);
        for (const id of project ? [project] : chosen) {
            await setMember(id, agent.id, AGENT_PERMISSIONS).catch((problem) =>
                alertOf(problem, t('agents.notAdded', { name: agent.name })));
        }
        node.close();
        if (hasPassword.checked) tell(t('agents.created', { name: agent.name }));
        else await showNewLink(agent);
        done();
        return true;
    }

    showPassword();
    const node = formDialog(t('agents.invite'), [
        field(t('agents.name'), name, t('agents.nameHint')),
        field(t('agents.login'), login, t('agents.loginHint')),
        projects.length > 0 && h('fieldset.agents-projects', h('legend', t('agents.projects')),
            projects.map((each) => h('label.check', each.box, each.name))),
        h('fieldset', h('legend', t('agents.options')),
            h('label.check', isAdmin, t('agents.makeAdmin')),
            !arePasswordsOff() && h('label.check', hasPassword, t('agents.withPassword'))),
        passwordField,
        rateNote().node,
    ], { verb: t('agents.create'), submit });
    name.focus();
}
