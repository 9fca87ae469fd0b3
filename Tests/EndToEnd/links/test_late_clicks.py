"""Conversions whose click reaches the leader's state.db more than a day after its start."""

import contextlib
import shutil
import time
from datetime import datetime

import pytest
from ad_platform import AdPlatform
from desk import new_user
from driver.api import request
from driver.waiting import wait_until
from node_control import restart
from setup_folders import roundhouse
from test_conversions import USER_AGENT, Shop
from test_tracker_totals import NET

DAY = 86_400


@pytest.fixture
def platform():
    with contextlib.closing(AdPlatform()) as made:
        yield made


def click(shop, node, name, headers=None):
    """Opens the shop's link on a node, and returns the start token."""
    answer = request(node.url, "GET", f"/{shop.desk.links['ad']}?subid={name}",
                     {"User-Agent": USER_AGENT, **(headers or {})})
    return answer.headers["Location"].split("start=")[1]


def buy(shop, user, token):
    shop.desk.write(user, f"/start {token}")
    shop.sell(user)


def come_back_after_two_days(shop, *numbers):
    """Kills the cluster, and starts these nodes again."""
    cluster = shop.desk.cluster
    cluster.kill()
    for node in cluster.nodes:
        node.shim.set_clock(2 * DAY)
    restart(cluster, *numbers)
    leader = cluster.wait_leader()
    wait_until("log time has skipped the outage", lambda: datetime.fromisoformat(
        leader.status()["logTime"]).timestamp() > time.time() + DAY)
    shop.admin.sign_in("admin", cluster.admin_password)


def ends(shop, destination):
    """Waits for the queue to empty, and returns why conversions were skipped or delivered."""
    shop.drain(destination)
    attempts = shop.admin.get(f"{destination}/deliveries")["items"]
    return sorted(each.get("reason") or each["outcome"]
                  for each in attempts if each["outcome"] != "failed")


def test_a_click_that_is_not_written_yet_is_not_lost(new_cluster, standin, platform):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop, names = Shop(cluster, standin, platform), list("abcde")
    network = shop.add(shop.postback())
    # A row is written up to 100 ms after its click, so not every sale comes before it.
    for count, name in enumerate(names, 1):
        user, _ = shop.visit(subid=name)
        cluster[1].shim.set_clock(count * 2 * DAY)
        roundhouse("clock", "sync", "--config", cluster[1].path)
        shop.admin.sign_in("admin", cluster.admin_password)
        shop.sell(user)
        assert shop.history(network, count)[-1]["outcome"] == "delivered"
    assert [call.query["subid"] for call in platform.received(shop.prefix)] == names


def test_a_new_leader_waits_for_a_spool_after_a_long_outage(new_cluster, standin, platform):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=platform.settings)
    shop = Shop(cluster, standin, platform)
    network = shop.add(shop.postback())
    returning, private = (shop.visit(subid="earlier")[0] for _ in range(2))
    cluster.settle()
    cluster[1].kill()
    cluster[2].kill()
    tokens = {
        new_user(): click(shop, cluster[3], "only"), returning: click(shop, cluster[3], "later"),
        private: click(shop, cluster[3], "refused", {"Sec-GPC": "1"})}
    wait_until("the clicks are spooled", lambda: cluster[3].status()["spooledClicks"] == 3)
    cluster[3].kill()
    restart(cluster, 1, 2)
    for user, token in tokens.items():
        buy(shop, user, token)
    come_back_after_two_days(shop, 1, 2)
    cluster.advance(10)
    assert shop.admin.get(network)["waiting"] == 3
    restart(cluster, 3)
    assert ends(shop, network) == ["delivered", "delivered", "gpc"]
    assert {call.query["subid"] for call in platform.received(shop.prefix)} == {"only", "later"}


def test_a_leader_reads_again_if_its_spool_arrives_during_a_read(new_cluster, standin, platform):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop, names = Shop(cluster, standin, platform), set("abcdefgh")
    network = shop.add(shop.postback())
    platform.answer = lambda target: (503, {})
    # The clicks of the last 100 ms are still in the spool when the node dies.
    for name in names:
        buy(shop, new_user(), click(shop, cluster[1], name))
    cluster.kill()
    platform.answer = lambda target: (200, {})
    come_back_after_two_days(shop, 1)
    assert ends(shop, network) == ["delivered"] * len(names)


def test_a_lost_click_is_awaited_for_ten_minutes(new_cluster, standin, platform, tmp_path):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop, node = Shop(cluster, standin, platform), cluster[1]
    network = shop.add(shop.postback())
    # The node's data goes back to before the click, as a power cut can do to the spool.
    node.kill()
    shutil.copytree(node.data, tmp_path / "before", ignore=shutil.ignore_patterns("*.sock"))
    restart(cluster, 1)
    token = click(shop, node, "lost")
    node.kill()
    shutil.rmtree(node.data)
    shutil.move(tmp_path / "before", node.data)
    restart(cluster, 1)
    buy(shop, new_user(), token)
    come_back_after_two_days(shop, 1)
    cluster.advance(10)
    assert shop.admin.get(network)["waiting"] == 1
    node.shim.skip(600)
    assert ends(shop, network) == ["noClick"]


def test_no_failure_is_reported_that_would_expire_before_its_commit(new_cluster, standin, platform):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=platform.settings)
    shop = Shop(cluster, standin, platform)
    network = shop.add(shop.postback())
    cluster.settle()
    cluster[1].kill()
    cluster[2].kill()
    token = click(shop, cluster[3], "only")
    wait_until("the click is spooled", lambda: cluster[3].status()["spooledClicks"] == 1)
    cluster[3].kill()
    restart(cluster, 1, 2)
    buy(shop, new_user(), token)

    def failures():
        return len(shop.admin.get(f"{network}/deliveries")["items"])

    cluster.advance_until("the first failure", failures)
    cluster.kill()
    for node in cluster.nodes:
        node.shim.set_clock(DAY - 45)
    restart(cluster, 1, 2)
    shop.admin.sign_in("admin", cluster.admin_password)
    cluster.advance(10)
    assert failures() == 1
    restart(cluster, 3)
    assert ends(shop, network) == ["delivered"]


def test_the_leaders_own_error_is_not_a_conversions_last_attempt(new_cluster, standin, platform):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop, index = Shop(cluster, standin, platform), cluster[1].data / "reports.db"
    network = shop.add(shop.postback(NET))
    platform.answer = lambda target: (503, {})
    shop.sell(shop.visit(subid="one")[0])
    wait_until("the first attempt", lambda: platform.calls)
    cluster.kill()
    platform.answer = lambda target: (200, {})
    for file in cluster[1].data.glob("reports.db*"):
        file.unlink()
    index.mkdir()
    come_back_after_two_days(shop, 1)
    cluster.advance(45)
    assert shop.admin.get(network)["waiting"] == 1
    index.rmdir()
    cluster.advance_until("the conversion", lambda: not shop.admin.get(network)["waiting"])
    assert ends(shop, network) == ["delivered"]
