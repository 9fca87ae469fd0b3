"""Agents who only have to be online, and so need no browser."""

import contextlib
import threading

from driver.waiting import wait_until
from driver.websocket import Closed, LiveFeed


def stay_online(office, name):
    """Keeps an agent online until the node stops."""
    api = office.api_of(name)
    feed = LiveFeed(api)

    def answer_pings():
        with contextlib.closing(feed), contextlib.suppress(Closed, OSError):
            while True:
                feed.socket.read()

    threading.Thread(target=answer_pings, daemon=True).start()
    wait_until(f"{name} is online",
               lambda: api.get("/api/v1/me")["agent"]["presence"] == "receiving")
