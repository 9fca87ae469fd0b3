"""The page's HTTP server. It can kill processes and sign in, so it answers only its own page."""

import contextlib
import dataclasses
import errno
import http.server
import json
import pathlib
import re
import threading
import urllib.parse
from collections.abc import Iterator
from typing import Any

from driver.api import Api
from driver.chats import Json
from driver.processes import Node

from .chat import Chat
from .nodes import ACTIONS, Nodes
from .repeating import REQUEST_FAILURES
from .stream import Stream

STATIC = pathlib.Path(__file__).resolve().parent / "static"
CONTENT_TYPES = {
    ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml"}
# The nodes redirect magic links to this path, which the simulated customers recognise too.
TELEGRAM_PATH = "/t.me"
MAX_BODY_BYTES = 8 << 20
SIGN_IN_SECONDS = 10
RECORDS_SECONDS = 300


@dataclasses.dataclass
class Demo:
    """What the page shows and controls."""

    nodes: Nodes
    stream: Stream
    chats: dict[str, Chat]
    # The `login`, `name` and `password` of the visitor's account.
    account: Json
    # The `code`, `name` and `hint` of each magic link on the page.
    links: list[Json]
    cookie: str = ""

    def sign_in(self, node: Node) -> str:
        """A Set-Cookie header. The last one is reused, because a sign-in needs a quorum."""
        api = Api(node.url, cookie=self.cookie.split(";")[0], timeout=SIGN_IN_SECONDS)
        if api.attempt("GET", "/api/v1/me").status == 401:
            credentials = {name: self.account[name] for name in ("login", "password")}
            self.cookie = api.send("POST", "/api/v1/sign-in", credentials).headers["Set-Cookie"]
        return self.cookie


class PageServer(http.server.ThreadingHTTPServer):
    demo: Demo

    @classmethod
    def at(cls, port: int) -> "PageServer":
        """Listens on the loopback address, at a free port if this one is in use."""
        try:
            return cls(("127.0.0.1", port), Handler)
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
            return cls(("127.0.0.1", 0), Handler)

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server_port}"

    @contextlib.contextmanager
    def serving(self, demo: Demo) -> Iterator[None]:
        self.demo = demo
        threading.Thread(target=self.serve_forever, args=(0.1,), daemon=True).start()
        try:
            yield
        finally:
            self.shutdown()


class RefusalError(Exception):
    """Ends a request with a status and a sentence."""


class Handler(http.server.BaseHTTPRequestHandler):
    server: PageServer
    timeout = 30

    def do_GET(self) -> None:
        self._handle()

    def do_POST(self) -> None:
        self._handle()

    def log_message(self, *_: Any) -> None:
        """The demo's terminal stays quiet."""

    def _handle(self) -> None:
        path = urllib.parse.urlsplit(self.path).path
        # The browser may have left.
        with contextlib.suppress(ConnectionError):
            try:
                if self.headers["Host"] == f"localhost:{self.server.server_port}" and path == "/":
                    # The console's cookie is for 127.0.0.1.
                    return self._respond(303, b"", Location=self.server.url)
                self._refuse_other_sites(path)
                return self._post(path) if self.command == "POST" else self._get(path)
            except RefusalError as refusal:
                status, text = refusal.args
            except REQUEST_FAILURES as error:
                status, text = 502, f"The request failed: {error}"
            self._respond(status, text.encode())

    def _refuse_other_sites(self, path: str) -> None:
        """Checking `Host` defeats DNS rebinding. Only a magic link leads here from another port."""
        own = self.server.url
        allowed = ["none", "same-origin"] + ["same-site"] * path.startswith(TELEGRAM_PATH + "/")
        origin = self.headers.get("Origin", own if self.command == "GET" else None)
        if (f"http://{self.headers['Host']}" != own or origin != own
                or self.headers.get("Sec-Fetch-Site", "none") not in allowed):
            raise RefusalError(403, f"The demo refuses other sites. Open {own} directly.")

    def _get(self, path: str) -> None:
        demo = self.server.demo
        if path == "/state":
            self._respond_json({
                "nodes": demo.nodes.views(), "account": demo.account, "links": demo.links,
                **demo.stream.view()})
        elif match := re.fullmatch(r"/chats/(\w+)", path):
            self._respond_json(self._chat(match[1]).view())
        elif match := re.fullmatch(r"/chats/(\w+)/files/([\w-]+)", path):
            self._respond(200, self._chat(match[1]).file(match[2]), "application/octet-stream")
        else:
            is_chat = path.startswith(TELEGRAM_PATH + "/")
            name = "chat.html" if is_chat else path[1:] or "index.html"
            file = next((each for each in STATIC.iterdir() if each.name == name), None)
            if not file:
                raise RefusalError(404, "The demo has no such page.")
            self._respond(200, file.read_bytes(), f"{CONTENT_TYPES[file.suffix]}; charset=utf-8")

    def _post(self, path: str) -> None:
        body = self._body()
        if match := re.fullmatch(r"/chats/(\w+)", path):
            try:
                action = dict(json.loads(body))
            except (TypeError, ValueError):
                raise RefusalError(400, "The body must be a JSON object.") from None
            self._chat(match[1]).act(action)
            return self._respond(204, b"")
        demo = self.server.demo
        match = re.fullmatch(r"/nodes/(\d)/(\w+)", path)
        node = match and next((n for n in demo.nodes.all if n.number == int(match[1])), None)
        if not match or not node or match[2] not in (*ACTIONS, "console"):
            raise RefusalError(404, "The demo has no such action.")
        if match[2] != "console":
            demo.nodes.act(node, match[2])
            return self._respond(204, b"")
        page = urllib.parse.parse_qs(body.decode(errors="replace")).get("page", [""])[0]
        if page.startswith("admin/assignments"):
            # The new tab hides the demo's page.
            demo.stream.keep_flowing(RECORDS_SECONDS)
        # Cookies ignore ports, so the browser sends this one to every node.
        return self._respond(303, b"", **{
            "Set-Cookie": demo.sign_in(node),
            "Location": f"{node.url}/#/{urllib.parse.quote(page, safe='/?=&')}"})

    def _body(self) -> bytes:
        length = self.headers.get("Content-Length", "0")
        if not re.fullmatch(r"[0-9]{1,9}", length) or int(length) > MAX_BODY_BYTES:
            raise RefusalError(413, f"A request can have at most {MAX_BODY_BYTES >> 20} MiB.")
        return self.rfile.read(int(length))

    def _chat(self, bot: str) -> Chat:
        if bot not in self.server.demo.chats:
            raise RefusalError(404, f"In the demo, you cannot chat with @{bot}.")
        return self.server.demo.chats[bot]

    def _respond_json(self, value: Json) -> None:
        self._respond(200, json.dumps(value).encode(), "application/json")

    def _respond(self, status: int, body: bytes, content_type: str = "text/plain; charset=utf-8",
                 **headers: str) -> None:
        nodes = " ".join(node.url for node in self.server.demo.nodes.all)
        self.send_response(status)
        for name, value in {
            "Content-Type": content_type, "Content-Length": str(len(body)),
            "Cache-Control": "no-store", "X-Content-Type-Options": "nosniff",
            "Referrer-Policy": "same-origin",
            "Content-Security-Policy":
                f"default-src 'self'; frame-src 'self' {nodes}; form-action 'self' {nodes};"
                " frame-ancestors 'self'; base-uri 'none'",
            **headers,
        }.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)
