"""Every table with customer data is covered by export, erasure and retention.

The tables come from `RowTable.definition` and the features. One customer leaves every kind of data
in `STORED` and `IN_CHATS`, and the test reads the rows that this adds to each table.
"""

import contextlib
import json
import pathlib
import re
import sqlite3

import pytest
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver
from markers import back_up, new_marker, search, user_bytes
from test_customer_data import AT_ONCE, IN_CHATS, STORED, Member, erase, expire, make_desk

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "Sources"
# The kinds of data that the export leaves out, as docs/openapi.yaml states.
NOT_EXPORTED = {"private note", "file ID"}
# How the export shows the tables whose rows have no text to put a marker in.
WITHOUT_TEXT = {"unsubscribed": lambda export: export["isUnsubscribed"],
                "customer": lambda export: export["isBarred"],
                "hookDelivery": lambda export: export["isBarred"],
                "chatCustomer": lambda export: any(
                    session["kind"] == "business" for session in export["sessions"])}
# After the erasure, these still have the rows of the group, and the events without a user ID.
SHARED = {"chatCustomer", "hookDelivery"}
# These last until a manager removes them, as docs/operating/privacy.md states. An event with a user
# ID expires by itself, which CustomerEventTests.swift covers.
KEPT_BY_RETENTION = {"unsubscribed", "customer", "colleague", "hookDelivery"}
# These have rows only after an eviction; test_eviction.py, test_damaged_sessions.py and
# EvictedRecipientTests.swift cover them.
EVICTED = {"evictedSession", "evictedTags", "evictedByCustomer", "evictedResults", "parkedUpdate"}
# These have rows only after a broadcast; test_broadcast_lists.py and RecipientListTests.swift cover
# them.
BROADCAST = {"broadcastRecipients"}


def declared_tables():
    """Each table's number by its name, and the names of those with customer data."""
    numbers = dict(re.findall(
        r"case (\w+) = (\d+)", (SOURCES / "RoutingModel/Results/RowChange.swift").read_text()))
    files = [SOURCES / "Routing/Core/Persistence/RowTable+Definition.swift",
             *SOURCES.glob("Routing/Features/*/*Feature.swift")]
    arms = [arm for file in files for arm in re.findall(
        r"(?ms)^ {8}(?:case )?(\.[\w.,\s]+):.*?[cC]ustomerData: (true|false)", file.read_text())]
    flags = {name: flag for names, flag in arms for name in re.findall(r"\w+", names)}
    assert set(flags) == set(numbers), "the pattern above no longer finds every definition"
    return numbers, {name for name, flag in flags.items() if flag == "true"}


NUMBERS, CUSTOMER_TABLES = declared_tables()


class Scenario:
    """A customer with every kind of data on one node, and the rows that this has added."""

    def __init__(self, cluster, standin, receiver):
        [self.node] = cluster.nodes
        self.desk = desk = make_desk(cluster, standin)
        self.customer = customer = Member(desk)
        self.faults = f"/standin/bots/{desk.bot}/faults"
        self.markers = {name: new_marker() for name in (
            *STORED, *IN_CHATS, "tag", "unsent reply", "program's update", "colleague")}
        desk.admin.put(f"{customer.project}/desk", {"tags": [self.markers["tag"]]})
        # Events stay queued for as long as their receiver fails.
        receiver.answers = [500] * 1000
        desk.admin.post(f"{customer.project}/hooks", {
            "url": receiver.url, "includeContent": True,
            "events": ["message.received", "message.sent", "session.tagged", "customer.blocked"]})
        desk.open_console("Ana")
        self.before = {}
        self.before = self.rows()

        for name, plant in IN_CHATS.items():
            plant(customer, self.markers[name])
        customer.complete_chats()
        desk.admin.put(f"{customer.project}/colleagues/{customer.user}",
                       {"name": self.markers["colleague"]})

        customer.opens_chat()
        customer.sends(text="Hello")
        customer.agent("tags", add=[self.markers["tag"]])
        for name, plant in STORED.items():
            plant(customer, self.markers[name])
        # A reply stays in the outbox for as long as Telegram postpones it.
        customer.sends(text="Again", sender={
            "first_name": self.markers["name"], "username": self.markers["username"]})
        standin.post(self.faults, {"method": "sendMessage", "effect": "fail", "code": 429,
                                   "retry_after": 1, "count": 1000})
        customer.agent("reply", text=self.markers["unsent reply"])
        customer.presses("roundhouse:u:0:1:0")
        # An update stays in the backlog for as long as no program fetches it.
        desk.admin.put(customer.project, {"botProgram": {"enabled": True}})
        customer.sends(text=self.markers["program's update"], chat={"id": -5, "type": "group"})
        # Last, because the program gets nothing from a blocked customer.
        desk.admin.post(f"{customer.path}/block", {"blocked": True})
        self.planted = self.rows()
        desk.close()

    def rows(self):
        """The rows that the scenario has added or changed, by table and key."""
        found = {}
        with contextlib.closing(sqlite3.connect(back_up(self.node))) as database:
            for table, number in NUMBERS.items():
                rows = {tuple(key): value for *key, _, value
                        in database.execute(f"SELECT * FROM t{number}")}
                old = self.before.get(table, {})
                found[table] = {key: row for key, row in rows.items() if old.get(key) != row}
        return found

    def kinds_in(self, rows):
        """The names of the markers in a table's rows, and "user ID" if they have that."""
        user, content = self.customer.user, b" ".join(rows.values())
        kinds = {name for name, marker in self.markers.items() if marker.encode() in content}
        if user_bytes(user) in content or any(user in key for key in rows):
            kinds.add("user ID")
        return kinds

    def assert_nothing_remains(self, find):
        """Skips time until `find(table, rows)` is empty for every table."""
        def remains():
            return {table: found for table, rows in self.rows().items()
                    if (found := find(table, rows))}

        # The assertion below says more than the timeout.
        with contextlib.suppress(TimeoutError):
            self.desk.cluster.advance_until("nothing remains", lambda: not remains(), 30)
        assert remains() == {}


