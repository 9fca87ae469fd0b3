// The Routing tab: how sessions are assigned and claimed.

import { t } from '../../lib/i18n.js';
import { DAY, choice, count, period, toggle } from './controls.js';
import { section } from './form.js';
import {
    BALANCES, MODES, OFFLINE, offlineValue, options, projectForm, saveSettings,
} from './projectform.js';

function build(fields, project) {
    const delay = project.assignOffline?.afterSeconds;
    const offline = delay === undefined ? project.assignOffline ?? 'default' : 'after';
    const isAutomatic = () => !fields.value('claimOnly');
    // Fair share also counts and limits claims, so it applies without automatic assignment too.
    const isFairShare = () => fields.value('mode') === 'fairShare';
    const hasPush = () => fields.value('pushNotifications');
    return [
        section(t('projects.section.assignment'), t('projects.section.assignmentText'),
            fields.row('claimOnly', toggle(project.claimOnly)),
            fields.row('mode', choice(MODES, project.mode), () => isAutomatic() || isFairShare()),
            fields.row('balance', choice(BALANCES, project.balance),
                () => isAutomatic() && fields.value('mode') === 'onlineFirst'),
            fields.row('backlogSeconds', period(project.backlogSeconds || null,
                { max: DAY, off: [0, t('projects.notShared')] }), isFairShare),
            fields.row('dedicatedAgents', toggle(project.dedicatedAgents)),
            fields.row('preferPreviousAgent', toggle(project.preferPreviousAgent), isAutomatic),
            fields.row('assignOffline', choice(OFFLINE, offline), isAutomatic),
            fields.row('offlineDelay', period(delay ?? 300, { max: 7 * DAY }),
                () => isAutomatic() && fields.value('assignOffline') === 'after'),
            fields.row('hiddenGraceSeconds', period(project.hiddenGraceSeconds,
                { max: DAY, off: [-1, t('projects.forever')] }))),
        section(t('projects.section.queue'), null,
            fields.row('claim', choice(options('claim', ['any', 'head']), project.claim)),
            fields.row('messagesPerMinute', count(project.messagesPerMinute, 10_000))),
        section(t('projects.section.phones'), null,
            fields.row('pushNotifications', toggle(project.pushNotifications)),
            fields.row('phoneAvailabilitySeconds', period(project.phoneAvailabilitySeconds || null,
                { max: DAY, off: [0, t('projects.notAllowed')] }), hasPush),
            fields.row('phoneOpenSeconds', period(project.phoneOpenSeconds || null,
                { max: 3600, off: [0, t('projects.never')] }),
            () => hasPush() && fields.value('phoneAvailabilitySeconds') !== 0)),
    ];
}

export function routingTab(view) {
    return projectForm(view, build, ({ offlineDelay, ...changes }, fields) => {
        if (offlineDelay !== undefined || changes.assignOffline) {
            changes.assignOffline = offlineValue(
                fields.value('assignOffline'), fields.value('offlineDelay'));
        }
        return saveSettings(view, changes);
    });
}
