"""Agents see what the customer sent: rich messages, origins, summaries, reactions and times."""

import datetime
import itertools
import json
import time

import pytest
from desk import new_update_id, new_user
from driver import telegram
from driver.waiting import wait_until

NUMBERS = itertools.count(1)
PERMISSIONS = ("view", "reply")
BO = {"id": 9, "is_bot": False, "first_name": "Bo", "last_name": "Lind", "username": "bolind"}
SHOP = {"id": -1009, "type": "channel", "title": "Parcel News", "username": "parcels"}
FAMILY = "👨‍👩‍👧‍👦"


@pytest.fixture(scope="module")
def desk(shared_desk):
    desk = shared_desk("Ana", permissions=PERMISSIONS)
    rules = [{"text": "giftcardz", "match": "word", "direction": "in", "action": "block"}]
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": rules})
    desk.wait_known()
    return desk


def post(desk, user, update="message", **fields):
    content = {
        "message_id": next(NUMBERS), "date": int(time.time()),
        "from": {"id": user, "is_bot": False, "first_name": "Kim", "language_code": "de"},
        "chat": {"id": user, "type": "private", "first_name": "Kim"}, **fields}
    assert desk.post_update(telegram.update(new_update_id(), update, content)).status == 200
    return content["message_id"]


def items(desk, user, kind="message"):
    history = desk.browser("Ana").history(desk.session_of(user)["id"])
    return [item for item in history if item["kind"] == kind and item["from"] == "customer"]


def shown(desk, **fields):
    """A new customer's only message, and its preview."""
    user = new_user()
    post(desk, user, **fields)
    [item] = items(desk, user)
    return item, desk.session_of(user)["lastMessage"]


def wait_found(desk, word):
    wait_until(f"search finds {word}", lambda: desk.browser("Ana").get(
        "/api/v1/search", text=word, project=desk.id)["items"], 20)


def paragraph(text):
    return {"type": "paragraph", "text": text}


