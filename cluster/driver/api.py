"""A client of the REST API: one connection, one cookie, errors as exceptions."""

import http.client
import json
import threading
import urllib.parse
from typing import Any

# Without `seen`, these actions are refused while the customer waits for an answer.
NEED_SEEN = ("complete", "return-to-bot", "snooze")


class ApiError(Exception):
    """An answer that is not 2xx, with its problem document."""

    def __init__(self, method, path, status, headers, body):
        self.status = status
        self.headers = headers
        try:
            self.problem = json.loads(body)
        except ValueError:
            self.problem = {"detail": body[:300].decode(errors="replace")}
        self.code = self.problem.get("code")
        super().__init__(f"{method} {path}: {status} {self.problem}")


class Answer:
    """Status, headers and body of one answer."""

    def __init__(self, response):
        self.status = response.status
        self.headers = response.headers
        self.body = response.read()

    def json(self):
        """The parsed body."""
        return json.loads(self.body)


def request(url, method, target, headers=None, body=None, tls=None, timeout=30, source=None):
    """One request on a connection of its own; every status is an answer."""
    parts = urllib.parse.urlsplit(url)
    source = (source, 0) if source else None
    if parts.scheme == "https":
        connection = http.client.HTTPSConnection(
            parts.hostname, parts.port, timeout=timeout, context=tls, source_address=source)
    else:
        connection = http.client.HTTPConnection(
            parts.hostname, parts.port, timeout=timeout, source_address=source)
    try:
        connection.request(method, target, body, headers or {})
        return Answer(connection.getresponse())
    finally:
        connection.close()


class Seen:
    """The greatest log index that some clients were told. They carry it to whichever node they
    ask next, as a console does, and so each finds what any of them wrote or saw."""

    def __init__(self):
        self.index = 0
        self._lock = threading.Lock()

    def note(self, index):
        """An answer named this index."""
        with self._lock:
            self.index = max(self.index, index)


class Api:
    """The REST API at one node, for one browser: its cookie goes along to other nodes."""

    def __init__(self, url, tls=None, cookie=None, seen=None, timeout: float = 30):
        self.url = url
        self.timeout = timeout
        self.tls = tls
        self.cookie = cookie
        self.seen = seen
        self.index = 0

    def at(self, url):
        """The same browser at another node."""
        return Api(url, self.tls, self.cookie, self.seen)

    def without_index(self):
        """The same browser, content with whatever its node has applied."""
        return Api(self.url, self.tls, self.cookie)

    def browser_headers(self) -> dict[str, str]:
        """The origin, cookie and read index, for a request that `attempt` cannot make."""
        parts = urllib.parse.urlsplit(self.url)
        headers = {"Origin": f"{parts.scheme}://{parts.netloc}"}
        if self.cookie:
            headers["Cookie"] = self.cookie
        if self.seen:
            headers["Roundhouse-At-Least"] = str(self.seen.index)
        return headers

    def send(self, method, path, body=None, headers=None):
        """One call; raises ApiError unless it is 2xx, else gives the Answer."""
        answer = self.attempt(method, path, body, headers)
        if not 200 <= answer.status < 300:
            raise ApiError(method, path, answer.status, answer.headers, answer.body)
        return answer

    def attempt(self, method, path, body=None, headers=None):
        """One call; any status is an answer."""
        all_headers = {**self.browser_headers(), "Accept": "application/json"}
        data = None
        if body is not None:
            data = json.dumps(body).encode()
            all_headers["Content-Type"] = "application/json"
        elif method not in ("GET", "HEAD"):
            data = b"{}"
            all_headers["Content-Type"] = "application/json"
        all_headers.update(headers or {})
        answer = request(self.url, method, path, all_headers, data, self.tls, self.timeout)
        self.index = int(answer.headers.get("Roundhouse-Index", self.index))
        if self.seen:
            self.seen.note(self.index)
        return answer

    def get(self, path, **query):
        """GETs JSON."""
        text = urllib.parse.urlencode(query)
        return self.send("GET", f"{path}?{text}" if text else path).json()

    def post(self, path, body=None):
        """POSTs JSON; gives the parsed answer, or None when it is empty."""
        answer = self.send("POST", path, body if body is not None else {})
        return answer.json() if answer.body else None

    def put(self, path, body):
        """PUTs JSON; gives the parsed answer, or None when it is empty."""
        answer = self.send("PUT", path, body)
        return answer.json() if answer.body else None

    def patch(self, path, body):
        """PATCHes JSON; gives the parsed answer."""
        return self.send("PATCH", path, body).json()

    def sign_in(self, login, password):
        """Signs in and keeps the cookie; gives the agent."""
        answer = self.send("POST", "/api/v1/sign-in", {"login": login, "password": password})
        self.cookie = answer.headers["Set-Cookie"].split(";")[0]
        return answer.json()["agent"]

    def seen_field(self, session: str, verb: str = "complete") -> dict[str, str]:
        """Reads a session, and returns the field `seen` for an action that needs it."""
        if verb not in NEED_SEEN:
            return {}
        self.attempt("GET", f"/api/v1/sessions/{session}?fresh=1")
        return {"seen": str(self.index)}

    def act(self, session: dict[str, Any], verb: str, **body: Any) -> Any:
        """Acts on this version of a session, as an agent who has read all its messages."""
        return self.post(f"/api/v1/sessions/{session['id']}/{verb}", {
            "version": session["version"], **self.seen_field(session["id"], verb), **body})

    def sessions(self, which, **query):
        """All sessions of a list, page after page."""
        return self.all_items("/api/v1/sessions", list=which, **query)

    def all_items(self, path, **query):
        """The items of every page of a list that is paged with `cursor`."""
        cursor, result = None, []
        while True:
            more = dict(query, cursor=cursor) if cursor else query
            page = self.get(path, **more)
            result += page["items"]
            cursor = page.get("next")
            if not cursor:
                return result

    def history(self, session):
        """The whole history of a session, oldest first, with all that any node acknowledged."""
        before, items = None, []
        while True:
            query = {"limit": 100, **({"before": before} if before else {"fresh": 1})}
            page = self.get(f"/api/v1/sessions/{session}/history", **query)
            items += page["items"]
            before = page.get("next")
            if not before:
                return sorted(items, key=lambda item: int(item["ordinal"]))

    def export_sessions(self, after="0", **query):
        """Every session with its updates and decisions, for bulk checks."""
        result = []
        while True:
            page = self.get("/api/v1/export/sessions", after=after, limit=1000, **query)
            result += page["items"]
            after = page["next"]
            if not after:
                return result
