"""New nodes join a node whose stored address is stale or missing, and addresses stay distinct."""

import os
import re
import shutil
import signal

import pytest
import test_addresses
from bulk_writes import SHORT_LOG, compact_logs
from desk import Desk, new_user
from driver.configuration import write_secret
from driver.waiting import free_ports
from node_control import new_joiner, start_nodes, wait_serving
from setup_folders import roundhouse
from test_addresses import configure, peer_port, stored, wait_connected

hosts = test_addresses.hosts


def members(node, *words):
    return roundhouse("members", *words, "--config", node.path)


def add(cluster, number, through):
    """Adds a node that has this `join` address, and waits until it votes."""
    node = new_joiner(cluster, number, through)
    node.start()
    members(cluster[1], "add", number, node.configuration["peer"]["listen"])
    wait_serving(node)
    cluster.advance_until(f"node {number} votes", node.is_ready)
    return node


def catch_up_by_snapshot(cluster, node):
    """The leader must dial the node to send it a snapshot."""
    desk = Desk(cluster, None, ["Ana"])
    node.stop()
    wait_connected(cluster)
    compact_logs(desk, cluster.running()[0].number)
    node.log.write_text("")
    node.start()
    node.wait_logged("snapshot installed")
    wait_connected(cluster)
    desk.close()


def start_over(cluster, way, listen, tmp_path):
    """Makes node 1 the only member at another address. `members` keeps the old addresses."""
    node = cluster[1]
    cluster.stop()
    del cluster.nodes[1:]
    words = ["recover"]
    if way == "restore":
        words = ["restore", tmp_path / "backup"]
        roundhouse("backup", "--config", node.path, "--to", words[1])
        shutil.rmtree(node.data)
    configure(node, listen)
    output = roundhouse(*words, "--config", node.path, "--force-new-cluster").stdout
    start_nodes(cluster)
    return output


@pytest.mark.parametrize("way", ["restore", "recover"])
def test_a_new_listen_address_is_stored(new_cluster, tmp_path, way):
    cluster = new_cluster(nodes=2)
    address = f"127.0.0.1:{free_ports(1)[0]}"
    output = start_over(cluster, way, address, tmp_path)
    assert stored(add(cluster, 3, address))[1] == address
    assert f"peer address is {address}" in output


@pytest.mark.parametrize("way", ["restore", "recover"])
def test_nodes_join_although_every_known_address_is_dead(new_cluster, tmp_path, way):
    """A wildcard listener does not reveal the new address, and `init --add` lists the old one."""
    cluster = new_cluster(nodes=2, tls=True)
    old = cluster[1].configuration["peer"]["listen"]
    start_over(cluster, way, f"0.0.0.0:{free_ports(1)[0]}", tmp_path)
    assert stored(add(cluster, 3, old))[1] == old
    cluster.kill()
    start_nodes(cluster)


def test_a_node_with_a_stale_address_gets_a_snapshot(new_cluster):
    cluster = new_cluster(nodes=1, start=False, changes=SHORT_LOG)
    one = cluster[1]
    old = f"127.0.0.9:{peer_port(one)}"
    configure(one, members=[{"node": 1, "peer": old}])
    cluster.start()
    for number in (2, 3):
        add(cluster, number, one.configuration["peer"]["listen"])
    catch_up_by_snapshot(cluster, one)


def test_a_lone_node_that_gets_a_peer_section_later(new_cluster):
    cluster = new_cluster(nodes=1, start=False)
    one = cluster[1]
    peer = one.configuration["peer"]
    configure(one, peer=None, members=None)
    cluster.start()
    one.stop()
    configure(one, peer=peer)
    cluster.start()
    assert stored(add(cluster, 2, peer["listen"]))[1] == peer["listen"]


def test_another_members_address_is_refused_in_every_spelling(new_cluster, hosts):
    cluster = new_cluster(nodes=3, start=False)
    hosts.attach(*cluster.nodes)
    cluster.start()
    one, two, three = cluster.nodes
    port = peer_port(two)
    hosts.set("alias.test", "127.0.0.8", "127.0.0.1")
    hosts.set("slow.test", "slow")
    hosts.members(three, "update", 1, "later.test:7081")
    for address, owner in [
            (f"127.0.0.1:{port}", 2), (f"[::FFFF:7f00:1]:0{port}", 2), (f"alias.test:{port}", 2),
            ("LATER.test.:7081", 1)]:
        for words in (("update", 3), ("add", 4)):
            refusal = hosts.members(one, *words, address, code=os.EX_TEMPFAIL)
            assert f"Node {owner} already has this address" in refusal
    hosts.members(one, "add", 4, "0.0.0.0:7081", code=os.EX_USAGE)
    # A member may respell its own address, and a name need not resolve yet.
    hosts.members(one, "update", 2, f"alias.test:{port}")
    hosts.members(one, "update", 3, f"127.0.0.1:{port}", code=os.EX_TEMPFAIL)
    hosts.members(one, "update", 3, "slow.test:7081")
    assert stored(one) == {1: "later.test:7081", 2: f"alias.test:{port}", 3: "slow.test:7081"}
    one.wait_logged('"change":"update node 3 to slow.test:7081"')
    assert not re.search(r"\[\d+, \d+", one.log.read_text())


def test_a_joiner_takes_the_right_key_on_reload(new_cluster, tmp_path):
    cluster = new_cluster(nodes=1)
    desk = Desk(cluster, None, ["Ana"])
    one, key = cluster[1], tmp_path / "key"
    two = new_joiner(cluster, 2, one.configuration["peer"]["listen"])
    configure(two, clusterKeyFile=str(key))
    write_secret(key, "5a" * 32)
    two.start()
    two.wait_logged('"joining"')
    members(one, "add", 2, two.configuration["peer"]["listen"])
    shutil.copy(one.configuration["clusterKeyFile"], key)
    two.signal(signal.SIGHUP)
    two.wait_ready()
    # Checking a webhook's secret needs the right key to be the active one.
    desk.write(new_user(), "Hello", 2)
    two.stop()
    start_nodes(cluster)
    # With data, the key cannot be swapped.
    write_secret(key, "5a" * 32)
    two.signal(signal.SIGHUP)
    two.wait_logged("does not contain the active cluster key")
    desk.close()
