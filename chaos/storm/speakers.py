"""Compares what a bot program received with who had each conversation, according to the log."""

import collections
import dataclasses
from collections.abc import Iterator
from typing import Any

from .history import Operation

BOT, PERSON, NOBODY = "the bot", "a person", "nobody"
# Who has the conversation after an event of this kind.
HOLDERS = {
    "handover": PERSON, "reopened": PERSON, "returnedToBot": BOT,
    "completed": NOBODY, "autoCompleted": NOBODY, "botEnded": NOBODY}
# Events that are possible only after a handover.
AGENT_EVENTS = {
    "assigned", "claimed", "transferred", "tookOver", "gaveBack", "requeued", "rerouted"}

# A chat's ID and a message's ID.
Message = tuple[int, int]


@dataclasses.dataclass
class Speakers:
    """The replayed sessions of the program's project."""

    # Each customer message: who had the conversation when it arrived.
    holders: dict[Message, str] = dataclasses.field(default_factory=dict)
    # Each message that a person got afterwards: the log index of the first such handover.
    withheld_at: dict[Message, int] = dataclasses.field(default_factory=dict)
    overlaps: list[str] = dataclasses.field(default_factory=list)


def replay(sessions: list[dict[str, Any]]) -> Speakers:
    """Follows each chat through all of its exported sessions, in the order of the log."""
    chats: dict[int, list[tuple[str, Any]]] = collections.defaultdict(list)
    for session in sessions:
        chats[int(session["user"])] += [(session["id"], event) for event in session["events"]]
    speakers = Speakers()
    for chat, events in chats.items():
        holders: dict[str, str] = collections.defaultdict(lambda: NOBODY)
        unread: list[Message] = []
        for session_id, event in sorted(events, key=lambda each: int(each[1]["index"])):
            kind, sender = event["kind"], event["from"]
            if event.get("opening"):
                holders[session_id] = BOT if event["opening"] == "bot" else PERSON
            holder = holders[session_id] = HOLDERS.get(kind, holders[session_id])
            is_agents = kind in AGENT_EVENTS or (kind, sender) == ("message", "agent")
            if {BOT, PERSON} <= set(holders.values()) or (is_agents and holder != PERSON):
                speakers.overlaps.append(f"chat {chat}: {event} with sessions {dict(holders)}")
            if (kind, sender) == ("message", "customer"):
                speakers.holders[chat, event["message"]] = holder
                unread.append((chat, event["message"]))
            if holder == PERSON:
                speakers.withheld_at.update(dict.fromkeys(unread, int(event["index"])))
                unread = []
    return speakers


def received(polls: list[Operation]) -> Iterator[tuple[Message, Operation]]:
    """Every message that the program got, in order, with the poll that brought it."""
    for poll in polls:
        for chat, message in poll.answer.get("messages", []):
            yield (chat, message), poll


def overlaps(speakers: Speakers, polls: list[Operation]) -> Iterator[str]:
    """Moments at which both the program and a person had a conversation."""
    yield from speakers.overlaps
    for message, poll in received(polls):
        index = speakers.withheld_at.get(message)
        if speakers.holders.get(message) == PERSON:
            yield f"the program got message {message}, which was written to a person"
        elif index is not None and index <= poll.floor:
            yield (f"the program got message {message} in a poll that began after index"
                   f" {poll.floor}, although a person had the chat from index {index}")


def losses(speakers: Speakers, polls: list[Operation]) -> Iterator[str]:
    """Messages that the program should have got and did not, or got out of order."""
    firsts = dict.fromkeys(message for message, _ in received(polls))
    for message in speakers.holders.keys() - speakers.withheld_at.keys() - firsts.keys():
        yield f"message {message} never reached the program"
    latest: dict[int, int] = {}
    for chat, number in firsts:
        if (chat, number) not in speakers.holders:
            yield f"the program got message {(chat, number)}, which is in no session"
        if number < latest.get(chat, 0):
            yield f"the program got message {(chat, number)} after message {latest[chat]}"
        latest[chat] = number
