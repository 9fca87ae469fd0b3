"""Histories of planned changes, readiness probes and Telegram's faults, for the checker's tests."""

from storm.checks import Evidence
from storm.history import Operation


def failure(
    index: int, at: float, ordinal: int = 0, reason: str = "the leader changed",
) -> Operation:
    """A message of session 1 becomes uncertain."""
    what = {"session": "1", "ordinal": ordinal, "index": index, "delivery": "uncertain",
            "reason": reason}
    return Operation(0, "undelivered", what, at, index, at, "ok")


def transfer(elections: int = 0) -> Operation:
    """A transfer that begins at 1 s, and covers the indexes 1001 to 1100."""
    return Operation(0, "planned-change", {"text": "the transfer", "first": 1000}, 1000, 1000, 7000,
                     "ok", {"last": 1100, "elections": elections})


def probes(seconds: str, node: str = "node 1") -> list[Operation]:
    """One letter per second: the node is ready and (a)ccepts, (r)efuses or is (i)dle, it is
    (u)nready, or no probe is made (-)."""
    return [
        Operation(0, "readyz", {"node": node}, 1000 * at, 0, 1000 * at + 5, "ok", {
            "ready": letter != "u", "accepted": seconds[:at + 1].count("a"),
            "refused": seconds[:at + 1].count("r")})
        for at, letter in enumerate(seconds) if letter != "-"]


def transfer_interrupts_a_call(evidence: Evidence) -> None:
    evidence.operations += [transfer(), failure(1050, 1300)]


def ready_node_refuses(evidence: Evidence) -> None:
    evidence.operations += probes("a" + "r" * 13 + "a")


def observed(op: str, **report: object) -> Operation:
    """A fault of the Bot API that lasts a minute."""
    return Operation(0, op, {}, 0, 0, 60_000, "ok", {**report, "elections": 0})


def replies_go_into_a_stall(evidence: Evidence) -> None:
    evidence.operations.append(observed("telegram-stall", stalled={"1": [0, 20_000]}))


def limited_chats_silence_the_bot(evidence: Evidence) -> None:
    evidence.operations.append(observed(
        "telegram-chat-limit", chats=[1, 2], since=0, until=10**9, arrivals={}))


def webhook_stays_out_of_reach(evidence: Evidence) -> None:
    evidence.operations.append(observed("telegram-unreachable", node="node 1", moves=[]))


def webhook_stays_broken(evidence: Evidence) -> None:
    fault = observed("broken-webhook", flows=False)
    fault.what["text"] = "a proxy drops the webhook's responses"
    evidence.operations.append(fault)


def polling_reorders_messages(evidence: Evidence) -> None:
    session = next(each for each in evidence.sessions if len(each["messages"]) > 1)
    evidence.operations.append(Operation(0, "register", {"project": session["project"]}, 0))
    for export in evidence.exports:
        same = next(each for each in export if each["id"] == session["id"])
        same["messages"] = sorted(same["messages"], reverse=True)
