"""Waits that skip time on a cluster made with `own_telegram`. On others, they take real time."""

import json
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta

from driver.waiting import wait_until

# Covers the usual pauses between Bot API calls. No call in progress times out within it.
WITHIN_SECONDS = 10


def hurry_until(desk, what, condition, within=WITHIN_SECONDS):
    """Waits for a condition, and skips up to `within` seconds meanwhile."""
    if getattr(desk.cluster, "standin", None):
        return desk.cluster.advance_until(what, condition, within)
    return wait_until(what, condition)


def hurried(desk, call, within):
    """The result of a request whose response waits for one of the node's timers."""
    with ThreadPoolExecutor(1) as pool:
        response = pool.submit(call)
        hurry_until(desk, "the response", response.done, within)
        return response.result()


def button(desk, user, label):
    """Waits until the customer sees an inline button, and returns it."""
    hurry_until(desk, f"the button {label!r}", lambda: f'"text": {json.dumps(label)}' in json.dumps(
        [message.get("reply_markup") for message in desk.standin.chat(desk.bot, user)]))
    return desk.standin.button(desk.bot, user, label)


def press(desk, user, label):
    """Presses an inline button once it is there. Returns the bot's notice."""
    return desk.standin.press(desk.bot, user, button(desk, user, label))


def prompt(desk, user):
    """Waits for a message that asks the customer to reply, and returns its ID."""
    return hurry_until(
        desk, "the prompt", lambda: desk.standin.screen(desk.bot, user)["force_reply"])


def log_time(desk, **later):
    """The cluster's present time, moved by the arguments of a `timedelta`."""
    now = datetime.fromisoformat(desk.admin.get("/api/v1/cluster")["logTime"])
    return now + timedelta(**later)


def journal_start(admin, project):
    """A recent moment from which a node can replay a project, once its routing journal has begun.
    It is read from log time, which may be behind the wall clock."""
    def covered():
        now = datetime.fromisoformat(admin.get("/api/v1/cluster")["logTime"])
        start = (now - timedelta(milliseconds=1)).isoformat(timespec="milliseconds")
        body = {"from": start, "changes": {"openLimit": 1}}
        answer = admin.attempt("POST", f"/api/v1/projects/{project}/what-if", body)
        return answer.status == 200 and start

    return wait_until("the journal has begun", covered, 30)
