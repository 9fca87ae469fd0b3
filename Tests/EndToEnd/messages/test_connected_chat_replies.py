"""Replies go out as a Business account and into groups, and Telegram's refusals are explained."""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

import pytest
from connected_chats import business_account, client_group, forum, new_person
from desk import Desk
from driver.chats import ALL_RIGHTS
from driver.waiting import wait_until
from hurrying import hurry_until
from node_control import follower, lose_leader
from test_agent_files import attempt, wait_delivery
from test_albums_and_voice import album, delivered, upload
from test_edits import ALL, history, path
from test_files import PNG

Json = dict[str, Any]
FIRST_CUSTOMER_NUMBER = 2**52


@pytest.fixture(scope="module")
def three(module_cluster: Callable[..., Any]) -> Any:
    """Three nodes, because the node that holds a file sends it, and one test kills the leader."""
    return module_cluster(nodes=3, own_telegram=True)


@pytest.fixture
def desk(three: Any) -> Iterator[Desk]:
    three.start()
    desk = Desk(three, three.standin, ["Ana", "Wei"], permissions=ALL,
                limits={"openLimit": 0, "newPerMinute": 0})
    yield desk
    desk.close()
    assert all(call["chat"] < FIRST_CUSTOMER_NUMBER for call in desk.standin.calls(desk.bot))


def url(session: Json, rest: str = "") -> str:
    return f"/api/v1/sessions/{session['id']}{rest}"


def queue(desk: Desk, session: Json, text: str, node: int = 1, **more: Any) -> str:
    reply = desk.browser("Ana", node).post(url(session, "/reply"), {"text": text, **more})
    return str(reply["outbox"])


def reply(desk: Desk, session: Json, text: str, state: str = "sent", **more: Any) -> Json:
    """Ana replies. Returns the history item once it has this delivery state."""
    return dict(wait_delivery(desk, session, queue(desk, session, text, **more), state))


def change(desk: Desk, session: Json, item: Json, text: str | None = None) -> None:
    """Ana edits a message, or deletes it without a text."""
    response = desk.browser("Ana").attempt(
        "PUT" if text else "DELETE", path(session, item["ordinal"]), text and {"text": text})
    assert response.status == 202, response.body
    wait_delivery(desk, session, response.json()["outbox"], "sent")


def current(desk: Desk, session: Json, node: int = 1) -> Json:
    return dict(desk.browser("Ana", node).get(url(session, "?fresh=1")))


def obstacle(desk: Desk, session: Json) -> str | None:
    code: str | None = current(desk, session)["sending"].get("obstacle", {}).get("code")
    return code


def waits(desk: Desk, session: Json, node: int = 1) -> bool:
    return "waitsUntil" in current(desk, session, node)["sending"]


def refusal(response: Any) -> str:
    problem = response.json()
    assert (response.status, problem["code"]) == (409, "cannot_reply"), problem
    return str(problem["obstacle"])


def refused_reply(desk: Desk, session: Json) -> str:
    return refusal(desk.browser("Ana").attempt("POST", url(session, "/reply"), {"text": "No"}))


def calls(desk: Desk, method: str) -> list[Json]:
    return [call for call in desk.standin.calls(desk.bot) if call["method"] == method.lower()]


@pytest.mark.quick
def test_everything_goes_out_as_the_business_account(desk: Desk) -> None:
    account, person = business_account(desk, "Maria Lopez"), new_person(desk)
    # The same person also has a chat with the bot, which must stay empty.
    desk.standin.post(f"/standin/customers/{person}/send", {"bot": desk.bot, "text": "/start"})
    account.customer_writes(person, "Hello")
    session = account.session(person)
    sending = session["sending"]
    assert sending["canReply"] and sending["marksRead"] and sending["windowClosesAt"]
    assert sending["account"]["name"] == "Maria Lopez"

    first = reply(desk, session, "Good day")
    holder = follower(desk.cluster).number
    photo = delivered(desk, session, upload(desk, session, PNG, "photo", holder, caption="One"))
    pair = album(("photo", PNG), ("photo", PNG))
    delivered(desk, session, upload(desk, session, pair, "album", holder))
    change(desk, session, photo, "Two")
    change(desk, session, first, "Good evening")
    assert [each["text"] for each in account.replies(person)] == ["Good evening", "Two", "", ""]
    change(desk, session, first)
    assert len(account.replies(person)) == 3

    last = account.customer_writes(person, "Thanks")
    assert desk.browser("Wei").attempt("POST", url(session, "/read")).status == 403
    for action in ("/read", "/read", "/typing"):
        desk.browser("Ana").post(url(session, action))
    wait_until("read", lambda: account.screen(person)["read_up_to"] == last)
    wait_until("typing", lambda: account.screen(person)["actions"] == ["typing"])
    assert len(calls(desk, "readBusinessMessage")) == 1
    connections = {call.get("business_connection_id") for call in desk.standin.calls(desk.bot)}
    assert connections == {account.connection_id}
    assert [each["from"] for each in desk.standin.chat(desk.bot, person)] == ["customer"]


