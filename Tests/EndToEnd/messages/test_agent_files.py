"""Photos and documents that agents send: which bytes arrive, in which order, with which states."""

import json
import socket
import subprocess
import urllib.parse

import pytest
from desk import Desk
from driver.api import request
from driver.processes import binary
from driver.waiting import free_ports, wait_until
from hurrying import hurry_until
from node_control import follower, lead, lose_leader
from test_edits import ALL, answer, begin, call_times, fault, history, hold_back, path
from test_files import PNG

LIMITS = {"photo": 10 << 20, "document": 20 << 20}
TYPES = {"photo": "image/png", "document": "application/octet-stream"}


@pytest.fixture(scope="module")
def three(module_cluster):
    cluster = module_cluster(nodes=3, own_telegram=True)
    return Desk(cluster, cluster.standin, ["Ana", "Wei"], permissions=ALL,
                limits={"openLimit": 0, "newPerMinute": 0})


@pytest.fixture
def desk(three):
    """Two agents who see everything; Ana answers. Nodes that a test has killed run again."""
    three.cluster.start()
    return three


def target(session, kind="document", name="a.bin", **more):
    query = urllib.parse.urlencode({"kind": kind, "name": name, **more})
    return f"/api/v1/sessions/{session['id']}/files?{query}"


def headers_of(desk, node=1, agent="Ana", **more):
    api = desk.browser(agent, node)
    return {**api.browser_headers(), **more}


def attempt(desk, session, data, kind="document", node=1, agent="Ana", headers=None, **query):
    """Ana sends a file; any status is an answer."""
    fields = headers_of(desk, node, agent, **{"Content-Type": TYPES[kind], **(headers or {})})
    return request(desk.cluster[node].url, "POST", target(session, kind, **query), fields, data)


def sends(desk, session, data, **more):
    """Ana sends a file, which is taken; gives the outbox id."""
    taken = attempt(desk, session, data, **more)
    assert taken.status == 201, (taken.status, taken.body)
    return taken.json()["outbox"]


def item(desk, session, outbox, node=1):
    [found] = [i for i in history(desk, session, node) if i.get("outbox") == outbox]
    return found


def wait_delivery(desk, session, outbox, state, within=10, node=1):
    def reached():
        found = item(desk, session, outbox, node)
        return found["delivery"] == state and found

    return hurry_until(desk, f"{outbox} is {state}", reached, within)


def from_bot(desk, user):
    """(kind, text) of what the customer has from the bot, in order."""
    return [(m["kind"], m["text"]) for m in desk.standin.chat(desk.bot, user)
            if m["from"] == "bot" and not m["deleted"]]


def arrived(desk, user):
    """The last file that the customer has, and its bytes as the Bot API gives them."""
    message = [m for m in desk.standin.chat(desk.bot, user) if m.get("file_id")][-1]
    found = desk.standin.post(f"/bot{desk.token}/getFile", {"file_id": message["file_id"]})
    place = found["result"]["file_path"]
    return message, request(desk.standin.url, "GET", f"/file/bot{desk.token}/{place}").body


@pytest.fixture(params=["leader", "follower"])
def node(request, desk):
    """The number of the node that takes an upload."""
    leader = desk.cluster.wait_leader()
    return (leader if request.param == "leader" else follower(desk.cluster)).number


