// Reads text files from a ZIP archive. An offset beyond the archive's end throws a RangeError.

import { Budget, MAX_UNPACKED_BYTES, Unreadable } from './limits.js';

// TypeScript 4 does not declare it.
const { DecompressionStream } = /** @type {any} */ (globalThis);

const SIGNATURE = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 };
const METHOD = { stored: 0, deflated: 8 };
/** In place of a size or offset, it refers to the entry's ZIP64 field. */
const IN_ZIP64 = 0xffffffff;
const MAX_COMMENT_BYTES = 0xffff;
const GZIP_HEADER = [0x1f, 0x8b, METHOD.deflated, 0, 0, 0, 0, 0, 0, 0];
/** Browsers unpack each piece at once, which can make it a thousand times as large. */
const PIECE_BYTES = 16384;

/**
 * @typedef {object} Entry
 * @property {boolean} isEncrypted
 * @property {number} method
 * @property {number} checksum
 * @property {number} size
 * @property {number} packedSize
 * @property {number} offset
 */

/** @param {string} path */
const keyOf = (path) => path.replaceAll('\\', '/').replace(/^\//, '').toLowerCase();

/**
 * The offset of the central directory, and the number of its entries.
 * @param {DataView} view
 */
function findDirectory(view) {
    const last = view.byteLength - 22;
    for (let at = last; at >= Math.max(20, last - MAX_COMMENT_BYTES); at--) {
        if (view.getUint32(at, true) !== SIGNATURE.end) continue;
        if (view.getUint32(at - 20, true) !== SIGNATURE.zip64Locator) {
            return [view.getUint32(at + 16, true), view.getUint16(at + 10, true)];
        }
        const end = Number(view.getBigUint64(at - 12, true));
        return [48, 32].map((field) => Number(view.getBigUint64(end + field, true)));
    }
    throw new Unreadable('damaged');
}

/**
 * @param {DataView} view
 * @returns {Generator<[string, Entry]>}
 */
function* readDirectory(view) {
    const decoder = new TextDecoder();
    for (let [at, count] = findDirectory(view); count > 0; count--) {
        if (view.getUint32(at, true) !== SIGNATURE.entry) throw new Unreadable('damaged');
        const [flags, method, nameBytes, extraBytes, commentBytes] =
            [8, 10, 28, 30, 32].map((field) => view.getUint16(at + field, true));
        let extra = at + 46 + nameBytes;
        const extraEnd = extra + extraBytes;
        while (extra < extraEnd && view.getUint16(extra, true) !== 1) {
            extra += 4 + view.getUint16(extra + 2, true);
        }
        let wide = 0;
        const [size, packedSize, offset] = [24, 20, 42].map((field) => {
            const value = view.getUint32(at + field, true);
            if (value !== IN_ZIP64) return value;
            return Number(view.getBigUint64(extra + 4 + 8 * wide++, true));
        });
        const path = decoder.decode(new Uint8Array(view.buffer, at + 46, nameBytes));
        const [isEncrypted, checksum] = [Boolean(flags & 1), view.getUint32(at + 16, true)];
        yield [keyOf(path), { isEncrypted, method, checksum, size, packedSize, offset }];
        at = extraEnd + commentBytes;
    }
}

/**
 * An entry in the gzip format, so that the browser verifies its checksum and size.
 * @param {DataView} view
 * @param {Entry} entry
 */
function* asGzip(view, { method, checksum, size, packedSize, offset }) {
    const headerBytes = 30 + view.getUint16(offset + 26, true) + view.getUint16(offset + 28, true);
    const data = new Uint8Array(view.buffer, offset + headerBytes, packedSize);
    /** @type {(isLast: boolean, length: number) => Uint8Array} */
    const storedBlock = (isLast, length) =>
        Uint8Array.of(Number(isLast), length, length >> 8, ~length, ~length >> 8);
    yield Uint8Array.from(GZIP_HEADER);
    for (let at = 0; at < data.length; at += PIECE_BYTES) {
        const piece = data.slice(at, at + PIECE_BYTES);
        if (method === METHOD.stored) yield storedBlock(false, piece.length);
        yield piece;
    }
    if (method === METHOD.stored) yield storedBlock(true, 0);
    yield Uint8Array.from([checksum, size].flatMap((n) => [n, n >> 8, n >> 16, n >> 24]));
}

/**
 * XML begins with a byte order mark or an ASCII character, whatever its declaration says.
 * @param {Uint8Array} start
 */
function encodingOf([first, second]) {
    if (first === 0xff || second === 0) return 'utf-16le';
    return first === 0xfe || first === 0 ? 'utf-16be' : 'utf-8';
}

/** An archive whose paths ignore case, as those of a workbook do. */
export class Zip {
    /** @param {ArrayBuffer} buffer */
    constructor(buffer) {
        this.view = new DataView(buffer);
        this.entries = new Map(readDirectory(this.view));
        this.budget = new Budget(MAX_UNPACKED_BYTES);
    }

    /** @param {string} path */
    has(path) {
        return this.entries.has(keyOf(path));
    }

    /**
     * The text of an XML file in UTF-8 or UTF-16, in pieces.
     * @param {string} path
     */
    async* text(path) {
        const entry = this.entries.get(keyOf(path));
        if (!entry) throw new Unreadable('damaged');
        if (entry.isEncrypted) throw new Unreadable('encrypted');
        this.budget.spend(entry.size);
        const pieces = asGzip(this.view, entry);
        const packed = new ReadableStream({
            pull(controller) {
                const { done, value } = pieces.next();
                if (done) controller.close();
                else controller.enqueue(value);
            },
        });
        const reader = packed.pipeThrough(new DecompressionStream('gzip')).getReader();
        let decoder;
        // The stated size may be false, and the browser compares it only at the end.
        for (let size = 0; size <= entry.size;) {
            const { done, value } = await reader.read();
            decoder ??= new TextDecoder(encodingOf(value ?? []), { fatal: true });
            yield decoder.decode(value, { stream: !done });
            if (done) return;
            size += value.length;
        }
        throw new Unreadable('damaged');
    }
}
