"""An operator recovers a survivor with damaged rows, and copies a session from a backup."""

import contextlib
import pathlib
import re
import sqlite3

import pytest
from driver.waiting import wait_until
from markers import back_up
from setup_folders import roundhouse
from test_customer_data import Customer
from test_damaged_sessions import (
    HISTORY,
    SESSIONS,
    SHORT_LOG,
    TAGS,
    compact,
    delete,
    execute,
    stored,
    texts,
    wait_scrubbed,
)
from test_eviction import EAGER, converse, tagged_desk, wait_evicted

MANUAL = pathlib.Path(__file__).resolve().parents[3] / "docs" / "operating" / "disks.md"
PROJECTS = "t2"


def copy_session(node, backup, session):
    """Runs the manual's SQL on a stopped node, and returns the number of rows that it wrote."""
    [sql] = re.findall(r'^sqlite3 state\.db "(.*?)"$', MANUAL.read_text(), re.DOTALL | re.MULTILINE)
    [path] = node.data.glob("state*.db")
    with contextlib.closing(sqlite3.connect(path)) as database:
        database.executescript(sql.replace("backup.db", str(backup)).replace("$session", session))
        return database.total_changes


def recover(node, code=0):
    return roundhouse("recover", "--config", node.path, "--force-new-cluster", code=code).stdout


def assert_intact(desk, node, session):
    assert texts(desk.admin, session) == ["Line 1"]
    assert desk.admin.get(f"/api/v1/sessions/{session}")["tags"] == ["vip"]
    wait_scrubbed(desk.cluster, node)
    back_up(node)


@pytest.mark.parametrize("table", [SESSIONS, HISTORY, PROJECTS])
def test_recover_rebuilds_damaged_rows_from_a_complete_log(new_cluster, standin, table):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=EAGER)
    [node] = cluster.nodes
    desk = tagged_desk(cluster, standin)
    session = converse(Customer(desk), "Line 1")["id"]
    stored(cluster, node, SESSIONS, session)
    cluster.stop()
    execute(node, f"DELETE FROM {table}")
    assert "rebuilds the file" in recover(node)
    cluster.start()
    assert_intact(desk, node, session)
    desk.close()


def test_recover_keeps_damage_that_a_backup_then_repairs(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=SHORT_LOG)
    [node] = cluster.nodes
    desk = tagged_desk(cluster, standin)
    missing, corrupt, sound = [converse(Customer(desk), "Line 1")["id"] for _ in range(3)]
    wait_evicted(cluster, 3)
    compact(desk, node)
    cluster.stop()
    backup = back_up(node)
    delete(node, SESSIONS, missing)
    execute(node, f"UPDATE {SESSIONS} SET crc = crc + 1 WHERE major = ?", int(corrupt))
    assert "keeps the damage" in roundhouse("recover", "--config", node.path, code=75).stdout

    execute(node, f"UPDATE {PROJECTS} SET crc = crc + 1")
    recover(node, code=74)
    execute(node, f"UPDATE {PROJECTS} SET crc = crc - 1")

    assert "keeps the damage" in recover(node)
    cluster.start()
    assert [desk.admin.attempt("GET", f"/api/v1/sessions/{session}").status
            for session in (missing, corrupt, sound)] == [500, 500, 200]
    cluster.stop()
    assert [copy_session(node, backup, session) for session in (missing, corrupt)] == [2, 2]
    cluster.start()
    for session in (missing, corrupt):
        assert_intact(desk, node, session)
    desk.close()


def test_a_session_is_copied_from_a_backup_made_before_its_eviction(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes={
        "limits": {**SHORT_LOG["limits"], "evictionSeconds": 3600}})
    [node] = cluster.nodes
    desk = tagged_desk(cluster, standin)
    too_old = back_up(node)
    customer = Customer(desk)
    session = converse(customer, "Line 1")["id"]
    cluster.stop()
    backup = back_up(node)
    node.environment["ROUNDHOUSE_LIMITS_EVICTION_SECONDS"] = "1"
    cluster.start()
    rows = [stored(cluster, node, table, session) for table in (SESSIONS, TAGS)]
    compact(desk, node)
    cluster.stop()
    assert copy_session(node, too_old, session) == 0
    for table in (SESSIONS, TAGS):
        delete(node, table, session)
    assert copy_session(node, backup, session) == 2
    assert [stored(cluster, node, table, session) for table in (SESSIONS, TAGS)] == rows
    cluster.start()
    assert_intact(desk, node, session)
    customer.sends(text="Line 2")
    wait_until("it arrives", lambda: texts(desk.admin, session) == ["Line 1", "Line 2"])
    desk.close()
