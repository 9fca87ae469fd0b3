"""The backups that a node makes by itself. Its wall clock is moved instead of waiting."""

import calendar
import json
import os
import re
import shutil
import time
import urllib.request

import pytest
from bulk_writes import write_many
from desk import Desk
from driver.privileges import NeedsRoot
from driver.waiting import wait_until
from node_control import start_nodes, wait_serving
from setup_folders import contents, roundhouse

HOUR = 3600
SUCCESS = "roundhouse_backup_last_success_timestamp_seconds"
FAILURES = "roundhouse_backup_failures_total"


def metrics(node):
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=5) as response:
        found = re.findall(rf"\n({SUCCESS}|{FAILURES}) (\d+)", response.read().decode())
    return {name: int(value) for name, value in found}


def name_at(seconds, owner="local-node1"):
    return f"backup-{owner}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime(seconds))}.db"


def skip_until(cluster, what, condition):
    """Skips the time of a single node that was just started, or runs, until the condition holds."""
    wait_serving(cluster[1])
    return cluster.advance_until(what, condition)


def next_backup(cluster, after=0):
    """Waits for a newer backup, and returns its time."""
    skip_until(cluster, "a backup", lambda: metrics(cluster[1])[SUCCESS] > after)
    return metrics(cluster[1])[SUCCESS]


@pytest.fixture
def folder(tmp_path):
    return tmp_path / "backups"


@pytest.fixture
def cluster(new_cluster, folder):
    backup = {"directory": str(folder), "intervalMinutes": 60, "keep": 2, "archive": False}
    return new_cluster(nodes=1, start=False, changes={"backup": backup})


@pytest.fixture
def node(cluster):
    return cluster[1]


def test_the_schedule_and_the_rotation(cluster, node, folder):
    noon = calendar.timegm((2030, 1, 1, 12, 0, 0))

    def set_clock(minutes):
        node.shim.set_clock(noon + minutes * 60 - time.time() - cluster.skipped)

    def assert_no_backup_follows(last):
        node.wait_ready()
        # The node looks at the clock once a second.
        for _ in range(3):
            cluster.settle()
            cluster.advance(1)
        cluster.settle()
        begun = max(path.name for path in folder.glob("backup-local-node1-20300101T*"))
        assert begun.startswith(name_at(last))
        assert metrics(node) == {SUCCESS: last, FAILURES: 0}

    folder.mkdir()
    old = noon - 100 * HOUR
    foreign = {name: b"foreign" for name in [
        "notes.txt", name_at(old, "local-node11"), name_at(old, "other-node1"),
        name_at(old, "local-node2") + ".partial", name_at(old) + ".gz",
        "backup-local-node1-before-upgrade.db", name_at(noon + 1000 * HOUR)]}
    for name in [*foreign, name_at(old) + ".partial", name_at(old) + ".sha256"]:
        (folder / name).write_bytes(b"foreign")

    set_clock(20)
    node.start()
    first = next_backup(cluster)
    node.stop()
    node.start()
    assert_no_backup_follows(first)
    # The next one is due on the hour, not an hour after the first or after the restart.
    set_clock(60)
    second = next_backup(cluster, first)
    assert second < first + HOUR
    # Missed backups are not made up for, and a late one is not followed by another at once.
    set_clock(355)
    third = next_backup(cluster, second)
    set_clock(361)
    assert_no_backup_follows(third)

    files = contents(folder)
    assert {name: files.pop(name) for name in foreign} == foreign
    assert set(files) == {name_at(at) + end for at in (second, third) for end in ("", ".sha256")}
    result = roundhouse("backup", "verify", folder / name_at(third), "--config", node.path,
                        "--json")
    assert json.loads(result.stdout)["checksumFile"] == "matches"


def test_a_failure_keeps_the_old_backups_and_the_node(cluster, node, folder):
    if os.geteuid() != 0:
        raise NeedsRoot("to mount a small file system")
    folder.mkdir()
    old = [int(time.time()) - hours * HOUR for hours in (3, 4, 5)]
    names = " ".join(name_at(at) for at in old)
    script = f'mount -t tmpfs -o size=8m none "$0" && (cd "$0" && touch {names}) && exec "$@"'
    node.start(prefix=["unshare", "--mount", "sh", "-c", script, str(folder)])
    skip_until(cluster, "a failure", lambda: metrics(node) == {SUCCESS: old[0], FAILURES: 1})
    wait_until("the reason", lambda: "must leave 16 MiB" in node.log.read_text())
    assert sorted(os.listdir(f"/proc/{node.pid()}/root{folder}")) == sorted(names.split())
    assert node.is_ready()


def test_a_shutdown_abandons_the_backup(cluster, node, folder):
    node.start()
    first = next_backup(cluster)
    before = contents(folder)
    cluster.settle()
    node.shim.slow_syncs(0.3)
    node.shim.set_clock(2 * HOUR)
    wait_until("a backup has begun", lambda: list(folder.glob("*.partial")))
    node.stop()
    assert node.child.returncode == 0 and "backup failed" not in node.log.read_text()
    after = contents(folder)
    assert after.items() >= before.items() and name_at(first) in after
    # The backup may also have finished first.
    for name in after:
        roundhouse("backup", "verify", folder / name.removesuffix(".sha256"))


def test_the_settings(new_cluster, node, folder):
    folder.write_text("")
    assert "scheduled backups will fail" in roundhouse("config", "check", node.path).stderr
    for backup, reason in [({"enabled": "no"}, "backup.enabled: must be true or false"),
                           ({"directory": "b", "keep": 0}, "from 1 to 10000")]:
        node.path.write_text(json.dumps({**node.configuration, "backup": backup}))
        assert reason in roundhouse("config", "check", node.path, code=os.EX_CONFIG).stderr
    assert metrics(new_cluster(nodes=1, changes={"backup": {"enabled": False, "keep": 3}})[1]) == {}


def test_a_single_node_that_lost_its_data_refuses_to_displace_its_backups(cluster, node, folder):
    start_nodes(cluster)
    write_many(Desk(cluster, None, ["Ana"]), 100)
    first = next_backup(cluster)
    node.shim.set_clock(2 * HOUR)
    next_backup(cluster, first + HOUR)
    node.stop()
    before = contents(folder)
    shutil.rmtree(node.data)
    said = roundhouse("serve", "--config", node.path, code=os.EX_IOERR, **node.environment).stderr
    assert "is empty" in said and f"restore {folder} --until latest" in said
    assert contents(folder) == before and not node.data.exists()
    shutil.rmtree(folder)
    start_nodes(cluster)
