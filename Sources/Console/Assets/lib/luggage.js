// The data that a console takes to another node, in the URL fragment, which no server receives.

const MARK = '?move=';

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

/** Removes the luggage from this page's address. */
export function dropLuggage() {
    history.replaceState(null, '', location.hash.split(MARK)[0]);
}
