"""Clicks that are older than their project keeps them leave the disk by themselves."""

from clicks import BROWSER, clicks_on_disk
from desk import Desk
from driver.api import request
from setup_folders import roundhouse

DAY = 86_400


def three_days_ago(new_cluster):
    cluster = new_cluster(nodes=1, start=False, changes={"limits": {"clickSweepSeconds": 1}})
    cluster[1].shim.set_clock(-3 * DAY)
    cluster.start()
    return cluster


def test_the_leader_lets_clicks_go_that_are_too_old_and_keeps_the_others(new_cluster):
    cluster = three_days_ago(new_cluster)
    node, desk = cluster[1], Desk(cluster, None, ["Ana"], links=["ad"])

    def click():
        assert request(node.url, "GET", f"/{desk.links['ad']}", BROWSER).status == 302
        cluster.settle()

    def counted():
        return desk.admin.get(f"/api/v1/links/{desk.seeded.links[0]['id']}")["humanClicks"]

    def skip_to(seconds):
        node.shim.set_clock(seconds)
        roundhouse("clock", "sync", "--config", node.path)
        desk.admin.sign_in("admin", cluster.admin_password)

    click()
    skip_to(0)
    click()
    assert clicks_on_disk(node) == 2
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"clickRetentionDays": 1, "confirm": True})
    cluster.advance_until("one is gone", lambda: clicks_on_disk(node) == 1, within=5)
    assert counted() == 2, "the numbers count on"
    # And again, an interval later, without a new office.
    skip_to(2 * DAY)
    click()
    assert counted() == 3
    cluster.advance_until("the second is gone as well", lambda: clicks_on_disk(node) == 1, within=5)


def test_the_log_keeps_clicks_for_no_longer_either(new_cluster):
    cluster = three_days_ago(new_cluster)
    node = cluster[1]
    desk = Desk(cluster, None, ["Ana"], links=["ad"], project={"clickRetentionDays": 1})
    answer = request(node.url, "GET", f"/{desk.links['ad']}", {"User-Agent": "Fuchsbrowser/7"})
    assert answer.status == 302
    cluster.settle()
    assert clicks_on_disk(node) == 1
    last = node.status()["last"]
    assert node.status()["base"] == 0
    node.stop()
    # Three days later nobody has come since.
    node.shim.set_clock(0)
    cluster.start()
    cluster.advance_until("the log begins later", lambda: node.status()["base"] >= last, within=10)
    assert node.status()["base"] < node.status()["last"]
