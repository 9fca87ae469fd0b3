// Downloads that a plain link cannot make, because their request needs headers.

import { Problem } from './api.js';
import { saveFile } from './dom.js';
import { credentials, nodeURL } from './node.js';
import { alertOf } from './notice.js';
import { withPrivateQuery } from './privatequery.js';

/**
 * Saves the response from an address of the API as a file, or shows why it failed.
 * @param {string} address
 * @param {string} filename
 */
export async function saveResponse(address, filename) {
    const { url, headers } = withPrivateQuery(address);
    try {
        const response = await fetch(nodeURL(url), {
            cache: 'no-store', headers: { ...headers, ...credentials() },
        });
        if (!response.ok) throw new Problem(response.status, await response.json());
        const blob = await response.blob();
        saveFile(filename, blob.type, blob);
    } catch (problem) {
        alertOf(problem instanceof Problem ? problem : new Problem(0, { code: 'unreachable' }));
    }
}
