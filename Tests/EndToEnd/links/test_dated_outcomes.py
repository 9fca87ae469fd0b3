"""Outcomes with the time when they happened, and refunds without a sale."""

import contextlib
import csv
from datetime import datetime, timedelta

import pytest
from ad_platform import AdPlatform
from desk import new_user
from driver import outcomes
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver
from node_control import next_leader
from setup_folders import roundhouse
from test_conversions import SALE, Shop

LONG_AGO = "2020-12-31T22:30:00.000Z"
REFUND = {"on": "outcome", "outcome": "refund", "name": "refund"}
EVICTING = {"limits": {"evictionSeconds": 1}}


class LateShop(Shop):
    def now(self):
        """The cluster's time, which is later than everything before."""
        return outcomes.record(self.admin, self.desk.id, new_user(), "lead")["at"]

    def come(self, user, name, headers=None):
        """A visit with every click ID. Returns a time after it."""
        self.visit(headers, user, subid=name, gclid=name, fbclid=name, utm_campaign=name)
        return self.now()

    def refund(self, user, **fields):
        return outcomes.record(
            self.admin, self.desk.id, user, "refund", amount="5", currency="USD", **fields)

    def complete(self, user):
        session = self.admin.get(f"{self.project}/customers/{user}/summary", fresh=1)["session"]
        path = f"/api/v1/sessions/{session['id']}"
        self.admin.act(self.admin.get(path), "complete")
        return path

    def revenue(self, **query):
        report = self.admin.get(f"{self.project}/links/report", by="campaign", fresh=1, **query)
        return {row["value"]: each["net"] for row in report["outcomes"]["groups"]
                for each in row["figures"]["revenue"]}

    def google(self):
        return self.add({"name": "Google", "type": "google", "events": [SALE, REFUND]})

    def file(self, destination):
        body = self.admin.send("GET", f"{destination}/conversions.csv?fresh=1").body
        return list(csv.DictReader(body.decode().splitlines()))

    def sent(self, destination):
        self.drain(destination)
        return [call.query for call in self.platform.received(self.prefix)]


def shifted(time, **distance):
    return (datetime.fromisoformat(time) + timedelta(**distance)).isoformat()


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


def test_a_late_sale_counts_for_its_year_in_events_exports_and_kept_totals(shop):
    user = new_user()
    with contextlib.closing(Receiver()) as receiver:
        shop.admin.post(
            f"{shop.project}/hooks", {"url": receiver.url, "events": ["outcome.recorded"]})
        sale = shop.sell(user, happenedAt="2020-12-31T23:30:00+01:00", transactionId="A")
        [event] = wait_until("the event arrives", receiver.taken)
    assert sale["happenedAt"] == LONG_AGO < sale["at"]
    assert event.document["data"]["outcome"] == sale
    assert shop.sell(user, happenedAt=sale["at"], transactionId="A") == sale
    assert LONG_AGO in shop.admin.send("GET", f"{shop.project}/customers/{user}").body.decode()

    def years():
        return [shop.revenue(**{bound: "2021-01-01T00:00:00Z"}) for bound in ("to", "from")]

    assert years() == [{"(unattributed)": "19.90"}, {}]
    shop.correct(sale, happenedAt=None)
    assert years() == [{}, {"(unattributed)": "19.90"}]
    [change] = shop.admin.get("/api/v1/audit")["items"][0]["changes"]
    assert change["field"] == "happenedAt"
    shop.correct(sale, happenedAt=LONG_AGO)
    shop.admin.put(shop.project, {"sessionRetentionSeconds": 1, "confirm": True})
    shop.desk.cluster.advance_until("the session is deleted", lambda: not shop.desk.exported())
    assert years() == [{"(unattributed)": "19.90"}, {}]


def test_an_impossible_time_is_refused(shop):
    user = new_user()
    sale = shop.sell(user, happenedAt=shifted(shop.now(), minutes=2))
    assert sale["happenedAt"] == sale["at"]
    listed = f"{shop.project}/customers/{user}/outcomes"
    session = f"/api/v1/sessions/{sale['sessionId']}/outcomes"
    for time, rule in [(shifted(sale["at"], hours=1), "range"), ("1970-01-01T00:00:00Z", "range"),
                       ("2026-12-31", "format"), ("2026-02-30T10:00:00Z", "format"), (7, "type")]:
        for target in [("POST", listed), ("POST", session), ("PATCH", f"{session}/{sale['id']}")]:
            problem = shop.admin.attempt(*target, {"type": "sale", "happenedAt": time}).json()
            assert (problem["field"], problem["rule"]) == ("happenedAt", rule)
    assert shop.admin.get(listed)["outcomes"] == [sale]


