// Step 4: choose how sessions are assigned, and when they move to a colleague.

import { option, stepForm, stepHead } from './step.js';
import { put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { duration } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';

/** The time for turning the first-reply timer back on. A project that has it off stores none. */
const FIRST_REPLY_SECONDS = 300;

const SETTINGS = {
    roundRobin: { mode: 'roundRobin', claimOnly: false },
    onlineFirst: { mode: 'onlineFirst', claimOnly: false },
    fairShare: { mode: 'fairShare', claimOnly: false },
    claimOnly: { claimOnly: true },
};

/** Offers the modes, with the project's own chosen. */
export function modeStep(project) {
    const chosen = project.claimOnly ? 'claimOnly' : project.mode;
    const firstReply = project.firstReplySeconds || FIRST_REPLY_SECONDS;
    const form = stepForm(project, 'mode', [
        stepHead(t('setup.mode.title'), t('setup.mode.text')),
        h('fieldset.setup-group', { 'aria-label': t('setup.mode.title') },
            Object.keys(SETTINGS).map((key) => option(key, key === chosen,
                t(`setup.mode.name.${key}`), t(`setup.mode.about.${key}`)))),
        h('fieldset.setup-group', { 'aria-label': t('setup.timers.title') },
            h('h3', t('setup.timers.title')),
            timer('firstReply', project.firstReplySeconds > 0, firstReply),
            project.goneSeconds > 0
                && timer('away', project.reassignWhenAway, project.goneSeconds)),
    ], async () => {
        const { choice, firstReply: isTimed, away } = form.elements;
        const changes = choice.value === chosen ? {} : { ...SETTINGS[choice.value] };
        if (isTimed.checked !== isTimed.defaultChecked) {
            changes.firstReplySeconds = isTimed.checked ? firstReply : 0;
        }
        if (away && away.checked !== away.defaultChecked) changes.reassignWhenAway = away.checked;
        if (Object.keys(changes).length) await put(`/projects/${project.id}`, changes);
    });
    return form;
}

function timer(name, isOn, seconds) {
    const input = h('input', { type: 'checkbox', name });
    input.defaultChecked = Boolean(isOn);
    return h('label.setup-option', input, h('span',
        h('span.title', t(`setup.timers.name.${name}`)),
        h('span.hint', t(`setup.timers.about.${name}`, { time: duration(seconds) }))));
}
