"""A node that was away through a compaction, or whose rows went bad, gets a copy of state.db."""

import itertools
import pathlib
import shutil
import signal
import threading

import pytest
from bulk_writes import SHORT_LOG, TRAIL, compact_logs, unindexed_text, write_many
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.processes import get_status
from driver.waiting import wait_until
from node_control import elect, freeze

ALL = ("view", "reply", "transfer")


@pytest.fixture
def desk(new_cluster):
    """A cluster of its own that keeps a short log."""
    desk = Desk(new_cluster(nodes=3, changes=SHORT_LOG), None, ["Ana"], permissions=ALL)
    yield desk
    desk.close()
    desk.cluster.kill()


class Traffic:
    """Customers who write all the while, like Telegram: again until it is acknowledged."""

    def __init__(self, desk, nodes):
        self.desk, self.nodes = desk, nodes
        self.acknowledged, self.refused = [], 0
        self._ending = threading.Event()
        self._thread = threading.Thread(target=self._run)

    def __enter__(self):
        self._thread.start()
        return self

    def __exit__(self, *_):
        self._ending.set()
        self._thread.join()

    def _run(self):
        while not self._ending.wait(0.005):
            update, user = new_update_id(), new_user()
            body = telegram.message_update(update, user, "Hello")
            node = self.nodes[update % len(self.nodes)]
            if self.desk.post_update(body, node).status == 200:
                self.acknowledged.append(update)
            else:
                self.refused += 1


def expect_level(desk, node):
    """The node has what the others have; its index."""
    node.wait_ready(60)
    levels = desk.cluster.wait_level()
    assert len({status["digest"] for status in levels}) == 1
    return int(levels[0]["applied"])


def threads(node):
    """The names of a node's threads."""
    tasks = pathlib.Path(f"/proc/{node.pid()}/task")
    return [path.read_text().strip() for path in tasks.glob("*/comm")]


@pytest.mark.quick
def test_a_node_that_was_away_through_a_compaction_comes_back_by_a_snapshot(desk):
    leader = desk.cluster.wait_leader()
    away = next(node for node in desk.cluster.nodes if node is not leader)
    others = [node.number for node in desk.cluster.nodes if node is not away]
    desk.admin = desk.admin.at(leader.url)
    desk.write(new_user(), "Before", away.number)
    away.kill()
    compact_logs(desk, leader.number)
    with Traffic(desk, others) as traffic:
        away.start()
        away.wait_ready(60)
        before = len(traffic.acknowledged)
        wait_until("traffic goes on", lambda: len(traffic.acknowledged) > before + 50)
    assert traffic.refused == 0
    expect_level(desk, away)
    away.wait_logged("snapshot installed")
    assert len(list(away.data.glob("state-*.db"))) == 1 and not (away.data / "state.db").exists()
    assert all(path.stat().st_mode & 0o077 == 0 for path in away.data.iterdir())
    updates = {m for s in desk.admin.at(away.url).export_sessions() for m in s["messages"]}
    assert set(traffic.acknowledged) <= updates
    # The threads that look names up are the process's: one that gave way leaves none behind.
    assert threads(away).count("resolver") == threads(leader).count("resolver") > 0

    # What was installed is what the next start finds, and the leader can be this node too.
    away.kill()
    away.start()
    expect_level(desk, away)
    desk.write(new_user(), "Restarted", away.number)
    desk.cluster.settle()
    assert away.log.read_text().count("snapshot installed") == 1
    leader.kill()
    elect(desk.cluster)
    desk.write(new_user(), "After", away.number)


@pytest.mark.long
def test_a_node_that_is_killed_at_any_sync_of_an_installation_comes_level(new_cluster, tmp_path):
    # Every round begins with an election.
    cluster = new_cluster(nodes=3, quick_elections=True, changes=SHORT_LOG)
    desk = Desk(cluster, None, ["Ana"], permissions=ALL)
    leader = cluster.wait_leader()
    away = next(node for node in cluster.nodes if node is not leader)
    away.kill()
    compact_logs(desk, leader.number)
    cluster.kill()
    for node in cluster.nodes:
        shutil.copytree(node.data, tmp_path / str(node.number))
    files_at_deaths = set()

    def is_installed():
        return "snapshot installed" in away.log.read_text()

    for sync in itertools.count(1):
        cluster.kill()
        away.log.unlink()
        away.shim.kill_at_sync(sync)
        for node in cluster.nodes:
            shutil.rmtree(node.data)
            shutil.copytree(tmp_path / str(node.number), node.data)
            node.start()
        wait_until("it is killed, or has the rows", lambda: not away.pid() or is_installed(), 60)
        if is_installed():
            break
        assert away.child.wait() == -signal.SIGKILL, away.log_tail()
        files_at_deaths |= {path.name.split("-")[0] for path in away.data.iterdir()}
        away.start()
        expect_level(desk, away)
        assert len(list(away.data.glob("sta*.db"))) == 1, "an old or a staged file is left"
    assert {"incoming.db", "staged"} <= files_at_deaths


