"""A disk that does not sync: the node ends or stops leading, and nothing acknowledged is lost."""

import pytest
from desk import Desk, new_user
from driver.waiting import wait_until
from node_control import heal

STORAGE_FAILED = 74
STALL_SECONDS = 10
SYNCED_FILES = ("log.db", "state.db", "spool.db", "lock")


@pytest.fixture(scope="module")
def cluster(module_cluster):
    """Three nodes whose disks the tests may break."""
    return module_cluster(nodes=3)


@pytest.fixture
def desk(cluster):
    """A project on healthy disks, with empty logs."""
    for node in cluster.nodes:
        node.shim.fail_syncs(0)
        node.log.write_text("")
    heal(cluster)
    desk = Desk(cluster, None, ["Ana"], permissions=("view", "reply", "transfer"))
    yield desk
    desk.close()


def ended(node):
    """The exit code of a node's process; None while it runs."""
    return node.child.poll()


@pytest.mark.parametrize("leads", [True, False])
def test_a_failed_sync_ends_the_node_and_the_others_go_on(desk, leads):
    cluster, user = desk.cluster, new_user()
    leader = cluster.wait_leader()
    node = leader if leads else next(each for each in cluster.nodes if each is not leader)
    others = [each for each in cluster.nodes if each is not node]
    desk.write(user, "Before", others[0].number)
    assert node.shim.syncs > 0, "the shim is not in the way of the disk"

    node.shim.fail_syncs(1_000_000)

    def dies():
        # Something to write; while the leader changes nobody may take it.
        try:
            desk.write(new_user(), "During", others[0].number)
        except (AssertionError, OSError):
            pass
        return ended(node) is not None

    wait_until("the node ends", dies, 60)
    assert ended(node) == STORAGE_FAILED, node.log_tail()
    said = node.log.read_text()
    # The first sync to fail is a database's, or the periodic write check's, which uses `lock`.
    reasons = [f'shutting down","reason":"{node.data / name}' for name in SYNCED_FILES]
    assert "storage failed; shutting down" in said, node.log_tail()
    assert any(reason in said for reason in reasons), node.log_tail()

    wait_until("the others have a leader", lambda: all(each.is_ready() for each in others))
    desk.write(user, "After", others[1].number)

    # A sync that failed is never tried again in the process; a new one reads what is there.
    node.shim.fail_syncs(0)
    node.start()
    node.wait_ready()
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    assert desk.session_of(user, node.number)["unread"] == 2


def test_a_leader_whose_disk_stalls_steps_down_before_its_sync_returns(desk):
    cluster, user = desk.cluster, new_user()
    leader = cluster.wait_leader()
    other = next(each for each in cluster.nodes if each is not leader)
    leader.shim.slow_syncs(STALL_SECONDS)
    # The two others are a majority without that disk.
    desk.write(user, "During", other.number)
    written = int(other.status()["applied"])

    wait_until("it steps down", lambda: leader.status()["role"] != "leader")
    assert int(leader.status()["applied"]) < written, "it has waited for its disk"
    leader.shim.slow_syncs(0)
    assert cluster.wait_leader() is not leader
    desk.write(user, "After", other.number)
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    assert desk.session_of(user, leader.number)["unread"] == 2
