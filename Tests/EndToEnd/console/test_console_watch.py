"""The `watch` message, which limits the live feed to what a client displays."""

import time

import pytest
from desk import Desk, new_user
from driver.websocket import Closed, LiveFeed


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture
def desk(node):
    """Ana gets every session, and Mia sees them."""
    desk = Desk(node, None, ["Ana", "Mia"])
    desk.admin.put(f"/api/v1/projects/{desk.id}/members", [
        {"agent": desk.ids[name], "permissions": each, "inScope": True}
        for name, each in (("Ana", ["reply"]), ("Mia", ["view"]))])
    desk.open_console("Ana")
    yield desk
    desk.close()


def watch(feed, sessions=(), shows_all=False, **more):
    """Sends `watch`, and keeps only the events that arrive from then on."""
    feed.events.clear()
    feed.socket.send_json({"type": "watch", "sessions": list(sessions), "all": shows_all, **more})
    confirmation = feed.wait_for("watching", lambda event: event["type"] == "watching")
    assert confirmation == {"type": "watching", "all": shows_all}


def previews(feed):
    return [e["session"]["lastMessage"]["text"] for e in feed.events if e["type"] == "session"]


def items(feed):
    return [e["item"].get("text") for e in feed.events if e["type"] == "item"]


def new_session(desk, text, *feeds):
    """Opens a session, which every feed gets after all earlier changes."""
    user = new_user()
    desk.write(user, text)
    for feed in feeds:
        feed.wait_for(text, lambda _, feed=feed: text in previews(feed))
    return user, desk.session_of(user)["id"]


def test_a_feed_gets_only_what_it_displays_or_counts(desk):
    ana, mia, plain = desk.feeds["Ana"], *(LiveFeed(desk.browser("Mia")) for _ in range(2))
    watch(ana)
    watch(mia)
    user, _ = new_session(desk, "First", ana, mia, plain)
    desk.write(user, "Second")
    new_session(desk, "Other", ana, mia, plain)
    assert previews(mia) == ["First", "Other"]
    assert "Second" in previews(ana)
    assert "Second" in previews(plain)
    assert "Second" in items(plain)
    assert items(ana) == items(mia) == []

    watch(mia, shows_all=True)
    assert previews(mia) == ["Second"]
    desk.write(user, "Third")
    mia.wait_for("the preview", lambda _: "Third" in previews(mia))
    watch(mia)
    desk.browser("Ana").act(desk.session_of(user), "complete")
    mia.wait_for("the completion", lambda e: e.get("session", {}).get("state") == "completed")


def test_naming_a_session_replays_its_items_after_an_index(desk):
    mia = LiveFeed(desk.browser("Mia"))
    watch(mia)
    user, session = new_session(desk, "First", mia)
    after = mia.events[-1]["index"]
    desk.write(user, "Second")
    new_session(desk, "Other", mia)
    newest = mia.events[-1]["index"]
    watch(mia, [session], after=after)
    assert previews(mia) == items(mia) == ["Second"]
    assert all(int(event.get("index", newest)) >= int(newest) for event in mia.events)
    desk.write(user, "Third")
    mia.wait_for("the item", lambda _: items(mia) == ["Second", "Third"])


def test_naming_a_session_needs_the_permission_to_see_it(desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}/members", [
        {"agent": desk.ids[name], "permissions": ["reply"], "inScope": True}
        for name in ("Ana", "Mia")])
    user, session = new_session(desk, "First")
    mia = LiveFeed(desk.browser("Mia"))
    watch(mia)
    desk.write(user, "Second")
    watch(mia, [session], shows_all=True, after="0")
    assert previews(mia) == items(mia) == []


def test_an_invalid_watch_closes_the_connection_with_a_reason(desk):
    for fields in ({"sessions": ["1"] * 201}, {"sessions": [1]}, {"all": None}, {"after": "x"}):
        feed = LiveFeed(desk.browser("Mia"))
        feed.socket.send_json({"type": "watch", "sessions": [], "all": False, **fields})
        with pytest.raises(Closed, match="1008 watch needs sessions"):
            feed.wait_for("the end", lambda event: event["type"] == "watching")


def test_a_busy_list_arrives_in_batches_and_ends_with_the_last_change(desk):
    mia = LiveFeed(desk.browser("Mia"))
    watch(mia, shows_all=True)
    begun = time.monotonic()
    user, _ = new_session(desk, "0", mia)
    for number in range(1, 20):
        desk.write(user, str(number))
    mia.wait_for("the last preview", lambda _: "19" in previews(mia))
    # Four batches leave at once, and then one every 100 ms.
    assert len(previews(mia)) <= 5 + 10 * (time.monotonic() - begun)
