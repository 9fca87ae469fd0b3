"""Agents' answers on their way out, through the stand-in of the Bot API."""

import contextlib
import socket
import subprocess

import pytest
from desk import Desk, new_user
from driver.processes import binary
from driver.waiting import wait_until
from hurrying import hurry_until
from node_control import follower, lose_leader, next_leader
from test_edits import call_times

ALL = ("view", "reply", "transfer")


@pytest.fixture(scope="module")
def three(module_cluster):
    cluster = module_cluster(nodes=3, own_telegram=True)
    return Desk(cluster, cluster.standin, ["Ana"], permissions=ALL,
                limits={"openLimit": 0, "newPerMinute": 0})


@pytest.fixture
def desk(three):
    """One agent, who claims what waits by answering it. Stopped nodes run again."""
    three.cluster.start()
    return three


def begin(desk, text="Hello"):
    """A customer of the stand-in writes; gives (user, session)."""
    user = new_user()
    desk.write(user, text)
    # The bot may write to who has written to it.
    desk.standin.post(f"/standin/customers/{user}/send", {"bot": desk.bot, "text": "/start"})
    return user, desk.session_of(user)


def reply(desk, session, text, node=1):
    """The agent answers; gives the outbox id."""
    return desk.browser("Ana", node).post(
        f"/api/v1/sessions/{session['id']}/reply", {"text": text})["outbox"]


def outbound(desk, session, node=1):
    """(text, delivery, failure) of every answer, in order."""
    return [
        (item["text"], item["delivery"], item.get("failure"))
        for item in desk.browser("Ana", node).history(session["id"])
        if item["kind"] == "message" and item["from"] == "agent"]


def received(desk, user):
    """What the customer got from the bot."""
    return [m["text"] for m in desk.standin.chat(desk.bot, user) if m["from"] == "bot"]


def deliveries(desk, session):
    """The delivery states alone."""
    return [delivery for _, delivery, _ in outbound(desk, session)]


@pytest.mark.quick
def test_an_answer_reaches_the_customer(desk):
    user, session = begin(desk)
    reply(desk, session, "Hello Kim 👋", follower(desk.cluster).number)
    hurry_until(desk, "delivered", lambda: received(desk, user) == ["Hello Kim 👋"])
    wait_until("known as sent", lambda: deliveries(desk, session) == ["sent"])


def test_answers_keep_their_order_within_the_rates(desk):
    user, session = begin(desk)
    texts = [f"Part {number}" for number in range(6)]
    for place, text in enumerate(texts):
        reply(desk, session, text, place % 3 + 1)
    hurry_until(desk, "all delivered", lambda: received(desk, user) == texts)
    wait_until("all sent", lambda: set(deliveries(desk, session)) == {"sent"})


def fault(desk, effect, **fields):
    """Asks the stand-in to let the bot's next sendMessage go wrong."""
    desk.standin.post(
        f"/standin/bots/{desk.bot}/faults", {"method": "sendMessage", "effect": effect, **fields})


@pytest.mark.quick
def test_what_telegram_asks_to_repeat_is_repeated_once(desk):
    user, session = begin(desk)
    fault(desk, "fail", code=429, description="Too Many Requests: retry after 1", retry_after=1)
    reply(desk, session, "Patience")
    reply(desk, session, "Then this")
    hurry_until(desk, "both", lambda: received(desk, user) == ["Patience", "Then this"])
    hurry_until(desk, "sent", lambda: deliveries(desk, session) == ["sent", "sent"])


def test_a_customer_who_blocked_the_bot_is_shown_as_such(desk):
    user, session = begin(desk)
    desk.standin.post(f"/standin/customers/{user}/block", {"bot": desk.bot})
    reply(desk, session, "Anyone?")
    hurry_until(desk, "failed", lambda: deliveries(desk, session) == ["failed"])
    assert "blocked" in outbound(desk, session)[0][2]


def refuse(code, description):
    """The stand-in refuses the bot's next message."""
    return lambda desk, user: fault(desk, "fail", code=code, description=description)


def act(action):
    """The customer does something to the bot or their account."""
    return lambda desk, user: desk.standin.post(
        f"/standin/customers/{user}/{action}", {"bot": desk.bot})


