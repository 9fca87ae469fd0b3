// The controls for agents' tags: skills are typed, and languages are chosen by name.

import { field } from '../lib/dialog.js';
import { h, iconButton } from '../lib/dom.js';
import { languageName } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { addLanguage } from './languagepicker.js';
import { announceEdit, line, tagsError, tagsIn } from './projects/controls.js';

await loadTexts('projects');

const LANGUAGE = 'lang:';

const isLanguageTag = (tag) => tag.startsWith(LANGUAGE);
const codeOf = (tag) => tag.slice(LANGUAGE.length);

/** A skill as it is, or the name of a language. */
export const tagName = (tag) => (isLanguageTag(tag) ? languageName(codeOf(tag)) : tag);

/** A list of languages that can be added and removed. */
function languageList(codes, named) {
    const chosen = new Set(codes);
    const label = t('projects.team.languages');
    const node = h('div.ps-languages', { role: 'group', 'aria-label': named(label) });
    const add = iconButton('plus', named(t('projects.localized.add')),
        () => addLanguage([...chosen], (code) => change(() => chosen.add(code))));
    const entry = (code) => h('span.ps-language', languageName(code),
        iconButton('close', t('projects.team.removeLanguage', { name: languageName(code) }),
            () => change(() => chosen.delete(code))));
    const draw = () => node.replaceChildren(h('span', label), ...[...chosen].map(entry), add);

    function change(edit) {
        edit();
        draw();
        add.focus();
        announceEdit(node);
    }

    draw();
    return { node, value: () => [...chosen] };
}

/**
 * Returns { input, languages, value() }. The value is `tags` itself until they are edited. `check`
 * returns an error for a value, and `named` can add a member's name to a label.
 */
export function agentTags(tags, check = () => false, named = (label) => label) {
    const languages = languageList(tags.filter(isLanguageTag).map(codeOf), named);
    const skills = line(tags.filter((tag) => !isLanguageTag(tag)).join(', '),
        (text) => tagsError(tagsIn(text)) || check(value()), { autocapitalize: 'none' });
    const typed = () => [...new Set([
        ...languages.value().map((code) => LANGUAGE + code), ...tagsIn(skills.value())])];
    const first = String(typed());
    const value = () => (String(typed()) === first ? tags : typed());
    return { input: skills.input, languages: languages.node, value };
}

/** The controls of `agentTags` with a label and a hint. */
export function agentTagsField(label, { input, languages }, hint) {
    const node = field(label, input, hint);
    input.after(languages);
    return node;
}
