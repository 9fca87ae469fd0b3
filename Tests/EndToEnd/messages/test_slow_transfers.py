"""A file transfer runs as long as it makes progress, and ends when it stalls."""

import http.client
import http.server
import json
import os
import threading
import time

import pytest
from desk import Desk, new_update_id, new_user
from driver.api import request
from proxies import SlowLink
from test_agent_files import arrived, headers_of, sends, target, wait_delivery
from test_edits import ALL, begin, fault, path

LIMITS = {"transferStallSeconds": 2, "requestSeconds": 1, "idleSeconds": 3}


@pytest.fixture(scope="module")
def desk(module_cluster, standin):
    """One node with short timeouts, and a slow link to the Bot API."""
    with SlowLink(int(standin.url.rsplit(":", 1)[1])) as link:
        cluster = module_cluster(1, telegram=link.url, changes={"limits": LIMITS})
        # A new leader pauses for a second before it sends.
        cluster.advance(1)
        desk = Desk(cluster, standin, ["Ana"], permissions=ALL)
        desk.link = link
        yield desk


@pytest.fixture
def link(desk):
    yield desk.link
    desk.link.rate = desk.link.budget = float("inf")


def stored(desk, data):
    """Puts a file at Telegram; gives its path in the API."""
    _, session = begin(desk)
    shown = wait_delivery(desk, session, sends(desk, session, data), "sent")
    return f"{path(session, shown['ordinal'])}/file"


def download(desk, file, **headers):
    """A response whose body has not been read."""
    connection = http.client.HTTPConnection(desk.cluster[1].public, timeout=20)
    connection.request("GET", file, headers=headers_of(desk, **headers))
    return connection.getresponse()


@pytest.mark.long
def test_19_mb_at_4_mbit_in_both_directions(desk, link):
    whole = os.urandom(19_000_000)
    file = stored(desk, whole)
    user, session = begin(desk)
    link.rate = 500_000
    began = time.monotonic()
    outbox = sends(desk, session, whole)
    response = download(desk, file)
    assert time.monotonic() - began < 15, "the response must start before the download ends"
    assert response.headers["Content-Length"] == str(len(whole))
    assert response.read() == whole
    assert time.monotonic() - began > 30
    wait_delivery(desk, session, outbox, "sent")
    assert arrived(desk, user)[1] == whole


@pytest.mark.parametrize(("size", "rate"), [(100_000, 30_000), (300_000, 45_000)])
def test_a_slow_client_uploads_a_small_or_a_large_file(desk, size, rate):
    def slowly():
        for start in range(0, size, rate // 2):
            desk.cluster.advance(0.5)
            yield whole[start:start + rate // 2]

    (user, session), whole = begin(desk), os.urandom(size)
    headers = headers_of(desk, **{"Content-Type": "application/pdf", "Content-Length": str(size)})
    taken = request(desk.cluster[1].url, "POST", target(session), headers, slowly())
    assert taken.status == 201, taken.body
    wait_delivery(desk, session, taken.json()["outbox"], "sent")
    assert arrived(desk, user)[1] == whole


def test_a_client_that_waits_for_telegram_is_not_idle(desk):
    file = stored(desk, b"late")
    fault(desk, "getFile", "delay", milliseconds=4000)
    assert download(desk, file).read() == b"late"


def test_a_stalled_download_is_visibly_incomplete(desk, link):
    file = stored(desk, bytes(1 << 20))
    link.budget = 300_000
    with pytest.raises((http.client.IncompleteRead, ConnectionResetError)):
        download(desk, file).read()
    link.budget = float("inf")
    assert download(desk, file).read() == bytes(1 << 20)


def test_seeking_beyond_what_has_arrived_uses_up_no_quota(desk, link):
    whole = os.urandom(4 << 20)
    file = stored(desk, whole)
    link.rate = 50_000
    for step in range(1, 80):
        player = http.client.HTTPConnection(desk.cluster[1].public)
        player.request("GET", file, headers=headers_of(desk, Range=f"bytes=-{step}"))
        assert download(desk, file, Range="bytes=0-1").read() == whole[:2]
        player.close()
    link.rate = float("inf")
    assert download(desk, file, Range="bytes=-9").read() == whole[-9:]


def test_a_stalled_upload_ends(desk, link):
    _, session = begin(desk)
    link.budget = 300_000
    shown = wait_delivery(desk, session, sends(desk, session, bytes(2 << 20)), "uncertain")
    assert "timed out" in shown["failure"]


class UnsizedFiles(http.server.BaseHTTPRequestHandler):
    """A Bot API that states no file lengths. A file's id is `FRAMING-KIBIBYTES`."""

    protocol_version = "HTTP/1.1"
    BLOCK = bytes(range(256)) * 4

    def do_POST(self):
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])) or "{}")
        body = json.dumps({"ok": True, "result": {"file_path": asked.get("file_id")}}).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

    def do_GET(self):
        framing, count = self.path.rsplit("/", 1)[1].split("-")
        self.close_connection = True
        if framing == "chunked":
            body = (b"400\r\n" + self.BLOCK + b"\r\n") * int(count) + b"0\r\n\r\n"
            self.wfile.write(b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + body)
        else:
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n" + self.BLOCK * int(count))


