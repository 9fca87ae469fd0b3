"""Responses depend only on what the caller may see; docs/reference/api.md lists the exceptions.

Two clusters are built from one seed, and one of them gets hidden data. The responses to every
operation except signing in and out must then be equal, for an agent, a manager and their API
tokens. VISIBILITY_SEEDS=20 tries more seeds.
"""

import contextlib
import itertools
import json
import os
import random
import re
import signal
import urllib.parse

import pytest
from api_description import body_fields, operation_names
from driver import telegram
from driver.consoles import Consoles
from driver.seeding import SECRET
from driver.waiting import wait_until
from driver.websocket import LiveFeed
from hurrying import journal_start
from keep_alive import Connection
from twin_worlds import BROWSER, FIRST_ID, HIDDEN_WORDS, UNUSED_ID, WORDS, World

SEEDS = range(int(os.environ.get("VISIBILITY_SEEDS", "1")))
# These replace or end the caller's sign-in. The live feed has its own tests below.
NOT_COMPARED = {
    "/sign-in", "/sign-in/move", "/sign-in/link", "/sign-in/link/check", "/sign-out", "/me/move",
    "/live", "/me/two-factor/secret"}
# Log indexes, measured durations and random values.
VOLATILE = {
    "journal", "onlineSeconds", "meanOpen", "median", "p90", "expectedWaitSeconds", "secret",
    "medianWaitSeconds", "p95WaitSeconds", "longestWaitSeconds", "unassignedSeconds", "fingerprint",
    "finishedAt", "finishedIndex", "erasedThrough", "done",
}
LEASE_RENEWAL_SECONDS = 10
WEBHOOK_HEADERS = {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET}


@contextlib.contextmanager
def online(world):
    """Keeps Wei's console open."""
    with Consoles([world.browsers["Wei"]], [world.url]):
        path = f"/api/v1/agents/{world.ids['Wei']}"
        wait_until("Wei is online", lambda: world.admin.get(path)["presence"] == "receiving")
        yield world


@pytest.fixture
def world(new_cluster, standin):
    """One cluster with both projects and no sessions."""
    with online(World(new_cluster, standin)) as made:
        made.add_other_project()
        yield made


@contextlib.contextmanager
def connections(world, count):
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(contextlib.closing(Connection(world.url))) for _ in range(count)]


def normalized(value, key=""):
    """An answer without its times, log indexes, generated ids and ports."""
    if isinstance(value, dict):
        return {k: normalized(v, k) for k, v in value.items() if k not in VOLATILE}
    if isinstance(value, list | tuple):
        return [normalized(each, key) for each in value]
    if isinstance(value, str) and key != "next":
        value = re.sub(r"\d{4}-\d\d-\d\dT[\d:.]+Z|\d+ (seconds?|minutes?)|/start \S+", "*", value)
        return re.sub(r"\d{3,}", "#", value)
    return value is not None if key == "next" else value


def targets(world, kind, hidden_from):
    """Ids for a path, by label. A hidden id is an unused one where the world has no such thing."""
    if kind == "sessions":
        hidden = world.hidden_sessions[:6] or [UNUSED_ID] * 6
        return [*((f"hidden {n}", each) for n, each in enumerate(hidden)),
                *((f"visible {n}", each) for n, each in enumerate(world.sessions[:3]))]
    if kind == "agents":
        hidden = [("hidden", world.ids.get("Zoe", UNUSED_ID))] if hidden_from == "Ana" else []
        return [*hidden, *((name, world.ids[name]) for name in ("Ana", "Wei"))]
    if kind in world.home:
        return [("hidden", (world.other or {}).get(kind, UNUSED_ID)), ("own", world.home[kind])]
    return [("unused", UNUSED_ID)]


