"""A bot without a load balancer. Its updates go only to the node at which its webhook is
registered, and `getWebhookInfo` shows how that went."""

import asyncio
import itertools
import time
from typing import Any

from driver.telegram import SECRET_HEADER, message_update

from .client import Browser, NoAnswer, NodeClient, NotSent
from .customers import Bot, Customers
from .desk import attempt

Json = dict[str, Any]

BOT = "888888888"
SETTINGS = {
    "name": "Webhook", "botUsername": "webhook_bot",
    "token": f"{BOT}:AAFakeTokenForTheStandInOfTelegram8"}
CUSTOMERS = 10
SECONDS_BETWEEN_UPDATES = 1.0
SECONDS_BETWEEN_ATTEMPTS = 0.25


class Webhook:
    """Telegram's record of a bot's webhook."""

    def __init__(self) -> None:
        self.url = ""
        self.pending = 0
        self.unreachable: str | None = None
        # The node of each new URL, oldest first.
        self.moves: list[str] = []
        self._error: Json = {}

    @property
    def node(self) -> str:
        """The public URL of the node that has the webhook."""
        return self.url.partition("/telegram/")[0]

    def point(self, url: str) -> None:
        """As in Telegram, a new URL clears the last error."""
        if url != self.url:
            self.url, self._error = url, {}
            self.moves.append(self.node)

    def fail(self, message: str) -> None:
        self._error = {"last_error_date": int(time.time()), "last_error_message": message}

    def info(self) -> Json:
        return {"url": self.url, "has_custom_certificate": False,
                "pending_update_count": self.pending, **self._error}


class Deliveries:
    """Registers the webhook as a manager would, and then delivers updates in order."""

    def __init__(self, customers: Customers, bot: Bot, webhook: Webhook, admin: Browser) -> None:
        self.customers = customers
        self.bot = bot
        self.webhook = webhook
        self.admin = admin
        self.clients = {client.url: NodeClient(client.url) for client in customers.clients}

    async def run(self) -> None:
        await self._register()
        users = itertools.cycle([self.bot.new_user() for _ in range(CUSTOMERS)])
        begun = time.monotonic()
        for update, user in enumerate(users, 1):
            await asyncio.sleep(begun + update * SECONDS_BETWEEN_UPDATES - time.monotonic())
            call = self.customers.history.invoke(
                "webhook", project=self.bot.project, update=update, user=user)
            while not self.customers.stopping:
                due = int((time.monotonic() - begun) / SECONDS_BETWEEN_UPDATES)
                self.webhook.pending = max(1, due - update + 1)
                if await self._deliver(message_update(update, user, "A question")):
                    self.webhook.pending -= 1
                    call.ok()
                    break
                await asyncio.sleep(SECONDS_BETWEEN_ATTEMPTS)
            else:
                return

    async def _register(self) -> None:
        path = f"/api/v1/projects/{self.bot.project}/webhook"
        for node, url in itertools.cycle(enumerate(self.clients)):
            if self.customers.stopping or await attempt(
                    self.customers.history.invoke("register", url=url),
                    self.admin.call(node, "POST", path, {"url": f"{url}/"})) is not None:
                return
            await asyncio.sleep(SECONDS_BETWEEN_ATTEMPTS)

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
                if answer.status == 200:
                    return True
                error = f"Wrong response from the webhook: {answer.status}"
        if node == self.webhook.node:
            self.webhook.fail(error)
        return False
