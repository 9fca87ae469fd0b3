// Parts that several pages of magic links share.

import { Problem } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { has, t } from '../../lib/i18n.js';
import { pill } from '../page.js';

/** Whether a link is active, disabled or expired. */
export function linkStatus(link) {
    if (link.expires && new Date(link.expires) < new Date()) return pill(t('link.expired'), 'warn');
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
export const deviceName = (value) =>
    (has(`link.device.${value}`) ? t(`link.device.${value}`) : value);
