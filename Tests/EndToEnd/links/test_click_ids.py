"""Click IDs, a link's code as the start value, and the file for Google Ads."""

import csv
import re
from urllib.parse import quote

import pytest
from clicks import BROWSER
from desk import Desk, new_update_id, new_user
from driver import outcomes, telegram
from driver.api import request
from driver.waiting import wait_until
from setup_folders import roundhouse

DAY = 86_400
EVENTS = [{"on": "started", "name": "Start"}, {"on": "reachedPerson", "name": "Chat"},
          {"on": "outcome", "outcome": "sale", "name": "Sale, net"}]


class Shop:
    """A project with one link."""

    def __init__(self, desk):
        self.desk, self.admin, self.path = desk, desk.admin, f"/api/v1/projects/{desk.id}"
        self.code = desk.links["ad"]
        [link] = [each for each in self.admin.get("/api/v1/links", limit=1000)["items"]
                  if each["code"] == self.code]
        self.link = f"/api/v1/links/{link['id']}"

    def click(self, query, **headers):
        """Returns the text that the visitor then sends."""
        self.desk.wait_known()
        response = request(
            self.desk.cluster[1].url, "GET", f"/{self.code}?{query}", {**BROWSER, **headers})
        return "/start " + response.headers["Location"].partition("start=")[2]

    def customer(self, text):
        user = new_user()
        self.desk.write(user, text)
        return user

    def clicks(self, count):
        def listed():
            items = self.admin.get(f"{self.link}/clicks", fresh=1)["items"]
            return len(items) == count and items

        return wait_until("the clicks are replicated", listed)

    def add_google(self):
        outcomes.enable(self.admin, self.desk.id)
        path = f"{self.path}/conversion-destinations"
        made = self.admin.post(path, {"name": "Google", "type": "google", "events": EVENTS})
        self.file = f"{path}/{made['id']}/conversions.csv"

    def sell(self, user, amount="19.9", currency="USD"):
        return outcomes.record(self.admin, self.desk.id, user, amount=amount, currency=currency)

    def conversions(self, query="", node=1):
        response = self.admin.at(self.desk.cluster[node].url).attempt(
            "GET", f"{self.file}?fresh=1{query}")
        assert response.status == 200, response.body
        return list(csv.DictReader(response.body.decode().splitlines()))


def new_shop(new_desk, cluster=None):
    limits = {"openLimit": 0, "newPerMinute": 0}
    return Shop(new_desk("Ana", on=cluster, links=["ad"], limits=limits))


@pytest.fixture
def shop(new_desk):
    return new_shop(new_desk)


def test_click_ids_are_kept_whole_once_the_project_wants_them(shop):
    shop.click("gclid=early")
    refused = shop.admin.attempt("PUT", shop.path, {"clickIdParameter": "{subid}"})
    assert (refused.status, refused.json()["field"]) == (422, "clickIdParameter")
    shop.admin.put(shop.path, {"clickIdParameter": "subid"})
    long = "t" * 2048
    user = shop.customer(shop.click(
        f"ttclid={long}&fbclid={long}x&gclid=&gclid=Ab-_&gclid=later&subid=a%2Fb+c&wbraid=%00"))
    shop.click("gclid=private", **{"Sec-GPC": "1"})
    early, kept, private = shop.clicks(3)
    assert "clickIds" not in early and "gpc" not in early
    assert kept["clickIds"] == {"ttclid": long, "gclid": "Ab-_", "custom": "a/b+c"}
    assert (kept["gpc"], private["gpc"], private["clickIds"]) == (False, True, {})
    assert long in shop.admin.attempt("GET", f"{shop.path}/customers/{user}").body.decode()


