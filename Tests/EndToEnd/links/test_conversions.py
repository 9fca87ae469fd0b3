"""Postbacks and Meta's Conversions API. Both go to a server of the test, never to a platform."""

import contextlib
import hashlib
import json
import pathlib
import threading
import time
import urllib.parse

import pytest
from ad_platform import AdPlatform
from command import admin_json
from desk import Desk, new_user
from driver import outcomes
from driver.api import request
from driver.waiting import wait_until
from node_control import next_leader

USER_AGENT = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"
KEY, TOKEN = "k3ySECRET", "EAAB" + "t0kenSECRET" * 20
SALE = {"on": "outcome", "outcome": "sale", "name": "sale"}
STARTED = {"on": "started", "name": "start"}
KEITARO = "subid={click_id}&status={event}&payout={amount}&currency={currency}&tid={event_id}"
PURCHASE_REFUSED = 400, {"error": {"code": 100, "error_subcode": 2804003, "is_transient": False}}
GUIDE = pathlib.Path(__file__).parents[3] / "docs" / "guides" / "revenue.md"


@pytest.fixture(scope="module")
def platform():
    with contextlib.closing(AdPlatform()) as made:
        yield made


@pytest.fixture(scope="module")
def node(module_cluster, standin, platform):
    return module_cluster(
        nodes=1, telegram=standin.url, changes={**platform.settings, "logLevel": "debug"})


class Shop:
    """A project with outcome types, an agent and a link."""

    def __init__(self, cluster, standin, platform):
        self.desk = Desk(
            cluster, standin, ["Ana"], project={"clickIdParameter": "subid"}, links=["ad"])
        self.admin, self.platform = self.desk.admin, platform
        self.project = f"/api/v1/projects/{self.desk.id}"
        self.path = f"{self.project}/conversion-destinations"
        self.prefix = f"/{self.desk.bot}/{KEY}/postback"
        self.meta_prefix = f"/v27.0/{self.desk.id}/events"
        outcomes.enable(self.admin, self.desk.id)

    def postback(self, query=KEITARO, **fields):
        return {"name": "Tracker", "type": "postback", "events": [SALE],
                "url": f"{self.platform.url}{self.prefix}?{query}", **fields}

    def meta(self, **fields):
        return {"name": "Meta", "type": "meta", "events": [{**SALE, "name": "Purchase"}],
                "pixelId": self.desk.id, "accessToken": TOKEN, **fields}

    def add(self, body):
        """Creates a destination, and returns its path."""
        made = self.admin.post(self.path, body)
        self.desk.wait_known()
        return f"{self.path}/{made['id']}"

    def visit(self, headers=None, user=None, **query):
        """A customer, by default a new one, clicks and starts. Returns their ID and the token."""
        encoded = urllib.parse.urlencode(query, quote_via=urllib.parse.quote)
        target = f"/{self.desk.links['ad']}?{encoded}"
        answer = request(
            self.desk.cluster[1].url, "GET", target, {"User-Agent": USER_AGENT, **(headers or {})})
        user, token = user or new_user(), answer.headers["Location"].split("start=")[1]
        self.desk.write(user, f"/start {token}")
        # A conversion's first attempt fails if its click is still in the spool.
        wait_until("the click is stored",
                   lambda: self.desk.cluster[1].status()["spooledClicks"] == 0)
        return user, token

    def sell(self, user, amount="19.90", **fields):
        return outcomes.record(
            self.admin, self.desk.id, user, amount=amount, currency="USD", **fields)

    def correct(self, outcome, **change):
        self.admin.patch(
            f"/api/v1/sessions/{outcome['sessionId']}/outcomes/{outcome['id']}", change)

    def drain(self, *destinations):
        wait_until("the queues are empty", lambda: not any(
            self.admin.get(each)["waiting"] for each in destinations))

    def history(self, destination, count):
        """Waits for so many attempts, and returns all, oldest first."""
        def read():
            items = self.admin.get(f"{destination}/deliveries")["items"]
            return len(items) >= count and items[::-1]

        return wait_until(f"{count} attempts", read)


@pytest.fixture
def shop(node, standin, platform):
    platform.answer = lambda target: (200, {})
    return Shop(node, standin, platform)


