"""Compares the messages that the demo sent with the sessions that the cluster reports.

Each message comes from a new customer, so it must open one session, which goes to the next agent.
"""

import bisect
import collections
import dataclasses

from driver.chats import Json

MAX_ASSIGNMENTS = 400
MAX_ELECTIONS = 20


@dataclasses.dataclass(frozen=True)
class Assignment:
    """`number` counts the messages from 1. Times are seconds since 1970."""

    number: int
    agent: str
    sent_at: float
    at: float
    is_in_turn: bool


@dataclasses.dataclass
class Election:
    term: int
    at: float
    # The first assignment under the new leader.
    first_number: int | None = None
    # The time since the assignment before it. None if no message was waiting for this leader.
    gap_seconds: float | None = None


class Ledger:
    """The record of one stream of messages. `roster` has the agents' IDs in the team's order."""

    def __init__(self, roster: list[str], seconds_between_messages: float) -> None:
        self.roster = roster
        self.interval = seconds_between_messages
        self.sent_at: list[float] = []
        self.acknowledged = 0
        self.assigned = 0
        self.out_of_turn = 0
        self.assignments: collections.deque[Assignment] = collections.deque(maxlen=MAX_ASSIGNMENTS)
        self.elections: collections.deque[Election] = collections.deque(maxlen=MAX_ELECTIONS)
        self._checked = 0
        self._missing: set[int] = set()
        # For each message, how often each session has it.
        self._copies: dict[int, dict[str, int]] = {}
        self._duplicated: set[int] = set()

    def note_sessions(self, sessions: dict[str, tuple[int, int]], acknowledged: int) -> None:
        """Takes the message number and message count of each new or changed session.

        They must come from a linearizable read that began after `acknowledged` messages were.
        """
        for session, (number, count) in sessions.items():
            copies = self._copies.setdefault(number, {})
            copies[session] = count
            if sum(copies.values()) > 1:
                self._duplicated.add(number)
        self._missing.update(range(self._checked + 1, acknowledged + 1))
        self._missing = {each for each in self._missing if not any(
            self._copies.get(each, {}).values())}
        self._checked = max(self._checked, acknowledged)

    def note_assignment(self, number: int, agent: str, online: list[str], at: float) -> None:
        """Takes the next assignment of the rotation, and the agents who could have had it."""
        last = self.assignments[-1].agent if self.assignments else None
        start = self.roster.index(last) + 1 if last in self.roster else 0
        due = next((each for each in self.roster[start:] + self.roster if each in online), None)
        self.assigned += 1
        self.out_of_turn += agent != due
        self.assignments.append(
            Assignment(number, agent, self.sent_at[number - 1], at, agent == due))
        self._place_elections()

    def note_election(self, term: int, at: float) -> None:
        if not self.elections or term > self.elections[-1].term:
            self.elections.append(Election(term, at))
            self._place_elections()

    def _place_elections(self) -> None:
        for election in self.elections:
            if election.first_number is not None:
                continue
            place = bisect.bisect_left(self.assignments, election.at, key=lambda each: each.at)
            if place == len(self.assignments):
                continue
            first = self.assignments[place]
            election.first_number = first.number
            if first.sent_at <= election.at + 2 * self.interval:
                # The stream pauses while nobody watches, which is no part of the gap.
                before = self.assignments[place - 1].at if place else 0
                election.gap_seconds = first.at - max(before, first.sent_at - self.interval)

    def counts(self) -> Json:
        return {
            "sent": len(self.sent_at), "acknowledged": self.acknowledged,
            "held": len(self.sent_at) - self.acknowledged, "lost": len(self._missing),
            "duplicated": len(self._duplicated), "outOfTurn": self.out_of_turn}