def test_placeholders_are_ignored_and_names_match_in_any_case(shop):
    shop.admin.put(shop.path, {"clickIdParameter": "subId"})
    placeholders = ["{subid}", "{{ad.id}}", "${SUB_ID1}", "[click-id]", "__CLICKID__"]
    real = ["a[1]", "[a]b[c]", "[12]", "{x}y", "__a", '{"a":1}', "__Zx81kQ07pLm3__",
            "{3F2504E0-4F89-11D3-9A0C-0305E82C3301}"]
    cases = {
        **{f"subId={form}": {} for each in placeholders
           for form in (each, quote(each), quote(quote(each)))},
        **{f"subId={quote(each)}": {"custom": each} for each in real},
        "gclid={gclid}&GCLID=a&Gclid=b": {"gclid": "a"},
        "subId={subid}&subId=a&subId=b": {"custom": "a"},
        "subid=other&subId=exact&SUBID=last": {"custom": "exact"}}
    for query in cases:
        shop.click(query)
    clicks = shop.clicks(len(cases))
    assert [each["clickIds"] for each in clicks] == list(cases.values())
    for _ in range(2):
        shop.customer(f"/start {shop.code}____CLICKID__")
    starts = [each for each in shop.clicks(len(cases) + 2) if each not in clicks]
    assert [each["clickIds"] for each in starts] == [{}, {}]


def test_a_code_as_the_start_value_counts_and_routes_like_a_click(new_desk, three_nodes):
    shop = new_shop(new_desk, three_nodes)
    shop.admin.put(shop.path, {"clickIdParameter": "subid"})
    link = shop.admin.put(shop.link, {"language": "pt", "utm": {"source": "telegram ads"}})
    assert link["startUrl"] == f"https://t.me/{shop.desk.bot}?start={shop.code}"
    shop.desk.wait_known()
    user = new_user()
    update = telegram.message_update(new_update_id(), user, f"/start {shop.code}__net-7")
    for node in (2, 3):
        assert shop.desk.post_update(update, node).status == 200
    shop.desk.write(user, f"/start {shop.code}")
    first, second = sorted(shop.clicks(2), key=lambda click: not click["clickIds"])
    assert (first["clickIds"], second["clickIds"]) == ({"custom": "net-7"}, {})
    assert first["utm"]["source"] == "telegram ads"
    assert first["fingerprint"] == second["fingerprint"] is not None
    [listed] = shop.admin.get(f"{shop.path}/customers")["items"]
    assert (listed["link"]["id"], listed["language"]) == (link["id"], "pt")
    report = shop.admin.get(f"{shop.link}/report")
    assert (report["clicks"]["unique"], report["funnel"]["starts"]) == (1, 2)

    shop.admin.put(shop.link, {"enabled": False})
    shop.desk.wait_known()
    shop.customer(f"/start {shop.code}")
    assert shop.admin.get(shop.link, fresh=1)["starts"] == 2


