"""The reports that a node sends to systemd, received on a real datagram socket."""

import contextlib
import secrets
import signal
import socket
import time

import pytest
from driver.api import request
from driver.processes import get_status
from driver.waiting import wait_until


class Manager:
    """The receiving end of NOTIFY_SOCKET."""

    def __init__(self, name):
        self.environment = {"NOTIFY_SOCKET": name}
        self.socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.socket.bind("\0" + name[1:] if name.startswith("@") else name)
        self.socket.settimeout(30)

    def read_through(self, prefix):
        """The next lines, through the datagram that has one with this prefix."""
        lines = []
        while not any(line.startswith(prefix) for line in lines):
            lines += self.socket.recv(4096).decode().splitlines()
        return lines

    def fill_queue(self):
        # A sender's own buffer can be smaller than the queue, so each datagram has a new sender.
        with contextlib.suppress(BlockingIOError):
            while True:
                with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as sender:
                    sender.sendto(b"STATUS=other", socket.MSG_DONTWAIT, self.socket.getsockname())


@pytest.fixture
def new_manager():
    made = []

    def make(name=None):
        made.append(Manager(name or f"@roundhouse-test-{secrets.token_hex(8)}"))
        return made[-1]

    yield make
    for manager in made:
        manager.socket.close()


def test_start_reload_and_stop_are_reported(new_cluster, new_manager, tmp_path_factory):
    node = new_cluster(nodes=1, start=False, changes={"drainSeconds": 1})[1]
    manager = new_manager(str(tmp_path_factory.mktemp("n") / "notify"))
    node.start(manager.environment)
    assert manager.read_through("READY=1")[-2:] == ["STATUS=ready", "READY=1"]
    assert get_status(node.operations, "/readyz") == 200

    before = time.monotonic_ns() // 1000
    node.signal(signal.SIGHUP)
    reloading, moment, _ = manager.read_through("READY=1")
    assert reloading == "RELOADING=1"
    assert before <= int(moment.removeprefix("MONOTONIC_USEC=")) <= time.monotonic_ns() // 1000

    node.signal(signal.SIGTERM)
    lines = manager.read_through("STATUS=shutting down")
    assert lines[:2] == ["STOPPING=1", "EXTEND_TIMEOUT_USEC=76000000"]
    assert lines[2].startswith("STATUS=draining: ")
    assert node.child.wait(15) == 0


def test_the_first_node_starts_alone_and_a_later_one_when_it_is_ready(new_cluster, new_manager):
    cluster = new_cluster(nodes=3, start=False)
    first, second = new_manager(), new_manager()
    cluster[1].start(first.environment)
    cluster[1].wait_logged('"serving"')
    # It waits this long for a leader.
    cluster[1].shim.hurry(5)
    assert any("needs every founder" in line for line in first.read_through("READY=1"))
    assert request(cluster[1].url, "GET", "/readyz").status == 503

    # A request that arrives before the node is ready waits instead of failing.
    cluster[3].start()
    cluster[2].start(second.environment)
    second.read_through("STATUS=not ready")
    assert request(cluster[2].url, "GET", "/readyz").status == 200
    assert second.read_through("READY=1")[-2:] == ["STATUS=ready", "READY=1"]
    assert "READY=1" not in first.read_through("STATUS=ready")


def test_a_manager_with_a_full_queue_learns_of_the_start_later(new_cluster, new_manager):
    node, manager = new_cluster(nodes=1, start=False)[1], new_manager()
    manager.fill_queue()
    node.start(manager.environment)
    wait_until("it serves", lambda: request(node.url, "GET", "/readyz").status == 200)
    assert manager.read_through("READY=1")[-2:] == ["STATUS=ready", "READY=1"]


@pytest.mark.parametrize("name", ["missing", "long" * 50], ids=["missing", "too long"])
def test_an_unusable_socket_costs_one_warning(new_cluster, tmp_path, name):
    node = new_cluster(nodes=1, start=False)[1]
    node.start({"NOTIFY_SOCKET": str(tmp_path / name)})
    node.wait_ready()
    node.stop()
    assert node.child.returncode == 0
    assert node.log.read_text().count("failed to notify the service manager") == 1
