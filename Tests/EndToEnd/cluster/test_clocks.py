"""One wrong wall clock moves nothing, and an operator can correct log time."""

import datetime
import json
import subprocess
import time
import urllib.request

import pytest
from clicks import BROWSER, clicks_on_disk
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.processes import binary
from driver.seeding import administrator
from node_control import start_nodes

DAY = 86_400


@pytest.fixture
def new_clocked_desk(new_cluster):
    """Makes a desk that keeps clicks for a day."""
    desks = []

    def make(nodes, ahead=0, **changes):
        cluster = new_cluster(
            nodes=nodes, start=False, changes={"limits": {"clickSweepSeconds": 1}, **changes})
        for node in cluster.nodes:
            node.shim.set_clock(ahead)
        cluster.start()
        desks.append(Desk(cluster, None, ["Ana"], links=["ad"], project={"clickRetentionDays": 1}))
        return desks[-1]

    yield make
    for desk in desks:
        desk.close()


def seconds_ahead(cluster, text):
    return datetime.datetime.fromisoformat(text).timestamp() - time.time() - cluster.skipped


def log_time_error(cluster, node):
    return seconds_ahead(cluster, node.status()["logTime"])


def click(desk, node, code=None):
    return request(node.url, "GET", f"/{code or desk.links['ad']}", BROWSER).status


def link_until_tomorrow(desk):
    tomorrow = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days=1)
    desk.admin.post("/api/v1/links", {
        "code": "until-tomorrow", "name": "Sale", "project": desk.id,
        "expires": tomorrow.strftime("%Y-%m-%dT%H:%M:%SZ")})
    return "until-tomorrow"


def restart(node, ahead):
    node.stop()
    node.shim.set_clock(ahead)
    node.start()
    node.wait_ready()


def roundhouse(node, *words):
    return subprocess.run(
        [binary("roundhouse"), *words, "--config", node.path], capture_output=True, text=True,
        check=False)


def metric(node, name):
    with urllib.request.urlopen(f"http://{node.operations}/metrics") as response:
        lines = response.read().decode().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith(f"{name} "))


def checkup(desk, node):
    return desk.admin.at(node.url).get(f"/api/v1/projects/{desk.id}/checkup")["clocks"]


def stored_clicks(desk, node):
    desk.cluster.settle()
    return clicks_on_disk(node)


def allow_sweeps(cluster):
    """Retention runs every second here."""
    for _ in range(5):
        cluster.advance(1)
        cluster.settle()


@pytest.mark.parametrize("days, direction", [(40, "ahead of"), (-40, "behind")])
def test_a_wrong_clock_leads_without_moving_log_time(new_clocked_desk, days, direction):
    desk = new_clocked_desk(3)
    cluster = desk.cluster
    code = link_until_tomorrow(desk)
    leader = cluster.wait_leader()
    wrong, right = [node for node in cluster.nodes if node is not leader]
    assert click(desk, leader) == 302
    assert stored_clicks(desk, wrong) == 1
    restart(wrong, days * DAY)
    assert roundhouse(leader, "transfer", "--to", str(wrong.number)).returncode == 0
    leader.stop()

    assert click(desk, wrong, code) == 302
    assert stored_clicks(desk, right) == 2
    allow_sweeps(cluster)
    assert clicks_on_disk(right) == 2
    assert abs(log_time_error(cluster, cluster.wait_leader())) < 30

    finding = f"The clock of node {wrong.number} is 40 days {direction} the cluster's time."
    wrong.wait_logged(finding)
    right.wait_logged(finding)
    assert finding in roundhouse(right, "status").stdout
    assert round(metric(wrong, "roundhouse_clock_skew_ms") / 1000 / DAY) == days
    assert round(metric(right, "roundhouse_cluster_clock_skew_max_ms") / 1000 / DAY) == 40
    found = checkup(desk, right)
    assert (found["verdict"], found["evidence"][0]["text"]) == ("warning", finding)
    refused = roundhouse(right, "clock", "sync")
    assert refused.returncode == 75 and "Clocks disagree" in refused.stderr

    wrong.shim.set_clock(0)
    cluster.advance_until("the checkup is ok", lambda: checkup(desk, right)["verdict"] == "ok")


