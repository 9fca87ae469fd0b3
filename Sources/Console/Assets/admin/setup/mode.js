// Step 4: choose how sessions are assigned.

import { option, stepForm, stepHead } from './step.js';
import { put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

const SETTINGS = {
    roundRobin: { mode: 'roundRobin', claimOnly: false },
    onlineFirst: { mode: 'onlineFirst', claimOnly: false },
    claimOnly: { claimOnly: true },
};

/** Offers the modes, with the project's own chosen. */
export function modeStep(project) {
    const chosen = project.claimOnly ? 'claimOnly' : project.mode;
    const form = stepForm(project, 'mode', [
        stepHead(t('setup.mode.title'), t('setup.mode.text')),
        h('fieldset.setup-group', { 'aria-label': t('setup.mode.title') },
            Object.keys(SETTINGS).map((key) => option(key, key === chosen,
                t(`setup.mode.name.${key}`), t(`setup.mode.about.${key}`)))),
    ], async () => {
        const choice = form.elements.choice.value;
        if (choice !== chosen) await put(`/projects/${project.id}`, SETTINGS[choice]);
    });
    return form;
}
