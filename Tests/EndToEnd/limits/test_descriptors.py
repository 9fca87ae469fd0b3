"""Public connections never take the file descriptors of peers, storage and operations."""

import contextlib
import resource
import socket
import subprocess

from desk import Desk, new_user
from driver.api import request
from driver.processes import binary, get_status
from driver.waiting import wait_until


@contextlib.contextmanager
def held_connections(address, count):
    """Opens connections and keeps them, idle."""
    host, port = address.split(":")
    with contextlib.ExitStack() as stack:
        for _ in range(count):
            stack.enter_context(socket.create_connection((host, int(port)), 5))
        yield


def logged(node, *parts):
    """Whether one line of the log has all of these."""
    return any(all(part in line for part in parts) for line in node.log.read_text().splitlines())


def test_the_soft_limit_is_raised(new_cluster):
    node = new_cluster(nodes=1, start=False)[1]
    node.start(prefix=["prlimit", "--nofile=256:1024"])
    node.wait_ready()
    assert resource.prlimit(node.pid(), resource.RLIMIT_NOFILE) == (1024, 1024)
    with held_connections(node.public, 400):
        assert request(node.url, "GET", "/healthz").status == 200


def test_a_low_hard_limit_leaves_descriptors_for_everything_else(new_cluster):
    cluster = new_cluster(nodes=2, start=False)
    node, other = cluster[1], cluster[2]
    node.start(prefix=["prlimit", "--nofile=256:256"])
    other.start()
    cluster.advance_until("a leader", cluster.leader)
    cluster.start()
    desk = Desk(cluster, None, ["Ana"])
    with held_connections(node.public, 400):
        wait_until("the cause is logged", lambda: logged(
            node, "connections refused", "file descriptor limit of 256", "LimitNOFILE"))
        assert get_status(node.operations, "/healthz") == 200
        # A write needs both nodes: a new peer link, and the storage of the full one.
        other.kill()
        cluster.start()
        desk.write(new_user(), "Hello", node=2)
    cluster.settle()
    assert not logged(node, "out of file descriptors")
    wait_until("it serves again", lambda: request(node.url, "GET", "/healthz").status == 200)


def test_the_operations_listener_has_a_share_too(new_cluster):
    node = new_cluster(nodes=1, start=False)[1]
    node.start(prefix=["prlimit", "--nofile=256:256"])
    node.wait_ready()
    with held_connections(node.operations, 400):
        wait_until("the cause is logged", lambda: logged(node, "connections refused", "operations"))
        assert request(node.url, "GET", "/healthz").status == 200


def test_running_out_all_the_same_is_logged(new_cluster):
    node = new_cluster(nodes=1)[1]
    limits = resource.prlimit(node.pid(), resource.RLIMIT_NOFILE)
    resource.prlimit(node.pid(), resource.RLIMIT_NOFILE, (128, limits[1]))
    with held_connections(node.public, 200):
        wait_until("the cause is logged", lambda: logged(node, "out of file descriptors"))


def test_a_limit_that_is_too_low_to_work_with_is_refused(new_cluster):
    node = new_cluster(nodes=1, start=False)[1]
    started = subprocess.run(
        ["prlimit", "--nofile=64:64", binary("roundhouse"), "serve", "--config", node.path],
        capture_output=True, text=True, timeout=20, check=False)
    assert started.returncode == 78 and "file descriptor limit is 64" in started.stderr
