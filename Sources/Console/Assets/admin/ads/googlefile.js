// The dialog that downloads a destination's conversions as an import file for Google Ads.

import { call } from '../../lib/api.js';
import { formDialog } from '../../lib/dialog.js';
import { h, saveFile } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { rangeFilter } from '../range.js';

await loadTexts('ads');

const TIMEOUT = 120_000;

/**
 * The number of sales in a file that have no value. Other events need none.
 * @param {string} file
 * @param {API.ConversionEvent[]} events
 * @param {API.OutcomeType[]} types
 */
function salesWithoutValue(file, events, types) {
    const names = events
        .filter(({ outcome }) => types.some(({ key, kind }) => key === outcome && kind === 'sale'))
        .map(({ name }) => withoutQuotes(name));
    // Only the name can contain a comma.
    return file.split('\r\n').map((line) => line.split(',')).filter((cells) =>
        cells.at(-3) === '' && names.includes(withoutQuotes(cells.slice(3, -4).join(',')))).length;
}

/**
 * The file adds quotation marks and apostrophes to some names.
 * @param {string} name
 */
const withoutQuotes = (name) => name.replace(/["']/g, '');

/**
 * @param {string} path That of the destination.
 * @param {API.ConversionEvent[]} events
 * @param {API.OutcomeType[]} types
 */
export function downloadConversions(path, events, types) {
    const range = rangeFilter(() => {}, 'month');
    formDialog(t('ads.file.title'), [h('p', t('ads.file.text')), h('div.ads-range', range.nodes)], {
        verb: t('common.downloadCSV'),
        submit: async ({ said }) => {
            const query = range.query();
            query.delete('zone');
            const { data } = await call('GET', `${path}/conversions.csv?${query}`, null,
                { isText: true, timeout: TIMEOUT });
            saveFile('conversions.csv', 'text/csv', data);
            const count = salesWithoutValue(data, events, types);
            if (count) said.textContent = t('ads.file.noValue', { count });
            return count === 0;
        },
    });
}
