"""A picture that `sendPhoto` refuses arrives as a document, once."""

import struct

import pytest
from test_agent_files import arrived, from_bot, sends, wait_delivery
from test_edits import ALL, begin, fault
from test_files import PNG


def png(width, height):
    return PNG[:16] + struct.pack(">II", width, height) + PNG[24:]


def gif(width, height):
    return b"GIF89a" + struct.pack("<HH", width, height) + bytes(20)


def jpeg(width, height):
    """Progressive, with padding and an Exif thumbnail before its frame header."""
    def frame(marker, width, height):
        return struct.pack(">HHBHHB", marker, 11, 8, height, width, 1) + b"\x01\x11\x00"
    exif = b"Exif\0\0\xff\xd8" + frame(0xffc0, 160, 120)
    return (b"\xff\xd8\xff\xe1" + struct.pack(">H", len(exif) + 2) + exif + b"\xff"
            + frame(0xffc2, width, height) + b"\xff\xd9")


def webp(chunk, data):
    return b"RIFF" + struct.pack("<I", 32) + b"WEBP" + chunk + struct.pack("<I20s", 20, data)


def lossy_webp(width, height):
    return webp(b"VP8 ", b"\0\0\0\x9d\x01\x2a" + struct.pack("<HH", width, height))


def lossless_webp(width, height):
    return webp(b"VP8L", b"\x2f" + struct.pack("<I", width - 1 | (height - 1) << 14))


def extended_webp(width, height):
    return webp(
        b"VP8X", bytes(4) + (width - 1).to_bytes(3, "little") + (height - 1).to_bytes(3, "little"))


@pytest.fixture
def desk(new_desk):
    return new_desk("Ana", permissions=ALL)


def deliver(desk, data, state="sent"):
    """Sends a photo; gives the customer and the history item."""
    user, session = begin(desk)
    outbox = sends(desk, session, data, kind="photo", name="shot.png", caption="Look")
    return user, wait_delivery(desk, session, outbox, state)


@pytest.mark.parametrize("image", [png, gif, jpeg, lossy_webp, lossless_webp, extended_webp])
def test_the_dimensions_decide(desk, image):
    for size, kind in [((1080, 12000), "document"), ((5000, 5000), "photo"),
                       ((5000, 5001), "document"), ((2000, 100), "photo"),
                       ((2001, 100), "document")]:
        user, shown = deliver(desk, image(*size))
        assert from_bot(desk, user) == [(kind, "Look")], size
        assert shown["messageKind"] == kind and arrived(desk, user)[1] == image(*size)


def test_a_photo_above_10_mb_is_a_document(desk):
    user, shown = deliver(desk, PNG + bytes(10 << 20))
    assert from_bot(desk, user) == [("document", "Look")] and shown["messageKind"] == "document"


def test_a_damaged_header_is_left_to_telegram(desk):
    for data in (b"\xff\xd8\xff", b"\xff\xd8" + b"\xff" * 9000, PNG[:10]):
        user, _ = deliver(desk, data)
        assert from_bot(desk, user) == [("photo", "Look")]


@pytest.mark.parametrize(
    "error", ["PHOTO_INVALID_DIMENSIONS", "PHOTO_SAVE_FILE_INVALID", "IMAGE_PROCESS_FAILED"])
def test_a_photo_that_telegram_rejects_is_sent_as_a_document(desk, error):
    fault(desk, "sendPhoto", "fail", code=400, description=f"Bad Request: {error}")
    user, _ = deliver(desk, PNG)
    assert from_bot(desk, user) == [("document", "Look")]
    message, data = arrived(desk, user)
    assert (message["file_name"], data) == ("shot.png", PNG)


def test_the_fallback_is_tried_once(desk):
    for method in ("sendPhoto", "sendDocument"):
        fault(desk, method, "fail", code=400, description="Bad Request: IMAGE_PROCESS_FAILED")
    user, shown = deliver(desk, PNG, "failed")
    assert from_bot(desk, user) == [] and "IMAGE_PROCESS_FAILED" in shown["failure"]


def test_other_failures_cause_no_second_call(desk):
    fault(desk, "sendPhoto", "fail", code=400, description="Bad Request: chat not found")
    assert from_bot(desk, deliver(desk, PNG, "failed")[0]) == []
    fault(desk, "sendPhoto", "drop_afterwards")
    assert from_bot(desk, deliver(desk, PNG, "uncertain")[0]) == [("photo", "Look")]
