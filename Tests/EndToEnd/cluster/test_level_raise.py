"""An upgrade finishes by itself, and no node serves at a level that is too old."""

import os
import re
import shutil
import time
from datetime import datetime

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from held_levels import NEWEST, OLDEST_SERVED, hold_back, signed_in
from node_control import new_joiner, start_nodes
from setup_folders import roundhouse
from test_release_recordings import cluster_for

HOUR = 3600
OUTDATED = 76


def restart(cluster, node, newest=None):
    node.stop()
    hold_back(node, newest)
    start_nodes(cluster, node)


def held_cluster(new_cluster, nodes):
    """A cluster in use whose nodes behave like those of the previous release."""
    cluster = new_cluster(nodes=nodes, changes={"newestLevel": OLDEST_SERVED})
    return cluster, Desk(cluster, None, ["Ana"])


def hours_left(cluster):
    """The time until the raise, once every running node announces the same one."""
    def announced():
        times = {node.status().get("levelRisesAt") for node in cluster.running()}
        return len(times) == 1 and times.pop()

    moment = datetime.fromisoformat(cluster.advance_until("the raise is planned", announced))
    return round((moment.timestamp() - time.time() - cluster.skipped) / HOUR)


def skip(cluster, hours):
    """Skips the hours, and then long enough for a leader to have raised a level that is due."""
    cluster.advance(hours * HOUR, step=hours * HOUR)
    cluster.advance_until("a leader", lambda: all(node.is_ready() for node in cluster.running()))
    cluster.advance(5)


def levels(cluster):
    return {node.status()["level"] for node in cluster.running()}


def wait_raised(cluster):
    cluster.advance_until("the level has risen", lambda: levels(cluster) == {NEWEST})
    assert not any("levelRisesAt" in node.status() for node in cluster.running())


@pytest.mark.quick
def test_the_level_rises_72_hours_after_the_last_member_was_upgraded(new_cluster):
    cluster, desk = held_cluster(new_cluster, 3)
    one, two, three = cluster.nodes
    for node in (one, two):
        restart(cluster, node)
    skip(cluster, 100)
    assert levels(cluster) == {OLDEST_SERVED}
    said = roundhouse("status", "--config", one.path).stderr
    assert "waits for node 3: not upgraded, or held back by `newestLevel`" in said
    roundhouse("level", "raise", "--config", one.path, code=os.EX_TEMPFAIL)

    restart(cluster, three)
    assert hours_left(cluster) == 72
    rises_at = one.status()["levelRisesAt"]
    for command in ("status", "level"):
        said = roundhouse(command, "--config", one.path).stderr
        assert f"rises by itself at {rises_at}; a rollback works until then" in said
    assert signed_in(cluster).get("/api/v1/cluster/overview")["levelRisesAt"] == rises_at
    skip(cluster, 71)
    assert (levels(cluster), hours_left(cluster)) == ({OLDEST_SERVED}, 1)

    three.kill()
    skip(cluster, 2)
    assert levels(cluster) == {OLDEST_SERVED}
    start_nodes(cluster, three)
    wait_raised(cluster)
    desk.write(new_user(), "Hello", 3)
    assert len({status["digest"] for status in cluster.wait_level()}) == 1


@pytest.mark.parametrize(("event", "hours"), [
    ("crash", 2), ("rollback", 72), ("newestLevel", 72), ("recovery", 72), ("restore", 72)])
def test_going_back_restarts_the_time(new_cluster, tmp_path, event, hours):
    cluster, _ = held_cluster(new_cluster, 1)
    [node] = cluster.nodes
    restart(cluster, node)
    assert hours_left(cluster) == 72
    skip(cluster, 70)
    cluster.settle()
    node.kill()
    if event == "rollback":
        # All that an earlier release does to this file at its start.
        (node.data / "lock").write_text("4711\n")
    elif event == "newestLevel":
        hold_back(node, OLDEST_SERVED)
        start_nodes(cluster)
        node.stop()
        hold_back(node, None)
    elif event == "recovery":
        roundhouse("recover", "--config", node.path, "--force-new-cluster", **node.environment)
    elif event == "restore":
        roundhouse("backup", "--config", node.path, "--to", tmp_path / "backup")
        shutil.rmtree(node.data)
        roundhouse("restore", tmp_path / "backup", "--config", node.path, "--force-new-cluster",
                   **node.environment)
    start_nodes(cluster)
    assert hours_left(cluster) == hours
    skip(cluster, hours)
    wait_raised(cluster)


def test_an_upgrade_that_a_wrong_clock_dated_does_not_wait_for_that_date(new_cluster):
    cluster, _ = held_cluster(new_cluster, 1)
    [node] = cluster.nodes
    node.shim.set_clock(1000 * HOUR)
    restart(cluster, node)
    assert hours_left(cluster) == 1072
    node.shim.set_clock(0)
    cluster.advance(2)
    assert hours_left(cluster) == 72


