// The customer's dedicated agent in the profile card.

import { h } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertsAbout } from '../../state/alerts.js';
import { changed } from '../../state/store.js';

await loadTexts('profile');

/** @param {(change: object, text: string) => Promise<void>} save Changes the profile. */
export function dedicatedAgentRow(save) {
    const label = t('common.dedicatedAgent');
    /** @type {HTMLSelectElement} */
    const control = h('select', { id: 'dedicated-agent', onchange: choose });
    const node = h('div.profile-field', h('label', { htmlFor: control.id }, label),
        h('div.profile-value', control));
    /** While changes are being saved, the control keeps the manager's choice. */
    let saving = 0;
    let stamp = '';

    async function choose() {
        const alert = alertsAbout();
        saving += 1;
        try {
            await save({ dedicatedAgent: control.value }, label);
        } catch (problem) {
            alert(problem, t('profile.agentNotSaved'));
        }
        saving -= 1;
        changed();
    }

    /**
     * @param {API.Named | null | undefined} agent Undefined in a project without dedicated agents.
     * @param {API.Named[]} members
     * @param {boolean} isOff
     */
    function draw(agent, members, isOff) {
        node.hidden = agent === undefined;
        control.disabled = isOff;
        if (saving || node.hidden) return;
        // The stored agent may have left the project.
        const others = isOff ? [] : members.filter(({ id }) => id !== agent?.id);
        const choices = [...(agent ? [agent] : []), ...others]
            .map((each) => [each.id, labelled(each)]).sort((a, b) => a[1].localeCompare(b[1]));
        if (stamp !== JSON.stringify(choices)) {
            stamp = JSON.stringify(choices);
            control.replaceChildren(...[['', t('common.noDedicatedAgent')], ...choices]
                .map(([value, name]) => h('option', { value }, name)));
        }
        if (control.value !== (agent?.id ?? '')) control.value = agent?.id ?? '';
        control.classList.toggle('unset', !agent);
    }

    return { node, draw };
}
