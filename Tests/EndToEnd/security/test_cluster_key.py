"""A start or a restore with another cluster key is refused; a lost key can be replaced."""

import pathlib
import shutil
import subprocess

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.configuration import write_secret
from driver.processes import binary
from driver.seeding import SECRET
from driver.waiting import wait_until
from make_fixture import KEY

FIXTURES = pathlib.Path(__file__).resolve().parents[2] / "Fixtures"
OTHER_KEY = "5a" * 32
EX_IOERR, EX_TEMPFAIL, EX_CONFIG = 74, 75, 78


def roundhouse(*words):
    """Runs a command that must end by itself."""
    return subprocess.run(
        [binary("roundhouse"), *map(str, words)], capture_output=True, text=True, timeout=20,
        check=False)


def key_file(node):
    return pathlib.Path(node.configuration["clusterKeyFile"])


def contents(directory):
    return {path.name: path.read_bytes() for path in directory.iterdir()}


def assert_refused(node, *words):
    """The command names the key file and changes nothing."""
    before = contents(node.data) if node.data.exists() else None
    done = roundhouse(*words)
    assert done.returncode == EX_CONFIG, done.stdout + done.stderr
    assert str(key_file(node)) in done.stderr and "cluster key" in done.stderr
    assert (contents(node.data) if node.data.exists() else None) == before


def assert_only_its_key_starts(node):
    key = key_file(node).read_text().strip()
    write_secret(key_file(node), OTHER_KEY)
    assert_refused(node, "serve", "--config", node.path)
    assert_refused(node, "config", "check", node.path)
    key_file(node).unlink()
    assert_refused(node, "serve", "--config", node.path)
    assert not key_file(node).exists()
    write_secret(key_file(node), key)
    node.start()
    node.wait_ready()


def assert_only_its_key_restores(node, backup):
    key = key_file(node).read_text().strip()
    shutil.rmtree(node.data)
    restore = ("restore", backup, "--config", node.path)
    write_secret(key_file(node), OTHER_KEY)
    assert_refused(node, *restore)
    assert_refused(node, *restore, "--force-new-cluster")
    key_file(node).unlink()
    assert_refused(node, *restore, "--force-new-cluster")
    write_secret(key_file(node), key)
    assert roundhouse(*restore, "--force-new-cluster").returncode == 0
    assert_only_its_key_starts(node)


def back_up(node, path):
    done = roundhouse("backup", "--config", node.path, "--to", path)
    assert done.returncode == 0, done.stderr
    return path


def released_node(new_cluster, level):
    """A stopped node whose directory was written before fingerprints were recorded."""
    node = new_cluster(nodes=1, start=False, name="fixture")[1]
    write_secret(key_file(node), KEY)
    shutil.copytree(FIXTURES / f"level-{level}", node.data)
    return node


@pytest.mark.parametrize("end", ["stop", "kill"])
def test_a_start_needs_the_key_even_without_stored_secrets(new_cluster, end):
    node = new_cluster(nodes=1)[1]
    getattr(node, end)()
    assert_only_its_key_starts(node)


@pytest.mark.parametrize("level, lost", [(1, None), (2, None), (2, "state.db")])
def test_released_data_needs_its_key(new_cluster, level, lost):
    node = released_node(new_cluster, level)
    if lost:
        (node.data / lost).unlink()
    assert_only_its_key_starts(node)


def test_secrets_that_are_only_in_the_wal_identify_the_key(new_cluster):
    cluster = new_cluster(nodes=1)
    Desk(cluster, None, ["Ana"])
    cluster.kill()
    (cluster[1].data / "key-fingerprint").unlink(missing_ok=True)
    assert_only_its_key_starts(cluster[1])


def test_a_restore_needs_the_key_even_without_stored_secrets(new_cluster, tmp_path):
    node = new_cluster(nodes=1)[1]
    node.stop()
    assert_only_its_key_restores(node, back_up(node, tmp_path / "backup"))


def test_a_backup_without_a_fingerprint_needs_its_key(new_cluster, tmp_path):
    node = released_node(new_cluster, 2)
    assert_only_its_key_restores(node, back_up(node, tmp_path / "backup"))


def test_a_new_node_that_started_with_a_wrong_key_accepts_the_right_one(new_cluster):
    cluster = new_cluster(nodes=2, start=False)
    node = cluster[1]
    key = key_file(node).read_text().strip()
    write_secret(key_file(node), OTHER_KEY)
    node.start()
    wait_until("it runs", lambda: '"serving"' in node.log.read_text())
    node.stop()
    write_secret(key_file(node), key)
    cluster.start()
    assert cluster.leader()


@pytest.mark.parametrize("way", ["key adopt", "restore"])
def test_a_lost_key_is_replaced_on_request(new_cluster, tmp_path, way):
    cluster = new_cluster(nodes=1)
    node = cluster[1]
    desk = Desk(cluster, None, ["Ana"], permissions=("view", "reply"))
    write_secret(key_file(node), OTHER_KEY)
    adopt = ("key", "adopt", "--config", node.path)
    assert roundhouse(*adopt, "--force").returncode == EX_IOERR, "refused while the node runs"
    node.stop()
    if way == "restore":
        backup = back_up(node, tmp_path / "backup")
        shutil.rmtree(node.data)
        words = ("restore", backup, "--config", node.path, "--adopt-key")
        force = "--force-new-cluster"
    else:
        words, force = adopt, "--force"
    told = roundhouse(*words)
    assert told.returncode == EX_TEMPFAIL and f"bot token of project {desk.id}" in told.stdout
    assert roundhouse(*words, force).returncode == 0
    node.start()
    node.wait_ready()
    node.wait_logged(f"webhook secret of project {desk.id}")
    update = telegram.message_update(new_update_id(), new_user(), "Hello")
    assert desk.post_update(update).status == 401
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"token": desk.token, "webhookSecret": SECRET})
    assert desk.post_update(update).status == 200
