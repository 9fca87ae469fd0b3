"""A bot with untouched settings, two of whose three agents leave without a word.

Its timers take up to an hour. So its customers write during the storm, and `Afternoon` then skips
the time for which they wait.
"""

import asyncio
import contextlib
import http.client
from typing import Any

from driver.api import Api, ApiError
from driver.consoles import Consoles
from driver.processes import Cluster
from driver.waiting import pause, wait_until

from . import absence_bot
from .promise import HOUR, TOLERANCE_SECONDS
from .reassignment import seconds_of
from .shim import Shim

Json = dict[str, Any]

SETTINGS = {"name": "Defaults", "botUsername": "default_bot",
            "token": "999999999:AAFakeTokenForTheStandInOfTelegram9"}
# Fin is the free colleague. Hal locks the screen, and Lea leaves the console on it.
AGENTS = [(login, login.title(), f"password of {login}") for login in ("fin", "hal", "lea")]
FREE, HIDDEN = 0, 1
# Fewer than an account's default `openLimit`, so that Fin can take them all.
CUSTOMERS = 15
SECONDS_BETWEEN_CUSTOMERS = 3.0
# Four kinds of customer in turn, so that each of the three agents gets every kind.
EPISODES = ["ask", "ask reply ask", "ask reply ask ask", "ask reply ask"]

# A console's lease outlasts a step, even if one renewal is lost in an election.
STEP_SECONDS = 10
RECOVERY_SECONDS = 60
# A customer who is moved just within the hour has another hour with the next agent.
MAX_SECONDS = 2 * (HOUR + TOLERANCE_SECONDS) + STEP_SECONDS
# The real time that a reply needs to reach the fake Bot API, whose clock does not skip.
DELIVERY_SECONDS = 0.5


class Team(absence_bot.Team):
    """Leaves every customer waiting, before or after a first reply."""

    async def run(self) -> None:
        for number in range(CUSTOMERS):
            if self.customers.stopping:
                return
            user = self.bot.new_user()
            self.telegram.watch(user)
            for step in EPISODES[number % len(EPISODES)].split():
                await (self._ask(user) if step == "ask" else self._act(step, user))
            await asyncio.sleep(self.random.expovariate(1 / SECONDS_BETWEEN_CUSTOMERS))


class Screens(Consoles):
    """Consoles that nobody touches. They report every log index as shown, so none is stale."""

    def _page(self, number: int) -> Json:
        return {**super()._page(number), "visible": number != HIDDEN, "shown": str(10**15)}


class Afternoon:
    """Skips time on all nodes until nobody waits outside the managers' list. Only Fin answers."""

    def __init__(
        self, cluster: Cluster, shims: list[Shim], admin: Api, project: str, agents: list[Api],
    ) -> None:
        self.nodes = cluster.nodes
        self.shims = shims
        self.admin = admin.at(self.nodes[0].url)
        self.project = project
        self.agents = [each.at(self.nodes[0].url) for each in agents]

    def run(self) -> Json:
        """Returns the arguments of `promise.judge`."""
        with Screens(self.agents, [node.url for node in self.nodes]):
            begin = now = self._now()
            while now - begin < MAX_SECONDS and not self._is_everybody_served():
                for shim in self.shims:
                    shim.skip(STEP_SECONDS)
                now = self._now()
            sessions = [each["id"] for each in self._list("all") + self._list("completed")]
            return {"listed": [each["id"] for each in self._list("alerted")],
                    "histories": {each: self.admin.history(each) for each in sessions},
                    "begin": begin, "end": now}

    def _now(self) -> float:
        """Log time, once the nodes have recovered from a step, which they see as a stall."""
        def read() -> str | None:
            with contextlib.suppress(ApiError):
                if all(node.is_ready() for node in self.nodes):
                    return str(self.admin.get("/api/v1/cluster", fresh=1)["logTime"])
            return None

        return seconds_of(wait_until("the cluster serves", read, RECOVERY_SECONDS))

    def _list(self, which: str) -> list[Json]:
        return list(self.admin.sessions(which, project=self.project, fresh=1))

    def _is_everybody_served(self) -> bool:
        """Fin answers her customers first. A request that fails is repeated after the next step."""
        free = self.agents[FREE]
        with contextlib.suppress(OSError, http.client.HTTPException, ApiError):
            waiting = [each for each in free.sessions("mine", fresh=1) if each["unansweredSince"]]
            for session in waiting:
                free.post(f"/api/v1/sessions/{session['id']}/reply", {"text": "Here I am"})
            if waiting:
                pause(DELIVERY_SECONDS)
            return all(each["isAlerted"] or not each["unansweredSince"]
                       for each in self._list("all"))
        return False
