// What one can do with a session: claim, transfer, give back, complete, reopen.

import { post } from '../lib/api.js';
import { ask, field, formDialog } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { loadTalk, refreshBlockers, reply } from '../state/load.js';
import { alertOf, inform, tell } from '../lib/notice.js';
import {
    absorbSession, changed, forgetSession, isErased, isMine, isWritable, may, maySee, project,
    session as latest, state, talk,
} from '../state/store.js';
import { presenceName, reasonTexts } from '../lib/words.js';

const FAILED = {
    claim: 'Not claimed', 'give-back': 'Not given back', complete: 'Not completed',
    reopen: 'Not reopened', transfer: 'Not transferred',
};

/** The actions open to this agent for a session: [{ verb, name, icon, key, isMain }]. */
export function actionsFor(session) {
    const mine = isMine(session);
    const manages = may(session.project, 'manage');
    const found = [];
    if (session.state === 'unassigned') {
        found.push({
            verb: 'claim', name: 'Claim', icon: 'claim', key: 'c', isMain: true,
            isOff: !session.canClaim,
            why: 'You cannot be given this session now; the details say why.',
        });
        if (manages) found.push({ verb: 'transfer', name: 'Assign', icon: 'transfer', key: 't' });
    }
    if (session.state === 'assigned') {
        if (manages || (mine && may(session.project, 'transfer'))) {
            found.push({ verb: 'transfer', name: 'Transfer', icon: 'transfer', key: 't' });
        }
        if (mine) found.push({ verb: 'give-back', name: 'Give back', icon: 'back', key: 'b' });
        if (mine || manages) {
            found.push({ verb: 'complete', name: 'Complete', icon: 'check', key: 'e' });
        }
    }
    const mayReopen = may(session.project, 'reply', 'manage');
    if (session.state === 'completed' && mayReopen && !isErased(session)) {
        found.push({ verb: 'reopen', name: 'Reopen', icon: 'reopen', key: 'o', isMain: true });
    }
    return found;
}

/** Does one of them, if it is open to this agent. */
export async function act(session, verb) {
    const action = actionsFor(session).find((each) => each.verb === verb);
    if (!action || action.isOff || !isWritable()) return;
    if (verb === 'transfer') {
        transferDialog(session);
        return;
    }
    const { route } = state;
    try {
        const after = await carryOut(session.id, verb, { version: session.version });
        done(verb, after ?? session, state.route === route);
    } catch (problem) {
        refused(problem, verb, session);
    }
}

/** Does something to a session; gives its new state. Refusals come as Problems. */
async function carryOut(id, verb, body) {
    const { data, index } = await post(`/sessions/${id}/${verb}`, body);
    if (data?.id && maySee(data)) absorbSession(data, index);
    else if (data?.id) forgetSession(data.id);
    refreshBlockers();
    return data;
}

/** Says what was done; leads to what was taken if the agent `isStill` where they took it. */
function done(verb, session, isStill) {
    const name = session.customer.name;
    const isTaken = verb === 'claim' || verb === 'reopen';
    if (isTaken && isStill) location.hash = `#/mine/${session.id}`;
    if (verb === 'claim') tell(`${name} is yours now`);
    if (verb === 'give-back') {
        tell(`${name} is back in the queue`, { detail: 'At the old place, and not to you.' });
    }
    if (verb === 'complete') {
        tell(`Completed: ${name}`, { action: { name: 'Undo', run: () => undo(session) } });
    }
}

function undo(session) {
    const now = latest(session.id) ?? session;
    if (now.state === 'completed') act(now, 'reopen');
    else inform('Nothing to undo', { detail: 'The session is already open again.' });
}

function refused(problem, verb, session) {
    const { code, body } = problem;
    if (code === 'version_conflict' || code === 'owned') {
        const owner = body.owner?.name ?? body.owner;
        inform(FAILED[verb], {
            detail: owner ? `${owner} has this session now.`
                : 'The session changed meanwhile. You see its newest state.',
        });
        loadTalk(session.id);
        return;
    }
    alertOf(problem, FAILED[verb]);
}

/** Chooses to whom a session goes, with a remark; asks again where the rules want it confirmed. */
export function transferDialog(session) {
    const action = actionsFor(session).find((each) => each.verb === 'transfer');
    if (!action || !isWritable()) return;
    if (document.querySelector('dialog[open]')) return;
    const people = members(session);
    const choices = h('div.choices', { role: 'radiogroup', 'aria-label': 'To whom' },
        option('any', 'Anyone', 'The routing mode decides; you are left out.', true),
        people.map((each) => option(each.id, each.name, presenceName(each.presence), false,
            each.presence)));
    const remark = h('textarea', { rows: 2, maxlength: 500 });
    let isConfirmed = false;
    let warned = null;
    choices.addEventListener('change', () => {
        isConfirmed = false;
        warned?.remove();
    });
    const node = formDialog(`${action.name}: ${session.customer.name}`, [
        choices, field('Remark for the next agent (optional)', remark,
            'Colleagues see it in the conversation, the customer does not.'),
    ], {
        verb: action.name,
        submit: async ({ form, button }) => {
            const to = new FormData(form).get('to');
            try {
                // As it was when the dialog opened: nobody takes it from who got it meanwhile.
                await carryOut(session.id, 'transfer', {
                    version: session.version, to,
                    remark: remark.value.trim() || undefined, confirm: isConfirmed || undefined,
                });
            } catch (problem) {
                if (problem.code === 'version_conflict') {
                    refused(problem, 'transfer', session);
                    return true;
                }
                if (problem.code !== 'needs_confirmation') throw problem;
                isConfirmed = true;
                warned?.remove();
                warned = confirmation(to, problem.body.reasons ?? []);
                form.querySelector('.said').before(warned);
                button.textContent = `${action.name} anyway`;
                return false;
            }
            const name = people.find((each) => each.id === to)?.name ?? 'the next agent';
            tell(`${session.customer.name} went to ${name}`);
            return true;
        },
    });
    choices.addEventListener('change', () => {
        node.querySelector('button[type=submit]').textContent = action.name;
    });
    choices.querySelector('input').focus();
}

function members(session) {
    return (project(session.project).members ?? [])
        .map((each) => ({ ...each, ...state.agents.get(each.id) }))
        .filter((each) => each.id !== session.owner?.id);
}

function option(value, name, text, isChosen, presence) {
    return h('label.choice',
        h('input', { type: 'radio', name: 'to', value, checked: isChosen }),
        h(`span.dot.${presence ?? 'any'}`), h('span.name', name), h('span.text', text));
}

function confirmation(to, reasons) {
    const name = state.agents.get(to)?.name ?? 'This agent';
    return h('div.confirm', { role: 'alert' },
        h('p.title', `${name} would not be given this session now`),
        h('ul', reasonTexts(reasons).map((text) => h('li', text))),
        h('p', 'You can decide otherwise; it is recorded as an override.'));
}

/** Whether the agent sends a text although a rule of the project speaks of it. */
export const isSureOf = (problem) => ask('Send it all the same?',
    `${problem.body.detail} It will be recorded.`, 'Send it');

/** Sends an answer, and asks where a rule wants it; gives what went wrong in the end, or null. */
export async function answer(id, text, more) {
    const problem = await reply(id, text, more);
    if (problem?.code !== 'confirm_text' || !await isSureOf(problem)) return problem;
    takeOff(id, problem);
    return reply(id, text, { ...more, key: undefined, confirm: true });
}

/** An answer that was refused for a reason shows no more. */
export function takeOff(id, problem) {
    const one = talk(id);
    one.pending = one.pending.filter((each) => each.problem !== problem);
    changed();
}
