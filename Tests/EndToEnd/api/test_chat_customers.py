"""The customers of Business accounts and groups in responses, events, lists and reports."""

import csv
import io
import json
from collections.abc import Callable
from typing import Any

import pytest
from connected_chats import business_account, forum, new_person
from desk import Desk
from driver.api import request
from driver.processes import Cluster
from driver.standin import StandIn
from driver.waiting import wait_until
from held_levels import outcome
from hook_receiver import Receiver

Json = dict[str, Any]


class Shop:
    """One person who writes to the bot, to a Business account and in a forum's topic."""

    def __init__(self, desk: Desk) -> None:
        self.desk, self.admin, self.path = desk, desk.admin, f"/api/v1/projects/{desk.id}"
        self.person = new_person(desk, "Ida Berg")
        self.account, self.group = business_account(desk), forum(desk)
        self.admin.put(f"{self.path}/customer-schema", {"fields": [], "tags": [
            {"name": "Key account", "prefer": {"agents": [desk.ids["Ben"]]}}]})
        self.admin.put(f"{self.group.path}/tags", {"tags": ["Key account"]})
        self.topic = self.group.create_topic("Billing")
        self.group.write(self.person, "Invoice?", topic=self.topic)
        self.account.customer_writes(self.person, "Price?")
        desk.write(self.person, "Hello")
        self.business = self.account.session(self.person)
        self.in_topic = self.group.session(self.topic)

    def customers(self, **query: object) -> dict[str, Json]:
        items = self.admin.get(f"{self.path}/customers", fresh=1, **query)["items"]
        return {each["kind"]: each for each in items}


