// Writes an .xlsx file. A string is always text in it, so it can never become a formula.

/** @typedef {string | number | {share: number} | null} Cell A share is shown as a percentage. */
/** @typedef {{name: string, rows: Cell[][]}} Sheet The first row is bold. */

export const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

const SCHEMAS = 'http://schemas.openxmlformats.org';
const MAIN = `${SCHEMAS}/spreadsheetml/2006/main`;
const RELATION = `${SCHEMAS}/officeDocument/2006/relationships`;
/** The places of the cell formats in `STYLES`. */
const STYLE = { plain: 0, heading: 1, share: 2 };
const STYLES = `<styleSheet xmlns="${MAIN}"><fonts><font/><font><b/></font></fonts>`
    + '<fills><fill><patternFill patternType="none"/></fill>'
    + '<fill><patternFill patternType="gray125"/></fill></fills><borders><border/></borders>'
    + '<cellStyleXfs><xf/></cellStyleXfs><cellXfs><xf/>'
    + '<xf fontId="1" applyFont="1" applyAlignment="1"><alignment wrapText="1"/></xf>'
    + '<xf numFmtId="10" applyNumberFormat="1"/></cellXfs>'
    + '<cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>';
const COLUMNS = '<cols><col min="1" max="1" width="40" customWidth="1"/>'
    + '<col min="2" max="99" width="18" customWidth="1"/></cols>';

/**
 * XML cannot hold most control characters. Excel writes them as `_x0007_`, so an underscore that
 * begins such a sequence is written that way too.
 * @param {string} text
 */
const escaped = (text) => text
    .replace(/_(?=x[\da-f]{4}_)|[^\t\n -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/giu,
        (found) => `_x${found.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}_`)
    .replace(/[&<>"]/g, (found) => `&#${found.charCodeAt(0)};`);

/** @type {(index: number) => string} */
const columnName = (index) =>
    (index < 26 ? '' : columnName(Math.floor(index / 26) - 1))
    + String.fromCharCode(65 + index % 26);

/** @type {(cell: Cell, column: number, row: number) => string} */
function cellXML(cell, column, row) {
    if (cell === null) return '';
    const start = `<c r="${columnName(column)}${row + 1}"`;
    if (typeof cell === 'number') return `${start}><v>${cell}</v></c>`;
    if (typeof cell === 'object') return `${start} s="${STYLE.share}"><v>${cell.share}</v></c>`;
    return `${start} s="${row ? STYLE.plain : STYLE.heading}" t="inlineStr">`
        + `<is><t xml:space="preserve">${escaped(cell)}</t></is></c>`;
}

/** @param {Sheet} sheet */
function sheetXML({ rows }) {
    const lines = rows.map((cells, row) => `<row r="${row + 1}">${
        cells.map((cell, column) => cellXML(cell, column, row)).join('')}</row>`);
    return `<worksheet xmlns="${MAIN}">${COLUMNS}<sheetData>${lines.join('')}</sheetData>`
        + '</worksheet>';
}

/** @param {string[][]} targets Each is a type and a path. */
function relationsXML(targets) {
    const items = targets.map(([type, path], at) =>
        `<Relationship Id="rId${at + 1}" Type="${RELATION}/${type}" Target="${path}"/>`);
    return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${items.join('')}`
        + '</Relationships>';
}

/** @param {Sheet[]} sheets */
export function workbookOf(sheets) {
    const parts = [
        ...sheets.map((sheet, at) =>
            ['worksheet', `worksheets/sheet${at + 1}.xml`, sheetXML(sheet)]),
        ['styles', 'styles.xml', STYLES]];
    const types = [...parts, ['sheet.main', 'workbook.xml']].map(([type, path]) =>
        `<Override PartName="/xl/${path}" ContentType="${XLSX.replace(/sheet$/, type)}+xml"/>`);
    const names = sheets.map(({ name }, at) =>
        `<sheet name="${escaped(name)}" sheetId="${at + 1}" r:id="rId${at + 1}"/>`);
    return zipOf([
        ['[Content_Types].xml', `<Types xmlns="${SCHEMAS}/package/2006/content-types">`
            + '<Default Extension="rels"'
            + ' ContentType="application/vnd.openxmlformats-package.relationships+xml"/>'
            + `${types.join('')}</Types>`],
        ['_rels/.rels', relationsXML([['officeDocument', 'xl/workbook.xml']])],
        ['xl/workbook.xml', `<workbook xmlns="${MAIN}" xmlns:r="${RELATION}">`
            + `<sheets>${names.join('')}</sheets></workbook>`],
        ['xl/_rels/workbook.xml.rels', relationsXML(parts)],
        ...parts.map(([, path, xml]) => [`xl/${path}`, xml])]);
}

const CRC_TABLE = Array.from({ length: 256 }, (_, byte) => {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
    return crc;
});

/** @param {Uint8Array} bytes */
const crc32 = (bytes) =>
    ~bytes.reduce((crc, byte) => (crc >>> 8) ^ CRC_TABLE[(crc ^ byte) & 0xff], -1);

/** @type {(size: number, ...values: number[]) => number[]} Little-endian numbers of one size. */
const fields = (size, ...values) =>
    values.flatMap((value) => Array.from({ length: size }, (_, at) => (value >>> (8 * at)) & 0xff));

/**
 * An archive without compression.
 * @param {string[][]} files Each is a path and its text.
 */
function zipOf(files) {
    const [version, firstOfJanuary1980] = [20, 33];
    /** @type {Uint8Array[][]} */
    const [contents, directory] = [[], []];
    const size = (/** @type {Uint8Array[]} */ parts) =>
        parts.reduce((sum, part) => sum + part.length, 0);
    for (const file of files) {
        const [name, bytes] = file.map((text) => new TextEncoder().encode(text));
        const header = [...fields(2, version, 0, 0, 0, firstOfJanuary1980),
            ...fields(4, crc32(bytes), bytes.length, bytes.length), ...fields(2, name.length, 0)];
        directory.push(Uint8Array.of(...fields(4, 0x02014b50), ...fields(2, version), ...header,
            ...fields(2, 0, 0, 0), ...fields(4, 0, size(contents)), ...name));
        contents.push(Uint8Array.of(...fields(4, 0x04034b50), ...header, ...name), bytes);
    }
    const end = Uint8Array.of(
        ...fields(4, 0x06054b50), ...fields(2, 0, 0, files.length, files.length),
        ...fields(4, size(directory), size(contents)), ...fields(2, 0));
    return new Blob([...contents, ...directory, end]);
}
