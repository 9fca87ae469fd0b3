"""A leader logs why it steps down."""

import json

from driver.waiting import wait_until
from node_control import follower, lead, restart


def assert_last_reason(node, reason):
    def reasons():
        lines = [line for line in node.log.read_text().splitlines() if '"stepped down"' in line]
        return [json.loads(line)["reason"] for line in lines]

    wait_until(f"it logs {reason!r}", lambda: reasons()[-1:] == [reason])


def test_a_transfer_a_shutdown_and_a_lost_quorum_are_told_apart(new_cluster):
    cluster = new_cluster(nodes=3)
    first = cluster.wait_leader()
    second = lead(cluster, follower(cluster))
    assert_last_reason(first, "an operator asked for a transfer")
    second.stop()
    assert_last_reason(second, "this node is shutting down")
    restart(cluster, second.number)
    third = cluster.wait_leader()
    for node in cluster.nodes:
        if node is not third:
            node.kill()
    assert_last_reason(third, "a majority of the voters did not respond")