def test_a_click_is_followed_from_the_start_to_the_sale(shop, platform):
    destination = shop.add(shop.postback(
        KEITARO + "&order={transaction_id}&link={link}&at={time}",
        events=[STARTED, {"on": "reachedPerson", "name": "lead"}, SALE]))
    with contextlib.closing(shop.desk):
        shop.desk.open_console("Ana")
        click_id = "a&b=c /é+%"
        user, _ = shop.visit(subid=click_id)
    shop.sell(user, transactionId="A&1")
    start, lead, sale = (call.query for call in platform.wait(shop.prefix, 3))
    assert [start["status"], lead["status"], lead["payout"]] == ["start", "lead", ""]
    assert len({start["tid"], lead["tid"], sale.pop("tid")}) == 3
    assert abs(int(sale.pop("at")) - time.time()) < 60
    assert sale == {"subid": click_id, "status": "sale", "payout": "19.90", "currency": "USD",
                    "order": "A&1", "link": shop.desk.links["ad"]}
    assert [(each["event"], each["outcome"]) for each in shop.history(destination, 3)] == [
        ("started", "delivered"), ("reachedPerson", "delivered"), ("outcome", "delivered")]
    view = shop.admin.get(destination)
    assert (view["delivered"], view["waiting"], view["host"]) == (3, 0, platform.url[7:])


def test_metas_package_builds_the_same_event(shop, platform):
    # Imported here, because every worker that collects this file would pay for it.
    from facebook_business.adobjects.serverside.action_source import ActionSource
    from facebook_business.adobjects.serverside.custom_data import CustomData
    from facebook_business.adobjects.serverside.event import Event
    from facebook_business.adobjects.serverside.user_data import UserData

    destination = shop.add(shop.meta(testEventCode="TEST1"))
    shop.admin.put(f"{shop.project}/customer-schema", {
        "fields": [{"key": key, "label": key, "type": "text"} for key in ("email", "phone")]})
    fbclid = "IwAR_x-Y" * 100
    user, _ = shop.visit(fbclid=fbclid)
    contact = {"email": "Ana.Buyer@Example.COM", "phone": "+1 (650) 555-1212"}
    shop.admin.patch(f"{shop.project}/customers/{user}/profile", {"fields": contact})
    # The package leaves hashing the external ID to its caller.
    details = {**contact, "external_id": hashlib.sha256(str(user).encode()).hexdigest()}
    for count, expected in enumerate([{}, details], 1):
        shop.admin.put(destination, {"sendContactDetails": bool(expected)})
        shop.sell(user, transactionId=f"A-{count}")
        body = platform.wait(shop.meta_prefix, count)[-1].body
        [sent] = body.pop("data")
        assert body == {"access_token": TOKEN}
        clicked = int(sent["user_data"]["fbc"].split(".")[2])
        assert time.time() - 60 < clicked // 1000 <= sent["event_time"] <= time.time() + 1
        assert sent == Event(
            event_name="Purchase", event_time=sent["event_time"], event_id=sent["event_id"],
            action_source=ActionSource.CHAT,
            user_data=UserData(fbc=f"fb.1.{clicked}.{fbclid}", client_ip_address="127.0.0.1",
                               client_user_agent=USER_AGENT, **expected),
            custom_data=CustomData(value=19.9, currency="USD", order_id=f"A-{count}")).normalize()

    shop.admin.post(f"{destination}/test", {})
    test = platform.wait(shop.meta_prefix, 3)[-1].body
    assert (test["test_event_code"], test["data"][0]["event_name"]) == ("TEST1", "TestEvent")


def test_a_postback_has_contact_details_only_while_they_are_on(shop, platform):
    destination = shop.add(shop.postback("user={telegram_id}", sendContactDetails=True))
    user, _ = shop.visit()
    shop.sell(user)
    platform.wait(shop.prefix, 1)
    shop.admin.put(destination, {"sendContactDetails": False})
    shop.sell(user)
    assert [call.query["user"] for call in platform.wait(shop.prefix, 2)] == [str(user), ""]


def test_nothing_is_sent_without_consent_or_a_click(shop, platform):
    destination = shop.add(shop.postback())
    opted_out, _ = shop.visit({"Sec-GPC": "1"}, subid="private")
    without_id, token = shop.visit(gclid="other")
    friend = new_user()
    shop.desk.write(friend, f"/start {token}")
    for user in (opted_out, without_id, friend, new_user()):
        shop.sell(user)
    history = shop.history(destination, 4)
    assert sorted(each["reason"] for each in history) == ["gpc", "noClick", "noClickId", "shared"]
    assert all(each["outcome"] == "skipped" and each["error"] for each in history)
    view = shop.admin.get(destination)
    assert (view["skipped"], view["lastError"], platform.received(shop.prefix)) == (4, None, [])
    metrics = request(f"http://{shop.desk.cluster[1].operations}", "GET", "/metrics").body.decode()
    assert 'destination="conversion",result="skipped"} 0\n' not in metrics
    assert 'destination="conversion",result="skipped"}' in metrics


