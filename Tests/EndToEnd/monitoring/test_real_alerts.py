"""A real Prometheus watches a real cluster: the dashboard has data, and faults raise alerts."""

import contextlib
import ctypes
import json
import math
import os
import re
import signal
import subprocess

import pytest
from clicks import BROWSER
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.configuration import make_certificates
from driver.privileges import NeedsRoot
from driver.standin import StandIn
from driver.waiting import free_ports, wait_until
from prometheus_server import MIN_SECONDS, MONITORING, Prometheus, rules, use_real_clock
from storm.disks import Disks, can_mount

CLONE_NEWNS = 0x00020000
# On a busy test machine, these can be true of a cluster that has no fault.
LOAD_ALERTS = {"RoundhouseDiskSlow", "RoundhouseEventLoopStalling"}
SCHEDULED_BACKUP_METRICS = {
    "roundhouse_archive_gaps_total", "roundhouse_archive_last_success_timestamp_seconds",
    "roundhouse_backup_failures_total", "roundhouse_backup_last_success_timestamp_seconds"}


class World:
    """Three nodes with small disks and settable clocks, a fake Bot API and Prometheus."""

    def __init__(self, directory, new_cluster, stack):
        self.standin = stack.enter_context(StandIn(*free_ports(1), directory / "standin.log"))
        self.disks = Disks(directory, (1, 2, 3), 1 << 30)
        stack.callback(self.disks.close)
        self.cluster = new_cluster(
            nodes=3, start=False, tls=True, telegram=self.standin.url,
            changes={"hooks": {"allowPrivate": True}})
        stack.callback(self.cluster.kill)
        for node in self.cluster.nodes:
            node.configuration["dataDirectory"] = str(self.disks.data(node.number))
            if node.number == 1:
                node.configuration["backup"] = {
                    "directory": str(directory / "backups"), "archive": False}
            node.path.write_text(json.dumps(node.configuration))
        self.cluster.start()
        self.prometheus = Prometheus(directory, self.cluster)
        stack.callback(self.prometheus.close)
        self.desk = Desk(
            self.cluster, self.standin, ["Ana"], permissions=("view", "reply"), links=["ad"],
            limits={"openLimit": 0, "newPerMinute": 0})
        stack.callback(self.desk.close)
        self.desk.open_console("Ana")
        self.desk.admin.post(
            f"/api/v1/projects/{self.desk.id}/webhook", {"url": self.cluster[1].url})
        self.prometheus.wait_ready()

    def click(self):
        path = f"/{self.desk.links['ad']}"
        assert request(self.cluster[1].url, "GET", path, BROWSER).status == 302

    def converse(self, node=1):
        user = new_user()
        with contextlib.suppress(OSError):
            # The fake Bot API must know the chat, unless it has been stopped.
            self.standin.customer_writes(self.desk.bot, user, "Hello")
        self.desk.write(user, "Anybody there?", node)
        session = self.desk.session_of(user, node)
        self.desk.browser("Ana", node).post(
            f"/api/v1/sessions/{session['id']}/reply", {"text": "Hi"})

    def wait_for(self, expected, meanwhile=lambda: None):
        """Waits until each alert, given by its name and some of its labels, has fired."""
        missing = dict(expected)

        def all_fired():
            meanwhile()
            for alert in self.prometheus.firing():
                name = alert["labels"]["alertname"].removeprefix("Roundhouse")
                if name in missing and missing[name].items() <= alert["labels"].items():
                    assert alert["labels"]["cluster"] == "support"
                    assert not re.search(r"<|  |\(@\)| \.", alert["annotations"]["summary"]), alert
                    del missing[name]
            return not missing

        with contextlib.suppress(TimeoutError):
            wait_until("the alerts fire", all_fired, 60, every=0.5)
        assert not missing


@pytest.fixture
def world(tmp_path, new_cluster, monkeypatch):
    if os.geteuid() != 0 or not can_mount():
        raise NeedsRoot("and loop devices to mount small file systems")
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS) != 0:
        raise OSError(ctypes.get_errno(), "cannot create a mount namespace")
    subprocess.run(["mount", "--make-rprivate", "/"], check=True)
    use_real_clock(monkeypatch)
    with contextlib.ExitStack() as stack:
        yield World(tmp_path, new_cluster, stack)


