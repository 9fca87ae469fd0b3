"""The least Bot API that takes replies: answers sendMessage and remembers every call."""

import asyncio
import collections
import json
import random

# How long a call takes on average.
ANSWER_SECONDS = 0.08
ANSWER = {"message_id": 0, "date": 0, "chat": {"id": 0, "type": "private", "first_name": "C"}}


class BotAPI:
    """A listener in the workload's event loop. `chats` has the bot's messages to each watched
    chat, and `sent` has (chat, text) of every other message taken."""

    def __init__(self, host, port, history):
        self.host, self.port = host, port
        self.history = history
        self.sent = []
        self.chats = {}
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

    async def _serve(self, reader, writer):
        try:
            while True:
                head = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
                length = next((
                    int(line.partition(":")[2]) for line in head
                    if line.lower().startswith("content-length:")), 0)
                body = await reader.readexactly(length)
                result = True
                if head[0].split()[1].lower().endswith("/sendmessage"):
                    result = self._take(json.loads(body))
                    # As far as Telegram is: a leader may die between the call and its answer.
                    await asyncio.sleep(self._random.expovariate(1 / ANSWER_SECONDS))
                text = json.dumps({"ok": True, "result": result}).encode()
                writer.write(
                    b"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n"
                    + f"Content-Length: {len(text)}\r\n\r\n".encode() + text)
        except (OSError, EOFError, asyncio.IncompleteReadError):
            pass  # A node hung up or died, as nodes do here.
        finally:
            writer.close()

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
