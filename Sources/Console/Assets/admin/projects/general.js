// The General tab: a project's name, its bot's username and its retention periods.

import { ask } from '../../lib/dialog.js';
import { locale, t } from '../../lib/i18n.js';
import { DAY, line, period } from './controls.js';
import { confirmed, countLoss } from './dataloss.js';
import { section } from './form.js';
import { projectForm, saveSettings } from './projectform.js';
import { reject, textError } from './validation.js';

const LONGEST = 3660 * DAY;

/** A period without rounding or abbreviations, such as "30 days". */
function inWords(seconds) {
    const [unit, size] = Object.entries({ day: DAY, hour: 3600, minute: 60, second: 1 })
        .find(([, length]) => seconds % length === 0);
    return new Intl.NumberFormat(locale, { style: 'unit', unit, unitDisplay: 'long' })
        .format(seconds / size);
}

/** Asks before a retention period becomes shorter. Returns the request, or null to cancel. */
async function confirmDeletion(project, changes) {
    const { sessionRetentionSeconds, clickRetentionDays } = changes;
    const isShorter = (name) => changes[name] > 0 && changes[name] < (project[name] ?? Infinity);
    const [sessions, clicks] = ['sessionRetentionSeconds', 'clickRetentionDays'].map(isShorter);
    if (!sessions && !clicks) return changes;
    const counts = await countLoss(project.id, { sessionRetentionSeconds, clickRetentionDays });
    const warnings = [
        sessions && t('projects.retention.sessions', { period: inWords(sessionRetentionSeconds) }),
        sessions && counts && t('projects.retention.sessionCount', { count: counts.sessions }),
        clicks && t('projects.retention.clicks', { period: inWords(clickRetentionDays * DAY) }),
        clicks && counts && t('projects.retention.clickCount', { count: counts.clicks }),
        !counts && t('projects.retention.uncounted'),
        t('projects.retention.final'),
    ].filter(Boolean);
    const isAccepted = await ask(
        t('projects.retention.title'), warnings.join(' '), t('projects.retention.confirm'));
    return isAccepted ? confirmed(changes, counts) : null;
}

export function generalTab(view) {
    let username = null;
    return projectForm(view, (fields, project) => {
        username = line(project.botUsername, (text) => textError(text, 256),
            { autocapitalize: 'none' });
        const days = project.clickRetentionDays;
        const off = [0, t('projects.forever')];
        const clicks = period(days ? days * DAY : null, { max: LONGEST, step: DAY, off });
        return [
            section(t('projects.tab.general'), null,
                fields.row('name', line(project.name, (text) => textError(text, 100))),
                fields.row('botUsername', username)),
            section(t('projects.retention.section'), null,
                fields.row('sessionRetentionSeconds',
                    period(project.sessionRetentionSeconds, { max: LONGEST, off })),
                fields.row('clickRetentionDays', { ...clicks, value: () => clicks.value() / DAY })),
        ];
    }, async (changes) => {
        const body = await confirmDeletion(view.project, changes);
        if (!body) return false;
        return saveSettings(view, body).catch((problem) => {
            if (problem.code === 'already_exists') {
                return reject(username.input, t('projects.error.botTaken'));
            }
            if (problem.field !== 'botUsername') throw problem;
            return reject(username.input, t('projects.error.botUsername'));
        });
    });
}