def test_a_tracker_keeps_the_first_click_that_it_got_while_reports_follow_corrections(shop):
    tracker = shop.add(shop.postback("id={click_id}&net={net_amount}&tid={order_id}"))
    google, user = shop.google(), new_user()
    times = {name: shop.come(user, name) for name in ("one", "two")}
    sale = shop.sell(user, happenedAt=LONG_AGO)
    assert shop.sent(tracker) == []
    orders = set()
    for name, time in times.items():
        shop.correct(sale, happenedAt=time)
        last, [line] = shop.sent(tracker)[-1], shop.file(google)
        assert (last["id"], line["Google Click ID"]) == ("one", name)
        assert shop.revenue() == {name: "19.90"}
        orders |= {last["tid"], line["Order ID"]}
    assert len(orders) == 1


def test_an_opt_out_covers_a_sale_that_is_recorded_after_it(shop):
    shop.admin.put(shop.project, {"reopenSeconds": 0})
    paths = [shop.add(shop.postback("id={click_id}&net={net_amount}")), shop.add(shop.meta())]
    google, user = shop.google(), new_user()
    time = shop.come(user, "one")
    earlier = shop.complete(user)
    shop.come(user, "two", {"Sec-GPC": "1"})
    shop.sell(user, happenedAt=time)
    shop.admin.post(f"{earlier}/outcomes", {"type": "sale", "happenedAt": time})
    assert [each["reason"] for path in paths for each in shop.history(path, 2)] == ["gpc"] * 4
    assert (shop.file(google), shop.revenue()) == ([], {"one": "19.90"})


def test_a_refund_waits_for_its_sale_and_is_never_reported_before_the_click(shop):
    network = shop.add(shop.postback(events=[SALE, REFUND]))
    google, user, start = shop.google(), new_user(), shop.now()
    time = shop.come(user, "one")
    shop.come(user, "two")
    shop.refund(user, transactionId="A", happenedAt=shifted(start, days=-1))
    assert shop.revenue() == {"(unattributed)": "-5.00"}
    assert shop.sent(network) == shop.file(google) == []
    shop.sell(user, transactionId="A", happenedAt=time)
    assert shop.revenue() == {"one": "14.90"}
    assert [(each["status"], each["subid"]) for each in shop.sent(network)] == [
        ("sale", "one"), ("refund", "one")]
    refund, _ = shop.file(google)
    assert datetime.fromisoformat(refund["Conversion Time"]) >= datetime.fromisoformat(start)


def test_the_refund_of_an_erased_sale_has_no_link_until_it_becomes_a_sale(shop):
    user = new_user()
    shop.sell(user, "20", transactionId="A")
    shop.admin.send("DELETE", f"{shop.project}/customers/{user}")
    shop.come(user, "later")
    refund = shop.refund(user, transactionId="A")
    assert shop.revenue() == {"(unattributed)": "15.00"}
    shop.come(user, "latest")
    shop.correct(refund, type="sale")
    assert shop.revenue() == {"(unattributed)": "20.00", "later": "5.00"}


def test_meta_gets_the_stated_time_within_its_week_and_only_once(new_cluster, standin, platform):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop, user = LateShop(cluster, standin, platform), new_user()
    meta = shop.add(shop.meta())
    time = shop.come(user, "one")
    cluster[1].shim.set_clock(8 * 86_400)
    roundhouse("clock", "sync", "--config", cluster[1].path)
    shop.admin.sign_in("admin", cluster.admin_password)
    sale = shop.sell(user, happenedAt=time)
    assert shop.history(meta, 1)[0]["reason"] == "tooOld"
    for days in (3, 4):
        shop.correct(sale, happenedAt=shifted(time, days=days))
        shop.drain(meta)
    [call] = platform.received(shop.meta_prefix)
    expected = datetime.fromisoformat(shifted(time, days=3)).timestamp()
    assert call.body["data"][0]["event_time"] == int(expected)


def test_a_new_leader_restores_the_customers_past_at_once(new_cluster, standin, platform):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=EVICTING)
    shop, user, count = LateShop(cluster, standin, platform), new_user(), 30
    shop.admin.put(shop.project, {"reopenSeconds": 0, "messagesPerMinute": 0})
    time = shop.come(user, "one")
    for _ in range(count):
        shop.complete(user)
        shop.desk.write(user, "Hello")
    shop.come(user, "two")

    def evicted():
        metrics = request(f"http://{cluster[1].operations}", "GET", "/metrics").body.decode()
        return int(metrics.split("\nroundhouse_sessions_evicted ")[1].split()[0])

    cluster.advance_until("the sessions are evicted", lambda: evicted() >= count, within=30)
    cluster.wait_leader().kill()
    next_leader(cluster)
    shop.admin = shop.admin.at(cluster.wait_leader().url)
    # An outcome's ID is its log index.
    before, late = shop.sell(user, "1"), shop.sell(user, happenedAt=time)
    assert int(late["id"]) - int(before["id"]) < count / 2
    assert shop.revenue() == {"one": "19.90", "two": "1.00"}
