// Reads an .xlsx workbook in the browser, so that it can be imported as CSV.

import { loadTexts, t } from '../i18n.js';
import { formatOf } from './format.js';
import { Budget, MAX_CSV_CHARACTERS, MAX_FILE_BYTES, MIB, Unreadable } from './limits.js';
import { isTextRun, isTrue, readSheet, unescaped } from './sheet.js';
import { readXML } from './xml.js';
import { Zip } from './zip.js';

await loadTexts('workbook');

const ZIP = 0x504b0304;
/** The container of .xls files, and of .xlsx files with a password. */
const COMPOUND_FILE = 0xd0cf11e0;

/** @param {ArrayBuffer} buffer */
const signature = (buffer) => (buffer.byteLength < 4 ? 0 : new DataView(buffer).getUint32(0));

/**
 * Whether a file begins as a workbook does, whatever its name. That includes .xls, .ods and other
 * ZIP files, for which `readWorkbook` says what to do.
 * @param {Blob} file
 * @returns {Promise<boolean>}
 */
export async function isWorkbook(file) {
    return [ZIP, COMPOUND_FILE].includes(signature(await file.slice(0, 4).arrayBuffer()));
}

/** @param {Blob} file */
async function openArchive(file) {
    if (file.size > MAX_FILE_BYTES) throw new Unreadable('fileSize');
    const buffer = await file.arrayBuffer();
    if (signature(buffer) === COMPOUND_FILE) {
        const isEncrypted = new TextDecoder('utf-16le').decode(buffer).includes('EncryptedPackage');
        throw new Unreadable(isEncrypted ? 'encrypted' : 'xls');
    }
    const zip = new Zip(buffer);
    if (zip.has('_rels/.rels')) return zip;
    throw new Unreadable(zip.has('META-INF/manifest.xml') ? 'ods' : 'otherFormat');
}

/**
 * The parts that a part refers to.
 * @param {Zip} zip
 * @param {string} source The part's path, or `/` for the archive itself.
 */
async function relatedParts(zip, source) {
    /** @type {{id?: string, type?: string, path: string}[]} */
    const parts = [];
    await readXML(zip.text(source.replace(/[^/]*$/, '_rels/$&.rels')), {
        open(_, { Id, Type, Target, TargetMode }) {
            if (!Target || TargetMode === 'External') return;
            const path = decodeURI(new URL(Target, `file://${source}`).pathname);
            parts.push({ id: Id, type: Type?.split('/').at(-1), path });
        },
    });
    return parts;
}

/** @param {AsyncIterable<string>} xml */
async function readStrings(xml) {
    /** @type {string[]} */
    const strings = [];
    let runs = '';
    await readXML(xml, {
        close(name, text, ancestors) {
            if (isTextRun(name, ancestors)) runs += text;
            if (name !== 'si') return;
            strings.push(unescaped(runs));
            runs = '';
        },
    });
    return strings;
}

/** @param {AsyncIterable<string>} xml */
async function readFormats(xml) {
    /** @type {Map<number, string | undefined>} */
    const codes = new Map();
    /** @type {number[]} */
    const ids = [];
    await readXML(xml, {
        open(name, { numFmtId = '0', formatCode }, parent) {
            if (name === 'numFmt' && parent === 'numFmts') codes.set(Number(numFmtId), formatCode);
            if (name === 'xf' && parent === 'cellXfs') ids.push(Number(numFmtId));
        },
    });
    const formats = new Map([...new Set(ids)].map((id) => [id, formatOf(id, codes.get(id))]));
    return ids.map((id) => formats.get(id));
}

/**
 * A workbook's visible sheets and its settings.
 * @param {AsyncIterable<string>} xml
 */
async function readContents(xml) {
    /** @type {import('./xml.js').Attributes[]} */
    const visible = [];
    const settings = { isFrom1904: false, needsCalculation: false };
    await readXML(xml, {
        open(name, attributes, parent) {
            const { state = '', date1904, fullCalcOnLoad } = attributes;
            if (!parent && name !== 'workbook') throw new Unreadable('otherFormat');
            if (parent === 'sheets' && !/hidden/i.test(state)) visible.push(attributes);
            if (name === 'workbookPr') settings.isFrom1904 ||= isTrue(date1904);
            if (name === 'calcPr') settings.needsCalculation = isTrue(fullCalcOnLoad);
        },
    });
    return { visible, settings };
}

/** @param {Zip} zip */
async function readSheets(zip) {
    const main = (await relatedParts(zip, '/')).find(({ type }) => type === 'officeDocument');
    if (!main || main.path.endsWith('.bin')) throw new Unreadable('otherFormat');
    const { visible, settings } = await readContents(zip.text(main.path));
    const parts = await relatedParts(zip, main.path);
    const [strings, styles] = ['sharedStrings', 'styles'].map((wanted) =>
        parts.find(({ type, path }) => type === wanted && zip.has(path)));
    const book = {
        ...settings,
        strings: strings ? await readStrings(zip.text(strings.path)) : [],
        formats: styles ? await readFormats(zip.text(styles.path)) : [],
        characters: new Budget(MAX_CSV_CHARACTERS),
    };
    const sheets = [];
    for (const { id, name = '' } of visible) {
        const part = parts.find((each) => each.id === id);
        if (!part) throw new Unreadable('damaged');
        if (part.type !== 'worksheet') continue;
        const sheet = await readSheet(zip.text(part.path), book);
        if (sheet.rows.length > 0) sheets.push({ name: unescaped(name), ...sheet });
    }
    if (sheets.length === 0) throw new Unreadable('empty');
    return sheets;
}

/**
 * The visible sheets that have content, at least one. Otherwise throws an error whose message is
 * for the user.
 * @param {Blob} file
 */
export async function readWorkbook(file) {
    try {
        return await readSheets(await openArchive(file));
    } catch (cause) {
        // The browser reports a wrong checksum, encoding or offset with errors of its own.
        const reason = cause instanceof Unreadable ? cause.reason : 'damaged';
        throw new Error(t(`workbook.${reason}`, { limit: MAX_FILE_BYTES / MIB }), { cause });
    }
}
