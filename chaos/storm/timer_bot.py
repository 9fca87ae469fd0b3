"""A bot with a short auto-complete time, whose conversations are abandoned at random points."""

import asyncio
import itertools
import random
from typing import Any

from driver.telegram import message_update

from .client import Browser, NoAnswer, NotSent
from .customers import Bot, Customers
from .desk import attempt
from .telegram import BotAPI

Json = dict[str, Any]

AUTO_COMPLETE_SECONDS = 1
SETTINGS = {
    "name": "Timer", "botUsername": "timer_bot", "autoCompleteSeconds": AUTO_COMPLETE_SECONDS,
    "token": "666666666:AAFakeTokenForTheStandInOfTelegram6"}
AGENTS = [("tom", "Tom", "password of tom"), ("uma", "Uma", "password of uma")]
# Abandoned sessions stay open, and would soon reach any limit.
LIMITS = {"openLimit": 0, "newPerMinute": 0}

CONVERSATIONS_AT_ONCE = 2
EPISODES_PER_CONVERSATION = (1, 2)
SECONDS_BETWEEN_STEPS = 0.1
SECONDS_PER_MODE = 5.0
# What follows a customer's message.
EPISODES = [
    "notice", "reply", "reply notice", "reply ask notice", "reply unassign",
    "reply unassign notice", "reply unassign reply", "reply unassign claim",
    "claim reply unassign claim", "claim unassign notice"]


class Conversations:
    """Plays one conversation after the other: the customer, both agents and a CRM."""

    def __init__(
        self, customers: Customers, bot: Bot, telegram: BotAPI, agents: dict[str, Browser],
        seed: str,
    ) -> None:
        self.customers = customers
        self.bot = bot
        self.telegram = telegram
        self.agents = agents
        self.random = random.Random(f"{seed} timer conversations")
        self.numbers = itertools.count(1)
        self.user = 0

    async def run(self) -> None:
        while not self.customers.stopping:
            self.user = self.bot.new_user()
            self.telegram.watch(self.user)
            for _ in range(self.random.randint(*EPISODES_PER_CONVERSATION)):
                for step in ["ask", *self.random.choice(EPISODES).split()]:
                    if self.customers.stopping:
                        return
                    await (self._ask() if step == "ask" else self._act(step))
                    await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_STEPS))
                # The customer's next message races the timer.
                await asyncio.sleep(self.random.uniform(0, 1.5 * AUTO_COMPLETE_SECONDS))

    async def _ask(self) -> None:
        update, self.bot.next_update = self.bot.next_update, self.bot.next_update + 1
        number = self.telegram.next_message_id(self.user)
        call = self.customers.history.invoke("timer-ask", user=self.user, message=number)
        await self.customers.deliver(
            call, self.bot, message_update(update, self.user, "Where is my order?", number))

    async def _act(self, step: str) -> None:
        node = self.random.randrange(len(self.customers.clients))
        agent = self.random.choice(list(self.agents))
        session = await self._latest_session(agent, node)
        if not session:
            return
        if session["state"] == "assigned":
            agent = session["owner"]["id"]
        text = {"text": f"Message {next(self.numbers)} to {self.user}"}
        version = {"version": session["version"]}
        path, body = {
            "notice": (f"projects/{self.bot.project}/customers/{self.user}/notices", text),
            "reply": (f"sessions/{session['id']}/reply", text),
            "unassign": (f"sessions/{session['id']}/give-back", version),
            "claim": (f"sessions/{session['id']}/claim", version)}[step]
        call = self.customers.history.invoke(f"timer-{step}", user=self.user, agent=agent, **body)
        await attempt(call, self.agents[agent].call(node, "POST", f"/api/v1/{path}", body))

    async def _latest_session(self, agent: str, node: int) -> Json | None:
        path = f"/api/v1/sessions?customer={self.user}&limit=1&fresh=1"
        try:
            answer = await self.agents[agent].call(node, "GET", path)
        except (NotSent, NoAnswer):
            return None
        return next(iter(answer.json().get("items", [])), None)


async def alternate_modes(customers: Customers, admin: Browser, project: str) -> None:
    """Turns automatic assignment off and on, so that an unassigned session sometimes waits in the
    queue and sometimes goes to the other agent."""
    for turn in itertools.count():
        if customers.stopping:
            return
        settings = {"claimOnly": turn % 2 == 0}
        await attempt(customers.history.invoke("mode", **settings), admin.call(
            turn % len(admin.clients), "PUT", f"/api/v1/projects/{project}", settings))
        await asyncio.sleep(SECONDS_PER_MODE)
