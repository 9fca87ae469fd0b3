"""Starts, freezes and elects the nodes of a test's cluster, without waiting for timers."""

import os
import signal

from clusters import LocalCluster
from driver.configuration import make_joiner
from driver.processes import Node
from driver.waiting import free_ports, wait_until
from setup_folders import roundhouse


def wait_serving(node: Node) -> None:
    """Waits until the node has loaded its data and its timers run."""
    def is_serving() -> object:
        assert node.pid(), node.log_tail()
        return node.status()

    wait_until(f"node {node.number} serves", is_serving)


def elect(cluster: LocalCluster) -> Node:
    """Skips time until the running nodes have a leader, and returns it."""
    for node in cluster.running():
        wait_serving(node)
    leader: Node = cluster.advance_until("a leader", cluster.leader)
    return leader


def next_leader(cluster: LocalCluster) -> Node:
    """Like `elect`, but also waits until all running nodes follow the leader and are ready."""
    def agreed() -> Node | None:
        leader = cluster.leader()
        is_known = leader and all(
            node.status()["leader"] == leader.number for node in cluster.running())
        return leader if is_known else None

    leader: Node = cluster.advance_until("a leader", agreed)
    for node in cluster.running():
        node.wait_ready()
    return leader


def lose_leader(cluster: LocalCluster) -> Node:
    """Kills the leader, and returns the next one."""
    cluster.wait_leader().kill()
    return next_leader(cluster)


def follower(cluster: LocalCluster) -> Node:
    """A running node that does not lead."""
    leader = cluster.wait_leader()
    return next(node for node in reversed(cluster.running()) if node is not leader)


def wait_connected(cluster: LocalCluster) -> None:
    """Waits until the running nodes reach each other. Skipped time would end their handshakes."""
    nodes = cluster.running()
    wait_until("the nodes are connected", lambda: all(
        len(node.status()["reachablePeers"]) >= len(nodes) - 1 for node in nodes))


def restart(cluster: LocalCluster, *numbers: int) -> None:
    """Starts these stopped nodes, and waits until all running nodes are connected and ready."""
    for number in numbers:
        cluster[number].start()
    wait_connected(cluster)
    next_leader(cluster)


def start_nodes(cluster: LocalCluster, *nodes: Node) -> None:
    """Starts these nodes, or all. Skips the election timeout, and waits until they are ready."""
    for node in nodes or cluster.nodes:
        node.start()
    elect(cluster)
    for node in nodes or cluster.nodes:
        node.wait_ready()


def lead(cluster: LocalCluster, node: Node) -> Node:
    """Makes this node the leader, and returns it."""
    if cluster.wait_leader() is not node:
        roundhouse("transfer", "--to", node.number, "--config", node.path)
    wait_until(f"node {node.number} leads", lambda: cluster.leader() is node and node.is_ready())
    return node


def freeze(node: Node) -> None:
    """Sends SIGSTOP, and waits until every thread has stopped. SIGCONT resumes the node."""
    node.signal(signal.SIGSTOP)
    os.waitid(os.P_PID, node.child.pid, os.WSTOPPED)


def heal(cluster: LocalCluster) -> None:
    """Undoes what an earlier test did to the processes of a module's cluster."""
    for node in cluster.nodes:
        node.signal(signal.SIGCONT)
        node.shim.set_clock(0)
    start_nodes(cluster)
    wait_connected(cluster)


def new_joiner(cluster: LocalCluster, number: int, *through: str) -> Node:
    """Like `Cluster.join`, with these `join` addresses, but does not start the node."""
    node = Node(make_joiner(cluster.directory, number, free_ports(3), through), bound=True)
    cluster.add(node)
    return node