def variants(world, method, path, start):
    """The queries of a GET, or the bodies of another operation."""
    other = world.other or dict.fromkeys(world.home, UNUSED_ID)
    stranger = world.ids.get("Zoe", UNUSED_ID)
    projects = [{}, {"project": other["projects"]}, {"project": world.home["projects"]}]
    rules = [
        [{"name": "a", "value": "b", "project": other["projects"]}],
        [{"name": "a", "value": "b", "project": world.home["projects"], "pool": other["pools"]}]]
    links = [{"pool": other["pools"]}, *({"rules": each} for each in rules)]
    new_link = {"code": "new", "name": "new", "project": world.home["projects"]}
    texts = [{"text": word} for word in (*WORDS, *HIDDEN_WORDS, "41112", "41113", "refund zebra")]
    texts += [{"text": "customer"}]
    filters = [{}, {"status": "completed"}, {"agent": world.ids["Wei"]}, {"link": other["links"]}]
    known = {
        "GET /sessions": [
            {"list": name, "limit": limit, **project} for limit in (1, 2, 50)
            for name in ("mine", "snoozed", "waiting", "completed", "all", "alerted", "undelivered")
            for project in projects],
        "GET /search": [
            {"limit": limit, **query, **project} for limit in (1, 50)
            for query in texts + filters for project in projects],
        "GET /audit": [{"limit": 3, **project} for project in projects],
        "GET /sessions/{id}/history": [{}, {"from": world.sessions[-1]}],
        "POST /sessions/{id}/transfer": [{"version": 2, "to": stranger}, {"to": "any"}],
        "POST /sessions/{id}/files": [{}],
        "POST /projects/{id}/what-if": [{"from": start, "changes": {"openLimit": 1}}],
        "POST /links": [
            {**new_link, "project": other["projects"]}, *({**new_link, **e} for e in links)],
        "PUT /links/{id}": links,
    }
    if method == "GET":
        return known.get(f"GET {path}", [{}, {"limit": 1}, {"limit": "x"}])
    # An unknown field would be refused before the operation could reveal anything.
    fields = body_fields(method, f"/api/v1{path}")
    return known.get(f"{method} {path}", [
        {name: value for name, value in body.items() if name in fields} for body in (
            {}, {"version": 99}, {"version": 2, "text": "Hello", "blocked": False, "name": "Ana"})])


def operations():
    """Every operation of the API: reads first, deletions last."""
    order = ("GET", "PUT", "POST", "PATCH", "DELETE")
    found = [name.replace("/api/v1", "").split() for name in operation_names()]
    return sorted((each for each in found if each[1] not in NOT_COMPARED),
                  key=lambda each: order.index(each[0]))


def pages(client, headers, method, target, variant):
    """The answer to a request, and to those for its further pages."""
    found, query, sent = [], variant, b""
    if method != "GET":
        query, sent = {}, json.dumps(variant).encode()
        headers = {**headers, "Content-Type": "application/json"}
    if target.endswith("/files"):
        query = {"kind": "document", "name": "a"}
    while True:
        answer = client.request(
            method, f"/api/v1{target}?{urllib.parse.urlencode(query)}", headers, sent)
        body = json.loads(answer.body) if "json" in answer.headers.get("content-type", "") else None
        found.append((answer.status, "etag" in answer.headers, body))
        if not isinstance(body, dict) or not body.get("next"):
            return found
        query = {**query, "cursor": body["next"]}


def wait_outbox_empty(monitor):
    """A reply fails after its request has returned, and that changes its session."""
    wait_until("the outbox is empty", lambda: set(re.findall(
        rb"\nroundhouse_project_outbox_messages\{.*\} (\d+)",
        monitor.request("GET", "/metrics").body)) == {b"0"})


