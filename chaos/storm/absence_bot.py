"""A bot with short reassignment timers, whose agents go away and leave customers unanswered."""

import asyncio
import itertools
import random
import time
from typing import Any

from driver.telegram import message_update

from .client import Browser, NoAnswer, NotSent
from .customers import Bot, Customers
from .desk import attempt
from .reassignment import ABSENCE_SECONDS, FIRST_REPLY_SECONDS, MAX_MOVES
from .telegram import BotAPI

Json = dict[str, Any]

SETTINGS = {
    "name": "Absence", "botUsername": "absence_bot", "mode": "onlineFirst",
    "firstReplySeconds": FIRST_REPLY_SECONDS, "firstReplyMoves": MAX_MOVES,
    "goneSeconds": ABSENCE_SECONDS, "reassignWhenAway": True,
    "token": "777777777:AAFakeTokenForTheStandInOfTelegram7"}
AGENTS = [(login, login.title(), f"password of {login}") for login in ("vic", "xia", "yan")]
LIMITS = {"openLimit": 0, "newPerMinute": 0}

SECONDS_BETWEEN_STEPS = 0.3
SECONDS_BETWEEN_ABSENCES = 1.5
# After the last fault, every waiting customer must reach the remaining agent within this time.
SETTLE_SECONDS = 45.0
EPISODES = ["ask", "ask ask", "ask reply", "ask reply ask", "ask transfer", "ask transfer ask",
            "ask reply transfer ask"]


class Team:
    """Plays the customers and the agents. At the end, only the first agent stays."""

    def __init__(
        self, customers: Customers, bot: Bot, telegram: BotAPI, agents: dict[str, Browser],
        seed: str,
    ) -> None:
        self.customers = customers
        self.bot = bot
        self.telegram = telegram
        self.agents = agents
        self.remaining = next(iter(agents))
        self.random = random.Random(f"{seed} absences")
        self.numbers = itertools.count(1)

    async def run(self) -> None:
        await asyncio.gather(self._converse(), self._come_and_go())
        deadline = time.monotonic() + SETTLE_SECONDS
        asked: set[int] = set()
        while time.monotonic() < deadline:
            # A call whose response was lost may still take effect, so the status is set again.
            results = [await self._set_away(each, each != self.remaining) for each in self.agents]
            waiting = await self._with_absent_agents()
            if all(results) and waiting == []:
                return
            # A message ends the hold of a transfer, so that every session has to move.
            for user in {int(each["customer"]["id"]) for each in waiting or []} - asked:
                asked.add(user)
                await self._ask(user)
            await asyncio.sleep(0.5)

    async def _converse(self) -> None:
        while not self.customers.stopping:
            user = self.bot.new_user()
            self.telegram.watch(user)
            for step in self.random.choice(EPISODES).split():
                await (self._ask(user) if step == "ask" else self._act(step, user))
                await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_STEPS))

    async def _come_and_go(self) -> None:
        while not self.customers.stopping:
            await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_ABSENCES))
            await self._set_away(self.random.choice(list(self.agents)), self.random.random() < 0.45)

    async def _set_away(self, agent: str, away: bool) -> bool:
        call = self.customers.history.invoke("absence-away", agent=agent, away=away)
        request = self.agents[agent].call(
            self._node(), "PUT", "/api/v1/me/presence", {"away": away})
        return await attempt(call, request) is not None

    async def _ask(self, user: int) -> None:
        update, self.bot.next_update = self.bot.next_update, self.bot.next_update + 1
        number = self.telegram.next_message_id(user)
        call = self.customers.history.invoke("absence-ask", user=user, message=number)
        await self.customers.deliver(
            call, self.bot, message_update(update, user, "Is anybody there?", number))

    async def _act(self, step: str, user: int) -> None:
        found = await self._sessions(self.remaining, f"customer={user}&limit=1")
        if not found or not found[0]["owner"]:
            return
        session, agent = found[0], found[0]["owner"]["id"]
        body: Json = {"text": f"Answer {next(self.numbers)} to {user}"}
        if step == "transfer":
            colleague = self.random.choice([each for each in self.agents if each != agent])
            body = {"to": colleague, "version": session["version"], "confirm": True}
        call = self.customers.history.invoke(f"absence-{step}", user=user, agent=agent, **body)
        await attempt(call, self.agents[agent].call(
            self._node(), "POST", f"/api/v1/sessions/{session['id']}/{step}", body))

    async def _with_absent_agents(self) -> list[Json] | None:
        """The unanswered sessions of all agents but the remaining one; None if unknown."""
        waiting: list[Json] = []
        for agent in self.agents.keys() - {self.remaining}:
            sessions = await self._sessions(agent, "list=mine")
            if sessions is None:
                return None
            waiting += [each for each in sessions if each["unansweredSince"]]
        return waiting

    async def _sessions(self, agent: str, query: str) -> list[Json] | None:
        sessions: list[Json] = []
        cursor = ""
        while True:
            try:
                answer = await self.agents[agent].call(
                    self._node(), "GET", f"/api/v1/sessions?{query}&fresh=1{cursor}")
            except (NotSent, NoAnswer):
                return None
            if answer.status != 200:
                return None
            page = answer.json()
            sessions += page["items"]
            if not page["next"]:
                return sessions
            cursor = f"&cursor={page['next']}"

    def _node(self) -> int:
        return self.random.randrange(len(self.customers.clients))
