"""Ad spend, exchange rates, and the figures that link reports derive from them."""

import csv
import json
from urllib.parse import urlencode

import pytest
from clicks import BROWSER
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from node_control import lose_leader

TYPES = [{"key": key, "name": key.title(), "kind": key} for key in ("lead", "sale", "refund")]
RATES = {"reportingCurrency": "USD", "rates": {"XTR": "0.013", "USDT": "1"}}


class Shop:
    def __init__(self, cluster):
        self.desk = Desk(cluster, None, ["Ana"], links=["ad", "mail", "poster"])
        self.admin, self.path = self.desk.admin, f"/api/v1/projects/{self.desk.id}"
        self.admin.put(f"{self.path}/outcome-types", {"types": TYPES})
        self.ids = {each["name"]: each["link"] for each in self.report()["items"]}

    def visit(self, link, source=""):
        user, query = new_user(), urlencode({"utm_source": source})
        answer = request(self.desk.cluster[1].url, "GET", f"/{self.desk.links[link]}?{query}",
                         BROWSER)
        self.desk.write(user, "/start " + answer.headers["Location"].split("start=")[1])
        self.desk.cluster.settle()
        return user

    def record(self, user, kind, amount=None, currency=None):
        return self.admin.post(f"{self.path}/customers/{user}/outcomes",
                               {"type": kind, "amount": amount, "currency": currency})

    def spend(self, link, day, amount, currency="USD"):
        item = {"link": self.ids[link], "day": day, "amount": amount, "currency": currency}
        return self.admin.attempt("POST", f"{self.path}/spend", {"items": [item]})

    def upload(self, file, **query):
        return request(self.admin.url, "POST", f"{self.path}/spend/import?{urlencode(query)}",
                       {"Cookie": self.admin.cookie, "Content-Type": "text/csv"}, file)

    def report(self, **query):
        return self.admin.get(f"{self.path}/links/report", **query)

    def returns(self, **query):
        return {row["link"]["name"]: row["figures"]["returns"]
                for row in self.report(**query)["outcomes"]["links"]}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1)


@pytest.fixture
def shop(node):
    return Shop(node)


@pytest.mark.quick
def test_costs_and_return_name_missing_rates_and_mark_converted_figures(shop):
    user = shop.visit("ad")
    for outcome in [("lead",), ("sale", "150", "USD"), ("sale", "10000", "XTR"),
                    ("refund", "30", "USD")]:
        today = shop.record(user, *outcome)["at"][:10]
    shop.record(shop.visit("mail"), "sale", "7", "USDT")
    assert "returns" not in shop.report()["outcomes"]["total"]
    shop.spend("ad", today, "100")
    shop.spend("poster", "2026-01-05", "20")
    assert shop.returns()["ad"] == {
        "currency": "USD", "net": None, "spend": "100.00", "costPerLead": "100.00",
        "costPerSale": "50.00", "roas": None, "paidNet": None, "converted": [],
        "missingRates": ["XTR"]}

    shop.admin.put(f"{shop.path}/outcome-types", RATES)
    found = shop.returns()
    assert [found["ad"][name] for name in ("net", "roas", "converted", "missingRates")] == [
        "250.00", "2.5000", ["net", "roas"], []]
    assert (found["poster"]["roas"], found["mail"]["roas"]) == ("0.0000", None)
    outcomes = shop.report()["outcomes"]
    assert outcomes["paid"]["returns"]["roas"] == "2.0833"
    assert [each["net"] for each in outcomes["paid"]["revenue"] if each["currency"] == "XTR"] == [
        "10000"]
    own = shop.admin.get(f"/api/v1/links/{shop.ids['ad']}/report")
    assert own["outcomes"]["total"]["returns"] == found["ad"]

    table = shop.admin.send("GET", f"{shop.path}/links/report?format=csv&what=revenueDays").body
    assert [(row["day"], row["spend.USD"], row["returns.net"], row["returns.converted"])
            for row in csv.DictReader(table.decode().splitlines())] == [
        ("2026-01-05", "20.00", "0.00", ""), (today, "100.00", "257.00", "net roas")]
    local_day = {"from": "2026-01-05T00:00:00-05:00", "to": "2026-01-06T00:00:00-05:00"}
    assert list(shop.returns(zone="America/New_York", **local_day)) == ["poster"]
    assert shop.returns(zone="America/New_York", to=local_day["from"]) == {}


