"""`roundhouse backup verify`, and the progress of the backup commands."""

import contextlib
import json
import os
import pathlib
import shutil
import sqlite3
import threading

import pytest
from desk import Desk, new_user
from driver.configuration import write_secret
from driver.waiting import wait_until
from held_levels import NEWEST
from make_fixture import KEY
from setup_folders import contents, on_terminal, roundhouse

FIXTURES = pathlib.Path(__file__).resolve().parents[2] / "Fixtures"


@pytest.fixture(scope="module")
def desk(module_cluster):
    cluster = module_cluster(nodes=1)
    desk = Desk(cluster, None, ["Ana"])
    desk.write(new_user(), "a message to find in the file")
    cluster.settle()
    yield desk
    desk.close()


@pytest.fixture
def node(desk):
    return desk.cluster[1]


@pytest.fixture
def backup(node, tmp_path):
    file = tmp_path / "backup.db"
    assert not roundhouse("backup", "--config", node.path, "--to", file).stderr
    return file


def verify(file, *words):
    return json.loads(roundhouse("backup", "verify", file, "--json", *words).stdout)


def changed(node, path, **settings):
    path.write_text(json.dumps({**node.configuration, **settings}))
    return path


def test_a_good_backup_is_valid_and_stays_unchanged(node, backup, tmp_path):
    before = contents(tmp_path)
    result = verify(backup, "--config", node.path)
    assert (result["cluster"], result["checksumFile"], result["clusterKey"]) == (
        "local", "matches", "matches")
    assert contents(tmp_path) == before and set(before) == {"backup.db", "backup.db.sha256"}
    (tmp_path / "backup.db.sha256").unlink()
    result = verify(backup)
    assert (result["checksumFile"], result["clusterKey"]) == ("missing", "not checked")


def test_the_configuration_must_fit(node, backup, tmp_path):
    write_secret(tmp_path / "key", "5a" * 32)
    for settings, code, reason in [
            ({"clusterKeyFile": "key"}, os.EX_CONFIG, "does not contain the cluster key"),
            ({"cluster": "other"}, os.EX_IOERR, "cluster local, not other"),
            ({"newestLevel": NEWEST - 1}, os.EX_PROTOCOL, "feature level")]:
        path = changed(node, tmp_path / "node.json", **settings)
        assert reason in roundhouse("backup", "verify", backup, "--config", path, code=code).stderr


@pytest.mark.parametrize("flags", [[], ["--force-new-cluster"], ["--rehearsal"]])
def test_restore_refuses_a_level_that_the_node_cannot_run(node, backup, tmp_path, flags):
    data = tmp_path / "data"
    path = changed(node, tmp_path / "node.json", newestLevel=NEWEST - 1, dataDirectory=str(data))
    refusal = roundhouse("restore", backup, "--config", path, *flags, code=os.EX_PROTOCOL)
    assert "feature level" in refusal.stderr and not data.exists()


def test_damage_is_found_even_without_the_checksum_file(node, backup, tmp_path):
    def refuse(content, reason):
        backup.write_bytes(content)
        assert reason in roundhouse("backup", "verify", backup, code=os.EX_IOERR).stderr

    good = backup.read_bytes()
    flipped = good.replace(b"message to find", b"massage to find")
    refuse(flipped, "checksum mismatch")
    (tmp_path / "backup.db.sha256").unlink()
    refuse(flipped, "the checksum does not match")
    refuse(good[:len(good) // 2], "backup.db")
    # The header's count of free pages, which no row's checksum covers.
    refuse(good[:36] + (77).to_bytes(4, "big") + good[40:], "integrity check failed")
    refuse(b"", "not a Roundhouse backup")
    refuse(b"not a database" * 100, "not a database")
    refuse((node.data / "spool.db").read_bytes(), "backup.db")
    backup.write_bytes(good)
    with contextlib.closing(sqlite3.connect(backup)) as database, database:
        assert database.execute("DELETE FROM t3").rowcount
    refuse(backup.read_bytes(), "rows are missing")
    roundhouse("backup", "verify", tmp_path / "missing", code=os.EX_NOINPUT)


@pytest.mark.parametrize("level", [1, 2])
def test_a_released_state_file_is_a_valid_backup(node, tmp_path, level):
    # Release 0.1.0 copied state.db and recorded no key fingerprint.
    file = shutil.copy(FIXTURES / f"level-{level}/state.db", tmp_path / "backup.db")
    write_secret(tmp_path / "key", KEY)
    path = changed(node, tmp_path / "node.json", cluster="fixture", clusterKeyFile="key")
    result = verify(file, "--config", path)
    assert (result["level"], result["clusterKey"]) == (level, "matches")


def test_progress_is_shown_on_a_terminal_while_the_node_writes(desk, node, tmp_path):
    for _ in range(60):
        desk.write(new_user(), "界" * 4000)
    file, is_done = tmp_path / "backup.db", threading.Event()

    def write():
        while not is_done.is_set():
            desk.write(new_user(), "界" * 4000)

    writer = threading.Thread(target=write)
    writer.start()
    try:
        wait_until("a state of several steps", lambda: sum(
            path.stat().st_size for path in node.data.glob("state.db*")) > 4 << 20)
        output, shown = on_terminal("backup", "--config", node.path, "--to", file, "--json")
    finally:
        is_done.set()
        writer.join()
    assert json.loads(output)["bytes"] == file.stat().st_size
    assert "Copying" in shown and "Verifying rows: 100%" in shown and shown.endswith(" \r")
    assert "Loading the state: " in on_terminal("backup", "verify", file)[1]
    path = changed(node, tmp_path / "node.json", dataDirectory="restored")
    output, shown = on_terminal("restore", file, "--config", path, "--force-new-cluster")
    assert "Done" in output and "Computing the checksum" in shown and "Verifying rows" in shown