def answers(world, name, start):
    """What an agent's sign-in and API token are told, by request."""
    common = {"Origin": world.url, "Accept": "application/json"}
    callers = {"sign-in": {**common, "Cookie": world.browsers[name].cookie},
               "token": {**common, **world.token_for(name)}}
    told = {}
    with (connections(world, 1) as [client],
          contextlib.closing(Connection(f"http://{world.cluster[1].operations}")) as monitor):
        for (method, path), caller in itertools.product(operations(), callers):
            if path.endswith("/what-if"):
                # The journal must have the claims and transfers of earlier operations.
                world.cluster.settle()
            ids = targets(world, path.split("/")[1], name) if "{id}" in path else [("", "")]
            for (label, each), (number, variant) in itertools.product(
                    ids, enumerate(variants(world, method, path, start))):
                target = path.replace("{id}", each).replace("{user}", str(telegram.FIRST_USER + 50))
                target = re.sub(r"{\w+}", "0" if "{ordinal}" in path else UNUSED_ID, target)
                found = pages(client, callers[caller], method, target, variant)
                told[method, path, label, number, caller] = found
                if method != "GET" and found[0][0] < 300:
                    wait_outbox_empty(monitor)
    return told


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", ["Ana", "Mia"], ids=["agent", "manager"])
def test_clusters_that_differ_in_hidden_data_give_the_same_answers(
        new_cluster, standin, name, seed):
    told = []
    for hidden_from in (None, name):
        with online(World(new_cluster, standin, FIRST_ID)) as world:
            # The console's permission to notify reaches the log with its next lease renewal.
            world.cluster.advance(LEASE_RENEWAL_SECONDS)
            checkup = f"/api/v1/projects/{world.home['projects']}/checkup"
            wait_until("Wei may be notified", lambda w=world, path=checkup: (
                "does not allow notifications" not in str(w.admin.get(path))))
            start = journal_start(world.admin, world.home["projects"])
            world.fill(seed, hidden_from)
            told.append(answers(world, name, start))
    without, with_hidden = told
    assert {status for each in without.values() for status, _, _ in each} >= {200, 201, 403, 404}
    different = [key for key in without if without[key] != with_hidden[key]
                 and normalized(without[key]) != normalized(with_hidden[key])]
    assert not different, "\n".join([
        *sorted({f"{method} {path}" for method, path, *_ in different}), str(different[0]),
        *(json.dumps(normalized(each[different[0]])) for each in told)])


def test_no_cursor_confirms_a_guess_about_another_project(world):
    world.write(world.other, 1, "my card is 4111222233334444")
    world.write(world.other, 2, "4111222233334444 again")
    world.open_session(world.home, 3, world.click(world.home))
    world.write(world.home, 3, "guesses: 41110 41111 41112", 2)
    world.cluster.settle()
    for guess in ("41110", "41111", "41112"):
        page = world.browsers["Ana"].get("/api/v1/search", text=guess, limit=1)
        assert (len(page["items"]), page["next"]) == (1, None), guess


def test_pages_are_full_behind_thousands_of_hidden_sessions_and_texts(world):
    world.add_visible_session(random.Random(0), 2, "a note")
    world.write(world.home, 3, world.click(world.home))
    world.write(world.home, 3, "needle", 2)
    # One page of search results examines 2,000 sessions and 4,000 hits.
    with connections(world, 100) as clients:
        for first in range(1, 4201, len(clients)):
            for number, client in enumerate(clients, first):
                user = telegram.FIRST_USER + 100 + number % 2100
                client.send("POST", f"/telegram/{world.home['projects']}", WEBHOOK_HEADERS,
                            telegram.message_update(1000 + number, user, "needle", number))
            assert {client.receive().status for client in clients} == {200}
    world.cluster.settle()
    ana = world.browsers["Ana"]
    for path, query, count in [
            ("sessions", {"list": "all"}, 2), ("sessions", {"list": "completed"}, 1),
            ("search", {}, 2), ("search", {"text": "needle"}, 1)]:
        page = ana.get(f"/api/v1/{path}", **query)
        assert (len(page["items"]), page["next"]) == (count, None), query
    node = world.cluster[1]
    node.stop()
    node.start()
    node.wait_ready()
    assert [each["id"] for each in ana.sessions("completed")] == world.sessions