@pytest.mark.quick
def test_a_photo_arrives_from_every_node_and_is_seen_at_all(desk, node):
    user, session = begin(desk)
    whole = PNG + bytes(2000)
    bold = [{"type": "bold", "offset": 0, "length": 4}]
    outbox = sends(
        desk, session, whole, kind="photo", node=node, name="cat.png", caption="Look 😀",
        entities=json.dumps(bold))
    shown = wait_delivery(desk, session, outbox, "sent")
    message, data = arrived(desk, user)
    assert (message["kind"], message["text"], data) == ("photo", "Look 😀", whole)
    assert [e["type"] for e in message["entities"]] == ["bold"]
    assert shown["messageKind"] == "photo" and shown["text"] == "Look 😀"
    assert shown["entities"] == bold
    assert shown["file"] == {
        "name": "cat.png", "mimeType": "image/png", "size": len(whole), "hasThumbnail": True}
    for each in (1, 2, 3):
        wait_delivery(desk, session, outbox, "sent", node=each)
        got = desk.browser("Ana", each).attempt(
            "GET", f"{path(session, shown['ordinal'])}/file")
        assert got.status == 200 and got.body == whole
        assert got.headers["Content-Type"] == "image/png"
    small = desk.browser("Ana").attempt(
        "GET", f"{path(session, shown['ordinal'])}/file?size=thumbnail")
    assert small.status == 200 and small.body == whole + b"small"


def test_a_document_arrives_as_it_is_with_its_name(desk, node):
    user, session = begin(desk)
    whole = bytes(range(256)) * 13_000
    name = 'Rechnung "Mai" 五月.pdf'
    outbox = sends(
        desk, session, whole, node=node, name=name, headers={"Content-Type": "application/pdf"})
    shown = wait_delivery(desk, session, outbox, "sent")
    message, data = arrived(desk, user)
    assert data == whole
    assert (message["kind"], message["text"]) == ("document", "")
    assert message["file_name"] == "Rechnung  Mai  五月.pdf"  # Telegram replaces the quotes.
    assert message["mime_type"] == "application/pdf"
    assert shown["file"] == {
        "name": name, "mimeType": "application/pdf", "size": len(whole), "hasThumbnail": False}
    assert shown["text"] == ""


def test_files_and_texts_arrive_in_the_order_in_which_they_were_written(desk, node):
    user, session = begin(desk)
    hold_back(desk, 4)
    answer(desk, session, "one")
    sends(desk, session, PNG, kind="photo", node=node, caption="two")
    answer(desk, session, "three", node=node)
    sends(desk, session, b"four", node=1)
    hurry_until(desk, "all of them", lambda: len(from_bot(desk, user)) == 4)
    assert from_bot(desk, user) == [
        ("text", "one"), ("photo", "two"), ("text", "three"), ("document", "")]


def test_a_file_claims_a_waiting_session_and_is_its_last_message(desk):
    _, session = begin(desk)
    outbox = sends(desk, session, PNG, kind="photo", node=2)
    wait_delivery(desk, session, outbox, "sent")
    now = desk.browser("Ana").get(f"/api/v1/sessions/{session['id']}")
    assert now["state"] == "assigned" and now["owner"]["id"] == desk.ids["Ana"]
    assert now["lastMessage"]["kind"] == "photo" and now["lastMessage"]["from"] == "agent"


@pytest.mark.parametrize("kind", ["photo", "document"])
def test_a_file_may_reach_the_limit_of_its_kind(desk, kind):
    user, session = begin(desk)
    whole = PNG + bytes(LIMITS[kind] - len(PNG))
    outbox = sends(desk, session, whole, kind=kind, node=2)
    wait_delivery(desk, session, outbox, "sent")
    assert arrived(desk, user)[1] == whole


def raw_answer(desk, node, line, fields, size):
    """Status and problem that a head alone gets: nothing of the body is sent."""
    host, port = desk.cluster[node].public.rsplit(":", 1)
    head = f"POST {line} HTTP/1.1\r\nHost: {host}:{port}\r\nContent-Length: {size}\r\n"
    head += "".join(f"{name}: {value}\r\n" for name, value in fields.items()) + "\r\n"
    with socket.create_connection((host, int(port)), timeout=20) as connection:
        connection.sendall(head.encode())
        data = b""
        while b"\r\n\r\n" not in data:
            data += connection.recv(65536)
        top, _, body = data.partition(b"\r\n\r\n")
        told = {line.split(b":")[0].lower(): line.split(b":", 1)[1].strip()
                for line in top.split(b"\r\n")[1:]}
        while len(body) < int(told[b"content-length"]):
            body += connection.recv(65536)
    return int(top.split()[1]), json.loads(body), told


