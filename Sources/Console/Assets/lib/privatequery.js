// Keeps customers' text out of URLs. Proxies log those, and no erasure reaches a log.

/** The API's parameters that can hold what a customer wrote, or anything written about one. */
const PRIVATE = ['caption', 'entities', 'filter', 'name', 'optOutValues', 'original', 'q', 'text'];

/**
 * Moves the private parameters of an address into the header that the API also reads them from.
 * @param {string} address
 * @returns {{url: string, headers: Record<string, string>}}
 */
export function withPrivateQuery(address) {
    const [path, ...rest] = address.split('?');
    const all = [...new URLSearchParams(rest.join('?'))];
    const hidden = all.filter(([name]) => PRIVATE.includes(name));
    if (!hidden.length) return { url: address, headers: {} };
    return {
        url: `${path}?${new URLSearchParams(all.filter((each) => !hidden.includes(each)))}`,
        headers: { 'Roundhouse-Query': String(new URLSearchParams(hidden)) },
    };
}
