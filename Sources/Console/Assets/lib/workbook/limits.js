// What the workbook reader refuses. The limits bound the memory and time that a file takes.

export const MIB = 2 ** 20;
export const MAX_FILE_BYTES = 32 * MIB;
/** Of the parts that are read. Pictures and hidden sheets do not count. */
export const MAX_UNPACKED_BYTES = 256 * MIB;
/** Of all sheets as CSV. Shared strings and gaps can make that longer than the XML. */
export const MAX_CSV_CHARACTERS = 64 * MIB;

/** A file cannot be read. `xlsx.js` translates the reason. */
export class Unreadable extends Error {
    /**
     * @param {'damaged' | 'empty' | 'encrypted' | 'fileSize' | 'ods' | 'otherFormat'
     *     | 'unpackedSize' | 'xls'} reason
     */
    constructor(reason) {
        super(`unreadable workbook: ${reason}`);
        this.reason = reason;
    }
}

/** An amount that the parts of one workbook use up together. */
export class Budget {
    /** @param {number} limit */
    constructor(limit) {
        this.left = limit;
    }

    /** @param {number} amount */
    spend(amount) {
        this.left -= amount;
        if (this.left < 0) throw new Unreadable('unpackedSize');
    }
}