@pytest.mark.parametrize("kind", ["photo", "document"])
def test_a_file_that_is_too_large_is_refused_before_it_is_read(desk, kind):
    _, session = begin(desk)
    status, problem, told = raw_answer(
        desk, 2, target(session, kind), headers_of(desk, 2), LIMITS["document"] + 1)
    assert (status, problem["code"]) == (413, "too_large")
    assert "20 MB" in problem["detail"]
    assert told[b"connection"] == b"close"


def test_who_may_not_send_a_file_is_told_before_it_is_read(desk):
    user, session = begin(desk)
    answer(desk, session, "mine")
    assert desk.session_of(user, 3)["state"] == "assigned"
    size = 5 << 20
    place = target(session)

    def refused(fields, line=place, node=3):
        status, problem, _ = raw_answer(desk, node, line, fields, size)
        return status, problem["code"]

    assert refused({}) == (401, "not_signed_in")
    assert refused({"Authorization": "Bearer rh_nobody"}) == (401, "not_signed_in")
    assert refused(headers_of(desk, 3, "Wei")) == (403, "owned")
    cookie = headers_of(desk, 3)
    assert refused({**cookie, "Origin": "https://evil.example"}) == (403, "cross_site")
    assert refused({**cookie, "Content-Type": "multipart/form-data"}) == (415, "not_raw")
    assert refused(cookie, target({"id": "999999999"})) == (404, "not_found")
    assert refused(cookie, target(session, "film")) == (422, "invalid")
    assert refused(cookie, f"/api/v1/sessions/{session['id']}/reply") == (413, "too_large")
    reading = desk.admin.post("/api/v1/tokens", {
        "name": "reader", "scopes": ["read"], "agent": desk.ids["Ana"]})["token"]
    wait_until("the token is known", lambda: request(
        desk.cluster[3].url, "GET", "/api/v1/me",
        {"Authorization": f"Bearer {reading}"}).status == 200)
    assert refused({"Authorization": f"Bearer {reading}"}) == (403, "needs_scope")
    api = desk.browser("Ana", 3)
    api.act(api.get(f"/api/v1/sessions/{session['id']}", fresh=1), "complete")
    assert refused(cookie) == (409, "wrong_state")
    assert [kind for kind, _ in from_bot(desk, user)] in ([], ["text"])


def test_an_integration_sends_files(desk):
    user, session = begin(desk)
    token = desk.admin.post("/api/v1/tokens", {
        "name": "sender", "scopes": ["read", "sessions"], "agent": desk.ids["Ana"]})
    fields = {"Authorization": f"Bearer {token['token']}", "Content-Type": "text/plain",
              "Roundhouse-At-Least": str(desk.admin.index)}
    whole = b"a report\n" * 100_000
    taken = request(
        desk.cluster[2].url, "POST", target(session, name="report.txt"), fields, whole)
    assert taken.status == 201, taken.body
    wait_delivery(desk, session, taken.json()["outbox"], "sent")
    assert arrived(desk, user)[1] == whole


@pytest.mark.parametrize("data, kind, query, said", [
    (b"", "document", {}, "empty"),
    (b"no picture", "photo", {}, "must be a JPEG"),
    (PNG, "photo", {"caption": "a" * 1025}, "1024"),
    (PNG, "photo", {"name": "a/b"}, "name"),
    (PNG, "photo", {"name": "n" * 256}, "name"),
    (PNG, "photo", {"caption": "x", "entities": '[{"type":"bold","offset":0,"length":2}]'},
     "outside the text"),
    (PNG, "photo", {"entities": "x"}, "JSON"),
])
def test_what_can_not_be_sent_is_said(desk, data, kind, query, said):
    _, session = begin(desk)
    refused = attempt(desk, session, data, kind=kind, **query)
    assert refused.status == 422 and said in refused.json()["detail"]


