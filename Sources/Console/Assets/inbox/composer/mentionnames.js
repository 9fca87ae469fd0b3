// Finds the people whom a text names after an @.

/** The scripts in which the next word can follow a name without a space. */
const UNSPACED = String.raw`[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}]`;
const WORD = String.raw`(?!${UNSPACED})[\p{L}\p{M}\p{N}_]`;
/** An @ that is not part of an email or web address. Input methods may type the wide form. */
export const AT = new RegExp(String.raw`[@＠](?<!(?![\p{sc=Thai}\p{sc=Hang}])${WORD}.|[.+-].`
    + String.raw`|\w\.\w+/[\w./?=&%#~-]*.)`, 'gu');
/** What makes a name the start of a longer word, as in Joe, jo_shop, Jo-Ann, jo.shop or 安娜·李. */
const CONTINUES = new RegExp(String.raw`^([-'.@+]?${WORD}|[·・]\p{L})`, 'u');
/** A possessive or a Korean honorific belongs to the name before it. */
const SUFFIX = /^('s(?![\p{L}\p{N}])|님|씨)/iu;
/** A next word that can hardly start a sentence: O'Neil, McKay, Smith-Jones or al-Hassan. */
const SURNAME = /^ ([OD]'\p{L}|(Ma?c|[ODdl]'|[ae]l-|\p{Lu}\p{Ll}+-)\p{Lu})/u;

/** The text with one kind of apostrophe, hyphen and space, and without optional accents. */
const unified = (text) => text.replace(/[‘’ʼʻ`´′]/g, "'").normalize('NFKD')
    .replace(/[\u0300-\u036f\u064b-\u065f]|[\ufe00-\ufe0f]|\p{Cf}/gu, '').normalize()
    .replace(/[‐‒–]/g, '-').replace(/[^\S\n]+/g, ' ');

/** The form in which names are compared. Vowel signs, as in Hindi or Thai, stay. */
export const nameKey = (text) => unified(text).toLowerCase().replaceAll('ς', 'σ');

/** Whether a name ends before the `rest` of a text. */
function endsBefore(name, rest) {
    // One Han character is a family name, and a run of katakana is one word.
    if (/^\p{sc=Han}\n\p{sc=Han}|[\p{sc=Kana}ー]\n\p{sc=Kana}/u.test(`${name}\n${rest[0]}`)) {
        return false;
    }
    const isThaiNext = /^\p{sc=Thai}/u.test(rest) && !/\p{sc=Thai}$/u.test(name);
    return isThaiNext || SUFFIX.test(rest) || !CONTINUES.test(rest);
}

/**
 * The colleagues with the longest name that starts the text. There are none if the text goes on
 * to a longer name, such as one of the `others`, who cannot be mentioned. A colleague with
 * `isPicked` was chosen from the list, so the next word is no part of the name.
 */
export function namedAt(text, colleagues, others) {
    const [cased, key] = [unified(text), nameKey(text)];
    const starts = (name) => name && key.startsWith(name)
        && endsBefore(name, cased.slice(name.length));
    const known = [...colleagues.map((each) => each.name), ...others].map(nameKey);
    const [name] = known.filter(starts).sort((a, b) => b.length - a.length);
    if (!name) return [];
    const rest = cased.slice(name.length);
    const nextWord = /^ (?!\p{Ll})[\p{L}\p{M}]+/u.exec(rest)?.[0];
    const isPartOfLonger = nextWord && known.some((each) => (
        each.startsWith(name + nameKey(nextWord))
        && !/^\p{L}/u.test(each.slice(name.length + nextWord.length))));
    const named = colleagues.filter((each) => nameKey(each.name) === name);
    if (isPartOfLonger || SURNAME.test(rest)) return named.filter((each) => each.isPicked);
    // Accents tell Hà from Hạ.
    const spelled = (words) => words.normalize().toLowerCase();
    const exact = named.filter((each) => spelled(text).startsWith(spelled(each.name)));
    return exact.length ? exact : named;
}
