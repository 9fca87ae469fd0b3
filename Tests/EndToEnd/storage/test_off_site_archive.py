"""The manual's restic recipe survives the loss of every node."""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import time

from archives import Archive, configure, metric
from desk import Desk, new_user
from driver.processes import ROOT
from driver.waiting import pause, wait_until
from node_control import start_nodes
from setup_folders import contents, roundhouse

sys.path.insert(0, str(ROOT / "Tests" / "EndToEnd" / "manual"))
from manual_pages import DOCS, code_blocks


def test_at_most_two_minutes_are_lost_with_all_three_nodes(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3, start=False)
    node = cluster[1]

    def localize(text):
        for shown, local in [
                ("rest:https://USER:PASSWORD@backup.example.com", f"{tmp_path}/remote"),
                ("sudo -u roundhouse ", ""), ("sudo install -g roundhouse", "install"),
                ("/var/lib/roundhouse/node1", str(node.data)),
                ("/etc/roundhouse", str(tmp_path)), ("/var/lib/roundhouse", f"{tmp_path}/disk")]:
            text = text.replace(shown, local)
        return text

    create, settings, fetch = (
        localize(block.text) for block in code_blocks(DOCS / "operating/backup-and-recovery.md")
        if "offsite" in block.text)
    subprocess.run(["bash", "-ec", create], check=True)
    configure(node, **json.loads(settings)["backup"])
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
    subprocess.run(["bash", "-ec", fetch], check=True)

    # Even if that cluster made copies, it would prune none of the real ones.
    script = [tmp_path / "offsite", "base"]
    real = json.loads(subprocess.check_output([*script, "snapshots", "--json"]))[0]["hostname"]
    for hour in (10, 11):
        subprocess.run([*script, "-q", "backup", node.path, "--host", real,
                        "--time", f"2020-01-01 {hour}:00:00"], check=True)
    subprocess.run([*script, "backup", node.path], check=True)
    assert subprocess.check_output([*script, "snapshots"]).count(b"2020-01-01") == 2
    # A series that has lasted for 30 days replaces them.
    os.utime(node.data / "archive-source", (0, time.time() - 30 * 86_400 - 60))
    (tmp_path / "disk/restic/base.pruned").unlink()
    subprocess.run([*script, "backup", node.path], check=True)
    assert b"2020-01-01" not in subprocess.check_output([*script, "snapshots"])
    shutil.rmtree(node.data)

    configure(node, command=None, archiveCommand=None)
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
