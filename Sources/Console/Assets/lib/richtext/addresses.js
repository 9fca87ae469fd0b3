// Web addresses in formatted text: which can be a link's target, and when a link would open
// something other than the address that its text shows.

/** The API's limit for a link's address. */
export const ADDRESS_BYTES = 2_048;

// Chinese and Japanese text touches an address without a space, so an address ends there.
const TAIL = String.raw`[^\s<>"\p{sc=Han}\u3000-\u30ff\uff00-\uffef]`;
const LETTER = String.raw`[\p{sc=Latin}\p{sc=Cyrillic}\d-]`;
const HOST = String.raw`(?<!${LETTER})(?:${LETTER}{1,63}\.){1,8}`
    + String.raw`(?:[a-z]{2,24}|[A-Z]{2,24}|рф|укр|(?<=(?:\d+\.){3})\d+)(?!${LETTER})`;
const SCHEME = '(?:[Hh][Tt][Tt][Pp][Ss]?|tg)://';
const ADDRESS = new RegExp(
    String.raw`${SCHEME}(?:${TAIL}+|\S+)|${HOST}(?::\d+)?(?:[/?#]${TAIL}*)?`, 'gu');
const FILE_NAME = new RegExp(
    String.raw`^[^/]*\.(js|json|pdf|docx?|xlsx?|pptx?|txt|csv|png|jpe?g|gif|zip|exe|apk|html?`
    + '|php|xml|md|ya?ml|log|svg|webp|rar|dmg|msi|pkg|odt|rtf|css|ini|conf|sql)$', 'i');

// Telegram's rule for a link. It is stricter than `URL`, which also repairs what it parses.
const NAME = String.raw`(?:[\w.!$,~*'();&+=-]|%[\da-f]{2}|\P{ASCII})`;
const LINK = new RegExp(`^https?://(?<user>(?:${NAME}|:)*@)?`
    + String.raw`(?<host>${NAME}+|\[[\da-f:.]+\])(?::0*[1-9]\d*)?(?:[/?#]|$)`, 'iu');

/** The address as typed, with a scheme added if it has none; null if Telegram would refuse it. */
export function webAddress(typed) {
    const hasScheme = /^https?:\/\//i.test(typed);
    const address = hasScheme ? typed : `https://${typed}`;
    const { user, host = '' } = LINK.exec(address)?.groups ?? {};
    // Without a scheme, an email address would pass as a user name and a host.
    const isWeb = /[.:]/.test(host) && !/[\s\p{Cc}]/u.test(typed) && (hasScheme || !user);
    return isWeb && URL.canParse(address) ? address : null;
}

export const isTooLong = (address) => new TextEncoder().encode(address).length > ADDRESS_BYTES;

/** The addresses that a reader sees in a text: { shown, start, end, isCut }. */
function addressesIn(text) {
    return [...text.matchAll(ADDRESS)].map(({ 0: found, index: start }) => {
        const shown = found.replace(/[.,;:!?)\]'’”»…]{1,9}$/, '');
        const isCut = /(…|\.\.\.)$/.test(found);
        return { shown, start, end: start + shown.length, isCut };
    }).filter(({ shown }) => !FILE_NAME.test(shown));
}

/** An address without the parts that do not change where it leads. */
function essence(address) {
    try {
        const url = new URL(/^\w+:\/\//.test(address) ? address : `https://${address}`);
        return (url.host.replace(/^www\./, '') + url.pathname + url.search + url.hash)
            .replace(/[/.)]{1,9}$/, '');
    } catch {
        return address;
    }
}

/** Whether a text is nothing but one address. */
export const isAddress = (text) => addressesIn(text)[0]?.shown === text.trim();

/** Whether a label shows an address that is neither the target nor a shortened form of it. */
export function misleads(label, url) {
    const target = essence(url);
    return addressesIn(label).some(({ shown, isCut }) => {
        const start = essence(shown);
        const isShortened = /^([/?#&]|$)/.test(target.slice(start.length))
            || (isCut && start.includes('/'));
        return !(target.startsWith(start) && isShortened);
    });
}

/** Each link of a formatted text, with the addresses that it overlaps. */
function linksIn({ text, entities }) {
    const links = entities.filter((each) => each.type === 'text_link');
    const addresses = links.length ? addressesIn(text) : [];
    return links.flatMap((link) => addresses
        .filter(({ start, end }) => start < link.offset + link.length && link.offset < end)
        .map(({ shown }) => ({ link, shown })));
}

/**
 * Removes the links on which an edit has put a new address other than their target. Telegram then
 * links that address by itself. `sources` are the formatted texts that `value` was made from.
 */
export function withoutStaleLinks(value, ...sources) {
    const known = sources.flatMap(linksIn);
    const stale = linksIn(value).filter(({ link, shown }) => essence(shown) !== essence(link.url)
        && !known.some((each) => each.link.url === link.url && each.shown === shown))
        .map(({ link }) => link);
    return { text: value.text, entities: value.entities.filter((each) => !stale.includes(each)) };
}
