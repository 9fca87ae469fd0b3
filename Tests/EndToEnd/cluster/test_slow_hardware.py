"""A majority with slow disks or long links elects a leader and acknowledges webhooks."""

import http.client
import json
import signal
from concurrent.futures import ThreadPoolExecutor

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.configuration import make_cluster
from driver.processes import Cluster
from driver.waiting import wait_until
from storm.proxies import Proxies

# Generous, because other tests share the processors. The simulation checks the limit of 10 s.
RECOVERY_SECONDS = 30


def acknowledge(desk, nodes):
    """Repeats one webhook at these nodes in turn, as Telegram does, until it is acknowledged."""
    update = telegram.message_update(new_update_id(), new_user(), "Hello")

    def attempt():
        for node in nodes:
            try:
                if desk.post_update(update, node.number).status == 200:
                    return True
            except (OSError, http.client.HTTPException):
                pass
        return False
    wait_until("a webhook is acknowledged", attempt, RECOVERY_SECONDS)


def term(nodes):
    return max(node.status()["term"] for node in nodes)


@pytest.mark.parametrize("seconds, slow_survivors", [(0.16, 2), (1, 2), (1, 1)])
def test_slow_disks_elect_a_leader(new_cluster, seconds, slow_survivors):
    cluster = new_cluster(nodes=3, quick_elections=True)
    desk = Desk(cluster, None, ["Ana"])
    leader = cluster.wait_leader()
    survivors = [node for node in cluster.nodes if node is not leader]
    before = term(survivors)
    for node in survivors[:slow_survivors]:
        node.shim.slow_syncs(seconds)
    leader.kill()
    acknowledge(desk, survivors)
    acknowledge(desk, survivors)
    assert term(survivors) <= before + 5


def test_a_pause_during_a_write_does_not_end_the_leadership(new_cluster):
    cluster = new_cluster(nodes=1)
    [node], desk = cluster.nodes, Desk(cluster, None, ["Ana"])
    before = term([node])

    def is_writing():
        status = node.status()
        return int(status["durable"]) < int(status["last"])

    node.shim.hang_syncs(True)
    with ThreadPoolExecutor() as pool:
        webhook = pool.submit(acknowledge, desk, [node])
        wait_until("a write has begun", is_writing)
        node.shim.skip(300)
        role = node.status()["role"]
        node.shim.hang_syncs(False)
        webhook.result()
    assert (role, term([node])) == ("leader", before)


@pytest.fixture
def distant(tmp_path):
    """Three nodes whose connections pass through proxies, and the proxies."""
    network = Proxies(3)
    paths = make_cluster(
        tmp_path, [network.ports(number) for number in (1, 2, 3)], tls=True,
        changes={"limits": {"diskReserveMiB": 16, "passwordCost": 10}})
    for number, path in enumerate(paths, 1):
        configuration = json.loads(path.read_text())
        configuration["members"] = [
            {"node": other, "peer": network.peer_address(number, other)} for other in (1, 2, 3)]
        path.write_text(json.dumps(configuration))
    cluster = Cluster(tmp_path, bound=True)
    yield cluster, network
    cluster.kill()
    network.close()


@pytest.mark.parametrize("round_trip, fault", [(0.17, signal.SIGKILL), (0.3, signal.SIGSTOP)])
def test_long_links_keep_a_leader_and_serve_reads(distant, round_trip, fault):
    cluster, network = distant
    for node in cluster.nodes:
        # Each direction of a link gets the delays of both of its ends.
        network.delay(node.number, round_trip / 4)
    cluster.start()
    desk = Desk(cluster, None, ["Ana"])
    leader = cluster.wait_leader()
    survivors = [node for node in cluster.nodes if node is not leader]
    assert leader.status()["electionTimeoutMilliseconds"] >= 150 + 2000 * round_trip
    assert desk.all_sessions(survivors[0].number) == [], "a linearizable read at a follower"
    leader.signal(fault)
    acknowledge(desk, survivors)
    assert len(desk.all_sessions(survivors[0].number)) == 1
    assert term(survivors) <= 6


def test_the_shortest_timeout_is_configurable(new_cluster):
    cluster = new_cluster(nodes=1, changes={"limits": {"electionTimeoutMilliseconds": 900}})
    assert cluster[1].status()["electionTimeoutMilliseconds"] == 900
