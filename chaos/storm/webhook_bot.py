"""Two bots whose updates arrive only as Telegram would deliver them: at the registered webhook, or
through `getUpdates`. One webhook names a single node. The other has a name with an A record for
each machine, of which Telegram keeps one."""

import asyncio
import collections
import dataclasses
import itertools
import json
import time
from collections.abc import Iterator
from typing import Any

from driver.telegram import SECRET_HEADER, message_update

from .client import Browser, NoAnswer, NodeClient, NotSent
from .customers import Bot, Customers
from .desk import attempt
from .history import Call, Operation

Json = dict[str, Any]

BOT, BALANCED_BOT = "888888888", "888888889"
SHARED_URL = "http://support.example.test"
CUSTOMERS = 10
SECONDS_BETWEEN_UPDATES = 1.0
SECONDS_BETWEEN_ATTEMPTS = 0.25
# Messages must flow again within this time, however the webhook is broken.
HEALING_SECONDS = 120.0


def settings(bot: str) -> Json:
    """The project of one of the two bots."""
    return {"name": f"Webhook {bot}", "botUsername": f"b{bot}_bot",
            "token": f"{bot}:AAFakeTokenForTheStandInOfTelegram8"}


@dataclasses.dataclass
class Queued:
    """An update that waits at Telegram."""

    id: int
    body: bytes
    call: Call


class Webhook:
    """Telegram's record of a bot's webhook, and its queue of updates."""

    def __init__(self) -> None:
        self.url = ""
        self.queue: collections.deque[Queued] = collections.deque()
        # The ID of the newest update, and of the newest that has left the queue.
        self.newest = self.confirmed = 0
        # The node whose address Telegram has cached for the shared name.
        self.cached = ""
        self.unreachable: str | None = None
        # Whether a proxy passes requests on, and then closes the connection without a response.
        self.drops_responses = False
        self.needs_registration = True
        # The node of each new URL, oldest first.
        self.moves: list[str] = []
        self._error: Json = {}

    @property
    def node(self) -> str:
        """The public URL of the node to which Telegram connects."""
        base = self.url.partition("/telegram/")[0]
        return self.cached if base == SHARED_URL else base

    def point(self, url: str) -> None:
        """As in Telegram, a new URL clears the last error. An empty one removes the webhook."""
        if url != self.url:
            self.url, self._error = url, {}
            if url:
                self.moves.append(self.node)

    def fail(self, message: str) -> None:
        self._error = {"last_error_date": int(time.time()), "last_error_message": message}

    def info(self) -> Json:
        return {"url": self.url, "has_custom_certificate": False,
                "pending_update_count": len(self.queue), **self._error}

    def confirm(self, through: int) -> None:
        """Forgets the updates up to this ID, which the cluster has acknowledged."""
        while self.queue and self.queue[0].id <= through:
            update = self.queue.popleft()
            self.confirmed = update.id
            update.call.ok()

    async def poll(self, arguments: Json) -> list[Json] | None:
        """The result of `getUpdates`; None if a webhook is in the way."""
        if not self.url:
            self.confirm(arguments.get("offset", 0) - 1)
        deadline = time.monotonic() + arguments["timeout"]
        while not self.url and not self.queue and time.monotonic() < deadline:
            await asyncio.sleep(SECONDS_BETWEEN_ATTEMPTS)
        batch = itertools.islice(self.queue, arguments["limit"])
        return None if self.url else [json.loads(each.body) for each in batch]


class Deliveries:
    """Registers the webhook as a manager would, and then delivers updates in order."""

    def __init__(self, customers: Customers, bot: Bot, webhook: Webhook, admin: Browser,
                 shared_url: str | None = None) -> None:
        self.customers = customers
        self.bot = bot
        self.webhook = webhook
        self.admin = admin
        self.shared_url = shared_url
        self.clients = {client.url: NodeClient(client.url) for client in customers.clients}
        webhook.cached = next(iter(self.clients))

    async def run(self) -> None:
        """Ends once the customers have stopped and the queue is empty."""
        await self._register()
        await asyncio.gather(self._write(), self._deliver_all())

    async def _write(self) -> None:
        users = itertools.cycle([self.bot.new_user() for _ in range(CUSTOMERS)])
        for update, user in enumerate(users, 1):
            if self.customers.stopping:
                return
            call = self.customers.history.invoke(
                "webhook", project=self.bot.project, update=update, user=user)
            self.webhook.queue.append(
                Queued(update, message_update(update, user, "A question"), call))
            self.webhook.newest = update
            await asyncio.sleep(SECONDS_BETWEEN_UPDATES)

    async def _deliver_all(self) -> None:
        queue = self.webhook.queue
        while queue or not self.customers.stopping:
            await self._register()
            update = queue[0] if queue else None
            if update and await self._deliver(update.body):
                self.webhook.confirm(update.id)
            else:
                await asyncio.sleep(SECONDS_BETWEEN_ATTEMPTS)

    async def _register(self) -> None:
        path = f"/api/v1/projects/{self.bot.project}/webhook"
        for node, own in itertools.cycle(enumerate(self.clients)):
            if self.customers.stopping or not self.webhook.needs_registration:
                return
            url = self.shared_url or own
            call = self.customers.history.invoke("register", project=self.bot.project, url=url)
            if await attempt(call, self.admin.call(node, "POST", path, {"url": f"{url}/"})) is None:
                await asyncio.sleep(SECONDS_BETWEEN_ATTEMPTS)
            else:
                self.webhook.needs_registration = False

    async def _deliver(self, body: bytes) -> bool:
        node = self.webhook.node
        if node not in self.clients:
            return False
        error = "Connection timed out"
        if node != self.webhook.unreachable:
            headers = [(SECRET_HEADER, self.customers.secret), ("Content-Type", "application/json")]
            try:
                answer = await self.clients[node].request(
                    "POST", f"/telegram/{self.bot.project}", headers, body)
            except NotSent:
                error = "Connection refused"
            except NoAnswer:
                error = "Read timeout expired"
            else:
                if self.webhook.drops_responses:
                    return False  # Telegram records no error for that.
                if answer.status == 200:
                    return True
                error = f"Wrong response from the webhook: {answer.status}"
        if node == self.webhook.node:
            self.webhook.fail(error)
        return False


def unhealed(breaks: list[Operation]) -> Iterator[str]:
    """Broken webhooks after which messages did not flow again in time."""
    for each in breaks:
        if each.is_ok and not each.answer["flows"]:
            yield f"no message arrived for {HEALING_SECONDS:.0f} s while {each.what['text']}"


def out_of_order(registrations: list[Operation], sessions: list[Json]) -> Iterator[str]:
    """Sessions of these bots whose messages are not in the order in which they were written."""
    projects = {each.what["project"] for each in registrations}
    for session in sessions:
        if session["project"] in projects and session["messages"] != sorted(session["messages"]):
            yield f"session {session['id']} has its messages out of order: {session['messages']}"
