"""Records a killed cluster, a backup and a log archive with a release's own binary.

    make venv && .venv/bin/python Tests/EndToEnd/support/record_release.py 0.6.0

The release is built from the git history, unless ROUNDHOUSE_PREVIOUS_BIN names a folder with its
binary. test_release_recordings.py opens the result.
"""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import shutil
import sqlite3
import subprocess
import sys
import tarfile
import tempfile
import threading
import time
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
sys.path[:0] = [str(HERE), *(str(ROOT / name) for name in ("Tests", "cluster", "chaos"))]

from desk import Desk, new_user
from driver.api import ApiError, request
from driver.configuration import make_cluster, write_secret
from driver.processes import Cluster, Node
from driver.waiting import free_ports, wait_until
from make_fixture import ALL, KEY
from release_recordings import NAME, PASSWORD, conversations, recording_of, restart
from setup_folders import roundhouse

# The log archive came with release 0.5.0.
FIRST_ARCHIVED_LEVEL = 6
TEXTS_PER_PHASE = 24
WRITERS = 3
SHORTEST_TAIL = 10


def level_of(release: str) -> int:
    lines = (ROOT / "cluster" / "releases.txt").read_text().splitlines()
    return {line.split()[0]: int(line.split()[2]) for line in lines if line[:1].isdigit()}[release]


def reconfigure(node: Node, **settings: object) -> None:
    node.configuration.update(settings)
    node.path.write_text(json.dumps(node.configuration))


def serve_customer(desk: Desk, node: int, acknowledged: list[str]) -> None:
    """One conversation. The texts that the cluster has confirmed are added to `acknowledged`."""
    user = new_user()
    request(desk.cluster[node].url, "GET", f"/{desk.links['ad']}")
    for text in (f"Hello from {user}", f"Order {user}"):
        desk.write(user, text, node)
        acknowledged.append(text)
    session = desk.session_of(user, node)
    agent, path = desk.browser(session["owner"]["name"], node), f"/api/v1/sessions/{session['id']}"
    for verb in ("reply", "remarks"):
        agent.post(f"{path}/{verb}", {"text": f"{verb} for {user}"})
        acknowledged.append(f"{verb} for {user}")
    verb, body = [("complete", {}), ("transfer", {"to": "any"}), ("give-back", {})][user % 3]
    agent.act(agent.get(path), verb, **body)


def work(desk: Desk) -> dict[str, Any]:
    """Serves a customer at each node. Returns all conversations."""
    desk.open_consoles()
    for node in desk.cluster.nodes:
        serve_customer(desk, node.number, [])
    for name in list(desk.feeds):
        desk.close_console(name)
    for node in desk.cluster.nodes:
        wait_until("the clicks are stored", lambda node=node: not node.status()["spooledClicks"])
    return conversations(desk.admin)


def wait_written(node: Node) -> dict[str, Any]:
    def written() -> dict[str, Any] | None:
        status = node.status()
        return status if status["stateWritten"] == status["applied"] == status["commit"] else None

    status: dict[str, Any] = wait_until("state.db is current", written)
    return status


def start_archive(node: Node, folder: pathlib.Path) -> None:
    node.stop()
    reconfigure(node, backup={"directory": str(folder), "archive": True})
    node.start()
    node.wait_ready()
    wait_until("the first backup is written", lambda: list(folder.glob("*.sha256")))


def raise_level(cluster: Cluster, level: int) -> None:
    for node in cluster.nodes:
        node.stop()
        reconfigure(node, newestLevel=level)
        node.start()
        node.wait_ready()
    wait_until("every node supports the level", lambda: all(
        each["newestLevel"] == level for each in cluster.wait_leader().status()["membership"]))
    roundhouse("level", "raise", "--config", cluster.wait_leader().path)


