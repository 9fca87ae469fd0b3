"""File names, quoted files, voice messages, videos and albums, as they reach the customer."""

import json
import urllib.parse

import pytest
from driver.api import request
from node_control import follower
from test_agent_files import arrived, headers_of, sends, target, wait_delivery
from test_edits import ALL, begin, fault, history, path
from test_files import PNG

MP4 = b"\0\0\0\x18ftypisom" + bytes(100)
OPUS = b"OggS" + bytes(22) + b"\x01\x13OpusHead" + bytes(100)


@pytest.fixture(scope="module")
def desk(shared_desk):
    return shared_desk("Ana", permissions=ALL)


def upload(desk, session, data, kind, node=1, **query):
    headers = headers_of(desk, node, **{"Content-Type": "application/octet-stream"})
    return request(desk.cluster[node].url, "POST", target(session, kind, **query), headers, data)


def album(*files):
    """The body for (kind, content) pairs."""
    listed = [{"kind": kind, "name": f"{number}.bin", "size": len(content)}
              for number, (kind, content) in enumerate(files)]
    return json.dumps(listed).encode() + b"\n" + b"".join(content for _, content in files)


def delivered(desk, session, response, state="sent"):
    assert response.status == 201, response.body
    return wait_delivery(desk, session, response.json()["outbox"], state)


def received(desk, user):
    return [each for each in desk.standin.chat(desk.bot, user) if each["from"] == "bot"]


def quotable(desk):
    """A session, and an item of its history that Telegram knows."""
    user, session = begin(desk)
    return user, session, delivered(desk, session, upload(desk, session, b"first", "document"))


@pytest.mark.parametrize(("name", "at_telegram"), [
    ("100%cashback.pdf", "100%cashback.pdf"),
    ("a%20b%2Fc+d; e=f 100%.tar.gz", "a%20b%2Fc+d; e=f 100%.tar.gz"),
    ("Счёт 五月 فاتورة.pdf", "Счёт 五月 فاتورة.pdf"),
    ("Re\u0301sume\u0301.pdf", "R\u00e9sum\u00e9.pdf"),
    ("🧾.pdf", "file.pdf"),
    ("%" * 251 + ".pdf", "%" * 64 + ".pdf"),
], ids=["percent", "escapes", "scripts", "decomposed", "emoji", "long"])
def test_a_name_is_kept_as_far_as_telegram_allows(desk, name, at_telegram):
    user, session = begin(desk)
    shown = wait_delivery(desk, session, sends(desk, session, b"content", name=name), "sent")
    assert arrived(desk, user)[0]["file_name"] == at_telegram
    assert shown["file"]["name"] == name
    download = desk.browser("Ana").attempt("GET", f"{path(session, shown['ordinal'])}/file")
    assert urllib.parse.unquote(download.headers["Content-Disposition"].split("''")[1]) == name


@pytest.mark.parametrize(("kind", "content"), [("voice", OPUS), ("video", MP4)], ids=["ogg", "mp4"])
def test_a_played_file_arrives_as_one_with_its_duration_and_quote(desk, kind, content):
    user, session, quoted = quotable(desk)
    shown = delivered(desk, session, upload(
        desk, session, content, kind, duration=7, replyTo=quoted["ordinal"]))
    message, data = arrived(desk, user)
    assert (message["kind"], message["duration"], data) == (kind, 7, content)
    assert message["reply_to"] == int(quoted["number"])
    assert (shown["messageKind"], shown["replyTo"]) == (kind, quoted["ordinal"])


@pytest.mark.quick
def test_an_album_arrives_as_one_group_with_its_caption_and_quote(new_desk, three_nodes):
    desk = new_desk("Ana", permissions=ALL, on=three_nodes)
    user, session, quoted = quotable(desk)
    files = [("photo", PNG + b"1"), ("video", MP4), ("photo", PNG + bytes(300_000))]
    bold = [{"type": "bold", "offset": 0, "length": 3}]
    delivered(desk, session, upload(
        desk, session, album(*files), "album", node=follower(three_nodes).number,
        caption='See "all"', entities=json.dumps(bold), replyTo=quoted["ordinal"]))
    messages, items = received(desk, user)[1:], history(desk, session)[-3:]
    assert [(each["kind"], each["text"]) for each in messages] == [
        ("photo", 'See "all"'), ("video", ""), ("photo", "")]
    assert (messages[0]["entities"], messages[0]["reply_to"]) == (bold, int(quoted["number"]))
    assert len({each["album"] for each in messages}) == len({each["album"] for each in items}) == 1
    assert [int(each["number"]) for each in items] == [each["message_id"] for each in messages]
    for item, (_, content) in zip(items, files, strict=True):
        download = desk.browser("Ana").attempt("GET", f"{path(session, item['ordinal'])}/file")
        assert download.body == content


def test_a_failed_album_is_resent_whole_and_a_rejected_photo_makes_it_documents(desk):
    user, session = begin(desk)
    fault(desk, "sendMediaGroup", "fail", code=400, description="Bad Request: no")
    body = album(("photo", PNG), ("video", MP4))
    first = delivered(desk, session, upload(desk, session, body, "album"), "failed")
    last = history(desk, session)[-1]
    assert (last["delivery"], received(desk, user)) == ("failed", [])
    fault(desk, "sendMediaGroup", "fail", code=400, description="Bad Request: IMAGE_PROCESS_FAILED")
    desk.browser("Ana").post(f"/api/v1/outbox/{last['outbox']}/resend", {})
    wait_delivery(desk, session, first["outbox"], "sent")
    assert [each["kind"] for each in received(desk, user)] == ["document", "document"]


def test_what_telegram_would_refuse_is_refused_at_once(desk):
    _, session = begin(desk)
    pair = album(("photo", PNG), ("photo", PNG))
    for kind, body, query in [
        ("voice", b"\x1a\x45\xdf\xa3 WebM", {}), ("video", PNG, {}),
        ("voice", OPUS, {"duration": -1}), ("document", b"x", {"replyTo": 999}),
        ("album", album(("photo", PNG)), {}), ("album", album(*[("photo", PNG)] * 11), {}),
        ("album", album(("photo", PNG), ("document", b"x")), {}),
        ("album", album(("voice", OPUS), ("voice", OPUS)), {}),
        ("album", pair[:-1], {}), ("album", pair + b"x", {}), ("album", PNG, {}),
    ]:
        assert upload(desk, session, body, kind, **query).status == 422, (kind, body[:80])
    assert not [each for each in history(desk, session) if "outbox" in each]
