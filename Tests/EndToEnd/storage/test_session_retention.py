"""Completed sessions are deleted after the project's retention period, on every node."""

import concurrent.futures
import contextlib
import json
import sqlite3

import pytest
from bulk_writes import SHORT_LOG, compact_logs, write_many
from clicks import clicks_on_disk
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from hurrying import journal_start

ALL = ("view", "reply", "transfer")
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
TABLES = {"session": 5, "history": 6, "note": 50, "tags": 52, "revision": 107, "tombstone": 121}
WORDS = ("zanzibar", "quokka", "xylophone", "vuvuzela")


def count(node, file, table):
    """The number of rows in a table of a running node."""
    [path] = node.data.glob(f"{file}*.db")
    with contextlib.closing(sqlite3.connect(f"file:{path}?mode=ro", uri=True)) as database:
        return database.execute(f"SELECT count(*) FROM {table}").fetchone()[0]


def rows(node):
    """The tables of session data that are not empty, with their sizes."""
    counts = {name: count(node, "state", f"t{number}") for name, number in TABLES.items()}
    return {name: size for name, size in counts.items() if size}


def retain(desk, seconds):
    return desk.admin.put(
        f"/api/v1/projects/{desk.id}", {"sessionRetentionSeconds": seconds, "confirm": True})


def latest(desk, user):
    return desk.admin.get(f"/api/v1/projects/{desk.id}/customers/{user}/summary")["session"]


def begin(desk, user, text="Hello"):
    desk.write(user, text)
    return latest(desk, user)


def complete(desk, session):
    desk.admin.act(session, "complete")


def is_gone(desk, session):
    return desk.admin.attempt("GET", f"/api/v1/sessions/{session['id']}").status == 404


def found(desk, text, node=1):
    return desk.browser("Ana", node).get("/api/v1/search", text=text)["items"]


def words_in_search(node):
    content = b""
    for path in node.data.glob("search.db*"):
        with contextlib.suppress(FileNotFoundError):
            content += path.read_bytes()
    # FTS5 omits the prefix that a word shares with the one before it.
    return [word for word in WORDS if word[2:].encode() in content]


def full_conversation(desk, user):
    """A session with a link, a reply that was edited, a note, a remark and a tag."""
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"tags": ["vip"]})
    desk.standin.customer_opens(desk.bot, user)
    click = request(desk.cluster[1].url, "GET", f"/{desk.links['ad']}", {"User-Agent": "Firefox"})
    desk.write(user, "/start " + click.headers["Location"].partition("start=")[2])
    session = begin(desk, user, "zanzibar")
    ana, path = desk.browser("Ana"), f"/api/v1/sessions/{session['id']}"
    ana.post(f"{path}/reply", {"text": "quokka"})
    [reply] = wait_until("the reply is sent", lambda: [
        item for item in ana.history(session["id"]) if item.get("delivery") == "sent"])
    ana.put(f"{path}/messages/{reply['ordinal']}", {"text": "xylophone"})
    ana.post(f"{path}/notes", {"text": "a note"})
    ana.post(f"{path}/remarks", {"text": "vuvuzela"})
    ana.post(f"{path}/tags", {"add": ["vip"]})
    wait_until("the edit is made", lambda: "revision" in rows(desk.cluster[1]))
    return session


@pytest.mark.quick
def test_a_session_is_deleted_everywhere_and_its_customer_starts_again(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=SHORT_LOG)
    desk = Desk(cluster, standin, ["Ana"], permissions=ALL, links=["ad"], limits=NO_LIMITS)
    feed = desk.open_console("Ana")
    project, user = f"/api/v1/projects/{desk.id}", new_user()
    start = journal_start(desk.admin, desk.id)
    session = full_conversation(desk, user)
    complete(desk, session)
    cluster.settle()
    for node in cluster.nodes:
        wait_until("the words are indexed", lambda n=node: words_in_search(n) == list(WORDS))
    assert set(rows(cluster[1])) == set(TABLES) - {"tombstone"}
    assert desk.admin.get(f"{project}/numbers")["all"]["sessions"] == 1
    cluster[3].stop()
    cluster.wait_leader()

    retain(desk, 1)
    cluster.advance_until("it is deleted", lambda: is_gone(desk, session))
    feed.wait_for("it is gone", lambda e: e["type"] == "gone" and e["session"] == session["id"])
    assert desk.all_sessions() == []
    assert desk.admin.get(f"{project}/numbers")["all"]["sessions"] == 1
    assert [link["starts"] for link in desk.admin.get("/api/v1/links")["items"]] == [1]
    for node in cluster.running():
        cluster.advance_until("no row is left", lambda n=node: rows(n) == {})
        cluster.advance_until("no word is left", lambda n=node: words_in_search(n) == [])
        assert clicks_on_disk(node) == 0, "no erasure could find the customer's click any more"
    assert desk.browser("Ana").get("/api/v1/notes")["items"] == []
    replay = desk.admin.post(f"{project}/what-if", {"from": start, "changes": {}})
    assert replay["asItWas"]["assigned"] == 1 and replay["record"]["different"] == 0

    # The history table was emptied, so SQLite reuses the rowids that the indexer has passed.
    again = begin(desk, user, "zanzibar again")
    assert again["id"] != session["id"] and again["previous"] is None and again["source"] is None
    wait_until("the new message is found", lambda: found(desk, "zanzibar"))
    complete(desk, again)
    for node in cluster.running():
        cluster.advance_until("it is deleted too", lambda n=node: rows(n) == {})
        cluster.advance_until("its words are removed", lambda n=node: words_in_search(n) == [], 120)

    # One node catches up from a snapshot, and another reloads its rows.
    compact_logs(desk)
    cluster[3].start()
    cluster[3].wait_ready(60)
    cluster[2].stop()
    cluster[2].start()
    cluster[2].wait_ready()
    desk.write(user, "Hello once more", node=2)
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    wait_until("the snapshot's receiver forgets the words",
               lambda: found(desk, "once", 3) and words_in_search(cluster[3]) == [])
    assert len(desk.all_sessions(3)) == 2
    for node in cluster.nodes:
        totals = desk.admin.at(node.url).get(f"{project}/numbers")["all"]
        assert (totals["opened"], totals["completed"]) == (4, 2)
    desk.close()


