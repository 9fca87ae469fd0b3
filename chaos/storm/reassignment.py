"""Checks that a customer of `absence_bot` who waited too long for one agent moved to another.

The histories give the order and the log times. Faults only ever lengthen a wait, so each move has
an exact earliest time. The latest time is checked once, after the faults, when one agent remains.
"""

import collections
import dataclasses
import datetime
from collections.abc import Container
from typing import Any

Json = dict[str, Any]

FIRST_REPLY_SECONDS, ABSENCE_SECONDS, MAX_MOVES = 2, 3, 2
LIMITS = {"unanswered": FIRST_REPLY_SECONDS,
          **dict.fromkeys(("gone", "away", "idle"), ABSENCE_SECONDS)}
ABSENT = {"away", "idle", "offline", "notReceiving"}


@dataclasses.dataclass
class Findings:
    """The violations, and how many sessions moved for each reason."""

    problems: list[str] = dataclasses.field(default_factory=list)
    counts: dict[str, int] = dataclasses.field(default_factory=collections.Counter)


@dataclasses.dataclass
class Wait:
    """What happened since a customer's oldest unanswered message."""

    since: float
    missed_by: set[str] = dataclasses.field(default_factory=set)
    # An agent misses a customer also if nobody else can take the session, which leaves no item.
    may_have_missed: set[str] = dataclasses.field(default_factory=set)
    moves: int = 0
    # A reply was in doubt and then confirmed, which ended the wait at an unknown time.
    may_have_ended: bool = False


class Conversation:
    """Follows one session's history."""

    def __init__(self, name: str, findings: Findings, actions: dict[str, list[float]]) -> None:
        self.name = name
        self.actions = actions
        self.findings = findings
        self.owner: str | None = None
        self.assigned_at = 0.0
        self.wait: Wait | None = None
        self.is_requeued = False

    def take(self, item: Json, was_doubted: bool) -> None:
        at = seconds_of(item["at"])
        if item["from"] == "customer":
            self.wait = self.wait or Wait(at)
        elif item["from"] == "agent" and item["kind"] == "message":
            self._answer(item, was_doubted)
        elif item["kind"] == "rerouted":
            self._move(item, at)
        decision = item.get("decision")
        if decision and decision["chosen"]:
            self._assign(decision, at)

    def _answer(self, item: Json, was_doubted: bool) -> None:
        """The wait resumes if the reply may not have arrived, but its misses are forgotten."""
        is_lost = item.get("delivery") in ("failed", "uncertain")
        if self.wait and (is_lost or was_doubted):
            self.wait = Wait(
                self.wait.since, may_have_ended=self.wait.may_have_ended or not is_lost)
        else:
            self.wait = None

    def _report(self, problem: str) -> None:
        self.findings.problems.append(f"session {self.name} {problem}")

    def _move(self, item: Json, at: float) -> None:
        reason, agent = item["text"], item["agent"]["id"]
        self.findings.counts[reason] += 1
        self.owner, self.is_requeued = None, True
        if not self.wait:
            return self._report("moved although it was answered")
        [reasons] = [_reasons(each) for each in item["decision"]["candidates"]
                     if each["agent"]["id"] == agent]
        # An agent who was offline has been using their time since they left, even if their console
        # has reconnected since.
        start = max(self.assigned_at, self.wait.since if reason == "unanswered" else 0)
        if reason == "idle":
            # Any of an agent's customers can have waited the full time, so only actions count.
            start = max((each for each in self.actions[agent] if each < at), default=0)
        if at - start < LIMITS[reason] - 0.0005:
            self._report(f"moved as {reason} after only {at - start:.3f} s")
        if reason != "unanswered" and not reasons & ABSENT:
            self._report(f"moved as {reason} from agent {agent}, who was present")
        if self.wait.may_have_ended:
            return None
        self.wait.missed_by.add(agent)
        self.wait.moves += reason == "unanswered"
        if self.wait.moves > MAX_MOVES:
            self._report(f"moved {self.wait.moves} times for a missed reply")
        return None

    def _assign(self, decision: Json, at: float) -> None:
        chosen, method = decision["chosen"]["id"], decision["method"]
        missed = self.wait.missed_by if self.wait else set()
        free = {each["agent"]["id"] for each in decision["candidates"] if not _reasons(each)}
        if self.wait and self.owner and at - self.assigned_at >= FIRST_REPLY_SECONDS:
            self.wait.may_have_missed.add(self.owner)
        untried = free - missed - (self.wait.may_have_missed if self.wait else set())
        if method == "manual" and self.wait:
            self.wait.moves = 0
        elif self.is_requeued and method == "offline":
            self._report(f"went from one absent agent to another, {chosen}")
        elif chosen in missed and untried:
            self._report(f"returned to agent {chosen}, although {min(untried)} was free")
        self.owner, self.assigned_at, self.is_requeued = chosen, at, False


def seconds_of(time: str) -> float:
    """A time of the API in seconds since 1970."""
    return datetime.datetime.fromisoformat(time).timestamp()


def _actions(histories: dict[str, list[Json]]) -> dict[str, list[float]]:
    """When each agent replied or transferred a session."""
    actions = collections.defaultdict(list)
    for item in (item for items in histories.values() for item in items):
        if item["kind"] in ("message", "transferred") and item.get("agent"):
            actions[item["agent"]["id"]].append(seconds_of(item["at"]))
    return actions


def _reasons(candidate: Json) -> set[str]:
    return {reason["code"] for reason in candidate["reasons"]}


def replay(
    histories: dict[str, list[Json]], remaining: str | None,
    doubted: Container[tuple[str, int]] = (),
) -> Findings:
    """Follows the project's sessions. `remaining` is the agent who was present at the end, and
    `doubted` has the session and ordinal of each message that was ever failed or uncertain."""
    findings, actions = Findings(), _actions(histories)
    for name, items in histories.items():
        conversation = Conversation(name, findings, actions)
        for ordinal, item in enumerate(items):
            conversation.take(item, (name, ordinal) in doubted)
        wait = conversation.wait
        if wait and not wait.may_have_ended and conversation.owner not in (None, remaining):
            findings.problems.append(
                f"session {name} still waits for agent {conversation.owner}, who is away")
    return findings
