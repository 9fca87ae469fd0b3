"""Clicks that are older than their project keeps them leave the disk by themselves."""

import subprocess
import sys

from clicks import BROWSER, clicks_on_disk
from desk import Desk
from driver.api import request
from driver.processes import ROOT, binary
from driver.standin import StandIn
from driver.waiting import free_ports, wait_until

sys.path.insert(0, str(ROOT / "chaos"))
from storm.shim import Shim, build  # noqa: E402

DAY = 86_400


def test_the_leader_lets_clicks_go_that_are_too_old_and_keeps_the_others(new_cluster, tmp_path):
    shim = Shim(build("shim.c", tmp_path), tmp_path / "control")
    [port] = free_ports(1)
    with StandIn(port, tmp_path / "standin.log") as standin:
        cluster = new_cluster(nodes=1, start=False, telegram=standin.url,
                              changes={"limits": {"clickSweepSeconds": 1}})
        [node] = cluster.nodes
        shim.set_clock(-3 * DAY)
        node.start(environment=shim.environment)
        node.wait_ready()
        desk = Desk(cluster, standin, ["Ana"], links=["ad"])

        def click():
            answer = request(node.url, "GET", f"/{desk.links['ad']}", BROWSER)
            assert answer.status == 302

        def skip_to(seconds):
            shim.set_clock(seconds)
            subprocess.run(
                [binary("roundhouse"), "clock", "sync", "--config", node.path], check=True)
            desk.admin.sign_in("admin", cluster.admin_password)

        click()
        skip_to(0)
        click()
        wait_until("both are kept", lambda: clicks_on_disk(node) == 2)
        desk.admin.put(f"/api/v1/projects/{desk.id}", {"clickRetentionDays": 1})
        wait_until("one is gone", lambda: clicks_on_disk(node) == 1, 20)
        [link] = [each for each in desk.admin.get("/api/v1/links")["items"]
                  if each["code"] == desk.links["ad"]]
        assert link["humanClicks"] == 2, "the numbers count on"
        # And again, an interval later, without a new office.
        skip_to(2 * DAY)
        click()
        wait_until("the third is counted", lambda: [
            each["humanClicks"] for each in desk.admin.get("/api/v1/links")["items"]
            if each["code"] == desk.links["ad"]] == [3])
        wait_until("the second is gone as well", lambda: clicks_on_disk(node) == 1, 20)
        desk.close()


def test_the_log_keeps_clicks_for_no_longer_either(new_cluster, tmp_path):
    shim = Shim(build("shim.c", tmp_path), tmp_path / "control")
    shim.set_clock(-3 * DAY)
    cluster = new_cluster(nodes=1, start=False, changes={"limits": {"clickSweepSeconds": 1}})
    [node] = cluster.nodes
    node.start(environment=shim.environment)
    node.wait_ready()
    desk = Desk(cluster, None, ["Ana"], links=["ad"], project={"clickRetentionDays": 1})
    answer = request(node.url, "GET", f"/{desk.links['ad']}", {"User-Agent": "Fuchsbrowser/7"})
    assert answer.status == 302
    wait_until("it is kept", lambda: clicks_on_disk(node) == 1)
    last = node.status()["last"]
    assert node.status()["base"] == 0
    node.stop()
    # Three days later nobody has come since.
    shim.set_clock(0)
    node.start(environment=shim.environment)
    node.wait_ready()
    wait_until("the log begins later", lambda: node.status()["base"] >= last, 30)
    assert node.status()["base"] < node.status()["last"]
    desk.close()
