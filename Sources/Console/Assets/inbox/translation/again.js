// A message's Translate button, for what was not translated or was taken for the wrong language.

import { field, formDialog, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { languageName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { languageCode, languageOptions, readLanguages } from '../../lib/languages.js';
import { inform } from '../../lib/notice.js';
import { alertsAbout } from '../../state/alerts.js';
import { state, talk } from '../../state/store.js';
import { automaticLanguage } from './replylanguage.js';
import { problemText } from './words.js';

await loadTexts('translation');

/** The button for an item's `translatable`. */
export function translateButton(translatable) {
    const { sourceLanguage, isTranslated, isLoading, isEnabled } = translatable;
    const label = t(isTranslated ? 'translation.again.button' : 'translation.translate');
    return h('button.quiet.translate-message', {
        type: 'button', disabled: isLoading || !isEnabled,
        // Another detection would give the same language, so the agent names it.
        onclick: () => (sourceLanguage || isTranslated
            ? askForSource(translatable, sourceLanguage) : translate(translatable)),
    }, isLoading ? t('translation.again.loading') : label);
}

async function translate(translatable, source) {
    const [open, alert] = [state.route.id, alertsAbout(state.route.id)];
    try {
        const result = await translatable.run(source);
        if (result.state === 'translated' || open !== state.route.id) return;
        if (result.state === 'hidden') inform(t('translation.again.hidden'));
        else if (result.state !== 'readable') {
            inform(problemText(result.problem ?? 'translation_busy'));
        } else inform(t('translation.again.readable'));
    } catch (problem) {
        alert(problem, t('translation.again.failed'));
    }
}

function askForSource(translatable, sourceLanguage) {
    const assumed = languageCode(sourceLanguage);
    const likely = automaticLanguage(talk(state.route.id)) ?? assumed ?? readLanguages()[0];
    const menu = select(languageOptions(likely, assumed ?? likely), likely);
    const hint = assumed && t('translation.again.assumed', { language: languageName(assumed) });
    formDialog(t('translation.again.title'), field(t('translation.again.source'), menu, hint), {
        verb: t('translation.translate'),
        submit: () => { translate(translatable, menu.value); },
    });
    menu.focus();
}
