"""A bot program, and the agent who shares its conversations."""

import asyncio
import json
import random
from typing import Any

from driver.api import NEED_SEEN
from driver.bot_api import PROGRAM_PATH

from .client import Browser, NoAnswer, NodeClient, NotSent
from .desk import SECONDS_BETWEEN_ACTIONS, attempt
from .history import History

TOKEN = "555555555:AAFakeTokenForTheStandInOfTelegram3"
HANDOVER_COMMAND = "/agent"
# The program counts as unreachable during the longer faults.
SETTINGS = {"enabled": True, "handoverCommands": [HANDOVER_COMMAND], "unreachableSeconds": 5}
ANSWER = "The program's answer"
ASKS_FOR_AGENT = 0.05
# The program is slow enough that handovers often find updates in its backlog.
SECONDS_BETWEEN_POLLS = 0.3
# What the agent does with a session of each list; the numbers are weights.
ACTIONS = {
    "state=bot": {"claim": 1, "reply": 1},
    "list=mine": {"reply": 3, "complete": 2, "return-to-bot": 2},
}


class Program:
    """Polls any node, answers each message, and sometimes asks for an agent."""

    def __init__(self, history: History, clients: list[NodeClient], seed: int) -> None:
        self.history = history
        self.clients = clients
        self.random = random.Random(f"{seed} program")
        self.offset = 0

    async def run(self, customers: asyncio.Task[None]) -> None:
        """Runs until the customers have finished and the backlog is empty."""
        async with asyncio.TaskGroup() as answers:
            while True:
                is_last = customers.done()
                updates = await self._poll()
                if is_last and updates == []:
                    return
                for update in updates or []:
                    answers.create_task(self._answer(update["message"]["chat"]["id"]))
                await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_POLLS))

    async def _poll(self) -> list[Any] | None:
        call = self.history.invoke("poll", offset=self.offset)
        updates: list[Any] | None = await self._call("getUpdates", offset=self.offset, timeout=1)
        if updates is None:
            call.unknown()
            return None
        call.ok(messages=[
            [each["message"]["chat"]["id"], each["message"]["message_id"]] for each in updates])
        if updates:
            self.offset = updates[-1]["update_id"] + 1
        return updates

    async def _answer(self, chat: int) -> None:
        await self._call("sendMessage", chat_id=chat, text=ANSWER)
        if self.random.random() < ASKS_FOR_AGENT:
            await self._call("requestAgent", chat_id=chat)

    async def _call(self, method: str, **arguments: Any) -> Any:
        """The method's result, or None after any failure."""
        try:
            answer = await self.random.choice(self.clients).request(
                "POST", f"{PROGRAM_PATH}/bot{TOKEN}/{method}",
                [("Content-Type", "application/json")], json.dumps(arguments).encode())
        except (NotSent, NoAnswer):
            return None
        return answer.json().get("result")


class Partner:
    """An agent who takes conversations from the program, answers them and gives them back."""

    def __init__(self, history: History, browser: Browser, identifier: str, seed: int) -> None:
        self.history = history
        self.browser = browser
        self.id = identifier
        self.random = random.Random(f"{seed} partner")
        self.replies = 0
        self.stopping = False

    async def run(self) -> None:
        while not self.stopping:
            await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_ACTIONS))
            query = "state=bot" if self.random.random() < 0.15 else "list=mine"
            try:
                answer = await self.browser.call(self._node(), "GET", f"/api/v1/sessions?{query}")
            except (NotSent, NoAnswer):
                continue
            if sessions := answer.json().get("items"):
                [verb] = self.random.choices(list(ACTIONS[query]), list(ACTIONS[query].values()))
                await self._do(verb, self.random.choice(sessions), answer.json()["index"])

    async def _do(self, verb: str, session: dict[str, Any], seen: str) -> None:
        body = {"version": session["version"], **({"seen": seen} if verb in NEED_SEEN else {})}
        if verb == "reply":
            self.replies += 1
            body = {"text": f"Answer {self.id}-{self.replies}"}
        call = self.history.invoke(verb, agent=self.id, session=session["id"], **body)
        await attempt(call, self.browser.call(
            self._node(), "POST", f"/api/v1/sessions/{session['id']}/{verb}", body))

    def _node(self) -> int:
        return self.random.randrange(len(self.browser.clients))
