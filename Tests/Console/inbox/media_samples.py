"""Generates small photos, sounds and videos as the fake Bot API's `send` takes them."""

import base64
import struct
import zlib

# One VP8 key frame: 64 x 48 pixels of one colour.
FRAME = bytes.fromhex(
    "b003009d012a400030003ed168ae522825a422a2a801001a096700d3168000151a631c417cd000fecbb7fc8a458cad"
    "ff428d944c3dfebe1e718cf22f20000000")
# 20 ms of silence.
OPUS_PACKET = bytes.fromhex("f8fffe")


def content(kind, data, **fields):
    return {"kind": kind, "bytes": base64.urlsafe_b64encode(data).decode().rstrip("="), **fields}


def photo(width, height, kind="photo", **fields):
    """A PNG of grey stripes."""
    def chunk(name, data):
        return struct.pack(">I", len(data)) + name + data + struct.pack(
            ">I", zlib.crc32(name + data))
    rows = b"".join(b"\0" + bytes([90 + row // 40 % 2 * 80]) * width for row in range(height))
    header = struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0)
    return content(kind, b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header)
                   + chunk(b"IDAT", zlib.compress(rows)) + chunk(b"IEND", b""), **fields)


def _ogg_page(number, flags, samples, packets):
    head = struct.pack("<4sBBqII", b"OggS", 0, flags, samples, 1, number)
    body = bytes([len(packets), *map(len, packets)]) + b"".join(packets)
    checksum = 0
    for byte in head + bytes(4) + body:
        checksum ^= byte << 24
        for _ in range(8):
            checksum = (checksum << 1) ^ (0x104C11DB7 if checksum >> 31 else 0)
    return head + struct.pack("<I", checksum) + body


def voice(seconds):
    """Silence in Ogg Opus, as Telegram sends it: only the last page gives the length."""
    pages = [
        _ogg_page(0, 2, 0, [struct.pack("<8sBBHIhB", b"OpusHead", 1, 1, 0, 48_000, 0, 0)]),
        _ogg_page(1, 0, 0, [b"OpusTags" + bytes(8)]),
        *(_ogg_page(second + 1, 4 * (second == seconds), second * 48_000, [OPUS_PACKET] * 50)
          for second in range(1, seconds + 1))]
    return content("voice", b"".join(pages), mime_type="audio/ogg")


def _element(name, *parts):
    """An EBML element. Integers take four bytes, so no size depends on a value."""
    data = b"".join(each.to_bytes(4, "big") if isinstance(each, int) else each for each in parts)
    return bytes.fromhex(name) + (1 << 28 | len(data)).to_bytes(4, "big") + data


def video(seconds, kind="video"):
    """A WebM video of one frame per second, with the index that seeking needs."""
    element = _element
    head = element("1549a966", element("2ad7b1", 1_000_000), element(
        "4489", struct.pack(">d", seconds * 1000)))
    head += element("1654ae6b", element(
        "ae", element("d7", 1), element("73c5", 1), element("83", 1), element("86", b"V_VP8"),
        element("23e383", 1_000_000_000), element("e0", element("b0", 64), element("ba", 48))))
    clusters = [
        element("1f43b675", element("e7", second * 1000), element("a3", b"\x81\0\0\x80", FRAME))
        for second in range(seconds)]

    def cues(start):
        return element("1c53bb6b", *(
            element("bb", element("b3", second * 1000), element(
                "b7", element("f7", 1), element("f1", start + second * len(clusters[0]))))
            for second in range(seconds)))
    data = element("1a45dfa3", element("4282", b"webm"), element("4287", 2), element("4285", 2))
    data += element("18538067", head, cues(len(head) + len(cues(0))), *clusters)
    return content(kind, data, mime_type="video/webm")
