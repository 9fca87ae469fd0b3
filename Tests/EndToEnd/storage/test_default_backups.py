"""A node without backup settings keeps backups and a log archive in a place that lasts."""

import os
import shutil
from collections.abc import Callable

import pytest
from clusters import LocalCluster
from desk import Desk, new_user
from driver.privileges import NeedsRoot
from node_control import start_nodes
from setup_folders import roundhouse

NewCluster = Callable[..., LocalCluster]


@pytest.mark.parametrize(("backup", "folder"), [({}, "node1-backups"), ({"directory": "b"}, "b")])
def test_recent_customers_survive_the_loss_of_the_data_directory(
        new_cluster: NewCluster, backup: dict[str, str], folder: str) -> None:
    cluster = new_cluster(nodes=1, changes={"backup": backup})
    node = cluster[1]
    cluster.advance_until("a backup", lambda: node.status()["backup"]["state"] == "recent")
    desk, users = Desk(cluster, None, ["Ana"]), [new_user() for _ in range(5)]
    for user in users:
        desk.write(user, "Hello")
    cluster.stop()
    shutil.rmtree(node.data)
    roundhouse("restore", cluster.directory / folder, "--until", "latest", "--config", node.path,
               "--force-new-cluster", **node.environment)
    start_nodes(cluster)
    assert all(desk.session_of(user) for user in users)


@pytest.mark.parametrize("others", ["rw", "ro"])
def test_a_data_directory_that_is_a_volume_holds_its_backups(
        new_cluster: NewCluster, others: str) -> None:
    if os.geteuid() != 0:
        raise NeedsRoot("to mount file systems")
    cluster = new_cluster(nodes=1, start=False)
    node, root = cluster[1], cluster.directory / "root"
    root.mkdir()
    # As in a container, whose other files are read-only or end with it.
    script = ('mount -t tmpfs none "$0" && mkdir "$0/data" && mount -t tmpfs none "$0/data" && '
              f'mount -o remount,{others} "$0" && exec "$@"')
    node.backs_up_by_default = True
    node.start({"ROUNDHOUSE_DATA_DIRECTORY": f"{root}/data/"},
               prefix=["unshare", "--mount", "sh", "-c", script, str(root)])
    start_nodes(cluster)
    node.wait_logged(f"{root}/data/backups/backup-local-node1-")
    assert os.listdir(f"/proc/{node.pid()}/root{root}") == ["data"]


def test_an_operator_can_turn_backups_off(new_cluster: NewCluster) -> None:
    cluster = new_cluster(nodes=1, changes={"backup": {"enabled": False}})
    node = cluster[1]
    cluster.advance(3)
    assert "remove backup.enabled" in roundhouse("status", "--config", node.path).stderr
    assert not list(cluster.directory.rglob("*backups"))