def test_a_caption_of_the_longest_characters_fits(desk):
    user, session = begin(desk)
    caption = "😀" * 1024
    outbox = sends(desk, session, PNG, kind="photo", caption=caption)
    wait_delivery(desk, session, outbox, "sent")
    assert from_bot(desk, user) == [("photo", caption)]


@pytest.mark.quick
def test_under_one_key_a_file_is_sent_once(desk):
    user, session = begin(desk)
    key = {"Idempotency-Key": f"file-{user}"}
    whole = PNG + bytes(500_000)
    taken = [attempt(desk, session, whole, kind="photo", node=node, headers=key, caption="x")
             for node in (1, 2, 1)]
    assert {t.status for t in taken} == {201} and len({t.body for t in taken}) == 1
    wait_delivery(desk, session, taken[0].json()["outbox"], "sent")
    other = attempt(desk, session, whole, kind="photo", headers=key, caption="y")
    assert other.status == 422
    sends(desk, session, b"end")
    hurry_until(desk, "the end", lambda: from_bot(desk, user)[-1:] == [("document", "")])
    assert from_bot(desk, user) == [("photo", "x"), ("document", "")]


def test_what_telegram_refuses_is_shown_and_can_be_sent_again(desk):
    user, session = begin(desk)
    fault(desk, "sendPhoto", "fail", code=400, description="Bad Request: ENTITY_BOUNDS_INVALID")
    outbox = sends(desk, session, PNG, kind="photo", node=2)
    failed = wait_delivery(desk, session, outbox, "failed")
    assert "ENTITY_BOUNDS_INVALID" in failed["failure"]
    fault(desk, "sendDocument", "fail", code=403, description="Forbidden: too cold")
    other = sends(desk, session, b"bytes", node=3)
    wait_delivery(desk, session, other, "failed")
    desk.browser("Ana").post(f"/api/v1/outbox/{other}/resend")
    wait_delivery(desk, session, other, "sent")
    assert arrived(desk, user)[1] == b"bytes"
    desk.browser("Ana").send("DELETE", path(session, failed["ordinal"]))
    assert item(desk, session, outbox)["delivery"] == "withdrawn"


def test_too_many_requests_hold_a_file_back_and_a_lost_answer_leaves_it_uncertain(desk):
    user, session = begin(desk)
    fault(desk, "sendPhoto", "fail", code=429, description="Too Many Requests: retry after 2",
          retry_after=2)
    outbox = sends(desk, session, PNG, kind="photo", node=2)
    wait_delivery(desk, session, outbox, "sent")
    fault(desk, "sendPhoto", "drop_afterwards")
    lost = sends(desk, session, PNG, kind="photo", node=3)
    wait_delivery(desk, session, lost, "uncertain")
    assert len(from_bot(desk, user)) == 2


def test_a_caption_is_changed_and_a_file_deleted(desk):
    user, session = begin(desk)
    outbox = sends(desk, session, PNG, kind="photo", caption="old")
    shown = wait_delivery(desk, session, outbox, "sent")
    place = path(session, shown["ordinal"])
    long = desk.browser("Ana").attempt("PUT", place, {"text": "a" * 1025})
    assert long.status == 422
    desk.browser("Ana", 2).put(place, {"text": "new"})
    hurry_until(desk, "changed", lambda: from_bot(desk, user) == [("photo", "new")])
    desk.browser("Ana", 3).send("DELETE", place)
    hurry_until(desk, "deleted", lambda: from_bot(desk, user) == [])


