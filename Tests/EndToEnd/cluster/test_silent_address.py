"""A name's first address drops packets. Connections use the next one without a long wait."""

import contextlib
import socket
import time

import pytest
from driver.waiting import wait_until
from intake import Intake
from proxies import Proxy
from test_addresses import hosts  # noqa: F401

SILENT = [f"127.0.0.{last}" for last in range(71, 77)]
# Trying the addresses in turn takes 6 seconds or more, and overlapping them 1.5.
PATIENCE_SECONDS = 5


@contextlib.contextmanager
def silent_at(port):
    """Listeners whose backlog is full, so that the kernel ignores further connections."""
    with contextlib.ExitStack() as stack:
        for address in SILENT:
            stack.enter_context(socket.create_server((address, port), backlog=0))
            stack.enter_context(socket.create_connection((address, port)))
        yield


@contextlib.contextmanager
def promptly():
    began = time.monotonic()
    yield
    assert time.monotonic() - began < PATIENCE_SECONDS


@pytest.mark.parametrize("through_proxy", [False, True])
def test_the_bot_api_and_its_proxy(
        new_cluster, standin, hosts, tmp_path, through_proxy):  # noqa: F811
    hosts.set("far.test", *SILENT, "127.0.0.1")
    with Proxy("socks5", tmp_path) as proxy:
        url = proxy.url if through_proxy else standin.url
        settings = {"proxy" if through_proxy else "apiURL": url.replace("127.0.0.1", "far.test")}
        cluster = new_cluster(1, start=False, telegram=standin.url, changes={"telegram": settings})
        hosts.attach(cluster[1])
        with silent_at(int(url.rsplit(":", 1)[1])):
            cluster.start()
            bot = Intake(cluster, standin)
            with promptly():
                assert bot.view()["problem"] is None


def test_the_command_line(new_cluster, hosts):  # noqa: F811
    node = new_cluster(1)[1]
    port = int(node.operations.rsplit(":", 1)[1])
    hosts.set("far.test", *SILENT, "127.0.0.1")
    wait_until("the node leads", lambda: node.status()["role"] == "leader")
    with silent_at(port), promptly():
        assert "leader" in hosts.run("status", "--operations", f"far.test:{port}")
