"""A broadcast's audience without a segment, and the customers behind its counts."""

from typing import Any

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from hurrying import log_time
from test_broadcasts import Shop


@pytest.fixture(scope="module")
def node(module_cluster: Any, standin: Any) -> Any:
    return module_cluster(nodes=1, telegram=standin.url)


@pytest.fixture
def shop(node: Any, standin: Any) -> Shop:
    made = Shop(Desk(node, standin, ["Ana"], project={"intake": "polling", "reopenSeconds": 0}))
    standin.configure(made.desk.bot, rate_limited=False)
    made.admin.put(f"{made.project}/customer-schema", {"tags": [{"name": "vip"}]})
    return made


def listed(shop: Shop, path: str, **query: object) -> list[int]:
    page = shop.admin.get(f"{path}/customers", **query)
    return [int(each["telegramId"]) for each in page["items"]]


@pytest.mark.quick
def test_only_an_explicit_audience_selects_everybody(shop: Shop) -> None:
    for field, audience in [
            ("segmentId", {}), ("segmentId", {"filter": None, "segmentId": "0"}),
            ("filter", {"filter": {}}), ("filter", {"filter": {"tags": []}}),
            ("filter", {"audience": "filter"}), ("audience", {"audience": ""}),
            ("filter.tag", {"filter": {"language": "en", "tag": ["vip"]}}),
            ("filter.tags[0]", {"filter": {"tags": ["gone"]}}),
            ("audience", {"audience": "all", "segmentId": shop.segment}),
            ("audience", {"audience": "all", "filter": {"tags": ["vip"]}})]:
        body = {"name": "Sale", "text": "Sale", **audience}
        assert shop.refusal("POST", shop.list, body)[::2] == (422, field), audience

    path = shop.draft(segmentId=None, filter={"tags": ["vip"]})
    kept = shop.admin.put(path, {"text": "Other", "segmentId": "0"})
    assert (kept["audience"], kept["filter"]) == ("filter", {"tags": ["vip"]})
    assert shop.admin.put(path, {"audience": "all"})["filter"] is None
    assert shop.refusal("PUT", path, {"audience": "filter"})[::2] == (422, "filter")
    assert shop.admin.put(path, {"segmentId": shop.segment})["audience"] == "segment"