def test_a_free_link_raises_no_return(shop):
    today = shop.record(shop.visit("ad"), "sale", "50", "USD")["at"][:10]
    shop.record(shop.visit("mail"), "sale", "450", "USD")
    shop.spend("ad", today, "100")
    outcomes = shop.report()["outcomes"]
    rows = [outcomes[name][0]["figures"] for name in ("days", "weeks", "months")]
    for figures in (outcomes["total"], outcomes["attributed"], *rows):
        assert [figures["returns"][name] for name in ("net", "paidNet", "roas", "costPerSale")] == [
            "500.00", "50.00", "0.5000", "100.00"]


def test_spend_and_returns_by_week_and_month(shop):
    for day, amount in [("2020-12-27", "1"), ("2020-12-28", "2"), ("2021-01-03", "4"),
                        ("2021-01-04", "8"), ("2024-12-30", "16")]:
        shop.spend("ad", day, amount)

    def table(unit, more=""):
        query = f"format=csv&what=revenue{unit.title()}s&zone=America/St_Johns{more}"
        body = shop.admin.send("GET", f"{shop.path}/links/report?{query}").body
        return {row[unit]: row["spend.USD"] for row in csv.DictReader(body.decode().splitlines())}

    assert table("week") == {
        "2020-W52": "1.00", "2020-W53": "6.00", "2021-W01": "8.00", "2025-W01": "16.00"}
    assert table("month") == {"2020-12": "3.00", "2021-01": "12.00", "2024-12": "16.00"}
    assert table("week", "&to=2021-01-01T00:00:00-03:30")["2020-W53"] == "2.00"

    month = shop.record(shop.visit("ad"), "sale", "90", "USD")["at"][:7]
    shop.spend("ad", f"{month}-01", "10")
    shop.spend("ad", f"{month}-28", "20")
    last = shop.report()["outcomes"]["months"][-1]
    assert (last["month"], last["figures"]["returns"]["roas"]) == (month, "3.0000")
    # In this order, one of them has the entries even if the month ends meanwhile.
    assert {item["day"] for name in ("thisMonth", "lastMonth")
            for item in shop.admin.get(f"{shop.path}/spend", calendarRange=name)["items"]} == {
        f"{month}-01", f"{month}-28"}


def test_spend_rates_refunds_and_click_ids_survive_the_leader(new_cluster):
    cluster, user = new_cluster(nodes=3), new_user()
    shop = Shop(cluster)
    shop.admin.put(shop.path, {"clickIdParameter": "subid"})
    shop.admin.put(f"{shop.path}/outcome-types", RATES)
    shop.desk.wait_known()
    start, path = f"/start {shop.desk.links['ad']}__N1", f"{shop.path}/customers/{user}/outcomes"
    shop.desk.write(user, start)
    sale = {"type": "sale", "amount": "10000", "currency": "XTR", "transactionId": "A-1"}
    refund = {**sale, "type": "refund", "amount": "3000", "refundId": "R-1"}
    today = shop.admin.post(path, sale)["at"][:10]
    first = shop.admin.post(path, refund)
    assert shop.spend("ad", today, "26").status == 200

    leader = lose_leader(cluster)
    shop.admin = shop.admin.at(leader.url)
    for sender in (user, new_user()):
        shop.desk.write(sender, start, leader.number)
    assert shop.admin.post(path, refund) == first
    shop.admin.post(path, {**refund, "amount": "2000", "refundId": "R-2"})
    link = f"/api/v1/links/{shop.ids['ad']}"
    assert shop.admin.get(link, fresh=1)["starts"] == 1
    assert len(shop.admin.get(f"{link}/clicks")["items"]) == 1
    found = shop.returns()["ad"]
    assert [found[name] for name in ("spend", "net", "roas")] == ["26.00", "65.00", "2.5000"]


def test_the_funnel_counts_customers_of_the_clicks_in_the_range(shop):
    users = [shop.visit("ad") for _ in range(4)]
    shop.desk.cluster.advance(60)
    first, *_ = [shop.record(users[0], "sale", "5", "USD") for _ in range(6)]
    report = shop.report()
    assert (report["funnel"]["clicks"], report["outcomes"]["attributed"]["counts"]) == (
        4, {"sale": 6})
    for query, customers in (({}, 1), ({"to": first["at"]}, 1), ({"from": first["at"]}, 0)):
        assert shop.report(**query)["outcomes"]["funnel"] == [
            {"type": "lead", "customers": 0, "unidentified": 0},
            {"type": "sale", "customers": customers, "unidentified": 0}]