@pytest.mark.long
def test_a_page_of_clicks_is_full_behind_many_clicks_of_another_project(world):
    with connections(world, 1) as [client]:
        world.click(world.home)
        for _ in range(20_100):
            client.request("GET", "/other", BROWSER)
    path = f"/api/v1/links/{world.other['links']}"
    wait_until("counted", lambda: world.admin.get(path)["humanClicks"] == 20_100, 60)
    page = world.browsers["Mia"].get(f"/api/v1/links/{world.home['links']}/clicks")
    assert (len(page["items"]), page["next"]) == (1, None)


def test_hidden_work_does_not_change_an_agents_etag(world):
    mia = world.browsers["Mia"]
    # `onlineSeconds` is part of the ETag, so the session goes to somebody who is offline.
    world.add_agent("Zoe")
    path = f"/api/v1/agents/{world.ids['Zoe']}"
    world.admin.put(f"/api/v1/projects/{world.other['projects']}/members", [
        {"agent": world.ids["Zoe"], "permissions": ["reply"], "inScope": True}])
    tag = mia.send("GET", path).headers["ETag"]
    world.change("Zoe", world.open_session(world.other, 1, "Hello"), "claim")
    assert world.admin.get(path)["openSessions"] == 1
    assert mia.attempt("GET", path, headers={"If-None-Match": tag}).status == 304


def test_another_projects_names_do_not_come_in_through_links(world):
    world.admin.put(f"/api/v1/links/{world.other['links']}", {"name": "zebra"})
    world.admin.put(f"/api/v1/projects/{world.other['projects']}", {"name": "zebra"})
    world.admin.put(f"/api/v1/links/{world.home['links']}", {
        "rules": [{"name": "to", "value": "b", "project": world.other["projects"]}]})
    session = world.open_session(world.home, 1, world.click(world.other))
    project = f"/projects/{world.home['projects']}"
    for path in (f"/sessions/{session}", f"/sessions/{session}/history", f"{project}/checkup",
                 f"{project}/customers/{telegram.FIRST_USER + 1}"):
        assert b"zebra" not in world.browsers["Mia"].send("GET", f"/api/v1{path}").body, path
    assert b"zebra" in world.admin.send("GET", f"/api/v1{project}/checkup").body


def assert_nothing_was_heard(world, feed):
    """The first news on a feed is a visible session that is opened now."""
    session = world.open_session(world.home, 3, world.click(world.home))
    feed.wait_for("the visible session", lambda event: event["type"] in ("session", "refresh"))
    feed.close()
    heard = [event for event in feed.events if event["type"] not in ("hello", "agent")]
    assert heard[0]["type"] == "session" and heard[0]["session"]["id"] == session, heard[0]


def test_a_console_hears_nothing_of_hidden_sessions(world):
    rng = random.Random(0)
    world.add_hidden_session(rng, world.home, 1)
    feed = LiveFeed(world.browsers["Ana"])
    world.admin.post(f"/api/v1/sessions/{world.hidden_sessions[0]}/remarks", {"text": "zebra"})
    world.write(world.home, 1, "The customer reopens the session", 3)
    world.add_hidden_session(rng, world.home, 2)
    assert_nothing_was_heard(world, feed)


def test_a_console_hears_nothing_of_another_projects_flood(world):
    feed = LiveFeed(world.browsers["Ana"])
    feed.wait_for("the greeting", lambda event: event["type"] == "hello")
    node = world.cluster[1]
    with connections(world, 450) as clients:
        for client in clients:
            client.request("GET", "/healthz")
        # The node is paused, so that it finds all webhooks at once.
        node.signal(signal.SIGSTOP)
        for user, client in enumerate(clients, 100):
            client.send("POST", f"/telegram/{world.other['projects']}", WEBHOOK_HEADERS,
                        telegram.message_update(user, user, "Hi"))
        node.signal(signal.SIGCONT)
        assert {client.receive().status for client in clients} == {200}
    assert_nothing_was_heard(world, feed)
