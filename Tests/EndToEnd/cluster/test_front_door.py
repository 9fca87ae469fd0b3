"""The way in without a balancer: a webhook moves away from a node that is gone, and only then."""

import json
import re
import time

import pytest
from desk import Desk, new_user
from driver.api import ApiError, request
from driver.waiting import free_ports, wait_until
from node_control import elect, freeze, heal, lead

WATCHING = ("view", "reply", "transfer")


def webhook(desk, node):
    """What a node says of a desk's webhook."""
    return desk.admin.at(desk.cluster[node].url).get(f"/api/v1/projects/{desk.id}/webhook")


def register(desk, node):
    """Points a desk's webhook at a node, as a manager does; once all nodes know where each is."""
    for each in desk.cluster.nodes:
        desk.cluster.advance_until("the entrances are known", lambda: len(
            webhook(desk, each.number)["entrances"]) == len(desk.cluster.nodes))
    return desk.admin.at(desk.cluster[node].url).post(
        f"/api/v1/projects/{desk.id}/webhook", {"url": f"{desk.cluster[node].url}/"})


def info(desk):
    """What Telegram says of a desk's webhook."""
    return desk.standin.get(f"/bot{desk.token}/getWebhookInfo")["result"]


def moved(node):
    """How many webhooks a node has moved."""
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return int(re.search(r"^roundhouse_webhooks_moved_total (\d+)$", text, re.M)[1])


def log_lines(node, message):
    """A node's log lines with this message."""
    lines = node.log.read_text().splitlines()
    return [json.loads(line) for line in lines if f'"{message}"' in line]


def texts(desk, user, node):
    """What a customer's session has, as a node tells it."""
    session = desk.session_of(user, node)
    history = desk.browser("Ana", node).history(session["id"]) if session else []
    return [item["text"] for item in history
            if item["kind"] == "message" and item["from"] == "customer"]


@pytest.mark.parametrize("victim_leads", [False, True], ids=["a follower", "the leader"])
def test_the_webhooks_node_dies_and_intake_goes_on_within_15_seconds(
        new_cluster, victim_leads):
    cluster = new_cluster(nodes=3, own_telegram=True)
    standin = cluster.standin
    desk = Desk(cluster, standin, ["Ana"], permissions=WATCHING)
    foreign = Desk(cluster, standin, ["Ana"], permissions=WATCHING)
    leader = cluster.wait_leader().number
    victim = leader if victim_leads else leader % 3 + 1
    rest = [n for n in (1, 2, 3) if n != victim]
    assert register(desk, victim)["url"] == cluster[victim].url + desk.path
    elsewhere = f"http://127.0.0.1:{free_ports(1)[0]}/elsewhere"
    standin.post(f"/bot{foreign.token}/setWebhook", {"url": elsewhere})
    seen = webhook(desk, rest[0])
    assert seen["nodes"] == [victim] and seen["url"] == cluster[victim].url + desk.path
    assert seen["pointed"]["by"]["name"] == "admin" and seen["pointed"]["confirmed"]
    assert {entrance["node"] for entrance in seen["entrances"]} == {1, 2, 3}
    user = new_user()
    standin.customer_writes(desk.bot, user, "before")
    wait_until("the first message", lambda: texts(desk, user, rest[0]) == ["before"])
    wait_until("Telegram has its answer", lambda: info(desk)["pending_update_count"] == 0)

    killed, skipped = time.monotonic(), cluster.skipped
    cluster[victim].kill()

    def elapsed():
        return time.monotonic() - killed + cluster.skipped - skipped

    written = ["before"]
    for number in range(8):
        written.append(f"during {number}")
        standin.customer_writes(desk.bot, user, written[-1])
    assert info(desk)["pending_update_count"] == 8
    elect(cluster)
    while info(desk)["url"] in ("", cluster[victim].url + desk.path):
        # The upper bound counts only skipped time, which a slow machine cannot use up. It leaves
        # a second for the deliveries.
        assert cluster.skipped - skipped < 14, "the webhook has not moved"
        cluster.advance(0.5)
        if elapsed() >= 10:
            cluster.settle()
    # The 10 seconds count from the node's last message, shortly before it was killed.
    assert elapsed() >= 9
    wait_until("intake goes on", lambda: info(desk)["pending_update_count"] == 0)
    # Telegram pauses only after a failure, and the new node has refused no update.
    attempts = standin.get(f"/standin/bots/{desk.bot}/deliveries")
    assert {each["status"] for each in attempts if "status" in each} == {200}, attempts
    wait_until("every message is there", lambda: texts(desk, user, rest[0]) == written)

    wait_until("the move is counted", lambda: any(moved(cluster[n]) for n in rest))
    cluster.settle()
    seen = webhook(desk, rest[1])
    [owner] = seen["nodes"]
    assert owner in rest and seen["pending"] == 0
    point = seen["pointed"]
    assert point["url"] == cluster[owner].url + desk.path and point["confirmed"]
    assert (point["node"], point["gone"], point["by"]) == (owner, victim, None)
    # It happened once, the log has one line of it, and the foreign webhook was left alone.
    assert sum(moved(cluster[n]) for n in rest) == 1
    lines = [line for n in rest
             for line in log_lines(cluster[n], "telegram webhook failed over to another node")]
    assert len(lines) == 1 and (lines[0]["from"], lines[0]["to"]) == (victim, owner)
    assert info(foreign)["url"] == elsewhere
    seen = webhook(foreign, rest[0])
    assert seen["url"] == elsewhere and seen["nodes"] == [] and seen["pointed"] is None

    # The node comes back: the webhook stays where it is, and the node knows who moved it.
    cluster[victim].start()
    cluster[victim].wait_ready()
    standin.customer_writes(desk.bot, user, "after")
    wait_until("the last message", lambda: texts(desk, user, victim) == [*written, "after"])
    assert webhook(desk, victim)["pointed"]["gone"] == victim
    assert info(desk)["url"] == cluster[owner].url + desk.path