def file_path(desk, file_id):
    """The API's path of a file that a new customer sends."""
    user = new_user()
    desk.post_update(json.dumps({"update_id": new_update_id(), "message": {
        "message_id": 1, "date": int(time.time()), "chat": {"id": user, "type": "private"},
        "from": {"id": user, "first_name": "Kim"}, "document": {"file_id": file_id}}}).encode())
    session = desk.session_of(user)
    [item] = [i for i in desk.browser("Ana").history(session["id"]) if "file" in i]
    return f"{path(session, item['ordinal'])}/file"


def test_files_of_unknown_length_are_streamed_and_bounded(new_cluster):
    def fetch(file_id, **headers):
        return download(desk, file_path(desk, file_id), **headers).read()

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), UnsizedFiles) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cluster = new_cluster(1, telegram=f"http://127.0.0.1:{server.server_port}")
        desk = Desk(cluster, None, ["Ana"], permissions=ALL)
        for framing in ("chunked", "closed"):
            for count in (0, 1, 900):
                assert fetch(f"{framing}-{count}") == UnsizedFiles.BLOCK * count
            assert fetch(f"{framing}-900", Range="bytes=-3") == UnsizedFiles.BLOCK[-3:]
            with pytest.raises((http.client.IncompleteRead, ConnectionResetError)):
                fetch(f"{framing}-{21 << 10}")
        server.shutdown()


class PagesForFiles(http.server.BaseHTTPRequestHandler):
    """A Bot API at which every download is the same page. A file's id is its stated size."""

    protocol_version = "HTTP/1.1"
    PAGE = b"<html>Please sign in</html>"

    def do_POST(self):
        asked = json.loads(self.rfile.read(int(self.headers["Content-Length"])) or "{}")
        self.respond(b"application/json", json.dumps({"ok": True, "result": {
            "file_path": "documents/a", "file_size": int(asked.get("file_id", 0))}}).encode())

    def do_GET(self):
        self.respond(b"text/html", self.PAGE)

    def respond(self, kind, body):
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n%s" % (
            kind, len(body), body))


def test_a_gateways_page_is_not_served_as_the_file(new_cluster):
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), PagesForFiles) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cluster = new_cluster(1, telegram=f"http://127.0.0.1:{server.server_port}")
        desk = Desk(cluster, None, ["Ana"], permissions=ALL)
        page, own = (
            desk.browser("Ana").attempt("GET", file_path(desk, str(size)))
            for size in (4, len(PagesForFiles.PAGE)))
        assert page.status == 502 and "gateway" in page.json()["detail"]
        assert (own.status, own.body) == (200, PagesForFiles.PAGE)
        server.shutdown()
