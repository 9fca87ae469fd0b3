"""The largest webhooks and console floods leave a node running and lose nothing."""

import json
import resource

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import ApiError, request
from driver.waiting import wait_until

WATCHING = ("view", "reply", "transfer")


@pytest.fixture
def desk(new_cluster):
    """One node with one agent who sees every session."""
    desk = Desk(new_cluster(nodes=1), None, ["Ana"], permissions=WATCHING)
    yield desk
    desk.close()


def metric(node, name):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return next(int(line.split()[1]) for line in text.splitlines() if line.startswith(name + " "))


def peak_memory(node):
    with open(f"/proc/{node.pid()}/status") as status:
        return next(int(line.split()[1]) << 10 for line in status if line.startswith("VmHWM"))


def processor_seconds(node):
    with open(f"/proc/{node.pid()}/stat") as stat:
        fields = stat.read().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / 100


def write_with_huge_name(desk, user):
    update = json.loads(telegram.message_update(new_update_id(), user, "Hello"))
    update["message"]["from"]["first_name"] = "n" * 1_000_000
    assert desk.post_update(json.dumps(update).encode()).status == 200


def test_a_huge_name_in_409_placeholders_is_truncated(desk):
    node = desk.cluster[1]
    template = "{customer}" * 409 + "Bye."
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {
        "welcome": template, "cannedReplies": [{"name": "long", "text": template}]})
    user = new_user()
    write_with_huge_name(desk, user)
    assert peak_memory(node) < 256 << 20
    assert metric(node, "roundhouse_updates_truncated_total") == 1
    node.wait_logged("update truncated")

    node.kill()
    desk.cluster.start()
    session = desk.session_of(user)
    assert session["customer"]["name"] == "n" * 256
    filled = "n" * (12 << 10) + "Bye."
    ana = desk.browser("Ana")
    texts = [item["text"] for item in ana.history(session["id"]) if item["kind"] == "message"]
    assert texts[0] == "Hello" and "".join(texts[1:]) == filled
    assert ana.get(f"/api/v1/sessions/{session['id']}/canned")["items"][0]["text"] == filled


def test_wildcard_patterns_are_matched_within_a_processor_limit(desk):
    node = desk.cluster[1]
    rules = [
        {"text": "#" * 60 + f"x{number:03}", "match": "pattern", "direction": "both",
         "action": "flag"} for number in range(200)]
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": rules})
    # The kernel ends a node that spends seconds on each message; a busy machine does not count.
    seconds = int(processor_seconds(node)) + 10
    resource.prlimit(node.pid(), resource.RLIMIT_CPU, (seconds, seconds))
    user = new_user()
    for _ in range(20):
        desk.write(user, "7" * 4096)
    desk.write(user, "7" * 4092 + "x199")
    history = desk.browser("Ana").history(desk.session_of(user)["id"])
    flagged = [item["moderation"]["rule"] for item in history if item["kind"] == "moderated"]
    assert flagged == [rules[199]["text"]]


def test_a_console_flood_is_read_slowly(desk):
    cluster = desk.cluster
    socket = desk.open_console("Ana").socket
    before = int(cluster[1].status()["applied"])
    for number in range(3000):
        socket.send_json({"type": "away", "away": number % 2 == 1})
    # Customers are served while most of the flood still waits in the socket.
    desk.write(new_user(), "Hello")
    wait_until("the flood is being read", lambda: int(cluster[1].status()["applied"]) > before + 60)
    assert int(cluster[1].status()["applied"]) < before + 2000


def test_a_burst_of_console_messages_loses_none(desk):
    socket = desk.open_console("Ana").socket
    for _ in range(100):
        socket.send_json({"type": "away", "away": False})
    socket.send_json({"type": "away", "away": True})
    desk.cluster.advance_until(
        "Ana is away", lambda: desk.browser("Ana").get("/api/v1/me")["agent"]["away"], within=10)


def test_links_that_would_be_copied_into_every_part_of_a_reply_are_rejected(new_desk):
    desk = new_desk("Ana", permissions=WATCHING)
    user = new_user()
    desk.write(user, "Hello")
    path = f"/api/v1/sessions/{desk.session_of(user)['id']}/reply"
    link = {"type": "text_link", "offset": 0, "length": 60_000,
            "url": "https://example.org/" + "a" * 2000}
    ana = desk.browser("Ana")
    with pytest.raises(ApiError, match="span several messages"):
        ana.post(path, {"text": "x" * 60_000, "entities": [link] * 90})
    ana.post(path, {"text": "x" * 60_000, "entities": [link]})
