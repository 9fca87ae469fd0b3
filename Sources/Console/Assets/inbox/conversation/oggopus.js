// Moves the Opus packets of a WebM recording into an Ogg file (RFC 3533 and 7845) unchanged.

/** Segment, Tracks, TrackEntry, Cluster and BlockGroup. A recorder may leave their size open. */
const CONTAINERS = [0x18538067, 0x1654ae6b, 0xae, 0x1f43b675, 0xa0];
const CODEC_PRIVATE = 0x63a2;
const BLOCKS = [0xa3, 0xa1];
const LACING = 0x06;

const [FIRST_PAGE, LAST_PAGE] = [2, 4];
const MAX_SEGMENTS = 255;
/** Players seek by pages, so a page holds about a second: this many samples. */
const PAGE_SAMPLES = 48_000;
/** A comment header without a vendor or comments. */
const TAGS = new TextEncoder().encode('OpusTags'.padEnd(16, '\0'));

const CRC_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
    let value = byte << 24;
    for (let bit = 0; bit < 8; bit++) value = (value << 1) ^ (value < 0 ? 0x04c11db7 : 0);
    return value;
});

/** The pages of the Ogg file; none if the recording has no audio. */
export function webmToOgg(bytes) {
    const { head, packets } = readWebM(bytes);
    if (!head || !packets.length) return [];
    const pages = [page([head], 0, 0, FIRST_PAGE), page([TAGS], 1, 0, 0)];
    let [pending, segments, samples, pageStart] = [[], 0, 0, 0];
    for (const packet of packets) {
        const needed = lacing(packet).length;
        if (segments + needed > MAX_SEGMENTS || samples - pageStart >= PAGE_SAMPLES) {
            pages.push(page(pending, pages.length, samples, 0));
            [pending, segments, pageStart] = [[], 0, samples];
        }
        pending.push(packet);
        segments += needed;
        samples += sampleCount(packet);
    }
    return [...pages, page(pending, pages.length, samples, LAST_PAGE)];
}

/** The Opus header and packets of a file with one track. A truncated last element is left out. */
function readWebM(bytes) {
    const found = { head: null, packets: [] };
    let at = 0;
    /** Reads a variable-length integer. An element's ID includes the bit that marks the length. */
    function integer(isID) {
        const length = Math.clz32(bytes[at]) - 23;
        let value = isID ? bytes[at] : bytes[at] & (0xff >> length);
        for (const byte of bytes.subarray(at + 1, at + length)) value = value * 256 + byte;
        at += length;
        return value;
    }
    while (at < bytes.length) {
        const [id, size] = [integer(true), integer(false)];
        if (CONTAINERS.includes(id)) continue;
        const end = at + size;
        if (end > bytes.length) break;
        if (id === CODEC_PRIVATE) found.head = bytes.subarray(at, end);
        if (BLOCKS.includes(id)) {
            // The track number, two bytes of time and the flags precede the packet.
            integer(false);
            if (bytes[at + 2] & LACING) throw new Error('laced WebM blocks are not supported');
            if (at + 3 < end) found.packets.push(bytes.subarray(at + 3, end));
        }
        at = end;
    }
    return found;
}

/** The length of a packet in samples at 48 kHz, from its first bytes (RFC 6716, section 3.1). */
function sampleCount([toc, count]) {
    const mode = toc >> 3;
    let frame = 120 << (mode & 3);
    if (mode < 12) frame = [480, 960, 1920, 2880][mode & 3];
    else if (mode < 16) frame = 480 << (mode & 1);
    return frame * [1, 2, 2, count & 0x3f][toc & 3];
}

/** The sizes of a packet's segments. One below 255 ends the packet. */
const lacing = ({ length }) => [...new Array(Math.floor(length / 255)).fill(255), length % 255];

function page(packets, number, samples, flags) {
    const table = packets.flatMap(lacing);
    const bytes = new Uint8Array(27 + table.reduce((sum, size) => sum + 1 + size, 0));
    const view = new DataView(bytes.buffer);
    bytes.set(new TextEncoder().encode('OggS'));
    bytes[5] = flags;
    view.setBigUint64(6, BigInt(samples), true);
    view.setUint32(14, 1, true); // The stream's serial number.
    view.setUint32(18, number, true);
    bytes.set([table.length, ...table], 26);
    let at = 27 + table.length;
    for (const packet of packets) {
        bytes.set(packet, at);
        at += packet.length;
    }
    const checksum = bytes.reduce((crc, byte) => (crc << 8) ^ CRC_TABLE[(crc >>> 24) ^ byte], 0);
    view.setUint32(22, checksum, true);
    return bytes;
}
