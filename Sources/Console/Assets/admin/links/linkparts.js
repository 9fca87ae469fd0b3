// Parts that several pages of magic links share.

import { Problem } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t, textOr } from '../../lib/i18n.js';
import { statusPill } from '../lifecycle.js';
import { pill } from '../page.js';

await loadTexts('link');

/** A link is archived or deleted if it or its project is. */
export const lifecycleOf = ({ status, projectStatus }) =>
    ['deleted', 'archived'].find((each) => [status, projectStatus].includes(each)) ?? 'active';

const hasExpired = (link) => Boolean(link.expires) && new Date(link.expires) < new Date();

/** Whether a link redirects its visitors. */
export const isWorking = (link) =>
    lifecycleOf(link) === 'active' && link.enabled && !hasExpired(link);

/** Whether a link is active, disabled, expired, archived or deleted. */
export function linkStatus(link) {
    if (link.status === 'active' && link.projectStatus === 'archived') {
        return pill(t('link.projectArchived'), 'warn');
    }
    if (lifecycleOf(link) !== 'active') return statusPill(lifecycleOf(link));
    if (hasExpired(link)) return pill(t('link.expired'), 'warn');
    return link.enabled ? pill(t('link.active'), 'good') : pill(t('link.disabled'));
}

/** The field for a link's code. */
export function codeInput(attributes) {
    return h('input', {
        pattern: '[A-Za-z0-9_\\-]{1,64}', title: t('link.codeFormat'), autocapitalize: 'none',
        spellcheck: 'false', ...attributes,
    });
}

/** Rewords the problem of a code that another link has, and throws it again. */
export function explainTakenCode(problem) {
    if (problem.code !== 'already_exists') throw problem;
    throw new Problem(problem.status, { title: t('link.codeTaken') });
}

/** The name of a device class, browser or system, of which the API reports some as words. */
export const deviceName = (value) => textOr(`link.device.${value}`, value);
