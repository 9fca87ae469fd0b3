// The Automation tab: the two timers that reassign sessions, with the other settings folded away.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { DAY, count, period, toggle } from './controls.js';
import { section } from './form.js';
import { projectForm } from './projectform.js';

const max = 365 * DAY;

export function automationTab(view) {
    let more = null;
    return projectForm(view, (fields, project) => {
        const timer = (name) => fields.row(name,
            period(project[name] || null, { max, off: [0, t('projects.never')] }));
        const isOn = (name) => fields.value(name) !== 0;
        const movesOverdue = () => isOn('replyTargetSeconds') && fields.value('reassignOverdue');
        const main = section(t('projects.section.reassignment'),
            t('projects.section.reassignmentText'),
            timer('firstReplySeconds'), timer('goneSeconds'));
        // Save and Discard draw the form again, which must not fold what the user is looking at.
        more = h('details.ps-more', { open: Boolean(more?.open) },
            h('summary', t('projects.moreSettings')),
            h('div.ps-stack',
                section(t('projects.section.replyTarget'), null,
                    fields.row('replyTargetSeconds', period(project.replyTargetSeconds || null,
                        { max: 7 * DAY, off: [0, t('projects.noTarget')] })),
                    fields.row('reassignOverdue', toggle(project.reassignOverdue),
                        () => isOn('replyTargetSeconds'))),
                section(t('projects.section.reassignmentOptions'), null,
                    fields.row('firstReplyMoves', count(project.firstReplyMoves, 100, false),
                        () => isOn('firstReplySeconds') || movesOverdue()),
                    fields.row('reassignWhenAway', toggle(project.reassignWhenAway),
                        () => isOn('goneSeconds'))),
                section(t('projects.section.completion'), null,
                    timer('autoCompleteSeconds'), timer('reopenSeconds'))));
        return [main, more];
    });
}
