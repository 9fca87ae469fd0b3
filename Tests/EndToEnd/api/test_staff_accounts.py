"""Agents link their Telegram accounts, and managers list colleagues."""

from collections.abc import Callable
from typing import Any

from connected_chats import client_group, enable_chats, new_person
from desk import Desk
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from held_levels import outcome
from markers import on_disk

OWN = "/me/telegram-account"


def open_link(desk: Desk, person: int, url: str, wanted: str) -> None:
    desk.standin.customer_opens(desk.bot, person)
    desk.write(person, f"/start {url.partition('?start=')[2]}")
    wait_until(f"the bot says {wanted}", lambda: any(
        wanted in message.get("text", "") for message in desk.standin.chat(desk.bot, person)))


def test_a_link_makes_an_account_the_agents_and_leaves_no_trace(
        new_desk: Callable[..., Desk]) -> None:
    desk = new_desk("Ana", project={"botProgram": {"enabled": True}})
    ana, person = desk.browser("Ana"), new_person(desk, "Ana Lee")
    assert ana.get(f"/api/v1{OWN}") == {"account": None, "projects": []}
    assert outcome(ana, "POST", f"{OWN}/link", {}) == "invalid"
    enable_chats(desk)
    url = ana.post(f"/api/v1{OWN}/link", {})["url"]
    assert url.startswith(f"https://t.me/{desk.bot}?start=rh-link-")

    open_link(desk, person, url, "is now linked")
    assert ana.get(f"/api/v1{OWN}", fresh=1)["account"]["telegramId"] == str(person)
    open_link(desk, new_person(desk), url, "expired or was already used")
    assert desk.exported() == []
    assert BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token).call("getUpdates") == []
    secret = url.rpartition("-")[2]
    assert not on_disk(desk.cluster, {"text": secret.encode(), "bytes": bytes.fromhex(secret)})

    group = client_group(desk)
    group.write(new_person(desk), "Is anybody there?")
    group.write(person, "Yes")
    answer = desk.admin.history(group.session()["id"])[-1]
    assert (answer["from"], answer["agent"]["id"]) == ("staff", desk.ids["Ana"])

    path = f"/agents/{desk.ids['Ana']}/telegram-account"
    assert outcome(ana, "DELETE", path) == "forbidden"
    assert outcome(ana, "DELETE", OWN) == 204
    assert ana.get(f"/api/v1{OWN}")["account"] is None
    assert outcome(desk.admin, "DELETE", path) == 204


def test_managers_list_and_remove_colleagues(new_desk: Callable[..., Desk]) -> None:
    desk = new_desk("Ana")
    group, person = client_group(desk), new_person(desk)
    colleagues = f"/projects/{desk.id}/colleagues"
    path = f"{colleagues}/{person}"

    def listed() -> list[tuple[Any, ...]]:
        return [(each["telegramId"], each["name"], each["source"])
                for each in desk.admin.get(f"/api/v1{colleagues}")["items"]]

    assert outcome(desk.browser("Ana"), "PUT", path, {}) == "forbidden"
    assert outcome(desk.browser("Ana"), "GET", colleagues) == "forbidden"
    assert outcome(desk.admin, "PUT", path, {"agent": "999999999"}) == "invalid"
    desk.admin.put(f"/api/v1{path}", {"name": "Bo"})
    assert (str(person), "Bo", "listed") in listed()
    group.write(person, "Good morning")
    assert group.session()["state"] == "completed"

    assert [outcome(desk.admin, "DELETE", path) for _ in range(2)] == [204, "not_found"]
    group.write(person, "I have a question")
    assert group.session()["state"] != "completed"
    audit = desk.admin.get("/api/v1/audit", project=desk.id)["items"]
    assert [line["act"] for line in audit[:2]] == ["changedColleagues"] * 2
