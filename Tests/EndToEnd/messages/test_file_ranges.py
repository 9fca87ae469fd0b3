"""Byte ranges of a message's file, downloaded from the Bot API or read from its directory."""

import random
import socket

import pytest
from desk import new_user
from driver.api import request
from test_agent_files import headers_of
from test_files import fetch, sends
from test_local_bot_api import desk_of, local_standin

SOUND = b"OggS" + random.Random(1).randbytes(400_000 - 4)


@pytest.fixture(scope="module")
def remote(shared_desk):
    desk = shared_desk("Ana", "Wei")
    desk.open_console("Ana")
    desk.admin.post(f"/api/v1/projects/{desk.id}/webhook", {"url": desk.cluster[1].url})
    return desk


@pytest.fixture(scope="module")
def local(module_cluster, tmp_path_factory):
    directory = tmp_path_factory.mktemp("local") / "files"
    with local_standin(directory) as standin:
        directory.mkdir()
        yield desk_of(module_cluster, standin, filesDirectory=str(directory))


@pytest.fixture(params=["remote", "local"])
def desk(request):
    return request.getfixturevalue(request.param)


def path_of(message):
    return f"/api/v1/sessions/{message[0]}/messages/{message[1]['ordinal']}/file"


def get(desk, message, method="GET", agent="Ana", **headers):
    fields = {name.replace("_", "-"): value for name, value in headers.items()}
    return request(
        desk.cluster[1].url, method, path_of(message), headers_of(desk, agent=agent, **fields))


def test_every_form_of_range_returns_its_bytes(desk):
    message = sends(desk, new_user(), kind="voice", bytes=SOUND)
    for wanted, first, last in [
            ("0-1", 0, 1), ("0-", 0, 399_999), ("131071-131072", 131_071, 131_072),
            ("100-300000", 100, 300_000), ("399999-", 399_999, 399_999), ("-7", 399_993, 399_999),
            ("-999999", 0, 399_999), ("262144-99999999999999999999", 262_144, 399_999)]:
        answer = get(desk, message, Range=f"bytes={wanted}")
        assert (answer.status, answer.body) == (206, SOUND[first:last + 1]), wanted
        assert answer.headers["Content-Range"] == f"bytes {first}-{last}/400000"
        assert answer.headers["Content-Type"] == "audio/ogg"
        assert answer.headers["Content-Security-Policy"] == "default-src 'none'; sandbox"
    for wanted in ("400000-", "-0"):
        answer = get(desk, message, Range=f"bytes={wanted}")
        assert (answer.status, answer.json()["code"]) == (416, "range_not_satisfiable")
        assert answer.headers["Content-Range"] == "bytes */400000"
    for wanted in ("bytes=5-1", "bytes=0-1,5-6", "pages=1-2"):
        answer = get(desk, message, Range=wanted)
        assert (answer.status, answer.body) == (200, SOUND)


def test_head_and_conditions(desk):
    message = sends(desk, new_user(), kind="voice", bytes=SOUND[:50])
    head = get(desk, message, "HEAD", Range="bytes=0-1")
    assert (head.status, head.body, head.headers["Content-Length"]) == (200, b"", "50")
    assert head.headers["Accept-Ranges"] == "bytes"
    tag = head.headers["ETag"]
    assert get(desk, message, Range="bytes=4-9", If_Range=tag).body == SOUND[4:10]
    for other in ('"other"', f"W/{tag}", "Sun, 06 Nov 1994 08:49:37 GMT"):
        assert get(desk, message, Range="bytes=4-9", If_Range=other).body == SOUND[:50]
    assert get(desk, message, If_None_Match=f'"other", {tag}').status == 304
    assert get(desk, message, If_None_Match='"other"').status == 200


def test_a_player_may_abandon_many_requests(desk):
    message = sends(desk, new_user(), kind="video", bytes=SOUND * 12)
    host, port = desk.cluster[1].public.split(":")
    for step in range(80):
        with socket.create_connection((host, int(port)), timeout=20) as player:
            player.sendall(
                f"GET {path_of(message)} HTTP/1.1\r\nHost: {host}:{port}\r\n"
                f"Cookie: {headers_of(desk)['Cookie']}\r\nRange: bytes={step}-\r\n\r\n".encode())
            assert player.recv(12) == b"HTTP/1.1 206"


def test_seeking_does_not_ask_telegram_again_but_checks_access(remote):
    message = sends(remote, new_user(), kind="voice", bytes=SOUND)
    assert get(remote, message, Range="bytes=0-1").status == 206
    remote.standin.post(f"/standin/bots/{remote.bot}/faults", {
        "method": "getFile", "effect": "fail", "code": 500, "description": "Unavailable"})
    assert get(remote, message, Range="bytes=-5").body == SOUND[-5:]
    assert get(remote, message, agent="Wei", Range="bytes=-5").status == 404
    assert fetch(remote, *message).status == 502
