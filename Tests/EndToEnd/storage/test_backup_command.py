"""`backup.command`, and backups that could not be restored."""

import json
import os
import pathlib
import sys
import time

import pytest
from driver.configuration import write_secret
from driver.waiting import free_ports, wait_until
from held_levels import NEWEST
from setup_folders import roundhouse
from test_scheduled_backups import FAILURES, SUCCESS, metrics, next_backup, skip_until


def configure(node, **changes):
    node.configuration.update(changes)
    node.path.write_text(json.dumps(node.configuration))


def logged(cluster, message):
    """Skips time until the node logs a message, and returns all lines that have it."""
    return cluster.advance_until(message, lambda: [
        json.loads(line) for line in cluster[1].log.read_text().splitlines(keepends=True)
        if f'"message":"{message}"' in line and line.endswith("\n")])


def is_running(pid_file):
    try:
        status = pathlib.Path(f"/proc/{pid_file.read_text().strip()}/status").read_text()
    except (FileNotFoundError, ProcessLookupError):
        return False
    return "zombie" not in status


@pytest.fixture
def cluster_with(new_cluster, tmp_path):
    def make(*command, **settings):
        backup = {"directory": str(tmp_path / "backups"), "command": list(map(str, command)),
                  "archive": False}
        return new_cluster(nodes=1, start=False, changes={"backup": backup | settings})

    return make


def test_the_command_gets_its_arguments_and_nothing_of_the_node(cluster_with, tmp_path):
    report = """import json, os, sys
descriptors = [n for n in range(3, 1024) if os.path.exists(f"/proc/self/fd/{n}")]
json.dump([sys.argv[2:], dict(os.environ), descriptors, sys.stdin.read()], open(sys.argv[1], "w"))
print("x" * 1_000_000)"""
    literal = [" $HOME; * ", "", "a,b"]
    cluster = cluster_with(
        sys.executable, "-c", report, tmp_path / "seen", "--of={file}.sha256", *literal)
    node = cluster[1]
    node.start({"ROUNDHOUSE_PASSWORD": "secret", "NOTIFY_SOCKET": str(tmp_path / "notify"),
                "AWS_ACCESS_KEY_ID": "key"},
               prefix=["sh", "-c", 'exec "$@" 7</dev/null', "sh"])
    next_backup(cluster)
    arguments, environment, descriptors, text = json.loads((tmp_path / "seen").read_text())
    [checksum] = (tmp_path / "backups").glob("*.sha256")
    assert arguments == [f"--of={checksum}", *literal] and (descriptors, text) == ([], "")
    assert environment["AWS_ACCESS_KEY_ID"] == "key"
    assert not [name for name in environment if name.startswith(("ROUNDHOUSE_", "NOTIFY_"))]


def test_a_failed_command_is_reported_and_repeated(cluster_with, tmp_path):
    target = tmp_path / "target"
    cluster = cluster_with("cp", "--suffix=secret", "{file}", f"{target}/", keep=1)
    node = cluster[1]
    for _ in range(2):
        # A restart neither hides the failure nor makes another backup.
        node.start()
        skip_until(cluster, "a failure", lambda: metrics(node) == {SUCCESS: 0, FAILURES: 1})
        node.wait_ready()
        node.stop()
    line = logged(cluster, "backup command failed")[0]
    assert line["reason"] == "cp exited with code 1" and str(target) in line["output"]
    assert "secret" not in node.log.read_text()

    target.mkdir()
    node.start()
    first = next_backup(cluster)
    assert [file.name for file in target.iterdir()] == [pathlib.Path(line["file"]).name]
    node.stop()
    node.start()
    assert next_backup(cluster) == first
    node.shim.set_clock(2 * 86_400)
    assert next_backup(cluster, first) > time.time()
    node.stop()
    assert len(logged(cluster, "backup command complete")) == 2
    assert sorted(file.suffix for file in (tmp_path / "backups").iterdir()) == [
        ".db", ".done", ".sha256"]


@pytest.mark.parametrize(("command", "reason"), [
    (["restic backup"], "restic backup cannot be started: No such file"),
    (["sh", "-c", "kill -PIPE $$"], "sh was killed by signal 13")])
def test_other_failures_have_their_reason(cluster_with, command, reason):
    cluster = cluster_with(*command)
    node = cluster[1]
    assert ("backup.command will fail" in roundhouse(
        "config", "check", node.path, PATH=os.environ["PATH"]).stderr) == (len(command) == 1)
    cluster.start()
    assert logged(cluster, "backup command failed")[0]["reason"].startswith(reason)


@pytest.mark.parametrize("end", ["timeout", "shutdown"])
def test_a_command_that_hangs_is_stopped_with_its_children(cluster_with, tmp_path, end):
    child = tmp_path / "child"
    cluster = cluster_with("sh", "-c", 'trap "" TERM; sleep 600 & echo $! > "$0"; wait', child,
                           commandTimeoutSeconds=600)
    node = cluster[1]
    node.start()
    skip_until(cluster, "the command runs", child.read_text)
    if end == "timeout":
        cluster.advance(600, step=600)
        [line] = logged(cluster, "backup command failed")
        assert line["reason"] == "sh timed out after 600 s"
        wait_until("a failure", lambda: metrics(node) == {SUCCESS: 0, FAILURES: 1})
    else:
        node.stop()
        assert node.child.returncode == 0 and "backup command" not in node.log.read_text()
    wait_until("the child is gone", lambda: not is_running(child))


def test_invalid_commands(cluster_with):
    node = cluster_with("true")[1]
    for command, reason in [("restic backup", "must be an array"), ([], "must list a program"),
                            ([""], "must list a program"), (["a", 1], "must be a string"),
                            (["a", "\0"], "NUL")]:
        configure(node, backup={"directory": "b", "command": command})
        assert reason in roundhouse("config", "check", node.path, code=os.EX_CONFIG).stderr
    configure(node, backup={"command": ["true"]})
    roundhouse("config", "check", node.path)


def test_a_node_that_has_not_joined_has_no_backup(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3, start=False)
    cluster[1].start()
    for node in (cluster[1], cluster.join(4, free_ports(3))):
        wait_until("the node serves", node.status)
        done = roundhouse("backup", "--config", node.path, "--to", tmp_path / "b", code=os.EX_IOERR)
        assert "nothing to back up" in done.stderr and not list(tmp_path.iterdir())


def test_backup_makes_the_checks_of_verify(new_cluster, tmp_path):
    node = new_cluster(nodes=1)[1]
    node.stop()
    backup = ("backup", "--config", node.path, "--to", tmp_path / "backup")
    configure(node, newestLevel=NEWEST - 1)
    roundhouse(*backup, code=os.EX_PROTOCOL)
    assert not list(tmp_path.iterdir())
    # Another key is a fault of the configuration, not of the backup.
    write_secret(tmp_path / "key", "5a" * 32)
    configure(node, newestLevel=None, clusterKeyFile=str(tmp_path / "key"))
    assert "cannot restore the backup" in roundhouse(*backup).stderr
    roundhouse("backup", "verify", tmp_path / "backup")
