// The rows that an import leaves out, as a table and a CSV file.

import { h, icon, saveFile } from '../../../lib/dom.js';
import { loadTexts, t, textOr } from '../../../lib/i18n.js';
import { csvCell } from '../../../lib/rules.js';
import { table } from '../../page.js';

await loadTexts('importing');

const SHOWN_ROWS = 50;

const cellsOf = ({ line, column, value, reason, detail, firstLine }) => [String(line), column,
    value, textOr(`importing.reason.${reason}`, detail, { line: String(firstLine) })];

/** `count` includes the rows that the server has not listed. Returns null if there are none. */
export function rejectedRows(rows, count) {
    if (!rows.length) return null;
    const names = [t('importing.line'), t('importing.column'), t('importing.value'),
        t('importing.problem')];

    function download() {
        const lines = [names, ...rows.map(cellsOf)].map((cells) => cells.map(csvCell).join(','));
        // The byte order mark makes Excel read the file as UTF-8.
        saveFile('rejected-rows.csv', 'text/csv', `\ufeff${lines.join('\r\n')}\r\n`);
    }

    return h('div.import-steps.import-rejected',
        h('div.import-start', h('h3', t('importing.count.rejected')),
            h('button', { type: 'button', onclick: download }, icon('download'),
                t('importing.download'))),
        table(t('importing.count.rejected'), names, rows.slice(0, SHOWN_ROWS).map(
            (row) => cellsOf(row).map((text) => h('bdi', text))), []),
        count > SHOWN_ROWS && h('p.hint',
            t('importing.moreRejected', { shown: SHOWN_ROWS, listed: rows.length })));
}