def test_a_repeated_click_id_is_one_click(new_desk, three_nodes):
    shop = new_shop(new_desk, three_nodes)
    shop.admin.put(shop.path, {"clickIdParameter": "subid"})
    shop.desk.wait_known()
    users = [new_user() for _ in range(3)]
    for number in range(10):
        update = telegram.message_update(
            new_update_id(), users[number // 4], f"/start {shop.code}__N1")
        assert shop.desk.post_update(update, 1 + number % 3).status == 200
    shop.customer(f"/start {shop.code}__N2")
    assert sorted(click["clickIds"]["custom"] for click in shop.clicks(2)) == ["N1", "N2"]
    assert shop.admin.get(shop.link, fresh=1)["starts"] == 2
    assert shop.admin.get(f"{shop.link}/report")["funnel"]["starts"] == 2


def test_the_google_file_has_each_reportable_conversion_once(new_desk, three_nodes):
    shop = new_shop(new_desk, three_nodes)
    shop.add_google()
    shop.desk.open_console("Ana")
    start = shop.click("gbraid=unused&gclid=-Cj0_a")
    buyer, friend = shop.customer(start), shop.customer(start)
    stars = shop.customer(shop.click("wbraid=W1&gclid=%3Dcmd()"))
    erased = shop.customer(shop.click("gbraid=G1"))
    private = shop.customer(shop.click("gclid=P1", **{"Sec-GPC": "1"}))
    meta = shop.customer(shop.click("fbclid=F1"))
    shop.clicks(5)
    # The token comes back in a second session, which reaches an agent too.
    shop.admin.put(shop.path, {"reopenSeconds": 0})
    session = shop.desk.session_of(buyer)
    shop.admin.act(session, "complete")
    shop.desk.write(buyer, start)
    for user in (buyer, friend, erased, private, meta):
        shop.sell(user)
    shop.sell(stars, "50", "XTR")
    mistake = shop.sell(buyer, "1")
    shop.admin.patch(f"/api/v1/sessions/{mistake['sessionId']}/outcomes/{mistake['id']}",
                     {"voided": True})
    assert sum(row["GBRAID"] == "G1" for row in shop.conversions()) == 3
    assert shop.admin.attempt("DELETE", f"{shop.path}/customers/{erased}").status == 202

    rows = shop.conversions()
    assert rows == shop.conversions(node=2)
    assert len({row.pop("Order ID") for row in rows}) == len(rows)
    for row in rows:
        assert re.fullmatch(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\+0000", row.pop("Conversion Time"))
    assert sorted(tuple(row.values()) for row in rows) == [
        ("", "", "W1", "Chat", "", ""), ("", "", "W1", "Sale, net", "", ""),
        ("", "", "W1", "Start", "", ""), ("-Cj0_a", "", "", "Chat", "", ""),
        ("-Cj0_a", "", "", "Sale, net", "19.90", "USD"), ("-Cj0_a", "", "", "Start", "", "")]
    assert shop.conversions(f"&from={mistake['at']}") == []
    assert shop.conversions("&to=2020-02-01T00:00:00Z") == []
    entry = shop.admin.get("/api/v1/audit", project=shop.desk.id)["items"][0]
    assert (entry["act"], [change["after"][:10] for change in entry["changes"]]) == (
        "exportedConversions", ["2020-01-02", "2020-02-01"])
    refused = shop.admin.attempt("GET", f"{shop.file}?from=2020-01-01T00:00:00Z")
    assert (refused.status, refused.json()["field"]) == (422, "from")
    leap_year = "from=2024-01-01T00:00:00%2B06:00&to=2025-01-01T00:00:00%2B05:00"
    assert shop.admin.attempt("GET", f"{shop.file}?{leap_year}").status == 200
    assert shop.desk.browser("Ana").attempt("GET", shop.file).status == 403


def test_a_segment_of_buyers_needs_a_known_outcome_type(shop):
    outcomes.enable(shop.admin, shop.desk.id)
    buyer, _ = shop.customer("Hello"), shop.customer("Hello")
    shop.sell(buyer)
    path = f"{shop.path}/segments"
    for key in ("sold", "not a key"):
        refused = shop.admin.attempt("POST", path, {"name": "A", "filter": {"outcomes": [key]}})
        assert (refused.status, refused.json()["field"]) == (422, "filter.outcomes[0]")
    segment = shop.admin.post(path, {"name": "Buyers", "filter": {"outcomes": ["sale"]}})
    listed = shop.admin.get(f"{shop.path}/customers", segment=segment["id"])["items"]
    assert [each["telegramId"] for each in listed] == [str(buyer)]


def test_click_ids_outlast_click_retention_until_the_window_ends(new_cluster):
    cluster = new_cluster(nodes=1, start=False, changes={"limits": {"clickSweepSeconds": 1}})
    cluster[1].shim.set_clock(-40 * DAY)
    cluster.start()
    shop = Shop(Desk(cluster, None, ["Ana"], links=["ad"], project={"clickRetentionDays": 1}))
    shop.add_google()
    # Enough long IDs for a file of several parts.
    users = [shop.customer(shop.click(f"gclid={n:02}{'g' * 2000}")) for n in range(70)]
    shop.click("gclid=nobody")
    shop.clicks(71)

    def skip_to(days):
        cluster[1].shim.set_clock(days * DAY)
        roundhouse("clock", "sync", "--config", cluster[1].path)
        shop.admin.sign_in("admin", cluster.admin_password)

    skip_to(-20)
    cluster.advance_until(
        "the visitors are gone", lambda: not any(c["address"] for c in shop.clicks(70)), 20)
    shop.sell(users[0])
    assert len(shop.conversions()) == 71
    skip_to(0)
    cluster.advance_until(
        "the IDs are gone", lambda: not any("clickIds" in c for c in shop.clicks(70)), 20)
    assert shop.conversions() == []
