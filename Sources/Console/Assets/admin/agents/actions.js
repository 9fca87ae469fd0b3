// What an administrator can do with an account. Each action calls `done` after a change.

import { passwordInput, showNewLink } from './invite.js';
import { KEEP, fixedChoices, passCustomers } from '../customers/successor.js';
import { confirmDeletion } from '../lifecycle.js';
import { activeProjects } from '../page.js';
import { twoFactorActions } from '../security/policy.js';
import { showSignIns } from '../security/signins.js';
import { arePasswordsOff, companyActions } from '../sso/agents.js';
import { post, put } from '../../lib/api.js';
import { ask, field, formDialog, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { reportResult, tell } from '../../lib/notice.js';
import { state } from '../../state/store.js';

/** The highest rate that the API accepts. */
const MAX_PER_MINUTE = 240;

const isOwn = (agent) => agent.id === state.me.agent.id;

/** Edits the name, limits and role. */
export function edit(agent, done) {
    const name = h('input', { required: true, maxlength: 100, value: agent.name });
    const limit = (value, max) => h('input',
        { type: 'number', min: 0, max, required: true, value });
    const openLimit = limit(agent.openLimit, 1_000_000);
    const newPerMinute = limit(agent.newPerMinute, MAX_PER_MINUTE);
    const isAdmin = h('input', { type: 'checkbox', checked: agent.isAdmin });
    formDialog(t('agents.editNamed', { name: agent.name }), [
        field(t('agents.name'), name, t('agents.nameHint')),
        field(t('agents.openLimit'), openLimit, t('agents.limitHint')),
        field(t('agents.rateLimit'), newPerMinute, t('agents.limitHint')),
        !isOwn(agent) && h('label.check', isAdmin, t('agents.makeAdmin')),
    ], {
        verb: t('common.save'),
        submit: async () => {
            const { data } = await put(`/agents/${agent.id}`, {
                name: name.value.trim(), isAdmin: isAdmin.checked,
                openLimit: Number(openLimit.value), newPerMinute: Number(newPerMinute.value),
            }, agent.etag);
            tell(t('agents.saved', { name: data.name }));
            done();
        },
        reload: done,
    });
    name.focus();
}

function setPassword(agent, done) {
    const password = passwordInput();
    formDialog(t('agents.password.title', { name: agent.name }), [
        h('p', isOwn(agent) ? t('agents.password.own') : t('agents.password.other')),
        field(t('agents.newPassword'), password, t('agents.passwordHint')),
    ], {
        verb: t('agents.password.action'),
        submit: async () => {
            await put(`/agents/${agent.id}`, { password: password.value });
            tell(t('agents.password.done', { name: agent.name }));
            done();
        },
    });
    password.focus();
}

async function newLink(agent, done) {
    const text = agent.hasChosenPassword || agent.sso
        ? t('agents.reset.text') : t('agents.reset.again');
    if (!await ask(t('agents.reset.title', { name: agent.name }), text,
        t('agents.reset.confirm'))) return;
    await showNewLink(agent);
    done();
}

async function change(agent, request, message, done) {
    await reportResult(request, message, t('agents.notChanged', { name: agent.name }));
    done();
}

async function signOut(agent, done) {
    const { name } = agent;
    if (!await ask(t('agents.signOut.title', { name }), t('agents.signOut.text'),
        t('agents.signOut.confirm'))) return;
    await change(agent, post(`/agents/${agent.id}/offline`), t('agents.signOut.done', { name }),
        done);
}

function activate(agent, done) {
    return change(agent, put(`/agents/${agent.id}`, { isActive: true }),
        t('agents.activate.done', { name: agent.name }), done);
}

/** Who gets the agent's customers, for each of their projects that has dedicated agents. */
function customerSuccessors(agent, others) {
    const isIn = ({ members }, { id }) => members.some((each) => each.id === id);
    return activeProjects().filter((project) => project.dedicatedAgents && isIn(project, agent))
        .map((project) => ({
            project,
            control: select([...fixedChoices(), ...others.filter((each) => isIn(project, each))
                .map((each) => [each.id, `${each.name} (${each.login})`])], KEEP),
        }));
}

function deactivate(agent, done, agents) {
    const { name } = agent;
    const others = agents.filter((each) => each.isActive && each.id !== agent.id);
    const successor = select([
        ['', t('agents.deactivate.queue')],
        ...others.map((each) => [each.id, `${each.name} (${each.login})`]),
    ], '');
    const customers = customerSuccessors(agent, others);
    formDialog(t('agents.deactivate.title', { name }), [
        h('p', t('agents.deactivate.text', {
            count: agent.openSessions + agent.snoozedSessions,
        })),
        field(t('agents.deactivate.successor'), successor, t('agents.deactivate.hint')),
        customers.map(({ project, control }) => field(
            t('agents.customers.label', { project: project.name }), control,
            t('agents.customers.hint'))),
    ], {
        verb: t('agents.deactivate.action'),
        isDanger: true,
        submit: async () => {
            await put(`/agents/${agent.id}`,
                { isActive: false, handOver: successor.value || undefined });
            await Promise.all(customers.map(({ project, control }) =>
                passCustomers(project.id, [agent], control.value)));
            tell(t('agents.deactivate.done', { name }));
            done();
        },
    });
}

/** The further actions that apply to an account, as [name, function (agent, done, all agents)]. */
export function actionsFor(agent) {
    const password = [t('agents.password.action'), setPassword];
    // Only the Account page asks for the current password.
    if (isOwn(agent) && agent.hasTwoFactor) password[1] = () => location.assign('#/admin/account');
    if (isOwn(agent)) return [password, ...companyActions(agent)];
    if (!agent.isActive) {
        return [[t('agents.activate.action'), activate], ...companyActions(agent),
            [t('common.delete'), (each, done) => confirmDeletion('agent', each, done)]];
    }
    // An administrator needs a password before becoming an emergency administrator.
    const mayHavePassword = agent.isAdmin || !arePasswordsOff();
    const isReset = agent.hasChosenPassword && mayHavePassword;
    return [
        [isReset ? t('agents.reset.action') : t('agents.reset.newLink'), newLink],
        ...mayHavePassword ? [password] : [], ...twoFactorActions(agent), ...companyActions(agent),
        [t('signIns.title'), showSignIns], [t('agents.signOut.action'), signOut],
        [t('agents.deactivate.action'), deactivate],
    ];
}
