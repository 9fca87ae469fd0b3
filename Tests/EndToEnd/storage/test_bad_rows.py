"""Rows that go bad, or vanish, under a node: found by reading or by the scrub, and replaced."""

import os
import sqlite3
import time
import urllib.request

import pytest
from bulk_writes import SHORT_LOG, compact_logs, write_many
from desk import Desk, new_user
from driver.waiting import wait_until
from node_control import heal, lead, wait_serving

ALL = ("view", "reply", "transfer")
HISTORY, SESSIONS = "t6", "t5"
SCRUB_DELAY_SECONDS = 2


@pytest.fixture(scope="module")
def shared(module_cluster):
    """Three nodes with some history. Every test leaves their rows repaired."""
    desk = Desk(module_cluster(nodes=3), None, ["Ana"], permissions=ALL)
    write_many(desk, 12, "Keep this")
    return desk


@pytest.fixture
def desk(shared):
    """The shared desk under the leadership of node 1, with empty logs."""
    cluster = shared.cluster
    heal(cluster)
    lead(cluster, cluster[1])
    shared.write(new_user(), "Keep this too")
    cluster.settle()
    for node in cluster.nodes:
        node.log.write_text("")
    return shared


def metric(node, name):
    """One value of /metrics; None while the node does not answer."""
    try:
        with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=5) as answer:
            for line in answer.read().decode().splitlines():
                if line.startswith(f"roundhouse_{name} "):
                    return int(line.split()[1])
    except OSError:
        return None
    raise KeyError(name)


def tamper(node, sql, *values):
    """Changes a node's rows behind its back."""
    [path] = [*node.data.glob("state.db"), *node.data.glob("state-*.db")]
    with sqlite3.connect(path) as database:
        changed = database.execute(sql, values).rowcount
        database.commit()
    database.close()
    assert changed == 1


