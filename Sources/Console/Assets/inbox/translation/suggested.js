// The translation of a suggested reply, which may be written in the customer's language.

import { call, Problem } from '../../lib/api.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { readLanguages } from '../../lib/languages.js';
import { alertsAbout } from '../../state/alerts.js';
import { TIMEOUT } from './incoming.js';

await loadTexts('translation');

/**
 * Translates into the agent's language. Resolves to null after showing why that failed.
 * @param {string} id The session.
 * @param {string} text
 * @returns {Promise<API.DraftTranslation | null>}
 */
export async function translateSuggestion(id, text) {
    const alert = alertsAbout(id);
    try {
        const { data } = await call('POST', `/sessions/${id}/translations/draft`,
            { text, language: readLanguages()[0] }, { timeout: TIMEOUT });
        if (data.warning) throw new Problem(0, { title: t(`translation.warning.${data.warning}`) });
        return data;
    } catch (problem) {
        alert(problem, t('translation.again.failed'));
        return null;
    }
}
