"""Superseded backups give way to customers, and an exceeded quota is a full disk."""

import json
import os
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from archives import metric
from bulk_writes import unindexed_text
from clusters import LocalCluster
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.privileges import NeedsRoot
from driver.waiting import wait_until
from node_control import start_nodes
from setup_folders import roundhouse
from storm import shim

NewCluster = Callable[..., LocalCluster]
MIB = 1 << 20


class Site:
    """A single node whose data and default backups are in `disk`."""

    def __init__(self, new_cluster: NewCluster) -> None:
        self.cluster = new_cluster(nodes=1, start=False, changes={"backup": {"keep": 5}})
        self.node = self.cluster[1]
        self.disk = self.cluster.directory / "node-disk"
        self.disk.mkdir()
        self.node.data = self.disk / "data"
        self.node.configuration["dataDirectory"] = str(self.node.data)
        self.node.path.write_text(json.dumps(self.node.configuration))
        self.days = 0

    def start(self, *prefix: str) -> None:
        self.node.start(prefix=prefix)
        start_nodes(self.cluster)
        self.desk = Desk(self.cluster, None, ["Ana"])
        self.wait_backups(1)

    @property
    def seen(self) -> Path:
        """The disk as the node sees it."""
        return Path(f"/proc/{self.node.pid()}/root{self.disk}")

    def backups(self) -> list[str]:
        return sorted(file.name for file in self.seen.glob("data-backups/*.db"))

    def wait_backups(self, count: int) -> None:
        self.cluster.advance_until(
            "a backup", lambda: self.node.log.read_text().count("backup complete") == count)

    def next_day(self) -> None:
        self.days += 1
        self.node.shim.set_clock(self.days * 86_400)
        self.wait_backups(self.days + 1)

    def make_large_backups(self) -> list[str]:
        """Four backups, of which the older three take 8 MiB each."""
        for _ in range(3):
            with (self.seen / "data-backups" / self.backups()[-1]).open("ab") as file:
                file.write(bytes(8 * MIB))
            self.desk.write(new_user(), "Hello")
            self.next_day()
        return self.backups()

    def attempt(self) -> int:
        body = telegram.message_update(new_update_id(), new_user(), unindexed_text(8000))
        return int(self.desk.post_update(body).status)

    def wait_disk(self, state: str) -> None:
        self.cluster.advance_until(state, lambda: self.node.status()["disk"] == state)


@pytest.fixture
def small_disk(new_cluster: NewCluster) -> Site:
    """Its disk is low below 16 MiB, and full below 8."""
    if os.geteuid() != 0:
        raise NeedsRoot("to mount a small file system")
    site = Site(new_cluster)
    script = 'mount -t tmpfs -o size=96m none "$0" && exec "$@"'
    site.start("unshare", "--mount", "sh", "-c", script, str(site.disk))
    return site


def fill(site: Site, leave: int) -> None:
    with (site.seen / "ballast").open("ab") as file:
        os.posix_fallocate(file.fileno(), file.tell(), shutil.disk_usage(site.seen).free - leave)


def test_the_oldest_backups_go_before_a_customer_is_refused(small_disk: Site) -> None:
    site, node = small_disk, small_disk.node
    backups, reach = site.make_large_backups(), node.status()["restorableSince"]
    fill(site, leave=3 * MIB)
    site.cluster.advance_until("the deletions", lambda: metric(node, "backup_pruned_total") == 2)
    assert site.attempt() == 200 and site.backups() == backups[2:]
    site.cluster.advance_until("a later reach", lambda: node.status()["restorableSince"] > reach)
    said = roundhouse("status", "--config", node.path).stdout
    assert "old backups were deleted to free disk space" in said
    assert "is full" not in node.log.read_text() and metric(node, "archive_gaps_total") == 0

    fill(site, leave=3 * MIB)
    site.cluster.advance_until("the third", lambda: metric(node, "backup_pruned_total") == 3)
    fill(site, leave=MIB)
    site.wait_disk("full")
    assert site.attempt() == 503 and site.backups() == backups[3:]


def test_an_old_backup_makes_room_for_the_next_one(small_disk: Site) -> None:
    site = small_disk
    backups = site.make_large_backups()
    for _ in range(200):
        assert site.attempt() == 200
    site.cluster.advance(25)
    site.cluster.settle()
    fill(site, leave=17 * MIB)
    site.next_day()
    assert site.backups()[:-1] == backups[1:]
    assert metric(site.node, "backup_failures_total") == 0


@pytest.fixture
def quota(new_cluster: NewCluster, tmp_path: Path) -> Site:
    site, library = Site(new_cluster), tmp_path / "quota.so"
    source = Path(__file__).parent.parent / "support/quota.c"
    subprocess.run(
        [shim.compiler(), "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source, "-ldl"],
        check=True)
    site.node.environment["LD_PRELOAD"] += f":{library}"
    site.node.environment.update(
        TEST_QUOTA_DIRECTORY=str(site.disk), TEST_QUOTA_FILE=str(site.cluster.directory / "quota"))
    site.start()
    site.cluster.advance_until("a reserve", (site.node.data / "reserve").exists)
    return site


def set_quota(site: Site, spare: int) -> None:
    used = sum(file.stat().st_blocks * 512 for file in site.disk.rglob("*") if file.is_file())
    draft = site.cluster.directory / "quota.new"
    draft.write_text(str(max(0, used + spare)))
    draft.replace(draft.with_suffix(""))


@pytest.mark.parametrize("spare", [0, -1000 * MIB])
def test_an_exceeded_quota_is_a_full_disk_until_it_is_raised(quota: Site, spare: int) -> None:
    site, node = quota, quota.node
    set_quota(site, spare)
    wait_until("a refusal", lambda: site.attempt() == 503, 60, every=0.001)
    for _ in range(4):
        site.cluster.advance(1)
        assert node.status()["disk"] == "full" and site.attempt() == 503
    assert "raise the quota" in node.status()["reason"]
    set_quota(site, 50 * MIB)
    site.wait_disk("ok")
    assert site.attempt() == 200


def test_superseded_backups_go_when_the_quota_is_used_up(quota: Site) -> None:
    site = quota
    backups = site.make_large_backups()
    set_quota(site, 0)
    wait_until("a deletion", lambda: site.attempt() and metric(site.node, "backup_pruned_total"),
               60, every=0.001)
    site.wait_disk("ok")
    assert site.attempt() == 200 and site.backups() == backups[1:]


def test_a_node_that_starts_over_its_quota_waits_for_space(quota: Site) -> None:
    site, node = quota, quota.node
    node.kill()
    set_quota(site, -1000 * MIB)
    node.start()
    node.wait_logged("waiting for disk space to start")
    assert not node.is_ready()
    set_quota(site, 50 * MIB)
    node.wait_ready()
    assert site.attempt() == 200