def flip_a_byte(node):
    """One bit of the oldest row of history is another one."""
    [path] = [*node.data.glob("state.db"), *node.data.glob("state-*.db")]
    database = sqlite3.connect(path)
    row, value = database.execute(f"SELECT min(rowid), value FROM {HISTORY}").fetchone()
    database.close()
    bad = bytearray(value)
    bad[len(bad) // 2] ^= 1
    tamper(node, f"UPDATE {HISTORY} SET value = ? WHERE rowid = ?", bytes(bad), row)


def remove_a_row(node):
    """The oldest row of history is gone without a trace."""
    tamper(node, f"DELETE FROM {HISTORY} WHERE rowid = (SELECT min(rowid) FROM {HISTORY})")


def is_repaired(desk, node, before):
    """Whether a node shows everything again."""
    answer = desk.admin.at(node.url).attempt("GET", "/api/v1/export/sessions?limit=1000")
    return answer.status == 200 and answer.json()["items"] == before


def scrub(cluster, node, what, condition):
    """Skips the rest that precedes the node's scrub, and waits for its result."""
    wait_serving(node)
    cluster.advance(SCRUB_DELAY_SECONDS)
    wait_until(what, condition)


def has_scrubbed(node):
    """Whether a walk over all rows has come to its end since the node's start."""
    return (metric(node, "scrub_passes") or 0) > 0


@pytest.mark.parametrize("harm, words", [
    (flip_a_byte, "the checksum does not match"), (remove_a_row, "1 rows are missing")])
def test_the_scrub_finds_it_and_a_peer_repairs_it(desk, harm, words):
    node = desk.cluster[2]
    before = desk.admin.export_sessions()
    node.stop()
    harm(node)
    [damaged] = node.data.glob("state*.db")
    node.start()
    node.wait_ready()
    # Nobody asks it for history: the scrub finds it.
    scrub(desk.cluster, node, "it is found", lambda: words in node.log.read_text())
    wait_until("it says so", lambda: "state.db; restoring from a peer" in node.log.read_text())
    wait_until("it is repaired", lambda: metric(node, "state_repairs") == 1, 30)
    node.wait_ready()
    assert desk.admin.at(node.url).export_sessions() == before
    assert list(node.data.glob("state*.db")) != [damaged]
    assert metric(node, "state_bad_rows_total") >= 1
    assert len({status["digest"] for status in desk.cluster.wait_level()}) == 1
    scrub(desk.cluster, node, "a whole walk finds nothing", lambda: has_scrubbed(node))
    assert metric(node, "state_repairing") == 0 and not node.status()["storageNotes"]
    desk.write(new_user(), "After", node.number)


def test_what_is_read_bad_is_said_and_repaired_while_the_node_serves(desk):
    leader = desk.cluster[1]
    before = desk.admin.export_sessions()
    leader.stop()
    flip_a_byte(leader)
    leader.start()
    leader.wait_ready()
    answer = desk.admin.attempt("GET", "/api/v1/export/sessions?limit=1000")
    assert answer.status == 200 or answer.json()["code"] in ("repairing", "storage")
    wait_until("it is repaired", lambda: is_repaired(desk, leader, before), 30)
    leader.wait_ready()
    assert metric(leader, "state_repairs") == 1


def test_the_leader_hands_over_before_its_rows_are_replaced(desk):
    first = desk.cluster[1]
    before = desk.admin.export_sessions()
    flip_a_byte(first)
    wait_until("it is repaired", lambda: is_repaired(desk, first, before), 40)
    first.wait_logged("snapshot installed")
    assert desk.cluster.wait_leader() is not first
    assert len({status["digest"] for status in desk.cluster.wait_level()}) == 1


def test_a_vanished_row_that_decisions_need_is_found_at_the_start(desk):
    # No other test replaces the rows of this node.
    node = desk.cluster[3]
    before = desk.admin.export_sessions()
    node.stop()
    tamper(node, f"DELETE FROM {SESSIONS} WHERE rowid = (SELECT min(rowid) FROM {SESSIONS})")
    node.start()
    node.wait_ready()
    node.wait_logged("moving it to bad-state.db")
    assert "1 rows are missing" in node.log.read_text()
    wait_until("level", lambda: is_repaired(desk, node, before), 20)


def test_rows_of_a_peer_that_go_bad_again_come_from_a_peer_again(desk):
    node = desk.cluster[2]
    before = desk.admin.export_sessions()
    node.stop()
    flip_a_byte(node)
    node.start()
    scrub(desk.cluster, node, "it is repaired", lambda: metric(node, "state_repairs") == 1)
    node.wait_ready()
    assert node.status()["base"] == 0
    node.stop()
    # The log still begins with its first entry, but these rows end where the peer's copy did.
    tamper(node, f"DELETE FROM {SESSIONS} WHERE rowid = (SELECT min(rowid) FROM {SESSIONS})")
    node.start()
    node.wait_ready()
    wait_until("level", lambda: is_repaired(desk, node, before), 20)


def test_a_node_alone_makes_its_rows_anew_from_a_whole_log(new_cluster):
    desk = Desk(new_cluster(nodes=1), None, ["Ana"], permissions=ALL)
    node = desk.cluster[1]
    write_many(desk, 12, "Keep this")
    before = desk.admin.export_sessions()
    node.stop()
    remove_a_row(node)
    node.start()
    node.wait_ready()
    scrub(desk.cluster, node, "it is found", lambda: "1 rows are missing" in node.log.read_text())
    wait_until("it is repaired", lambda: is_repaired(desk, node, before), 30)
    assert (node.data / "bad-state.db").exists()
    desk.close()


def test_a_corrupt_state_file_is_deleted_four_days_after_it_was_put_aside(new_cluster):
    node = new_cluster(nodes=1, changes={"limits": {"erasureMinutes": 0}})[1]
    bad = node.data / "bad-state.db"
    bad.write_text("An erased customer's message")
    then = time.time() - 4 * 86_400 + 5
    os.utime(bad, (then, then))
    wait_until("its deletion", lambda: not bad.exists(), 30)
    assert time.time() - then >= 4 * 86_400 - 1


def test_a_node_alone_with_a_cut_log_serves_on_and_says_what_to_do(new_cluster):
    desk = Desk(new_cluster(nodes=1, changes=SHORT_LOG), None, ["Ana"], permissions=ALL)
    node = desk.cluster[1]
    compact_logs(desk)
    node.stop()
    flip_a_byte(node)
    node.start()
    node.wait_ready()
    scrub(desk.cluster, node, "it says so", lambda: node.status()["storageNotes"])
    [note] = node.status()["storageNotes"]
    assert "cannot be repaired" in note and "restore" in note
    node.wait_logged(note)
    with urllib.request.urlopen(f"http://{node.operations}/readyz", timeout=5) as ready:
        assert ready.status == 200 and "cannot be repaired" in ready.read().decode()
    desk.write(new_user(), "It serves on")
    answer = desk.admin.attempt("GET", "/api/v1/export/sessions?limit=1000")
    assert answer.status == 500 and answer.json()["code"] == "storage"
    desk.close()
