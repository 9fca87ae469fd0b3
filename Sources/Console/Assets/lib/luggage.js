// The data that a console takes to another node, in the URL fragment, which no server receives.

const MARK = '?move=';

let source = document.referrer;

/** The origin of the page that sent the luggage, or ''. */
export const referrer = () => source && new URL(source).origin;

/** Restores the referrer after a company sign-in, which replaces it with the provider. */
export function restoreReferrer(origin) {
    source = origin;
}

/** A URL fragment with luggage appended. */
export function withLuggage(hash, luggage) {
    let text = '';
    for (const byte of new TextEncoder().encode(JSON.stringify(luggage))) {
        text += String.fromCharCode(byte);
    }
    return hash + MARK + btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** The luggage in this page's address, or null. Any site can forge it. */
export function readLuggage() {
    const text = location.hash.split(MARK)[1];
    if (!text) return null;
    try {
        const plain = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
        const bytes = Uint8Array.from(plain, (each) => each.charCodeAt(0));
        return { ...JSON.parse(new TextDecoder().decode(bytes)) };
    } catch {
        return {};
    }
}

/** A URL fragment without its luggage. */
export const withoutLuggage = (hash) => hash.split(MARK)[0];

/** Removes the luggage from this page's address. */
export function dropLuggage() {
    history.replaceState(null, '', withoutLuggage(location.hash));
}
