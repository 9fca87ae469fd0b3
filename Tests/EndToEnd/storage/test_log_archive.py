"""How a node keeps its log archive through restarts, gaps and failures."""

import os
import shutil

import pytest
from archives import Archive, last_entry, metric
from bulk_writes import SHORT_LOG, compact_logs, write_many
from driver.waiting import wait_until
from node_control import lead, restart, start_nodes
from setup_folders import roundhouse
from test_scheduled_backups import name_at

GAPS, FAILURES = "archive_gaps_total", "archive_failures_total"
SUCCESS = "archive_last_success_timestamp_seconds"


def test_compaction_a_crash_and_a_shutdown_leave_no_gap(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, backup={"archiveIntervalSeconds": 20}, **SHORT_LOG)
    compact_logs(archive.desk)
    archive.customer()
    archive.node.kill()
    start_nodes(archive.cluster)
    archive.flush()
    archive.customer()
    assert metric(archive.node, GAPS) == 0 and len(archive.backups()) == 1
    archive.cluster.settle()
    before = [session["messages"] for session in archive.desk.exported()]
    assert "missing" not in archive.restore("latest")
    assert [session["messages"] for session in archive.desk.exported()] == before


def test_compaction_does_not_wait_for_the_next_interval(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, backup={"archiveIntervalSeconds": 60}, **SHORT_LOG)
    write_many(archive.desk, 200)
    archive.until("a compaction", lambda: int(archive.node.status()["base"]) > 100, within=15)
    assert metric(archive.node, GAPS) == 0


def test_a_snapshot_leaves_a_gap_that_another_node_fills(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "backups", nodes=3, **SHORT_LOG)
    cluster = archive.cluster
    lead(cluster, cluster[1])
    archive.flush()
    cluster[3].kill()
    user = archive.customer()
    target = archive.moment()
    compact_logs(archive.desk)
    restart(cluster, 3)
    archive.until("a new backup", lambda: len(archive.backups(3)) == 2)
    assert metric(cluster[3], GAPS) == 1
    archive.destroy()
    (tmp_path / "others").mkdir()
    for path in list(archive.folder.glob("*-node[12]*")):
        shutil.move(path, tmp_path / "others")
    assert "cannot get further" in archive.run(target)
    for path in (tmp_path / "others").glob("backup-*"):
        path.unlink()
    assert "missing" not in archive.restore(target, tmp_path / "others")
    kept = [each for each in archive.desk.exported() if int(each["id"]) < 1 << 34]
    assert [each["user"] for each in kept] == [str(user)]


def test_a_hung_disk_stops_neither_compaction_nor_a_shutdown(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, **SHORT_LOG)
    archive.flush()
    [newest] = tmp_path.glob("*/.newest")
    # Opening a pipe blocks until somebody reads it.
    wait_until("the pipe is in place", lambda: os.mkfifo(f"{newest}.new") is None)
    archive.customer()
    archive.cluster.advance(3)
    success = metric(archive.node, SUCCESS)
    compact_logs(archive.desk)
    assert metric(archive.node, SUCCESS) == success
    archive.node.stop()
    assert archive.node.child.returncode == 0
    os.unlink(f"{newest}.new")
    start_nodes(archive.cluster)
    archive.until("the archive recovers", lambda: metric(archive.node, SUCCESS) > success)
    assert metric(archive.node, GAPS) == 1 and len(archive.backups()) == 2


def status_warnings(node):
    lines = roundhouse("status", "--config", node.path).stderr.splitlines()
    return "".join(line for line in lines if "can restore any minute" not in line)


def test_an_unwritable_directory_delays_compaction_and_leads_to_a_new_base(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "backups", **SHORT_LOG)
    archive.flush()
    assert status_warnings(archive.node) == ""
    # A file in its place also stops root, whom permissions do not.
    archive.node.stop()
    archive.folder.rename(tmp_path / "away")
    archive.folder.touch()
    start_nodes(archive.cluster)
    user = archive.customer()
    compact_logs(archive.desk)
    assert metric(archive.node, FAILURES) and not metric(archive.node, SUCCESS)
    assert "is behind" in status_warnings(archive.node)
    with_old_files = tmp_path / "link"
    with_old_files.symlink_to(tmp_path / "away")
    with_old_files.replace(archive.folder)
    archive.cluster.advance(300)
    archive.until("the archive recovers", lambda: metric(archive.node, SUCCESS))
    assert metric(archive.node, GAPS) and len(archive.backups()) == 2
    assert "had a gap" in status_warnings(archive.node)
    archive.restore("latest")
    assert archive.desk.session_of(user)


