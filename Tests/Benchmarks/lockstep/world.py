"""The clients, consoles and Bot API of a cluster in lockstep. They act only between its steps."""

import collections
import contextlib
import json
import re
import selectors
import socket
from collections.abc import Callable, Generator, Iterable, Mapping
from typing import Any, NamedTuple, Self, TypeVar

from driver.processes import Node
from driver.websocket import WebSocket

from .cluster import Lockstep

# A longer pause between the leader's heartbeats could cause an election.
IDLE_TICK_MS = 25
BOT_API_MS = 150
# Scripts that take longer are waiting for something that will not happen.
LONGEST_PLAY_MS = 60_000
RECEIVE_BYTES = 1 << 16

Result = TypeVar("Result")
# A client's steps. Each yields the condition on which it continues.
Script = Generator[Callable[[], bool], None, Result]


class Message(NamedTuple):
    """An HTTP request or response."""

    head: bytes
    body: bytes


class Connection:
    """One end of an HTTP connection, which has one request in progress at most."""

    def __init__(self, stream: socket.socket) -> None:
        stream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.stream = stream
        self.is_open = True
        self.message: Message | None = None
        self._buffer = b""

    def send(self, line: str, headers: Mapping[str, str], body: bytes) -> None:
        fields = {**headers, **({"Content-Length": len(body)} if body else {})}
        head = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
        self.message = None
        self.stream.sendall(f"{line}\r\n{head}\r\n".encode() + body)

    def receive(self) -> None:
        data = self.stream.recv(RECEIVE_BYTES)
        self.is_open = bool(data)
        self._buffer += data
        head, separator, body = self._buffer.partition(b"\r\n\r\n")
        length = re.search(rb"(?i)\ncontent-length: *(\d+)", head)
        if separator and len(body) >= (int(length[1]) if length else 0):
            self.message, self._buffer = Message(head, body), b""


class Console:
    """A visible tab with the filtered stream. A manager's shows the list of all sessions."""

    # The console keeps so many conversations up to date.
    MAX_WATCHED = 30

    def __init__(self, node: Node, cookie: str, is_manager: bool) -> None:
        self.node = node
        self.cookie = cookie
        self.is_manager = is_manager
        self.on_frame: Callable[[bytes], None] = lambda _: None
        self.socket = WebSocket(node.url, "/api/v1/live", {"Cookie": cookie})
        self._watched: collections.deque[str] = collections.deque(maxlen=self.MAX_WATCHED)
        self.socket.send_json(
            {"type": "page", "visible": True, "notifications": "granted", "shown": "0"})
        self._send_watch()

    def watch(self, session: str, index: str) -> None:
        """Opens a conversation that the stream mentioned at a log index."""
        self._watched.append(session)
        self._send_watch(after=index)

    def _send_watch(self, **more: str) -> None:
        self.socket.send_json(
            {"type": "watch", "sessions": list(self._watched), "all": self.is_manager, **more})

    def receive(self) -> None:
        for frame in self.socket.read(0):
            if frame == b'{"type":"refresh"}':
                raise RuntimeError("a console fell behind and was told to reload")
            self.on_frame(frame)


