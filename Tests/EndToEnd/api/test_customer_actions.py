"""Actions on the customers of a filter, unsubscribing by staff, /stop, and names from presses."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import Api, request
from driver.menus import buttons, handover, publish
from driver.waiting import wait_until
from node_control import next_leader

Json = dict[str, Any]


class Shop:
    """A project with the customer tags VIP and Late."""

    def __init__(self, desk: Desk) -> None:
        self.desk, self.admin, self.path = desk, desk.admin, f"/api/v1/projects/{desk.id}"
        self.actions = f"{self.path}/customer-actions"
        self.admin.put(f"{self.path}/customer-schema",
                       {"tags": [{"name": "VIP"}, {"name": "Late"}]})

    def add(self, count: int) -> None:
        """Imports the customers from 1 on. The even ones are VIPs."""
        rows = b"".join(b"%d,%s\n" % (n, b"" if n % 2 else b"VIP") for n in range(1, count + 1))
        self.upload(b"telegramId,tags\n" + rows)
        wait_until("they are listed", lambda: self.customers()["total"] == count, 60)

    def upload(self, file: bytes) -> None:
        headers = {**self.admin.browser_headers(), "Content-Type": "text/csv"}
        request(self.admin.url, "POST", f"{self.path}/customers/import", headers, file)

    def customers(self, **query: object) -> Json:
        page: Json = self.admin.get(f"{self.path}/customers", order="id", **query)
        return page

    def finish(self, action: Json) -> Json:
        def ended() -> Json | None:
            found: Json = self.admin.get(f"{self.actions}/{action['id']}")
            return None if found["state"] == "running" else found
        result: Json = wait_until("the action ends", ended, 90)
        return result

    def run(self, action: str, **body: object) -> tuple[int, int]:
        """Returns how many customers were selected, and how many changed."""
        done = self.finish(self.admin.post(self.actions, {"action": action, **body}))
        assert (done["state"], done["examined"]) == ("done", done["total"])
        return done["total"], done["changed"]

    def acts(self) -> list[str]:
        lines = self.admin.get("/api/v1/audit", project=self.desk.id)["items"]
        return [line["act"] for line in lines]

    def subscription(self, user: int) -> str:
        return f"{self.path}/customers/{user}/subscription"


@pytest.fixture
def shop(new_desk: Callable[..., Desk]) -> Shop:
    return Shop(new_desk("Ana", "Wei"))


@pytest.mark.quick("CustomerActions")
def test_actions_change_exactly_the_listed_customers(shop: Shop) -> None:
    shop.add(10)
    assert shop.run("addTag", tag="Late", filter={"tags": ["VIP"]}) == (5, 5)
    assert shop.run("addTag", tag="Late", filter={"tags": ["VIP"]}) == (5, 0)
    assert shop.run("removeTag", tag="Late", filter={}, text="10") == (1, 1)
    segment = shop.admin.post(f"{shop.path}/segments", {"name": "a", "filter": {"tags": ["Late"]}})
    assert shop.run("unsubscribe", segment=segment["id"]) == (4, 4)
    page = shop.customers(unsubscribed="true", limit=3)
    assert page["total"] == 4
    assert [(each["telegramId"], each["unsubscribedBy"]) for each in page["items"]] == [
        ("2", "staff"), ("4", "staff"), ("6", "staff")]
    assert shop.customers(unsubscribed="false")["total"] == 6
    shop.desk.write(2, "/stop")
    assert shop.run("resubscribe", filter={}, unsubscribed=True) == (4, 3)
    assert shop.acts().count("startedCustomerAction") == 5
    assert len(shop.admin.get(shop.actions)["items"]) == 5


def test_an_imported_unsubscribe_outlasts_the_undoing_of_an_earlier_one(shop: Shop) -> None:
    shop.add(3)
    assert shop.run("unsubscribe", filter={}) == (3, 3)
    shop.desk.write(3, "/stop")
    shop.upload(b"telegramId,unsubscribed\n1,no\n2,yes\n3,yes\n")
    assert shop.run("resubscribe", filter={}) == (3, 1)
    assert [each.get("unsubscribedBy") for each in shop.customers()["items"]] == [
        None, "import", "customer"]


def test_a_doubtful_request_selects_nobody(shop: Shop) -> None:
    cases: list[tuple[Json, str]] = [
        ({}, "filter"), ({"filter": {"tag": ["VIP"]}}, "filter.tag"),
        ({"filter": {}, "txt": "a"}, "txt"), ({"filter": {"tags": ["x"]}}, "filter.tags[0]"),
        ({"segment": "1"}, "segment"), ({"filter": {}, "tag": "VIP"}, "tag"),
        ({"filter": {}, "action": "addTag", "tag": "x"}, "tag")]
    for body, field in cases:
        answer = shop.admin.attempt("POST", shop.actions, {"action": "unsubscribe", **body})
        assert (answer.status, answer.json()["field"]) == (422, field)
    refused = shop.desk.browser("Ana").attempt(
        "POST", shop.actions, {"action": "unsubscribe", "filter": {}})
    assert refused.status == 403 and shop.admin.get(shop.actions)["items"] == []


def test_an_action_on_evicted_customers_survives_the_leaders_death(
        new_cluster: Callable[..., Any], new_desk: Callable[..., Desk]) -> None:
    cluster, count = new_cluster(3, changes={"limits": {"evictionSeconds": 1}}), 2000
    shop, leader = Shop(new_desk(on=cluster)), cluster.wait_leader()
    shop.admin = shop.admin.at(next(node for node in cluster.nodes if node is not leader).url)
    shop.add(count)
    cluster.advance_until("the customers are evicted", lambda: (
        b"\nroundhouse_sessions_evicted %d\n" % count
        in request(f"http://{leader.operations}", "GET", "/metrics").body))
    body = {"action": "addTag", "tag": "Late", "filter": {}}
    action = shop.admin.post(shop.actions, body)
    assert shop.admin.attempt("POST", shop.actions, body).json()["code"] == "action_running"
    examined = wait_until("a batch is done", lambda: shop.admin.get(
        f"{shop.actions}/{action['id']}")["examined"], 30, every=0.02)
    leader.kill()
    assert examined < count
    next_leader(cluster)
    done = shop.finish(action)
    assert (done["state"], done["examined"], done["changed"]) == ("done", count, count)
    assert shop.customers(filter='{"tags":["Late"]}')["total"] == count
    assert shop.acts().count("startedCustomerAction") == 1


def test_an_action_ends_when_it_is_cancelled_or_loses_its_filter(shop: Shop) -> None:
    shop.add(2000)
    action = shop.admin.post(shop.actions, {"action": "unsubscribe", "filter": {}})
    assert shop.admin.post(f"{shop.actions}/{action['id']}/cancel")["state"] == "cancelled"
    action = shop.admin.post(
        shop.actions, {"action": "addTag", "tag": "VIP", "filter": {"withoutTags": ["Late"]}})
    shop.admin.put(f"{shop.path}/customer-schema", {"tags": [{"name": "VIP"}], "confirm": True})
    assert shop.finish(action)["state"] == "interrupted"
    assert shop.customers(unsubscribed="true")["total"] < 2000


def test_staff_unsubscribe_their_own_customers_and_cannot_undo_a_stop(shop: Shop) -> None:
    desk, user = shop.desk, new_user()
    desk.standin.customer_opens(desk.bot, user)
    desk.open_console("Ana")
    desk.write(user, "No more offers, please")
    ana, path = desk.browser("Ana"), shop.subscription(user)

    def change(api: Api, is_unsubscribed: bool) -> Any:
        return api.attempt("PUT", path, {"isUnsubscribed": is_unsubscribed})

    session = desk.session_of(user)["id"]
    assert change(desk.browser("Wei"), True).status == 404
    assert change(ana, True).json()["unsubscribedBy"] == "staff"
    assert change(ana, False).json() == {
        "telegramId": str(user), "isUnsubscribed": False, "unsubscribedBy": None}
    entry = shop.admin.get("/api/v1/audit", project=desk.id)["items"][0]
    assert [(each["field"], each["after"]) for each in entry["changes"]] == [
        (f"sessionSubscription {session}", "subscribed")]
    desk.write(user, "/STOP")
    assert desk.session_of(user)["lastMessage"]["text"] == "/STOP"
    assert desk.session_of(user)["customer"]["unsubscribedBy"] == "customer"
    refused = change(shop.admin, False)
    assert (refused.status, refused.json()["code"]) == (409, "unsubscribed_by_customer")


def test_a_stop_is_confirmed_and_a_press_names_the_customer(shop: Shop) -> None:
    desk, user, known_by_id = shop.desk, new_user(), new_user()
    desk.standin.customer_opens(desk.bot, user)
    desk.post_update(telegram.message_update(new_update_id(), user, "/stop", language="de"))
    wait_until("the confirmation", lambda: any(
        each.get("text") == "Sie sind abgemeldet." for each in desk.standin.chat(desk.bot, user)))
    assert shop.admin.get(shop.subscription(user), fresh=1)["unsubscribedBy"] == "customer"
    assert shop.admin.sessions("waiting", project=desk.id) == []

    shop.admin.patch(f"{shop.path}/customers/{known_by_id}/profile", {"tags": ["VIP"]})
    sender = {"id": known_by_id, "is_bot": False, "first_name": "Ida", "username": "ida",
              "language_code": "pt"}
    desk.post_update(telegram.update(new_update_id(), "callback_query", {
        "id": "1", "chat_instance": "1", "from": sender,
        "data": desk.standin.button(desk.bot, user, "Abonnieren")["data"]}))
    [listed] = shop.customers(filter='{"tags":["VIP"]}', fresh=1)["items"]
    assert (listed["name"], listed["username"], listed["language"]) == ("Ida", "ida", "pt")


def test_a_stop_ends_a_snooze(shop: Shop) -> None:
    desk, user = shop.desk, new_user()
    desk.standin.customer_opens(desk.bot, user)
    desk.open_console("Ana")
    desk.write(user, "Hello")
    session, until = desk.session_of(user), datetime.now(UTC) + timedelta(hours=1)
    ana, path = desk.browser("Ana"), f"/api/v1/sessions/{session['id']}"
    ana.post(f"{path}/reply", {"text": "I will write in an hour"})
    ana.act(session, "snooze", until=until.isoformat(timespec="milliseconds"))
    assert "snoozedUntil" in shop.admin.get(path)
    desk.write(user, "/stop")
    woken = shop.admin.get(path, fresh=1)
    assert "snoozedUntil" not in woken
    assert (woken["owner"]["name"], woken["lastMessage"]["text"]) == ("Ana", "/stop")
    assert woken["customer"]["unsubscribedBy"] == "customer"
    assert desk.standin.button(desk.bot, user, "Subscribe again")


def test_a_menu_button_names_a_customer_who_is_known_by_id(shop: Shop) -> None:
    desk, user, known_by_id = shop.desk, new_user(), 1
    publish(shop.admin, desk.id, {"start": "main", "steps": [
        buttons("main", "Hello", ("Person", "person")), handover("person")]})
    desk.wait_known()
    desk.standin.customer_opens(desk.bot, user)
    shop.add(1)
    desk.write(user, "/start")
    sender = {"id": known_by_id, "is_bot": False, "first_name": "Ida", "language_code": "pt"}
    button = desk.standin.button(desk.bot, user, "Person")
    desk.post_update(telegram.update(new_update_id(), "callback_query", {
        "id": "1", "chat_instance": "1", "from": sender, "data": button["data"],
        "message": {"message_id": button["message_id"], "date": 1,
                    "chat": {"id": known_by_id, "type": "private"}}}))
    listed = shop.customers(fresh=1)["items"][0]
    assert (listed["telegramId"], listed["name"], listed["language"]) == ("1", "Ida", "pt")
