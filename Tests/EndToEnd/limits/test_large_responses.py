"""Large responses arrive complete, also at slow clients, and take little of the node's memory."""

import csv
import http.client
import io
import json
import pathlib
import re
import socket

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.waiting import pause, wait_until

# One more than the largest page of the audit log.
CHANGES = 501
REPLIES = 64
# Three times as much as the kernel buffers for a connection.
TABLE_MIB = 12
MESSAGES = 200
# A control character takes six bytes in JSON.
TEXT = "a" * 100 + "\x01" * 3996
URL = "https://example.org/".ljust(1200, "u")


@pytest.fixture(scope="module")
def desk(module_cluster):
    cluster = module_cluster(1, changes={"limits": {"writeSeconds": 2}})
    return Desk(cluster, None, ["Ana"], project={"messagesPerMinute": 0})


def fill_audit_log(desk, changes, text_bytes):
    """Changes all canned replies again and again. Returns the path of the project's audit log."""
    for number in range(changes):
        desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"cannedReplies": [
            {"name": f"{n}".ljust(64, "n"), "text": f"{number}-".ljust(text_bytes, "c")}
            for n in range(REPLIES)]})
    return f"/api/v1/audit?project={desk.id}"


@pytest.fixture(scope="module")
def audit(desk):
    """The path of an audit log whose CSV has about `TABLE_MIB`."""
    return fill_audit_log(desk, CHANGES, 120)


@pytest.fixture(scope="module")
def history(desk):
    """The path of a history with a page of the largest messages."""
    user = new_user()
    desk.write(user, "Hello")
    for _ in range(MESSAGES):
        update = json.loads(telegram.message_update(new_update_id(), user, TEXT))
        update["message"]["entities"] = [
            {"type": "text_link", "offset": n, "length": 1, "url": URL} for n in range(100)]
        assert desk.post_update(json.dumps(update).encode()).status == 200
    return f"/api/v1/sessions/{desk.session_of(user)['id']}/history"


class Client:
    """A raw connection with a small receive buffer, so that the node must wait for it."""

    def __init__(self, desk):
        self.cookie = desk.admin.cookie
        host, port = desk.cluster[1].public.split(":")
        self.socket = socket.socket()
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 32 << 10)
        self.socket.settimeout(60)
        self.socket.connect((host, int(port)))
        self.file = self.socket.makefile("rb")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.file.close()
        self.socket.close()

    def ask(self, path, method="GET", version="1.1"):
        self.socket.sendall(
            f"{method} {path} HTTP/{version}\r\nHost: x\r\nCookie: {self.cookie}\r\n\r\n".encode())

    def response(self, method="GET"):
        response = http.client.HTTPResponse(self.socket, method=method)
        response.fp.close()
        # Pipelined responses share one buffer, which the end of a response must not close.
        response.fp = self.file
        response._close_conn = lambda: setattr(response, "fp", None)
        response.begin()
        return response


def resident_mib(desk):
    status = pathlib.Path(f"/proc/{desk.cluster[1].pid()}/status").read_text()
    return int(re.search(r"RssAnon:\s+(\d+)", status)[1]) >> 10


def check_table(body, changes=CHANGES):
    rows = csv.DictReader(io.StringIO(body.decode(), newline=""))
    numbers = [row["after"].split("-")[0] for row in rows if row["field"].startswith("canned")]
    assert numbers == [f"{n}" for n in reversed(range(changes)) for _ in range(REPLIES)]


@pytest.mark.long
def test_an_audit_csv_of_45_mb_reaches_a_slow_client(desk):
    audit = fill_audit_log(Desk(desk.cluster, None, []), 750, 400)
    with Client(desk) as client:
        client.ask(f"{audit}&format=csv")
        response, body = client.response(), b""
        # Too slow to free a third of the kernel's send buffer within the write timeout.
        for _ in range(50):
            body += response.read(16 << 10)
            pause(0.1)
        body += response.read()
    assert len(body) > 45_000_000
    check_table(body, 750)


def test_an_http_1_0_client_gets_the_csv_without_chunks(desk, audit):
    with Client(desk) as client:
        client.ask(f"{audit}&format=csv", version="1.0")
        response = client.response()
        assert "Transfer-Encoding" not in response.headers
        body = response.read()
    assert len(body) > TABLE_MIB << 20
    check_table(body)


def test_clients_that_do_not_read_hold_little_memory_and_are_closed(desk, audit):
    before = resident_mib(desk)
    clients = [Client(desk) for _ in range(6)]
    for client in clients:
        client.ask(f"{audit}&format=csv")
    responses = [client.response() for client in clients]
    assert [response.status for response in responses] == [200] * 6
    assert resident_mib(desk) - before < TABLE_MIB
    wait_until("the clients are closed", lambda: desk.cluster[1].status()["connections"] == 0, 60)
    for client, response in zip(clients, responses):
        with client, pytest.raises((http.client.IncompleteRead, ConnectionResetError)):
            response.read()


def test_the_largest_audit_page_is_complete(desk, audit):
    answer = desk.admin.send("GET", f"{audit}&limit=500")
    assert len(answer.body) > 8 << 20
    page = answer.json()
    assert [len(line["changes"]) for line in page["items"]] == [REPLIES] * 500
    assert page["next"] == page["items"][-1]["index"]


def test_the_largest_history_page_is_complete(desk, history):
    answer = desk.browser("Ana").send("GET", f"{history}?limit={MESSAGES}")
    assert len(answer.body) > 8 << 20
    assert [item["text"] for item in answer.json()["items"]] == [TEXT] * MESSAGES


def test_pipelined_large_responses_arrive_in_order(desk, audit):
    with Client(desk) as client:
        client.ask(f"{audit}&limit=300")
        client.ask(f"{audit}&format=csv", method="HEAD")
        client.ask(f"{audit}&limit=301")
        client.ask("/healthz")
        assert len(json.load(client.response())["items"]) == 300
        head = client.response("HEAD")
        assert (head.status, head.read()) == (200, b"")
        assert len(json.load(client.response())["items"]) == 301
        assert client.response().read() == b"ok\n"


def test_many_pipelined_small_responses_wait_for_the_client(desk):
    script = desk.admin.send("GET", "/assets/app.js").body
    count = (16 << 20) // len(script)
    with Client(desk) as client:
        client.socket.sendall(b"GET /assets/app.js HTTP/1.1\r\nHost: x\r\n\r\n" * count)
        assert all(client.response().read() == script for _ in range(count))
