// The card for a customer's tags, dedicated agent and fields. Each change is saved on its own, so
// that two agents who edit different parts do not overwrite each other.

import { Problem, call, get } from '../../lib/api.js';
import { h, loadStyles, reconcile, set, setText } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { retryButton } from '../../lib/notice.js';
import { storedValue } from '../../lib/profiles.js';
import { conclusively } from '../../state/outcome.js';
import {
    changed, isInUse, isWritable, manages, may, project, state, watch, workOn,
} from '../../state/store.js';
import { dedicatedAgentRow } from './profileagent.js';
import { fieldRow } from './profilefield.js';
import { tagEditor } from './profiletags.js';
import { editProfile } from '../../state/composer/changes.js';

await Promise.all([loadTexts('profile'), loadStyles('/assets/inbox/details/profile.css')]);

/** Later fields are collapsed while they are empty. */
const ALWAYS_SHOWN = 6;
/** How long "Saved" is shown, in milliseconds. */
const SAVED_FOR = 2_000;

/** Changes are sent one at a time, in the order in which the agent made them. */
let lastChange = Promise.resolve();
let unsaved = 0;

addEventListener('beforeunload', (event) => {
    if (unsaved || document.querySelector('.profile[data-unsaved]')) event.preventDefault();
});

/** Resolves when the console can write again. Fails if the agent is signed out first. */
function whenWritable(agent) {
    return new Promise((resolve, reject) => {
        const unwatch = watch(check);
        function check() {
            if (state.me?.agent.id !== agent) reject(new Problem(0, { code: 'notArrived' }));
            else if (isWritable()) resolve();
            else return;
            unwatch();
        }
        check();
    });
}

/** Sends a change. Returns the response, or null if only the fact of its success is known. */
function send(session, path, change, text) {
    const agent = state.me.agent.id;
    unsaved += 1;
    const sent = lastChange.then(async () => {
        await whenWritable(agent);
        const result = await conclusively({ session, kind: 'profile', text },
            (key) => call('PATCH', path, change, { key }));
        return result.data ? result : null;
    }).finally(() => { unsaved -= 1; });
    lastChange = sent.catch(() => {});
    return sent;
}

/** Changes with the customer's profile. Only the latest session has the revision. */
function revisionOf(each) {
    if (each.state !== 'completed') return each.profileRevision;
    return [...state.sessions.values()].filter(({ session }) =>
        session.customer.id === each.customer.id && session.project === each.project)
        .map(({ session }) => session.profileRevision).join();
}

/** The card of a session's customer. Returns { node, draw(session, schema), stop() }. */
export function profileCard({ id, project: projectID, customer }) {
    const path = `/projects/${projectID}/customers/${customer.id}/profile`;
    const work = workOn(id);
    const edits = () => work.state.profileEdits;
    /** The newest copy of the profile: { data, index }. */
    let known = null;
    let requested = null;
    let hasFailed = false;
    let isExpanded = false;
    let saving = 0;
    let savedTimer = null;
    const rows = new Map();
    const status = h('span.profile-status', { role: 'status' });
    const failure = h('p.profile-failure', { hidden: true }, t('profile.notLoaded'), ' ',
        retryButton(load));
    const tags = tagEditor(save);
    const dedicated = dedicatedAgentRow(save);
    const chatTags = h('p.hint');
    const list = h('div.profile-fields');
    const more = h('button.profile-more', {
        type: 'button',
        onclick: () => {
            isExpanded = !isExpanded;
            changed();
        },
    });
    const node = h('section.card.profile', h('header', h('h2', t('profile.title')), status),
        failure, tags.node, chatTags, dedicated.node, list, more);

    function absorb(answer) {
        if (!(known?.index > answer.index)) known = answer;
    }

    async function load() {
        const answer = await get(path).catch(() => null);
        if (answer) absorb(answer);
        hasFailed = !answer;
        changed();
    }

    /** A field's stored value. Fails if the profile cannot be loaded. */
    async function read(key) {
        if (!known) absorb(await get(path));
        hasFailed = false;
        return storedValue(known.data, key);
    }

    /** Saves a part of the profile. `text` describes it in a notice about a late outcome. */
    async function save(change, text) {
        saving += 1;
        changed();
        try {
            const answer = await send(id, path, change, text);
            if (answer) absorb(answer);
            else await load();
            clearTimeout(savedTimer);
            savedTimer = setTimeout(() => {
                savedTimer = null;
                changed();
            }, SAVED_FOR);
        } finally {
            saving -= 1;
            changed();
        }
    }

    function statusText() {
        const isSaving = saving || [...edits().values()].some((edit) => edit.isSaving);
        if (isSaving) return t(isWritable() ? 'profile.saving' : 'profile.waiting');
        return savedTimer && !edits().size ? t('profile.saved') : '';
    }

    function drawFields(fields, isOff) {
        for (const key of new Set([...rows.keys(), ...edits().keys()])) {
            if (fields.some((each) => each.key === key)) continue;
            rows.delete(key);
            work.applyQuietly(editProfile, key, null);
        }
        reconcile(list, fields.map((field) => ({
            key: field.key, stamp: JSON.stringify(field), field,
        })), ({ field }) => {
            rows.set(field.key, fieldRow(field, { work, read, save, name: customer.name }));
            return rows.get(field.key).node;
        });
        let spare = 0;
        for (const [at, { key }] of fields.entries()) {
            const [row, value] = [rows.get(key), known ? storedValue(known.data, key) : undefined];
            const isSpare = at >= ALWAYS_SHOWN && (value ?? null) === null && !edits().has(key)
                && !row.node.contains(document.activeElement);
            if (isSpare) spare += 1;
            row.node.hidden = isSpare && !isExpanded;
            row.draw(value, isOff);
        }
        more.hidden = !spare;
        setText(set(more, { 'aria-expanded': String(isExpanded) }),
            isExpanded ? t('profile.fewer') : t('profile.more', { count: spare }));
    }

    function draw(each, schema) {
        // A changed schema can rename tags and drop values. A project event reports a chat's tags.
        const chatIndex = each.chat && project(projectID).index;
        const { dedicatedAgents, members } = project(projectID);
        const wanted = [revisionOf(each), schema.etag, chatIndex, dedicatedAgents, state.link]
            .join(' ');
        if (requested !== wanted && (!requested || state.link === 'live')) load();
        requested = wanted;
        const mayEdit = (manages(projectID) || may(projectID, 'reply'))
            && isInUse(project(projectID));
        // While the profile loads, these rows are invisible but keep their space.
        const isOff = !mayEdit || (!known && hasFailed);
        const unknownAgent = dedicatedAgents && !hasFailed ? null : undefined;
        set(node, {
            'aria-busy': String(!known && !hasFailed), 'data-unsaved': saving + edits().size > 0,
        });
        failure.hidden = !hasFailed;
        setText(status, statusText());
        tags.draw(schema.tags.map(({ name }) => name), known?.data.tags ?? [], isOff);
        chatTags.hidden = !known?.data.chatTags;
        setText(chatTags, t('profile.chatTags', { tags: known?.data.chatTags?.join(', ') }));
        dedicated.draw(known ? known.data.dedicatedAgent : unknownAgent, members,
            isOff || !known || !manages(projectID));
        drawFields(schema.fields, !mayEdit);
    }

    function stop() {
        for (const row of rows.values()) row.leave();
    }

    return { node, draw, stop };
}