def test_a_transfer_that_breaks_goes_on_where_it_was(new_cluster):
    limits = {**SHORT_LOG["limits"], "snapshotMiBPerSecond": 1}
    desk = Desk(new_cluster(nodes=3, changes={"limits": limits}), None, ["Ana"], permissions=ALL)
    leader = desk.cluster.wait_leader()
    away, other = (node for node in desk.cluster.nodes if node is not leader)
    away.kill()
    # More than the leader sends before it notices the break.
    write_many(desk, 450, unindexed_text(16_000), leader.number, new_user())
    compact_logs(desk, leader.number)
    away.start()
    incoming = away.data / "incoming.db"
    wait_until("some of it has come", lambda: incoming.stat().st_size > 1 << 19)

    # It stands still: its machine takes bytes all the same, but nothing comes from it.
    broken = leader.log.read_text().count("failed to send snapshot")
    freeze(away)
    desk.cluster.advance_until("the leader gives it up", lambda: leader.log.read_text().count(
        "failed to send snapshot") > broken, within=5)
    end = int(leader.status()["last"])
    write_many(desk, 3 * TRAIL, node=leader.number, user=new_user())
    desk.cluster.advance_until("a log that nobody needs is cut beyond the copy", lambda: (
        int(other.status()["base"]) > end + TRAIL))
    away.signal(signal.SIGCONT)
    away.wait_logged("resuming snapshot transfer")
    desk.cluster.advance_until(
        "the rest is sent", lambda: "snapshot sent" in leader.log.read_text())
    away.wait_logged("snapshot installed")
    expect_level(desk, away)
    assert leader.log.read_text().count("state.db copied") == 1
    desk.close()


def test_bad_rows_are_replaced_from_a_peer(desk):
    leader = desk.cluster.wait_leader()
    bad = next(node for node in desk.cluster.nodes if node is not leader)
    desk.admin = desk.admin.at(leader.url)
    compact_logs(desk, leader.number)
    bad.kill()
    for path in bad.data.glob("state.db*"):
        path.unlink()
    (bad.data / "state.db").write_bytes(b"these are not the rows that you are looking for" * 200)
    bad.start()
    expect_level(desk, bad)
    bad.wait_logged("snapshot installed")
    assert "state.db is unusable; moving" in bad.log.read_text()
    assert (bad.data / "bad-state.db").exists()
    assert desk.admin.at(bad.url).export_sessions() == desk.admin.export_sessions()


def test_bad_rows_of_a_whole_log_are_made_anew_from_it(new_cluster):
    desk = Desk(new_cluster(nodes=1), None, ["Ana"], permissions=ALL)
    node = desk.cluster[1]
    write_many(desk, 20, "Keep this")
    before = desk.exported()
    node.kill()
    for path in node.data.glob("state.db*"):
        path.unlink()
    (node.data / "state.db").write_bytes(b"not rows" * 600)
    node.start()
    node.wait_ready()
    assert desk.exported() == before
    desk.close()


def test_a_node_alone_says_what_it_has_lost(new_cluster):
    desk = Desk(new_cluster(nodes=1, changes=SHORT_LOG), None, ["Ana"], permissions=ALL)
    node = desk.cluster[1]
    compact_logs(desk, 1)
    node.kill()
    for path in node.data.glob("state.db*"):
        path.unlink()
    node.start()
    assert node.child.wait(20) == 74
    assert "the entries between them are missing" in node.log_tail()
    desk.close()


def test_while_rows_are_asked_for_the_node_says_so(desk):
    node = desk.cluster[3]
    compact_logs(desk, 1)
    desk.cluster.kill()
    shutil.copy(node.data / "log.db", node.data.parent / "log-before.db")
    for path in node.data.glob("state.db*"):
        path.unlink()
    node.start()
    wait_until("it asks", lambda: "state.db is unusable; moving" in node.log_tail(40))
    assert get_status(node.operations, "/healthz") == 200
    assert get_status(node.operations, "/readyz") == 503
    answer = request(node.url, "GET", "/api/v1/me")
    assert answer.status == 503 and answer.json()["code"] == "not_ready"
    assert answer.headers["Content-Type"].startswith("application/problem+json")
    node.stop()
    assert node.child.returncode == 0
