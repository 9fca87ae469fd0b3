"""The delivery history of outgoing webhooks, and their proxy."""

import base64
import contextlib
import json
import socket
import subprocess
import types

import pytest
from desk import Desk
from driver.api import request
from driver.processes import binary
from driver.waiting import wait_until
from hook_receiver import Receiver
from proxies import Proxy

RETRY_SECONDS = 5


@pytest.fixture
def receiver():
    with contextlib.closing(Receiver()) as made:
        yield made


@pytest.fixture
def start(new_cluster, standin, receiver):
    """Starts a cluster with a webhook to the receiver."""
    def start(nodes=1, url=receiver.url, hooks=None, **changes):
        cluster = new_cluster(nodes, telegram=standin.url, changes={
            "hooks": {"allowPrivate": True, **(hooks or {})}, "logLevel": "debug", **changes})
        desk = Desk(cluster, standin, ["Ana"])
        hook = desk.admin.post(f"/api/v1/projects/{desk.id}/hooks", {
            "url": url, "events": ["link.clicked"]})
        path = f"/api/v1/hooks/{hook['id']}"

        def attempts(count):
            return wait_until(f"{count} attempts", lambda: (
                len(items := desk.admin.get(f"{path}/attempts", fresh=1)["items"]) >= count
                and items))

        return types.SimpleNamespace(
            desk=desk, cluster=cluster, path=path, attempts=attempts,
            ping=lambda: desk.admin.post(f"{path}/ping", {})["delivery"])
    return start


def test_the_history_survives_the_leader(start, receiver):
    hook = start(3)
    leader = hook.cluster.wait_leader()
    others = [node for node in hook.cluster.nodes if node is not leader]
    hook.desk.admin = hook.desk.admin.at(others[0].url)
    assert hook.desk.browser("Ana").attempt("GET", f"{hook.path}/attempts").status == 403
    receiver.answers = [503]
    delivery = hook.ping()
    first = hook.attempts(1)[-1]
    assert first["nextTry"] > first["at"] and first["durationMilliseconds"] >= 0
    assert [first[name] for name in ("delivery", "event", "attempt", "outcome", "status")] == [
        delivery, "ping", 1, "failed", 503]
    metrics = request(f"http://{leader.operations}", "GET", "/metrics").body.decode()
    assert 'roundhouse_delivery_attempts_total{destination="hook",result="failed"} 1\n' in metrics
    assert "\nroundhouse_hook_tries_failed_total 1\n" in metrics

    leader.kill()
    hook.cluster.advance_until("a leader", hook.cluster.leader)
    hook.cluster.advance(RETRY_SECONDS)
    wait_until("the new leader retries", receiver.taken)
    second, kept = hook.attempts(2)
    assert kept == first
    assert [second[name] for name in ("attempt", "outcome", "status", "error", "nextTry")] == [
        2, "delivered", 204, None, None]
    hook.desk.admin = hook.desk.admin.at(others[1].url)
    assert hook.attempts(2) == [second, first]


def test_a_receiver_that_hangs_up_is_named_as_the_cause(start):
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(30)
        hook = start(url=f"http://127.0.0.1:{server.getsockname()[1]}/")
        hook.ping()
        with server.accept()[0] as connection:
            connection.recv(1)
            connection.shutdown(socket.SHUT_WR)
            assert hook.attempts(1)[-1]["error"].endswith("the peer closed the connection")


def test_the_command_lists_the_attempts(start, receiver):
    hook = start()
    receiver.answers = [410]
    delivery = hook.ping()
    hook.attempts(1)
    heading, row = subprocess.check_output(
        [binary("roundhouse"), "hook", "history", delivery.split("-")[0]], text=True, env={
            "ROUNDHOUSE_URL": hook.cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
            "ROUNDHOUSE_PASSWORD": hook.cluster.admin_password}).splitlines()
    assert "OUTCOME" in heading and f" {delivery} ping 1 gone 410 " in " ".join(row.split())


def test_the_telegram_proxy_is_not_used(start, receiver, tmp_path):
    with Proxy("http", tmp_path) as proxy:
        hook = start(telegram={"proxy": proxy.url})
        hook.ping()
        assert hook.attempts(1)[0]["outcome"] == "delivered"
        assert receiver.url.split("/")[2] not in proxy.log.read_text()


@pytest.mark.parametrize("scheme", ["http", "socks5"])
def test_the_proxy_carries_events_and_no_secret_is_shown(start, receiver, tmp_path, scheme):
    with Proxy(scheme, tmp_path, ("ana", "s3cret")) as proxy:
        hook = start(url=f"{receiver.url}&key=s3cret",
                     hooks={"proxy": proxy.url.replace("://", "://ana:s3cret@")})
        hook.ping()
        assert hook.attempts(1)[0]["outcome"] == "delivered"
        assert receiver.url.split("/")[2] in proxy.log.read_text()
    hook.ping()
    attempts = hook.attempts(2)
    assert attempts[0]["status"] is None and proxy.url in attempts[0]["error"]
    hook.cluster.settle()
    shown = json.dumps(attempts) + hook.cluster[1].log.read_text()
    assert "s3cret" not in shown and base64.b64encode(b"ana:s3cret").decode() not in shown


def test_a_private_address_is_refused_through_the_proxy_too(start, receiver, tmp_path):
    with Proxy("http", tmp_path) as proxy:
        hook = start(url=receiver.url.replace("127.0.0.1", "localhost"), hooks={"proxy": proxy.url})
        node = hook.cluster[1]
        node.stop()
        node.environment["ROUNDHOUSE_HOOKS_ALLOW_PRIVATE"] = "false"
        node.start()
        hook.cluster.wait_leader()
        hook.ping()
        assert "an address that is not allowed" in hook.attempts(1)[0]["error"]
        assert "Request" not in proxy.log.read_text()
    assert receiver.calls == []