def test_erasure_and_corrections_apply_to_what_waits(shop, platform):
    destination = shop.add(shop.postback())
    platform.answer = lambda target: (503, {})
    users = [shop.visit(subid=name)[0] for name in ("erased", "voided", "corrected")]
    _, voided, corrected = (shop.sell(user) for user in users)
    shop.history(destination, 3)
    shop.admin.put(destination, {"enabled": False})
    shop.admin.send("DELETE", f"{shop.project}/customers/{users[0]}")
    for outcome, change in ((voided, {"voided": True}), (corrected, {"amount": "5"})):
        shop.admin.patch(
            f"/api/v1/sessions/{outcome['sessionId']}/outcomes/{outcome['id']}", change)
    assert shop.admin.get(destination)["waiting"] == 3
    platform.answer = lambda target: (200, {})
    shop.admin.put(destination, {"enabled": True})
    wait_until("the queue is empty", lambda: shop.admin.get(destination)["waiting"] == 0)
    [sent] = [call.query for call in platform.received(shop.prefix) if call.status == 200]
    assert (sent["subid"], sent["payout"]) == ("corrected", "5.00")
    reasons = {each.get("reason") for each in shop.history(destination, 6)}
    assert reasons == {None, "erased", "corrected"}


def test_the_manuals_trackers_net_refunds_and_voids(shop, platform):
    queries = [line.partition("?")[2] for line in GUIDE.read_text().splitlines()
               if line.startswith("https://TRACKER/")]
    paths = [shop.add(shop.postback(query, name=query[:5])) for query in queries]
    user, _ = shop.visit(subid="c1")

    def revenue():
        """Keitaro replaces a conversion by click and `tid`, and Binom by click."""
        shop.drain(*paths)
        calls = [call.query for call in platform.received(shop.prefix)]
        keitaro = {(each["subid"], each["tid"]): each for each in calls if "tid" in each}
        binom = {each["cnv_id"]: each for each in calls if "cnv_id" in each}
        return (sum(float(each["payout"]) for each in keitaro.values() if each["status"] == "sale"),
                float(binom["c1"]["payout"]), binom["c1"]["cnv_status"])

    def refund(amount, name):
        outcomes.record(shop.admin, shop.desk.id, user, "refund", amount=amount, currency="USD",
                        transactionId="A", refundId=name)

    shop.sell(user, "100", transactionId="A")
    assert revenue() == (100, 100, "sale")
    shop.visit(user=user)
    other = shop.sell(user, "40")
    assert revenue() == (140, 140, "sale")
    refund("30", "R1")
    assert revenue() == (110, 110, "sale")
    shop.correct(other, voided=True)
    assert revenue() == (70, 70, "sale")
    refund("70", "R2")
    assert revenue() == (0, 0, "rejected")


@pytest.mark.parametrize("is_refunded_first", [True, False])
def test_the_refund_of_a_deleted_sale_lowers_no_later_click(
        new_cluster, standin, platform, is_refunded_first):
    platform.answer = lambda target: (200, {})
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=platform.settings)
    shop = Shop(cluster, standin, platform)
    path = shop.add(shop.postback("id={click_id}&net={click_net_amount}"))
    shop.admin.put(shop.project, {"reopenSeconds": 0})
    user = new_user()
    shop.sell(user, "100", transactionId="A")
    shop.visit(user=user, subid="later")
    assert len(shop.desk.exported()) == 2

    def refund():
        outcomes.record(shop.admin, shop.desk.id, user, "refund", amount="30", currency="USD",
                        transactionId="A")

    def delete_sale():
        shop.admin.put(shop.project, {"sessionRetentionSeconds": 1, "confirm": True})
        cluster.advance_until("one session", lambda: len(shop.desk.exported()) == 1)

    for step in (refund, delete_sale) if is_refunded_first else (delete_sale, refund):
        shop.drain(path)
        step()
    shop.sell(user, "50", transactionId="B")
    shop.drain(path)
    assert [call.query["net"] for call in platform.received(shop.prefix)] == ["50.00"]


