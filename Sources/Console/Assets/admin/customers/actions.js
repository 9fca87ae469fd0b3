// One action on all customers of the list: its dialog, and its progress while the cluster works.

import { call, get, newKey, post } from '../../lib/api.js';
import { field, formDialog, select } from '../../lib/dialog.js';
import { h, set, setText } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { project as projectOf } from '../../state/store.js';

await loadTexts('customers');

const WITH_TAG = ['addTag', 'removeTag'];
const WITHOUT_TAG = ['unsubscribe', 'resubscribe'];
const OF_DEDICATED_AGENT = ['setDedicatedAgent', 'clearDedicatedAgent'];
/** The pause between two reads of a running action, in milliseconds. */
const POLL = 1_000;

/**
 * Returns { node, open(selection, count) }. `node` shows the project's running action, also one
 * that was started elsewhere, and `ended` is called when that ends.
 */
export function customerActions(project, { tags }, ended) {
    const path = `/projects/${project}/customer-actions`;
    const [title, status] = [h('bdi.title'), h('span', { role: 'status' })];
    const bar = h('progress', { 'aria-label': t('customers.action.progress') });
    const stop = h('button', { type: 'button', onclick: cancel }, t('customers.action.stop'));
    const node = h('div.customers-action', { hidden: true, tabindex: '-1' },
        title, bar, status, stop);
    let shown = null;
    let timer = null;

    function show(action) {
        // A slow read must not bring back an action that has ended or been replaced.
        if (shown && (action.id === shown.id ? shown.state !== 'running'
            : Number(action.id) < Number(shown.id))) return;
        shown = action;
        const { state, total, examined, changed } = action;
        const isRunning = state === 'running';
        node.hidden = false;
        const name = t(`customers.action.${action.action}`);
        const object = action.tag ?? action.agent?.name;
        setText(title, object ? `${name} · ${object}` : name);
        setText(status, t(`customers.action.state.${state}`, {
            count: changed, examined: number(examined), total: number(Math.max(total, examined)),
        }));
        set(bar, { max: Math.max(total, examined, 1), value: examined });
        if (!isRunning && document.activeElement === stop) node.focus();
        for (const each of [bar, stop]) each.hidden = !isRunning;
        clearTimeout(timer);
        if (isRunning) timer = setTimeout(follow, POLL);
        else ended();
    }

    async function follow() {
        if (!node.isConnected) return;
        // The connection banner already reports an unreachable node.
        const answer = await get(`${path}/${shown.id}`).catch(() => null);
        if (node.isConnected) show(answer?.data ?? shown);
    }

    async function cancel() {
        try {
            show((await post(`${path}/${shown.id}/cancel`)).data);
        } catch (problem) {
            alertOf(problem, t('customers.action.notStopped'));
        }
    }

    async function showRunning() {
        // Starting an action reports the same failure.
        const latest = (await get(path).catch(() => null))?.data.items[0];
        if (latest?.state === 'running') show(latest);
    }

    function open(selection, count) {
        const { dedicatedAgents, members } = projectOf(project);
        const kinds = [...(tags.length > 0 ? WITH_TAG : []),
            ...(dedicatedAgents ? OF_DEDICATED_AGENT : []), ...WITHOUT_TAG];
        const kind = select([['', t('customers.choose')],
            ...kinds.map((each) => [each, t(`customers.action.${each}`)])], '',
        { required: true, onchange: follows });
        const tag = select([['', t('customers.choose')], ...tags.map(({ name }) => [name, name])],
            '', { required: true, onchange: follows });
        const tagField = field(t('customers.tag'), tag);
        const agent = select([['', t('customers.choose')],
            ...members.map(({ id, name }) => [id, name])], '',
        { required: true, onchange: follows });
        const agentField = field(t('common.agent'), agent);
        const effect = h('p', { 'aria-live': 'polite' });
        let key = null;

        function follows() {
            tag.disabled = !WITH_TAG.includes(kind.value);
            tagField.hidden = tag.disabled;
            agent.disabled = kind.value !== 'setDedicatedAgent';
            agentField.hidden = agent.disabled;
            setText(effect, kind.value ? t(`customers.action.${kind.value}Text`) : '');
            effect.hidden = !kind.value;
            key = newKey();
        }

        follows();
        formDialog(t('customers.action.title', { count }), [
            field(t('customers.action.label'), kind, !tags.length && t('customers.action.noTags')),
            tagField, agentField, effect, h('p.hint', t('customers.action.hint')),
        ], {
            verb: t('customers.action.apply', { count }),
            late: (problem) => alertOf(problem),
            submit: async () => {
                const body = { ...selection, action: kind.value };
                if (!tag.disabled) body.tag = tag.value;
                if (!agent.disabled) body.agent = agent.value;
                try {
                    show((await call('POST', path, body, { key })).data);
                } catch (problem) {
                    // After a refusal, the same key would only repeat it.
                    if (!problem.isUncertain) key = newKey();
                    showRunning();
                    throw problem;
                }
            },
        });
        kind.focus();
    }

    showRunning();
    return { node, open };
}
