"""The data of `make limits`: the largest configuration and the longest lists that it builds.

Each part is built on first use, outside the measurements.
"""

import concurrent.futures
import functools
import itertools
import json
import string
from collections.abc import Callable, Iterable
from typing import Any, TypeVar

from driver import telegram
from driver.api import Api, request
from driver.processes import Cluster
from driver.seeding import ALL_PERMISSIONS, SECRET, TOKEN, administrator
from driver.standin import StandIn
from driver.waiting import wait_until

Json = dict[str, Any]
Item = TypeVar("Item")
Result = TypeVar("Result")

API = "/api/v1"
BOT = "limits_test_bot"
BODY_BYTES = 256 << 10
HEAD_BYTES = 16 << 10
MEMBERS = 1000
PASSWORD = "p" * 1024
# Short tags put the most values into a body.
TAGS = [*string.ascii_lowercase, *string.digits, *(f"{n}" for n in range(10, 38))]
LONG_TAGS = [f"{n:02}".ljust(64, "t") for n in range(64)]
DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
# A control character takes six bytes in JSON.
ESCAPED = "\x01"


def encode(body: object) -> bytes:
    """Compact JSON; bytes stay as they are."""
    if isinstance(body, bytes):
        return body
    return json.dumps(body, separators=(",", ":"), ensure_ascii=False).encode()


