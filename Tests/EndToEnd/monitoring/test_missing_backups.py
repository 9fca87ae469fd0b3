"""Every node says when no node has a recent backup."""

import json

from driver.api import request
from driver.waiting import wait_until
from setup_folders import roundhouse


def warning_when(node, state):
    """The standard error of `status`, which must succeed and keep the warning out of its table."""
    wait_until(f"the backups are {state}", lambda: node.status()["backup"]["state"] == state)
    node.wait_ready()
    done = roundhouse("status", "--config", node.path)
    assert "backup" not in done.stdout
    return done.stderr


def is_recent(node):
    metrics = request(f"http://{node.operations}", "GET", "/metrics").body
    return b"\nroundhouse_backup_recent 1\n" in metrics


def test_one_nodes_backup_counts_for_the_cluster(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3)
    maker = cluster.wait_leader()
    asked = next(node for node in cluster.nodes if node is not maker)
    assert "no node has a recent backup: none is scheduled" in warning_when(asked, "unscheduled")
    maker.kill()
    cluster.wait_leader()
    assert "no node reports a recent backup" in warning_when(asked, "unknown")

    copied = tmp_path / "copied"
    command = ["sh", "-c", 'until [ -e "$0" ]; do sleep 0.1; done', str(copied)]
    backup = {"directory": str(tmp_path / "backups"), "command": command, "archive": False}
    maker.path.write_text(json.dumps({**maker.configuration, "backup": backup}))
    maker.start()
    try:
        assert warning_when(asked, "pending") == ""
    finally:
        copied.touch()
    assert warning_when(asked, "recent") == ""
    assert asked.status()["backup"] == maker.status()["backup"]


def test_a_backup_grows_old_while_later_ones_fail(new_cluster, tmp_path):
    broken = tmp_path / "broken"
    backup = {"directory": str(tmp_path / "backups"), "command": ["test", "!", "-e", str(broken)],
              "archive": False}
    node = new_cluster(nodes=1, changes={"backup": backup})[1]
    assert warning_when(node, "recent") == "" and is_recent(node)
    newest = node.status()["backup"]["newestAt"]
    broken.touch()
    node.shim.set_clock(2 * 86_400)
    assert f"the newest is from {newest}" in warning_when(node, "overdue")
    assert not is_recent(node)
