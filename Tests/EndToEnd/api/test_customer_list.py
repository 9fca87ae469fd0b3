"""The list of customers, its CSV export, segments, and search in profiles."""

import csv
import io
import json
import urllib.parse

import pytest
from command import admin_json
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.waiting import wait_until

SCHEMA = {
    "fields": [{"key": "note", "label": "Note", "type": "text"},
               {"key": "balance", "label": "Balance", "type": "number"},
               {"key": "trial", "label": "Trial", "type": "boolean"}],
    "tags": [{"name": "VIP"}, {"name": "Late"}]}


class Shop:
    """A project with customer fields and tags."""

    def __init__(self, desk):
        self.desk, self.admin, self.path = desk, desk.admin, f"/api/v1/projects/{desk.id}"
        self.admin.put(f"{self.path}/customer-schema", SCHEMA)

    def customer(self, name=None, **profile):
        """A new customer, who writes if they have a name."""
        user = new_user()
        if name:
            update = telegram.message_update(new_update_id(), user, "Hello", name=name)
            assert self.desk.post_update(update).status == 200
        self.admin.send("PATCH", f"{self.path}/customers/{user}/profile", profile)
        return str(user)

    def attempt(self, api=None, **query):
        if "filter" in query and not isinstance(query["filter"], str):
            query["filter"] = json.dumps(query["filter"])
        target = f"{self.path}/customers?{urllib.parse.urlencode(query)}"
        return (api or self.admin).attempt("GET", target)

    def users(self, **query):
        response = self.attempt(order="id", **query)
        assert response.status == 200, response.body
        return [each["telegramId"] for each in response.json()["items"]]

    def audit(self):
        return self.admin.get("/api/v1/audit", project=self.desk.id)["items"]


@pytest.fixture
def shop(new_desk):
    return Shop(new_desk("Ana", "Wei", links=["ad"]))


@pytest.mark.quick
def test_every_node_lists_filters_and_pages(new_desk, three_nodes):
    shop = Shop(new_desk("Ana", on=three_nodes))
    anna = shop.customer("Anna", tags=["VIP"], fields={"balance": 12.5, "trial": False})
    boris = shop.customer("Boris", tags=["VIP", "Late"])
    imported = shop.customer(fields={"balance": 3})
    for node in shop.desk.cluster.nodes:
        page = shop.attempt(shop.admin.at(node.url), limit=2).json()
        assert (page["total"], [each["telegramId"] for each in page["items"]]) == (3, [boris, anna])
    assert page["items"][1]["fields"] == {"balance": 12.5, "trial": False}
    rest = shop.attempt(limit=2, cursor=page["next"]).json()
    assert [(each["telegramId"], each["lastActiveAt"]) for each in rest["items"]] == [
        (imported, None)]
    assert rest["total"] is rest["next"] is None
    assert shop.users(filter={"tags": ["VIP"], "withoutTags": ["Late"]}) == [anna]
    assert shop.users(filter={"fields": [{"key": "balance", "op": "atMost", "value": 5}]}) == [
        imported]
    assert shop.users(text="bor") == shop.users(text=boris) == [boris]
    assert shop.admin.attempt("DELETE", f"{shop.path}/customers/{anna}").status == 202
    assert shop.users() == [boris, imported]


def test_bad_filters_and_agents_are_refused(shop):
    for wanted, field in [
        ("[", "filter"), ({"tag": "VIP"}, "filter.tag"), ({"tags": ["vip"]}, "filter.tags[0]"),
        ({"fields": [{"key": "note", "op": "atLeast", "value": "a"}]}, "filter.fields[0].op"),
        ({"fields": [{"key": "balance", "op": "is", "value": "a"}]}, "filter.fields[0].value"),
        ({"fields": [{"key": "note", "op": "is"}]}, "filter.fields[0].value"),
        ({"link": "1"}, "filter.link"), ({"activeWithinDays": 0}, "filter.activeWithinDays"),
    ]:
        response = shop.attempt(filter=wanted)
        assert (response.status, response.json()["field"]) == (422, field)
    ana = shop.desk.browser("Ana")
    assert shop.attempt(ana).status == shop.attempt(ana, format="csv").status == 403
    assert ana.attempt("GET", f"{shop.path}/segments").status == 403


