"""Faults of the Bot API as a relay, and what must hold while each one lasts.

A fault's object notes what the nodes did, in the history's milliseconds. Its `report` becomes the
answer of an operation with the fault's name, which the checks read.
"""

import asyncio
import collections
import dataclasses
from collections.abc import Iterator
from typing import Any

from .history import Operation

Json = dict[str, Any]

# The server answers these without the data centre.
LOCAL_METHODS = {"getme", "getupdates", "setwebhook", "deletewebhook", "getwebhookinfo"}
LIMITED_CHATS = 20
# A leader suspects an outage when a call has had no response for 2 s. The rest is a margin.
NOTICE_MS = 6000
# Within this time, a reply to a chat without a limit must reach Telegram.
DELIVERY_MS = 5000
# Telegram's pause between two messages to one chat, with a margin.
CHAT_PAUSE_MS = 1300


@dataclasses.dataclass
class DataCentreLoss:
    """Calls wait for `ended`, and then take effect even if their caller has given up."""

    ended: asyncio.Event = dataclasses.field(default_factory=asyncio.Event)
    # When each bot's messages went into the stall.
    stalled: dict[str, list[float]] = dataclasses.field(
        default_factory=lambda: collections.defaultdict(list))

    def report(self) -> Json:
        return {"stalled": dict(self.stalled)}


@dataclasses.dataclass
class ChatLimit:
    """The next chats to which one bot writes are limited until a time."""

    bot: str
    until: float
    chats: set[int] = dataclasses.field(default_factory=set)
    # When the first was refused. Until then, the bot may still be recovering from another fault.
    since: float | None = None
    # When each text to another chat arrived.
    arrivals: dict[str, float] = dataclasses.field(default_factory=dict)

    def refuses(self, bot: str, chat: int, text: str, now: float) -> bool:
        """Whether this message is refused. If it is not, it counts as delivered."""
        if bot != self.bot or now >= self.until:
            return False
        if self.since is None:
            self.since = now
        if len(self.chats) < LIMITED_CHATS:
            self.chats.add(chat)
        if chat not in self.chats:
            self.arrivals.setdefault(text, now)
        return chat in self.chats

    def report(self) -> Json:
        return {"chats": sorted(self.chats), "until": self.until, "arrivals": dict(self.arrivals),
                "since": self.until if self.since is None else self.since}


def _undisturbed(faults: list[Operation]) -> list[Operation]:
    """A new leader starts afresh, and a starved machine can cause an election at any time."""
    return [fault for fault in faults if fault.is_ok and not fault.answer["elections"]]


def sent_into_stall(losses: list[Operation]) -> Iterator[str]:
    """Bots that went on sending although their earlier messages got no response."""
    for loss in _undisturbed(losses):
        for bot, times in loss.answer["stalled"].items():
            if late := [each for each in times if each > times[0] + NOTICE_MS]:
                yield (f"bot {bot} sent {len(late)} of {len(times)} messages more than"
                       f" {NOTICE_MS / 1000:.0f} s into the stall at {times[0] / 1000:.1f} s")


def held_for_other_chats(
    limits: list[Operation], replies: list[Operation], customers: dict[str, int],
) -> Iterator[str]:
    """Replies that waited for the limits of other chats. `customers` has the chat of each of the
    bot's sessions."""
    for limit in _undisturbed(limits):
        found, late = limit.answer, []
        # When each chat could take its next message.
        free: dict[int, float] = {}
        for reply in sorted((each for each in replies if each.is_ok), key=lambda each: each.end):
            chat = customers.get(reply.what["session"])
            if chat is None or chat in found["chats"] or reply.begin < found["since"]:
                continue
            ready = max(reply.end, free.get(chat, 0))
            arrival = found["arrivals"].get(reply.what["text"], found["until"])
            free[chat] = max(free.get(chat, 0), arrival + CHAT_PAUSE_MS)
            if arrival > ready + DELIVERY_MS:
                late.append(reply)
        if late:
            yield (f"while {len(found['chats'])} chats were limited, {len(late)} replies to others"
                   f" waited over {DELIVERY_MS / 1000:.0f} s, the first from"
                   f" {late[0].end / 1000:.1f} s")


def misplaced_webhooks(cuts: list[Operation]) -> Iterator[str]:
    """Webhooks that stayed at a node that Telegram could not reach, or moved more than once."""
    for cut in _undisturbed(cuts):
        node, moves = cut.answer["node"], cut.answer["moves"]
        if not moves:
            yield (f"the webhook stayed at {node}, which Telegram could not reach for"
                   f" {(cut.end - cut.begin) / 1000:.0f} s")
        elif len(moves) > 1:
            yield f"the webhook flapped: from {node}, which Telegram could not reach, to {moves}"
