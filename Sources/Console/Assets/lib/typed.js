// Links, codes and numbers as people type, paste and forward them. Not for passwords or messages.

const DIGIT = /\p{Nd}/u;
const WRAPPING = /^[\p{Ps}\p{QMark}\s`<*]+|[\p{Pe}\p{QMark}\p{Term}\s`>*…]+$/gu;

/** Unicode keeps each script's digits together, from 0 to 9. */
export function asciiDigit(digit) {
    const point = digit.codePointAt(0);
    let first = point;
    while (DIGIT.test(String.fromCodePoint(first - 1))) first -= 1;
    return (point - first) % 10;
}

/** Trimmed, without invisible characters, and with ASCII for digits and full-width forms. */
export const plain = (text) => text.replace(/\p{DI}/gu, '').replace(/\p{Nd}/gu, asciiDigit)
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC')).trim();

/** `plain`, without the quotes, brackets and punctuation of a surrounding sentence. */
export const bare = (text) => plain(text).replace(WRAPPING, '');

/** The digits of a whole number such as "#42" or "1,000"; empty if the text is anything else. */
export function digits(text) {
    const number = bare(text).replace(/^[#№+]\s*/, '');
    return /^(\d+|[1-9]\d{0,2}([\s,'’٬]\d{3})+)$/.test(number) ? number.replace(/\D/g, '') : '';
}

/** The value of "42", "1.5" or "1,5", or NaN. "1,500" is NaN: it can mean 1.5 or 1500. */
export function decimal(text) {
    const number = bare(text);
    if (/^[1-9]\d{0,2},\d{3}$/.test(number)) return NaN;
    return /^\d*[.,٫。]\d+$/.test(number)
        ? Number(number.replace(/\D/, '.')) : Number(digits(number) || NaN);
}

/** The page's fragment without what mail programs and messengers add to a forwarded link. */
export function fragment() {
    const [path, ...query] = location.hash.slice(1).split('?');
    let text = path;
    try {
        for (let pass = 0; pass < 2; pass += 1) text = decodeURIComponent(text);
    } catch {
        // A percent sign that starts no escape stays as it is.
    }
    const search = query.join('&').replace(/&(amp(;|%3B))+/gi, '&').replace(/[.,;:!)\]]+$/, '');
    return { path: bare(text).replace(/^\//, ''), query: new URLSearchParams(search) };
}

/** A browser's number field drops digits of other scripts, and misreads a pasted "1,000". */
export function guardNumberFields() {
    addEventListener('beforeinput', (event) => {
        const { data, target } = event;
        if (target.type !== 'number' || !data || !event.cancelable) return;
        const pasted = data.length > 2 && (digits(data) || decimal(data));
        const text = pasted ? String(pasted) : plain(data).replace(/[٫。]/, '.');
        if (text === data) return;
        event.preventDefault();
        // Setting `value` is no alternative: a number field does not tell where its caret is.
        if (text) document.execCommand('insertText', false, text);
    }, true);
}
