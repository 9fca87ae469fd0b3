"""Elections after a crash, without waiting for the election timeout."""

from clusters import LocalCluster
from driver.processes import Node
from driver.waiting import wait_until


def wait_for_leader(cluster: LocalCluster) -> Node:
    """Skips time until all running nodes follow the same running node, and returns it."""
    def agreed() -> Node | None:
        leader = cluster.leader()
        is_known = leader and all(
            node.status()["leader"] == leader.number for node in cluster.running())
        return leader if is_known else None

    leader: Node = cluster.advance_until("a leader", agreed)
    return leader


def restart(cluster: LocalCluster, *numbers: int) -> None:
    """Starts these stopped nodes, and waits until all running nodes are ready."""
    for number in numbers:
        cluster[number].start()
    nodes = cluster.running()
    # Skipped time would make their handshakes time out.
    wait_until("the nodes are connected", lambda: all(
        len(node.status()["reachablePeers"]) >= len(nodes) - 1 for node in nodes))
    wait_for_leader(cluster)
    for node in nodes:
        node.wait_ready()