def test_rules_about_texts_read_captions(desk):
    desk = Desk(desk.cluster, desk.standin, ["Ana"], permissions=ALL)
    rules = [{"text": "price", "match": "word", "direction": "out", "action": "confirm"},
             {"text": "casino", "match": "word", "direction": "out", "action": "block"}]
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": rules})
    user, session = begin(desk)
    asked = attempt(desk, session, PNG, kind="photo", caption="the price")
    assert (asked.status, asked.json()["code"]) == (422, "confirm_text")
    blocked = attempt(desk, session, PNG, kind="photo", caption="casino", confirm="true")
    assert (blocked.status, blocked.json()["code"]) == (422, "text_blocked")
    outbox = sends(desk, session, PNG, kind="photo", caption="the price", confirm="true")
    wait_delivery(desk, session, outbox, "sent")
    assert from_bot(desk, user) == [("photo", "the price")]


def test_room_for_files_is_bounded_and_given_back(desk):
    _, session = begin(desk)
    host, port = desk.cluster[2].public.rsplit(":", 1)
    fields = "".join(f"{name}: {value}\r\n" for name, value in headers_of(desk, 2).items())
    head = (f"POST {target(session)} HTTP/1.1\r\nHost: {host}:{port}\r\n"
            f"Content-Length: {20 << 20}\r\nExpect: 100-continue\r\n{fields}\r\n").encode()
    held = []
    for _ in range(6):
        connection = socket.create_connection((host, int(port)), timeout=20)
        connection.sendall(head)
        assert connection.recv(100).startswith(b"HTTP/1.1 100 ")
        held.append(connection)
    status, problem, told = raw_answer(
        desk, 2, target(session), headers_of(desk, 2), 20 << 20)
    assert (status, problem["code"]) == (503, "overloaded") and b"retry-after" in told
    outbox = sends(desk, session, b"small", node=2)
    wait_delivery(desk, session, outbox, "sent")
    for connection in held:
        connection.close()
    whole = bytes(20 << 20)

    def again():
        taken = attempt(desk, session, whole, node=2)
        return taken.json()["outbox"] if taken.status == 201 else None

    wait_delivery(desk, session, wait_until("room again", again), "sent")


def test_a_file_that_is_refused_keeps_no_room(desk):
    _, session = begin(desk)
    # More than a node keeps at a time; each is refused after it was taken in.
    refused = [attempt(desk, session, b"x", headers={"Idempotency-Key": "k" * 129})
               for _ in range(260)]
    assert {(each.status, each.json()["code"]) for each in refused} == {(422, "invalid")}


def test_search_finds_a_file_by_its_name_also_after_its_caption_changed(desk):
    def found(text):
        items = desk.browser("Ana").get("/api/v1/search", text=text, project=desk.id)["items"]
        return [each["item"]["text"] for each in items]

    _, session = begin(desk)
    outbox = sends(desk, session, b"data", name="Übersicht_2026-Q1.xlsx", caption="Old")
    wait_delivery(desk, session, outbox, "sent")
    wait_until("it is found", lambda: found("ubersicht q1") == ["Old"])
    desk.browser("Ana").put(path(session, item(desk, session, outbox)["ordinal"]), {"text": "New"})
    hurry_until(desk, "the edit is found", lambda: found("Übersicht_2026-Q1.xlsx") == ["New"])


def test_a_file_at_a_follower_without_telegram_waits_until_it_is_deleted(new_cluster, standin):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    broken = cluster[3]
    broken.configuration["telegram"] = {"apiURL": f"http://127.0.0.1:{free_ports(1)[0]}"}
    broken.path.write_text(json.dumps(broken.configuration))
    cluster.start()
    lead(cluster, cluster[1])
    desk = Desk(cluster, standin, ["Ana"], permissions=ALL)
    user, session = begin(desk)
    cluster.wait_level()
    stuck = sends(desk, session, PNG, kind="photo", node=3, caption="stuck")
    again = sends(desk, session, PNG, kind="photo", caption="again")
    broken.wait_logged("message delivery will be retried")
    place = path(session, wait_delivery(desk, session, stuck, "queued")["ordinal"])
    assert from_bot(desk, user) == [] and broken.is_ready()

    # A deletion is refused during an attempt.
    wait_until("the deletion", lambda: desk.browser("Ana").attempt("DELETE", place).status < 300)
    place = path(session, wait_delivery(desk, session, again, "sent", node=3)["ordinal"])
    assert from_bot(desk, user) == [("photo", "again")]
    assert desk.browser("Ana", 3).attempt("GET", f"{place}/file").status == 502


