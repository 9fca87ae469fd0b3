"""What a node does between SIGTERM and its exit."""

import http.client
import signal
import socket
import subprocess

import pytest
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import Answer, request
from driver.processes import binary, get_status
from driver.waiting import wait_until
from driver.websocket import Closed
from load_balancers import configure

# Longer than any test, so only a second signal ends the drain time.
LONG_DRAIN = {"drainSeconds": 600}
FILE = bytes(400_000)


def drain(node):
    node.signal(signal.SIGTERM)
    wait_until("it drains", lambda: node.status().get("reason") == "draining")


def is_listening(node):
    host, port = node.public.split(":")
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


def get(connection, path):
    connection.request("GET", path, headers=BROWSER)
    return Answer(connection.getresponse())


def begin_upload(desk, node):
    """Sends the first half of a file to a new customer. Returns the connection and the customer."""
    user = new_user()
    desk.write(user, "Hello", node.number)
    desk.standin.customer_opens(desk.bot, user)
    session = desk.session_of(user, node.number)["id"]
    upload = http.client.HTTPConnection(node.public, timeout=30)
    upload.request(
        "POST", f"/api/v1/sessions/{session}/files?kind=document&name=a.bin", FILE[:1000],
        {"Cookie": desk.browser("Ana").cookie, "Origin": node.url,
         "Content-Type": "application/octet-stream", "Content-Length": str(len(FILE))})
    return upload, user, session


def finish_upload(upload):
    upload.send(FILE[1000:])
    answer = Answer(upload.getresponse())
    assert (answer.status, answer.headers["Connection"]) == (201, "close")


def delay_files(desk, milliseconds):
    desk.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendDocument", "effect": "delay", "milliseconds": milliseconds})


def file_states(desk, session, node):
    history = desk.browser("Ana", node).history(session)
    return [item["delivery"] for item in history if item.get("outbox")]


def test_a_single_node_serves_while_it_drains_and_finishes_its_work(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=LONG_DRAIN)
    node = cluster[1]
    desk = Desk(cluster, standin, ["Ana"], links=["ad"])
    console = desk.open_console("Ana")
    link = f"/{desk.links['ad']}"
    busy, idle = (http.client.HTTPConnection(node.public, timeout=30) for _ in range(2))
    assert [get(each, link).headers["Connection"] for each in (busy, idle)] == [None, None]
    upload, user, session = begin_upload(desk, node)
    delay_files(desk, 3000)

    drain(node)
    assert get_status(node.operations, "/healthz") == 200
    for path, status in (("/readyz", 503), (link, 302), ("/", 200)):
        answer = get(busy, path)
        assert (answer.status, answer.headers["Connection"]) == (status, "close")
    desk.write(new_user(), "Still accepted")
    assert desk.presence("Ana") == "receiving"

    node.signal(signal.SIGTERM)
    wait_until("the listener is closed", lambda: not is_listening(node))
    assert get(idle, link).status == 302
    finish_upload(upload)
    assert node.child.wait(30) == 0
    assert [each["kind"] for each in standin.chat(desk.bot, user) if each["from"] == "bot"] == [
        "document"]
    with pytest.raises(Closed, match="closed with 1012"):
        console.wait_for("a request to move", lambda event: event["type"] == "draining")

    node.start()
    node.wait_ready()
    assert file_states(desk, session, 1) == ["sent"]

    # Ctrl-C skips the drain time, and another one gives up a file that Telegram does not accept.
    desk.open_console("Ana")
    upload, _, _ = begin_upload(desk, node)
    delay_files(desk, 60_000)
    node.signal(signal.SIGINT)
    wait_until("the listener is closed", lambda: not is_listening(node))
    finish_upload(upload)
    node.signal(signal.SIGINT)
    assert node.child.wait(15) == 0
    assert "exiting with undelivered files" in node.log_tail()


def test_work_moves_to_a_node_that_is_not_draining(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=LONG_DRAIN)
    desk = Desk(cluster, standin, ["Ana"], project={"mode": "onlineFirst"})
    leader = cluster.wait_leader()
    also_draining, successor = (node for node in cluster.nodes if node is not leader)
    admin, path = desk.admin.at(leader.url), f"/api/v1/projects/{desk.id}/webhook"
    wait_until("the URLs are known", lambda: len(admin.get(path)["entrances"]) == 3)
    console = desk.open_console("Ana", leader.number)
    upload, user, session = begin_upload(desk, leader)
    admin.post(path, {"url": leader.url})

    drain(also_draining)
    wait_until("the leader knows", lambda: [
        each["node"] for each in admin.get("/api/v1/cluster/overview")["nodes"]
        if not each["isReady"]] == [also_draining.number])
    drain(leader)
    wait_until("the leadership has moved", lambda: cluster.leader() is successor)
    webhook = standin.get(f"/bot{desk.token}/getWebhookInfo")["result"]
    assert webhook["url"] == successor.url + desk.path
    point = admin.get(path)["pointed"]
    assert (point["node"], point["confirmed"]) == (successor.number, True)

    # The agent stays online between two connections, and keeps the session.
    leader.signal(signal.SIGTERM)
    console.wait_for("the request to move", lambda event: event["type"] == "draining")
    console.close()
    wait_until("the listener is closed", lambda: not is_listening(leader))
    desk.admin = desk.admin.at(successor.url)
    delay_files(desk, 3000)
    finish_upload(upload)
    assert leader.child.wait(30) == 0
    assert desk.presence("Ana") == "receiving"
    assert desk.session_of(user, successor.number)["owner"]["name"] == "Ana"
    assert file_states(desk, session, successor.number) == ["sent"]
    assert "timed out" not in leader.log.read_text()


@pytest.mark.parametrize("sync_seconds", [0, 0.8])
def test_the_leader_finishes_a_webhook_move_that_telegram_refused(
        new_cluster, standin, sync_seconds):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk = Desk(cluster, standin, ["Ana"])
    leader = cluster.wait_leader()
    node = cluster[leader.number % 3 + 1]
    admin, path = desk.admin.at(node.url), f"/api/v1/projects/{desk.id}/webhook"
    wait_until("the URLs are known", lambda: len(admin.get(path)["entrances"]) == 3)
    admin.post(path, {"url": node.url})
    faults = f"/standin/bots/{desk.bot}/faults"
    standin.post(faults, {"method": "setWebhook", "effect": "fail", "code": 400, "count": 1000})
    if sync_seconds:
        # The followers commit the move, and the node is gone before the leader has applied it.
        leader.shim.slow_syncs(sync_seconds)
    drain(node)
    wait_until("the refusal", lambda: "failed to check or re-register" in node.log_tail())
    # Telegram removes the old webhook although it refuses the new one.
    standin.post(f"/bot{desk.token}/deleteWebhook", {})
    node.stop()
    assert request(standin.url, "DELETE", faults).status == 200
    # The node is back before it counts as failed.
    node.start()
    wait_until("the bot has a webhook", lambda: standin.get(
        f"/bot{desk.token}/getWebhookInfo")["result"]["url"])


def test_a_bad_drain_time_is_refused(new_cluster):
    node = new_cluster(nodes=1, start=False)[1]
    configure(node, drainSeconds=-1)
    done = subprocess.run([binary("roundhouse"), "config", "check", node.path],
                          capture_output=True, text=True, check=False)
    assert done.returncode == 78
    assert "$.drainSeconds: must be an integer from 0 to 3600" in done.stderr
