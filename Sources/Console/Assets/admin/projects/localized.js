// The control for a text that can have a version per language.

import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { languagePicker } from '../languagepicker.js';
import { paragraph, rowList } from './controls.js';
import { checked } from './validation.js';

const MAX_VERSIONS = 20;

/** The API's form of a text, a string or { default, zh, ... }, as [default text, versions]. */
export function splitText(text) {
    if (typeof text !== 'object' || text === null) return [text ?? '', {}];
    const { default: standard = '', ...versions } = text;
    return [standard, versions];
}

/** The API's form of a default text and its versions. */
const joinText = (standard, versions) => (
    Object.keys(versions).length ? { default: standard, ...versions } : standard);

/**
 * A text of at most `limit` bytes with its versions, in the API's form. `attributes` go to the
 * default text, which is the control's `input`.
 */
export function localizedText(text, limit, isRequired = false, attributes = {}) {
    const [first, known] = splitText(text);
    const { node, input, value } = withVersions(
        paragraph(first, limit, isRequired, attributes), known,
        (words, label) => paragraph(words, limit, true, { rows: 2, 'aria-label': label }));
    return { node, input, value: () => joinText(...value()) };
}

/**
 * The control `standard` above a list of the `known` versions. `make(words, label, language)`
 * returns the control of one. The value is [default, versions].
 */
export function withVersions(standard, known, make) {
    const versions = rowList(Object.entries(known), {
        kind: 'versions', max: MAX_VERSIONS, fresh: () => ['', ''],
        add: t('projects.localized.add'), remove: t('projects.localized.remove'),
        make: ([code, words]) => {
            const language = checked(languagePicker(code,
                { 'aria-label': t('projects.localized.language') }), languageError);
            const version = make(words, t('projects.localized.text'), code);
            return {
                node: [language, version.node],
                value: () => [language.value, version.value()],
            };
        },
    });
    versions.button.classList.add('quiet');

    function languageError(code) {
        if (!code) return t('projects.localized.badLanguage');
        return versions.value().filter(([each]) => each === code).length > 1
            && t('projects.localized.duplicate');
    }

    return {
        node: h('div.ps-localized', standard.node, versions.node), input: standard.input,
        value: () => [standard.value(), Object.fromEntries(versions.value())],
    };
}