@pytest.mark.parametrize("happens,code,advice", [
    (act("block"), "blockedBot", "can return by writing"),
    (act("deactivate"), "deactivated", "account is deactivated"),
    (refuse(400, "Bad Request: chat not found"), "chatNotFound", "presses Start"),
    (refuse(403, "Forbidden: bot can't send messages to the user"), "notAllowed", "restricted"),
    (refuse(401, "Unauthorized"), "badToken", "Ask a manager to set a new bot token"),
    (refuse(400, "Bad Request: can't parse entities"), "refused", "with less formatting"),
    (refuse(400, "Bad Request: SOMETHING_NEW"), "refused", "show this error to a manager"),
], ids=["blocked", "deactivated", "not-found", "not-allowed", "bad-token", "refused", "unknown"])
def test_why_a_message_failed_is_told_apart_with_what_to_do(desk, happens, code, advice):
    user, session = begin(desk)
    happens(desk, user)
    reply(desk, session, "Anyone?")
    hurry_until(desk, "failed", lambda: deliveries(desk, session) == ["failed"])
    history = desk.browser("Ana").history(session["id"])
    [item] = [each for each in history if each.get("outbox") and each["from"] == "agent"]
    assert item["failureCode"] == code and advice in item["advice"]
    is_about_customer = code not in ("badToken", "refused")
    customer = desk.session_of(user)["customer"]
    assert customer["unreachable"] == (code if is_about_customer else None)
    assert customer["isBlocked"] is (code == "blockedBot")
    assert [each["text"] for each in history if each["kind"] == "unreachable"] == (
        [code] if is_about_customer and code != "blockedBot" else [])
    # Who writes is within reach.
    desk.write(user, "Here I am")
    assert desk.session_of(user)["customer"]["unreachable"] is None


def test_a_reply_that_fails_after_completion_marks_the_session_until_it_is_dismissed(desk):
    user, session = begin(desk)
    fault(desk, "delay_answer", milliseconds=8000)
    fault(desk, "fail", code=400, description="Bad Request: can't parse entities")
    outbox = [reply(desk, session, text) for text in ("First", "Second")]
    now = desk.session_of(user)
    desk.browser("Ana").act(now, "complete")
    hurry_until(desk, "failed", lambda: deliveries(desk, session) == ["sent", "failed"])
    ana = desk.browser("Ana")
    [marked] = [each for each in ana.sessions("undelivered") if each["id"] == session["id"]]
    assert marked["state"] == "completed" and marked["undelivered"]["messages"] == [outbox[1]]
    board = desk.admin.get(f"/api/v1/projects/{desk.id}/board?fresh=1")
    assert session["id"] in [each["id"] for each in board["undeliveredSessions"]]
    ana.post(f"/api/v1/outbox/{outbox[1]}/dismiss")
    assert session["id"] not in [each["id"] for each in ana.sessions("undelivered")]
    answer = ana.attempt("POST", f"/api/v1/outbox/{outbox[1]}/resend")
    assert answer.status == 404
    evidence = desk.admin.get(f"/api/v1/projects/{desk.id}/checkup")["deliveries"]["evidence"]
    assert session["id"] not in [each.get("session") for each in evidence]


@pytest.mark.quick
def test_an_answer_whose_fate_is_unknown_is_never_repeated_by_itself(desk):
    user, session = begin(desk)
    fault(desk, "drop_afterwards")
    outbox = reply(desk, session, "Did you get it?")
    hurry_until(desk, "uncertain", lambda: deliveries(desk, session) == ["uncertain"])
    assert received(desk, user) == ["Did you get it?"]
    desk.browser("Ana", 2).post(f"/api/v1/outbox/{outbox}/resend")
    hurry_until(desk, "sent by hand", lambda: deliveries(desk, session) == ["sent"])
    assert received(desk, user) == ["Did you get it?"] * 2


def test_while_telegram_is_in_trouble_few_answers_are_in_doubt(desk):
    desk = Desk(desk.cluster, desk.standin, ["Ana"], permissions=ALL,
                limits={"openLimit": 0, "newPerMinute": 0})
    pairs = [begin(desk) for _ in range(8)]
    fault(desk, "fail", code=502, description="Bad Gateway", count=3)
    for user, session in pairs:
        reply(desk, session, f"for {user}")
        hurry_until(desk, "the first is uncertain", lambda: (
            deliveries(desk, pairs[0][1]) == ["uncertain"]))
    hurry_until(desk, "every call", lambda: len(call_times(desk, "sendMessage")) == len(pairs))
    # One call at a time shows whether Telegram responds again, after pauses that double.
    times = call_times(desk, "sendMessage")
    for pause, earlier, later in zip((1, 2, 4), times, times[1:]):
        assert later - earlier >= pause * 1000, times
    wait_until("the others are sent", lambda: not any(
        "sending" in deliveries(desk, session) for _, session in pairs))
    doubted = [user for user, session in pairs if deliveries(desk, session) == ["uncertain"]]
    assert len(doubted) == 3 and all(
        received(desk, user) == [f"for {user}"] for user, _ in pairs if user not in doubted)


