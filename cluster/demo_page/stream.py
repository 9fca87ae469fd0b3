"""The page's stream: new customers who write to a project of their own, which has four agents."""

import contextlib
import datetime
import threading
import time
from collections.abc import Iterator

from driver.api import Api, request
from driver.chats import Json
from driver.consoles import Consoles
from driver.history import BOT as SUPPORT_BOT
from driver.seeding import Seeded, seed, sign_in_all, wait_receiving
from driver.standin import StandIn

from .ledger import Ledger
from .nodes import Nodes
from .repeating import REQUEST_FAILURES, repeating

BOT, TOKEN = "acme_failover_bot", "323456789:AAFakeTokenForTheStandInOfTelegram3"
AGENTS = ["Ines", "Kenji", "Priya", "Tom"]
LINK = "failover"
# The customer who sends message n has this ID plus n.
CUSTOMERS = 7_000_000_000
SECONDS_BETWEEN_MESSAGES = 0.2
# During a long outage, only every tenth message is sent beyond this many unassigned ones.
MAX_BACKLOG = 100
# The stream would crowd the console's lists, so it pauses this long after the page was last shown.
WATCHED_SECONDS = 5
REQUEST_SECONDS = 1.5
MAX_SESSIONS_PER_ROUND = 20
SHOWN_ASSIGNMENTS = 160


def add_project(admin: Api) -> Seeded:
    seeded: Seeded = seed(
        admin, [(name.lower(), name, f"simulated {name}") for name in AGENTS],
        links=[(LINK, "Failover check")], limits={"openLimit": 0, "newPerMinute": 0}, project={
            "name": "Failover stream (demo page)", "botUsername": BOT, "token": TOKEN,
            "intake": "polling",
            # A late duplicate then opens a new session, which the next read finds.
            "reopenSeconds": 0})
    return seeded


class Stream:
    def __init__(self, seeded: Seeded, standin: StandIn, nodes: Nodes) -> None:
        self._seeded, self._standin, self._nodes = seeded, standin, nodes
        self._ledger = Ledger([agent["id"] for agent in seeded.agents], SECONDS_BETWEEN_MESSAGES)
        self._lock = threading.Lock()
        self._watched_until = 0.0
        self._ticks = 0
        self._noted_term = max(nodes.leaders, default=0)
        # Sessions up to these IDs are completed, and have had their assignment noted.
        self._settled = self._noted = int(seeded.project)
        self._click: Json | None = None
        self._webhook = ""

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        urls = [node.url for node in self._nodes.all]
        with Consoles(sign_in_all(urls[0], self._seeded), urls, self._nodes.frozen):
            wait_receiving(self._seeded, urls)
            with (repeating(SECONDS_BETWEEN_MESSAGES, self._send), repeating(0.15, self._read),
                  repeating(0.07, self._count_acknowledged), repeating(1, self._click_link)):
                yield

    def keep_flowing(self, seconds: float) -> None:
        self._watched_until = max(self._watched_until, time.monotonic() + seconds)

    def view(self) -> Json:
        """What the page shows. Asking for it keeps the stream flowing."""
        self.keep_flowing(WATCHED_SECONDS)
        with self._lock:
            ledger = self._ledger
            return {
                "project": self._seeded.project, "counts": ledger.counts(), "click": self._click,
                "webhook": self._webhook,
                "agents": [{"id": each["id"], "name": each["name"]}
                           for each in self._seeded.agents],
                "assignments": [
                    {"number": each.number, "agent": each.agent, "isInTurn": each.is_in_turn}
                    for each in list(ledger.assignments)[-SHOWN_ASSIGNMENTS:]],
                "elections": [
                    {"term": each.term, "leader": self._nodes.leaders.get(each.term),
                     "firstNumber": each.first_number, "gapSeconds": each.gap_seconds}
                    for each in ledger.elections]}

    @property
    def _is_watched(self) -> bool:
        return time.monotonic() < self._watched_until

    def _send(self) -> None:
        ledger = self._ledger
        self._ticks += 1
        is_due = len(ledger.sent_at) - ledger.assigned < MAX_BACKLOG or self._ticks % 10 == 0
        if self._is_watched and is_due:
            with self._lock:
                ledger.sent_at.append(time.time())
            number = len(ledger.sent_at)
            self._standin.customer_writes(BOT, CUSTOMERS + number, f"Message {number}")

    def _count_acknowledged(self) -> None:
        """Telegram hands out updates in order, and forgets each once the bot confirms it."""
        bots = {each["username"]: each for each in self._standin.get("/standin/bots")}
        self._ledger.acknowledged = bots[BOT]["updates"] - bots[BOT]["pending"]
        self._webhook = bots[SUPPORT_BOT]["webhook"]

    def _read(self) -> None:
        nodes = self._nodes.answering()
        if not nodes or not self._is_watched and self._ledger.assigned == len(self._ledger.sent_at):
            return
        api = Api(nodes[0].url, cookie=self._seeded.admin.cookie, timeout=REQUEST_SECONDS)
        acknowledged = self._ledger.acknowledged
        sessions = api.export_sessions(after=self._settled, fresh=1)
        own = [each for each in sessions
               if each["project"] == self._seeded.project and _number(each) > 0]
        with self._lock:
            self._ledger.note_sessions(
                {each["id"]: (_number(each), len(each["messages"])) for each in own}, acknowledged)
        self._read_elections(api)
        still_open = [each for each in own if each["state"] != "completed"]
        if still_open:
            self._settled = int(still_open[0]["id"]) - 1
        elif sessions:
            self._settled = int(sessions[-1]["id"])
        for session in still_open[:MAX_SESSIONS_PER_ROUND]:
            if session["state"] != "assigned":
                break
            self._finish(session, api)

    def _finish(self, session: Json, api: Api) -> None:
        """Notes a session's assignment, and completes the session."""
        path = f"/api/v1/sessions/{session['id']}"
        if int(session["id"]) > self._noted:
            at = _seconds(api.get(path)["decision"]["at"])
            with self._lock:
                for decision in session["decisions"]:
                    if decision["way"] == "mode":
                        self._ledger.note_assignment(
                            _number(session), decision["chosen"], decision["candidates"], at)
            self._noted = int(session["id"])
        api.act(session, "complete")

    def _read_elections(self, api: Api) -> None:
        if max(self._nodes.leaders, default=0) <= self._noted_term:
            return
        page = api.get(f"/api/v1/projects/{self._seeded.project}/assignments", limit=500)
        with self._lock:
            for change in reversed(page.get("leaderChanges", [])):
                if change["term"] > self._noted_term:
                    self._ledger.note_election(change["term"], _seconds(change["at"]))
                    self._noted_term = change["term"]

    def _click_link(self) -> None:
        nodes = self._nodes.answering()
        if not self._is_watched:
            return
        click = None
        with contextlib.suppress(*REQUEST_FAILURES):
            started = time.monotonic()
            if nodes and request(
                    nodes[-1].url, "GET", f"/{LINK}", timeout=REQUEST_SECONDS).status == 302:
                click = {"node": nodes[-1].number, "seconds": time.monotonic() - started}
        self._click = click


def _number(session: Json) -> int:
    return int(session["user"]) - CUSTOMERS


def _seconds(text: str) -> float:
    return datetime.datetime.fromisoformat(text).timestamp()
