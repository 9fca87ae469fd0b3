// The choice of the language version that is edited and previewed.

import { ask } from '../../lib/dialog.js';
import { h, icon, iconButton } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { addLanguage } from '../languagepicker.js';
import { DEFAULT, LIMITS, languagesOf } from './model.js';
import { languageName } from './words.js';

/** The default and the languages of some texts. */
export const languageSet = (texts) => new Set([DEFAULT, ...languagesOf(texts)]);

/** Offers and changes a set of languages, and calls `editor.speak(language)` with a choice. */
export function languageBar(editor, languages = languageSet(editor.texts())) {
    const node = h('div.mn-languages', { role: 'group', 'aria-label': t('menu.language.label') });

    function choose(language) {
        editor.speak(language);
        draw();
        node.querySelector('[aria-pressed="true"]').focus();
    }

    function add() {
        addLanguage([...languages], (code) => {
            languages.add(code);
            choose(code);
        }, t('menu.language.hint'));
    }

    async function remove() {
        const { language } = editor;
        const texts = editor.texts();
        const name = languageName(language);
        if (languagesOf(texts).includes(language) && !await ask(t('menu.language.remove', { name }),
            t('menu.language.removeText', { name }), t('common.delete'))) return;
        languages.delete(language);
        for (const text of texts) delete text[language];
        choose(DEFAULT);
        editor.edited();
    }

    function draw() {
        const { language } = editor;
        const removal = t('menu.language.remove', { name: languageName(language) });
        node.replaceChildren(icon('globe'), ...[...languages].map((each) => h('button', {
            type: 'button', 'aria-pressed': String(each === language), onclick: () => choose(each),
        }, languageName(each))),
        language === DEFAULT ? '' : iconButton('trash', removal, remove),
        h('button.quiet', {
            type: 'button', disabled: languages.size > LIMITS.languages, onclick: add,
        }, icon('plus'), t('menu.language.add')));
    }

    draw();
    return node;
}
