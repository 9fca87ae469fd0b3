"""Outcomes and revenue in link reports, compared with a ledger that the test keeps."""

import csv
import dataclasses
import subprocess
from collections import Counter
from datetime import datetime
from decimal import Decimal
from urllib.parse import urlencode

import pytest
from clicks import BROWSER
from desk import Desk, new_user
from driver.api import request
from driver.processes import binary

TYPES = [{"key": key, "name": key.title(), "kind": key} for key in ("lead", "sale", "refund")]
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
FORMULA = "=1+1"


@dataclasses.dataclass
class Entry:
    """An outcome, with the customer's visits as (link, campaign)."""

    visits: list
    agent: str | None
    type: str
    amount: str | None
    currency: str | None


class Shop:
    def __init__(self, desk):
        self.desk, self.entries = desk, []
        self.path = f"/api/v1/projects/{desk.id}"
        desk.admin.put(f"{self.path}/outcome-types", {"types": TYPES})

    def visit(self, user, code, query):
        answer = request(self.desk.cluster[1].url, "GET", f"/{code}?{urlencode(query)}", BROWSER)
        self.desk.write(user, "/start " + answer.headers["Location"].split("start=")[1])

    def serve(self, visits, *outcomes):
        """A new customer follows links and gets outcomes. Returns the customer and the last one."""
        user, desk = new_user(), self.desk
        for link, campaign in visits:
            self.visit(user, desk.links[link], {"utm_campaign": campaign})
        agent = desk.session_of(user)["owner"]["name"] if visits else None
        for kind, amount, currency in outcomes:
            made = self.record(user, kind, amount, currency)
            self.entries.append(Entry(visits, agent, kind, amount, currency))
        return user, made

    def record(self, user, kind, amount, currency):
        return self.desk.admin.post(f"{self.path}/customers/{user}/outcomes",
                                    {"type": kind, "amount": amount, "currency": currency})

    def report(self, **query):
        return self.desk.admin.get(f"{self.path}/links/report", **query)

    def table(self, **query):
        answer = self.desk.admin.send(
            "GET", f"{self.path}/links/report?format=csv&{urlencode(query)}")
        return list(csv.DictReader(answer.body.decode().splitlines()))

    def expected(self, name_of):
        sums = {}
        for entry in self.entries:
            figures = sums.setdefault(name_of(entry), Counter())
            figures[entry.type] += 1
            if entry.type != "lead" and entry.amount:
                amount = Decimal(entry.amount)
                figures["gross", entry.currency] += amount if entry.type == "sale" else 0
                figures["refunds", entry.currency] += amount if entry.type == "refund" else 0
                figures["net", entry.currency] += amount if entry.type == "sale" else -amount
        return sums

    def compare(self, is_deleted=False):
        for touch, place in (("first", 0), ("last", -1)):
            found = self.report(touch=touch, by="campaign")["outcomes"]

            def link(entry, place=place):
                return entry.visits[place][0] if entry.visits else None

            def campaign(entry, place=place):
                if not entry.visits:
                    return "(unattributed)"
                return "(deleted)" if is_deleted else entry.visits[place][1]

            assert by_name(found["links"], "link") == self.expected(link)
            assert by_name(found["agents"], "agent") == self.expected(lambda entry: entry.agent)
            assert {row["value"]: flat(row["figures"]) for row in found["groups"]} == (
                self.expected(campaign))
            assert flat(found["total"]) == self.expected(lambda _: "all")["all"]
            assert flat(found["attributed"]) == self.expected(lambda each: bool(each.visits))[True]
            for row in found["links"][:-1]:
                own = self.desk.admin.get(f"/api/v1/links/{row['link']['id']}/report", touch=touch)
                assert own["outcomes"]["total"] == row["figures"]


def flat(figures):
    return Counter({**figures["counts"], **{
        (name, each["currency"]): Decimal(each[name])
        for each in figures["revenue"] for name in ("gross", "refunds", "net")}})


def by_name(rows, subject):
    return {row[subject] and row[subject]["name"]: flat(row["figures"]) for row in rows}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1, changes={"limits": {"erasureMinutes": 0}})


@pytest.fixture
def shop(node):
    desk = Desk(node, None, ["Ana", "Wei"], links=["ad", "mail", "poster"], limits=NO_LIMITS,
                permissions=("view", "reply", "manage"))
    assert "outcomes" not in desk.admin.get(f"/api/v1/projects/{desk.id}/links/report")
    desk.open_consoles()
    made = Shop(desk)
    made.serve([("ad", "spring"), ("mail", "letter")], ("lead", "500", "USD"),
               ("sale", "0.10", "USD"), ("sale", "0.20", "USD"))
    made.serve([("ad", FORMULA)], ("sale", "9999999999999.99", "USD"), ("sale", "250", "XTR"))
    made.serve([("poster", "")], ("refund", "5", "USD"), ("sale", None, None))
    made.serve([], ("sale", "0.000000001", "TON"))
    node.settle()
    assert made.report()["clicks"]["total"] == 4
    yield made
    desk.close()