def test_an_answer_is_shown_while_it_is_being_sent(desk):
    user, session = begin(desk)
    feed = desk.open_console("Ana", 2)
    fault(desk, "delay", milliseconds=10_000)
    outbox = reply(desk, session, "On its way", node=3)
    for state, seconds in (("sending", 0), ("sent", 10)):
        desk.cluster.advance(seconds)
        feed.wait_for(state, lambda event: event["type"] == "item"
                      and event["item"].get("outbox") == outbox
                      and event["item"]["delivery"] == state, 20)
        # Whoever reads the history sees the same, at every node.
        assert [outbound(desk, session, node)[-1][1] for node in (1, 2, 3)] == [state] * 3
    desk.close_console("Ana")


def test_a_long_answer_goes_out_whole(desk):
    user, session = begin(desk)
    text = "".join(f"{number:05d} " for number in range(1500))
    reply(desk, session, text)
    hurry_until(
        desk, "all parts", lambda: "".join(received(desk, user)).replace(" ", "")
        == text.replace(" ", ""))
    assert all(len(part) <= 4096 for part in received(desk, user))


def held_by_the_leader(desk, milliseconds):
    """An answer whose call the stand-in holds; gives (leader, other nodes' numbers, session)."""
    # A new leader pauses for a second.
    desk.cluster.advance(1)
    leader = desk.cluster.wait_leader()
    others = [node.number for node in desk.cluster.nodes if node is not leader]
    user, session = begin(desk)
    fault(desk, "delay_answer", milliseconds=milliseconds)
    reply(desk, session, "Held on the way", others[0])
    # The outbox is `sending`, committed before the call that the stand-in now holds.
    wait_until("the call", lambda: call_times(desk, "sendMessage", user))
    return leader, others, session


@pytest.mark.parametrize("way", ["hands over", "stops"])
def test_what_is_being_sent_when_the_leader_goes_in_order_is_known_as_sent(desk, way):
    leader, others, session = held_by_the_leader(desk, 1200)
    if way == "stops":
        leader.stop()
    else:
        subprocess.run([binary("roundhouse"), "transfer", "--config", leader.path], check=True)
    wait_until("another leads", lambda: (desk.cluster.leader() or leader).number in others)
    wait_until("sent", lambda: [
        state for _, state, _ in outbound(desk, session, others[0])] == ["sent"], 10)


@contextlib.contextmanager
def deaf_server():
    """Takes no connection and refuses none; gives its URL."""
    with contextlib.ExitStack() as stack:
        server = stack.enter_context(socket.socket())
        server.bind(("127.0.0.1", 0))
        server.listen(0)
        for _ in range(16):  # The first of them fill its queue.
            client = stack.enter_context(socket.socket())
            client.setblocking(False)
            client.connect_ex(server.getsockname())
        yield f"http://127.0.0.1:{server.getsockname()[1]}"


def test_what_has_no_connection_yet_when_the_leader_stops_is_for_the_next_one(new_cluster):
    with deaf_server() as url:
        desk = Desk(new_cluster(nodes=3, telegram=url), None, ["Ana"], permissions=ALL)
        desk.cluster.advance(1)
        leader = desk.cluster.wait_leader()
        other = next(node.number for node in desk.cluster.nodes if node is not leader)
        user = new_user()
        desk.write(user, "Hello", other)
        session = desk.session_of(user, other)
        reply(desk, session, "Not gone yet", other)
        wait_until("its turn", lambda: outbound(desk, session, other)[0][1] == "sending")
        leader.stop()
        # What is acknowledged now comes after the next leader has taken office.
        next_leader(desk.cluster)
        desk.write(new_user(), "Hello", other)
        assert outbound(desk, session, other)[0][1] in ("queued", "sending")


@pytest.mark.quick
def test_what_was_being_sent_when_the_leader_died_is_uncertain(desk):
    desk = Desk(desk.cluster, desk.standin, ["Ana"], permissions=ALL)
    _, others, session = held_by_the_leader(desk, 20_000)
    lose_leader(desk.cluster)
    wait_until("uncertain", lambda: [
        state for _, state, _ in outbound(desk, session, others[1])] == ["uncertain"])
    marked = desk.browser("Ana", others[1]).sessions("undelivered")
    assert [each["id"] for each in marked] == [session["id"]]
    # The next one waits for nobody and goes out by the new leader.
    reply(desk, session, "Written afterwards", others[1])
    hurry_until(desk, "sent", lambda: outbound(desk, session, others[0])[-1][1] == "sent", within=2)
