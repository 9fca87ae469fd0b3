"""Evicted sessions behave like those in memory, for agents, customers, erasure and retention."""

import contextlib
import sqlite3

import pytest
from desk import new_update_id, new_user
from driver import telegram
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from driver.websocket import LiveFeed
from markers import assert_removed, back_up, new_marker, user_bytes
from node_control import restart
from test_customer_data import AT_ONCE, Customer, erase, evicted, expire, make_desk, wait_evicted

EAGER = {"limits": {**AT_ONCE["limits"], "evictionSeconds": 1, "commandSeconds": 3}}
# The tables of evicted sessions, their tags and their indexes.
TABLES = range(146, 153)


def converse(customer, text, tag="vip"):
    """A new session from a link, with a tag and a private note. Returns it completed."""
    customer.sends(text=customer.clicks("utm_source=spring"))
    wait_until("the click is stored", lambda: customer.session()["source"]["status"] == "click")
    customer.sends(text=text)
    customer.agent("tags", add=[tag])
    customer.agent("notes", text="A note")
    customer.complete()
    return customer.session()


def tagged_desk(cluster, standin, tag="vip"):
    desk = make_desk(cluster, standin)
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"tags": [tag]})
    desk.open_console("Ana")
    return desk


def without_indexes(value):
    """Leaves out what a restart changes."""
    if isinstance(value, dict):
        return {key: without_indexes(item) for key, item in value.items()
                if key not in ("index", "searchIndex", "leaderChanges")}
    return [without_indexes(item) for item in value] if isinstance(value, list) else value


@pytest.mark.quick
def test_reads_give_the_same_answers_after_eviction_and_a_restart(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url)
    [node] = cluster.nodes
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    first, _, last = [converse(customer, f"Parcel {number}")["id"] for number in range(3)]
    converse(Customer(desk), "Invoice")
    paths = [
        "sessions?list=completed", f"sessions?list=all&limit=2&cursor={last}", "session-counts",
        f"sessions/{first}", f"sessions/{last}/customer", f"sessions/{last}/history",
        f"sessions/{first}/history?from={last}", "search?tag=vip", "search?text=parcel",
        f"search?text={first}", "notes"]
    assignments = f"{customer.project}/assignments"
    for_managers = [
        customer.path, f"{customer.path}/summary", "/api/v1/export/sessions", assignments]

    def answers():
        found = {path: desk.browser("Ana").attempt("GET", f"/api/v1/{path}") for path in paths}
        found |= {path: desk.admin.attempt("GET", path) for path in for_managers}
        assert {path for path, answer in found.items() if answer.status != 200} == set()
        return {path: without_indexes(answer.json()) for path, answer in found.items()}

    desk.close()
    cluster.settle()
    before = answers()
    assert [len(before[path]["items"]) for path in ("search?text=parcel", assignments)] == [3, 4]
    table = desk.admin.attempt("GET", f"{assignments}?format=csv").body
    assert str(customer.user).encode() in table
    assert evicted(node) == 0
    node.environment["ROUNDHOUSE_LIMITS_EVICTION_SECONDS"] = "1"
    for _ in range(2):
        node.stop()
        node.start()
        node.wait_ready()
        wait_evicted(cluster, 4)
        assert answers() == before
        assert desk.admin.attempt("GET", f"{assignments}?format=csv").body == table


def test_a_console_that_missed_the_completion_of_an_evicted_session_reloads(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    customer.sends(text="Hello")
    seen = desk.admin.get("/api/v1/sessions?list=all")["index"]
    customer.complete()
    wait_evicted(cluster, 1)
    with contextlib.closing(LiveFeed(desk.browser("Ana"), after=seen)) as feed:
        feed.wait_for("the console reloads", lambda event: event["type"] == "refresh")
    desk.close()


def test_customers_and_agents_go_on_with_evicted_sessions_after_a_failover(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    back, again, undone, sharing = customers = [Customer(desk) for _ in range(4)]
    sessions = {customer: converse(customer, "Hello") for customer in customers[:3]}
    token = sharing.clicks()
    sharing.sends(text=token)
    sharing.complete()
    wait_evicted(cluster, 4)
    leader = cluster.wait_leader()
    leader.kill()
    restart(cluster, leader.number)

    back.sends(text="One more thing", node=2)
    wait_until("it is reopened", lambda: back.session()["state"] != "completed")
    assert (back.session()["id"], back.session()["tags"]) == (sessions[back]["id"], ["vip"])
    again.sends(text=again.clicks())
    assert again.session()["previous"] == sessions[again]["id"]
    assert again.session()["customer"]["firstSource"] == sessions[again]["source"]
    undone.agent("reopen", version=sessions[undone]["version"])
    assert undone.session()["state"] == "assigned"
    friend = Customer(desk)
    friend.sends(text=token)
    assert friend.session()["source"]["status"] == "shared"
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    desk.close()


def test_polled_messages_of_a_returning_customer_keep_their_order(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    session = converse(customer, "Hello")["id"]
    wait_evicted(cluster, 1)
    desk.admin.post(f"{customer.project}/polling", {})
    cluster[1].stop()
    texts = [f"Line {number}" for number in range(20)]
    for text in texts:
        standin.customer_writes(desk.bot, customer.user, text)
    cluster[1].start()
    cluster[1].wait_ready()

    def lines():
        return [item["text"] for item in desk.admin.history(session)
                if item.get("text", "").startswith("Line")]

    wait_until("all have arrived", lambda: len(lines()) == len(texts))
    assert lines() == texts
    desk.close()


@pytest.mark.parametrize("remove", [erase, expire])
def test_evicted_sessions_leave_every_file(new_cluster, standin, remove):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=EAGER)
    desk = tagged_desk(cluster, standin)
    customer = Customer(desk)
    markers = {"first message": new_marker(), "last message": new_marker()}
    for marker in markers.values():
        converse(customer, marker)
    wait_evicted(cluster, 2)
    desk.close()
    if remove is erase:
        markers["user ID"] = user_bytes(customer.user)
    remove(customer)
    assert_removed(cluster, markers)
    # Erased sessions are evicted again, without their tags and under a pseudonym.
    wait_evicted(cluster, 2 if remove is erase else 0)
    with contextlib.closing(sqlite3.connect(back_up(cluster[1]))) as database:
        rows = {table: database.execute(f"SELECT * FROM t{table}").fetchall() for table in TABLES}
    assert not any(customer.user in row for table in rows.values() for row in table)
    assert not rows[147]
    assert any(rows.values()) == (remove is erase)


def test_an_edit_that_is_withheld_from_a_program_reaches_a_person(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=EAGER)
    desk = make_desk(cluster, standin, botProgram={
        "enabled": True, "handoverCommands": ["/agent"], "idleSeconds": 1})
    program, user = BotApi(cluster[1].url + PROGRAM_PATH, desk.token), new_user()

    def send(kind, text):
        message = {"message_id": 1, "date": 1, "from": {"id": user, "first_name": "Customer"},
                   "chat": {"id": user, "type": "private"}, "text": text}
        assert desk.post_update(telegram.update(new_update_id(), kind, message)).status == 200

    send("message", "/agent")
    program.call("takeBackChat", chat_id=user)
    wait_evicted(cluster, 1)
    send("edited_message", "Ship it to Linz")
    summary = desk.admin.get(f"/api/v1/projects/{desk.id}/customers/{user}/summary", fresh=1)
    assert summary["session"]["state"] == "unassigned"
    assert program.poll() == []
