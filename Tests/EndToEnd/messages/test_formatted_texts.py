"""Formatting in automatic messages, menus and broadcasts, from the API to Telegram."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.menus import end, publish, store_picture
from hurrying import hurry_until
from test_broadcast_sending import Mailing
from test_wallets import TRON, moderation

BOLD = {"type": "bold", "offset": 0, "length": 2}
HI = {"default": {"text": "Hi all", "entities": [BOLD]}}


def link(url: str, offset: int = 0) -> dict[str, Any]:
    return {"type": "text_link", "offset": offset, "length": 2, "url": url}


def only(*entities: dict[str, Any]) -> dict[str, Any]:
    return {"default": {"entities": list(entities)}}


@pytest.fixture(scope="module")
def cluster(module_cluster: Any) -> Any:
    return module_cluster(own_telegram=True)


@pytest.fixture
def desk(cluster: Any) -> Iterator[Any]:
    desk: Any = Desk(cluster, cluster.standin, ["Ana"])
    desk.project = f"/api/v1/projects/{desk.id}"
    desk.standin.configure(desk.bot, rate_limited=False)
    yield desk
    desk.close()


def received(desk: Any, user: int) -> tuple[str, Any]:
    """The text and entities of the bot's first message."""
    message = hurry_until(desk, "the bot writes", lambda: next(
        (each for each in desk.standin.chat(desk.bot, user) if each["from"] == "bot"), None))
    return message.get("text") or message["caption"], message.get("entities")


def greeting(desk: Any, user: int | None = None) -> tuple[str, Any]:
    user = user or new_user()
    desk.standin.customer_opens(desk.bot, user)
    desk.write(user, "Hello")
    return received(desk, user)


def test_a_welcome_is_formatted_and_goes_plain_if_telegram_refuses(desk: Any) -> None:
    desk.admin.put(f"{desk.project}/customer-schema", {
        "fields": [{"key": "city", "label": "City", "type": "text"}]})
    desk.admin.put(f"{desk.project}/desk", {
        "welcome": "{customer.city|😀} go", "formatting": {
            "welcome": only(link("https://a.example/", 19))}})
    assert greeting(desk) == ("😀 go", [link("https://a.example/", 3)])
    assert "https://a.example/" in str(desk.admin.get("/api/v1/audit")["items"][0])
    desk.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "count": 1, "code": 400,
        "description": "Bad Request: ENTITIES_TOO_LONG"})
    user = new_user()
    assert greeting(desk, user) == ("😀 go", None)
    session = desk.session_of(user)["id"]
    hurry_until(desk, "the history has the plain text", lambda: [
        item.get("entities") for item in desk.admin.history(session)
        if item.get("text") == "😀 go"] == [None])


def test_a_caption_is_formatted_in_an_upload_and_with_a_known_file(desk: Any) -> None:
    mailing = Mailing(desk, 1, text="Hi all", formatting=HI,
                      fileId=store_picture(desk.admin, desk.id, "a.png"))
    mailing.do("start")
    assert received(desk, mailing.users[0]) == ("Hi all", [BOLD])
    picture = desk.admin.get(mailing.path)["fileId"]
    publish(desk.admin, desk.id, {"start": "a", "steps": [
        {**end("a", "Hi all"), "picture": picture, "formatting": HI}]})
    assert greeting(desk) == ("Hi all", [BOLD])


def test_a_partial_update_keeps_the_formatting_of_unchanged_texts(desk: Any) -> None:
    texts, broadcast = f"{desk.project}/desk", Mailing(desk, 0).path

    def save(text: str, formatting: Any = None) -> list[Any]:
        own = {} if formatting is None else {"formatting": formatting}
        nested = {name: {"welcome": value} for name, value in own.items()}
        book = desk.admin.put(texts, {"welcome": text, **nested})
        content = desk.admin.put(broadcast, {"text": text, **own})
        assert [book["welcome"], content["text"]] == [text] * 2
        return [book.get("formatting", {}).get("welcome"), content.get("formatting")]

    for text, formatting, expected in [
            ("Hi all", None, HI), ("Other", None, None), ("O", HI, None), ("Hi all", {}, None)]:
        assert save("Hi all", only(BOLD)) == [HI] * 2
        assert save(text, formatting) == [expected] * 2


@pytest.mark.parametrize(("formatting", "field"), [
    (only({**BOLD, "length": 3}), ".default.entities"),
    (only({**BOLD, "type": "url"}), ".default.entities"),
    (only(link("http://wiki/")), ".default.entities[0].url"),
    (only(*[link("https://a.example/" + "a" * 2000)] * 5), ".default.entities"),
    ({"zh": {"entities": [BOLD]}}, ""),
])
def test_bad_formatting_names_its_field(desk: Any, formatting: Any, field: str) -> None:
    refused = desk.admin.attempt("PUT", f"{desk.project}/desk", {
        "welcome": "Hi", "formatting": {"welcome": formatting}})
    assert (refused.status, refused.json()["field"]) == (422, f"formatting.welcome{field}")


def test_moderation_sees_link_targets_and_fallbacks(desk: Any) -> None:
    broadcast = Mailing(desk, 0).path
    rule = {"text": "casino", "match": "word", "direction": "out", "action": "block"}
    desk.admin.put(moderation(desk), {"rules": [rule], "wallets": {"action": "block"}})
    hidden = only(link(f"https://a.example/{TRON}"))
    texts = f"{desk.project}/desk?checkWallets=true"
    desk.admin.put(texts, {"welcome": "Hi"})
    desk.admin.put(f"{desk.project}/menu/draft", {
        "start": "a", "steps": [{**end("a", "Hi"), "formatting": hidden}]})
    refusals = [desk.admin.attempt(*request).json() for request in [
        ("PUT", texts, {"formatting": {"welcome": hidden}}),
        ("POST", f"{desk.project}/menu/publish?checkWallets=true", {}),
        ("PUT", broadcast, {"formatting": hidden}),
        ("PUT", broadcast, {"formatting": only(link("https://a.example/casino"))}),
        ("PUT", broadcast, {"text": "cas{customer|ino}"})]]
    assert [(each["code"], each["field"]) for each in refusals] == [
        ("text_blocked", field) for field in ("welcome", "steps[0].text", "text", "text", "text")]


def test_an_import_restores_and_removes_formatting(desk: Any, tmp_path: Path) -> None:
    def set_up(formatting: Any) -> None:
        desk.admin.put(f"{desk.project}/desk", {
            "welcome": "Hi all", "formatting": {"welcome": formatting}})
        publish(desk.admin, desk.id, {"start": "a", "steps": [
            {**end("a", "Hi all"), "formatting": formatting}]})

    def exported() -> Any:
        projects = admin_json(desk.cluster, "export")["projects"]
        return [each for each in projects if each["botUsername"] == desk.bot]

    documents = []
    for formatting in (HI, {}):
        set_up(formatting)
        documents.append(exported())
    [formatted], [plain] = documents
    assert formatted["desk"]["formatting"] == {"welcome": HI}
    assert "formatting" not in str(plain)
    file = tmp_path / "export.json"
    for wanted, change in ((formatted, {}), (plain, {"formatting": {}})):
        project = {**wanted, "desk": {**wanted["desk"], **change}}
        file.write_text(json.dumps({"roundhouse": 1, "projects": [project]}))
        admin_json(desk.cluster, "import", file)
        assert exported() == [wanted]