@pytest.fixture
def receiver():
    with contextlib.closing(Receiver()) as made:
        yield made


@pytest.fixture
def scenario(new_cluster, standin, receiver):
    changes = {**AT_ONCE, "hooks": {"allowPrivate": True}}
    made = Scenario(new_cluster(nodes=1, telegram=standin.url, changes=changes), standin, receiver)
    for table, rows in made.planted.items():
        kinds = made.kinds_in(rows)
        if table not in CUSTOMER_TABLES:
            assert not kinds, f"Declare the table {table} with `customerData: true`."
        elif table in WITHOUT_TEXT:
            assert rows, f"The table {table} has no row of the customer. Add one in `Scenario`."
        elif table not in EVICTED | BROADCAST:
            assert kinds - {"user ID"}, (
                f"No row of the table {table} has a marker. Add its kinds of data to `STORED`, "
                "or the table to `WITHOUT_TEXT` if it holds no text.")
    return made


def test_the_export_has_the_content_of_every_table_and_erasure_removes_it(scenario):
    export = scenario.desk.admin.get(scenario.customer.path)
    text = json.dumps(export)
    assert export["whole"]
    assert export["user"] == str(scenario.customer.user)
    missing = {f"{kind} (table {table})" for table, rows in scenario.planted.items()
               for kind in scenario.kinds_in(rows) - NOT_EXPORTED - {"user ID"}
               if scenario.markers[kind] not in text}
    missing |= {f"table {table}" for table, shows in WITHOUT_TEXT.items() if not shows(export)}
    assert not missing, f"The export lacks {sorted(missing)}."
    assert [kind for kind in NOT_EXPORTED if scenario.markers[kind] in text] == []

    erase(scenario.customer)
    personal = set(WITHOUT_TEXT) - SHARED
    scenario.assert_nothing_remains(
        lambda table, rows: rows if table in personal else scenario.kinds_in(rows))


def test_retention_deletes_the_rows_of_every_table(scenario, standin):
    # The journal outlives retention, so a base made from these rows must have no text.
    node, user = scenario.node, {"user ID": user_bytes(scenario.customer.user)}
    node.stop()
    for file in node.data.glob("journal.db*"):
        file.unlink()
    node.start()
    wait_until("the journal has a new base", lambda: search(node.data.glob("journal.db*"), user))
    assert search(node.data.glob("journal.db*"), scenario.markers) == set()

    node.wait_ready()
    # A session with an unsent reply does not expire.
    assert request(standin.url, "DELETE", scenario.faults).status == 200
    expire(scenario.customer)
    scenario.assert_nothing_remains(
        lambda table, rows: table not in KEPT_BY_RETENTION
        and (list(rows) if table in CUSTOMER_TABLES else scenario.kinds_in(rows)))
