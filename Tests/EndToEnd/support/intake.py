"""A project's bot at the fake Telegram server, for tests of polling and webhook registration."""

import json

from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from hurrying import hurry_until

NEEDED = {"message", "edited_message", "callback_query", "my_chat_member", "message_reaction"}


class Intake:
    """A project with one customer. Reads go to the last running node, often a follower."""

    def __init__(self, cluster, standin, tls=None, **project):
        self.desk = Desk(cluster, standin, ["Ana"], project, ("view", "reply"), tls=tls)
        self.cluster, self.standin = cluster, standin
        self.path = f"/api/v1/projects/{self.desk.id}"
        self.url = cluster[1].url + self.desk.path
        self.user = new_user()
        self.written = []

    @property
    def admin(self):
        return self.desk.admin.at(self.cluster.running()[-1].url)

    def telegram(self, method, **arguments):
        """Calls the Bot API as another program would, and waits out its rate limit."""
        def call():
            response = request(
                self.standin.url, "POST", f"/bot{self.desk.token}/{method}",
                {"Content-Type": "application/json"}, json.dumps(arguments).encode())
            return response.status != 429 and response.json()

        return hurry_until(self.desk, f"Telegram accepts {method}", call)

    def info(self):
        return self.telegram("getWebhookInfo")["result"]

    def control(self, action, **body):
        return self.standin.post(f"/standin/bots/{self.desk.bot}/{action}", body)

    def fail(self, method, code, count=1000, **more):
        self.control("faults", method=method, effect="fail", code=code, count=count, **more)

    def recover(self):
        request(self.standin.url, "DELETE", f"/standin/bots/{self.desk.bot}/faults")

    def revoke(self):
        self.desk.token += "x"
        self.control("revoke", token=self.desk.token)

    def view(self):
        return self.admin.get(f"{self.path}/webhook")

    def register(self):
        self.admin.post(f"{self.path}/webhook", {"url": self.url})

    def check(self):
        """The checkup's webhook check, with its evidence joined as `text`."""
        check = self.admin.get(f"{self.path}/checkup")["checks"][1]
        return check | {"text": " ".join(each["text"] for each in check["evidence"])}

    def wait_check(self, verdict, words=""):
        def found():
            check = self.check()
            return check["verdict"] == verdict and words in check["text"] and check

        return wait_until(f"the checkup says {verdict}: {words}", found, every=0.1)

    def wait_synced(self):
        hurry_until(self.desk, "Telegram has the settings", lambda: not self.view()["syncPending"])

    def write(self, count=1):
        for _ in range(count):
            self.written.append(f"message {len(self.written)}")
            self.standin.customer_writes(self.desk.bot, self.user, self.written[-1])

    def received(self):
        node = self.cluster.running()[-1].number
        session = self.desk.session_of(self.user, node, now=False)
        history = self.desk.browser("Ana", node).history(session["id"]) if session else []
        return [item["text"] for item in history
                if item["kind"] == "message" and item["from"] == "customer"]

    def expect_all(self):
        """Every message arrives once and in order, and Telegram keeps none."""
        hurry_until(self.desk, "Telegram's queue is empty",
                    lambda: self.info()["pending_update_count"] == 0)
        wait_until("the messages arrive", lambda: len(self.received()) >= len(self.written))
        assert self.received() == self.written
