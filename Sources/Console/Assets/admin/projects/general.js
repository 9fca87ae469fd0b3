// The General tab: a project's name, its bot's username and click retention.

import { t } from '../../lib/i18n.js';
import { DAY, line, period } from './controls.js';
import { section } from './form.js';
import { projectForm, saveSettings } from './projectform.js';
import { reject, textError } from './validation.js';

export function generalTab(view) {
    let username = null;
    return projectForm(view, (fields, project) => {
        username = line(project.botUsername, (text) => textError(text, 256),
            { autocapitalize: 'none' });
        const days = project.clickRetentionDays;
        const retention = period(days ? days * DAY : null,
            { max: 3660 * DAY, step: DAY, off: [0, t('projects.forever')] });
        return [section(t('projects.tab.general'), null,
            fields.row('name', line(project.name, (text) => textError(text, 100))),
            fields.row('botUsername', username),
            fields.row('clickRetentionDays',
                { ...retention, value: () => retention.value() / DAY }))];
    }, (changes) => saveSettings(view, changes).catch((problem) => {
        if (problem.code === 'already_exists') {
            return reject(username.input, t('projects.error.botTaken'));
        }
        if (problem.code !== 'invalid' || !problem.detail.includes('botUsername')) throw problem;
        return reject(username.input, t('projects.error.botUsername'));
    }));
}