def test_a_filter_whose_tag_is_removed_stops_the_broadcast(shop: Shop) -> None:
    user = shop.customer()
    paths = [shop.draft(segmentId=None, filter={"withoutTags": ["vip"]}) for _ in range(2)]
    shop.desk.standin.post(f"/standin/bots/{shop.desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 429, "retry_after": 60})
    # The first broadcast cannot end, which keeps the scheduled one waiting.
    first = shop.draft()
    shop.admin.post(f"{first}/start")
    wait_until("it is sending", lambda: shop.admin.get(first)["state"] == "sending")
    shop.admin.post(f"{paths[0]}/start")
    shop.admin.put(f"{shop.project}/customer-schema", {"tags": [], "confirm": True})
    shop.admin.post(f"{first}/cancel")
    wait_until("it stops", lambda: shop.admin.get(paths[0])["problem"] == "segmentOutdated")
    assert shop.refusal("POST", f"{paths[1]}/start") == (
        409, "segment_outdated", "filter.withoutTags[0]")
    assert shop.admin.get(paths[0])["startedAt"] is None
    assert [each["text"] for each in shop.desk.standin.chat(shop.desk.bot, user)] == ["/start"]


def test_deleted_values_stop_a_scheduled_broadcast_although_its_filter_fits(shop: Shop) -> None:
    def define(tags: list[dict[str, str]], debt: str, plans: list[str]) -> None:
        shop.admin.put(f"{shop.project}/customer-schema", {"tags": tags, "fields": [
            {"key": "debt", "type": debt}, {"key": "plan", "type": "choice", "choices": plans}],
            "confirm": True})

    def schedule(**parts: object) -> str:
        path: str = shop.draft(segmentId=None, filter=parts, startAt=tomorrow)
        shop.admin.post(f"{path}/start")
        return path

    def status(path: str) -> tuple[str, str | None]:
        broadcast = shop.admin.get(path)
        return broadcast["state"], broadcast["problem"]

    tomorrow = log_time(shop.desk, days=1).isoformat(timespec="seconds")
    define([{"name": "vip"}, {"name": "old"}], "text", ["Pro", "Free"])
    kept = schedule(withoutTags=["old"], fields=[{"key": "plan", "op": "isNot", "value": "Pro"}])
    stopped = [
        schedule(withoutTags=["vip"]),
        schedule(fields=[{"key": "debt", "op": "isNotSet"}]),
        schedule(fields=[{"key": "plan", "op": "isNotSet"}]),
        schedule(fields=[{"key": "plan", "op": "isNot", "value": "Free"}])]
    define([{"name": "new", "previousName": "old"}], "number", ["Pro"])
    define([{"name": "vip"}, {"name": "new"}], "number", ["Pro", "Free"])
    wait_until("they stop", lambda: set(map(status, stopped)) == {("draft", "segmentOutdated")})
    assert status(kept) == ("scheduled", None)
    for path in stopped:
        assert shop.refusal("POST", f"{path}/start")[:2] == (409, "segment_outdated")
    shop.admin.put(stopped[0], {"filter": {"withoutTags": ["vip"]}})
    shop.admin.post(f"{stopped[0]}/start")
    assert status(stopped[0]) == ("scheduled", None)


def test_imported_customers_are_recipients_and_lists_follow_erasure(shop: Shop) -> None:
    standin, bot = shop.desk.standin, shop.desk.bot
    writer, imported = shop.customer(), new_user()
    standin.set_language(imported, "en")
    standin.customer_opens(bot, imported)
    file = f"telegramId\n{imported}\n".encode()
    headers = {**shop.admin.browser_headers(), "Content-Type": "text/csv"}
    response = request(shop.admin.url, "POST", f"{shop.project}/customers/import", headers, file)
    assert response.status == 200
    path = shop.draft(segmentId=None, audience="all", buttons=[
        {"label": "Shop", "url": "https://shop.example.com/"}, {"label": "Yes"}])
    assert shop.refusal("GET", f"{path}/customers?list=sent")[:2] == (409, "wrong_state")
    assert shop.admin.get(f"{path}/estimate")["recipients"] == 2
    shop.send(path)
    standin.press(bot, writer, "Yes")
    wait_until("the press counts", lambda: shop.admin.get(path)["presses"] == [None, 1])

    first = shop.admin.get(f"{path}/customers", list="sent", limit=1)
    assert (first["total"], first["unlisted"]) == (2, 0)
    rest = listed(shop, path, list="sent", cursor=first["next"])
    assert [int(first["items"][0]["telegramId"]), *rest] == sorted([writer, imported])
    [presser] = shop.admin.get(f"{path}/customers", list="pressed", button=1)["items"]
    session = shop.session(writer)
    assert (presser["session"], presser["name"]) == (session["id"], session["customer"]["name"])
    for query in ["", "list=revenue", "list=pressed", "list=pressed&button=0",
                  "list=pressed&button=-1", "list=pressed&button=99"]:
        assert shop.admin.attempt("GET", f"{path}/customers?{query}").status == 422, query

    ana = shop.desk.browser("Ana")
    for permissions, status in [(["broadcast"], 403), (["view", "manage"], 403),
                                (["view", "manage", "broadcast"], 200)]:
        shop.grant("Ana", *permissions)
        assert ana.attempt("GET", f"{path}/customers?list=sent").status == status

    [listing] = shop.admin.get(f"{shop.project}/customers/{writer}")["broadcasts"]
    assert (listing["lists"], listing["pressed"]) == (["sent", "answered"], ["Yes"])
    shop.admin.send("DELETE", f"{shop.project}/customers/{writer}")
    assert listed(shop, path, list="sent") == [imported]
    assert shop.admin.get(f"{path}/customers", list="pressed", button=1)["unlisted"] == 1


def test_a_button_names_a_customer_who_is_known_by_id(shop: Shop) -> None:
    standin, bot, user = shop.desk.standin, shop.desk.bot, new_user()
    standin.set_language(user, "pt")
    standin.customer_opens(bot, user)
    shop.admin.patch(f"{shop.project}/customers/{user}/profile", {"tags": ["vip"]})
    shop.send(shop.draft(buttons=[{"label": "Yes"}]))
    [before] = shop.admin.get(f"{shop.project}/customers")["items"]
    assert not before["name"] and not before["language"]
    standin.press(bot, user, "Yes")
    [after] = shop.admin.get(f"{shop.project}/customers", fresh=1)["items"]
    assert after["name"] and after["language"] == "pt"
