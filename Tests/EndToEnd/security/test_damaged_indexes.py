"""Damaged rows stop no index, and a history is never served with a gap."""

import pytest
from driver.waiting import wait_until
from markers import back_up
from test_customer_data import Customer
from test_damaged_sessions import (
    HISTORY,
    SESSIONS,
    SHORT_LOG,
    Alone,
    delete,
    execute,
    metric,
    put,
    stored,
    texts,
    wait_repaired,
    wait_scrubbed,
)
from test_eviction import EAGER, converse, tagged_desk

ITEM = "major = ? AND instr(value, CAST(? AS BLOB))"
CORRUPT = f"UPDATE {HISTORY} SET crc = crc + 1 WHERE {ITEM}"
MEND = f"UPDATE {HISTORY} SET crc = crc - 1 WHERE {ITEM}"
LOSE = f"DELETE FROM {HISTORY} WHERE {ITEM}"


@pytest.fixture
def alone(new_cluster, standin):
    made = Alone(new_cluster(nodes=1, telegram=standin.url, changes=SHORT_LOG), standin)
    yield made
    made.desk.close()


def drop_indexes(node):
    for path in [*node.data.glob("reports.db*"), *node.data.glob("search.db*")]:
        path.unlink()


def is_listed(alone, customer, session):
    """Whether the customer list has a customer, with this as their latest session."""
    answer = alone.desk.admin.attempt("GET", f"{customer.project}/customers")
    body = answer.body.decode()
    return answer.status == 200 and str(customer.user) in body and f'"{session}"' in body


def found(alone, text):
    items = alone.desk.admin.get(f"/api/v1/search?text={text}")["items"]
    return {item["session"]["id"] for item in items}


def test_indexes_are_built_around_corrupt_rows_and_catch_up_once_those_are_back(alone):
    node = alone.node
    wait_until("it is indexed", lambda: alone.earlier in found(alone, "Line"), 30)
    execute(node, CORRUPT, int(alone.earlier), "Line 1")
    assert found(alone, "Line") == {alone.others}

    alone.restart(lambda: drop_indexes(node))
    wait_until("others are listed", lambda: is_listed(alone, alone.other, alone.others), 30)
    wait_until("others are found", lambda: found(alone, "Line") == {alone.others}, 30)
    alone.desk.admin.post(f"{alone.other.project}/data-loss", {"sessionRetentionSeconds": 86400})

    def mend():
        execute(node, MEND, int(alone.earlier), "Line 1")
        put(node, SESSIONS, alone.session, alone.row)

    alone.restart(mend)
    wait_until("all are listed", lambda: is_listed(alone, alone.customer, alone.session), 30)
    wait_until("all are found", lambda: len(found(alone, "Line")) == 3, 30)


def test_reports_catch_up_with_a_row_that_was_missing_when_they_were_built(alone):
    node = alone.node

    def lose():
        delete(node, SESSIONS, alone.session)
        drop_indexes(node)

    alone.restart(lose)
    wait_until("others are listed", lambda: is_listed(alone, alone.other, alone.others), 30)
    assert not is_listed(alone, alone.customer, alone.session)
    alone.restart(lambda: put(node, SESSIONS, alone.session, alone.row))
    wait_until("all are listed", lambda: is_listed(alone, alone.customer, alone.session), 30)


def test_a_damaged_session_fails_only_its_own_customers_export(alone):
    node, admin = alone.node, alone.desk.admin

    def statuses():
        return [admin.attempt("GET", each.path).status for each in (alone.customer, alone.other)]

    assert statuses() == [500, 200]
    put(node, SESSIONS, alone.session, alone.row)
    assert statuses() == [200, 200]
    delete(node, SESSIONS, alone.earlier)
    assert statuses() == [500, 200]


def test_a_single_node_replaces_lost_history_items_when_told_to(alone):
    node, admin = alone.node, alone.desk.admin
    before = {session: admin.history(session) for session in (alone.earlier, alone.others)}
    execute(node, CORRUPT, int(alone.earlier), "Line 1")
    execute(node, LOSE, int(alone.others), "Line 1")
    for session in before:
        assert admin.attempt("GET", f"/api/v1/sessions/{session}/history").status == 500
        assert alone.status_of(session) == 200

    alone.restart(lambda: put(node, SESSIONS, alone.session, alone.row),
                  ROUNDHOUSE_REBUILD_DAMAGED_SESSIONS="true")
    node.wait_logged("all histories checked")
    alone.restart()
    for session, items in before.items():
        after = admin.history(session)
        assert len(after) == len(items)
        [changed] = [item for item in after if item not in items]
        assert changed["kind"] == "remarked" and not changed.get("text")
    wait_scrubbed(alone.desk.cluster, node)
    assert metric(node, "state_unrepairable") == 0
    back_up(node)


def test_a_gap_in_a_history_is_repaired_instead_of_served(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    session = converse(customer, "Line 1")["id"]
    leader = cluster.wait_leader()
    first, second = (node for node in cluster.nodes if node is not leader)
    newest = (f"DELETE FROM {HISTORY} WHERE major = ?1"
              f" AND minor = (SELECT max(minor) FROM {HISTORY} WHERE major = ?1)")
    for node, path, damage in (
            (first, f"/api/v1/sessions/{session}/history", (newest, int(session))),
            (second, customer.path, (LOSE, int(session), "Line 1"))):
        stored(cluster, node, SESSIONS, session)
        wait_scrubbed(cluster, node)
        execute(node, *damage)
        api = desk.admin.at(node.url)
        assert api.attempt("GET", path).json()["code"] == "repairing"
        wait_repaired(node)
        assert api.history(session) == desk.admin.at(leader.url).history(session)
        assert texts(api, session) == ["Line 1"]
    desk.close()
