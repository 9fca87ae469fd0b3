"""The edges of the settings of log and snapshots, and a node that lost its whole directory."""

import datetime
import json
import shutil
import subprocess

import pytest
from bulk_writes import compact_logs, unindexed_text, write_many
from desk import Desk, new_user
from driver.processes import binary, get_status
from driver.waiting import wait_until

ALL = ("view", "reply", "transfer")
MEBIBYTE = 1 << 20
WRONG_CONFIGURATION = 78
LONG_BYTES = 4096
LONG = unindexed_text(LONG_BYTES)


def with_limits(**limits):
    """Changes of a configuration."""
    return {"limits": limits}


def new_desk(cluster):
    """A project whose agent sees everything."""
    return Desk(cluster, None, ["Ana"], permissions=ALL)


def status(node, key):
    """A number of a node's status."""
    return int(node.status()[key])


def log_lines(node, message):
    """The lines of a node's log with this message."""
    lines = [json.loads(line) for line in node.log.read_text().splitlines() if line[:1] == "{"]
    return [line for line in lines if line["message"] == message]


EDGES = {
    "trailingEntries": (100, 100_000_000),
    "trailingMiB": (1, 65_536),
    "erasureMinutes": (0, 10_080),
    "clickSweepSeconds": (1, 86_400),
    "snapshotMiBPerSecond": (1, 10_000),
}


@pytest.mark.parametrize("edge", [min, max])
def test_the_settings_take_their_edges(new_cluster, edge):
    limits = {key: edge(values) for key, values in EDGES.items()}
    cluster = new_cluster(nodes=1, changes=with_limits(**limits))
    cluster.stop()
    assert cluster[1].child.returncode == 0


@pytest.mark.parametrize("key", EDGES)
def test_a_setting_takes_nothing_beyond_its_edges(new_cluster, key):
    [node] = new_cluster(nodes=1, start=False).nodes
    lowest, highest = EDGES[key]
    for value in (lowest - 1, highest + 1):
        node.configuration["limits"] = {key: value}
        node.path.write_text(json.dumps(node.configuration))
        refused = subprocess.run(
            [binary("roundhouse"), "serve", "--config", node.path], capture_output=True,
            text=True, timeout=20)
        assert refused.returncode == WRONG_CONFIGURATION
        assert f"$.limits.{key}" in refused.stderr and str(highest) in refused.stderr


def test_who_misses_no_more_than_the_shortest_trail_needs_no_snapshot(new_cluster):
    cluster = new_cluster(nodes=3, changes=with_limits(trailingEntries=100))
    desk = new_desk(cluster)
    leader = cluster.wait_leader()
    away = next(node for node in cluster.nodes if node is not leader)
    compact_logs(desk, leader.number)
    cluster.settle()
    away.kill()
    missed = status(leader, "last")
    # What opening sessions and the passing of time add stays far below the trail.
    write_many(desk, 60, node=leader.number)
    assert status(leader, "last") - missed < 100
    away.start()
    away.wait_ready()
    desk.write(new_user(), "After", away.number)
    cluster.settle()
    assert not log_lines(away, "snapshot installed")
    for node in cluster.nodes:
        assert status(node, "last") - status(node, "base") >= 100
    desk.close()


def test_a_node_that_is_behind_is_not_ready_before_it_has_caught_up(new_cluster):
    cluster = new_cluster(nodes=3, changes=with_limits(trailingEntries=100, snapshotMiBPerSecond=1))
    desk = new_desk(cluster)
    leader = cluster.wait_leader()
    away = next(node for node in cluster.nodes if node is not leader)
    away.kill()
    # A mebibyte and more to be sent, and more entries than a node that is ready may lack.
    write_many(desk, 1300, unindexed_text(1000), leader.number, new_user())
    cluster.advance_until("the log is cut", lambda: status(leader, "base") > 1100)
    last = status(leader, "applied")
    away.start()
    # Whenever it says that it is ready it has all but a little.
    wait_until("it is ready", lambda: get_status(away.operations, "/readyz") == 200, 60)
    assert status(away, "applied") > last - 1000
    cluster.wait_level()
    desk.close()


def test_the_smallest_trail_of_bytes_cuts_before_the_entries_do(new_cluster):
    cluster = new_cluster(nodes=1, changes=with_limits(trailingMiB=1))
    desk = new_desk(cluster)
    node = cluster[1]
    write_many(desk, 2 * MEBIBYTE // LONG_BYTES, LONG, user=new_user())
    cluster.advance_until("the log is cut", lambda: status(node, "base") > 0)
    kept = status(node, "last") - status(node, "base")
    # A mebibyte stays, give or take a row of the log, far less than 200,000 entries.
    assert MEBIBYTE // 2 < kept * LONG_BYTES < 2 * MEBIBYTE
    before = desk.exported()
    node.kill()
    node.start()
    node.wait_ready()
    assert desk.exported() == before
    desk.close()


# Only the high rate has an upper bound on the time, which a busy machine could exceed.
@pytest.mark.parametrize(
    "rate,mebibytes", [(1, 2), pytest.param(10_000, 4, marks=pytest.mark.alone)])
def test_a_snapshot_is_sent_no_faster_than_allowed(new_cluster, rate, mebibytes):
    limits = with_limits(trailingEntries=100, snapshotMiBPerSecond=rate)
    cluster = new_cluster(nodes=3, changes=limits)
    desk = new_desk(cluster)
    leader = cluster.wait_leader()
    desk.admin = desk.admin.at(leader.url)
    away = next(node for node in cluster.nodes if node is not leader)
    away.kill()
    write_many(desk, mebibytes * MEBIBYTE // LONG_BYTES, LONG, leader.number, new_user())
    cluster.advance_until("the log is cut", lambda: status(leader, "base") > 200)
    away.start()
    away.wait_ready(60)
    cluster.wait_level()
    away.wait_logged("snapshot installed")
    [begun], [ended] = (
        log_lines(away, message) for message in ("receiving snapshot", "snapshot installed"))
    took = (moment(ended) - moment(begun)).total_seconds()
    size = int(begun["bytes"])
    assert size > mebibytes * MEBIBYTE
    # In one go: nothing broke off meanwhile.
    assert not log_lines(away, "failed to receive snapshot")
    if rate == 1:
        # The first chunk waits for nothing.
        assert took > (size - MEBIBYTE / 4) / MEBIBYTE * 0.95
    else:
        assert took < size / MEBIBYTE / 2
    desk.close()


def moment(line):
    """When a line was logged."""
    return datetime.datetime.fromisoformat(line["time"].replace("Z", "+00:00"))


@pytest.mark.parametrize("is_cut", [False, True])
def test_a_node_without_its_directory_rejoins_from_the_log_or_a_snapshot(new_cluster, is_cut):
    cluster = new_cluster(nodes=3, changes=with_limits(trailingEntries=100))
    desk = new_desk(cluster)
    leader = cluster.wait_leader()
    update = write_many(desk, 20, "Keep this", leader.number)[-1]
    if is_cut:
        compact_logs(desk, leader.number)
    new = next(node for node in cluster.nodes if node is not leader)
    new.kill()
    shutil.rmtree(new.data)
    new.start()
    new.wait_ready()
    desk.write(new_user(), "After", new.number)
    cluster.settle()
    assert bool(log_lines(new, "snapshot installed")) == is_cut
    assert len({each["digest"] for each in cluster.wait_level()}) == 1
    assert update in {m for s in desk.admin.at(new.url).export_sessions() for m in s["messages"]}
    desk.close()
