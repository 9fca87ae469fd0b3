// The dialog that downloads a destination's conversions as an import file for Google Ads.

import { call } from '../../lib/api.js';
import { formDialog } from '../../lib/dialog.js';
import { h, saveFile } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { rangeFilter } from '../range.js';

await loadTexts('ads');

const TIMEOUT = 120_000;

/** `path` is that of the destination. */
export function downloadConversions(path) {
    const range = rangeFilter(() => {}, 'month');
    formDialog(t('ads.file.title'), [h('p', t('ads.file.text')), h('div.ads-range', range.nodes)], {
        verb: t('common.downloadCSV'),
        submit: async () => {
            const query = range.query();
            query.delete('zone');
            const { data } = await call('GET', `${path}/conversions.csv?${query}`, null,
                { isText: true, timeout: TIMEOUT });
            saveFile('conversions.csv', 'text/csv', data);
        },
    });
}