@pytest.fixture(scope="module")
def single(module_cluster):
    """One node whose Bot API is unreachable."""
    return module_cluster(nodes=1)


def test_only_expired_sessions_without_pending_replies_are_deleted(single):
    desk, keeper = (Desk(single, None, ["Ana"], permissions=ALL) for _ in range(2))
    desk.open_console("Ana")
    kept = begin(keeper, new_user())
    complete(keeper, kept)
    blocked = new_user()
    still_open, replied = begin(desk, new_user(), "lighthouse"), begin(desk, new_user())
    plain = begin(desk, blocked)
    ana = desk.browser("Ana")
    ana.post(f"/api/v1/sessions/{replied['id']}/reply", {"text": "Goodbye"})
    complete(desk, replied)
    customer = f"/api/v1/projects/{desk.id}/customers/{blocked}"
    desk.admin.post(f"{customer}/block", {"blocked": True})
    retain(desk, 1)
    single.advance_until("the plain session is deleted", lambda: is_gone(desk, plain))
    assert not any(is_gone(desk, each) for each in (kept, still_open, replied))
    assert desk.admin.get(f"{customer}/summary")["isBarred"]
    wait_until("the open session is still found", lambda: found(desk, "lighthouse"))

    [reply] = [item for item in ana.history(replied["id"]) if item.get("outbox")]
    path = f"/api/v1/sessions/{replied['id']}/messages/{reply['ordinal']}"
    wait_until("the reply is withdrawn", lambda: ana.attempt("DELETE", path).status < 300)
    single.advance_until("its session is deleted", lambda: is_gone(desk, replied))
    desk.close()


def test_a_backlog_of_several_batches_is_deleted(new_cluster):
    # This also limits the search index's rest after a slow sweep.
    cluster = new_cluster(nodes=1, changes={"limits": {"clickSweepSeconds": 5}})
    desk = Desk(cluster, None, ["Ana"], permissions=ALL)
    talkative, node = new_user(), desk.cluster[1]
    write_many(desk, 250, "More", user=talkative)
    write_many(desk, 450, "Hello")
    sessions = desk.browser("Ana").sessions("all", project=desk.id, limit=100)
    assert len(sessions) == 451
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda session: complete(desk, session), sessions))
    retain(desk, 1)
    survivor = begin(desk, new_user(), "lighthouse")
    cluster.advance_until("one session is left", lambda: rows(node) == {"session": 1, "history": 1})
    assert [each["id"] for each in desk.all_sessions()] == [survivor["id"]]
    cluster.advance_until("the index has only its text and customer", lambda: (
        found(desk, "lighthouse") and count(node, "search", "items") == 2))


def test_the_setting_is_audited_exported_and_imported(single, tmp_path):
    desk = Desk(single, None, ["Ana"])
    path, document = f"/api/v1/projects/{desk.id}", tmp_path / "export.json"
    assert desk.admin.get(path)["sessionRetentionSeconds"] is None
    admin_json(single, "project", "set", desk.id, "sessionRetentionSeconds:=7776000")
    assert desk.admin.get(path)["sessionRetentionSeconds"] == 7_776_000
    changes = [change for line in desk.admin.get("/api/v1/audit", project=desk.id)["items"]
               for change in line["changes"] if change["field"] == "sessionRetentionSeconds"]
    assert ("never", "7776000.0") in [(each["before"], each["after"]) for each in changes]
    document.write_text(json.dumps(admin_json(single, "export")))
    assert retain(desk, 0)["sessionRetentionSeconds"] is None
    admin_json(single, "import", document)
    assert desk.admin.get(path)["sessionRetentionSeconds"] == 7_776_000