def test_a_resent_postback_has_the_current_net_amount(shop, platform):
    path = shop.add(shop.postback("id={click_id}&net={click_net_amount}{click_net_currency}"))
    user, _ = shop.visit(subid="c1")
    shop.sell(user, "10")
    shop.drain(path)
    outcomes.record(shop.admin, shop.desk.id, user, amount="500", currency="XTR")
    skipped = shop.history(path, 2)[1]
    assert (skipped["reason"], skipped["canResend"]) == ("noRate", True)
    outcomes.enable(shop.admin, shop.desk.id, reportingCurrency="USD", rates={"XTR": "0.013"})
    shop.sell(user, "1")
    shop.admin.post(f"{path}/deliveries/{skipped['delivery']}/resend", {})
    assert [call.query["net"] for call in platform.wait(shop.prefix, 3)] == [
        "10.00USD", "17.50USD", "17.50USD"]


def test_stars_reach_a_tracker_only_with_a_rate(shop, platform):
    path = shop.add(shop.postback("id={click_id}&net={net_amount}{net_currency}"))
    user, _ = shop.visit(subid="c1")
    outcomes.record(shop.admin, shop.desk.id, user, amount="500", currency="XTR")
    skipped = shop.history(path, 1)[0]
    assert (skipped["reason"], skipped["canResend"]) == ("noRate", True)
    outcomes.enable(shop.admin, shop.desk.id, reportingCurrency="USD", rates={"XTR": "0.013"})
    shop.admin.post(f"{path}/deliveries/{skipped['delivery']}/resend", {})
    outcomes.record(shop.admin, shop.desk.id, user, amount="5", currency="USDT")
    stars, coins = (call.query["net"] for call in platform.wait(shop.prefix, 2))
    assert stars == "6.50USD" and float(coins.removesuffix("USDT")) == 5


def test_a_project_that_reports_in_stars_sends_them_to_its_tracker(shop, platform):
    outcomes.enable(shop.admin, shop.desk.id, reportingCurrency="XTR")
    shop.add(shop.postback("id={click_id}&net={net_amount}{net_currency}"))
    user, _ = shop.visit(subid="c1")
    outcomes.record(shop.admin, shop.desk.id, user, amount="500", currency="XTR")
    assert [call.query["net"] for call in platform.wait(shop.prefix, 1)] == ["500XTR"]


def test_a_refund_waits_for_a_disabled_tracker(shop, platform):
    path = shop.add(shop.postback("id={click_id}&net={net_amount}"))
    user, _ = shop.visit(subid="c1")
    shop.sell(user, "100", transactionId="A")
    shop.drain(path)
    shop.admin.put(path, {"enabled": False})
    shop.sell(user, "50", transactionId="B")
    outcomes.record(shop.admin, shop.desk.id, user, "refund", amount="30", currency="USD",
                    transactionId="A")
    shop.admin.put(path, {"enabled": True})
    shop.drain(path)
    assert [call.query["net"] for call in platform.received(shop.prefix)] == ["100.00", "70.00"]


def test_meta_gets_one_purchase_for_a_late_amount_and_a_replaced_sale(shop, platform):
    path = shop.add(shop.meta())
    user, other = (shop.visit(fbclid=name)[0] for name in ("f1", "f2"))
    sale = outcomes.record(shop.admin, shop.desk.id, user, transactionId="A")
    assert shop.history(path, 1)[0]["reason"] == "noAmount"
    shop.correct(sale, amount="5", currency="USD")
    shop.drain(path)
    for change in ({"amount": "6"}, {"voided": True}):
        shop.correct(sale, **change)
    shop.sell(other, transactionId="A")
    assert shop.history(path, 3)[2]["reason"] == "alreadySent"
    [call] = platform.received(shop.meta_prefix)
    assert call.body["data"][0]["custom_data"]["value"] == 5


