"""A data directory that is emptied, comes back, or is restored from an older copy."""

import json
import shutil
import subprocess

from bulk_writes import write_many
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.processes import binary
from driver.waiting import free_ports, wait_until
from node_control import elect, start_nodes, wait_serving

FENCED = 70
# Several election timeouts: a cluster that could elect a leader has done so by then.
NO_ELECTION_SECONDS = 15


def members(node, *words):
    done = subprocess.run(
        [binary("roundhouse"), "members", *map(str, words), "--config", node.path],
        capture_output=True, text=True, timeout=120, check=False)
    assert done.returncode == 0, done
    return done


def metric(node, name):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return next(float(line.split()[1]) for line in text.splitlines() if line.startswith(name + " "))


def write(desk, count, node):
    return set(write_many(desk, count, "Keep this", node))


def assert_everywhere(desk, updates):
    start_nodes(desk.cluster, *desk.cluster.running())
    assert len({status["digest"] for status in desk.cluster.wait_level()}) == 1
    for node in desk.cluster.running():
        sessions = desk.admin.at(node.url).export_sessions()
        assert updates <= {message for each in sessions for message in each["messages"]}


def assert_no_leader(cluster):
    """The two running nodes are connected to each other, and still elect nobody."""
    first, second = nodes = cluster.running()
    for node, other in ((first, second), (second, first)):
        wait_serving(node)
        wait_until("links", lambda node=node, other=other: (
            node.status()["reachablePeers"] == [other.number]))
    term = max(node.status()["term"] for node in nodes)
    cluster.advance(NO_ELECTION_SECONDS)
    assert [node.status().get("leader") for node in nodes] == [None, None]
    assert max(node.status()["term"] for node in nodes) == term, "an election has begun"


def only_two_have_updates(desk):
    """Nodes 1 and 2 acknowledge updates that node 3 lacks; then all are down."""
    desk.cluster[3].stop()
    wait_until("node 1 serves", desk.cluster[1].is_ready)
    updates = write(desk, 30, 1)
    desk.cluster.kill()
    return updates


def start(*nodes):
    for node in nodes:
        node.start()


def test_an_emptied_node_elects_no_stale_leader_and_rejoins(new_cluster):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    one, two, three = cluster.nodes
    updates = only_two_have_updates(desk)
    shutil.rmtree(two.data)

    start(two, three)
    assert_no_leader(cluster)
    assert "waiting for a quorum of the other nodes" in two.status()["reason"]
    assert [each["isRejoining"] for each in three.status()["membership"]] == [False, True, False]
    assert "node 2 has a new or outdated data directory" in members(three, "list").stderr
    assert metric(three, "roundhouse_voters_rejoining") == 1
    update = telegram.message_update(new_update_id(), new_user(), "Later")
    assert desk.post_update(update, 2).status == 503

    one.start()
    assert_everywhere(desk, updates)
    two.wait_logged("the data directory was admitted")
    wait_until("it counts", lambda: metric(three, "roundhouse_voters_rejoining") == 0)
    assert metric(three, "roundhouse_peer_directories_lost_total") == 1
    one.kill()
    wait_until("it forms a quorum", lambda: cluster.leader() and two.is_ready())
    assert_everywhere(desk, updates | write(desk, 1, 2))