# Nodes that hold files and die.

@pytest.fixture
def own(desk):
    """The desk, the leader's number and a follower's."""
    return desk, desk.cluster.wait_leader().number, follower(desk.cluster).number


def held_back(desk, leader, holder):
    """Three messages of which the first has to wait, the second a file at the holder."""
    user, session = begin(desk)
    hold_back(desk, 10)
    answer(desk, session, "before", node=leader)
    outbox = sends(desk, session, PNG, kind="photo", node=holder, caption="file")
    answer(desk, session, "after", node=leader)
    assert item(desk, session, outbox, leader)["delivery"] == "queued"
    return user, session, outbox


def being_sent(desk, holder):
    """A session, and a file of it whose call Telegram holds for 20 seconds."""
    user, session = begin(desk)
    fault(desk, "sendPhoto", "delay", milliseconds=20_000)
    outbox = sends(desk, session, PNG, kind="photo", node=holder)
    hurry_until(desk, "the call", lambda: call_times(desk, "sendPhoto", user), within=5)
    assert item(desk, session, outbox, holder)["delivery"] == "sending"
    return session, outbox


def test_a_holder_that_starts_anew_before_a_files_turn_fails_it(own):
    desk, leader, holder = own
    user, session, outbox = held_back(desk, leader, holder)
    desk.cluster[holder].kill()
    desk.cluster[holder].start()
    desk.cluster[holder].wait_ready()
    failed = wait_delivery(desk, session, outbox, "failed", 20, leader)
    assert "upload the file again" in failed["failure"]
    hurry_until(desk, "the texts", lambda: len(from_bot(desk, user)) == 2)
    assert from_bot(desk, user) == [("text", "before"), ("text", "after")]
    again = sends(desk, session, PNG, kind="photo", node=holder, caption="again")
    wait_delivery(desk, session, again, "sent", node=leader)


@pytest.mark.long
def test_a_holder_that_stays_away_has_its_files_given_up(own):
    desk, leader, holder = own
    user, session, outbox = held_back(desk, leader, holder)
    desk.cluster[holder].kill()
    # A minute, also where another node leads in the middle of it.
    desk.cluster.advance(30)
    subprocess.run(
        [binary("roundhouse"), "transfer", "--config", desk.cluster[leader].path], check=True)
    failed = wait_delivery(desk, session, outbox, "failed", 35, leader)
    assert "upload the file again" in failed["failure"]
    hurry_until(desk, "the texts", lambda: len(from_bot(desk, user)) == 2)
    assert from_bot(desk, user) == [("text", "before"), ("text", "after")]


def test_a_holder_that_dies_during_the_call_leaves_the_file_uncertain(own):
    desk, leader, holder = own
    session, outbox = being_sent(desk, holder)
    desk.cluster[holder].kill()
    desk.cluster.start()
    shown = wait_delivery(desk, session, outbox, "uncertain", node=leader)
    assert "while sending it" in shown["failure"]


def test_a_leader_that_dies_during_the_call_leaves_the_file_uncertain_until_it_ends(own):
    desk, _, holder = own
    session, outbox = being_sent(desk, holder)
    lose_leader(desk.cluster)
    wait_delivery(desk, session, outbox, "uncertain", 0, holder)
    # Its node has made the call, and hears of it.
    wait_delivery(desk, session, outbox, "sent", 20, holder)
    following = sends(desk, session, PNG, kind="photo", node=holder)
    wait_delivery(desk, session, following, "sent", node=holder)
