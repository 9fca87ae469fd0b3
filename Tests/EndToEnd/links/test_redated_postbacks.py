"""What a network that counts every postback gets when the time of a sale is corrected."""

import contextlib
import threading

import pytest
from ad_platform import AdPlatform
from desk import new_user
from test_conversions import SALE
from test_dated_outcomes import LONG_AGO, REFUND, LateShop


@pytest.fixture
def shop(new_cluster, standin):
    with contextlib.closing(AdPlatform()) as platform:
        cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
        yield LateShop(cluster, standin, platform)


def test_a_sale_that_gets_its_click_while_it_is_queued_is_sent_once(shop):
    network, user = shop.add(shop.postback(events=[SALE, REFUND])), new_user()
    time, released = shop.come(user, "one"), threading.Event()
    shop.platform.answer = lambda _: (200 if released.wait(20) else 500, {})
    shop.sell(user, "1")
    shop.platform.wait(shop.prefix, 1)
    sale = shop.sell(user, happenedAt=LONG_AGO, transactionId="A")
    shop.refund(user, transactionId="A")
    shop.correct(sale, happenedAt=time)
    released.set()
    assert [each["status"] for each in shop.sent(network)] == ["sale", "sale", "refund"]


def test_a_refund_goes_to_the_click_that_got_its_sale(shop):
    network, user = shop.add(shop.postback(events=[SALE, REFUND])), new_user()
    time = shop.come(user, "one")
    shop.come(user, "two")
    sale = shop.sell(user, transactionId="A")
    shop.drain(network)
    shop.correct(sale, happenedAt=time)
    shop.refund(user, transactionId="A")
    assert [(each["status"], each["subid"]) for each in shop.sent(network)] == [
        ("sale", "two"), ("refund", "two")]


def test_so_does_the_refund_of_a_sale_that_was_corrected_while_it_was_queued(shop):
    network, user = shop.add(shop.postback(events=[SALE, REFUND])), new_user()
    time, released = shop.come(user, "one"), threading.Event()
    shop.come(user, "two")
    shop.platform.answer = lambda _: (200 if released.wait(20) else 500, {})
    shop.sell(user, "1")
    shop.platform.wait(shop.prefix, 1)
    shop.correct(shop.sell(user, transactionId="A"), happenedAt=time)
    shop.refund(user, transactionId="A")
    released.set()
    _, sale, refund = shop.sent(network)
    assert (refund["status"], refund["subid"]) == ("refund", sale["subid"])
