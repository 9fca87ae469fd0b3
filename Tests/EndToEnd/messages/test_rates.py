"""Telegram's rates, by when calls arrive at the stand-in."""

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until

ALL = ("view", "reply", "transfer")
SECOND = 1000
# A bot sends this many messages at once, and then at most one per interval, in milliseconds.
BURST, INTERVAL = 5, 36


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(own_telegram=True)


@pytest.fixture
def desk(node):
    """One agent who sees everything."""
    # A new leader pauses for a second before it sends.
    node.advance(1)
    return Desk(node, node.standin, ["Ana"], permissions=ALL,
                limits={"openLimit": 0, "newPerMinute": 0})


def begin(desk, count):
    """Customers who can be written to, with their sessions: pairs of user and session id."""
    users = [new_user() for _ in range(count)]
    for user in users:
        desk.standin.customer_opens(desk.bot, user)
        desk.write(user, "Hello")
    sessions = {each["customer"]["id"]: each["id"] for each in desk.all_sessions()}
    return [(user, sessions[str(user)]) for user in users]


def reply(desk, session, text, node=1):
    desk.browser("Ana", node).post(f"/api/v1/sessions/{session}/reply", {"text": text})


def calls(desk):
    """(chat, milliseconds) of every message that the stand-in was asked to send."""
    return [(call["chat"], call["milliseconds"])
            for call in desk.standin.get(f"/standin/bots/{desk.bot}/calls")
            if call["method"] == "sendmessage"]


def present(desk, user):
    """The stand-in's time, from a call of the test's own. A reply's call may arrive late."""
    desk.standin.post(f"/bot{desk.token}/sendChatAction", {"chat_id": user, "action": "typing"})
    return desk.standin.get(f"/standin/bots/{desk.bot}/calls")[-1]["milliseconds"]


def most_in_a_second(times):
    times = sorted(times)
    return max(sum(start <= each < start + SECOND for each in times) for start in times)


@pytest.mark.alone
def test_a_bot_calls_30_times_a_second_at_most_also_in_the_first(desk):
    pairs = begin(desk, 75)
    start = present(desk, pairs[0][0])
    for place, (_, session) in enumerate(pairs):
        reply(desk, session, "Hello", place % 3 + 1)
    wait_until("all came", lambda: len(calls(desk)) >= len(pairs), 30)
    found = calls(desk)
    assert len(found) == len(pairs), "none was refused by the rate of the stand-in"
    assert most_in_a_second([at for _, at in found]) <= 30
    # The calls are spread out, so that few are in doubt when Telegram or the leader fails.
    times = sorted(at - start for _, at in found)
    assert all(at >= (place - BURST) * INTERVAL for place, at in enumerate(times)), times


def test_a_chat_gets_a_call_a_second_at_most(desk):
    pairs = begin(desk, 3)
    start = present(desk, pairs[0][0])
    for number in range(4):
        for _, session in pairs:
            reply(desk, session, f"Part {number}", number % 3 + 1)
    for count in (3, 6, 9):
        wait_until("a call for each chat", lambda: len(calls(desk)) >= count)
        # Less than the pause, so that a call that comes too early shows.
        desk.cluster.advance(0.75)
    wait_until("all came", lambda: len(calls(desk)) >= 12)
    for user, _ in pairs:
        times = [at - start for chat, at in calls(desk) if chat == user]
        assert len(times) == 4
        assert all(at >= place * SECOND for place, at in enumerate(times)), times
