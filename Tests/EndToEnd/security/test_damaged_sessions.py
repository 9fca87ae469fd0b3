"""One node's disk loses, outdates or corrupts a row that only exists on disk."""

import contextlib
import functools
import json
import sqlite3
import time

import pytest
from connected_chats import business_account, client_group, new_person
from desk import new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.seeding import SECRET
from driver.waiting import wait_until
from held_levels import signed_in
from make_fixture import FIXTURES, cluster_over
from markers import back_up
from test_customer_data import Customer, erase, expire
from test_eviction import EAGER, converse, tagged_desk, wait_evicted

HISTORY, CLICKS, SESSIONS, TAGS = "t6", "t8", "t146", "t147"
SHORT_LOG = {"limits": {**EAGER["limits"], "trailingEntries": 100}}


def metric(node, name):
    """One value of /metrics; None while the node does not serve."""
    answer = request(f"http://{node.operations}", "GET", "/metrics")
    lines = [line.split() for line in answer.body.decode().splitlines()]
    return next((int(line[1]) for line in lines if line[:1] == [f"roundhouse_{name}"]), None)


def execute(node, sql, *values):
    """Runs a statement on a node's state file, behind its back."""
    [path] = [*node.data.glob("state.db"), *node.data.glob("state-*.db")]
    with contextlib.closing(sqlite3.connect(path, timeout=20)) as database, database:
        return database.execute(sql, values).fetchall()


def stored(cluster, node, table, session, other_than=None):
    """A session's checksum and value in a table, once they are written."""
    def rows():
        found = execute(node, f"SELECT crc, value FROM {table} WHERE major = ?", int(session))
        return found if found != [other_than] else None

    return cluster.advance_until("the row is written", rows, within=20)[0]


def put(node, table, session, row):
    execute(node, f"REPLACE INTO {table}(major, crc, value) VALUES(?, ?, ?)", int(session), *row)


def delete(node, table, session):
    execute(node, f"DELETE FROM {table} WHERE major = ?", int(session))


def wait_scrubbed(cluster, node):
    """The next pass is a day away, so only a read can find what is damaged from here on."""
    cluster.advance_until("the scrub has passed", lambda: metric(node, "scrub_passes"), within=30)


def texts(api, session):
    answer = api.attempt("GET", f"/api/v1/sessions/{session}/history?limit=100")
    items = answer.json()["items"] if answer.status == 200 else []
    return [item["text"] for item in items if item.get("text", "").startswith("Line")]


def wait_repaired(node):
    wait_until("it is repaired", lambda: metric(node, "state_repairs") == 1, 60)
    node.wait_ready()


def compact(desk, node):
    filler = new_user()
    # Compaction begins a quarter above the trail.
    while int(node.status()["last"]) <= 1.25 * SHORT_LOG["limits"]["trailingEntries"]:
        for _ in range(10):
            desk.write(filler, "Meanwhile")
    desk.cluster.advance_until("the log is compacted", lambda: int(node.status()["base"]) > 0)


def outdate(desk, node):
    """A customer whose evicted session has an older row on one node."""
    customer = Customer(desk)
    session = converse(customer, "Line 1")["id"]
    old = stored(desk.cluster, node, SESSIONS, session)
    customer.sends(text="Line 2")
    customer.complete()
    stored(desk.cluster, node, SESSIONS, session, other_than=old)
    wait_evicted(desk.cluster, 1)
    wait_scrubbed(desk.cluster, node)
    put(node, SESSIONS, session, old)
    return customer, session


