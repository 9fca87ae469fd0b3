"""A Bot API client that plays a bot program, against a node or the fake Telegram server."""

import json
import urllib.parse
from typing import Any

from .api import Answer, request

# A node serves the Bot API below this path.
PROGRAM_PATH = "/api/telegram"


class BotApiError(Exception):
    """A response whose `ok` is false."""

    def __init__(self, method: str, status: int, body: bytes) -> None:
        self.status = status
        super().__init__(f"{method}: {status} {body[:300]!r}")


class BotApi:
    """One bot at one base URL, such as `node.url + PROGRAM_PATH`."""

    def __init__(self, base: str, token: str, timeout: float = 30) -> None:
        self.base = base
        self.token = token
        self.timeout = timeout
        self.offset = 0

    def attempt(self, method: str, /, **arguments: Any) -> Answer:
        """Calls a method with JSON arguments, and returns the response whatever its status."""
        path = f"{urllib.parse.urlsplit(self.base).path}/bot{self.token}/{method}"
        answer: Answer = request(
            self.base, "POST", path, {"Content-Type": "application/json"},
            json.dumps(arguments).encode(), timeout=self.timeout)
        return answer

    def call(self, method: str, /, **arguments: Any) -> Any:
        """Returns the result of a method, or raises BotApiError."""
        answer = self.attempt(method, **arguments)
        if answer.status != 200:
            raise BotApiError(method, answer.status, answer.body)
        return answer.json()["result"]

    def poll(self, timeout: int = 0, **arguments: Any) -> list[Any]:
        """Confirms the updates of the previous poll, and returns the next ones."""
        updates: list[Any] = self.call(
            "getUpdates", offset=self.offset, timeout=timeout, **arguments)
        if updates:
            self.offset = updates[-1]["update_id"] + 1
        return updates
