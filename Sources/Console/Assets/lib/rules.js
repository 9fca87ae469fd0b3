// Rules that the server has too. Tests/Fixtures/rules.json holds the cases that both must pass.

/** The key of a customer field or of an outcome type. */
export const isKey = (text) => /^[A-Za-z]\w{0,31}$/.test(text);

export const isStepID = (text) => /^[\w-]{1,32}$/.test(text);

export const isCommand = (text) => /^\/\w{1,32}$/.test(text);

/** Stricter than the server, which also accepts tags that cannot name a language. */
export const isLanguage = (tag) => /^(?=.{2,35}$)[a-z]{2,3}(-[a-z\d]{1,8})*$/.test(tag);

export const isWebURL = (text) => /^https?:\/\/(?![/\\])[^\s\p{Cc}]+$/iu.test(text)
    && URL.canParse(text);

/**
 * A text as a CSV cell. A spreadsheet would run a formula at its start, or after a separator that
 * it splits at, so each such place gets an apostrophe.
 */
export function csvCell(text) {
    const cell = text.replace(/^(?=[\t\r])|(?<=^|[;\t\r\n])(?=[ "]*[=+\-@＝＋－＠])/g, "'");
    return /[;\t\r\n",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell;
}