class World:
    """Advances the time, and exchanges messages with the nodes in a fixed order."""

    def __init__(self, lockstep: Lockstep, bot_api_port: int) -> None:
        self.lockstep = lockstep
        # How many messages the Bot API has accepted for each chat.
        self.delivered: collections.Counter[int] = collections.Counter()
        self._stack = contextlib.ExitStack()
        self._selector = self._stack.enter_context(selectors.DefaultSelector())
        self._idle: dict[Node, list[Connection]] = collections.defaultdict(list)
        self._calls: collections.deque[tuple[int, Connection, Message]] = collections.deque()
        self._listener = self._stack.enter_context(
            socket.create_server(("127.0.0.1", bot_api_port)))
        self._selector.register(self._listener, selectors.EVENT_READ, self._accept_call)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._stack.close()

    def rest(self, milliseconds: int, tick_ms: int = IDLE_TICK_MS) -> None:
        """Lets time pass."""
        for _ in range(milliseconds // tick_ms):
            self.lockstep.skip(tick_ms)
            self._exchange()

    def play(self, scripts: Iterable[Script[None]], tick_ms: int) -> None:
        """Runs scripts to their ends. What they send at the same time arrives as one batch."""
        waiting: dict[Script[None], Callable[[], bool]] = dict.fromkeys(scripts, lambda: True)
        deadline = self.lockstep.now_ms + LONGEST_PLAY_MS
        while waiting:
            due = [script for script, condition in waiting.items() if condition()]
            for script in due:
                try:
                    waiting[script] = next(script)
                except StopIteration:
                    del waiting[script]
            if not due:
                self.lockstep.skip(tick_ms)
            if self.lockstep.now_ms > deadline:
                raise RuntimeError(f"{len(waiting)} clients are still waiting for the cluster")
            self._exchange()

    def until(self, moment_ms: int) -> Script[None]:
        yield lambda: self.lockstep.now_ms >= moment_ms

    def request(
        self, node: Node, target: str, headers: Mapping[str, str], body: bytes = b"",
    ) -> Script[Message]:
        """A GET, or a POST of JSON, over a persistent connection. A failure ends the run."""
        idle = self._idle[node] = [each for each in self._idle[node] if each.is_open]
        connection = idle.pop() if idle else self._connect(node)
        kind = {"Content-Type": "application/json"} if body else {}
        connection.send(
            f"{'POST' if body else 'GET'} {target} HTTP/1.1",
            {"Host": node.public, **kind, **headers}, body)
        yield lambda: connection.message is not None or not connection.is_open
        response = connection.message
        if response is None or int(response.head.split()[1]) >= 400:
            raise RuntimeError(f"{target}: {response or 'the connection was closed'}")
        self._idle[node].append(connection)
        return response

    def open_console(self, node: Node, cookie: str, is_manager: bool = False) -> Console:
        console = self.lockstep.call(lambda: Console(node, cookie, is_manager))
        self._stack.callback(console.socket.abort)
        self._selector.register(console.socket, selectors.EVENT_READ, console.receive)
        return console

    def _exchange(self) -> None:
        while self._calls and self._calls[0][0] <= self.lockstep.now_ms:
            _, connection, call = self._calls.popleft()
            status, result = self._result(call)
            connection.send(
                f"HTTP/1.1 {status}", {"Content-Type": "application/json"},
                json.dumps(result, separators=(",", ":")).encode())
        self.lockstep.settle()
        while ready := self._selector.select(0):
            for key, _ in ready:
                key.data()

    def _connect(self, node: Node) -> Connection:
        host, port = node.public.split(":")
        return self._watch(socket.create_connection((host, int(port))), is_bot_api=False)

    def _accept_call(self) -> None:
        self._watch(self._listener.accept()[0], is_bot_api=True)

    def _watch(self, stream: socket.socket, is_bot_api: bool) -> Connection:
        connection = Connection(self._stack.enter_context(stream))

        def receive() -> None:
            connection.receive()
            if not connection.is_open:
                self._selector.unregister(stream)
            elif is_bot_api and connection.message:
                due = self.lockstep.now_ms + BOT_API_MS
                self._calls.append((due, connection, connection.message))

        self._selector.register(stream, selectors.EVENT_READ, receive)
        return connection

    def _result(self, call: Message) -> tuple[str, dict[str, Any]]:
        """The Bot API's response, as that of `desk-load` but without rate limits."""
        method = call.head.split()[1].rpartition(b"/")[2]
        if method == b"getWebhookInfo":
            return "200 OK", {"ok": True, "result": {"url": "", "pending_update_count": 0}}
        if method == b"getMe":
            number = int(call.head.split()[1].removeprefix(b"/bot").partition(b":")[0])
            return "200 OK", {"ok": True, "result": {"id": number, "username": f"b{number}_bot"}}
        if method != b"sendMessage":
            return "404 Not Found", {"ok": False, "error_code": 404, "description": "Not Found"}
        chat = json.loads(call.body)["chat_id"]
        self.delivered[chat] += 1
        sent = {"message_id": 100 + self.delivered[chat], "chat": {"id": chat, "type": "private"}}
        return "200 OK", {"ok": True, "result": sent}