def test_a_refused_event_holds_nothing_back_and_can_be_resent(shop, platform):
    path = shop.add(shop.meta())
    user, erased = (shop.visit(fbclid=name)[0] for name in ("f1", "f2"))
    platform.answer = lambda target: PURCHASE_REFUSED
    for count, each in enumerate((user, erased), 1):
        shop.sell(each)
        shop.history(path, count)
    platform.answer = lambda target: (200, {})
    shop.sell(user)
    shop.admin.send("DELETE", f"{shop.project}/customers/{erased}")
    refused, anonymous, later = shop.history(path, 3)
    assert (refused["outcome"], refused["nextTry"], later["outcome"]) == (
        "failed", None, "delivered")
    assert (refused["customer"]["id"], refused["canResend"]) == (str(user), True)
    assert not anonymous["canResend"] and not {"customer", "sessionId"} & set(anonymous)

    def resend(attempt, caller=shop.admin):
        return caller.attempt("POST", f"{path}/deliveries/{attempt['delivery']}/resend", {}).status

    assert resend(refused, shop.desk.browser("Ana")) == 403
    shop.admin.put(path, {"enabled": False})
    assert resend(refused) == 409 and not shop.history(path, 3)[0]["canResend"]
    shop.admin.put(path, {"enabled": True})
    assert [resend(each) for each in (refused, refused, anonymous, later, {"delivery": "1-1"})] == [
        202, 409, 409, 409, 404]
    first, _, _, again = platform.wait(shop.meta_prefix, 4)
    assert again.body == first.body
    assert shop.history(path, 4)[0]["isResent"]

    # An expired token is no fault of the event.
    platform.answer = lambda target: (400, {"error": {"code": 190, "is_transient": False}})
    shop.sell(user)
    assert shop.history(path, 5)[4]["nextTry"]


def test_each_platform_gets_its_own_last_click_and_converted_stars(shop, platform):
    outcomes.enable(shop.admin, shop.desk.id, reportingCurrency="USD", rates={"XTR": "0.013"})
    shop.add(shop.meta())
    google = shop.add({"name": "Google", "type": "google", "events": [SALE]})
    shop.admin.put(shop.project, {"reopenSeconds": 0})
    user = new_user()
    with contextlib.closing(shop.desk):
        shop.desk.open_console("Ana")
        for query in ({"fbclid": "old"}, {"fbclid": "f1"}, {"gclid": "g1"}, {}):
            shop.visit(user=user, **query)
            [session] = shop.desk.browser("Ana").get("/api/v1/sessions", list="mine")["items"]
            shop.desk.browser("Ana").act(session, "complete")
    outcomes.record(shop.admin, shop.desk.id, user, amount="500", currency="XTR")
    [event] = platform.wait(shop.meta_prefix, 1)[0].body["data"]
    assert event["user_data"]["fbc"].endswith(".f1")
    assert event["custom_data"] == {"value": 6.5, "currency": "usd"}
    file = shop.admin.attempt("GET", f"{google}/conversions.csv?fresh=1").body.decode()
    [line] = file.splitlines()[1:]
    assert line.startswith("g1,") and ",6.50,USD," in line


def test_the_event_id_outlasts_a_retry_and_the_leader(new_cluster, standin, platform):
    cluster = new_cluster(3, telegram=standin.url, changes=platform.settings)
    shop = Shop(cluster, standin, platform)
    destination = shop.add(shop.postback())
    user, _ = shop.visit(subid="abc")
    leader = cluster.wait_leader()
    shop.admin = shop.admin.at(next(node for node in cluster.nodes if node is not leader).url)
    platform.answer = lambda target: (503, {})
    shop.sell(user)
    [failed] = shop.history(destination, 1)
    assert failed["status"] == 503 and failed["nextTry"] > failed["at"]

    # The leader dies after the tracker has the retry, and before it has the response.
    is_killed = threading.Event()
    platform.answer = lambda target: (200, {"waited": is_killed.wait(30)})
    shop.admin.put(destination, {})
    platform.wait(shop.prefix, 2)
    leader.kill()
    is_killed.set()
    next_leader(cluster)
    assert len({call.target for call in platform.wait(shop.prefix, 3, seconds=30)}) == 1
    assert [(each["attempt"], each["outcome"]) for each in shop.history(destination, 2)] == [
        (1, "failed"), (2, "delivered")]
    assert shop.admin.get(destination)["delivered"] == 1


