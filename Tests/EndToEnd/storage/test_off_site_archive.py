"""`roundhouse-offsite` survives the loss of every node, and stopped copies are noticed."""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time

import pytest
from archives import Archive, configure, metric
from desk import Desk, new_user
from driver.processes import ROOT
from driver.waiting import pause, wait_until
from node_control import start_nodes
from setup_folders import contents, roundhouse

SCRIPT = ROOT / "cluster/package/roundhouse-offsite"


@pytest.fixture
def offsite(tmp_path, monkeypatch):
    """Creates the repositories, and returns a function that runs the script."""
    monkeypatch.setenv("PATH", f"{SCRIPT.parent}:{os.environ['PATH']}")
    settings = tmp_path / "offsite.env"
    settings.write_text(f"RESTIC_REPOSITORY='{tmp_path}/remote/support'\nRESTIC_PASSWORD=secret\n")

    def run(*words, code=0):
        done = subprocess.run(
            [SCRIPT, "--settings", settings, *words], capture_output=True, text=True, check=False,
            env=os.environ | {"RESTIC_CACHE_DIR": str(tmp_path / "cache")})
        assert done.returncode == code, done
        return done.stdout + done.stderr

    run("init")
    return run


def test_at_most_two_minutes_are_lost_with_all_three_nodes(new_cluster, offsite, tmp_path):
    cluster = new_cluster(nodes=3, start=False)
    node = cluster[1]
    configure(node, directory=str(tmp_path / "disk/backups"), archive=True,
              offSiteFile=str(tmp_path / "offsite.env"))
    cluster.start()
    desk, users, record = Desk(cluster, None, ["Ana"]), [new_user() for _ in range(200)], {}
    wait_until("the backup is copied",
               lambda: metric(node, "backup_last_success_timestamp_seconds"), 120)

    def now():
        return time.monotonic() + cluster.skipped

    def traffic():
        with contextlib.suppress(OSError, AssertionError):
            while True:
                update = desk.write(users[len(record) % 200], "for the vault", len(record) % 3 + 1)
                record[update] = now()
                pause(0.1)

    def is_copying():
        parent = f"\nPPid:\t{node.pid()}\n"
        for file in pathlib.Path("/proc").glob("[0-9]*/status"):
            with contextlib.suppress(OSError):
                if parent in file.read_text():
                    return True
        return False

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        writer, begun = pool.submit(traffic), now()
        try:
            # Only the pauses between restic's runs are skipped.
            while now() < begun + 150:
                wait_until("restic has ended", lambda: not is_copying(), 120)
                cluster.advance(1)
            assert not writer.done() and metric(node, "archive_failures_total") == 0
            wait_until("restic has ended", lambda: not is_copying(), 120)
        finally:
            cluster.kill()
    destroyed = now()
    for folder in (tmp_path / "disk", *(each.data for each in cluster.nodes)):
        shutil.rmtree(folder)
    stored = b"".join(f.read_bytes() for f in (tmp_path / "remote").rglob("*") if f.is_file())
    assert b"for the vault" not in stored and b"SQLite" not in stored

    # A service manager starts the nodes again, with empty disks.
    remote, logged = contents(tmp_path / "remote"), len(node.log.read_text())
    start_nodes(cluster)
    cluster.advance_until("its backup", lambda: "backup complete" in node.log.read_text()[logged:])
    cluster.advance(25)
    assert "until the cluster has a project" in node.log.read_text()[logged:]
    assert node.status()["archive"] == "withheld"
    cluster.stop()
    assert contents(tmp_path / "remote") == remote
    offsite("fetch", tmp_path / "disk/fetched")
    assert "is not empty" in offsite("fetch", tmp_path / "disk/fetched", code=os.EX_CANTCREAT)

    # Even if that cluster made copies, it would prune none of the real ones.
    real = json.loads(offsite("restic", "base", "snapshots", "--json"))[0]["hostname"]
    for hour in (10, 11):
        offsite("restic", "base", "backup", node.path, "--host", real,
                "--time", f"2020-01-01 {hour}:00:00")
    offsite("copy", "base", node.path, node.data)
    assert offsite("restic", "base", "snapshots").count("2020-01-01") == 2
    # A series that has lasted for 30 days replaces them, and keeps other nodes' recent ones.
    os.utime(node.data / "archive-source", (0, time.time() - 30 * 86_400 - 60))
    (node.data / "off-site-base.pruned").unlink()
    offsite("copy", "base", node.path, node.data)
    left = offsite("restic", "base", "snapshots")
    assert "2020-01-01" not in left and real in left
    offsite("forget", real)
    assert real not in offsite("restic", "base", "snapshots") + offsite(
        "restic", "archive", "snapshots")
    shutil.rmtree(node.data)

    configure(node, offSiteFile=None)
    roundhouse("restore", tmp_path / "disk/fetched", "--until", "latest", "--config", node.path,
               "--force-new-cluster")
    start_nodes(cluster, node)
    restored = sorted(each for session in desk.exported() for each in session["messages"])
    assert restored == list(record)[:len(restored)]
    due = {update for update, at in record.items() if at < destroyed - 120}
    assert due and due <= set(restored)


