"""Follows "Upgrade a cluster" in docs/operating/upgrades.md from an earlier release.

`make upgrade-test` runs this file, with the old binary's folder in ROUNDHOUSE_PREVIOUS_BIN.
"""

import contextlib
import functools
import os
import shutil
import subprocess

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.processes import ROOT, Node, binary
from driver.waiting import free_ports, pause, wait_until
from held_levels import NEWEST
from load_balancers import KINDS, configure
from mixed_traffic import MixedTraffic

# As documented: the time for requests in progress, and the packaged drain time.
SETTLE_SECONDS = 5
DRAIN_SECONDS = 10
RELEASES = (ROOT / "cluster" / "releases.txt").read_text().splitlines()
LEVELS = {line.split()[0]: int(line.split()[2]) for line in RELEASES if not line.startswith("#")}


@pytest.fixture
def new_cluster(new_cluster):
    """With the production election timeout. Release 0.1.0 has no setting for another."""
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


def holds_no_files(node: Node) -> bool:
    metrics = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return "roundhouse_upload_files 0" in metrics.splitlines()


# Earlier releases have no Caddy configuration.
@pytest.mark.parametrize("kind", ["nginx", "haproxy"])
def test_upgrade_from_the_previous_release(new_cluster, standin, tmp_path, kind):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    balancer = KINDS[kind](cluster)
    with previous_release():
        cluster.start()
    with balancer.running():
        desk = Desk(cluster, standin, ["Ana"], links=["ad"], tls=balancer.tls,
                    limits={"newPerMinute": 0})
        level = LEVELS[cluster[1].status()["version"]]
        assert {node.status()["newestLevel"] for node in cluster.nodes} == {level}
        # Reloading nginx closes idle client connections, which Telegram and browsers reopen.
        traffic = MixedTraffic(desk, keep_alive=False)
        with traffic.running():
            with previous_release():
                roundhouse("backup", "--config", cluster[2].path, "--to", tmp_path / "backup.db")
            for node in cluster.nodes:
                balancer.set_in_service(node, False)
                pause(SETTLE_SECONDS)
                wait_until("its files are delivered", lambda node=node: holds_no_files(node))
                configure(node, drainSeconds=DRAIN_SECONDS)
                roundhouse("config", "check", node.path)
                restart(node)
                balancer.set_in_service(node, True)
            assert {(node.status()["level"], node.status()["newestLevel"])
                    for node in cluster.nodes} == {(level, NEWEST)}
            roundhouse("level", "raise", "--config", cluster[1].path)
            wait_until("every node is at the new level", lambda: all(
                node.status()["level"] == NEWEST for node in cluster.nodes))
            before = traffic.requests["upload"]
            wait_until("traffic after the raise", lambda: traffic.requests["upload"] > before + 2)
        traffic.verify()
        desk.close()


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