def test_a_single_node_makes_a_long_jump_only_for_its_operator(new_clocked_desk):
    desk = new_clocked_desk(1)
    [node] = desk.cluster.nodes
    code = link_until_tomorrow(desk)
    assert click(desk, node) == 302
    assert stored_clicks(desk, node) == 1
    restart(node, 40 * DAY)
    allow_sweeps(desk.cluster)
    assert abs(log_time_error(desk.cluster, node)) < 30 and clicks_on_disk(node) == 1
    assert click(desk, node, code) == 302
    node.wait_logged("Log time is 40 days behind the node's clock.")
    found = checkup(desk, node)
    assert found["verdict"] == "problem" and "roundhouse clock sync" in found["fix"]

    assert roundhouse(node, "clock", "sync").returncode == 0
    assert abs(log_time_error(desk.cluster, node) - 40 * DAY) < 30
    assert click(desk, node, code) == 410


def write_dated(desk, ahead):
    """A new customer writes by a clock that is this far ahead; returns their session's error."""
    user = new_user()
    update = json.loads(telegram.message_update(new_update_id(), user, "Hello"))
    update["message"]["date"] += round(ahead + desk.cluster.skipped)
    assert desk.post_update(json.dumps(update).encode()).status == 200
    desk.cluster.settle()
    admin = administrator(desk.cluster[1].url, desk.cluster.admin_password)
    [session] = [each for each in admin.sessions("all", project=desk.id)
                 if each["customer"]["id"] == str(user)]
    return seconds_ahead(desk.cluster, session["openedAt"]) - ahead


@pytest.mark.parametrize("is_suspended", [False, True])
def test_a_single_node_accepts_a_clock_that_telegram_confirms(new_clocked_desk, is_suspended):
    desk = new_clocked_desk(1)
    [node] = desk.cluster.nodes
    if is_suspended:
        node.shim.set_clock(10 * DAY)
    else:
        restart(node, 10 * DAY)
    # This date shows the clock to be wrong, and the next one shows it to be right.
    assert abs(write_dated(desk, 0)) < 30
    assert abs(write_dated(desk, 10 * DAY)) < 30
    assert node.status()["clockNotes"] == []


def test_retention_does_not_follow_a_short_jump_of_a_single_node(new_clocked_desk):
    desk = new_clocked_desk(1)
    [node] = desk.cluster.nodes
    assert click(desk, node) == 302
    assert stored_clicks(desk, node) == 1
    restart(node, 2 * DAY)
    allow_sweeps(desk.cluster)
    assert abs(log_time_error(desk.cluster, node) - 2 * DAY) < 30 and clicks_on_disk(node) == 1
    assert roundhouse(node, "clock", "sync").returncode == 0
    desk.cluster.advance_until("the click is deleted", lambda: stored_clicks(desk, node) == 0)


def test_a_single_clock_that_is_behind_does_not_backdate_clicks(new_clocked_desk):
    desk = new_clocked_desk(1)
    [node] = desk.cluster.nodes
    node.shim.set_clock(-3 * DAY)
    desk.cluster.advance_until(
        "skew is seen", lambda: metric(node, "roundhouse_log_time_skew_ms") > DAY)
    assert click(desk, node) == 302
    assert stored_clicks(desk, node) == 1
    node.shim.set_clock(0)
    allow_sweeps(desk.cluster)
    assert clicks_on_disk(node) == 1


def test_log_time_that_is_ahead_is_set_back(new_clocked_desk):
    desk = new_clocked_desk(3, ahead=40 * DAY)
    cluster = desk.cluster
    code = link_until_tomorrow(desk)
    earlier = new_user()
    desk.write(earlier, "Written while log time was ahead")
    for node in cluster.nodes:
        node.shim.set_clock(0)
    cluster.advance_until("every node has read the corrected clocks", lambda: all(
        metric(node, "roundhouse_log_time_skew_ms") > DAY
        and metric(node, "roundhouse_cluster_clock_skew_max_ms") < DAY for node in cluster.nodes))
    assert click(desk, cluster[1], code) == 410
    follower = next(node for node in cluster.nodes if node is not cluster.leader())
    done = roundhouse(follower, "clock", "sync")
    assert done.returncode == 0, done.stderr
    cluster.wait_level()
    for node in cluster.nodes:
        assert abs(log_time_error(cluster, node)) < 30 and click(desk, node, code) == 302

    cluster.kill()
    start_nodes(cluster)
    desk.open_console("Ana")
    later = new_user()
    desk.write(later, "Written afterwards")
    assert abs(seconds_ahead(cluster, desk.session_of(later)["openedAt"])) < 30
    for user in (earlier, later):
        assert desk.session_of(user)["state"] == "assigned"
    assert len({status["digest"] for status in cluster.wait_level()}) == 1
    assert checkup(desk, cluster[1])["verdict"] == "ok"
