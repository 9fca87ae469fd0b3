"""Follows "Upgrade a cluster" in docs/operating/upgrades.md from release 0.1.0, under traffic.

`make upgrade-test` runs this file, with the old binary's folder in ROUNDHOUSE_PREVIOUS_BIN.
"""

import os
import subprocess

import pytest
from desk import Desk
from driver.api import request
from driver.processes import Node, binary
from driver.waiting import pause, wait_until
from load_balancers import KINDS, configure
from mixed_traffic import MixedTraffic

# As documented: the time for requests in progress, and the packaged drain time.
SETTLE_SECONDS = 5
DRAIN_SECONDS = 10


def roundhouse(*words: object) -> None:
    done = subprocess.run(
        [binary("roundhouse"), *map(str, words)], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done


def holds_no_files(node: Node) -> bool:
    metrics = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return "roundhouse_upload_files 0" in metrics.splitlines()


@pytest.mark.parametrize("kind", KINDS)
def test_upgrade_from_the_previous_release(new_cluster, standin, monkeypatch, tmp_path, kind):
    cluster = new_cluster(start=False, telegram=standin.url)
    balancer = KINDS[kind](cluster)
    with monkeypatch.context() as previous:
        previous.setenv("ROUNDHOUSE_BIN", os.environ["ROUNDHOUSE_PREVIOUS_BIN"])
        cluster.start()
    with balancer.running():
        desk = Desk(cluster, standin, ["Ana"], links=["ad"], tls=balancer.tls,
                    limits={"newPerMinute": 0})
        assert {(node.status()["version"], node.status()["newestLevel"])
                for node in cluster.nodes} == {("0.1.0", 2)}
        # Reloading nginx closes idle client connections, which Telegram and browsers reopen.
        traffic = MixedTraffic(desk, keep_alive=False)
        with traffic.running():
            with monkeypatch.context() as previous:
                previous.setenv("ROUNDHOUSE_BIN", os.environ["ROUNDHOUSE_PREVIOUS_BIN"])
                roundhouse("backup", "--config", cluster[2].path, "--to", tmp_path / "backup.db")
            for node in cluster.nodes:
                balancer.set_in_service(node, False)
                pause(SETTLE_SECONDS)
                wait_until("its files are delivered", lambda node=node: holds_no_files(node))
                configure(node, drainSeconds=DRAIN_SECONDS)
                roundhouse("config", "check", node.path)
                node.stop()
                node.start()
                node.wait_ready()
                balancer.set_in_service(node, True)
            assert {(node.status()["level"], node.status()["newestLevel"])
                    for node in cluster.nodes} == {(2, 3)}
            roundhouse("level", "raise", "--config", cluster[1].path)
            wait_until("every node is at level 3", lambda: all(
                node.status()["level"] == 3 for node in cluster.nodes))
            before = traffic.requests["upload"]
            wait_until("traffic at level 3", lambda: traffic.requests["upload"] > before + 2)
        traffic.verify()
        desk.close()


@pytest.mark.parametrize("upgraded_leads", [False, True], ids=["old leader", "new leader"])
def test_an_upgraded_node_drains_among_old_ones(new_cluster, standin, monkeypatch, upgraded_leads):
    cluster = new_cluster(start=False, telegram=standin.url)
    upgraded = cluster[1]
    upgraded.start()
    with monkeypatch.context() as previous:
        previous.setenv("ROUNDHOUSE_BIN", os.environ["ROUNDHOUSE_PREVIOUS_BIN"])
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
