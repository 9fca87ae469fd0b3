"""Histories of planned changes and readiness probes, for the checker's tests."""

from storm.checks import Evidence
from storm.history import Operation


def failure(index: int, at: float, ordinal: int = 0) -> Operation:
    """A message of session 1 becomes uncertain."""
    what = {"session": "1", "ordinal": ordinal, "index": index, "delivery": "uncertain",
            "reason": "the leader changed"}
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