def test_removing_the_member_that_held_the_level_back_starts_the_time(new_cluster):
    cluster, _ = held_cluster(new_cluster, 3)
    one, two, three = cluster.nodes
    for node in (one, two):
        restart(cluster, node)
    cluster.advance(3)
    skip(cluster, 80)
    roundhouse("members", "remove", 3, "--config", one.path)
    three.child.wait(20)
    cluster.nodes.remove(three)
    skip(cluster, 1 / 60)
    assert (levels(cluster), hours_left(cluster)) == ({OLDEST_SERVED}, 72)


def test_a_single_nodes_clock_that_jumps_ahead_raises_no_level(new_cluster):
    cluster, _ = held_cluster(new_cluster, 1)
    [node] = cluster.nodes
    restart(cluster, node)
    assert hours_left(cluster) == 72
    node.shim.set_clock(100 * HOUR)
    cluster.advance(5)
    assert levels(cluster) == {OLDEST_SERVED}
    node.shim.set_clock(0)
    skip(cluster, 72)
    wait_raised(cluster)


def test_the_command_raises_the_level_at_once(new_cluster):
    cluster, _ = held_cluster(new_cluster, 3)
    for node in cluster.nodes:
        restart(cluster, node)
    hours_left(cluster)
    assert roundhouse("level", "--config", cluster[1].path).stdout.splitlines() == [
        f"the cluster is at feature level {OLDEST_SERVED}",
        *(f"node {n}: supports levels up to {NEWEST}" for n in (1, 2, 3))]
    roundhouse("level", "raise", "--config", cluster[2].path)
    wait_raised(cluster)
    assert "rollback" not in roundhouse("status", "--config", cluster[1].path).stderr


def test_a_level_that_is_not_served_is_refused_before_any_file_changes(new_cluster):
    [node] = new_cluster(nodes=1, start=False).nodes
    hold_back(node, OLDEST_SERVED - 1)
    refusal = roundhouse("serve", "--config", node.path, code=os.EX_CONFIG).stderr
    assert re.search(f"newestLevel.* from {OLDEST_SERVED} to {NEWEST}", refusal)
    assert not node.data.exists()


def test_an_old_cluster_serves_only_once_a_quorum_has_raised_its_level(new_cluster, tmp_path):
    cluster, expected = cluster_for("0.3.0", 3, new_cluster, tmp_path)
    first, second = cluster[expected["leader"]], cluster[expected["leader"] % 3 + 1]
    for node in (first, second):
        shutil.copytree(tmp_path / node.data.name, node.data)

    def statuses():
        """Of an API request, a click and a webhook."""
        return [request(first.url, method, path).status for method, path in [
            ("GET", "/api/v1/me"), ("GET", "/unknown"), ("POST", "/telegram/1")]]

    first.start()
    wait_until("it has loaded its rows", lambda: first.status()["level"] == expected["level"])
    cluster.advance(6)
    assert statuses() == [503] * 3
    start_nodes(cluster, second)
    first.wait_ready()
    assert levels(cluster) == {OLDEST_SERVED} and 503 not in statuses()


def test_a_new_cluster_is_at_the_newest_level(three_nodes):
    for node in three_nodes.nodes:
        assert node.status()["level"] == node.status()["newestLevel"] == NEWEST
        assert [m["newestLevel"] for m in node.status()["membership"]] == [NEWEST] * 3
    metrics = request(f"http://{three_nodes[1].operations}", "GET", "/metrics").body.decode()
    for name in ("roundhouse_feature_level", "roundhouse_feature_level_newest"):
        assert f"{name} {NEWEST}" in metrics.splitlines()


def test_a_release_that_is_too_old_for_the_cluster_stops_and_says_so(new_cluster):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    cluster.settle()
    # Its own rows tell it.
    node = cluster[3]
    node.stop()
    hold_back(node, OLDEST_SERVED)
    node.start()
    assert node.child.wait(20) == OUTDATED
    node.wait_logged(f"level {NEWEST}, but this node supports levels up to {OLDEST_SERVED}")
    node.wait_logged("remove `newestLevel`")
    hold_back(node, None)
    node.start()
    node.wait_ready()
    # The members tell it to one that joins.
    joiner = new_joiner(
        cluster, 4, *(each.configuration["peer"]["listen"] for each in cluster.nodes))
    roundhouse(
        "members", "add", 4, joiner.configuration["peer"]["listen"], "--config", cluster[1].path)
    hold_back(joiner, OLDEST_SERVED)
    joiner.start()
    assert joiner.child.wait(20) == OUTDATED
    joiner.wait_logged(f"the cluster is at feature level {NEWEST}, but this node supports")
    wait_until("a member logs it", lambda: any(
        f"node 4 supports feature levels up to {OLDEST_SERVED}, but the cluster is at level"
        in each.log.read_text()
        for each in cluster.nodes if each is not joiner))
    desk.write(new_user(), "Hello", 1)
