"""A queued call whose client has gone is not sent, also behind the shipped load balancers."""

import concurrent.futures
import contextlib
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

CALLS = 120
HEADERS = {"Content-Type": "application/json"}


@pytest.mark.parametrize("way", ["follower", *KINDS])
def test_only_the_calls_that_were_sent_arrive_and_are_recorded(new_cluster, standin, way):
    cluster = new_cluster(3, start=False, telegram=standin.url)
    balancer = KINDS[way](cluster) if way in KINDS else None
    cluster.start()
    with balancer.running() if balancer else contextlib.nullcontext():
        url, tls = (balancer.url, balancer.tls) if balancer else (follower(cluster).url, None)
        desk = Desk(cluster, standin, ["Ana"], {"botProgram": {"enabled": True}},
                    permissions=("view", "reply"), tls=tls)
        standin.configure(desk.bot, rate_limited=False)
        user, path = new_user(), f"{PROGRAM_PATH}/bot{desk.token}/sendMessage"
        standin.customer_writes(desk.bot, user, "Hello")

        def sent():
            return [message["text"] for message in standin.chat(desk.bot, user)][1:]

        def connect():
            host = urllib.parse.urlsplit(url).netloc
            connection = (http.client.HTTPSConnection(host, context=tls) if tls
                          else http.client.HTTPConnection(host))
            connection.connect()
            return connection

        def send(text):
            body = json.dumps({"chat_id": user, "text": text}).encode()
            return request(url, "POST", path, HEADERS, body, tls=tls, timeout=30).status

        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            connections = [connect() for _ in range(CALLS)]
            for number, connection in enumerate(connections):
                body = json.dumps({"chat_id": user, "text": f"Mail {number}"})
                connection.request("POST", path, body, HEADERS)
            wait_until("the first calls are sent", lambda: len(sent()) >= 30)
            for connection in connections:
                connection.close()
            # Each node sends its calls in order, so these come after all that remain.
            assert set(pool.map(send, ["Last"] * 6)) == {200}
        assert len(sent()) < CALLS

        def recorded():
            summary = desk.admin.get(f"/api/v1/projects/{desk.id}/customers/{user}/summary")
            return [item["text"] for item in desk.admin.history(summary["session"]["id"])]

        wait_until("the history has what was sent", lambda: sorted(recorded()) == sorted(sent()))
