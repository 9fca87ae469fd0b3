"""The order of outgoing messages, and how bots share the connections to the Bot API."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.standin import StandIn
from driver.waiting import free_ports, wait_until
from hurrying import hurry_until
from test_agent_files import sends, wait_delivery
from test_edits import ALL, answer, begin, fault, history, item, path, received, sent

# Longer than a test needs, and shorter than the timeout of a call.
HANG = {"milliseconds": 28_000, "count": 1000}
CALLS_PER_BOT = 32
UPLOADS_PER_BOT = 4
AGENT_RUN = 19


@pytest.fixture(scope="module")
def telegram(tmp_path_factory):
    [port] = free_ports(1)
    with StandIn(port, tmp_path_factory.mktemp("delivery") / "standin.log") as standin:
        yield standin


@pytest.fixture(scope="module")
def node(module_cluster, telegram):
    """One node with default settings."""
    cluster = module_cluster(1, telegram=telegram.url)
    # A new leader pauses for a second before it sends.
    cluster.advance(1)
    return cluster


@pytest.fixture(scope="module")
def narrow(module_cluster):
    """One node with two connections, of which a bot gets one: calls arrive as they were chosen."""
    cluster = module_cluster(1, own_telegram=True, changes={"limits": {"botConnections": 2}})
    cluster.advance(1)
    return cluster


def bot(cluster, telegram):
    return Desk(cluster, telegram, ["Ana"], permissions=ALL,
                limits={"openLimit": 0, "newPerMinute": 0})


def welcome(desk):
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"welcome": "Welcome"})


def arrive(desk, count):
    """New customers write; gives their ids."""
    users = [new_user() for _ in range(count)]
    for user in users:
        desk.standin.customer_opens(desk.bot, user)
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda user: desk.write(user, "Hello"), users))
    return users


def sessions(desk):
    return {int(each["customer"]["id"]): each for each in desk.all_sessions()}


def deliveries(desk, among):
    return [i["delivery"] for each in among for i in history(desk, each) if i.get("outbox")]


def calls(desk, method="sendmessage"):
    """The chat of each call, in the order of arrival."""
    return [call["chat"] for call in desk.standin.get(f"/standin/bots/{desk.bot}/calls")
            if call["method"] == method]


def heal(desk):
    assert request(desk.standin.url, "DELETE", f"/standin/bots/{desk.bot}/faults").status == 200


def test_hanging_bots_have_calls_of_their_own_and_delay_no_other(node, telegram):
    hanging = [bot(node, telegram) for _ in range(2)]
    for desk in hanging:
        welcome(desk)
        fault(desk, "sendMessage", "delay_answer", **HANG)
        arrive(desk, CALLS_PER_BOT + 3)
    for desk in hanging:
        wait_until("concurrent calls", lambda desk=desk: len(calls(desk)) >= CALLS_PER_BOT, 15)
    healthy = bot(node, telegram)
    sent(healthy, begin(healthy)[1], "Not delayed")
    for desk in hanging:
        states = deliveries(desk, sessions(desk).values())
        assert sorted(states) == ["queued"] * 3 + ["sending"] * CALLS_PER_BOT


def test_uploads_delay_neither_text_nor_the_uploads_of_another_bot(node, telegram):
    slow, other = bot(node, telegram), bot(node, telegram)
    fault(slow, "sendDocument", "delay_answer", **HANG)
    uploading = [begin(slow)[1] for _ in range(UPLOADS_PER_BOT + 1)]
    for session in uploading:
        sends(slow, session, b"slow")
    wait_until("uploads", lambda: len(calls(slow, "senddocument")) == UPLOADS_PER_BOT)
    sent(slow, begin(slow)[1], "Text in another chat")
    _, session = begin(other)
    wait_delivery(other, session, sends(other, session, b"fast"), "sent")
    assert deliveries(slow, uploading) == ["sending"] * UPLOADS_PER_BOT + ["queued"]


def test_hanging_typing_indicators_delay_no_message_and_no_other_bot(node, telegram):
    def types(desk):
        _, session = begin(desk)
        desk.browser("Ana").post(f"/api/v1/sessions/{session['id']}/typing", {})
        return session

    slow, other = bot(node, telegram), bot(node, telegram)
    for desk in (slow, other):
        desk.open_console("Ana")
    fault(slow, "sendChatAction", "delay_answer", **HANG)
    typed = [types(slow) for _ in range(4)]
    types(other)
    wait_until("the other bot's indicator", lambda: calls(other, "sendchataction"))
    sent(slow, typed[0], "Not delayed")
    assert len(calls(slow, "sendchataction")) == 2
    for desk in (slow, other):
        desk.close()


def test_a_message_on_a_reused_connection_that_closes_is_not_repeated(narrow):
    desk = bot(narrow, narrow.standin)
    user, session = begin(desk)
    sent(desk, session, "First")
    fault(desk, "sendMessage", "drop_afterwards")
    second = answer(desk, session, "Second")
    sent(desk, session, "Third")
    assert item(desk, session, second)["delivery"] == "uncertain"
    assert received(desk, user) == ["First", "Second", "Third"]


def test_replies_and_edits_overtake_welcome_texts_and_keep_their_chats_order(narrow):
    desk = bot(narrow, narrow.standin)
    edited, session = begin(desk)
    ordinal = sent(desk, session, "Tpyo")
    welcome(desk)
    fault(desk, "sendMessage", "delay_answer", milliseconds=700, count=1000)
    arrive(desk, 30)
    last, newest = begin(desk)
    answer(desk, newest, "Reply")
    desk.browser("Ana").put(path(session, ordinal), {"text": "Typo"})
    before = len(calls(desk))
    hurry_until(desk, "the reply", lambda: received(desk, last) == ["Welcome", "Reply"])
    hurry_until(desk, "the edit", lambda: received(desk, edited) == ["Typo"])
    order = calls(desk)
    assert order.index(last) <= before + 1, "the welcome text inherits the reply's priority"
    assert len(order) < 30, "welcome texts still wait"
    heal(desk)
    hurry_until(desk, "every welcome text, once", lambda: len(calls(desk)) == 33)


def test_automatic_messages_get_a_turn_among_replies(narrow):
    desk = bot(narrow, narrow.standin)
    arrive(desk, AGENT_RUN + 12)
    talking = sessions(desk)
    welcome(desk)
    fault(desk, "sendMessage", "delay_answer", milliseconds=10_000)
    for session in talking.values():
        desk.browser("Ana").post(f"/api/v1/sessions/{session['id']}/reply", {"text": "Reply"})
    [new] = arrive(desk, 1)
    hurry_until(desk, "all messages", lambda: len(calls(desk)) == len(talking) + 1, within=20)
    assert calls(desk).index(new) == AGENT_RUN


def test_a_configured_limit_holds_for_all_bots_together(narrow):
    desks = [bot(narrow, narrow.standin) for _ in range(3)]
    chats = [[begin(desk)[1] for _ in range(2)] for desk in desks]
    for desk, own in zip(desks, chats):
        fault(desk, "sendMessage", "delay_answer", **HANG)
        for session in own:
            answer(desk, session, "Reply")
    wait_until("two calls", lambda: [len(calls(desk)) for desk in desks] == [1, 1, 0])
    assert [deliveries(desk, own) for desk, own in zip(desks, chats)] == [
        ["sending", "queued"], ["sending", "queued"], ["queued", "queued"]]
    # Frees the connections for other tests.
    for desk in desks:
        heal(desk)
    narrow.advance(HANG["milliseconds"] / 1000, step=7)
