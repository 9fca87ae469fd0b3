"""Runs the integration guide's program that suggests replies, and a mock of its language model."""

import contextlib
import json
import os
import re
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

from driver.processes import ROOT, bound_to_parent
from driver.waiting import wait_until


@contextlib.contextmanager
def mock_model(
    respond: Callable[[list[str]], str | None] = lambda _: "Of course. What would you like to ask?",
) -> Iterator[str]:
    """Yields the URL of an OpenAI-compatible server. `respond` gets the texts that follow the
    system prompt, and returns the model's reply, or None for an error."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            reply = respond([each["content"] for each in body["messages"][1:]])
            if reply is None or self.path != "/v1/chat/completions":
                self.send_error(500)
                return
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps({"choices": [{"message": {"content": reply}}]}).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/v1"
        finally:
            server.shutdown()


@contextlib.contextmanager
def running_assistant(desk: Any, model_url: str) -> Iterator[None]:
    """Runs the program with shorter pauses. Ana becomes its account, and keeps only View."""
    section = (ROOT / "docs/guides/integrations.md").read_text().split("## Suggest replies")[1]
    source = section.split("```python\n")[1].split("```")[0]
    source = re.sub(r"(?m)^(\w+_SECONDS) = \d+", r"\1 = 0.2", source)
    agent = desk.ids["Ana"]
    desk.admin.put(
        f"/api/v1/projects/{desk.id}/members", [{"agent": agent, "permissions": ["view"]}])
    token = desk.admin.post("/api/v1/tokens", {
        "name": "Assistant", "agent": agent, "scopes": ["read", "sessions"]})["token"]
    with subprocess.Popen(bound_to_parent([sys.executable, "-c", source]), env={
        **os.environ, "ROUNDHOUSE_URL": desk.admin.url, "ASSISTANT_TOKEN": token,
        "MODEL_URL": model_url, "MODEL": "test", "MODEL_KEY": "test",
    }) as process:
        try:
            yield
        finally:
            process.kill()


def wait_for_suggestion(desk: Any, session: str, seconds: float = 30) -> str:
    """The text of the session's suggestion, once it has one that is not outdated."""
    def text() -> str | None:
        suggestion = desk.admin.get(f"/api/v1/sessions/{session}").get("suggestion")
        return suggestion["text"] if suggestion and not suggestion["isOutdated"] else None

    return str(wait_until("a current suggestion", text, seconds, every=0.25))