def kill_under_traffic(desk: Desk, kept: pathlib.Path) -> dict[str, Any]:
    """Kills the followers in the middle of conversations, and the leader once it has written its
    rows. Its digest then covers the entries that the followers have yet to apply. The data
    directories are copied to `kept`."""
    cluster, acknowledged, is_over = desk.cluster, list[str](), threading.Event()
    desk.open_consoles()
    leader = cluster.wait_leader()
    followers = [node for node in cluster.nodes if node is not leader]

    def serve() -> None:
        while not is_over.is_set():
            with contextlib.suppress(ApiError, AssertionError, OSError):
                serve_customer(desk, leader.number, acknowledged)

    def wait_texts(count: int) -> None:
        wanted = len(acknowledged) + count
        wait_until(f"{wanted} texts", lambda: len(acknowledged) >= wanted, every=0.005)

    with concurrent.futures.ThreadPoolExecutor(WRITERS) as threads, contextlib.ExitStack() as locks:
        locks.callback(is_over.set)
        writers = [threads.submit(serve) for _ in range(WRITERS)]
        wait_texts(TEXTS_PER_PHASE)
        # Rows follow the log within moments. A lock makes the tails long enough for every command.
        for node in followers:
            database = sqlite3.connect(node.data / "state.db")
            locks.enter_context(contextlib.closing(database)).execute("BEGIN IMMEDIATE")
        wait_texts(TEXTS_PER_PHASE)
        for node in followers:
            node.kill()
        is_over.set()
        wait_written(leader)
        leader.kill()
        for writer in writers:
            writer.result()
        # Closing the last connection would move the rows out of the write-ahead log.
        for node in cluster.nodes:
            shutil.copytree(
                node.data, kept / node.data.name, ignore=shutil.ignore_patterns("reserve"))
    return {"leader": leader.number, "acknowledged": acknowledged}


def tail_of(node: Node) -> int:
    """How many entries of a stopped node's log are missing from its rows, at least."""
    def read(file: str, query: str) -> Any:
        with contextlib.closing(sqlite3.connect(node.data / file)) as database:
            return database.execute(query).fetchone()[0]

    applied = int.from_bytes(read("state.db", "SELECT body FROM mark WHERE id = 1")[:8], "little")
    return int(read("log.db", "SELECT max(first) FROM batches")) - applied


def record(directory: pathlib.Path, kept: pathlib.Path, level: int) -> dict[str, Any]:
    """Runs a cluster in `directory`, and copies its files to `kept`."""
    write_secret(directory / "cluster.key", KEY)
    write_secret(directory / "admin.password", PASSWORD)
    limits = {"passwordCost": 10, "diskReserveMiB": 16}
    make_cluster(directory, [free_ports(3) for _ in range(3)], NAME, changes={"limits": limits})
    cluster, has_archive = Cluster(directory, bound=True), level >= FIRST_ARCHIVED_LEVEL
    if has_archive:
        for node in cluster.nodes:
            reconfigure(node, newestLevel=level - 1)
    try:
        cluster.start()
        desk = Desk(cluster, None, ["Ana", "Wei"], permissions=ALL, links=["ad"],
                    limits={"newPerMinute": 0, "openLimit": 100})
        if has_archive:
            start_archive(cluster[1], directory / "archive")
        expected: dict[str, Any] = {"level": level, "backup": work(desk)}
        if has_archive:
            raise_level(cluster, level)
            expected["backup"] = expected["archive"] = work(desk)
            # A node that stops writes the rest of its log to the archive.
            cluster[1].stop()
            shutil.copytree(directory / "archive", kept / "archive")
            cluster.start()
        assert {each["level"] for each in cluster.wait_level()} == {level}
        wait_written(cluster[2])
        roundhouse("backup", "--config", cluster[2].path, "--to", kept / "backup.db")
        expected |= kill_under_traffic(desk, kept)
        expected["time"] = int(time.time()) + 1
        expected["tails"] = [
            tail_of(node) for node in cluster.nodes if node.number != expected["leader"]]
        assert min(expected["tails"]) >= SHORTEST_TAIL, "a tail is too short; record again"
        restart(cluster, expected["leader"])
        expected["killed"] = conversations(desk.admin)
        return expected
    finally:
        cluster.kill()


def anonymous(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid, member.gid, member.uname, member.gname = 0, 0, "", ""
    return member


def main(release: str) -> None:
    target, level = recording_of(release), level_of(release)
    if target.exists():
        sys.exit(f"{target} exists already, and a release's recording is never replaced")
    os.environ["ROUNDHOUSE_BIN"] = os.environ.get("ROUNDHOUSE_PREVIOUS_BIN") or (
        subprocess.check_output([ROOT / "cluster" / "build-previous", release], text=True).strip())
    with tempfile.TemporaryDirectory() as directory, tempfile.TemporaryDirectory() as name:
        kept = pathlib.Path(name)
        expected = record(pathlib.Path(directory), kept, level)
        (kept / "expected.json").write_text(json.dumps(expected, indent=1) + "\n")
        target.parent.mkdir(exist_ok=True)
        with tarfile.open(target, "w:xz") as recording:
            for path in sorted(kept.iterdir()):
                recording.add(path, path.name, filter=anonymous)
    print(target)


if __name__ == "__main__":
    main(*sys.argv[1:])