@pytest.mark.parametrize("name", ["", "Ana\n"], ids=["unsigned", "signed"])
def test_an_owners_edit_of_a_reply_is_recorded_if_it_changes_it(desk: Desk, name: str) -> None:
    account, person = business_account(desk, signsReplies=bool(name)), new_person(desk)
    account.customer_writes(person, "How much?")
    session = account.session(person)
    item = reply(desk, session, "10 euros")
    account.edit(person, int(item["number"]), f"{name}10 euros")
    change(desk, session, item, "12 euros")
    for text in (f"{name}12 euros", "15 euros", "15 euros"):
        account.edit(person, int(item["number"]), text)
    assert current(desk, session)["lastMessage"]["text"] == "15 euros"
    assert [(each["staff"]["role"], each["ofNumber"], each["text"])
            for each in history(desk, session) if each["kind"] == "edited"] == [
                ("owner", item["number"], "15 euros")]


def test_an_accounts_obstacles_are_explained_live_and_clear_again(desk: Desk) -> None:
    feed = desk.open_console("Ana")
    account, person = business_account(desk), new_person(desk)
    account.customer_writes(person, "Hello")
    session = account.session(person)

    def pushed(code: str) -> None:
        feed.wait_for(code, lambda event: event["type"] == "session" and event["session"][
            "sending"].get("obstacle", {}).get("code") == code)

    account.connect(["can_delete_sent_messages"])
    pushed("noReplyRight")
    assert refused_reply(desk, session) == "noReplyRight"
    assert refusal(attempt(desk, session, b"file")) == "noReplyRight"
    desk.browser("Ana").post(url(session, "/read"))
    account.disconnect()
    pushed("disconnected")
    account.reconnect(ALL_RIGHTS)

    account.pause(person)
    failed = reply(desk, session, "Still there?", "failed")
    assert failed["failureCode"] == "paused" and "BUSINESS_PEER_INVALID" in failed["failure"]
    pushed("paused")
    now = current(desk, session)
    assert now["sending"]["canReply"] and now["customer"]["unreachable"] is None
    account.resume(person)
    desk.browser("Ana").post(f"/api/v1/outbox/{failed['outbox']}/resend", {})
    wait_delivery(desk, session, failed["outbox"], "sent")
    assert obstacle(desk, session) is None
    assert [each["text"] for each in account.replies(person)] == ["Still there?"]
    assert calls(desk, "readBusinessMessage") == []


@pytest.mark.quick
def test_replies_go_to_their_topic_with_the_agents_name(desk: Desk) -> None:
    group, person = forum(desk, signsReplies=True), new_person(desk)
    topic = group.create_topic("Billing")
    question = group.write(person, "Invoice?", topic=topic)
    group.write(person, "Hello")
    billing, general = group.session(topic), group.session()
    assert billing["sending"] == {"canReply": True, "canDelete": True, "isSigned": True}
    [quoted] = [each for each in history(desk, billing) if each.get("text") == "Invoice?"]
    item = reply(desk, billing, "It is paid", replyTo=quoted["ordinal"],
                 entities=[{"type": "italic", "offset": 6, "length": 4}])
    assert item["text"] == "It is paid"
    [message] = group.replies()
    assert (message["text"], message["topic"], message["reply_to"]) == (
        "Ana\nIt is paid", topic, question)
    assert message["entities"] == [
        {"type": "bold", "offset": 0, "length": 3}, {"type": "italic", "offset": 10, "length": 4}]
    change(desk, billing, item, "It is due")
    delivered(desk, billing, upload(desk, billing, album(("photo", PNG), ("photo", PNG)), "album"))
    delivered(desk, general, upload(desk, general, PNG, "photo", caption="x" * 1024))
    assert [(each["text"], each.get("topic")) for each in group.replies()] == [
        ("Ana\nIt is due", topic), ("Ana", topic), ("", topic), ("x" * 1024, None)]
    desk.browser("Ana").post(url(billing, "/typing"))
    wait_until("typing", lambda: group.screen()["action_topic"] == topic)


