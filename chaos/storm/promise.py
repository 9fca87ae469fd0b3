"""Checks a manager's promise: while a colleague is free, a waiting customer is answered, moved or
in a manager's list within an hour.

The check knows none of the timers that keep the promise.
"""

import dataclasses
from collections.abc import Container
from typing import Any

from .reassignment import seconds_of

Json = dict[str, Any]

HOUR = 3600
# Time is skipped in steps, and the timers stand still while the consoles reconnect.
TOLERANCE_SECONDS = 120
COUNTS = ("answered", "moved", "listed", "undecided", "longest_wait_seconds")


@dataclasses.dataclass
class Findings:
    """The violations, and how the waits ended while the colleague was free."""

    problems: list[str] = dataclasses.field(default_factory=list)
    counts: dict[str, int] = dataclasses.field(default_factory=lambda: dict.fromkeys(COUNTS, 0))


def judge(
    histories: dict[str, list[Json]], listed: Container[str], begin: float, end: float,
) -> Findings:
    """A colleague was free from `begin` to `end`, in seconds of log time. `listed` has the sessions
    in the managers' No reply list at the end."""
    findings = Findings()
    for name, items in histories.items():
        for since, until, outcome in _waits(items, name in listed, end):
            if until < begin:
                continue
            waited = round(until - max(since, begin))
            counts = findings.counts
            counts["longest_wait_seconds"] = max(counts["longest_wait_seconds"], waited)
            if waited > HOUR + TOLERANCE_SECONDS:
                findings.problems.append(
                    f"session {name} waited {waited} s while a colleague was free, and was not"
                    " answered, moved or in a manager's list")
            else:
                counts[outcome] += 1
    return findings


def _waits(items: list[Json], is_listed: bool, end: float) -> list[tuple[float, float, str]]:
    """The start, end and outcome of each wait. A move to another agent starts a new one."""
    waits: list[tuple[float, float, str]] = []
    since: float | None = None
    alerted: float | None = None
    agent = None
    for item in items:
        at = seconds_of(item["at"])
        chosen = (item.get("decision") or {}).get("chosen")
        is_move = bool(chosen) and chosen != agent
        agent = chosen or agent
        if since is None:
            since = at if item["from"] == "customer" else None
        elif item["kind"] == "alerted":
            alerted = alerted or at
        elif _is_answer(item) or is_move:
            outcome = "moved" if is_move else "answered"
            waits.append((since, alerted, "listed") if alerted else (since, at, outcome))
            since, alerted = at if is_move else None, None
    if since is not None and is_listed:
        waits.append((since, alerted or since, "listed"))
    elif since is not None:
        # An alert in the history is not enough if no manager can find the session.
        waits.append((since, end, "undecided"))
    return waits


def _is_answer(item: Json) -> bool:
    return ((item["kind"], item["from"]) == ("message", "agent")
            and item.get("delivery") not in ("failed", "uncertain"))
