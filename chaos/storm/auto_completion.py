"""Checks which sessions of `timer_bot` the auto-complete timer has completed.

The clients' records decide what is a reply and who took a session by hand. The export only gives
the order. No client completes a session, so every completion is a timer's. No client is a manager,
so an accepted reply always comes from the session's agent.
"""

import collections
import dataclasses
from typing import Any

from .history import Operation

Json = dict[str, Any]

COUNTS = ("notices", "notices_while_unanswered", "unassigned_after_reply", "auto_completed")


@dataclasses.dataclass
class Findings:
    """The violations, and how often the run reached the cases that could cause one."""

    problems: list[str] = dataclasses.field(default_factory=list)
    counts: dict[str, int] = dataclasses.field(default_factory=lambda: dict.fromkeys(COUNTS, 0))


def replay(sessions: list[Json], operations: list[Operation]) -> Findings:
    """Follows the project's sessions. A call whose outcome is unknown may have taken effect."""
    calls: dict[int, list[Operation]] = collections.defaultdict(list)
    for call in operations:
        if call.op.startswith("timer-") and call.result != "fail":
            calls[call.what["user"]].append(call)
    findings = Findings()
    events: dict[int, list[Json]] = collections.defaultdict(list)
    for session in sessions:
        events[int(session["user"])] += session["events"]
        _follow(session, calls[int(session["user"])], findings)
    for user, theirs in calls.items():
        findings.problems += [
            f"chat {user}: {kind} {value!r} was acknowledged and is in no session"
            for kind, value in _missing(theirs, events[user])]
    return findings


def _missing(calls: list[Operation], events: list[Json]) -> list[tuple[str, Any]]:
    """The acknowledged calls without an event, which `_follow` would overlook."""
    def key(fields: Json, is_unassignment: bool) -> tuple[str, Any]:
        if is_unassignment:
            return "the unassignment by agent", fields["agent"]
        return "message", fields.get("message") or fields.get("text")

    acknowledged = collections.Counter(
        key(call.what, call.op == "timer-unassign") for call in calls
        if call.is_ok and call.op != "timer-claim")
    stored = collections.Counter(key(event, event["kind"] == "gaveBack") for event in events)
    return list(acknowledged - stored)


def _follow(session: Json, calls: list[Operation], findings: Findings) -> None:
    texts = {call.what["text"]: call.op for call in calls if "text" in call.what}
    claimants = {call.what["agent"] for call in calls if call.op == "timer-claim"}
    request, awaits_colleague = None, False
    for event in session["events"]:
        kind, op = event["kind"], texts.get(event.get("text"))
        if event.get("message") is not None:
            request = event["message"]
        elif op == "timer-reply":
            request, awaits_colleague = None, False
        elif op == "timer-notice":
            findings.counts["notices"] += 1
            findings.counts["notices_while_unanswered"] += request is not None
        elif kind == "gaveBack":
            findings.counts["unassigned_after_reply"] += request is None
            awaits_colleague = True
        elif kind == "claimed" and event["agent"] in claimants:
            awaits_colleague = False
        elif kind in ("autoCompleted", "completed"):
            findings.counts["auto_completed"] += 1
            what = f"a timer completed session {session['id']} at index {event['index']}"
            if request is not None:
                findings.problems.append(f"{what}, while message {request} was unanswered")
            elif awaits_colleague:
                findings.problems.append(f"{what}, while it waited for a colleague")
            request, awaits_colleague = None, False
    if session["state"] == "completed" and (request is not None or awaits_colleague):
        findings.problems.append(f"session {session['id']} needs a person, but is completed")
