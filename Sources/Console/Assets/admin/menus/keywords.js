// How the server matches a message with a step's keywords. Tests/Fixtures/rules.json holds the
// cases for both.

const FOLDED = { ß: 'ss', ς: 'σ', ı: 'i', ё: 'е' };
const IGNORED = /[^\p{L}\p{M}\p{N}]|\p{VS}|\u20e3|\u0640|[\u064b-\u0652]/gu;
const INVISIBLE = /\s|\p{Default_Ignorable_Code_Point}/gu;

/** The form in which a keyword and a message are compared. */
function keywordForm(text) {
    const folded = text.replace(/[！-～]/g, (wide) => wide.normalize('NFKC')).normalize('NFC')
        .replaceAll('İ', 'i').toLowerCase().replace(/[ßςıё]/g, (letter) => FOLDED[letter]);
    return folded.replace(IGNORED, '') || folded.replace(INVISIBLE, '');
}

/** The step that a message opens, if any. */
export function stepForKeyword(menu, text) {
    const form = keywordForm(text);
    return menu.steps.find(({ keywords }) => keywords.some((each) => keywordForm(each) === form));
}
