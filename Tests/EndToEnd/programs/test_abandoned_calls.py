"""A queued call whose client has gone is not sent, also behind the shipped load balancers. One
that was already on its way is not sent again."""

import http.client
import json
import urllib.parse

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.bot_api import PROGRAM_PATH
from driver.waiting import wait_until
from load_balancers import KINDS
from node_control import follower

HEADERS = {"Content-Type": "application/json"}
# The fewest connections to Telegram that a node gives a bot's program.
CONNECTIONS = 16


class Mailing:
    """A program that writes to one customer and does not wait for the responses."""

    def __init__(self, cluster, standin, url, tls=None):
        self.standin, self.url, self.tls = standin, url, tls
        self.desk = Desk(cluster, standin, ["Ana"], {"botProgram": {"enabled": True}},
                         permissions=("view", "reply"), tls=tls)
        self.user, self.path = new_user(), f"{PROGRAM_PATH}/bot{self.desk.token}/sendMessage"
        standin.configure(self.desk.bot, rate_limited=False)
        standin.customer_writes(self.desk.bot, self.user, "Hello")

    def body(self, text):
        return json.dumps({"chat_id": self.user, "text": text}).encode()

    def sent(self):
        return [message["text"] for message in self.standin.chat(self.desk.bot, self.user)][1:]

    def send(self, text: str) -> int:
        """Returns the ID of the message."""
        response = request(self.url, "POST", self.path, HEADERS, self.body(text), tls=self.tls)
        return int(response.json()["result"]["message_id"])

    def fault(self, effect: str, **more: int) -> None:
        self.standin.post(f"/standin/bots/{self.desk.bot}/faults", {
            "method": "sendMessage", "effect": effect, **more})

    def abandon(self, calls, after):
        """Makes the calls, and closes their connections once Telegram has `after` of them."""
        host = urllib.parse.urlsplit(self.url).netloc
        connections = [http.client.HTTPSConnection(host, context=self.tls) if self.tls
                       else http.client.HTTPConnection(host) for _ in range(calls)]
        for connection in connections:
            connection.connect()
        for number, connection in enumerate(connections):
            connection.request("POST", self.path, self.body(f"Mail {number}"), HEADERS)
        wait_until("the first calls are sent", lambda: len(self.sent()) >= after)
        for connection in connections:
            connection.close()

    def finish(self):
        """Returns how many abandoned calls were sent, and checks that the history has them."""
        # A node sends its calls in order, so this one comes after all that remain.
        last = request(self.url, "POST", self.path, HEADERS, self.body("Last"), tls=self.tls)
        assert last.status == 200
        admin, customer = self.desk.admin, f"/api/v1/projects/{self.desk.id}/customers/{self.user}"

        def recorded():
            session = admin.get(f"{customer}/summary")["session"]
            return [item["text"] for item in admin.history(session["id"])] if session else []

        wait_until("the history has what was sent",
                   lambda: sorted(recorded()) == sorted(self.sent()))
        return len(self.sent()) - 1


def test_calls_that_wait_for_the_rate_limit_are_dropped(new_cluster, standin):
    cluster = new_cluster(3, telegram=standin.url)
    mailing = Mailing(cluster, standin, follower(cluster).url)
    mailing.abandon(200, after=30)
    assert mailing.finish() < 200


@pytest.mark.parametrize("is_result_known", [False, True])
def test_a_repetition_gets_the_abandoned_calls_result_once(
        new_cluster, standin, is_result_known: bool) -> None:
    cluster = new_cluster(telegram=standin.url)
    mailing = Mailing(cluster, standin, cluster[1].url)
    mailing.fault("delay_answer", milliseconds=2000)
    mailing.abandon(1, after=1)
    if is_result_known:
        assert mailing.finish() == 1
    first = mailing.send("Mail 0")
    assert mailing.sent().count("Mail 0") == 1
    assert mailing.send("Mail 0") > first
    assert mailing.sent().count("Mail 0") == 2
    mailing.finish()


def test_an_abandoned_calls_result_is_forgotten_after_a_minute(new_cluster, standin) -> None:
    cluster = new_cluster(telegram=standin.url)
    mailing = Mailing(cluster, standin, cluster[1].url)
    mailing.fault("delay_answer", milliseconds=2000)
    mailing.abandon(1, after=1)
    mailing.finish()
    cluster.advance(61)
    mailing.send("Mail 0")
    assert mailing.sent().count("Mail 0") == 2


@pytest.mark.parametrize("kind", KINDS)
def test_calls_that_wait_for_a_connection_are_dropped(new_cluster, standin, kind):
    cluster = new_cluster(3, start=False, telegram=standin.url,
                          changes={"limits": {"botConnections": CONNECTIONS}})
    balancer = KINDS[kind](cluster)
    cluster.start()
    with balancer.running():
        # Each node has its own connections.
        for node in cluster.nodes[1:]:
            balancer.set_in_service(node, False)
        mailing = Mailing(cluster, standin, balancer.url, balancer.tls)
        standin.configure(mailing.desk.bot, delay_milliseconds=6000)
        mailing.abandon(CONNECTIONS + 8, after=CONNECTIONS)
        standin.configure(mailing.desk.bot, delay_milliseconds=0)
        assert mailing.finish() == CONNECTIONS
