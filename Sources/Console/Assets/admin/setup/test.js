// Step 5: the connection test.

import { botTestPanel } from '../bottest/bottest.js';
import { backLink, stepHead } from './step.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** @param {API.Project} project */
export function testStep(project) {
    const end = h('a.button', { href: '#/mine' });
    const panel = botTestPanel(project.id, (test) => {
        const hasPassed = test?.state === 'passed';
        end.textContent = hasPassed ? t('setup.test.finish') : t('setup.test.skip');
        end.classList.toggle('primary', hasPassed);
    });
    return h('div.card.setup-step', stepHead(t('botTest.title'), t('botTest.intro')), panel,
        h('footer', backLink(project, 'test'), end));
}
