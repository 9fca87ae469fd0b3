// The guided setup of a project, at `#/admin/setup` and then `#/admin/setup/<project>/<step>`.

import { botStep } from './bot.js';
import { connectStep } from './connect.js';
import { modeStep } from './mode.js';
import { STEPS, addressOf } from './step.js';
import { teamStep } from './team.js';
import { testStep } from './test.js';
import { pageHead } from '../page.js';
import { get } from '../../lib/api.js';
import { h, icon, loadStyles } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';

await Promise.all([
    loadStyles('/assets/admin/setup/setup.css'), loadStyles('/assets/admin/agents/agents.css'),
]);

/** Each takes the project and an AbortSignal for leaving the step, and gives the step's element. */
const VIEWS = {
    bot: botStep, connect: connectStep, team: teamStep, mode: modeStep, test: testStep,
};

/** Shows one step. All progress is in the address and the project, so a reload resumes it. */
export async function openSetup(page, id, wanted) {
    const project = id ? (await get(`/projects/${id}`)).data : null;
    let step = STEPS.includes(wanted) ? wanted : 'connect';
    if (!project) step = 'bot';
    const leaving = new AbortController();
    const view = await VIEWS[step](project, leaving.signal);
    const first = state.me?.projects.length ? t('setup.titleNew') : t('setup.titleFirst');
    page.replaceChildren(h('section.setup',
        pageHead(project ? t('setup.titleOf', { name: project.name }) : first, t('setup.intro')),
        indicator(project, step), view));
    (view.querySelector('[autofocus]') ?? view.querySelector('h2')).focus();
    return () => leaving.abort();
}

function indicator(project, step) {
    const now = STEPS.indexOf(step);
    return h('nav', { 'aria-label': t('setup.steps') }, h('ol.setup-steps',
        STEPS.map((each, at) => h(at < now ? 'li.setup-passed' : 'li', h(project ? 'a' : 'span', {
            href: project && addressOf(project, each), 'aria-current': at === now ? 'step' : null,
        }, h('span.setup-number', { 'aria-hidden': 'true' }, at < now ? icon('check') : at + 1),
        h('span.setup-name', t(`setup.step.${each}`)))))));
}