def test_a_groups_refusals_are_explained_and_end_no_session(desk: Desk) -> None:
    group, person = forum(desk), new_person(desk)
    topic = group.create_topic("Billing")
    group.write(person, "Invoice?", topic=topic)
    group.write(person, "Hello")
    billing, general = group.session(topic), group.session()

    def fails(session: Json, code: str) -> None:
        assert reply(desk, session, code, "failed")["failureCode"] == code
        wait_until(code, lambda: obstacle(desk, session) == code)
        now = current(desk, session)
        assert now["state"] == "assigned" and now["undelivered"]
        assert not now["customer"]["isBlocked"]

    group.close_topic(topic, announce=False)
    fails(billing, "topicClosed")
    assert refused_reply(desk, billing) == "topicClosed"
    group.reopen_topic(topic)
    group.delete_topic(topic)
    fails(billing, "topicDeleted")
    group.restrict_bot(announce=False)
    fails(general, "cannotWrite")
    group.remove_bot(announce=False)
    fails(general, "botRemoved")
    assert refused_reply(desk, general) == "botRemoved"
    group.add_bot()
    reply(desk, general, "Back again")
    assert obstacle(desk, general) is None
    assert [each["text"] for each in group.replies()] == ["Back again"]


@pytest.mark.parametrize("kind", ["text", "photo"])
def test_a_reply_follows_an_unannounced_upgrade_once(desk: Desk, kind: str) -> None:
    group = client_group(desk, supergroup=False)
    group.write(new_person(desk), "Hello")
    session = group.session()
    old = reply(desk, session, "Before")
    group.upgrade(announce=False)
    if kind == "text":
        reply(desk, session, "After", replyTo=old["ordinal"])
    else:
        delivered(desk, session, upload(
            desk, session, PNG, "photo", follower(desk.cluster).number, caption="After",
            replyTo=old["ordinal"]))
    assert [(each["text"], each.get("reply_to")) for each in group.replies()] == [("After", None)]
    assert current(desk, session)["customer"]["telegramId"] == str(group.chat_id)
    assert refusal(
        desk.browser("Ana").attempt("DELETE", path(session, old["ordinal"]))) == "groupUpgraded"


def test_slow_mode_in_two_groups_delays_no_other_chat(desk: Desk) -> None:
    for title in ("One", "Two"):
        group = client_group(desk, title)
        group.write(new_person(desk), "Hello")
        group.use_up_limit(3600)
        slow = group.session()
        queue(desk, slow, "Later")
        hurry_until(desk, "the wait", partial(waits, desk, slow))
    free = client_group(desk, "Three")
    free.write(new_person(desk), "Hello")
    reply(desk, free.session(), "At once")
    assert len(calls(desk, "sendMessage")) == 3


def test_files_count_although_a_slow_leader_applies_start_and_result_together(desk: Desk) -> None:
    group = client_group(desk)
    group.write(new_person(desk), "Hello")
    session, node = group.session(), follower(desk.cluster).number
    leader = desk.cluster.wait_leader()

    def has_arrived(count: int) -> bool:
        # The note keeps the leader's disk busy, so that it writes the next entries in one batch.
        desk.browser("Ana", node).post(url(session, "/notes"), {"text": "Note"})
        return len(group.replies()) == count

    leader.shim.slow_syncs(0.3)
    try:
        for count in (10, 20):
            upload(desk, session, album(*[("photo", PNG)] * 10), "album", node)
            wait_until("the album", partial(has_arrived, count), every=0.1)
    finally:
        leader.shim.slow_syncs(0)
    queue(desk, session, "Next")
    wait_until("the wait", partial(waits, desk, session))
    assert calls(desk, "sendMessage") == []


def test_topics_share_the_limit_and_waiting_replies_survive_the_leader(desk: Desk) -> None:
    group, person = forum(desk), new_person(desk)
    topics = [group.create_topic(name) for name in ("A", "B")]
    for topic in topics:
        group.write(person, "Hello", topic=topic)
    sessions = [group.session(topic) for topic in topics]
    for _ in range(2):
        ten = album(*[("photo", PNG)] * 10)
        delivered(desk, sessions[0], upload(desk, sessions[0], ten, "album"))
    node = follower(desk.cluster).number
    waiting = [queue(desk, each, "Next", node) for each in sessions]
    for each in sessions:
        wait_until("the wait", partial(waits, desk, each))
    assert calls(desk, "sendMessage") == []

    lose_leader(desk.cluster)
    assert waits(desk, sessions[1], node)
    for session, outbox in zip(sessions, waiting):
        wait_delivery(desk, session, outbox, "sent", within=90, node=node)
    assert sorted(each["topic"] for each in group.replies()[20:]) == topics
    # Telegram had no reason to refuse a call.
    assert len(calls(desk, "sendMessage")) == 2