def test_a_replaced_directory_that_comes_back_does_not_vote(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    one, two, three = cluster.nodes
    two.kill()
    shutil.move(two.data, tmp_path / "unmounted")
    two.start()
    two.wait_ready()
    updates = only_two_have_updates(desk)
    shutil.rmtree(two.data)
    shutil.move(tmp_path / "unmounted", two.data)

    start(two, three)
    assert_no_leader(cluster)
    two.wait_logged("another data directory has replaced this one")
    one.start()
    assert_everywhere(desk, updates)


def test_a_directory_that_was_only_unmounted_still_counts(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    one, two, _ = cluster.nodes
    updates = only_two_have_updates(desk)
    shutil.move(two.data, tmp_path / "unmounted")
    start(one, two)
    assert_no_leader(cluster)

    two.kill()
    shutil.rmtree(two.data)
    shutil.move(tmp_path / "unmounted", two.data)
    two.start()
    assert_everywhere(desk, updates)


def test_an_older_copy_is_detected_by_a_peer_that_saw_the_original(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    one, two, three = cluster.nodes
    two.stop()
    shutil.copytree(two.data, tmp_path / "copy")
    two.start()
    two.wait_ready()
    # This write needs node 2's disk, so node 3 has heard from the original.
    one.stop()
    wait_until("node 3 serves", three.is_ready)
    write(desk, 1, 3)
    one.start()
    one.wait_ready()
    updates = only_two_have_updates(desk)
    shutil.rmtree(two.data)
    shutil.move(tmp_path / "copy", two.data)

    start(two, three)
    assert_no_leader(cluster)
    two.wait_logged("the data directory is an older copy")
    one.start()
    assert_everywhere(desk, updates)


def test_the_only_good_copy_is_kept_when_no_peer_could_detect_a_restore(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    one, two, three = cluster.nodes
    three.stop()
    two.stop()
    shutil.copytree(two.data, tmp_path / "copy")
    start_nodes(cluster, two)
    updates = write(desk, 30, 1)
    two.stop()
    last_term = one.status()["term"]
    one.stop()
    shutil.rmtree(two.data)
    shutil.move(tmp_path / "copy", two.data)
    start(two, three)
    # The terms decide which side stops. With the later one, nodes 2 and 3 keep the leadership.
    while (leader := elect(cluster)).status()["term"] <= last_term + 1:
        leader.kill()
        leader.start()
    three.wait_ready()
    write(desk, 1, 3)

    one.start()
    assert one.child.wait(30) == FENCED
    assert "it may hold the only copy of acknowledged changes" in one.log_tail()
    cluster.kill()
    recover = [binary("roundhouse"), "recover", "--config", one.path, "--force-new-cluster"]
    subprocess.run(recover, capture_output=True, check=True)
    one.start()
    assert_everywhere(desk, updates)


def test_a_first_start_waits_for_every_founder(new_cluster):
    cluster = new_cluster(nodes=3, start=False)
    one, two, _ = cluster.nodes
    start(one, two)
    assert_no_leader(cluster)
    assert "waiting for node 3" in one.status()["reason"]
    assert metric(one, "roundhouse_voters_rejoining") == 0
    start_nodes(cluster)
    cluster.settle()
    for node in cluster.nodes:
        assert "data directory" not in node.log.read_text()


def test_founders_that_missed_the_first_start_found_no_second_cluster(new_cluster, tmp_path):
    cluster = new_cluster(nodes=3, start=False)
    one, two, three = cluster.nodes
    for node in (one, two):
        node.start(flags=["--allow-missing-founders"])
    start_nodes(cluster, one, two)
    desk = Desk(cluster, None, ["Ana"])
    updates = write(desk, 5, 1)
    cluster.kill()
    shutil.move(two.data, tmp_path / "unmounted")

    start(two, three)
    assert_no_leader(cluster)
    two.kill()
    shutil.rmtree(two.data)
    shutil.move(tmp_path / "unmounted", two.data)
    start(one, two)
    assert_everywhere(desk, updates)


def test_every_node_of_a_grown_cluster_rejoins_with_its_own_configuration(new_cluster):
    """Node 1 began alone and must not found another cluster; the others have `join`."""
    cluster = new_cluster(nodes=1)
    desk = Desk(cluster, None, ["Ana"])
    for number in (2, 3):
        node = cluster.join(number, free_ports(3))
        members(cluster[1], "add", number, node.configuration["peer"]["listen"], "--wait")
        node.wait_ready()
    cluster[1].wait_logged("replace the `members` setting with `join`")
    updates = write(desk, 5, 1)
    for node in cluster.nodes:
        node.kill()
        shutil.rmtree(node.data)
        node.start()
        assert_everywhere(desk, updates)
        assert [each["isVoter"] for each in node.status()["membership"]] == [True] * 3


def test_a_voter_that_missed_a_change_of_members_votes_for_the_newcomer(new_cluster):
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    one, two, three = cluster.nodes
    one.stop()
    two.wait_ready()
    four = cluster.join(4, free_ports(3))
    members(two, "add", 4, four.configuration["peer"]["listen"], "--wait")
    members(two, "remove", 3)
    three.kill()
    wait_until("node 4 serves", lambda: cluster.leader() and four.is_ready())
    updates = write(desk, 5, 4)
    two.kill()

    one.start()
    assert_everywhere(desk, updates)
    write(desk, 1, 1)


def test_an_emptied_joiner_rejoins_although_its_join_list_is_dead(new_cluster):
    """The leader has a lower ID, so the emptied node would normally be the one to dial."""
    cluster = new_cluster(nodes=3)
    desk = Desk(cluster, None, ["Ana"])
    four = cluster.join(4, free_ports(3))
    members(cluster[1], "add", 4, four.configuration["peer"]["listen"], "--wait")
    updates = write(desk, 5, 1)
    four.kill()
    shutil.rmtree(four.data)
    four.configuration["join"] = [f"127.0.0.1:{free_ports(1)[0]}"]
    four.path.write_text(json.dumps(four.configuration))
    four.start()
    assert_everywhere(desk, updates)
