"""The cluster key is rotated while the cluster serves, and the old key is then useless."""

import concurrent.futures
import contextlib
import json
import pathlib
import re
import shutil
import signal
import sqlite3
import subprocess
import threading
import urllib.parse

import pytest
from ad_platform import AdPlatform
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import Api, request
from driver.authenticator import Authenticator
from driver.configuration import write_secret
from driver.processes import ROOT, binary
from driver.translation import FakeTranslator
from driver.waiting import free_ports, wait_until
from hook_receiver import Receiver
from push_service import PushService

EX_TEMPFAIL, EX_NOPERM, EX_CONFIG = 75, 77, 78


def roundhouse(*words, code=0):
    done = subprocess.run(
        [binary("roundhouse"), *map(str, words)], capture_output=True, text=True, timeout=60,
        check=False)
    assert done.returncode == code, done.stdout + done.stderr
    return done.stdout + done.stderr


def new_key():
    return roundhouse("key", "new").strip()


def key_file(node):
    return pathlib.Path(node.configuration["clusterKeyFile"])


def reload(node, *keys, expected="reloaded"):
    """Replaces a node's key file and waits until the node has read it."""
    write_secret(key_file(node), "\n".join(keys))
    before = node.log.read_text().count(expected)
    node.signal(signal.SIGHUP)
    wait_until("the node reloads", lambda: node.log.read_text().count(expected) > before)


def rotate(node, code=0):
    return roundhouse("key", "rotate", "--config", node.path, code=code)


def click(desk, node=1):
    answer = request(desk.cluster[node].url, "GET", f"/{desk.links['spring']}", BROWSER)
    query = urllib.parse.urlsplit(answer.headers["Location"]).query
    return urllib.parse.parse_qs(query)["start"][0]


def attributed(desk, token, node=1):
    user = new_user()
    desk.write(user, f"/start {token}", node)
    return (desk.session_of(user, node)["source"] or {}).get("name") == "spring"


def assert_reply_is_delivered(desk, standin):
    user = new_user()
    standin.customer_writes(desk.bot, user, "Hello")
    desk.write(user, "Hello")
    session = desk.session_of(user)["id"]
    desk.browser("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Welcome"})
    wait_until("delivered", lambda: "Welcome" in json.dumps(standin.chat(desk.bot, user)))


@contextlib.contextmanager
def traffic(desk):
    """Webhooks and clicks at every node, none of which may fail."""
    stop, results = threading.Event(), []

    def send():
        while not stop.wait(0.02):
            node = len(results) % 3 + 1
            results.append(attributed(desk, click(desk, node), node % 3 + 1))

    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        sender = pool.submit(send)
        try:
            yield
        finally:
            stop.set()
    sender.result()
    assert set(results) == {True}


@pytest.fixture
def make_desk(new_cluster, standin):
    """Makes a cluster in which each node has a key file of its own."""
    def make(nodes):
        cluster = new_cluster(
            nodes=nodes, start=False, telegram=standin.url,
            changes={"hooks": {"allowPrivate": True}})
        for node in cluster.nodes:
            own = shutil.copy(key_file(node), node.path.with_suffix(".key"))
            node.configuration["clusterKeyFile"] = str(own)
            node.path.write_text(json.dumps(node.configuration))
        cluster.start()
        cluster.wait_level()
        return Desk(cluster, standin, ["Ana"], permissions=("view", "reply"), links=["spring"])
    return make


def test_three_nodes_rotate_under_traffic(make_desk, standin):
    desk = make_desk(3)
    cluster = desk.cluster
    old, new = key_file(cluster[1]).read_text().strip(), new_key()
    early = click(desk)
    with traffic(desk):
        assert "No new cluster key" in rotate(cluster[1], EX_TEMPFAIL)
        reload(cluster[1], old, new)
        reload(cluster[2], new, old)
        assert "have not loaded the new key: 3." in rotate(cluster[1], EX_TEMPFAIL)
        reload(cluster[3], new, expected="does not contain the active cluster key")
        reload(cluster[3], old, new)
        assert "remove the first key" in rotate(cluster[1])
        assert "remove the second key" in rotate(cluster[2])
        reload(cluster[1], new)

    # Nodes with one key and with two connect to each other in both directions.
    for node in cluster.nodes:
        node.stop()
        node.start()
        node.wait_ready()
    for node in cluster.nodes:
        reload(node, new)
    joiner = cluster.join(4, free_ports(3))
    joiner.kill()
    write_secret(key_file(joiner), old)
    refusal = roundhouse(
        "transfer", "--config", joiner.path, "--operations", cluster[1].operations, code=EX_NOPERM)
    assert "not signed with the cluster key" in refusal
    joiner.start()
    wait_until("the old key is refused", lambda: "different cluster key" in joiner.log.read_text())
    joiner.kill()
    write_secret(key_file(joiner), new)
    joiner.start()
    roundhouse(
        "members", "add", 4, joiner.configuration["peer"]["listen"], "--wait",
        "--config", cluster[1].path)
    joiner.wait_ready()

    assert attributed(desk, early, 4)
    assert_reply_is_delivered(desk, standin)
    acts = [line["act"] for line in desk.admin.get("/api/v1/audit")["items"]]
    assert acts.count("rotatedKey") == 1


