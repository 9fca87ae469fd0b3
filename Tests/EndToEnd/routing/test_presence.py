"""Pages that are hidden, consoles that are silent, and what leases cost."""

import time

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until
from driver.websocket import Closed, LiveFeed, WebSocket


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


def owner(desk, user):
    """The name of who has a customer's session."""
    session = desk.session_of(user)
    return session["owner"]["name"] if session and session["owner"] else None


def test_a_hidden_page_that_comes_back_is_given_nothing(new_desk):
    desk = new_desk("Ana", permissions=("view", "reply", "transfer", "manage"))
    # It says nothing more: whether a page is visible is in the request.
    feed = LiveFeed(desk.browser("Ana"), visible=None, hidden=3600)
    desk.feeds["Ana"] = feed
    feed.wait_for("hello", lambda event: event["type"] == "hello")
    wait_until("she is there", lambda: desk.presence("Ana") == "hidden")
    user = new_user()
    desk.write(user, "Hello")
    assert owner(desk, user) is None
    feed.show(False)
    desk.write(user, "Anybody?")
    assert owner(desk, user) is None
    feed.show(True)
    wait_until("it is given", lambda: owner(desk, user) == "Ana")


def test_a_page_hidden_for_less_than_the_grace_receives_the_rest_of_it(node):
    desk = Desk(node, None, ["Ana"], permissions=("view", "reply", "transfer", "manage"))
    desk.feeds["Ana"] = LiveFeed(desk.browser("Ana"), visible=None, hidden=45)
    wait_until("she is there", lambda: desk.presence("Ana") == "receiving")
    node.advance(15, step=5)
    wait_until("the grace is over", lambda: desk.presence("Ana") == "hidden", 10)
    user = new_user()
    desk.write(user, "Hello")
    assert owner(desk, user) is None
    desk.close()


class SilentSocket(WebSocket):
    """A console that reads and never says a word, not even pong."""

    def _send(self, opcode, payload):
        pass


def test_pings_every_10_seconds_silence_ends_after_35_and_all_leases_are_one_entry(node):
    def now():
        return time.monotonic() + node.skipped

    desk = Desk(node, None, ["Ana"])
    api = desk.browser("Ana")
    feeds = [LiveFeed(api) for _ in range(12)]
    for feed in feeds:
        feed.wait_for("hello", lambda event: event["type"] == "hello")
    wait_until("she is there", lambda: desk.presence("Ana") == "receiving")
    node.settle()
    begun, before = now(), int(node[1].status()["applied"])
    silent = SilentSocket(api.url, "/api/v1/live", {"Cookie": api.cookie})
    with pytest.raises(Closed):
        while now() < begun + 40:
            # The last two seconds take real time, so that the end is seen exactly.
            if now() < begun + 33:
                node.advance(1)
            silent.read(0 if now() < begun + 33 else 0.2)
            for feed in feeds:
                feed.socket.read(0)
    assert now() - begun >= 35
    assert silent.pings == 3
    assert all(feed.socket.pings in (3, 4) for feed in feeds)
    # Three or four renewals, the silent one's opening and end, and moments that fell due.
    assert int(node[1].status()["applied"]) - before < len(feeds)
    for feed in feeds:
        feed.close()
