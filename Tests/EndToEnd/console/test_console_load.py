"""Live updates under load: bursts, a stalled reader and as many consoles as a node holds."""

import json
import re
import resource
import selectors
import socket
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until
from driver.websocket import LiveFeed

CONSOLES = 2000
UNLIMITED = {"openLimit": 0, "newPerMinute": 0}


@pytest.fixture
def cluster(new_cluster):
    """One node with default limits."""
    return new_cluster(nodes=1)


def permit(desk, **permissions):
    """Sets the project's members."""
    desk.admin.put(f"/api/v1/projects/{desk.id}/members", [
        {"agent": desk.ids[name], "permissions": each, "inScope": True}
        for name, each in permissions.items()])


def overflows(node):
    """How often a console's backlog has overflowed."""
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=5) as answer:
        return int(re.search(rb"\nroundhouse_consoles_dropped_total (\d+)", answer.read())[1])


def of_type(feed, kind):
    """The events of one type that a feed has read."""
    return [event for event in feed.events if event["type"] == kind]


def customers(feed):
    """The customers whose sessions a feed has reported."""
    return {int(event["session"]["customer"]["id"]) for event in of_type(feed, "session")}


def wait_for_text(feed, text):
    """Reads until a history item has this text."""
    feed.wait_for(text, lambda e: e["type"] == "item" and e["item"].get("text") == text, 90)


def test_a_burst_reaches_the_manager_and_reloads_nobody(cluster):
    desk = Desk(cluster, None, ["Ana", "Wei", "Mia"], limits=UNLIMITED)
    permit(desk, Ana=["reply"], Wei=["reply"], Mia=["view"])
    wei, own = desk.open_console("Wei"), new_user()
    desk.write(own, "First")
    desk.browser("Wei").put("/api/v1/me/presence", {"away": True})
    ana, mia = desk.open_console("Ana"), LiveFeed(desk.browser("Mia"))
    users = [new_user() for _ in range(1000)]
    with ThreadPoolExecutor(32) as pool:
        readers = [
            pool.submit(wait_for_text, feed, text)
            for feed, text in ((mia, "Last"), (wei, "Last"), (ana, "Last for Ana"))]
        list(pool.map(lambda user: desk.write(user, "Burst"), users))
        desk.write(users[0], "Last for Ana")
        desk.write(own, "Last")
        for reader in readers:
            reader.result()
    assert customers(wei) == {own}
    assert customers(ana) == set(users)
    assert customers(mia) >= set(users)
    # The rest of the last batch may still be on its way.
    desk.write(own, "End")
    wait_for_text(mia, "End")
    assert sum(e["item"].get("text") == "Burst" for e in of_type(mia, "item")) == len(users)
    indexes = [int(event["index"]) for event in mia.events[1:] if "index" in event]
    assert indexes == sorted(indexes)
    assert not [feed for feed in (ana, wei, mia) if of_type(feed, "refresh")]


def test_only_the_stalled_reader_overflows(cluster):
    desk = Desk(cluster, None, ["Mia", "Zoe"], permissions=("view",))
    stalled, reading = LiveFeed(desk.browser("Mia")), LiveFeed(desk.browser("Zoe"))
    stalled.socket.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 64 << 10)
    users = []

    def has_overflowed():
        for _ in range(10):
            users.append(new_user())
            desk.write(users[-1], "\N{GRINNING FACE}" * 4000)
        return overflows(cluster[1])

    with ThreadPoolExecutor(1) as pool:
        reader = pool.submit(wait_for_text, reading, "Last")
        wait_until("a backlog overflows", has_overflowed, 80)
        desk.write(users[0], "Last")
        reader.result()
    assert customers(reading) == set(users) and not of_type(reading, "refresh")
    stalled.wait_for("refresh", lambda event: event["type"] == "refresh", 30)
    desk.write(users[0], "After the reload")
    wait_for_text(stalled, "After the reload")
    assert overflows(cluster[1]) == 1


def test_an_administrator_hears_of_a_project_created_later(cluster):
    Desk(cluster, None, ["Ana"])
    feed = LiveFeed(cluster.admin)
    feed.wait_for("hello", lambda event: event["type"] == "hello")
    later = Desk(cluster, None, ["Wei"])
    later.write(new_user(), "Hello")
    wait_for_text(feed, "Hello")
    assert later.id in {event["project"]["id"] for event in of_type(feed, "project")}


def wait_for_all(feeds, text):
    """Reads all feeds until each has a session with this last message; none may have to reload."""
    with selectors.DefaultSelector() as selector:
        for feed in feeds:
            selector.register(feed.socket, selectors.EVENT_READ, feed)
        while selector.get_map():
            ready = selector.select(60)
            assert ready, f"{len(selector.get_map())} consoles were not notified"
            for key, _ in ready:
                # `read` uses select(2), which cannot wait for this many descriptors.
                stream = key.data.socket
                data = stream.socket.recv(1 << 18)
                assert data, "the node closed a console"
                stream.buffer += data
                events = [json.loads(message) for message in stream._take()]
                assert "refresh" not in {event["type"] for event in events}
                if any(e["type"] == "session" and e["session"]["lastMessage"]["text"] == text
                       for e in events):
                    selector.unregister(stream)


@pytest.mark.long
@pytest.mark.alone
def test_two_thousand_consoles_are_notified_and_catch_up_after_reconnecting(cluster):
    """One process must read all consoles within the 35 seconds of silence that a node allows."""
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))
    desk = Desk(cluster, None, [f"Agent{number}" for number in range(80)], permissions=("view",))
    browsers = [desk.browser(name) for name in desk.browsers]

    def connect(after=None):
        with ThreadPoolExecutor(32) as pool:
            return list(pool.map(
                lambda number: LiveFeed(browsers[number % len(browsers)], after, visible=None),
                range(CONSOLES)))

    feeds = connect()
    assert cluster[1].status()["consoles"] == CONSOLES
    desk.write(new_user(), "To everybody")
    wait_for_all(feeds, "To everybody")
    index = cluster[1].status()["applied"]
    for feed in feeds:
        feed.socket.abort()
    wait_until("all are closed", lambda: cluster[1].status()["consoles"] == 0, 60)
    desk.write(new_user(), "Missed")
    feeds = connect(index)
    wait_for_all(feeds, "Missed")
    for feed in feeds:
        feed.socket.abort()
