"""Steady traffic of every kind through one URL. Nothing is retried, and every failure is kept."""

import collections
import contextlib
import http.client
import itertools
import json
import threading
import urllib.parse
from collections.abc import Callable, Iterator

from clicks import BROWSER, clicks_on_disk
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import Answer, request
from driver.seeding import SECRET
from driver.waiting import wait_until
from driver.websocket import Closed, LiveFeed

CUSTOMERS = 8
# More than the limit of an ordinary request body.
FILE = bytes(300_000)


def expect_status(answer: Answer, status: int) -> None:
    assert answer.status == status, (answer.status, answer.body[:200])


class MixedTraffic:
    """Webhooks, clicks, reads, replies and uploads, and a console for the desk's agent Ana, who
    must own every session and stay online. The desk needs a link named "ad"."""

    def __init__(self, desk: Desk, keep_alive: bool = True) -> None:
        self.desk = desk
        self.ana = desk.browser("Ana")
        self.url = self.ana.url
        self.requests: collections.Counter[str] = collections.Counter()
        self.failures: list[str] = []
        self.console = desk.open_console("Ana")
        self._hellos = 0
        self.online = ["Ana"]
        self.sessions = {user: self._begin(user) for user in (new_user() for _ in range(CUSTOMERS))}
        # What the cluster acknowledged, by customer.
        self.inbound = {user: ["Hello"] for user in self.sessions}
        self.outbound: dict[int, list[str]] = {user: [] for user in self.sessions}
        self._users = list(self.sessions)
        self._stopping = threading.Event()
        self._telegram = http.client.HTTPSConnection(
            urllib.parse.urlsplit(self.url).netloc, timeout=30, context=desk.tls)
        self._keep_alive = keep_alive

    def _begin(self, user: int) -> str:
        self.desk.write(user, "Hello")
        self.desk.standin.customer_opens(self.desk.bot, user)
        [session] = [each for each in self.ana.sessions("mine", fresh=1)
                     if each["customer"]["id"] == str(user)]
        return str(session["id"])

    @contextlib.contextmanager
    def running(self) -> Iterator[None]:
        pauses = {self._webhook: 0.05, self._click: 0.1, self._read: 0.2, self._reply: 0.4,
                  self._upload: 1.0, self._follow_console: 0.0}
        threads = [threading.Thread(target=self._repeat, args=each) for each in pauses.items()]
        for thread in threads:
            thread.start()
        try:
            yield
            wait_until("the console reconnects", lambda: self._hellos > 1 or self.failures)
        finally:
            self._stopping.set()
            for thread in threads:
                thread.join()
            self._telegram.close()

    def _repeat(self, action: Callable[[int], None], pause: float) -> None:
        kind = action.__name__.lstrip("_")
        for number in itertools.count():
            try:
                action(number)
            except Exception as error:  # noqa: BLE001 - reported by `verify`
                self.failures.append(f"{kind} {number}: {error!r}")
                self._stopping.wait(0.05)
            self.requests[kind] += 1
            if self._stopping.wait(pause):
                return

    def _webhook(self, number: int) -> None:
        user, text = self._users[number % CUSTOMERS], f"Question {number}"
        try:
            self._telegram.request(
                "POST", self.desk.path, telegram.message_update(new_update_id(), user, text),
                {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET})
            expect_status(Answer(self._telegram.getresponse()), 200)
        except BaseException:
            self._telegram.close()
            raise
        self.inbound[user].append(text)
        if not self._keep_alive:
            self._telegram.close()

    def _click(self, _: int) -> None:
        path = f"/{self.desk.links['ad']}"
        expect_status(request(self.url, "GET", path, BROWSER, tls=self.desk.tls), 302)

    def _read(self, _: int) -> None:
        assert len(self.ana.sessions("mine")) == CUSTOMERS
        presence = {each["name"]: each["presence"]
                    for each in self.desk.admin.get("/api/v1/agents")["items"]}
        assert all(presence[name] == "receiving" for name in self.online), presence

    def _reply(self, number: int) -> None:
        user, text = self._users[number % CUSTOMERS], f"Answer {number}"
        self.ana.post(f"/api/v1/sessions/{self.sessions[user]}/reply", {"text": text})
        self.outbound[user].append(text)

    def _upload(self, number: int) -> None:
        self.upload(self._users[number % CUSTOMERS], f"File{number}", FILE)

    def upload(self, user: int, caption: str, data: bytes) -> None:
        path = f"/api/v1/sessions/{self.sessions[user]}/files"
        headers = {"Cookie": self.ana.cookie, "Origin": self.url,
                   "Content-Type": "application/octet-stream"}
        expect_status(request(
            self.url, "POST", f"{path}?kind=document&name=a.bin&caption={caption}", headers, data,
            self.desk.tls, timeout=60), 201)
        self.outbound[user].append(caption)

    def _follow_console(self, _: int) -> None:
        """Reconnects once when the node drains or, in release 0.1.0, closes the connection."""
        try:
            events = [json.loads(message) for message in self.console.socket.read(0.1)]
        except (Closed, OSError):
            events = [{"type": "draining"}]
        self._hellos += sum(each["type"] == "hello" for each in events)
        if any(each["type"] == "draining" for each in events):
            self.console.close()
            self.console = self.desk.feeds["Ana"] = LiveFeed(self.ana)

    def verify(self) -> None:
        """No request failed, and everything acknowledged was stored and delivered exactly once."""
        assert not self.failures, (self.requests, len(self.failures), self.failures[:10])
        for user, session in self.sessions.items():
            def messages(sender: str, session: str = session) -> list[dict[str, str]]:
                return [item for item in self.ana.history(session)
                        if item["kind"] == "message" and item["from"] == sender]

            assert [each["text"] for each in messages("customer")] == self.inbound[user]
            wait_until("the outbox is empty", lambda: not any(
                each["delivery"] in ("queued", "sending", "uncertain")
                for each in messages("agent")), 60, 0.2)
            expected = sorted(self.outbound[user])
            assert sorted((each["text"], each["delivery"]) for each in messages("agent")) == [
                (text, "sent") for text in expected]
            chat = self.desk.standin.chat(self.desk.bot, user)
            assert sorted(each["text"] for each in chat if each["from"] == "bot") == expected
        cluster = self.desk.cluster
        wait_until("every click is stored once", lambda: all(
            clicks_on_disk(node) == self.requests["click"] for node in cluster.nodes), every=0.2)
        assert len({status["digest"] for status in cluster.wait_level()}) == 1
