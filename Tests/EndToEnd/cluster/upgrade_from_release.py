"""Follows "Upgrade a cluster" in docs/operating/upgrades.md from the previous release.

`make upgrade-test` runs this file, with the old binary's folder in ROUNDHOUSE_PREVIOUS_BIN.
"""

import contextlib
import functools
import os
import shutil
import subprocess

import pytest
from desk import Desk, new_user
from driver.processes import Node, binary
from driver.waiting import free_ports, wait_until
from held_levels import NEWEST, OLDEST_SERVED, hold_back
from load_balancers import KINDS, configure
from mixed_traffic import MixedTraffic

# As packaged.
DRAIN_SECONDS = 10


@pytest.fixture
def new_cluster(new_cluster):
    """With the production election timeout."""
    return functools.partial(new_cluster, quick_elections=True)


def roundhouse(*words: object) -> None:
    done = subprocess.run(
        [binary("roundhouse"), *map(str, words)], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done


@contextlib.contextmanager
def previous_release():
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ROUNDHOUSE_BIN", os.environ["ROUNDHOUSE_PREVIOUS_BIN"])
        yield


def restart(node: Node) -> None:
    node.stop()
    node.start()
    node.wait_ready()


def start_previous(cluster, level):
    """Starts the previous release, in a cluster that has been raised to this level only."""
    for node in cluster.nodes:
        hold_back(node, level if level < OLDEST_SERVED else None)
    with previous_release():
        cluster.start()


def release_hold(cluster):
    with previous_release():
        for node in cluster.nodes:
            hold_back(node, None)
            restart(node)


def levels(cluster):
    return {node.status()["level"] for node in cluster.running()}


@pytest.mark.parametrize(("kind", "level"), [
    ("nginx", OLDEST_SERVED), ("haproxy", OLDEST_SERVED), ("haproxy", 4)])
def test_upgrade_and_rollback_under_traffic(new_cluster, standin, tmp_path, kind, level):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    balancer = KINDS[kind](cluster)
    for node in cluster.nodes:
        configure(node, drainSeconds=DRAIN_SECONDS)
    start_previous(cluster, level)
    with balancer.running():
        desk = Desk(cluster, standin, ["Ana"], links=["ad"], tls=balancer.tls,
                    limits={"newPerMinute": 0})
        if level < OLDEST_SERVED:
            release_hold(cluster)
        assert levels(cluster) == {level}
        traffic = MixedTraffic(desk, keep_alive=False)
        with traffic.running():
            with previous_release():
                roundhouse("backup", "--config", cluster[2].path, "--to", tmp_path / "backup.db")
            for release in (contextlib.nullcontext, previous_release, contextlib.nullcontext):
                for node in cluster.nodes:
                    with release():
                        roundhouse("config", "check", node.path)
                        restart(node)
                assert levels(cluster) == {OLDEST_SERVED}
            roundhouse("level", "raise", "--config", cluster[1].path)
            wait_until("every node is at the new level", lambda: levels(cluster) == {NEWEST})
            before = traffic.requests["upload"]
            wait_until("traffic after the raise", lambda: traffic.requests["upload"] > before + 2)
        traffic.verify()
        desk.close()


def test_a_rollback_restarts_the_time_until_the_raise(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    start_previous(cluster, OLDEST_SERVED)
    Desk(cluster, None, ["Ana"])
    [node], times = cluster.nodes, []
    for is_rolled_back in (False, False, True):
        if is_rolled_back:
            with previous_release():
                restart(node)
        restart(node)
        times.append(wait_until("the raise is planned", lambda: node.status().get("levelRisesAt")))
    assert times[0] == times[1] < times[2]


def test_a_quorum_raises_an_old_level_although_an_old_node_leads(new_cluster):
    cluster = new_cluster(nodes=3, start=False)
    start_previous(cluster, 5)
    desk = Desk(cluster, None, ["Ana"])
    release_hold(cluster)
    one, two, three = cluster.nodes
    roundhouse("transfer", "--config", one.path, "--to", 1)
    three.stop()
    two.stop()
    two.start()
    two.wait_ready()
    desk.write(new_user(), "Hello", 1)
    assert levels(cluster) == {OLDEST_SERVED}


def test_a_node_refuses_peers_that_support_no_served_level(new_cluster):
    cluster = new_cluster(nodes=3, start=False)
    start_previous(cluster, OLDEST_SERVED - 1)
    desk, upgraded = Desk(cluster, None, ["Ana"]), cluster[3]
    upgraded.stop()
    hold_back(upgraded, None)
    upgraded.start()
    wait_until("it says what to do", lambda: "stop all nodes" in upgraded.status()["reason"])
    cluster[1].wait_ready()
    desk.write(new_user(), "Hello", 1)
    cluster.stop()
    for node in cluster.nodes:
        hold_back(node, None)
    cluster.start()
    assert levels(cluster) == {OLDEST_SERVED} and len(desk.exported()) == 1


@pytest.mark.parametrize("upgraded_leads", [False, True], ids=["old leader", "new leader"])
def test_an_upgraded_node_drains_among_old_ones(new_cluster, standin, upgraded_leads):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    upgraded = cluster[1]
    upgraded.start()
    with previous_release():
        cluster.start()
    desk = Desk(cluster, standin, ["Ana"])
    path = f"/api/v1/projects/{desk.id}/webhook"
    wait_until("the URLs are known", lambda: len(desk.admin.get(path)["entrances"]) == 3)
    desk.admin.post(path, {"url": upgraded.url})
    roundhouse("transfer", "--config", upgraded.path, "--to", 1 if upgraded_leads else 2)
    upgraded.stop()
    webhook = standin.get(f"/bot{desk.token}/getWebhookInfo")["result"]["url"]
    assert webhook in [node.url + desk.path for node in cluster.nodes[1:]]
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    assert "timed out" not in upgraded.log.read_text()


def test_a_lost_disk_is_survived_before_the_raise_and_rollback_works(new_cluster):
    cluster = new_cluster(nodes=3, start=False)
    with previous_release():
        cluster.start()
    desk = Desk(cluster, None, ["Ana"])
    one, two, three = cluster.nodes
    for node in cluster.nodes:
        restart(node)
    three.stop()
    one.wait_ready()
    updates = {desk.write(new_user(), "Keep this") for _ in range(30)}
    cluster.kill()
    shutil.rmtree(two.data)
    two.start()
    three.start()
    wait_until("they meet", lambda: "quorum of the other nodes" in two.status()["reason"])
    cluster.start()

    for node in cluster.nodes:
        with previous_release():
            restart(node)
        updates.add(desk.write(new_user(), "Rolled back", node.number))
    for node in cluster.nodes:
        restart(node)
        updates.add(desk.write(new_user(), "Upgraded again", node.number))
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    assert updates == {message for each in desk.exported() for message in each["messages"]}
    assert "older copy" not in "".join(node.log.read_text() for node in cluster.nodes)


def test_an_upgraded_node_joins_an_old_leader_and_votes(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    with previous_release():
        cluster.start()
    desk = Desk(cluster, None, ["Ana"])
    joiner = cluster.join(2, free_ports(3))
    address = joiner.configuration["peer"]["listen"]
    roundhouse("members", "add", 2, address, "--wait", "--config", cluster[1].path)
    joiner.wait_ready()
    restart(cluster[1])
    desk.write(new_user(), "Hello", 2)
