"""The least Bot API that takes replies: answers sendMessage and remembers every call. The same
listener receives the projects' outgoing webhooks."""

import asyncio
import collections
import json
import random
from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from . import undelivered

# How long a message takes, from and to: a leader may die between the call and its response.
ANSWER_SECONDS = (0.05, 0.25)
# The share of the messages that arrive although their call gets a 502.
DELIVERED_IN_OUTAGE = 0.3
ANSWER = {"message_id": 0, "date": 0, "chat": {"id": 0, "type": "private", "first_name": "C"}}


class BotAPI:
    """A listener in the workload's event loop. `chats` has the bot's messages to each watched
    chat, and `sent` has (chat, text) of every other message taken."""

    def __init__(self, host, port, history):
        self.host, self.port = host, port
        self.history = history
        self.sent = []
        self.chats = {}
        self._outages = []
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
        is_down = None in self._outages or host in self._outages
        token, _, method = path.removeprefix("/bot").lower().partition("/")
        result: Any = True
        if method == "sendmessage":
            message = json.loads(body)
            if not is_down or self._random.random() < DELIVERED_IN_OUTAGE:
                result = self._take(message)
            await asyncio.sleep(self._random.uniform(*ANSWER_SECONDS))
        if is_down:
            return HTTPStatus.BAD_GATEWAY, None
        bot, _, secret = token.partition(":")
        if not secret:
            return HTTPStatus.NOT_FOUND, {
                "ok": False, "error_code": 404, "description": "Not Found"}
        if method == "getme":
            result = {"id": int(bot), "is_bot": True, "first_name": "B", "username": f"b{bot}_bot"}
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
