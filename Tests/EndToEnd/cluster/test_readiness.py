"""A ready node can commit and serve, and `roundhouse status` names the members that cannot."""

import os
import shutil
import signal

import pytest
from certificate_expiry import expire, reissue, wait_expiry_known
from desk import new_user
from driver.waiting import wait_until
from node_control import follower
from setup_folders import roundhouse


def status(node, code=0):
    return roundhouse("status", "--config", node.path, code=code).stdout


def member(asked, node):
    return next(each for each in asked.status()["membership"] if each["node"] == node.number)


def overview(desk, asked):
    nodes = desk.admin.at(asked.url).get("/api/v1/cluster/overview")["nodes"]
    return {each["node"]: each for each in nodes}


@pytest.mark.parametrize("role", ["leader", "follower"])
def test_a_node_whose_disk_hangs_at_a_quiet_desk_is_unready(new_cluster, new_desk, role):
    cluster = new_cluster(nodes=3)
    desk = new_desk("Ana", on=cluster)
    hung = cluster.wait_leader() if role == "leader" else follower(cluster)
    others = [node for node in cluster.nodes if node is not hung]
    cluster.hang_disk(hung)
    cluster.advance_until("the node is unready", lambda: not hung.is_ready(), within=10)
    wait_until("a healthy node leads", lambda: cluster.leader() in others)
    wait_until("its peer knows", lambda: "disk" in member(others[0], hung).get("reason", ""))
    others[0].wait_ready()
    assert "disk" in status(hung, os.EX_UNAVAILABLE)
    assert f"node {hung.number}: is not ready" in status(others[0])
    desk.write(new_user(), "Hello", others[0].number)


@pytest.mark.parametrize("nodes", [pytest.param(1, marks=pytest.mark.long), 3])
def test_no_node_is_ready_until_a_majority_can_write_again(new_cluster, new_desk, nodes):
    cluster = new_cluster(nodes=nodes)
    desk, leader = new_desk("Ana", on=cluster), cluster.wait_leader()
    hung = [node for node in cluster.nodes if node is not leader] or [leader]
    for node in hung:
        node.shim.hang_syncs(True)
    cluster.advance_until(
        "no node is ready", lambda: not any(node.is_ready() for node in cluster.nodes), within=10)
    for node in hung:
        node.shim.hang_syncs(False)
    for node in cluster.nodes:
        node.wait_ready()
        desk.write(new_user(), "Hello", node.number)


@pytest.mark.long
def test_slow_disks_leave_every_node_ready(new_cluster, new_desk):
    cluster = new_cluster(nodes=3)
    desk = new_desk("Ana", on=cluster)
    for node in cluster.nodes:
        node.shim.slow_syncs(0.5)
    for _ in range(9):
        desk.write(new_user(), "Hello")
        assert all(node.is_ready() for node in cluster.nodes)


@pytest.mark.parametrize(("nodes", "file"), [(3, None), (1, "log.db"), (1, "state.db")])
def test_a_node_whose_files_are_deleted_stops(new_cluster, nodes, file):
    node = new_cluster(nodes=nodes).wait_leader()
    if file:
        (node.data / file).unlink()
    else:
        shutil.rmtree(node.data)
    assert node.child.wait(30) > 0
    assert "was deleted" in node.log_tail()


@pytest.mark.parametrize("telegram", ["up", "down"])
def test_a_node_with_an_expired_certificate_is_unready_until_it_is_renewed(
        new_cluster, new_desk, telegram):
    cluster = new_cluster(nodes=3, tls=True, own_telegram=telegram == "up")
    desk, node, other = new_desk("Ana", on=cluster), cluster.wait_leader(), follower(cluster)
    if telegram == "down":
        cluster.advance_until("every node notices the outage", lambda: all(
            "cannot reach the Bot API" in each.log.read_text() for each in cluster.nodes))
    expire(cluster, [node])
    cluster.advance_until("another leader", lambda: cluster.leader() not in (node, None))
    wait_until("its peer knows", lambda: member(other, node).get("reason") == "certificate expired")
    assert "certificate expired" in status(node, os.EX_UNAVAILABLE)
    desk.admin.sign_in("admin", cluster.admin_password)
    assert overview(desk, other)[node.number]["isReady"] is False
    reissue(cluster, node, 365)
    cluster.advance_until("the node is ready", node.is_ready)


def test_certificates_that_expire_together_leave_every_node_ready(new_cluster):
    cluster = new_cluster(nodes=3, tls=True)
    expire(cluster, cluster.nodes)
    cluster.advance(15)
    assert all(node.is_ready() for node in cluster.nodes)


def test_the_certificate_warning_begins_60_days_ahead_and_is_no_error(new_cluster, new_desk):
    cluster = new_cluster(nodes=3, tls=True)
    desk = new_desk("Ana", on=cluster)
    reissue(cluster, cluster[1], 61)
    reissue(cluster, cluster[2], 59)
    wait_expiry_known(cluster, [cluster[2]])
    for node in cluster.nodes:
        [warning] = [line for line in status(node).splitlines() if "certificate" in line]
        assert warning.startswith("node 2: its certificate expires")
        assert node.is_ready()
    assert "certificateExpiresAt" in overview(desk, cluster[1])[2]


def test_the_status_of_one_node_names_a_dead_member(new_cluster):
    cluster = new_cluster(nodes=3)
    dead = follower(cluster)
    dead.kill()
    wait_until("its peers know", lambda: not any(
        member(node, dead)["isReachable"] for node in cluster.running()))
    for node in cluster.running():
        assert f"node {dead.number}: is unreachable" in status(node)


@pytest.mark.parametrize("place", [0, 1])
def test_leadership_is_not_transferred_to_a_draining_node(new_cluster, new_desk, place):
    cluster = new_cluster(nodes=3, changes={"drainSeconds": 600})
    desk, leader = new_desk("Ana", on=cluster), cluster.wait_leader()
    followers = [node for node in cluster.nodes if node is not leader]
    draining = followers.pop(place)
    draining.signal(signal.SIGTERM)
    wait_until("its peers know", lambda: all(
        member(node, draining).get("reason") == "draining" for node in cluster.nodes))
    for node in cluster.nodes:
        refusal = roundhouse(
            "transfer", "--to", draining.number, "--config", node.path, code=os.EX_TEMPFAIL)
        assert "draining" in refusal.stderr
    response = desk.admin.attempt("POST", "/api/v1/cluster/transfer", {"to": draining.number})
    assert response.status == 409 and "draining" in response.json()["detail"]
    roundhouse("transfer", "--config", leader.path)
    assert cluster.wait_leader() is followers[0]