@pytest.mark.quick
def test_secrets_outlive_the_retired_keys_and_backups_need_the_new_key(
        make_desk, standin, tmp_path):
    desk = make_desk(1)
    node = desk.cluster[1]
    with (contextlib.closing(Receiver()) as receiver, contextlib.closing(AdPlatform()) as tracker,
          PushService() as service):
        desk.admin.put(f"/api/v1/projects/{desk.id}", {"pushNotifications": True})
        browser = service.subscribe()
        device = desk.admin.post("/api/v1/me/push/devices", browser.json)
        push_key = desk.admin.get("/api/v1/me/push")["publicKey"]
        destinations = f"/api/v1/projects/{desk.id}/conversion-destinations"
        destination = desk.admin.post(destinations, {
            "name": "Tracker", "type": "postback", "url": f"{tracker.url}/key", "enabled": False,
            "events": [{"on": "started", "name": "lead"}]})
        hook = desk.admin.post(
            f"/api/v1/projects/{desk.id}/hooks",
            {"url": receiver.url, "events": ["session.completed"]})
        translation = f"/api/v1/projects/{desk.id}/translation"
        desk.admin.put(translation, FakeTranslator(standin).settings())
        phone = Authenticator(desk.browser("Ana")).enrol("password of Ana")
        keys, tokens = [key_file(node).read_text().strip()], []
        for _ in range(5):
            tokens.append(click(desk))
            keys.append(new_key())
            reload(node, *keys[-2:])
            rotate(node)
        # Four keys are kept, so only a secret that was encrypted again can still be read.
        assert [attributed(desk, token) for token in tokens] == [False, True, True, True, True]
        assert_reply_is_delivered(desk, standin)
        desk.admin.post(f"/api/v1/hooks/{hook['id']}/ping")
        assert wait_until("pinged", receiver.taken)[0].is_signed(hook["secret"])
        desk.admin.post(f"{destinations}/{destination['id']}/test")
        tracker.wait("/key", 1)
        desk.admin.send("POST", f"/api/v1/me/push/devices/{device['id']}/test", {})
        assert wait_until("pushed", lambda: browser.pushes)[0].server_key == push_key
        assert desk.admin.post(f"{translation}/test")["text"] == "Wo ist meine Bestellung?"
        credentials = {"login": desk.seeded.agents[0]["login"], "password": "password of Ana"}
        Api(node.url).post("/api/v1/sign-in", {**credentials, "code": phone.code()})

    node.stop()
    roundhouse("backup", "--config", node.path, "--to", tmp_path / "backup")
    with contextlib.closing(sqlite3.connect(tmp_path / "backup")) as database:
        stored = "".join(database.iterdump()).lower()
    assert not any(key in stored for key in keys)
    write_secret(key_file(node), keys[-2])
    roundhouse("serve", "--config", node.path, code=EX_CONFIG)
    roundhouse("key", "adopt", "--force", "--config", node.path, code=EX_CONFIG)
    shutil.rmtree(node.data)
    restore = ("restore", tmp_path / "backup", "--config", node.path, "--force-new-cluster")
    roundhouse(*restore, code=EX_CONFIG)
    write_secret(key_file(node), keys[-1])
    roundhouse(*restore)
    node.start()
    node.wait_ready()
    assert attributed(desk, tokens[-1])
    assert_reply_is_delivered(desk, standin)


def test_a_node_that_joins_with_only_the_old_key_stops(make_desk):
    cluster = make_desk(2).cluster
    old, new = key_file(cluster[1]).read_text().strip(), new_key()
    for node in cluster.nodes:
        reload(node, old, new)
    rotate(cluster[1])
    joiner = cluster.join(3, free_ports(3))
    joiner.kill()
    write_secret(key_file(joiner), old)
    joiner.start()
    roundhouse("members", "add", 3, joiner.configuration["peer"]["listen"],
               "--config", cluster[2].path)
    assert joiner.child.wait(30) == EX_CONFIG
    joiner.wait_logged("rotated out")


def test_the_procedure_in_the_manual(make_desk, tmp_path):
    desk = make_desk(1)
    node, early = desk.cluster[1], click(desk)
    (tmp_path / "node1").mkdir()
    (tmp_path / "machine").mkdir()
    shutil.copy(key_file(node), tmp_path / "node1/cluster.key")
    page = (ROOT / "docs/operating/security.md").read_text()
    section = page.split("## Rotate the cluster key")[1].split("\n## ")[0]
    for block in re.findall(r"```sh\n(.*?)```", section, re.DOTALL):
        for old, new in [
                ("systemctl reload roundhouse", f"kill -HUP {node.pid()}"), ("sudo ", ""),
                ("/etc/roundhouse/cluster.key", key_file(node)),
                ("/etc/roundhouse/node.json", node.path),
                ("roundhouse key", f"{binary('roundhouse')} key")]:
            block = block.replace(old, str(new))
        place = tmp_path if "# workstation" in block else tmp_path / "machine"
        subprocess.run(["sh", "-ec", block], cwd=place, check=True, timeout=60)
        for file in tmp_path.glob("*.key"):
            shutil.copy(file, tmp_path / "machine")
    node.stop()
    node.start()
    node.wait_ready()
    assert attributed(desk, early)
    current = key_file(node).read_text()
    assert (tmp_path / "node1/cluster.key").read_text() == current
    assert (tmp_path / "old.key").read_text().strip() not in current


def test_a_third_key_is_refused(new_cluster):
    node = new_cluster(nodes=1, start=False)[1]
    write_secret(key_file(node), "\r\n".join(new_key() for _ in range(3)))
    assert "line 3: is a third key" in roundhouse("config", "check", node.path, code=EX_CONFIG)