def test_the_first_copy_waits_until_a_new_archive_has_its_series(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "backups", nodes=2, backup={"archive": False})
    cluster, node = archive.cluster, archive.node
    cluster.stop()
    configure(node, archive=True, command=["cat", str(node.data / "archive-source")])

    # The archive cannot start without a quorum.
    node.start()
    wait_until("the node has loaded its data", lambda: (node.status() or {}).get("applied"))
    for _ in range(5):
        cluster.advance(1)
    start_nodes(cluster, cluster[2])
    archive.until("the command has run", lambda: re.search(
        "backup command (complete|failed)", node.log.read_text()))
    assert metric(node, "backup_failures_total") == 0


@pytest.mark.parametrize(("encoding", "end"), [
    ("utf-8", "\r\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n"), ("utf-8", "\r")])
def test_settings_from_another_system_open_the_same_repository(offsite, tmp_path, encoding, end):
    file = tmp_path / "offsite.env"
    file.write_bytes(f"{file.read_text()}\n# The end\n".replace("\n", end).encode(encoding))
    assert offsite("restic", "base", "snapshots", "--json").strip() == "[]"


def test_a_lock_delays_another_nodes_copy_and_never_a_fetch(offsite, tmp_path):
    data = tmp_path / "node"
    data.mkdir()
    (data / "archive-source").write_text("7")
    assert "no such backup" in offsite("fetch", tmp_path / "none", code=os.EX_NOINPUT)
    offsite("copy", "base", data, data)
    locks = tmp_path / "remote/support-base/locks"
    command = [SCRIPT, "--settings", tmp_path / "offsite.env"]
    # `check` takes the same exclusive lock as pruning.
    with subprocess.Popen([*command, "restic", "base", "check", "--no-cache"],
                          start_new_session=True, stdout=subprocess.DEVNULL) as pruning:
        try:
            wait_until("the lock", lambda: list(locks.glob("?" * 64)), every=0.002)
            os.killpg(pruning.pid, signal.SIGSTOP)
            assert "already locked" in offsite("restic", "base", "snapshots", code=1)
            offsite("fetch", tmp_path / "fetched")
            assert list((tmp_path / "fetched/7").rglob("archive-source"))
            with subprocess.Popen([*command, "copy", "base", data, data]) as copy:
                children = pathlib.Path(f"/proc/{copy.pid}/task/{copy.pid}/children")
                wait_until("the copy waits", lambda: "sleep\n" in [
                    pathlib.Path(f"/proc/{pid}/comm").read_text()
                    for pid in children.read_text().split()])
                os.killpg(pruning.pid, signal.SIGCONT)
            assert copy.returncode == 0
        finally:
            os.killpg(pruning.pid, signal.SIGKILL)


def test_every_node_says_when_none_copies_any_more(new_cluster, tmp_path):
    cluster, broken = new_cluster(nodes=3, start=False), tmp_path / "broken"
    command = ["test", "!", "-e", str(broken)]
    for node in cluster.nodes:
        configure(node, directory=str(tmp_path / "backups"), archive=True, archiveIntervalSeconds=1)
    configure(cluster[1], command=command, archiveCommand=command)
    cluster.start()
    asked = cluster[3]

    def wait_stopped(is_stopped):
        cluster.advance_until("the state", lambda: (
            asked.status()["ready"] and metric(asked, "off_site_stopped") == is_stopped))
        said = roundhouse("status", "--config", asked.path).stderr
        assert ("no node has copied backups off-site since" in said) == is_stopped

    wait_stopped(False)
    desk = Desk(cluster, None, ["Ana"])
    cluster.advance_until("the first copy", (asked.data / "off-site").exists)
    broken.touch()
    desk.write(new_user(), "Hello")
    wait_stopped(True)
    broken.unlink()
    wait_stopped(False)
    cluster.kill()
    start_nodes(cluster, cluster[2], asked)
    wait_stopped(True)
    for node in cluster.running():
        node.shim.set_clock(15 * 86_400)
    wait_stopped(False)
