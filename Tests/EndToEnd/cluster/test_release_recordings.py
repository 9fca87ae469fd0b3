"""A killed cluster, a backup and an archive of each release open whole with this build."""

import shutil
import time

import pytest
from desk import new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.configuration import write_secret
from driver.seeding import SECRET, administrator
from held_levels import OLDEST_SERVED
from make_fixture import KEY
from release_recordings import (
    FOLDER,
    NAME,
    PASSWORD,
    conversations,
    restart,
    unpack,
    without_new_fields,
)
from setup_folders import roundhouse

RELEASES = sorted(path.name.removesuffix(".tar.xz") for path in FOLDER.glob("*.tar.xz"))
WITH_ARCHIVE = [release for release in RELEASES if release >= "0.5.0"]
# Beyond the update IDs and users of the recordings.
NEW = 10_000


def cluster_for(release, nodes, new_cluster, folder):
    """Unstarted nodes whose clocks are at the end of the recording, and what the release found."""
    expected = unpack(release, folder)
    cluster = new_cluster(nodes=nodes, start=False, name=NAME)
    write_secret(cluster.directory / "cluster.key", KEY)
    for node in cluster.nodes:
        node.shim.set_clock(expected["time"] - int(time.time()))
    return cluster, expected


def assert_serves(cluster, kept):
    """The cluster has these conversations, and takes another one."""
    assert cluster[1].status()["level"] >= OLDEST_SERVED
    admin = administrator(cluster[1].url, PASSWORD)
    found = conversations(admin)
    assert without_new_fields(found, kept) == kept and found.keys() == kept.keys()
    [project] = admin.get("/api/v1/projects")["items"]
    response = request(
        cluster[1].url, "POST", f"/telegram/{project['id']}",
        {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
        telegram.message_update(new_update_id() + NEW, new_user() + NEW, "Hello"))
    assert response.status == 200
    assert len(conversations(admin)) == len(kept) + 1


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.parametrize("rows", ["their rows", "a log alone"])
def test_a_killed_cluster_goes_on(new_cluster, tmp_path, release, rows):
    """The leader continues its release's digest, and the followers compute that of their tails."""
    cluster, expected = cluster_for(release, 3, new_cluster, tmp_path)
    for node in cluster.nodes:
        shutil.copytree(tmp_path / node.data.name, node.data)
    if rows == "a log alone":
        for file in cluster[expected["leader"] % 3 + 1].data.glob("state.db*"):
            file.unlink()
    restart(cluster, expected["leader"])
    statuses = cluster.wait_level()
    assert [status["base"] for status in statuses] == [0] * 3, "no snapshot replaced a log"
    assert len({status["digest"] for status in statuses}) == 1
    assert_serves(cluster, expected["killed"])
    texts = [item["text"] for each in expected["killed"].values() for item in each["history"]]
    assert {texts.count(text) for text in expected["acknowledged"]} == {1}


@pytest.mark.parametrize("release", RELEASES)
def test_a_backup_is_restored(new_cluster, tmp_path, release):
    cluster, expected = cluster_for(release, 1, new_cluster, tmp_path)
    node, backup = cluster[1], tmp_path / "backup.db"
    roundhouse("backup", "verify", backup, "--config", node.path)
    roundhouse("restore", backup, "--config", node.path, "--force-new-cluster", **node.environment)
    cluster.start()
    assert_serves(cluster, expected["backup"])


@pytest.mark.parametrize("release", WITH_ARCHIVE)
def test_an_archive_is_restored_across_a_raise(new_cluster, tmp_path, release):
    cluster, expected = cluster_for(release, 1, new_cluster, tmp_path)
    node = cluster[1]
    roundhouse("restore", tmp_path / "archive", "--until", "latest", "--config", node.path,
               "--force-new-cluster", **node.environment)
    cluster.start()
    assert node.status()["level"] >= expected["level"]
    assert_serves(cluster, expected["archive"])
