"""The checks of a lost data centre, of limited chats and of an unreachable webhook."""

from storm import relay
from storm.history import Operation


def fault(elections=0, **report):
    return [Operation(1, "", {}, 0, end=60_000, result="ok",
                      answer={**report, "elections": elections})]


def test_only_the_first_messages_may_go_into_a_stall():
    assert not list(relay.sent_into_stall(fault(stalled={"1": [0, 1900], "2": [20_000]})))
    [problem] = relay.sent_into_stall(fault(stalled={"1": [0, 1900, 9000]}))
    assert "1 of 3 messages" in problem
    assert not list(relay.sent_into_stall(fault(elections=1, stalled={"1": [0, 9000]})))


def held(*replies: tuple[str, float, float | None], begin: float = 0) -> list[str]:
    """The problems of a limit until 30 s. Each reply has its session, time and arrival."""
    limit, chats = relay.ChatLimit("bot", until=30_000), {"limited": 0, "free": 100, "other": 101}
    assert all(limit.refuses("bot", chat, "", begin) for chat in range(relay.LIMITED_CHATS))
    operations = []
    for number, (session, at, arrival) in enumerate(replies):
        what = {"session": session, "text": f"Answer {number}"}
        operations.append(Operation(number, "reply", what, at, end=at + 10, result="ok"))
        if arrival:
            assert not limit.refuses("bot", chats[session], what["text"], arrival)
    return list(relay.held_for_other_chats(fault(**limit.report()), operations, chats))


def test_limited_chats_must_not_hold_up_a_reply_to_another() -> None:
    assert not held(("free", 3000, 7000))
    assert held(("free", 3000, None))
    assert held(("free", 3000, 9000))
    assert held(("free", 3000, None), ("other", 20_000, 20_100)), "a later reply is no excuse"


def test_a_reply_may_wait_for_its_own_chat() -> None:
    assert not held(("limited", 3000, None))
    assert not held(*(("free", 3000 + each, 3100 + 1000 * each) for each in range(8)))


def test_only_the_bots_replies_during_a_limit_count() -> None:
    assert not held(("of another bot", 3000, None))
    assert not held(("free", 26_000, None))
    assert not held(("free", 3000, None), begin=4000)


def test_a_webhook_must_move_exactly_once():
    def problems(*moves):
        return " ".join(relay.misplaced_webhooks(fault(node="a", moves=moves)))

    assert "stayed at a" in problems()
    assert problems("b") == ""
    assert "flapped" in problems("b", "a")