def seconds(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def test_a_rich_message_shows_every_block(desk):
    caption = {"text": "Box", "credit": "Kim"}
    item, last = shown(desk, rich_message={"blocks": [
        {"type": "heading", "size": 1, "text": "🙂 Claim"},
        paragraph(["Parcel ", {"type": "bold", "text": {"type": "italic", "text": "48213"}}, " ",
                   {"type": "url", "text": "here", "url": "https://example.com/a"},
                   {"type": "custom_emoji", "alternative_text": "😡"},
                   {"type": "mathematical_expression", "expression": "x+y"},
                   {"type": "email_address", "text": " mail", "email_address": "k@example.com"}]),
        {"type": "list", "items": [
            {"label": "1.", "has_checkbox": True, "is_checked": True, "blocks": [
                paragraph("one"),
                {"type": "list", "items": [{"label": "-", "blocks": [paragraph("inner")]}]}]}]},
        {"type": "table", "caption": "Prices", "cells": [
            [{"text": "A", "is_header": True}, {"text": "B"}], [{}, {"text": "2"}]]},
        {"type": "details", "summary": "More", "blocks": [
            {"type": "blockquote", "blocks": [paragraph("said")], "credit": "Bo"}]},
        {"type": "divider"}, {"type": "anchor", "name": "top"},
        {"type": "collage", "blocks": [
            {"type": "photo", "photo": [{"file_id": "P"}], "caption": caption},
            {"type": "document", "document": {"file_id": "D", "file_name": "a.pdf"}}]},
        {"type": "map", "location": {"latitude": 1.5, "longitude": 2}},
        {"type": "buttons", "buttons": [{"text": "Pay"}, {"text": "Quit"}]},
        {"type": "pre", "text": "x = 1", "language": "python"},
        {"type": "of_tomorrow", "text": "later"}]})
    assert item["text"].split("\n") == [
        "🙂 Claim", "Parcel 48213 here😡x+y mail (k@example.com)", "1. ☑ one", "- inner", "A | B",
        " | 2", "Prices", "More", "said", "— Bo", "———", "[Photo]", "Box", "— Kim",
        "[Document: a.pdf]", "[Location: 1.5, 2]", "[Pay] [Quit]", "x = 1", "later"]
    units = item["text"].encode("utf-16-le")
    assert {(e["type"], units[2 * e["offset"]:2 * (e["offset"] + e["length"])].decode("utf-16-le"))
            for e in item["entities"]} == {
        ("bold", "🙂 Claim"), ("bold", "48213"), ("italic", "48213"), ("text_link", "here"),
        ("bold", "A"), ("bold", "More"), ("blockquote", "said\n— Bo"), ("pre", "x = 1")}
    assert item["file"]["mimeType"] == "image/jpeg"
    assert "unsupported" not in item and "summary" not in item
    assert last["text"].startswith("🙂 Claim")
    wait_found(desk, "48213")


def test_a_huge_rich_message_is_cut_and_still_arrives(desk):
    item, _ = shown(desk, rich_message={"blocks": [paragraph(FAMILY * 4)] * 5000})
    assert 60_000 < len(item["text"].encode()) <= 64 << 10
    assert set(item["text"].replace(FAMILY, "")) == {"\n", "…"}


@pytest.mark.parametrize("fields", [
    {"rich_message": {"blocks": [{"type": "details", "blocks": [
        paragraph(["gift", {"type": "bold", "text": "cardz"}])]}]}},
    {"text": "Look", "quote": {"text": "giftcardz", "position": 0}},
    {"poll": {"question": "Which?", "options": [{"text": "giftcardz"}]}},
])
def test_moderation_reads_everything_that_is_shown(desk, fields):
    user = new_user()
    post(desk, user, **fields)
    assert desk.session_of(user) is None


@pytest.mark.parametrize("origin, expected", [
    ({"type": "user", "sender_user": BO}, {"name": "Bo Lind", "username": "bolind"}),
    ({"type": "hidden_user", "sender_user_name": "Nadia"}, {"name": "Nadia"}),
    ({"type": "chat", "sender_chat": {"id": -5, "title": "Club"}}, {"name": "Club"}),
    ({"type": "channel", "chat": SHOP, "author_signature": "Ed"},
     {"name": "Parcel News", "username": "parcels", "signature": "Ed"}),
])
def test_a_forwarded_message_names_its_origin(desk, origin, expected):
    item, last = shown(desk, text="Pay now", forward_origin={**origin, "date": 1_700_000_000})
    assert seconds(item["forwardedFrom"].pop("sentAt")) == 1_700_000_000
    assert item["forwardedFrom"] == {"type": origin["type"], **expected}
    assert item["text"] == "Pay now" and last["forwarded"]


def test_an_external_reply_and_its_quote_stay_apart_from_the_text(desk):
    quote = {"text": "zeppelin delivery"}
    item, _ = shown(desk, text="Is this true?", quote=quote, external_reply={
        "origin": {"type": "channel", "chat": SHOP, "date": 2**62},
        "document": {"file_id": "D", "file_name": "terms.pdf"}})
    assert (item["text"], item["quote"]) == ("Is this true?", "zeppelin delivery")
    assert item["externalReply"] == {
        "origin": {"type": "channel", "name": "Parcel News", "username": "parcels"},
        "summary": "Document: terms.pdf"}
    wait_found(desk, "zeppelin")


TASKS = [{"id": 1, "text": "Pack", "completion_date": 5}, {"id": 2, "text": "Ship"}]


@pytest.mark.parametrize("kind, value, text", [
    ("successful_payment",
     {"currency": "EUR", "total_amount": 1205, "invoice_payload": "giftcardz"},
     "Payment: 12.05 EUR\nInvoice payload: giftcardz"),
    ("successful_payment", {"currency": "JPY", "total_amount": 1205}, "Payment: 1205 JPY"),
    ("successful_payment", {"currency": "KWD", "total_amount": 5}, "Payment: 0.005 KWD"),
    ("ton_wallet_transfer",
     {"transaction_id": "T", "peer_address": "UQa", "amount": "1500000000", "comment": "giftcardz"},
     "Wallet transfer: 1.5 TON\nComment: giftcardz\nWallet address: UQa\nTransaction ID: T"),
    ("ton_wallet_transfer", {"amount": "-20000000000"}, "Wallet transfer: -20 TON"),
    ("ton_wallet_transfer", {"amount": "1"}, "Wallet transfer: 0.000000001 TON"),
    ("ton_wallet_transfer", {"amount": "many"}, "Wallet transfer"),
    ("widget", {"html": "<script>play()</script>"}, "Widget"),
    ("invoice", {"title": "Tea", "currency": "XTR", "total_amount": 50},
     "Invoice: Tea\n50 Telegram Stars"),
    ("poll", {"question": "When?", "options": [{"text": "Now", "voter_count": 2}, {"text": "No"}]},
     "Poll: When?\n• Now (2)\n• No"),
    ("checklist", {"title": "Move", "tasks": TASKS}, "Checklist: Move\n☑ Pack\n☐ Ship"),
    ("checklist_tasks_done", {"marked_as_done_task_ids": [2, 3], "checklist_message": {
        "checklist": {"title": "Move", "tasks": TASKS}}},
     "Checklist updated: Move\n☑ Ship\n☑ Task 3"),
    ("dice", {"emoji": "🎲", "value": 4}, "Dice: 🎲 4"),
    ("users_shared", {"users": [{"user_id": 7, "first_name": "Bo"}, {"user_id": 8}]},
     "Shared users: Bo, ID 7; ID 8"),
    ("chat_shared", {"chat_id": -5, "title": "Club"}, "Shared chat: Club, ID -5"),
    ("web_app_data", {"button_text": "Order", "data": '{"a":1}'}, 'Web app data: Order\n{"a":1}'),
    ("sticker", {"file_id": "S", "emoji": "😢"}, "Sticker: 😢"),
    ("story", {"chat": SHOP, "id": 1}, "Story: Parcel News (@parcels)"),
    ("gift", {"gift": {"star_count": 1}, "text": "Thanks"}, "Gift: 1 Telegram Star\nThanks"),
    ("passport_data", {"data": [{"type": "passport", "data": "secret"}]},
     "Telegram Passport data: passport"),
    ("poll", 7, "Poll"),
])
def test_other_content_has_a_summary(desk, kind, value, text):
    item, last = shown(desk, **{kind: value})
    assert (item["messageKind"], item["text"], item["summary"]) == (kind, text, True)
    assert "unsupported" not in item
    assert (last["text"], last["summary"]) == (text, True)


def test_a_widget_shows_its_caption(desk):
    item, _ = shown(desk, widget={"html": "<b>a</b>"}, caption="My score")
    assert item["text"] == "Widget\nMy score"


def test_a_waived_fee_opens_no_session(desk):
    user = new_user()
    post(desk, user, paid_messages_waived={})
    assert desk.session_of(user) is None


def test_an_expandable_quote_is_shown_once(desk):
    def quote(text, *paragraphs):
        return {"type": "expandable_blockquote", "text": text,
                "blocks": [paragraph(each) for each in paragraphs]}

    item, _ = shown(desk, rich_message={"blocks": [
        quote("one", "one"), quote("", "two", "three"), quote("four")]})
    assert item["text"] == "one\ntwo\nthree\nfour"


def test_typed_text_cannot_pass_for_a_summary(desk):
    item, last = shown(desk, text="Payment: 12.05 EUR")
    assert "summary" not in item and "summary" not in last


def test_a_refund_from_the_bot_joins_the_customers_history(desk):
    user, bot = new_user(), new_user()
    post(desk, user, text="Refund, please")
    post(desk, user, refunded_payment={"currency": "XTR", "total_amount": 75},
         **{"from": {"id": bot, "is_bot": True, "first_name": "Shop"}})
    assert items(desk, user)[1]["text"] == "Refund: 75 Telegram Stars"
    customer = desk.session_of(user)["customer"]
    assert (customer["name"], customer["language"]) == ("Kim", "de")
    assert desk.session_of(bot) is None


def test_a_reaction_is_shown_and_reopens_nothing(desk):
    user = new_user()
    number = post(desk, user, text="Thanks")
    path = f"/api/v1/sessions/{desk.session_of(user)['id']}"
    desk.browser("Ana").post(f"{path}/reply", {"text": "Welcome"})
    desk.browser("Ana").act(desk.session_of(user), "complete")
    for reactions in [[{"type": "emoji", "emoji": "👍"}], []]:
        post(desk, user, "message_reaction", message_id=number, new_reaction=reactions)
    assert [(item["text"], item["of"]) for item in items(desk, user, "reaction")] == [
        ("Reacted with 👍", "0"), ("Reaction removed", "0")]
    assert desk.session_of(user)["state"] == "completed"


def test_the_flood_limit_counts_by_the_time_of_writing(new_desk):
    desk = new_desk("Ana", permissions=PERMISSIONS, project={"messagesPerMinute": 10})
    patient, hasty, start = new_user(), new_user(), int(time.time()) - 7200
    dates = [start + 480 * number for number in range(15)]
    for number, date in enumerate(dates):
        post(desk, patient, text="Hello?", date=date)
        post(desk, hasty, text="Hello?", date=start + number)
    assert [seconds(item["writtenAt"]) for item in items(desk, patient)] == dates
    assert len(items(desk, hasty)) == 10 and len(items(desk, hasty, "flooded")) == 1


def test_a_wrong_date_changes_neither_time_nor_order(desk):
    user, now = new_user(), int(time.time())
    dates = [now + 10**6, 2**63 - 1, -2**63, 0, 1, "soon"]
    for date in dates:
        post(desk, user, text=str(date), date=date)
    found = items(desk, user)
    assert [item["text"] for item in found] == [str(date) for date in dates]
    assert all("writtenAt" not in item and abs(seconds(item["at"]) - now) < 60 for item in found)


@pytest.mark.parametrize("character", [FAMILY, "🇩🇪", "e\u0301", "कि", "\u1112\u1161\u11ab"])
def test_shortening_keeps_characters_whole_and_keeps_the_extension(desk, character):
    item, last = shown(desk, caption="ab" + character * 100, document={
        "file_id": "D", "file_name": "ab" + character * 100 + ".tar.gz"})
    assert last["text"] == "ab" + character * (158 // len(character.encode()))
    assert item["file"]["name"].replace(character, "") == "ab….tar.gz"
    assert len(item["file"]["name"].encode()) <= 255


def test_erasure_removes_origins_and_quotes(desk):
    user = new_user()
    post(desk, user, text="See", quote={"text": "Nadia's address"},
         forward_origin={"type": "hidden_user", "sender_user_name": "Nadia"})
    session = desk.session_of(user)["id"]
    assert "Nadia" in json.dumps(desk.browser("Ana").history(session))
    desk.admin.attempt("DELETE", f"/api/v1/projects/{desk.id}/customers/{user}")
    wait_until("the erasure", lambda: "Nadia" not in json.dumps(
        desk.browser("Ana").history(session)), 30)