def check_dashboard(world):
    prometheus = world.prometheus
    dashboard = json.loads((MONITORING / "dashboard.json").read_text())
    variables = {"cluster": "support", "project": world.desk.id, "__rate_interval": "30s"}

    def expand(query):
        return re.sub(r"\$(\w+)", lambda match: variables[match[1]], query)

    empty = [
        expand(target["expr"]) for panel in dashboard["panels"] if panel["type"] != "row"
        for target in panel["targets"]]
    assert len(empty) > 30

    def all_have_data():
        world.converse()
        world.click()
        empty[:] = [each for each in empty if not any(map(math.isfinite, prometheus.values(each)))]
        return not empty

    with contextlib.suppress(TimeoutError):
        wait_until("every query returns data", all_have_data, 40, every=1)
    assert not empty

    datasource, *lists = dashboard["templating"]["list"]
    assert datasource["type"] == "datasource" and len(lists) == 2
    for variable in lists:
        selector, label = re.fullmatch(r"label_values\((.+), (\w+)\)", variable["query"]).groups()
        found = prometheus.get(f"label/{label}/values", **{"match[]": expand(selector)})
        assert found == [variables[variable["name"]]]


def check_health(world):
    """No alert fires, although most have had time to, and the rules' metrics exist."""
    prometheus = world.prometheus
    enough = f"count(count_over_time(roundhouse_ready[1h]) > {MIN_SECONDS + 2})"
    wait_until("enough scrapes", lambda: prometheus.values(enough) == [3], every=0.5)
    assert {labels["alertname"] for labels in prometheus.fired()} <= LOAD_ALERTS
    loaded = [rule for group in prometheus.get("rules")["groups"] for rule in group["rules"]]
    assert [rule["health"] for rule in loaded] == ["ok"] * len(rules())
    used = {
        name.removesuffix("_bucket") for rule in rules()
        for name in re.findall(r"roundhouse_\w+", rule["expr"])}
    assert used - set(prometheus.get("metadata")) <= SCHEDULED_BACKUP_METRICS


def break_many_things(world):
    """Causes the faults that can coexist, and waits for their alerts."""
    cluster, desk = world.cluster, world.desk
    [closed_port] = free_ports(1)
    nowhere = f"http://127.0.0.1:{closed_port}"
    desk.admin.post(f"/api/v1/projects/{desk.id}/webhook", {"url": nowhere})
    world.standin.customer_writes(desk.bot, new_user(), "Lost")
    desk.admin.post(
        f"/api/v1/projects/{desk.id}/hooks", {"url": nowhere, "events": ["link.clicked"]})
    unstaffed = Desk(cluster, world.standin, ["Wei"], {"claimOnly": True})
    world.click()

    leader = cluster.wait_leader()
    follower = next(node for node in cluster.nodes if node is not leader)
    follower.shim.set_clock(600)
    world.disks.fill(follower.number, leave=8 << 20)
    make_certificates(cluster.directory, "local", [follower.number], "--renew", "--days", "5")
    follower.signal(signal.SIGHUP)

    instance, project = {"instance": follower.operations}, {"project": desk.id, "bot": desk.bot}
    world.wait_for({
        "WebhookFailing": project, "OutgoingWebhookFailing": project,
        "QueueGrowing": {"project": unstaffed.id}, "ClockSkew": instance, "DiskFilling": instance,
        "DiskLow": instance, "CertificateExpiring": {**instance, "certificate": "node"},
    }, meanwhile=lambda: unstaffed.write(new_user(), "Hello", leader.number))
    return leader, follower


def check_checkup(world):
    """Every node reports that replies cannot be sent."""
    for node in world.cluster.running():
        checkup = world.desk.admin.at(node.url).get(f"/api/v1/projects/{world.desk.id}/checkup")
        assert checkup["deliveries"]["verdict"] == "problem"
        assert checkup["deliveries"]["evidence"][0]["code"] == "botAPIDown"
    assert admin_json(world.cluster, "checkup", world.desk.id)["deliveries"]["verdict"] == "problem"


@pytest.mark.timeout(300)
def test_a_healthy_cluster_is_quiet_and_each_fault_raises_its_alert(world):
    check_dashboard(world)
    check_health(world)
    leader, follower = break_many_things(world)

    world.standin.process.kill()
    world.standin.process.wait()
    world.converse(leader.number)
    check_checkup(world)
    follower.kill()
    # Scaled down, the rule's window is shorter than the pauses between retries.
    world.wait_for({
        "BotAPIDown": {"instance": leader.operations}, "OutboxDelayed": {"project": world.desk.id},
        "FollowerDown": {"peer": str(follower.number)},
        "NodeUnreachable": {"instance": follower.operations},
    }, meanwhile=lambda: world.converse(leader.number))
    assert "RoundhouseNoLeader" not in {each["alertname"] for each in world.prometheus.fired()}

    leader.kill()
    world.wait_for({"NoLeader": {}})
