"""Compares what the menu's customers wrote and received with what its agent read.

The clients' own records decide what is a command, an answer or a comment, by Telegram's message
IDs. The export only shows where each message is stored and who had the conversation.
"""

import collections
import dataclasses
import math
from collections.abc import Iterator
from typing import Any

from . import menu_bot
from .history import Operation
from .speakers import BOT, HOLDERS, NOBODY, PERSON

Json = dict[str, Any]


def is_valid(text: str, question: str) -> bool:
    """Whether a text is of the kind that a question asks for. A photo has no text."""
    if question == menu_bot.ORDER:
        return text.isdigit()
    return "@" in text if question == menu_bot.EMAIL else bool(text)


@dataclasses.dataclass
class Chat:
    """One customer's calls, the bot's messages to them, and their exported sessions."""

    calls: list[Operation] = dataclasses.field(default_factory=list)
    sessions: list[Json] = dataclasses.field(default_factory=list)

    def of(self, *ops: str) -> list[Operation]:
        """The calls of these kinds, in the order of Telegram's message IDs."""
        return sorted(
            (call for call in self.calls if call.op in ops), key=lambda call: call.what["message"])

    def requests(self) -> set[int]:
        """The messages that are neither a command nor the first valid answer to a question."""
        requests: set[int] = set()
        unanswered: list[str] = []
        for call in self.of("wrote", "received"):
            text = call.what["text"]
            if call.op == "received":
                if text in menu_bot.QUESTIONS:
                    unanswered = [text, *(each for each in unanswered if each != text)]
            elif text.startswith("/"):
                continue
            elif answered := [each for each in unanswered if is_valid(text, each)]:
                unanswered.remove(answered[0])
            else:
                requests.add(call.what["message"])
        return requests

    def stored(self) -> list[tuple[int, int]]:
        """The ID and the log index of each message in the sessions."""
        return [(event["message"], int(event["index"])) for session in self.sessions
                for event in session["events"] if event.get("message") is not None]

    def holders(self, first: float, last: float) -> set[str]:
        """Everybody who had the conversation at some time between two log indexes."""
        holders = {NOBODY}
        for session in self.sessions:
            for event in session["events"]:
                holder = holder_after(event)
                if holder and int(event["index"]) <= first:
                    holders = {holder}
                elif holder and int(event["index"]) <= last:
                    holders.add(holder)
        return holders


def holder_after(event: Json) -> str | None:
    """Who has the conversation after an event; None if that does not change."""
    if event["kind"] == "menu" or event.get("opening") == "bot":
        return BOT
    return PERSON if event.get("opening") else HOLDERS.get(event["kind"])


def chats_of(sessions: list[Json], operations: list[Operation]) -> dict[int, Chat]:
    """The chats of the menu's project, whose sessions are given oldest first."""
    chats: dict[int, Chat] = collections.defaultdict(Chat)
    for call in operations:
        if call.op in ("wrote", "pressed", "received"):
            chats[call.what["user"]].calls.append(call)
    for session in sessions:
        chats[int(session["user"])].sessions.append(session)
    return chats


def unread(chats: dict[int, Chat], finishes: list[Operation]) -> Iterator[str]:
    """Messages that no person read or still has. `finishes` are the agent's calls that complete a
    session or return it to the bot."""
    calls = collections.defaultdict(list)
    for call in finishes:
        if call.result != "fail":
            calls[call.what["session"]].append(call)
    for user, chat in chats.items():
        requests = chat.requests()
        problems = [*_missing(chat), *(
            problem for session in chat.sessions
            for problem in _unread(session, requests, calls[session["id"]]))]
        yield from (f"chat {user}: {problem}" for problem in problems)


def _missing(chat: Chat) -> Iterator[str]:
    """Only a comment is in no session: one text per prompt, while no conversation is open."""
    stored = chat.stored()
    counts = collections.Counter(number for number, _ in stored)
    prompts = {call.what["message"] for call in chat.of("received") if call.what["forces_reply"]}
    for call in chat.of("wrote"):
        number, text = call.what["message"], call.what["text"]
        if counts[number] > 1:
            yield f"message {number} is stored {counts[number]} times"
        if counts[number] or not call.is_ok:
            continue
        first = max([call.floor, *(index for each, index in stored if each < number)])
        last = min([math.inf, *(index for each, index in stored if each > number)])
        if call.what["reply_to"] not in prompts or not text or text.startswith("/"):
            yield f"message {number} is no comment, and is in no session"
        elif NOBODY not in chat.holders(first, last):
            yield f"message {number} became a comment during a conversation"
        prompts.discard(call.what["reply_to"])


def _unread(session: Json, requests: set[int], finishes: list[Operation]) -> Iterator[str]:
    waiting: dict[int, int] = {}
    for ordinal, event in enumerate(session["events"]):
        if event.get("message") in requests:
            waiting[event["message"]] = ordinal
        if HOLDERS.get(event["kind"]) not in (BOT, NOBODY):
            continue
        # A call whose outcome is unknown may be the one that took effect.
        read = max((
            call.what["read_through"] for call in finishes
            if event.get("agent") and call.what["seen"] < int(event["index"])), default=-1)
        for number, place in waiting.items():
            if place > read:
                yield f"nobody had read message {number} at {event}"
        waiting = {}
    if session["state"] not in ("unassigned", "assigned"):
        yield from (f"message {number} never left the menu" for number in waiting)


def unserved(chats: dict[int, Chat]) -> Iterator[str]:
    """Customers who pressed the button for a person, and did not get one."""
    for user, chat in chats.items():
        # A second press of the same button may count as a double tap.
        firsts = {call.what["data"]: call for call in reversed(chat.calls) if call.op == "pressed"}
        for call in firsts.values():
            is_request = call.is_ok and call.what["label"] == menu_bot.PERSON
            if is_request and PERSON not in chat.holders(call.floor, math.inf):
                yield f"chat {user}: nobody had it after the request that followed {call.floor}"


def unlisted(chats: dict[int, Chat], listed: list[str]) -> Iterator[str]:
    """Sessions that a person should have, and that are in none of the agent's lists."""
    for user, chat in chats.items():
        for session in chat.sessions:
            if session["state"] in ("unassigned", "assigned") and session["id"] not in listed:
                yield f"chat {user}: session {session['id']} is in no list"


def stranded(chats: dict[int, Chat]) -> Iterator[str]:
    """Customers who never got the menu's last question or its ending, and got no person either."""
    for user, chat in chats.items():
        shown = [step for call in chat.of("received") if (step := _step(call.what["text"]))]
        awaited = None
        for event in (event for session in chat.sessions for event in session["events"]):
            if holder_after(event) == PERSON:
                awaited = None
            elif event.get("delivery") and _step(event["text"]):
                awaited = event
        if awaited and awaited["delivery"] != "sent" and shown[-1:] != [_step(awaited["text"])]:
            yield (f"chat {user}: {awaited['text']!r} of index {awaited['index']} is"
                   f" {awaited['delivery']} and never arrived, and no person got the conversation")


def _step(text: str) -> str | None:
    """The text of the menu step that a message shows, without the hint of a repeated question."""
    steps = (menu_bot.GREETING, *menu_bot.QUESTIONS, *menu_bot.ENDINGS.values())
    return next((step for step in steps if step in text), None)