def test_secrets_are_only_sent_to_their_platforms(shop, platform, node):
    platform.answer = lambda target: (400, {"error": {"code": 190, "message": TOKEN + target}})
    paths = [shop.add(shop.postback(enabled=False)), shop.add(shop.meta())]
    shown = []
    for path in paths:
        delivery = shop.admin.post(f"{path}/test", {})["delivery"]
        [attempt] = shop.history(path, 1)
        assert (attempt["delivery"], attempt["event"], attempt["nextTry"]) == (
            delivery, "test", None)
        shown += [attempt, shop.admin.put(path, {"name": f"Renamed {delivery}"})]
    assert platform.received(shop.prefix)[0].query["subid"] == "test"
    assert shown[-1]["lastError"] == "Meta answered 400 with error 190; replace the access token"
    assert shop.admin.attempt("DELETE", paths[0]).status == 204
    audit = shop.admin.get("/api/v1/audit", project=shop.desk.id)["items"]
    assert [each["act"] for each in audit[:5]] == [
        "removedDestination", *["changedDestination"] * 2, *["createdDestination"] * 2]
    assert "SECRET" not in json.dumps([shown, audit, admin_json(node, "export")])
    node.settle()
    for file in [node[1].log, *node[1].data.glob("*.db*")]:
        assert b"SECRET" not in file.read_bytes(), file


def test_bad_destinations_name_the_field(shop, platform):
    google = {"name": "Google", "type": "google", "events": [SALE]}
    for body, field in [
            (shop.postback("id={subid}"), "url"), (shop.postback("mail={email}"), "url"),
            (shop.postback(url="http://{click_id}.invalid/"), "url"),
            (shop.postback(url=None), "url"), (shop.postback(type="tiktok"), "type"),
            (shop.postback(name=" "), "name"), (shop.postback(events=[]), "events"),
            (shop.postback(events=[STARTED, STARTED]), "events[1].on"),
            (shop.postback(events=[{**SALE, "outcome": "gift"}]), "events[0].outcome"),
            (shop.postback(events=[{"on": "started"}]), "events[0].name"),
            (shop.postback(pixelId="1"), "pixelId"), (shop.meta(pixelId="1/../me"), "pixelId"),
            (shop.meta(accessToken=None), "accessToken"),
            ({**google, "sendContactDetails": True}, "sendContactDetails")]:
        answer = shop.admin.attempt("POST", shop.path, body)
        assert (answer.status, answer.json()["field"]) == (422, field), body
    path = shop.add(google)
    assert shop.admin.attempt("POST", shop.path, google).status == 409
    assert shop.admin.attempt("POST", f"{path}/test", {}).status == 422
    assert shop.admin.attempt("PUT", path, {"type": "meta"}).json()["field"] == "type"
    stale = {"If-Match": shop.admin.attempt("GET", path).headers["ETag"]}
    assert [shop.admin.attempt("PUT", path, {"name": name}, stale).status for name in "ab"] == [
        200, 412]
    for target in (shop.path, path, f"{path}/deliveries"):
        assert shop.desk.browser("Ana").attempt("GET", target).status == 403


def test_an_import_waits_for_the_secrets(shop, platform, node, new_cluster, tmp_path):
    for body in (shop.postback(), shop.meta(), {"name": "G", "type": "google", "events": [SALE]}):
        shop.add(body)
    # The events of a removed outcome type stay in their destinations, but cannot be imported.
    lead = {**SALE, "outcome": "lead"}
    shop.add({"name": "Leads", "type": "google", "events": [lead]})
    shop.add({"name": "Both", "type": "google", "events": [lead, SALE]})
    shop.admin.put(f"{shop.project}/outcome-types", {"types": outcomes.TYPES[1:]})
    document, file = admin_json(node, "export"), tmp_path / "export.json"
    [project] = [each for each in document["projects"] if each["botUsername"] == shop.desk.bot]
    assert [len(each["events"]) for each in project["conversionDestinations"]] == [1] * 4
    file.write_text(json.dumps(
        {**document, "agents": [], "links": [], "projects": [{**project, "members": []}]}))
    copy = new_cluster(nodes=1, changes={"hooks": {"metaURL": platform.url}})
    admin_json(copy, "import", file, "--dry-run")
    assert "disabled; set its accessToken" in json.dumps(admin_json(copy, "import", file))
    assert "conversion destination" not in json.dumps(admin_json(copy, "import", file))
    assert admin_json(copy, "export")["projects"][0]["conversionDestinations"] == [
        {**each, "enabled": each["type"] == "google"} for each in project["conversionDestinations"]]

    # This cluster does not allow private addresses.
    desk = Desk(copy, None, ["Bo"])
    answer = desk.admin.attempt("POST", f"/api/v1/projects/{desk.id}/conversion-destinations",
                                shop.postback(events=[STARTED]))
    assert (answer.json()["code"], answer.json()["field"]) == ("private_address", "url")
