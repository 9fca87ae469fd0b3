// The Automation tab: the reply target, and the timers that reassign, complete and reopen sessions.

import { t } from '../../lib/i18n.js';
import { DAY, count, period, toggle } from './controls.js';
import { section } from './form.js';
import { projectForm } from './projectform.js';

const max = 365 * DAY;

export function automationTab(view) {
    return projectForm(view, (fields, project) => {
        const timer = (name) => fields.row(name,
            period(project[name] || null, { max, off: [0, t('projects.never')] }));
        const isOn = (name) => fields.value(name) !== 0;
        const movesOverdue = () => isOn('replyTargetSeconds') && fields.value('reassignOverdue');
        return [
            section(t('projects.section.replyTarget'), null,
                fields.row('replyTargetSeconds', period(project.replyTargetSeconds || null,
                    { max: 7 * DAY, off: [0, t('projects.noTarget')] }))),
            section(t('projects.section.reassignment'), t('projects.section.reassignmentText'),
                timer('firstReplySeconds'),
                fields.row('reassignOverdue', toggle(project.reassignOverdue),
                    () => isOn('replyTargetSeconds')),
                fields.row('firstReplyMoves', count(project.firstReplyMoves, 100, false),
                    () => isOn('firstReplySeconds') || movesOverdue()),
                timer('goneSeconds'),
                fields.row('reassignWhenAway', toggle(project.reassignWhenAway),
                    () => isOn('goneSeconds'))),
            section(t('projects.section.completion'), null,
                timer('autoCompleteSeconds'), timer('reopenSeconds')),
        ];
    });
}
