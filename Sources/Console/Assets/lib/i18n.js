// Translation. The texts of the first load are in `locales/<language>.json`, and those of a feature
// that is loaded later are in `locales/<language>/<feature>.json`.

import { choice } from './theme.js';

/** The languages, each under its own name. */
export const LANGUAGES = { en: 'English', zh: '简体中文' };

const PLACEHOLDER = /\{(\w+)\}/;

/** The browser's first preference that has a catalogue. */
export function browserLanguage() {
    const codes = navigator.languages.map((tag) => tag.split('-')[0].toLowerCase());
    return codes.find((code) => Object.hasOwn(LANGUAGES, code)) ?? 'en';
}

const stored = choice('language');

/** The language of this page. A change takes effect when the page is loaded again. */
export const language = Object.hasOwn(LANGUAGES, stored ?? '') ? stored : browserLanguage();

/** The locale for dates and numbers. */
export const locale = { en: 'en-GB', zh: 'zh-CN' }[language];

document.documentElement.lang = { en: 'en', zh: 'zh-Hans' }[language];

async function read(name) {
    const response = await fetch(`/assets/locales/${name}.json`);
    if (!response.ok) throw new Error(`locales/${name}.json: HTTP ${response.status}`);
    return response.json();
}

const catalogue = await read(language);
/** The request for each feature's catalogue. */
const features = new Map();
const plurals = new Intl.PluralRules(locale);
const numbers = new Intl.NumberFormat(locale);

/**
 * Adds the texts whose keys start with `<feature>.`. A module awaits this at its top level, so its
 * import fails if the texts do not arrive, and the page offers a reload instead of showing keys.
 */
export function loadTexts(feature) {
    if (!features.has(feature)) {
        features.set(feature,
            read(`${language}/${feature}`).then((texts) => { Object.assign(catalogue, texts); }));
    }
    return features.get(feature);
}

/** Whether the catalogue has a key. A newer server may send codes that it lacks. */
export const has = (key) => Object.hasOwn(catalogue, key);

/**
 * A text as a list of children, so that values can be elements. `{name}` stands for `values.name`.
 * An entry with the forms `one` and `other` follows `values.count`.
 */
export function parts(key, values = {}) {
    if (!has(key)) {
        console.error(`missing translation: ${key}`);
        return [key];
    }
    const entry = catalogue[key];
    const text = typeof entry === 'string'
        ? entry : entry[plurals.select(values.count)] ?? entry.other;
    return text.split(PLACEHOLDER).map((piece, at) => {
        const value = at % 2 ? values[piece] ?? '' : piece;
        return typeof value === 'number' ? numbers.format(value) : value;
    });
}

/** A text as a string; see `parts`. */
export const t = (key, values) => parts(key, values).join('');

/** The text of a key, or the fallback for a code that only a newer server knows. */
export const textOr = (key, fallback, values) => (has(key) ? t(key, values) : fallback);