def test_a_node_that_is_away_for_a_moment_keeps_its_webhook(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"], permissions=WATCHING)
    leader = cluster.wait_leader().number
    victim = leader % 3 + 1
    register(desk, victim)
    freeze(cluster[victim])
    cluster.advance(7)
    heal(cluster)
    cluster.advance(10)
    cluster.settle()
    assert webhook(desk, leader)["pointed"]["gone"] is None
    assert info(desk)["url"] == cluster[victim].url + desk.path
    assert sum(moved(node) for node in cluster.nodes) == 0


def test_a_call_that_telegram_refuses_is_made_again(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"], permissions=WATCHING)
    leader = cluster.wait_leader().number
    victim = leader % 3 + 1
    register(desk, victim)
    cluster[victim].kill()
    standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "setWebhook", "effect": "fail", "code": 500})
    cluster.advance_until("the webhook is at another node", lambda: info(desk)["url"] not in (
        "", cluster[victim].url + desk.path), within=20)
    wait_until("it is confirmed", lambda: webhook(desk, leader)["pointed"]["confirmed"])
    cluster[leader].wait_logged("failed to check or re-register the telegram webhook")


def test_a_move_that_telegram_refused_goes_on_though_the_node_is_back_and_another_leads(
        new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"], permissions=WATCHING)
    leader = cluster.wait_leader()
    victim = leader.number % 3 + 1
    register(desk, victim)
    cluster[victim].kill()
    standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "setWebhook", "effect": "fail", "code": 400, "count": 1000,
        "description": "Bad Request: bad webhook: Failed to resolve host"})
    cluster.advance_until("the refusal", lambda: any(
        "resolve" in line["reason"]
        for line in log_lines(leader, "failed to check or re-register the telegram webhook")), 20)
    # As the real Telegram does: the old webhook is gone although the new one is refused.
    standin.post(f"/bot{desk.token}/deleteWebhook", {})
    cluster[victim].start()
    cluster[victim].wait_ready()
    lead(cluster, cluster[victim % 3 + 1])
    assert info(desk)["url"] == ""
    assert request(standin.url, "DELETE", f"/standin/bots/{desk.bot}/faults").status == 200
    cluster.advance_until("a node has the webhook", lambda: info(desk)["url"] in [
        node.url + desk.path for node in cluster.nodes], within=30)
    wait_until("it is confirmed", lambda: webhook(desk, victim)["pointed"]["confirmed"])


def test_a_token_of_another_bot_is_refused(new_desk):
    desk = new_desk("Ana")
    number = desk.token.split(":")[0]
    path = f"/api/v1/projects/{desk.id}"
    with pytest.raises(ApiError) as refused:
        desk.admin.put(path, {"token": f"9{number}:AA{'x' * 32}"})
    assert refused.value.status == 409 and refused.value.code == "other_bot"
    desk.standin.post(f"/standin/bots/{desk.bot}/revoke", {})
    seen = webhook(desk, 1)
    assert seen["url"] is None and "Unauthorized" in seen["problem"]


def test_only_managers_see_a_webhook(new_desk):
    desk = new_desk("Ana")
    with pytest.raises(ApiError) as refused:
        desk.browser("Ana").get(f"/api/v1/projects/{desk.id}/webhook")
    assert refused.value.status == 403