def test_a_stale_row_on_a_follower_reaches_no_other_node(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    leader = cluster.wait_leader()
    follower = next(node for node in reversed(cluster.nodes) if node is not leader)
    customer, session = outdate(desk, follower)
    customer.sends(text="Line 3", node=follower.number)
    follower.wait_logged("evicted session is damaged")
    wait_repaired(follower)
    for node in cluster.nodes:
        wait_until("nothing is overwritten", lambda node=node: texts(
            desk.admin.at(node.url), session) == ["Line 1", "Line 2", "Line 3"])
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    desk.close()


class OldRows:
    """A node with two sessions that were evicted at level 4, whose rows carry no checks."""

    def __init__(self, new_cluster):
        self.cluster = cluster_over(FIXTURES / "evicted-at-level-4", functools.partial(
            new_cluster, own_telegram=True, changes=EAGER))
        [self.node] = self.cluster.nodes
        self.kept = json.loads((self.node.data / "expected.json").read_text())
        self.first, self.second = self.kept["customers"]
        self.node.shim.set_clock(self.kept["time"] - int(time.time()))
        self.cluster.standin.post("/standin/bots", self.kept["bot"])
        self.cluster.start()
        self.admin = signed_in(self.cluster)
        wait_scrubbed(self.cluster, self.node)

    def is_accepted(self, customer, text):
        return request(
            self.node.url, "POST", f"/telegram/{self.kept['project']}",
            {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
            telegram.message_update(new_update_id() + 10**6, customer["user"], text)).status == 200

    def tags(self, customer):
        return self.admin.get(f"/api/v1/sessions/{customer['session']}")["tags"]


@pytest.fixture
def old(new_cluster):
    return OldRows(new_cluster)


def test_a_stale_row_of_level_4_is_recognised_by_its_history(old):
    session, (checksum, value) = old.first["session"], old.first["olderRow"]
    put(old.node, SESSIONS, session, (checksum, bytes.fromhex(value)))
    assert old.admin.attempt("GET", f"/api/v1/sessions/{session}").status in (500, 503)
    old.node.wait_logged("is older than its history")
    wait_until("the log gives the row again", lambda: len(texts(old.admin, session)) == 2, 30)


def test_lost_tags_of_level_4_are_recognised_by_the_table_sums(old):
    session = old.second["session"]
    old.admin.post(f"/api/v1/projects/{old.kept['project']}/polling", {})
    delete(old.node, TAGS, session)
    old.cluster.standin.customer_writes(old.kept["bot"]["username"], old.second["user"], "Line 2")
    wait_until("it arrives", lambda: len(texts(old.admin, session)) == 2, 30)
    assert old.tags(old.second) == ["vip"]


def test_the_table_sums_are_compared_again_right_after_another_restoration(old):
    assert old.is_accepted(old.first, "Line 3")
    delete(old.node, TAGS, old.second["session"])
    wait_until("it is accepted", lambda: old.is_accepted(old.second, "Line 2"), 30)
    assert old.tags(old.second) == ["vip"]


@pytest.mark.parametrize("table", [SESSIONS, TAGS])
def test_a_leader_that_misses_a_row_hands_over_and_polled_updates_arrive(
        new_cluster, standin, table):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    session = converse(customer, "Line 1")["id"]
    desk.admin.post(f"{customer.project}/polling", {})
    leader = cluster.wait_leader()
    stored(cluster, leader, table, session)
    wait_scrubbed(cluster, leader)
    delete(leader, table, session)
    for number in (2, 3):
        standin.customer_writes(desk.bot, customer.user, f"Line {number}")
    leader.wait_logged("giving up leadership to repair state.db")
    wait_repaired(leader)
    api = desk.admin.at(leader.url)
    wait_until("they arrive", lambda: texts(api, session) == ["Line 1", "Line 2", "Line 3"], 30)
    assert api.get(f"/api/v1/sessions/{session}")["tags"] == ["vip"]
    desk.close()


def test_a_damaged_copy_is_not_sent_as_a_snapshot(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    session = converse(Customer(desk), "Line 1")["id"]
    # A node asks its peers in the order of their IDs.
    unaware, _, asking = cluster.nodes
    for node in (unaware, asking):
        stored(cluster, node, SESSIONS, session)
        wait_scrubbed(cluster, node)
        delete(node, SESSIONS, session)
    assert desk.admin.at(asking.url).attempt("GET", f"/api/v1/sessions/{session}").status == 503
    for node in (asking, unaware):
        wait_repaired(node)
        assert texts(desk.admin.at(node.url), session) == ["Line 1"]
    cluster.settle()
    assert "failed to verify the peer's snapshot" not in asking.log.read_text()
    desk.close()


def test_an_erasure_does_not_rely_on_a_leader_that_misses_a_click(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    session = converse(customer, "Line 1")["id"]
    leader = cluster.wait_leader()
    stored(cluster, leader, SESSIONS, session)
    wait_scrubbed(cluster, leader)
    [(click,)] = execute(leader, f"SELECT value FROM {CLICKS}")
    assert b"Firefox" in click
    execute(leader, f"DELETE FROM {CLICKS}")
    erase(customer)
    wait_repaired(leader)
    for node in cluster.nodes:
        wait_until("the click is redacted", lambda node=node: [
            b"Firefox" in value for (value,) in execute(node, f"SELECT value FROM {CLICKS}")
        ] == [False], 30)
    desk.close()


class Alone:
    """A single node with a compacted log, and a customer whose second session is corrupt."""

    def __init__(self, cluster, standin):
        [self.node] = cluster.nodes
        self.desk = desk = tagged_desk(cluster, standin)
        self.customer, self.other = Customer(desk), Customer(desk)
        self.earlier, self.session = [converse(self.customer, "Line 1")["id"] for _ in range(2)]
        self.version = self.customer.session()["version"]
        self.others = converse(self.other, "Line 1")["id"]
        wait_evicted(cluster, 3)
        compact(desk, self.node)
        self.row = stored(cluster, self.node, SESSIONS, self.session)
        wait_scrubbed(cluster, self.node)
        put(self.node, SESSIONS, self.session, (self.row[0] ^ 1, self.row[1]))

    def restart(self, meanwhile=lambda: None, **environment):
        self.node.stop()
        meanwhile()
        self.node.start(environment)
        self.node.wait_ready()

    def status_of(self, session):
        return self.desk.admin.attempt("GET", f"/api/v1/sessions/{session}").status


@pytest.fixture
def alone(new_cluster, standin):
    made = Alone(new_cluster(nodes=1, telegram=standin.url, changes=SHORT_LOG), standin)
    yield made
    made.desk.close()


def test_a_single_node_parks_one_customers_updates_until_the_row_is_put_back(alone, standin):
    node, desk = alone.node, alone.desk
    desk.admin.post(f"{alone.customer.project}/polling", {})
    for customer, number in ((alone.customer, 2), (alone.customer, 3), (alone.other, 2)):
        standin.customer_writes(desk.bot, customer.user, f"Line {number}")
    wait_until("others get through", lambda: len(texts(desk.admin, alone.others)) == 2, 30)
    assert (metric(node, "updates_parked"), metric(node, "state_unrepairable")) == (2, 1)
    assert "wait for a damaged session: 2" in node.status()["storageNotes"][-1]
    assert alone.status_of(alone.session) == 500
    listed = [item["id"] for item in desk.admin.get("/api/v1/sessions?list=all")["items"]]
    assert alone.earlier in listed and alone.session not in listed

    alone.restart()
    assert metric(node, "updates_parked") == 2
    alone.restart(lambda: put(node, SESSIONS, alone.session, alone.row))
    wait_until("they arrive in order", lambda: texts(desk.admin, alone.session) == [
        "Line 1", "Line 2", "Line 3"], 30)
    wait_until("nothing is parked", lambda: not node.status()["storageNotes"])


def test_a_groups_updates_are_parked_and_delivered_in_order(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=SHORT_LOG)
    [node], desk, client = cluster.nodes, tagged_desk(cluster, standin), new_user()
    group = client_group(desk, anonymousAdministrators="staff")
    group.write(client, "Line 1")
    session = group.session()["id"]
    desk.browser("Ana").act(group.session(), "complete")
    wait_evicted(cluster, 1)
    compact(desk, node)
    row = stored(cluster, node, SESSIONS, session)
    wait_scrubbed(cluster, node)
    put(node, SESSIONS, session, (row[0] ^ 1, row[1]))
    group.write(client, "Line 2")
    group.write_anonymously("Line 3")
    assert metric(node, "updates_parked") == 2
    [own] = desk.admin.get(f"/api/v1/projects/{desk.id}/customers/{client}")["parkedUpdates"]
    assert "Line 2" in own
    desk.close()
    node.stop()
    put(node, SESSIONS, session, row)
    node.start()
    node.wait_ready()
    wait_until("nothing is parked", lambda: metric(node, "updates_parked") == 0, 30)
    assert texts(desk.admin, group.session()["id"])[-2:] == ["Line 2", "Line 3"]


def test_a_single_node_rebuilds_a_lost_session_when_told_to(alone):
    node, desk = alone.node, alone.desk
    delete(node, SESSIONS, alone.session)
    alone.customer.sends(text="Line 2")
    assert desk.admin.attempt("DELETE", alone.customer.path).json()["code"] == "storage"
    alone.restart(ROUNDHOUSE_REBUILD_DAMAGED_SESSIONS="true")
    wait_until("it arrives", lambda: texts(desk.admin, alone.session) == ["Line 1", "Line 2"], 30)
    assert alone.customer.session()["previous"] == alone.earlier
    alone.restart()
    wait_scrubbed(desk.cluster, node)
    back_up(node)
    erase(alone.customer)
    desk.cluster.advance_until("both sessions are erased", lambda: not any(
        texts(desk.admin, session) for session in (alone.earlier, alone.session)), within=30)


def test_a_rebuilt_session_repeats_no_version(alone):
    admin, path = alone.desk.admin, f"/api/v1/sessions/{alone.session}"
    alone.restart(ROUNDHOUSE_REBUILD_DAMAGED_SESSIONS="true")
    wait_until("it is rebuilt", lambda: alone.status_of(alone.session) == 200, 30)
    assert admin.get(path)["version"] > alone.version
    for version in range(1, alone.version + 1):
        answer = admin.attempt("POST", f"{path}/reopen", {"version": version})
        assert answer.json()["code"] == "version_conflict"


def test_a_first_request_does_not_reopen_a_rebuilt_session_of_staff(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=SHORT_LOG)
    [node], desk = cluster.nodes, tagged_desk(cluster, standin)
    account, person = business_account(desk), new_person(desk)
    account.owner_writes(person, "Line 1")
    session = account.session(person)["id"]
    wait_evicted(cluster, 1)
    compact(desk, node)
    stored(cluster, node, SESSIONS, session)
    desk.close()
    node.stop()
    delete(node, SESSIONS, session)
    node.start({"ROUNDHOUSE_REBUILD_DAMAGED_SESSIONS": "true"})
    node.wait_ready()
    wait_until("it is readable", lambda: texts(desk.admin, session), 30)
    account.customer_writes(person, "Line 2")
    assert account.session(person)["previous"] == session


def test_a_rebuilt_session_hides_what_the_program_deleted(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=SHORT_LOG)
    [node], desk = cluster.nodes, tagged_desk(cluster, standin)
    customer = Customer(desk)
    customer.opens_chat()
    program = BotApi(node.url + PROGRAM_PATH, desk.token)
    for number in (1, 2):
        customer.sends(text=f"Line {number}", message_id=number)
    session = customer.session()["id"]
    customer.complete()
    compact(desk, node)
    desk.admin.put(customer.project, {"botProgram": {"enabled": True}})
    program.call("deleteMessages", chat_id=customer.user, message_ids=[1])

    def hidden():
        return [item["text"] for item in desk.admin.history(session)
                if item.get("deleted") and item.get("text")]

    wait_until("it is hidden", lambda: hidden() == ["Line 1"])
    wait_evicted(cluster, 1)
    stored(cluster, node, SESSIONS, session)
    desk.close()
    node.stop()
    delete(node, SESSIONS, session)
    node.start({"ROUNDHOUSE_REBUILD_DAMAGED_SESSIONS": "true"})
    node.wait_ready()
    wait_until("it is readable", lambda: texts(desk.admin, session), 30)
    node.wait_logged("damaged session rebuilt")
    assert hidden() == ["Line 1"]


def test_a_single_node_erases_and_expires_others_despite_damaged_rows(alone):
    node, desk = alone.node, alone.desk
    execute(node, f"UPDATE {HISTORY} SET crc = crc + 1 WHERE major = ? AND minor = 0",
            int(alone.others))
    erase(alone.other)
    desk.cluster.advance_until(
        "the customer is erased", lambda: "customer erased" in node.log.read_text(), within=20)
    assert desk.admin.history(alone.others) and not texts(desk.admin, alone.others)
    expire(alone.customer)
    desk.cluster.advance_until("the others expire", lambda: all(
        alone.status_of(session) == 404 for session in (alone.earlier, alone.others)), within=30)
    assert alone.status_of(alone.session) == 500