@pytest.mark.quick
def test_figures_survive_corrections_erasure_and_retention(shop):
    admin, cluster = shop.desk.admin, shop.desk.cluster
    shop.compare()
    user, made = shop.serve([("mail", "letter")], ("sale", "70", "EUR"))
    cluster.settle()
    assert shop.report()["clicks"]["total"] == 5
    path = f"/api/v1/sessions/{made['sessionId']}/outcomes/{made['id']}"
    admin.send("PATCH", path, {"voided": True})
    entry = shop.entries.pop()
    shop.compare()
    admin.send("PATCH", path, {"voided": False, "amount": "7", "currency": "USD"})
    shop.entries.append(dataclasses.replace(entry, amount="7", currency="USD"))
    shop.compare()

    erasure = admin.send("DELETE", f"{shop.path}/customers/{user}").json()["id"]
    cluster.advance_until("erased", lambda: admin.get(f"{shop.path}/erasures/{erasure}")["done"])
    shop.compare()

    for session in shop.desk.all_sessions():
        if session["state"] != "completed":
            admin.act(session, "complete")
    admin.put(shop.path, {"sessionRetentionSeconds": 1, "confirm": True})
    cluster.advance_until("the sessions are deleted", lambda: shop.desk.exported() == [])
    shop.compare(is_deleted=True)
    admin.put(f"{shop.path}/outcome-types", {"types": []})
    shop.compare(is_deleted=True)
    assert "outcomes" not in shop.report(to="2020-01-01T00:00:00Z")


def test_csv_days_and_the_command_line(shop):
    report = shop.report(by="day", zone="Asia/Kathmandu")
    outcomes = report["outcomes"]
    assert outcomes["currencies"] == ["USD", "TON", "XTR"] and outcomes["types"] == TYPES
    assert sum((flat(row["figures"]) for row in outcomes["groups"]), Counter()) == +flat(
        outcomes["total"])
    assert all(datetime.fromisoformat(row["value"]) for row in outcomes["groups"])
    nets = [("ad", "9999999999999.99"), ("mail", "0.30"), ("poster", "-5.00")]
    assert [(row["name"], row["net.USD"]) for row in shop.table(what="revenue")] == [
        *nets, ("(unattributed)", "0")]
    assert sorted((row["name"], row["net.USD"]) for row in shop.table()) == nets
    assert [row["value"] for row in shop.table(what="revenueGroups", by="campaign")] == [
        f"'{FORMULA}", "letter", "", "(unattributed)"]
    assert sum(int(row["count.sale"]) for row in shop.table(what="revenueAgents")) == 6
    refused = shop.desk.admin.attempt("GET", f"{shop.path}/links/report?touch=middle")
    assert (refused.status, refused.json()["field"]) == (422, "touch")

    def printed(*options):
        cluster = shop.desk.cluster
        done = subprocess.run(
            [binary("roundhouse"), "link", "report", shop.desk.id, *options],
            env={"ROUNDHOUSE_URL": cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
                 "ROUNDHOUSE_PASSWORD": cluster.admin_password},
            capture_output=True, text=True, check=True)
        return [" ".join(line.split()) for line in done.stdout.split("\n\n")[1].splitlines()]

    assert printed("--touch", "first") == [
        "LINK NET USD NET TON NET XTR LEAD SALE REFUND", "ad 10000000000000.29 - 250 1 4 0",
        "poster -5.00 - - 0 1 1", "(unattributed) - 0.000000001 - 0 1 0",
        "(total) 9999999999995.29 0.000000001 250 1 6 1"]
    found = shop.desk.admin.get(f"/api/v1/projects/{shop.desk.id}/links/report")["outcomes"]
    assert [line.split()[0] for line in printed("--by", "month")] == [
        "MONTH", *[each["month"] for each in found["months"]], "(total)"]
    assert printed("--by", "campaign")[2] == "letter 0.30 - - 1 2 0"


def test_a_link_earns_in_another_project_only_for_its_managers(node):
    home = Desk(node, None, ["Mei"], permissions=("manage",))
    shop = Shop(Desk(node, None, ["Tom"]))
    link = home.admin.post("/api/v1/links", {"name": "Abroad", "project": home.id, "rules": [
        {"name": "to", "value": "shop", "project": shop.desk.id}]})
    user = new_user()
    shop.visit(user, link["code"], {"to": "shop"})
    shop.record(user, "sale", "12.50", "EUR")
    earned = by_name(shop.report()["outcomes"]["links"], "link")
    assert earned["Abroad"]["net", "EUR"] == Decimal("12.50")
    for path in (f"/api/v1/links/{link['id']}/report", f"/api/v1/projects/{home.id}/links/report"):
        assert by_name(home.admin.get(path)["outcomes"]["links"], "link") == earned
        assert "outcomes" not in home.browser("Mei").get(path)
