// The choice of a language by its name.

import { field, formDialog, select } from '../lib/dialog.js';
import { h, set } from '../lib/dom.js';
import { languageName } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { languageOptions } from '../lib/languages.js';
import { isLanguage } from '../lib/rules.js';
import { plain } from '../lib/typed.js';

await loadTexts('language');

/** Not a possible language code. */
const OTHER = ' other';

function askForCode(chosen) {
    const input = h('input', { autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' });
    const node = formDialog(t('language.otherTitle'),
        field(t('language.code'), input, t('language.codeHint')), {
            verb: t('common.done'),
            submit: ({ said }) => {
                const code = plain(input.value).toLowerCase().replaceAll('_', '-');
                if (isLanguage(code)) node.addEventListener('close', () => chosen(code));
                else said.textContent = t('language.badCode');
                return isLanguage(code);
            },
        });
    input.focus();
}

/**
 * A select whose value is a language code, or '' for the option `none`. It omits the codes in
 * `without`. Its last option asks for a code that is not listed, such as a regional variant.
 */
export function languagePicker(value, { none, without = [], ...attributes } = {}) {
    let current = value ?? '';
    const offered = languageOptions(...(current ? [current] : []))
        .filter(([code]) => !without.includes(code));
    const node = select(
        [['', none ?? t('language.choose')], ...offered, [OTHER, t('language.other')]], current,
        { oninput: changed, onchange: changed });

    function changed(event) {
        if (node.value !== OTHER) {
            current = node.value;
            return;
        }
        event.stopImmediatePropagation();
        if (event.type !== 'change') return;
        node.value = current;
        askForCode(choose);
    }

    function choose(code) {
        if (![...node.options].some((option) => option.value === code)) {
            node.lastChild.before(h('option', { value: code }, languageName(code)));
        }
        node.value = code;
        for (const type of ['input', 'change']) {
            node.dispatchEvent(new Event(type, { bubbles: true }));
        }
    }

    return set(node, attributes);
}

/** Asks for a language besides those in `without`, and calls `added` with its code. */
export function addLanguage(without, added, hint) {
    const picker = languagePicker('', { without, required: true });
    const node = formDialog(t('language.add'), field(t('language.label'), picker, hint), {
        verb: t('language.add'),
        submit: () => node.addEventListener('close', () => added(picker.value)),
    });
    picker.focus();
}
