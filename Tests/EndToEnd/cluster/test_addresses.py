"""Members are reached by host name, and move to other addresses."""

import json
import os
import pathlib
import subprocess

import pytest
from desk import Desk, new_user
from driver.processes import binary
from driver.waiting import free_ports, wait_until
from storm import shim


class Hosts:
    """The names that nodes and commands resolve, in place of DNS."""

    def __init__(self, directory):
        source = pathlib.Path(__file__).parent.parent / "support" / "hosts.c"
        library, self.file, self.names = directory / "hosts.so", directory / "hosts", {}
        subprocess.run(
            [shim.compiler(), "-Wall", "-Werror", "-shared", "-fPIC", "-o", library, source,
             "-ldl"], check=True)
        self.environment = {"LD_PRELOAD": str(library), "TEST_HOSTS": str(self.file)}
        self.set("unused.test")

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
def hosts(tmp_path):
    return Hosts(tmp_path)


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


def wait_connected(*nodes):
    numbers = {node.number for node in nodes}
    for node in nodes:
        wait_until(
            f"node {node.number} reaches {numbers}",
            lambda node=node: set(node.status()["reachablePeers"]) >= numbers - {node.number})
    for node in nodes:
        node.wait_ready()


def wait_logged(node, text):
    wait_until(f"node {node.number} logs {text}", lambda: text in node.log.read_text())


def test_a_cluster_of_names_that_appear_late_and_move(new_cluster, hosts):
    cluster = new_cluster(nodes=3, start=False, tls=True)
    one, two, three = cluster.nodes
    names = {node.number: f"node{node.number}.test:{peer_port(node)}" for node in cluster.nodes}
    for node in cluster.nodes:
        configure(node, names[node.number], members=listed(names))
        node.environment = hosts.environment

    # One name hangs and one is unknown, also to its own node.
    hosts.set("node1.test", "slow")
    hosts.set("node3.test", "127.0.0.3")
    two.start(flags=["--allow-missing-founders"])
    three.start(flags=["--allow-missing-founders"])
    wait_logged(two, "waiting for a listen address")
    wait_logged(three, "cannot look up node2.test")
    # Nothing listens at the first address.
    hosts.set("node2.test", "::1", "127.0.0.2")
    wait_connected(two, three)
    assert three.log.read_text().count("cannot look up node2.test") == 1

    for address in ("127.0.0.11", "127.0.0.12"):
        one.stop()
        hosts.set("node1.test", address)
        one.start()
        wait_connected(*cluster.nodes)
    assert stored(three) == names

    # The name that a new node joins through lists that node too, as a headless service does.
    hosts.set("all.test", "127.0.0.4", "127.0.0.2")
    hosts.set("node4.test", "127.0.0.4")
    hosts.set("operations.test", "::1", "127.0.0.1")
    four = cluster.join(4, free_ports(3))
    four.kill()
    address = f"node4.test:{peer_port(two)}"
    configure(four, address, join=["nowhere.test:1", f"all.test:{peer_port(two)}"])
    four.start(hosts.environment)
    operations = two.operations.replace("127.0.0.1", "operations.test")
    wait_until("level 3", lambda: two.status()["level"] >= 3)
    assert "next unused node ID: 4" in hosts.members(one, "list", "--operations", operations)
    hosts.members(one, "add", 4, address.upper(), "--wait", "--operations", operations)
    wait_connected(*cluster.nodes)
    assert stored(four) == {**names, 4: address}
    assert four.log.read_text().count("cannot look up nowhere.test") == 1
    assert json.loads(hosts.run("status", "--json", "--operations", operations))["node"] == 2
    assert "cannot look up nowhere.test" in hosts.run(
        "status", "--operations", "nowhere.test:1", code=os.EX_UNAVAILABLE)


@pytest.mark.timeout(120)
def test_every_member_moves_although_one_is_down(new_cluster, hosts):
    cluster = new_cluster(nodes=3, changes={"limits": {"trailingEntries": 100}})
    one, two, three = cluster.nodes
    wait_until("level 3", lambda: all(node.status()["level"] >= 3 for node in cluster.nodes))
    desk = Desk(cluster, None, ["Ana"])
    hosts.set("moved.test", "127.0.0.1")
    moved = {number: f"moved.test:{port}" for number, port in enumerate(free_ports(3), 1)}
    behind = three.status()["last"]
    three.stop()
    wait_connected(one, two)
    for node in cluster.nodes:
        assert "now has the address" in hosts.members(
            two, "update", node.number, moved[node.number])
        # `members` keeps the old addresses.
        configure(node, moved[node.number])
        node.environment = hosts.environment
    for node in (one, two):
        node.stop()
        node.start()
    wait_connected(one, two)

    def is_compacted():
        desk.write(new_user(), "Hello", 1)
        return all(node.status()["base"] > behind + 20 for node in (one, two))

    wait_until("the log is compacted", is_compacted, seconds=60, every=0)
    # Node 3 knows no address that is still in use, and learns them from a snapshot.
    three.start()
    wait_logged(three, "snapshot installed")
    wait_connected(*cluster.nodes)
    cluster.kill()
    cluster.start()
    wait_connected(*cluster.nodes)
    assert [stored(node) for node in cluster.nodes] == [moved] * 3

    # Without a quorum nothing can be updated, but `members` still helps.
    cluster.kill()
    again = {number: f"127.0.0.1:{port}" for number, port in enumerate(free_ports(3), 1)}
    for node in cluster.nodes:
        configure(node, again[node.number], members=listed(again))
    cluster.start()
    wait_connected(*cluster.nodes)
    assert len({status["digest"] for status in cluster.wait_level()}) == 1

    assert "Member not found" in hosts.members(one, "update", 9, again[1], code=os.EX_TEMPFAIL)
    for bad in ("moved.test", "10.0.1:7081", "a b:7081", "moved.test:0", "0.0.0.0:7081"):
        assert "address" in hosts.members(one, "update", 2, bad, code=os.EX_USAGE)
    assert stored(one) == moved


def test_level_2_stores_nothing_that_the_first_release_cannot_use(new_cluster, hosts):
    node = new_cluster(nodes=1, start=False, changes={"newestLevel": 2})[1]
    node.start(hosts.environment)
    node.wait_ready()
    before = stored(node)
    for words in (("add", 2, "node2.test:1"), ("update", 1, f"127.0.0.2:{peer_port(node)}")):
        assert "roundhouse level raise" in hosts.members(node, *words, code=os.EX_TEMPFAIL)
    assert stored(node) == before

    named = new_cluster(nodes=1, start=False, changes={"newestLevel": 2})[1]
    configure(named, members=listed({1: f"node1.test:{peer_port(named)}"}))
    named.start(hosts.environment)
    named.wait_ready()
    assert "cannot resolve node1.test" in hosts.members(
        named, "add", 2, f"127.0.0.1:{free_ports(1)[0]}", code=os.EX_TEMPFAIL)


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
    two.start(hosts.environment)
    wait_logged(two, "open.test is not a loopback address")
