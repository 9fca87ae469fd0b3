"""Trackers and the Google Ads file end up with the amounts of the reports."""

import contextlib
import sqlite3
import threading

import pytest
from ad_platform import AdPlatform
from desk import new_user
from driver import outcomes
from driver.waiting import wait_until
from test_conversions import SALE
from test_dated_outcomes import LateShop

NET = "id={click_id}&status={status}&order={net_amount}&click={click_net_amount}"
LEAD = {"on": "outcome", "outcome": "lead", "name": "lead"}


@pytest.fixture(scope="module")
def platform():
    with contextlib.closing(AdPlatform()) as made:
        yield made


@pytest.fixture(scope="module")
def node(module_cluster, standin, platform):
    return module_cluster(nodes=1, telegram=standin.url, changes=platform.settings)


@pytest.fixture
def shop(node, standin, platform):
    return LateShop(node, standin, platform)


@pytest.fixture
def tracker(shop):
    """Gives the last status, order amount and click amount of each click ID."""
    path = shop.add(shop.postback(NET, events=[LEAD, SALE]))
    return lambda: {each.pop("id"): tuple(each.values()) for each in shop.sent(path)}


def test_refunds_beyond_their_sale_are_subtracted_in_full(shop, tracker):
    user = new_user()
    shop.come(user, "one")
    shop.sell(user, "40")
    sale = shop.sell(user, "3", transactionId="A")
    refund = shop.refund(user, transactionId="A")
    assert (tracker(), shop.revenue()) == ({"one": ("sale", "-2.00", "38.00")}, {"one": "38.00"})
    shop.correct(sale, voided=True)
    assert (tracker(), shop.revenue()) == ({"one": ("sale", "-5.00", "35.00")}, {"one": "35.00"})
    shop.correct(refund, voided=True)
    assert tracker() == {"one": ("rejected", "0.00", "40.00")}


def test_a_sale_that_becomes_a_refund_again_is_taken_back(shop, tracker):
    user = new_user()
    shop.come(user, "one")
    refund = shop.refund(user, transactionId="A")
    shop.correct(refund, type="sale")
    assert tracker() == {"one": ("sale", "5.00", "5.00")}
    shop.correct(refund, type="refund")
    assert tracker() == {"one": ("rejected", "0.00", "0.00")}
    assert shop.revenue() == {"(unattributed)": "-5.00"}


@pytest.mark.parametrize("later", ["one", "two"])
def test_a_lead_is_voided_under_the_click_that_got_it(shop, tracker, later):
    user = new_user()
    shop.come(user, "one")
    lead = outcomes.record(shop.admin, shop.desk.id, user, "lead", transactionId="A")
    assert tracker() == {"one": ("lead", "", "")}
    shop.come(user, later)
    shop.sell(user, transactionId="A")
    shop.correct(lead, voided=True)
    assert tracker() == {"one": ("rejected", "0", "0"), later: ("sale", "19.90", "19.90")}


def test_the_orders_of_customers_with_one_click_id_are_added(shop, tracker):
    first, second, third = (shop.visit(subid=name)[0] for name in ("one", "one", "two"))
    shop.sell(first, "100", transactionId="A")
    shop.sell(third, "7")
    assert tracker()["one"] == ("sale", "100.00", "100.00")
    shop.sell(second, "40")
    assert tracker()["one"] == ("sale", "40.00", "140.00")
    shop.refund(first, transactionId="A")
    assert tracker() == {"one": ("sale", "95.00", "135.00"), "two": ("sale", "7.00", "7.00")}


def test_the_sums_of_one_click_id_cannot_overtake_each_other(shop, tracker, platform, monkeypatch):
    users = [shop.visit(subid=name)[0] for name in ("one", "one", "two")]
    release = threading.Event()

    def answer(target):
        release.wait(20)
        return 200, {}

    def sums():
        return [call.query["click"] for call in platform.received(shop.prefix)]

    monkeypatch.setattr(platform, "answer", answer)
    shop.sell(users[0], "100")
    platform.wait(shop.prefix, 1)
    shop.sell(users[1], "40")
    shop.sell(users[2], "7")
    wait_until("the other click ID is sent", lambda: "7.00" in sums())
    assert sums() == ["100.00", "7.00"]
    release.set()
    assert tracker()["one"] == ("sale", "40.00", "140.00")


def test_erasure_and_retention_remove_click_ids_from_the_index(new_cluster, standin, platform):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop = LateShop(cluster, standin, platform)
    path = shop.add(shop.postback(NET))

    def indexed():
        shop.revenue()
        file = f"file:{cluster[1].data}/reports.db?mode=ro"
        with contextlib.closing(sqlite3.connect(file, uri=True)) as database:
            return database.execute("SELECT count(*) FROM tracker_clicks").fetchone()[0]

    erased, expired = (shop.visit(subid="one")[0] for _ in range(2))
    shop.visit()
    shop.sell(erased, "100")
    shop.drain(path)
    assert indexed() == 2
    shop.admin.send("DELETE", f"{shop.project}/customers/{erased}")
    shop.sell(expired, "40")
    assert shop.sent(path)[-1]["click"] == "40.00"
    cluster.advance_until("the erased ID is removed", lambda: indexed() == 1)
    shop.complete(expired)
    shop.admin.put(
        shop.project, {"reopenSeconds": 0, "sessionRetentionSeconds": 1, "confirm": True})
    cluster.advance_until("the expired ID is removed", lambda: indexed() == 0, within=120)


def test_sales_of_one_click_and_second_get_different_times_for_google(shop):
    google, user = shop.google(), new_user()
    time = shop.come(user, "one")
    for _ in range(3):
        shop.sell(user, happenedAt=time)
    assert len({line["Conversion Time"] for line in shop.file(google)}) == 3
