// Finds a query's words in a text, ignoring case, accents and common letter variants.

import { h } from '../lib/dom.js';
import { asciiDigit } from '../lib/typed.js';

const replacements = (from, to) => Object.fromEntries([...from].map((each, at) => [each, to[at]]));

/** Letters without a decomposition, and the letters that people type instead. */
const VARIANTS = {
    ß: 'ss', æ: 'ae', œ: 'oe', þ: 'th',
    ...replacements('ıłđðøħŧŋəɛɔɓɗƙςґʻʼ', "ilddohtneeobdkσг''"),
    ...replacements('ᴀʙᴄᴅᴇꜰɢʜɪᴊᴋʟᴍɴᴏᴘʀꜱᴛᴜᴠᴡʏᴢ', 'abcdefghijklmnoprstuvwyz'),
    // Hebrew, Arabic and Devanagari
    ...replacements('\u05f3\u05da\u05dd\u05df\u05e3\u05e5', "'\u05db\u05de\u05e0\u05e4\u05e6"),
    ...replacements('\u0671\u06a9\u0649\u06cc\u06d2', '\u0627\u0643\u064a\u064a\u064a'),
    ...replacements('\u0629\u06be\u06c1\u06c3\u06d5\u0901', '\u0647\u0647\u0647\u0647\u0647\u0902'),
};
const OPTIONAL = /(?=\p{M})[\u0300-\u074f\u093c]|\u0640|\p{Default_Ignorable_Code_Point}/gu;
const CHARACTERS = new Intl.Segmenter();
/** The characters that an excerpt keeps before its first match, and in all. */
const LEAD = 24;
const EXCERPT = 200;

/** A text without case, accents and common letter variants. */
export function folded(text) {
    const bare = text.normalize('NFKD').toLowerCase().replace(OPTIONAL, '')
        .replace(/\p{Nd}/gu, asciiDigit)
        .replace(/[ァ-ヶ]/g, (katakana) => String.fromCodePoint(katakana.codePointAt(0) - 0x60))
        .normalize('NFC');
    return Array.from(bare, (letter) => VARIANTS[letter] ?? letter).join('');
}

/** The folded words of a query. */
export const wordsOf = (query) => folded(query).match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];

/** A text as children with `<mark>` around the words. A long text starts near the first match. */
export function highlighted(text, words) {
    const characters = Array.from(CHARACTERS.segment(text), ({ segment }) => segment);
    const pieces = characters.map(folded);
    const owners = pieces.flatMap((piece, at) => Array(piece.length).fill(at));
    const plain = pieces.join('');
    const isMarked = characters.map(() => false);
    for (const word of words) {
        for (let at = plain.indexOf(word); at >= 0; at = plain.indexOf(word, at + word.length)) {
            isMarked.fill(true, owners[at], owners[at + word.length - 1] + 1);
        }
    }
    const first = isMarked.indexOf(true);
    const start = first > 2 * LEAD ? first - LEAD : 0;
    const runs = start ? [{ text: '…', isMarked: false }] : [];
    for (let at = start; at < Math.min(characters.length, start + EXCERPT); at++) {
        if (runs.at(-1)?.isMarked === isMarked[at]) runs.at(-1).text += characters[at];
        else runs.push({ text: characters[at], isMarked: isMarked[at] });
    }
    return runs.map((run) => (run.isMarked ? h('mark', run.text) : run.text));
}
