"""Members are reached by host name, and move to other addresses."""

import functools
import json
import os
import pathlib
import subprocess

import pytest
from bulk_writes import SHORT_LOG, compact_logs
from desk import Desk
from driver.processes import binary
from driver.waiting import free_ports
from node_control import new_joiner, start_nodes, wait_serving
from storm import shim


@functools.cache
def hosts_library(directory):
    source = pathlib.Path(__file__).parent.parent / "support" / "hosts.c"
    library = directory / "hosts.so"
    subprocess.run(
        [shim.compiler(), "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source, "-ldl"],
        check=True)
    return library


class Hosts:
    """The names that nodes and commands resolve, in place of DNS."""

    def __init__(self, library, directory):
        self.file, self.names = directory / "hosts", {}
        self.environment = {"LD_PRELOAD": str(library), "TEST_HOSTS": str(self.file)}
        self.set("unused.test")

    def attach(self, *nodes):
        """Makes the nodes resolve these names from their next start."""
        for node in nodes:
            libraries = f"{node.environment['LD_PRELOAD']}:{self.environment['LD_PRELOAD']}"
            node.environment.update(self.environment, LD_PRELOAD=libraries)

    def set(self, name, *addresses):
        self.names[name] = addresses
        draft = self.file.with_suffix(".new")
        draft.write_text("".join(f"{a} {n}\n" for n, some in self.names.items() for a in some))
        draft.replace(self.file)

    def run(self, *words, code=0):
        """Runs a command that resolves these names; returns its output."""
        done = subprocess.run(
            [binary("roundhouse"), *map(str, words)], env={**os.environ, **self.environment},
            capture_output=True, text=True, timeout=60, check=False)
        assert done.returncode == code, done
        return done.stdout + done.stderr

    def members(self, node, *words, code=0):
        return self.run("members", *words, "--config", node.path, code=code)


@pytest.fixture
def hosts(tmp_path_factory, tmp_path):
    return Hosts(hosts_library(tmp_path_factory.getbasetemp()), tmp_path)


def peer_port(node):
    return node.configuration["peer"]["listen"].split(":")[1]


def configure(node, listen=None, **changes):
    node.configuration.update(changes)
    if listen:
        node.configuration["peer"]["listen"] = listen
    node.path.write_text(json.dumps(node.configuration))


def listed(addresses):
    return [{"node": number, "peer": address} for number, address in addresses.items()]


def stored(node):
    return {each["node"]: each["peer"] for each in node.status()["membership"]}


def wait_connected(cluster):
    """Skips time until the running nodes reach each other, and waits until they are ready."""
    nodes = cluster.running()
    numbers = {node.number for node in nodes}
    for node in nodes:
        wait_serving(node)
    cluster.advance_until(f"nodes {numbers} reach each other", lambda: all(
        set(node.status()["reachablePeers"]) >= numbers - {node.number} for node in nodes))
    start_nodes(cluster, *nodes)


def test_a_cluster_of_names_that_appear_late_and_move(new_cluster, hosts):
    cluster = new_cluster(nodes=3, start=False, tls=True)
    one, two, three = cluster.nodes
    names = {node.number: f"node{node.number}.test:{peer_port(node)}" for node in cluster.nodes}
    for node in cluster.nodes:
        configure(node, names[node.number], members=listed(names))
        hosts.attach(node)

    # One name hangs and one is unknown, also to its own node.
    hosts.set("node1.test", "slow")
    hosts.set("node3.test", "127.0.0.3")
    two.start(flags=["--allow-missing-founders"])
    three.start(flags=["--allow-missing-founders"])
    two.wait_logged("waiting for a listen address")
    three.wait_logged("cannot look up node2.test")
    # Nothing listens at the first address.
    hosts.set("node2.test", "::1", "127.0.0.2")
    wait_connected(cluster)
    cluster.settle()
    assert three.log.read_text().count("cannot look up node2.test") == 1

    for address in ("127.0.0.11", "127.0.0.12"):
        one.stop()
        hosts.set("node1.test", address)
        one.start()
        wait_connected(cluster)
    assert stored(three) == names

    # The name that a new node joins through lists that node too, as a headless service does.
    hosts.set("all.test", "127.0.0.4", "127.0.0.2")
    hosts.set("node4.test", "127.0.0.4")
    hosts.set("operations.test", "::1", "127.0.0.1")
    four = new_joiner(cluster, 4, "nowhere.test:1", f"all.test:{peer_port(two)}")
    address = f"node4.test:{peer_port(two)}"
    configure(four, address)
    hosts.attach(four)
    four.start()
    operations = two.operations.replace("127.0.0.1", "operations.test")
    assert "next unused node ID: 4" in hosts.members(one, "list", "--operations", operations)
    hosts.members(one, "add", 4, address.upper(), "--wait", "--operations", operations)
    wait_connected(cluster)
    cluster.settle()
    assert stored(four) == {**names, 4: address}
    assert four.log.read_text().count("cannot look up nowhere.test") == 1
    assert json.loads(hosts.run("status", "--json", "--operations", operations))["node"] == 2
    assert "cannot look up nowhere.test" in hosts.run(
        "status", "--operations", "nowhere.test:1", code=os.EX_UNAVAILABLE)


@pytest.mark.timeout(120)
def test_every_member_moves_although_one_is_down(new_cluster, hosts):
    cluster = new_cluster(nodes=3, changes=SHORT_LOG)
    one, two, three = cluster.nodes
    desk = Desk(cluster, None, ["Ana"])
    hosts.set("moved.test", "127.0.0.1")
    moved = {number: f"moved.test:{port}" for number, port in enumerate(free_ports(3), 1)}
    three.stop()
    wait_connected(cluster)
    for node in cluster.nodes:
        assert "now has the address" in hosts.members(
            two, "update", node.number, moved[node.number])
        # `members` keeps the old addresses.
        configure(node, moved[node.number])
        hosts.attach(node)
    for node in (one, two):
        node.stop()
        node.start()
    wait_connected(cluster)
    compact_logs(desk)
    # Node 3 knows no address that is still in use, and learns them from a snapshot.
    three.start()
    three.wait_logged("snapshot installed")
    wait_connected(cluster)
    cluster.kill()
    start_nodes(cluster)
    wait_connected(cluster)
    assert [stored(node) for node in cluster.nodes] == [moved] * 3

    # Without a quorum nothing can be updated, but `members` still helps.
    cluster.kill()
    again = {number: f"127.0.0.1:{port}" for number, port in enumerate(free_ports(3), 1)}
    for node in cluster.nodes:
        configure(node, again[node.number], members=listed(again))
    start_nodes(cluster)
    wait_connected(cluster)
    assert len({status["digest"] for status in cluster.wait_level()}) == 1

    assert "Member not found" in hosts.members(one, "update", 9, again[1], code=os.EX_TEMPFAIL)
    for bad in ("moved.test", "10.0.1:7081", "a b:7081", "moved.test:0", "0.0.0.0:7081"):
        assert "address" in hosts.members(one, "update", 2, bad, code=os.EX_USAGE)
    assert stored(one) == moved


def test_without_tls_a_name_must_resolve_to_loopback(new_cluster, hosts):
    cluster = new_cluster(nodes=3, start=False)
    one, two, _ = cluster.nodes
    hosts.set("open.test", "0.0.0.0")
    address = f"open.test:{peer_port(one)}"
    configure(one, address)
    assert "not a loopback address" in hosts.run("config", "check", one.path, code=os.EX_CONFIG)
    configure(one, f"nowhere.test:{peer_port(one)}")
    assert "cannot look up" in hosts.run("config", "check", one.path, code=os.EX_CONFIG)
    configure(two, members=listed({1: address, 2: two.configuration["peer"]["listen"]}))
    hosts.attach(two)
    two.start()
    two.wait_logged("open.test is not a loopback address")