def in_parallel(action: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
    """The results of an action on each item, eight at a time."""
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        return list(pool.map(action, items))


def links_in_text(count: int, url_bytes: int) -> list[Json]:
    """Entities that link the first characters of a text."""
    url = "https://example.org/".ljust(url_bytes, "u")
    return [{"type": "text_link", "offset": n, "length": 1, "url": url} for n in range(count)]


def hours(spans: int) -> Json:
    """Opening hours with this many spans."""
    return {"zone": "Europe/Vienna", "week": [
        {"day": DAYS[n % 7], "from": f"{n // 7:02}:00", "to": f"{n // 7:02}:30"}
        for n in range(spans)]}


def canned(count: int, text: str) -> list[Json]:
    """Canned replies with the longest names."""
    return [{"name": f"{n:03}".ljust(64, "n"), "text": text} for n in range(count)]


class World:
    """A running cluster and its administrator, who is also an agent of every project."""

    def __init__(self, cluster: Cluster, standin: StandIn) -> None:
        self.cluster = cluster
        self.standin = standin
        self.numbers = itertools.count(1_000_000)
        self.node = cluster.wait_leader()
        self.admin = administrator(self.node.url, cluster.admin_password)
        self.me = self.get("/me")["agent"]["id"]
        standin.post("/standin/bots", {"token": TOKEN, "username": BOT})

    def send(self, method: str, target: str, data: bytes | None = None,
             headers: dict[str, str] | None = None,
             caller: Api | None = None) -> tuple[int, bytes]:
        """One request to the public listener; returns its status and body."""
        fields = {
            "Origin": self.node.url, "Cookie": (caller or self.admin).cookie or "",
            "Content-Type": "application/json", **(headers or {})}
        answer = request(self.node.url, method, target, fields, data, timeout=120)
        return answer.status, answer.body

    def call(self, method: str, path: str, body: object = None) -> Json:
        """A request that prepares a case; it is repeated while the cluster is busy."""
        key = {"Idempotency-Key": f"{next(self.numbers)}"}
        data = None if method == "GET" else encode({} if body is None else body)

        def attempt() -> tuple[int, bytes] | None:
            status, answer = self.send(method, API + path, data, key)
            return None if status in (429, 503, 504) else (status, answer)

        status, answer = wait_until(f"{method} {path}", attempt, 120)
        if status >= 300:
            raise RuntimeError(f"{method} {path}: {status} {answer[:300]!r}")
        return json.loads(answer) if answer else {}

    def prepare(self, *parts: str) -> None:
        """Builds these parts of the data unless they exist."""
        for part in parts:
            getattr(self, part)

    def get(self, path: str) -> Json:
        """Reads JSON as the administrator."""
        return self.call("GET", path)

    def new_agent(self) -> Json:
        """An agent with the longest login and name."""
        return self.call("POST", "/agents", self.agent_body())

    def agent_body(self) -> Json:
        """The longest fields of a new agent."""
        return {"login": f"{next(self.numbers)}".ljust(64, "l"), "name": ESCAPED * 100,
                "password": PASSWORD}

    def browser(self) -> Api:
        """A new agent who is signed in."""
        api = Api(self.node.url)
        api.sign_in(self.new_agent()["login"], PASSWORD)
        return api

    @functools.cached_property
    def agents(self) -> list[str]:
        """The ids of as many agents as a project can have, the administrator first."""
        return [self.me, *in_parallel(lambda _: self.new_agent()["id"], range(MEMBERS - 1))]

    @functools.cached_property
    def members(self) -> list[Json]:
        """The longest member list, with as many tags as fit into a body."""
        members = [
            {"agent": agent, "permissions": ["reply"], "tags": (TAGS * 2)[place % 64:][:48]}
            for place, agent in enumerate(self.agents)]
        members[0]["permissions"] = ALL_PERMISSIONS
        return members

    def project_body(self) -> Json:
        """Sessions wait, so that each one is explained for every member."""
        return {"name": ESCAPED * 100, "botUsername": f"other{next(self.numbers)}_bot",
                "webhookSecret": SECRET,
                "mode": "onlineFirst", "assignOffline": "never", "openLimit": 0,
                "newPerMinute": 0, "messagesPerMinute": 0, "hours": hours(100)}

    def new_project(self, **settings: object) -> str:
        """A project with the longest member list."""
        bot = next(self.numbers)
        token = f"{500_000_000 + bot}:{TOKEN.partition(':')[2]}"
        body = {**self.project_body(), "token": token, **settings}
        self.standin.post("/standin/bots", {"token": token, "username": f"other{bot}_bot"})
        project: str = self.call("POST", "/projects", body)["id"]
        self.call("PUT", f"/projects/{project}/members", self.members)
        return project

    @functools.cached_property
    def project(self) -> str:
        """The project of most cases; the stand-in delivers its bot's updates."""
        project = self.new_project(botUsername=BOT, token=TOKEN)
        self.call("PUT", f"/agents/{self.me}", {"openLimit": 0, "newPerMinute": 0})
        self.call("POST", f"/projects/{project}/webhook", {"url": self.node.url})
        return project

    @functools.cached_property
    def projects(self) -> list[str]:
        """Twenty projects of 1,000 members."""
        return [self.project, *(self.new_project() for _ in range(19))]

    def member_rule(self) -> Json:
        """The longest rule of a pool or of a link's preference."""
        return {"agents": self.agents, "tags": LONG_TAGS}

    def link_body(self, rules: int = 32) -> Json:
        """The longest fields of a link."""
        return {
            "project": self.project, "code": f"{next(self.numbers)}".ljust(64, "c"),
            "name": ESCAPED * 100, "prefer": self.member_rule(),
            "utm": dict.fromkeys(["source", "medium", "campaign", "term", "content"], "u" * 100),
            "rules": [{"name": f"{n}".ljust(100, "n"), "value": "v" * 100, "project": self.project}
                      for n in range(rules)]}

    @functools.cached_property
    def links(self) -> list[Json]:
        """A full page of the largest links."""
        bodies = [self.link_body() for _ in range(1000)]
        return in_parallel(lambda body: self.call("POST", "/links", body), bodies)

    def webhook(self, body: bytes, project: str | None = None) -> tuple[int, bytes]:
        """Posts an update."""
        return self.send(
            "POST", f"/telegram/{project or self.project}", body, {telegram.SECRET_HEADER: SECRET})

    def update(self, user: int, text: str, name: str = "Customer", **fields: object) -> bytes:
        """A message with further fields."""
        update = json.loads(telegram.message_update(next(self.numbers), user, text, name=name))
        update["message"].pop("entities", None)
        update["message"]["chat"].pop("first_name")
        update["message"].update(fields)
        return encode(update)

    def deliver(self, body: bytes) -> None:
        """Posts an update until it is acknowledged, as Telegram does."""
        wait_until("the update is acknowledged", lambda: self.webhook(body)[0] == 200, 60)

    def waiting_session(self, **content: object) -> Json:
        """The session of a new customer, whom the stand-in knows."""
        user, project = next(self.numbers), self.project
        self.standin.post(
            f"/standin/customers/{user}/send", {"bot": BOT, **(content or {"text": "Hello"})})

        def found() -> Json | None:
            items = self.get(f"/sessions?list=all&project={project}&limit=1")["items"]
            return next((each for each in items if each["customer"]["id"] == str(user)), None)

        session: Json = wait_until("the session opens", found, 60)
        return session

    def act(self, verb: str, session: Json, **fields: object) -> Json:
        """Changes a session's state."""
        return self.call(
            "POST", f"/sessions/{session['id']}/{verb}", {**self.as_read(session, verb), **fields})

    def as_read(self, session: Json, verb: str) -> Json:
        """The body of an action by an agent who has read the session."""
        return {"version": session["version"], **self.admin.seen_field(session["id"], verb)}

    def own_session(self) -> Json:
        """A new session of the administrator's."""
        return self.act("transfer", self.waiting_session(), to=self.me, confirm=True)

    @functools.cached_property
    def sessions(self) -> None:
        """More than a page of waiting sessions."""
        self.deliver(self.update(next(self.numbers), "word"))
        in_parallel(self.deliver, [
            self.update(next(self.numbers), "word " * 819, ESCAPED * 64) for _ in range(250)])

    @functools.cached_property
    def long_session(self) -> Json:
        """A session with a page of the largest messages."""
        session = self.own_session()
        for _ in range(200):
            self.deliver(self.update(
                int(session["customer"]["id"]), "a" * 100 + ESCAPED * 3996,
                entities=links_in_text(100, 2048)))
        return session
