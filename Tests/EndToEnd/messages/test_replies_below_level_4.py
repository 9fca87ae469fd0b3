"""Every form of a reply works in a cluster that has not been raised to level 4."""

import subprocess

from desk import Desk
from driver.processes import binary
from driver.waiting import wait_until
from held_levels import allow_newest
from hurrying import hurry_until
from test_agent_files import from_bot, sends
from test_edits import begin, history

RULES = [
    {"text": "wallet", "match": "word", "direction": "out", "action": "block"},
    {"text": "price", "match": "word", "direction": "out", "action": "flag"},
]


def test_replies_are_sent_at_level_3_and_retried_after_the_raise(new_cluster):
    cluster = new_cluster(1, own_telegram=True, changes={"newestLevel": 3})
    wait_until("level 3", lambda: int(cluster[1].status()["level"]) == 3)
    desk = Desk(cluster, cluster.standin, ["Ana"])
    desk.browser("Ana")
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": RULES})
    user, session = begin(desk)
    hello = next(i["ordinal"] for i in history(desk, session) if i.get("text") == "Hello")
    bodies = [
        {"text": "plain"},
        {"text": "bold", "entities": [{"type": "bold", "offset": 0, "length": 4}]},
        {"text": "price"},
        {"text": "quoting", "replyTo": hello},
        {"text": "wallet"},
    ]

    def send_all():
        responses = [desk.browser("Ana").attempt(
            "POST", f"/api/v1/sessions/{session['id']}/reply", body,
            {"Idempotency-Key": body["text"]}) for body in bodies]
        return [(each.status, each.json().get("outbox") or each.json()["code"])
                for each in responses]

    first = send_all()
    assert [status for status, _ in first] == [201, 201, 201, 201, 422]
    assert first[-1][1] == "text_blocked"
    sends(desk, session, b"bytes", caption="file")
    hurry_until(desk, "five messages", lambda: len(from_bot(desk, user)) == 5)
    assert [text for _, text in from_bot(desk, user)] == [
        "plain", "bold", "price", "quoting", "file"]

    allow_newest(cluster)
    subprocess.run(
        [binary("roundhouse"), "level", "raise", "--config", cluster[1].path], check=True)
    assert send_all() == first
    items = history(desk, session)
    replies = [i for i in items if i["kind"] == "message" and i["from"] == "agent"]
    assert len(replies) == 5
    assert replies[1]["entities"] == bodies[1]["entities"]
    assert replies[3]["replyTo"] == hello
    assert [i["moderation"]["action"] for i in items if i["kind"] == "moderated"] == [
        "flag", "block"]