@pytest.fixture(scope="module")
def node(module_cluster: Callable[..., Cluster], standin: StandIn) -> Cluster:
    return module_cluster(nodes=1, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


@pytest.fixture(scope="module")
def shop(shared_desk: Callable[..., Desk], node: Cluster) -> Shop:
    desk = shared_desk("Ana", "Ben", on=node, permissions=("view", "reply"))
    desk.open_consoles()
    return Shop(desk)


def test_sessions_and_profiles_say_who_the_customer_is(shop: Shop) -> None:
    private = shop.desk.session_of(shop.person)
    assert [(each["customer"]["kind"], each["customer"]["telegramId"])
            for each in (private, shop.business, shop.in_topic)] == [
        ("private", str(shop.person)), ("business", str(shop.person)),
        ("group", str(shop.group.chat_id))]
    assert "chat" not in private
    assert shop.in_topic["chat"] == {
        "id": shop.group.id, "title": "Acme", "topic": {"id": str(shop.topic), "name": "Billing"}}
    assert sorted(each["kind"] for each in shop.desk.exported()) == ["business", "group", "private"]
    profile = shop.admin.get(f"{shop.path}/customers/{shop.in_topic['customer']['id']}/profile")
    assert (profile["kind"], profile["chatTags"]) == ("group", ["Key account"])
    unknown = f"/projects/{shop.desk.id}/customers/{2 ** 52 + 1}/profile"
    assert outcome(shop.admin, "PATCH", unknown, {"tags": []}) == "not_found"


def test_a_groups_tag_routes_its_first_message(shop: Shop) -> None:
    assert shop.in_topic["owner"]["name"] == "Ben"
    assert shop.admin.get(f"{shop.group.path}/tags") == {"tags": ["Key account"]}
    path = f"{shop.group.path}/tags".removeprefix("/api/v1")
    assert outcome(shop.admin, "PUT", path, {"tags": ["Unknown"]}) == "invalid"
    assert outcome(shop.desk.browser("Ana"), "PUT", path, {"tags": []}) == "forbidden"


def test_events_have_the_kind_and_no_names_without_content(shop: Shop) -> None:
    receiver = Receiver()
    try:
        shop.admin.post(f"{shop.path}/hooks", {"url": receiver.url, "events": ["message.received"]})
        shop.group.write(shop.person, "Any news?", topic=shop.topic)
        session = wait_until("the event", receiver.taken)[0].document["data"]["session"]
    finally:
        receiver.close()
    assert (session["kind"], session["telegramId"]) == ("group", str(shop.group.chat_id))
    assert session["chat"] == {"id": shop.group.id, "topic": {"id": str(shop.topic)}}


def test_a_telegram_id_finds_its_chats(shop: Shop) -> None:
    def found(**query: object) -> set[str]:
        items = shop.admin.get("/api/v1/search", project=shop.desk.id, **query)["items"]
        return {each["session"]["customer"]["kind"] for each in items}

    assert set(shop.customers(text=shop.person)) == {"private", "business"}
    assert set(shop.customers(text=shop.group.chat_id)) == {"group"}
    wait_until("the index", lambda: found(text=shop.person) == {"private", "business"})
    assert found(text=shop.group.chat_id) == found(kind="group") == {"group"}


def test_reports_are_split_by_kind(shop: Shop) -> None:
    def opened(**query: object) -> int:
        return int(shop.admin.get(f"{shop.path}/numbers", fresh=1, **query)["all"]["opened"])

    assert [opened(), opened(kind="private"), opened(kind="group")] == [3, 1, 1]
    series = shop.admin.send("GET", f"{shop.path}/numbers/series?kind=business&format=csv")
    assert sum(int(row["opened"]) for row in csv.DictReader(io.StringIO(series.body.decode()))) == 1
    assert outcome(shop.admin, "GET", f"/projects/{shop.desk.id}/numbers?kind=forum") == "invalid"


def test_broadcasts_reach_only_the_private_chat(shop: Shop) -> None:
    segment = shop.admin.post(f"{shop.path}/segments", {"name": "All", "filter": {}})["id"]
    draft = shop.admin.post(
        f"{shop.path}/broadcasts", {"name": "Sale", "segmentId": segment, "text": "Sale"})
    project, number = f"/projects/{shop.desk.id}", shop.business["customer"]["id"]
    path = f"{project}/broadcasts/{draft['id']}"
    estimate = shop.admin.get(f"/api/v1{path}/estimate")
    assert (estimate["recipients"], estimate["excluded"]) == (1, 0)
    assert outcome(shop.admin, "POST", f"{path}/trial", {"telegramId": number}) == "invalid"
    assert outcome(shop.admin, "PUT", f"{project}/customers/{number}/subscription",
                   {"isUnsubscribed": True}) == "invalid"


def test_the_export_imports_back_without_creating_customers(shop: Shop) -> None:
    def imported(text: str) -> tuple[list[int], list[str]]:
        headers = {**shop.admin.browser_headers(), "Content-Type": "text/csv"}
        answer = request(
            shop.admin.url, "POST", f"{shop.path}/customers/import", headers, text.encode())
        lines = [json.loads(line) for line in answer.body.splitlines()]
        return ([lines[-1][name] for name in ("created", "updated", "unchanged")],
                [row["reason"] for line in lines for row in line["rejected"]])

    text = shop.admin.send("GET", f"{shop.path}/customers?format=csv&fresh=1").body.decode()
    rows = {row["chatKind"]: row for row in csv.DictReader(io.StringIO(text))}
    number = shop.business["customer"]["id"]
    assert (rows["business"]["telegramId"], rows["business"]["chatCustomerId"]) == (
        str(shop.person), f"#{number}")
    assert rows["group"]["telegramId"] == str(shop.group.chat_id)
    assert imported(text) == ([0, 0, 3], [])

    header = "telegramId,tags,chatCustomerId\n"
    assert imported(f"{header}1,New,#{number}\n1,New,#{2 ** 52 + 1}\n{number},New,\n") == (
        [0, 1, 0], ["invalid_id", "unknown_customer"])
    assert imported(f"telegramId,tags,chatKind\n{shop.person},New,business\n") == (
        [0, 0, 0], ["missing_chat_customer_id"])
    listed = shop.customers()
    assert (listed["business"]["id"], listed["business"]["tags"]) == (number, ["New"])
    assert listed["private"]["tags"] == []
