// Right-to-left text shows the groups of a number in reverse order: "4111 2222" as "2222 4111".

const LEFT_TO_RIGHT = '\u200e';
/** Telegram keeps only the last of adjacent marks, so a word joiner follows this one. */
const RIGHT_TO_LEFT = '\u200f\u2060';
const RTL = String.raw`(?=\p{L})[\u0590-\u08ff]`;
const HAS_RTL = new RegExp(RTL, 'u');
/** After a space or a right-to-left word, and therefore not inside a link. */
const START = String.raw`(?<=(?:^|\s)(?:(?:${RTL}\p{M}*)+[-:]?)?)`;
/** A range such as 3-5 is read from right to left. */
const RANGE = String.raw`\d\d?-\d\d?(?!-?\d)`;
const GROUPS = String.raw`[+(#\p{Sc}]{0,2}\d+(?:[ ()-]{1,2}\d+)+`;
const NUMBER = new RegExp(`(?=${GROUPS})${START}(?!${RANGE})${GROUPS}`, 'gu');

/**
 * A translation with an invisible direction mark before each number that would be reversed. The
 * texts in `code` stay as they are.
 */
export function withOrderedNumbers(text, code = []) {
    if (!HAS_RTL.test(text)) return text;
    const isInCode = (at) => code.some((each) => {
        const start = text.lastIndexOf(each, at);
        return start >= 0 && start < at && at < start + each.length;
    });
    return text.replace(NUMBER, (number, at) => {
        const letter = text.slice(text.lastIndexOf('\n', at) + 1, at).match(/\p{L}/gu)?.at(-1);
        if (isInCode(at) || (letter && !HAS_RTL.test(letter))) return number;
        // The first letter or mark sets the direction of its whole line.
        return (letter ? '' : RIGHT_TO_LEFT) + LEFT_TO_RIGHT + number;
    });
}