def test_utm_values_are_merged_only_on_request(shop):
    for source in ("Почта", "ПОЧТА", "Почта"):
        user = shop.visit("ad", source)
    shop.record(shop.visit("ad", "почта"), "sale", "5", "USD")
    shop.record(user, "sale", "2", "USD")
    assert len(shop.report(by="source")["groups"]) == 3
    merged = shop.report(by="source", ignoreCase=1)
    assert [(each["value"], each["total"]) for each in merged["groups"]] == [("Почта", 4)]
    assert [(each["value"], each["figures"]["revenue"][0]["net"])
            for each in merged["outcomes"]["groups"]] == [("Почта", "7.00")]


@pytest.mark.quick
def test_an_import_is_previewed_atomic_and_repeatable(shop):
    def listed(**query):
        return shop.admin.get(f"{shop.path}/spend", **query)

    text = "Report\r\n\r\nDay\tCampaign\tCost (EUR)\r\n01/02/2026\tAD\t1.234,50\r\n"
    file = (text + "02/02/2026\tmail\t7\r\n").encode("utf-16")
    refused = shop.upload(file).json()
    assert [refused[name] for name in ("field", "line", "value")] == ["dateOrder", 4, "01/02/2026"]
    preview = shop.upload(file, dateOrder="dmy", preview=1).json()
    assert preview["totals"] == [{"currency": "EUR", "amount": "1241.50"}]
    assert listed()["items"] == []
    assert [shop.upload(file, dateOrder="dmy").json()["changed"] for _ in range(2)] == [2, 0]
    audit = shop.admin.get("/api/v1/audit", project=shop.desk.id)["items"]
    assert [each["act"] for each in audit].count("changedSpend") == 1

    page = listed(limit=1)
    assert [(each["day"], each["link"]["name"], each["amount"])
            for each in page["items"] + listed(cursor=page["next"])["items"]] == [
        ("2026-02-02", "mail", "7.00"), ("2026-02-01", "ad", "1234.50")]
    exported = shop.admin.send("GET", f"{shop.path}/spend?format=csv&bom=1").body
    again = shop.upload(exported).json()
    assert (again["entries"], again["changed"]) == (2, 0)
    assert shop.upload(file + "\r\n".encode("utf-16-le") * 100_000, dateOrder="dmy").status == 200
    shop.spend("ad", "2026-02-01", "0")
    assert len(listed()["items"]) == 1


def test_bad_input_and_agents_are_refused(shop):
    for answer, field in [(shop.spend("ad", "2026-02-30", "1"), "items[0].day"),
                          (shop.spend("ad", "2026-02-01", "-1"), "items[0].amount"),
                          (shop.spend("ad", "2026-02-01", "1", "ABC"), "items[0].currency")]:
        assert (answer.status, answer.json()["field"]) == (422, field)
    shop.admin.put(f"{shop.path}/outcome-types", RATES)
    for body, field in [({"rates": {"XTR": "0"}}, "rates.XTR"),
                        ({"rates": {"usd": 1}}, "rates.usd"),
                        ({"rates": {"XTR": 0.5}}, "rates.XTR"),
                        ({"reportingCurrency": "EUR"}, "rates")]:
        answer = shop.admin.attempt("PUT", f"{shop.path}/outcome-types", body)
        assert (answer.status, answer.json()["field"]) == (422, field)
    ana = shop.desk.browser("Ana")
    for method, path in [("GET", "spend"), ("POST", "spend"), ("POST", "spend/import")]:
        assert ana.attempt(method, f"{shop.path}/{path}").status == 403


def test_rates_are_exported_and_imported(shop, tmp_path):
    cluster, file = shop.desk.cluster, tmp_path / "configuration.json"
    shop.admin.put(f"{shop.path}/outcome-types", RATES)
    document = admin_json(cluster, "export")
    assert document["projects"][-1]["outcomeTypes"]["rates"].pop("USDT") == "1"
    file.write_text(json.dumps(document))
    admin_json(cluster, "import", file)
    assert shop.admin.get(f"{shop.path}/outcome-types")["rates"] == {"XTR": "0.013"}