def test_the_csv_is_complete_safe_and_audited(shop):
    first = shop.customer("=cmd()", tags=["VIP", "Late"],
                          fields={"note": '@a,"b"\nc', "balance": -4})
    others = [shop.customer(tags=["Late"]) for _ in range(200)]
    response = shop.attempt(format="csv", bom=1, filter={"tags": ["Late"]})
    rows = list(csv.DictReader(io.StringIO(response.body.decode("utf-8-sig"), newline="")))
    assert [row["telegramId"] for row in rows] == [first, *others]
    assert [rows[0][column] for column in ("name", "tags", "fields.note", "fields.balance")] == [
        "'=cmd()", "VIP, Late", "'@a,\"b\"\nc", "-4"]
    entry = shop.audit()[0]
    assert (entry["act"], entry["changes"][0]["after"]) == ("exportedCustomers", "201")


def test_a_segment_says_what_it_has_lost(shop):
    vip = shop.customer(tags=["VIP"])
    shop.customer(tags=["Late"])
    body = {"name": "Best", "filter": {"tags": ["VIP"]}}
    segment = shop.admin.post(f"{shop.path}/segments", body)
    path, seen = f"{shop.path}/segments/{segment['id']}", {"If-Match": f'"{segment["etag"]}"'}
    assert shop.admin.attempt("POST", f"{shop.path}/segments", body).status == 409
    assert shop.admin.attempt("PUT", path, {"name": "Gold"}, seen).status == 200
    assert shop.admin.attempt("PUT", path, {"name": "Stale"}, seen).status == 412
    assert shop.users(segment=segment["id"]) == [vip]

    shop.admin.put(f"{shop.path}/customer-schema", {"tags": [{"name": "Late"}], "confirm": True})
    assert shop.admin.get(path)["problem"] == {
        "field": "filter.tags[0]", "kind": "tag", "name": "VIP"}
    assert shop.attempt(segment=segment["id"]).json()["code"] == "segment_outdated"
    assert shop.admin.put(path, {"filter": {}})["problem"] is None
    assert shop.admin.attempt("DELETE", path).status == 204
    assert [entry["act"] for entry in shop.audit() if "Segment" in entry["act"]] == [
        "removedSegment", "changedSegment", "changedSegment", "createdSegment"]


def test_search_finds_profiles_that_the_caller_may_see(shop):
    shop.desk.open_console("Ana")
    anna = shop.customer("Anna", fields={"note": "Order zq77"})
    imported = shop.customer(fields={"note": "ZQ7788"})
    shop.desk.write(int(anna), "About zq77")

    def found(api):
        hits, query = [], {"text": "zq77", "project": shop.desk.id, "limit": 1}
        while True:
            page = api.get("/api/v1/search", **query)
            hits += [(each["match"], each["session"]["customer"]["id"]) for each in page["items"]]
            if not page["next"]:
                return hits
            query["cursor"] = page["next"]

    everything = [("profile", imported), ("profile", anna), ("text", anna)]
    shop.desk.cluster.settle()
    wait_until("both indexes have it", lambda: found(shop.admin) == everything)
    assert found(shop.desk.browser("Ana")) == everything[1:]
    assert found(shop.desk.browser("Wei")) == []


def test_segments_are_exported_and_imported(new_cluster, tmp_path):
    source, copy = new_cluster(nodes=1), new_cluster(nodes=1)
    shop = Shop(Desk(source, None, ["Ana"], links=["ad"]))
    wanted = {"link": shop.desk.seeded.links[0]["id"], "tags": ["VIP"],
              "fields": [{"key": "balance", "op": "atLeast", "value": 1.5}]}
    shop.admin.post(f"{shop.path}/segments", {"name": "Best", "filter": wanted})
    shop.admin.post(f"{shop.path}/segments", {"name": "Lost", "filter": {"tags": ["Late"]}})
    shop.admin.put(f"{shop.path}/customer-schema", {"tags": [{"name": "VIP"}], "confirm": True})
    document, file = admin_json(source, "export"), tmp_path / "export.json"
    best, lost = document["projects"][0]["segments"]
    assert best["filter"] == {**wanted, "link": shop.desk.links["ad"]}
    assert lost["outdated"]
    file.write_text(json.dumps(document))
    admin_json(copy, "import", file, "--dry-run")
    assert "Lost: skipped" in json.dumps(admin_json(copy, "import", file))
    assert admin_json(copy, "export")["projects"][0]["segments"] == [best]

    del best["filter"]["tags"]
    file.write_text(json.dumps(document))
    admin_json(copy, "import", file)
    assert admin_json(copy, "export")["projects"][0]["segments"] == [best]
