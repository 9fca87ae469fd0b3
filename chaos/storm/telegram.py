"""The least Bot API that takes replies: answers sendMessage and remembers every call. The same
listener receives the projects' outgoing webhooks."""

import asyncio
import collections
import json
import math
import random
from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from . import program, relay, undelivered, webhook_bot

# How long a message takes, from and to: a leader may die between the call and its response.
ANSWER_SECONDS = (0.05, 0.25)
# The share of the messages that arrive although their call gets a 502.
DELIVERED_IN_OUTAGE = 0.3
# The share of the messages that get a slow 429 while that fault lasts. Half of them arrive.
SLOW_SHARE, SLOW_SECONDS = 0.3, 7
ANSWER = {"message_id": 0, "date": 0, "chat": {"id": 0, "type": "private", "first_name": "C"}}


class BotAPI:
    """A listener in the workload's event loop. `chats` has the bot's messages to each watched
    chat, and `sent` has (chat, text) of every other message taken."""

    def __init__(self, host, port, history):
        self.host, self.port = host, port
        self.history = history
        self.sent = []
        self.chats = {}
        self.webhooks = collections.defaultdict(webhook_bot.Webhook)
        self.chat_limit = None
        self._loss = None
        self._outages = []
        self._slow_periods = []
        self._message_ids = collections.Counter()
        self._random = random.Random(port)
        self._server = None

    async def start(self):
        """Begins to listen."""
        self._server = await asyncio.start_server(self._serve, self.host, self.port)

    def watch(self, chat):
        """Records in the history what the bot sends to a chat."""
        self.chats[chat] = []

    def next_message_id(self, chat):
        """As in Telegram, the customer and the bot share one ascending sequence per chat."""
        self._message_ids[chat] += 1
        return self._message_ids[chat]

    def fail(self, host: str | None = None) -> Callable[[], None]:
        """Responds with 502 to one host, or to all. Returns the function that ends this."""
        self._outages.append(host)
        return lambda: self._outages.remove(host)

    def slow_429(self) -> Callable[[], None]:
        """Responds to some messages with the 429 that hides a server error, until it is ended."""
        self._slow_periods.append(None)
        return self._slow_periods.pop

    def lose_data_centre(self) -> relay.DataCentreLoss:
        """Holds every call that needs the data centre, until `restore_data_centre`."""
        self._loss = relay.DataCentreLoss()
        return self._loss

    def restore_data_centre(self) -> None:
        loss, self._loss = self._loss, None
        self._server.get_loop().call_soon_threadsafe(loss.ended.set)

    async def _serve(self, reader, writer):
        host, *_ = writer.get_extra_info("peername") or [""]
        try:
            while True:
                head = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
                length = next((
                    int(line.partition(":")[2]) for line in head
                    if line.lower().startswith("content-length:")), 0)
                body = await reader.readexactly(length)
                status, response = await self._respond(host, head[0].split()[1], body)
                kind, text = ("application/json", json.dumps(response)) if response else (
                    "text/html", f"<h1>{status.phrase}</h1>")
                writer.write(
                    f"HTTP/1.1 {status.value} {status.phrase}\r\nContent-Type: {kind}\r\n"
                    f"Content-Length: {len(text)}\r\n\r\n{text}".encode())
        except (OSError, EOFError, asyncio.IncompleteReadError):
            pass  # A node hung up or died, as nodes do here.
        finally:
            writer.close()

    async def _respond(self, host: str, path: str, body: bytes) -> tuple[HTTPStatus, Any]:
        if path == undelivered.HOOK_PATH:
            undelivered.record(self.history, json.loads(body))
            return HTTPStatus.OK, None
        token, _, method = path.removeprefix("/bot").lower().partition("/")
        bot, _, secret = token.partition(":")
        message = json.loads(body) if method == "sendmessage" else None
        if (loss := self._loss) and method not in relay.LOCAL_METHODS:
            # A bot program's calls are passed on, not queued.
            if message and message["text"] != program.ANSWER:
                loss.stalled[bot].append(self.history.now())
            await loss.ended.wait()
        is_down = None in self._outages or host in self._outages
        if message:
            return await self._send(bot, message, is_down)
        if is_down:
            return HTTPStatus.BAD_GATEWAY, None
        if not secret:
            return HTTPStatus.NOT_FOUND, {
                "ok": False, "error_code": 404, "description": "Not Found"}
        if method in ("setwebhook", "deletewebhook"):
            self.webhooks[bot].point(json.loads(body).get("url", ""))
        if method == "getupdates":
            if (updates := await self.webhooks[bot].poll(json.loads(body))) is None:
                return HTTPStatus.CONFLICT, {
                    "ok": False, "error_code": 409, "description": "Conflict: webhook is active"}
            return HTTPStatus.OK, {"ok": True, "result": updates}
        return HTTPStatus.OK, {"ok": True, "result": {
            "getme": {"id": int(bot), "is_bot": True, "first_name": "B", "username": f"b{bot}_bot"},
            "getmycommands": [], "getwebhookinfo": self.webhooks[bot].info()}.get(method, True)}

    async def _send(self, bot: str, message: Any, is_down: bool) -> tuple[HTTPStatus, Any]:
        now, limit = self.history.now(), self.chat_limit
        if limit and limit.refuses(bot, int(message["chat_id"]), message["text"], now):
            return _too_many_requests(math.ceil((limit.until - now) / 1000))
        if self._slow_periods and self._random.random() < SLOW_SHARE:
            if self._random.random() < 0.5:
                self._take(message)
            await asyncio.sleep(SLOW_SECONDS)
            return _too_many_requests(8)
        arrives = not is_down or self._random.random() < DELIVERED_IN_OUTAGE
        result = self._take(message) if arrives else None
        await asyncio.sleep(self._random.uniform(*ANSWER_SECONDS))
        if is_down:
            return HTTPStatus.BAD_GATEWAY, None
        return HTTPStatus.OK, {"ok": True, "result": result}

    def _take(self, message):
        chat = int(message["chat_id"])
        result = {**ANSWER, "chat": {**ANSWER["chat"], "id": chat}, "text": message["text"]}
        if chat not in self.chats:
            self.sent.append((chat, message["text"]))
            return {**result, "message_id": len(self.sent)}
        result["message_id"] = self.next_message_id(chat)
        markup = message.get("reply_markup", {})
        self.chats[chat].append({**result, "reply_markup": markup})
        self.history.invoke(
            "received", user=chat, message=result["message_id"], text=message["text"],
            forces_reply="force_reply" in markup).ok()
        return result


def _too_many_requests(seconds: int) -> tuple[HTTPStatus, Any]:
    return HTTPStatus.TOO_MANY_REQUESTS, {
        "ok": False, "error_code": 429, "description": f"Too Many Requests: retry after {seconds}",
        "parameters": {"retry_after": seconds}}
