"""Another process holds a read transaction on the node's databases: writes go on."""

import contextlib
import http.client
import os
import pathlib
import sqlite3

import pytest
from bulk_writes import SHORT_LOG, unindexed_text
from desk import Desk, new_user
from driver.api import Answer, request
from driver.waiting import pause, wait_until

DATABASES = ["log.db", "spool.db", "state.db", "search.db", "reports.db", "journal.db"]
BROWSER = {"User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"}
# More than the 512 pages at which the log writer checkpoints under load, and the spool's 2,048.
LARGE_WAL = {"log.db": 3 << 20, "spool.db": 9 << 20}


@pytest.fixture
def desk(new_cluster):
    cluster = new_cluster(nodes=1, changes=SHORT_LOG)
    desk = Desk(cluster, None, ["Ana"], permissions=("view", "reply"), links=["spring"])
    desk.write(new_user(), "Hello")
    data = cluster[1].data
    wait_until("all files exist", lambda: all((data / name).exists() for name in DATABASES))
    return desk


@contextlib.contextmanager
def reading(node, names):
    with contextlib.ExitStack() as stack:
        for name in names:
            database = sqlite3.connect(f"file:{node.data / name}?mode=ro", uri=True)
            stack.callback(database.close)
            database.execute("BEGIN")
            database.execute("SELECT count(*) FROM sqlite_schema").fetchall()
        yield


def writer_seconds(node):
    """Processor time of the threads that write the databases."""
    ticks = 0
    for task in pathlib.Path(f"/proc/{node.pid()}/task").iterdir():
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            name, fields = (task / "stat").read_text().rsplit(")", 1)
            if name.endswith("-writer"):
                ticks += sum(map(int, fields.split()[11:13]))
    return ticks / os.sysconf("SC_CLK_TCK")


def is_idle(node):
    before = writer_seconds(node)
    pause(1)
    return writer_seconds(node) - before < 0.05


def metric(node, name):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return next(int(line.split()[1]) for line in text.splitlines() if line.startswith(name + " "))


def click(desk, connection):
    connection.request("GET", f"/{desk.links['spring']}", headers=BROWSER)
    assert Answer(connection.getresponse()).status == 302


def counted(desk):
    [link] = desk.admin.get("/api/v1/links")["items"]
    return link["humanClicks"] + link["otherClicks"]


@pytest.mark.parametrize("held", [["log.db"], ["spool.db"], DATABASES], ids="+".join)
def test_writes_go_on_and_survive_a_crash(desk, held):
    node, user = desk.cluster[1], new_user()
    clicks = 0
    browser = http.client.HTTPConnection(node.public, timeout=30)
    with reading(node, held), contextlib.closing(browser):
        for _ in range(250):
            desk.write(user, unindexed_text(3000))
        wal = node.data / "spool.db-wal"
        while clicks < 10 or "spool.db" in held and wal.stat().st_size < LARGE_WAL["spool.db"]:
            click(desk, browser)
            clicks += 1
        if "log.db" in held:
            assert (node.data / "log.db-wal").stat().st_size > LARGE_WAL["log.db"]
        wait_until("all clicks are counted", lambda: counted(desk) == clicks)
        desk.cluster.advance_until(
            "the log is compacted", lambda: metric(node, "roundhouse_log_base_index") > 0)
        wait_until("the writers rest", lambda: is_idle(node))
        node.kill()
        desk.cluster.start()
        desk.write(user, "Once more")
        assert desk.session_of(user)["unread"] == 251 and counted(desk) == clicks
        node.stop()
        assert node.child.returncode == 0