def test_one_outage_counts_as_one_gap(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, **SHORT_LOG)
    archive.flush()
    [folder] = tmp_path.glob("archive-*-node1")
    # No segment can be written while a directory has the name of its draft.
    draft = folder.with_name(f"{folder.name}.partial")
    wait_until("the directory is in place", lambda: draft.mkdir() is None)
    for count in (1, 2):
        compact_logs(archive.desk)
        archive.until("entries are lost", lambda count=count: (
            archive.node.log.read_text().count("no longer in the log") >= count))
    draft.rmdir()
    archive.until("a new backup", lambda: len(archive.backups()) == 2)
    assert metric(archive.node, GAPS) == 1


def test_the_archive_is_behind_until_its_base_is_copied(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path / "backups", backup={
        "intervalMinutes": 1, "command": ["test", "-e", str(tmp_path / "online")]})
    archive.until("the failure", lambda: metric(archive.node, "backup_failures_total"))
    archive.customer()
    archive.flush()
    assert metric(archive.node, SUCCESS) == 0
    (tmp_path / "online").touch()
    archive.until("the copy", lambda: metric(archive.node, SUCCESS))


def test_a_hung_command_delays_no_segment_and_is_repeated(new_cluster, tmp_path):
    command = ["sh", "-c", '[ -e "$1" ] || { touch "$2"; sleep 600; }; cp -r "$0" "$1"',
               "{directory}", str(tmp_path / "copy"), str(tmp_path / "hung")]
    archive = Archive(new_cluster, tmp_path / "backups", backup={
        "archiveCommand": command, "archiveCommandTimeoutSeconds": 30})
    archive.until("the command hangs", (tmp_path / "hung").exists)
    archive.customer()
    index = archive.flush()
    assert metric(archive.node, SUCCESS) == 0
    (tmp_path / "copy").mkdir()
    archive.until("the copy", lambda: metric(archive.node, SUCCESS))
    assert metric(archive.node, FAILURES) >= 1
    assert max(map(last_entry, (tmp_path / "copy").rglob("*.segment"))) >= index
    assert list((tmp_path / "copy").glob("*/.newest"))
    assert "also set backup.command" in archive.node.log.read_text()


def test_segments_expire_with_their_backup_and_by_age(new_cluster, tmp_path):
    def has(text):
        return any(text in file.read_bytes() for file in archive.segments())

    archive = Archive(new_cluster, tmp_path, backup={"keep": 1, "archiveMaxAgeMinutes": 4 * 1440})
    archive.customer("first words")
    archive.flush()
    assert has(b"first words")
    archive.node.shim.set_clock(2 * 86_400)
    archive.until("the segment expires", lambda: not has(b"first words"))
    archive.customer("later words")
    archive.flush()
    assert has(b"later words")
    # Backups fail from now on, because another cluster's, which is ahead, seems to be the newest.
    other = Archive(new_cluster, tmp_path / "other")
    write_many(other.desk, 100)
    [backup] = archive.backups()
    ahead = backup.with_name(name_at(metric(archive.node, SUCCESS) + 60))
    roundhouse("backup", "--config", other.node.path, "--to", ahead)
    [own] = tmp_path.glob("archive-*-node1")
    former = shutil.copytree(own, own.with_name(own.name.replace("node1", "node9")))
    archive.node.shim.set_clock(7 * 86_400)
    archive.until("the segment is too old", lambda: not has(b"later words"))
    assert archive.backups() == [backup, ahead]
    archive.until("a former member's segments expire", lambda: not list(former.iterdir()))


def test_repeated_gaps_do_not_displace_the_oldest_backup(new_cluster, tmp_path):
    archive = Archive(new_cluster, tmp_path, backup={"keep": 2, "intervalMinutes": 525_600})
    [oldest] = archive.backups()
    for count in (2, 3):
        archive.customer()
        archive.flush()
        archive.segments()[-1].unlink()
        archive.until("a new backup", lambda count=count: (
            archive.node.log.read_text().count("backup complete") == count))
    assert len(archive.backups()) == 2 and oldest.exists()


@pytest.mark.parametrize(("backup", "reason"), [
    ({"archive": False, "offSiteFile": "offsite.env"}, "needs archive"),
    ({"directory": "b", "archive": True, "archiveCommand": []}, "{directory}"),
    ({"directory": "b", "archiveIntervalSeconds": 61}, "from 1 to 60"),
    ({"directory": "b", "archiveMaxAgeMinutes": 7}, "at least twice")])
def test_invalid_settings(new_cluster, backup, reason):
    node = new_cluster(nodes=1, start=False, changes={"backup": backup})[1]
    assert reason in roundhouse("config", "check", node.path, code=os.EX_CONFIG).stderr
