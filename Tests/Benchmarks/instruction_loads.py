"""The fixed workloads of `make bench-instructions`. Times are milliseconds on the nodes' clock."""

import collections
import functools
import json
import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

import bench
import desk_load
from desk_cluster import Json, populate
from driver.processes import Node
from driver.seeding import DEFAULT_TIMERS, SECRET, administrator, seed, sign_in_all, wait_receiving
from driver.telegram import FIRST_USER, SECRET_HEADER, update
from lockstep.world import Console, Script, World

TICK_MS = 5
# Requests per tick, which is about what a saturated cluster handles.
BATCH = 64
BOTS, AGENTS, MANAGERS = 10, 20, 10
# As in `desk-load`: from the click to /start, and from a customer's message to the reply.
THINK_MS = 250
# Long enough for the spool, state.db and all derived files to catch up.
SETTLE_MS = 3_000
QUESTION = "Where is my parcel? I ordered it last week, and the tracking page has shown no news."
BROWSER = {
    "User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
    "Accept-Language": "en-GB,en;q=0.7"}


class Part(NamedTuple):
    """Work to count. `operation` names one of its `size` units."""

    operation: str
    size: int
    run: Callable[[], None]


class Loads:
    """Sets up the project of `make bench` and a small desk, and connects their consoles.

    Each load first warms up, so that opening connections and preparing statements is not counted.
    """

    def __init__(self, world: World) -> None:
        self.world = world
        self.lockstep = lockstep = world.lockstep
        self.nodes = nodes = lockstep.nodes
        self._updates: collections.Counter[str] = collections.Counter()
        self._customers = self._clicks = 0
        # The agent's console and the session of each customer in a conversation.
        self._assignments: dict[int, tuple[Console, Json]] = {}
        admin = lockstep.call(lambda: administrator(nodes[0].url, lockstep.cluster.admin_password))
        agents = [(login, name, f"password of {login}") for login, name in bench.AGENTS]
        self._plain = lockstep.call(
            lambda: seed(admin, agents, DEFAULT_TIMERS, [(bench.LINK, "Bench")], bench.NO_LIMITS))
        for number, api in enumerate(lockstep.call(lambda: sign_in_all(admin.url, self._plain))):
            world.open_console(nodes[number % len(nodes)], api.cookie)
        self._bots, tabs = lockstep.call(lambda: populate(admin, BOTS, AGENTS, MANAGERS))
        for tab in tabs:
            console = world.open_console(nodes[tab["node"]], tab["cookie"], tab["isManager"])
            if not tab["isManager"]:
                console.on_frame = functools.partial(self._notice, console, tab["agent"])
        world.rest(SETTLE_MS)
        lockstep.call(lambda: wait_receiving(self._plain, [admin.url]))

    def conversations(self, scale: float) -> Iterator[Part]:
        def hold(count: int) -> None:
            start = self.lockstep.now_ms
            # Two at a time, which makes 200 per second.
            self._play([
                self._converse(customer, start + place // 2 * 2 * TICK_MS)
                for place, customer in enumerate(self._new_customers(count))])

        # Each node prepares each link once.
        hold(BOTS * len(self.nodes))
        count = max(1, round(4 * scale)) * BOTS
        yield Part("conversation", count, lambda: hold(count))

    def clicks(self, scale: float) -> Iterator[Part]:
        def click(_: int) -> Script[object]:
            return self._click(self.nodes[1], bench.LINK)

        self._in_batches(range(BATCH), click)
        count = max(1, round(16 * scale)) * BATCH
        yield Part("click", count, lambda: self._in_batches(range(count), click))

    def webhooks(self, scale: float) -> Iterator[Part]:
        def write(customers: range, message_id: int) -> None:
            self._in_batches(customers, lambda customer: self._write(
                self.nodes[1], self._plain.project, customer, message_id, QUESTION))

        write(self._new_customers(BATCH), 1)
        customers = self._new_customers(max(1, round(12 * scale)) * BATCH)
        yield Part("new-customer", len(customers), lambda: write(customers, 1))
        yield Part("further-message", len(customers), lambda: write(customers, 2))

    def _new_customers(self, count: int) -> range:
        self._customers += count
        return range(FIRST_USER + self._customers - count, FIRST_USER + self._customers)

    def _play(self, scripts: list[Script[None]]) -> None:
        self.world.play(scripts, TICK_MS)
        self.world.rest(SETTLE_MS)

    def _in_batches(self, items: range, request: Callable[[int], Script[object]]) -> None:
        """Sends one request per item, and one batch per tick."""
        start = self.lockstep.now_ms

        def client(own: range) -> Script[None]:
            for number, item in enumerate(own):
                yield from self.world.until(start + number * TICK_MS)
                yield from request(item)

        self._play([client(items[first::BATCH]) for first in range(BATCH)])

    def _click(self, node: Node, link: str) -> Script[str]:
        """Returns the start token. Each click has its own address, and so its own budget."""
        self._clicks += 1
        address = f"198.18.{self._clicks // 256 % 256}.{self._clicks % 256}"
        response = yield from self.world.request(
            node, f"/{link}?utm_source=ads", {**BROWSER, "X-Forwarded-For": address})
        token = re.search(rb"start=([\w-]+)", response.head)
        if not token:
            raise RuntimeError(f"a click was not redirected with a start token: {response}")
        return token[1].decode()

    def _write(
        self, node: Node, project: str, customer: int, message_id: int, text: str,
    ) -> Script[object]:
        self._updates[project] += 1
        person = {
            "id": customer, "first_name": "Customer", "last_name": f"Number {customer}",
            "username": f"customer_{customer}"}
        body = update(self._updates[project], "message", {
            "message_id": message_id, "from": {**person, "is_bot": False, "language_code": "en"},
            "chat": {**person, "type": "private"}, "date": self.lockstep.wall_seconds,
            "text": text})
        return self.world.request(node, f"/telegram/{project}", {SECRET_HEADER: SECRET}, body)

    def _notice(self, console: Console, agent: str, frame: bytes) -> None:
        """An agent opens each session that is assigned to them."""
        named = re.search(rb"Number (\d+)", frame)
        if named and int(named[1]) not in self._assignments:
            event = json.loads(frame)
            session = event.get("session")
            if isinstance(session, dict) and (session.get("owner") or {}).get("id") == agent:
                self._assignments[int(named[1])] = (console, session)
                console.watch(session["id"], event["index"])

    def _converse(self, customer: int, start: int) -> Script[None]:
        """The steps of a conversation in `make bench-desk`."""
        bot = self._bots[customer % BOTS]
        write = functools.partial(self._write, self.nodes[bot["node"]], bot["project"], customer)
        yield from self.world.until(start)
        token = yield from self._click(self.nodes[customer % len(self.nodes)], bot["link"])
        yield from self.world.until(start + THINK_MS)
        yield from write(1, f"/start {token}")
        yield lambda: customer in self._assignments
        console, session = self._assignments[customer]

        def act(action: str, key: int, body: Json) -> Script[object]:
            headers = {
                "Cookie": console.cookie, "Origin": console.node.url,
                "Idempotency-Key": f"{action}-{customer}-{key}"}
            return self.world.request(
                console.node, f"/api/v1/sessions/{session['id']}/{action}", headers,
                json.dumps(body).encode())

        for number in range(1, desk_load.ROUNDS + 1):
            due = start + THINK_MS + round(1000 * number * desk_load.SPACING_SECONDS)
            yield from self.world.until(due)
            yield from write(1 + number, QUESTION)
            yield from self.world.until(due + THINK_MS)
            yield from act("reply", number, {"text": "It left our store and arrives tomorrow."})
        yield from act("complete", 0, {"version": session["version"]})
        # The welcome text and the replies.
        yield lambda: self.world.delivered[customer] == 1 + desk_load.ROUNDS
