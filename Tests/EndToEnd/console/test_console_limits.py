"""Bounds of consoles: how many a node takes, and how much one may leave unread."""

import re
import urllib.request

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until
from driver.websocket import HandshakeError, LiveFeed

LIMITS = {"consoles": 2, "consoleQueueBytes": 64 << 10}


@pytest.fixture
def desk(new_cluster):
    """One agent who sees everything, at a cluster of one with tight limits."""
    cluster = new_cluster(nodes=1, changes={"limits": LIMITS})
    desk = Desk(cluster, None, ["Ana"], permissions=("view", "reply"))
    yield desk
    desk.close()


def dropped(node):
    """How often a console was left out for not reading."""
    with urllib.request.urlopen(f"http://{node.operations}/metrics", timeout=5) as answer:
        found = re.search(rb"^roundhouse_consoles_dropped_total (\d+)", answer.read(), re.M)
    return int(found[1])


def test_one_console_too_many_is_refused_until_another_closes(desk):
    desk.open_console("Ana")
    second = LiveFeed(desk.browser("Ana"))
    with pytest.raises(HandshakeError) as refusal:
        LiveFeed(desk.browser("Ana"))
    assert refusal.value.status == 503
    second.close()
    wait_until("it is gone", lambda: desk.cluster[1].status()["consoles"] == 1)
    LiveFeed(desk.browser("Ana")).close()


def test_a_console_that_does_not_read_is_left_out_and_reads_anew(desk):
    feed = desk.open_console("Ana")

    def is_left_out():
        # 16 KiB each: the kernel's buffers take some megabytes first.
        for _ in range(5):
            desk.write(new_user(), "\N{GRINNING FACE}" * 4000)
        return dropped(desk.cluster[1])

    wait_until("its queue is full", is_left_out, 60)
    feed.wait_for("refresh", lambda event: event["type"] == "refresh", 30)
    assert desk.cluster[1].status()["consoles"] == 1, "it keeps its connection"
