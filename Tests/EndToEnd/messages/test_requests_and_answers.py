"""Which messages in Telegram are requests, which are answers, and which are neither."""

import itertools
import json
import time
from datetime import datetime

import pytest
from connected_chats import business_account, client_group, forum, new_person
from desk import new_update_id
from driver.waiting import wait_until

NUMBERS = itertools.count(10_000)
FILE = {"file_id": "a", "file_unique_id": "u"}
BOT = {"id": 7, "is_bot": True, "first_name": "Other"}
# What a member of a group sends on purpose. All other types that aiogram knows are service
# messages, so a type that it adds fails the test until it is listed here or in the decoder.
WRITTEN = {
    "text", "rich_message", "animation", "audio", "document", "live_photo", "paid_media", "photo",
    "sticker", "story", "video", "video_note", "voice", "checklist", "checklist_tasks_added",
    "checklist_tasks_done", "contact", "dice", "game", "poll", "poll_option_added",
    "poll_option_deleted", "venue", "location", "invoice", "users_shared", "user_shared",
    "chat_shared", "gift", "unique_gift", "gift_upgrade_sent", "passport_data", "giveaway",
    "giveaway_winners", "web_app_data"}


@pytest.fixture(scope="module")
def desk(shared_desk):
    return shared_desk("Ana", permissions=("view", "reply"), project={"messagesPerMinute": 0})


def post(desk, chat, sender, kind="message", update=None, **fields):
    """Delivers a message in a chat, which is a group or a person's ID. Returns its number."""
    place = {"id": chat, "type": "private"} if isinstance(chat, int) else {
        "id": chat.chat_id, "type": "supergroup", "title": "Acme"}
    user = sender if isinstance(sender, dict) else {"id": sender, "first_name": "Ada"}
    message = {"message_id": next(NUMBERS), "date": int(time.time()), "chat": place,
               "from": user, **fields}
    body = json.dumps({"update_id": update or new_update_id(), kind: message}).encode()
    assert desk.post_update(body).status == 200
    return message["message_id"]


def colleague(desk, **names):
    person = new_person(desk, "Bo", **names)
    desk.admin.put(f"/api/v1/projects/{desk.id}/colleagues/{person}", {"name": "Bo", **names})
    desk.wait_known()
    return person


def complete(desk, session):
    desk.admin.act(session, "complete")


def messages(desk, session):
    return [item for item in desk.admin.history(session["id"]) if item["kind"] == "message"]


@pytest.mark.quick
def test_only_a_text_file_or_voice_message_of_a_colleague_answers(desk):
    group, client, bo = client_group(desk), new_person(desk), colleague(desk)
    for content, answers in [
            ({"text": "Yes"}, True), ({"voice": FILE}, True), ({"document": FILE}, True),
            ({"sticker": FILE}, False), ({"animation": FILE, "document": FILE}, False),
            ({"checklist_tasks_done": {}}, False), ({"hologram": {}}, False),
            ({"text": "/a", "entities": [{"type": "bot_command", "offset": 0, "length": 2}]},
             False),
            ({"text": "Weekly news", "is_from_offline": True}, False),
            ({"text": "A joke", "forward_origin": {"type": "hidden_user", "date": 1}}, False)]:
        group.write(client, "Any news?")
        post(desk, group, bo, **content)
        session = group.session()
        assert (session["unansweredSince"] is None) is answers, content
        assert messages(desk, session)[-1]["staff"]["isAnswer"] is answers, content


def test_no_service_message_that_aiogram_knows_is_a_request(desk):
    from aiogram.enums import ContentType  # The quick tier does not install it.

    group, client = client_group(desk), new_person(desk)
    for field in {each.value for each in ContentType} - {"any", "unknown"}:
        value = "Hi" if field == "text" else 1 if field.startswith("migrate_") else {}
        post(desk, group, client, **{field: value})
    assert {item["messageKind"] for item in messages(desk, group.session())} == WRITTEN


@pytest.mark.parametrize("kind", ["private", "business", "group"])
def test_an_edit_with_unchanged_content_changes_nothing(desk, kind):
    chat = client = new_person(desk)
    name, more = "message", {}
    if kind == "group":
        chat = client_group(desk)
    elif kind == "business":
        name = "business_message"
        more = {"business_connection_id": business_account(desk).connection_id}
    else:
        desk.standin.customer_opens(desk.bot, client)
    number = post(desk, chat, client, name, caption="Two", document=FILE, **more)
    path = "/api/v1/sessions/" + desk.admin.sessions("all", project=desk.id, fresh=1)[0]["id"]

    def changes(caption, **file):
        before = desk.admin.get(path, fresh=1)["updatedAt"]
        post(desk, chat, client, f"edited_{name}", message_id=number, caption=caption,
             edit_date=int(time.time()), document={**FILE, **file}, **more)
        return desk.admin.get(path, fresh=1)["updatedAt"] != before

    assert not changes("Two", file_id="another reference")
    assert [changes(text) for text in ("Three", "Three", "Two")] == [True, False, True]
    assert changes("Two", file_id="b", file_unique_id="v")


def test_an_edit_that_nobody_would_see_is_a_request(desk):
    group, client = client_group(desk, approve=False), new_person(desk)
    number = group.write(client, "Two chairs")
    group.approve()
    for text in ("Three chairs", "Four chairs"):
        post(desk, group, client, "edited_message", text="Got a reaction", date=1)
        assert group.session() is None or group.session()["state"] == "completed"
        group.edit(number, text)
        session = group.session()
        assert session["unansweredSince"] and messages(desk, session)[-1]["text"] == text
        group.write(colleague(desk), "Noted")
        complete(desk, group.session())


def test_another_bot_in_a_business_chat_neither_asks_nor_answers(desk):
    account, client = business_account(desk), new_person(desk)
    account.customer_writes(client, "Any news?")
    for chat in (BOT["id"], client):
        post(desk, chat, BOT, "business_message", text="Beep",
             business_connection_id=account.connection_id)
    assert account.session(BOT["id"])["state"] == "completed"
    assert account.session(client)["unansweredSince"]


def test_owners_are_colleagues_in_groups_and_to_each_other(desk):
    maria, tom, group = business_account(desk), business_account(desk, "Tom"), client_group(desk)
    group.write(new_person(desk), "Any news?")
    group.write(maria.owner, "Tomorrow")
    assert group.session()["unansweredSince"] is None
    maria.customer_writes(tom.owner, "Lunch?")
    assert maria.session(tom.owner)["state"] == "completed"


def test_a_topic_keeps_its_announced_name(desk):
    group = forum(desk)
    topic = group.create_topic("Bills")
    group.rename_topic(topic, "Billing")
    group.write(new_person(desk), "Hello", topic=topic)
    assert group.session(topic)["customer"]["name"] == "Acme / Billing"


def test_a_colleagues_message_shows_that_a_topic_was_not_deleted(desk):
    group = forum(desk)
    topic = group.create_topic("Billing")
    group.write(new_person(desk), "Hello", topic=topic)
    desk.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 400, "count": 1,
        "description": "Bad Request: message thread not found"})
    desk.admin.post(f"/api/v1/sessions/{group.session(topic)['id']}/reply", {"text": "Hi"})
    wait_until("it counts as deleted", lambda: not group.session(topic)["sending"]["canReply"])
    group.write(colleague(desk), "Still here", topic=topic)
    assert group.session(topic)["sending"]["canReply"]


def test_a_group_can_open_sessions_only_for_mentions_and_replies(desk):
    group, client = client_group(desk, mentionsOnly=True), new_person(desk)
    bo = colleague(desk, username="bo_sales")
    chatter = group.write(client, "Lunch, @bo_sales_fan?")
    group.edit(chatter, "Dinner?")
    group.write(new_person(desk), "Yes", reply_to=chatter)
    assert group.session()["state"] == "completed"
    assert len(messages(desk, group.session())) == 2
    by_name = {"type": "text_mention", "offset": 0, "length": 2, "user": {"id": bo}}
    for ask in (lambda: group.write(client, f"/help@{desk.bot}"),
                lambda: group.write(client, "😀 @Bo_Sales, help"),
                lambda: post(desk, group, client, text="Bo?", entities=[by_name]),
                lambda: group.write(client, "This one", reply_to=group.write(bo, "An offer")),
                lambda: group.edit(chatter, "Dinner, @bo_sales?")):
        ask()
        group.write(bo, "Which size?")
        group.write(client, "Large")
        assert group.session()["unansweredSince"]
        complete(desk, group.session())
        group.write(client, "Nice")
        assert group.session()["state"] == "completed"


def test_a_mention_finds_a_colleague_under_their_newest_username(desk):
    group, client = client_group(desk, mentionsOnly=True), new_person(desk)
    for person in (colleague(desk), business_account(desk).owner):
        user = {"id": person, "first_name": "Bo", "username": f"new_{person}"}
        post(desk, group, user, text="Good morning")
        origin = {"type": "user", "date": 1, "sender_user": user}
        for request in ({"text": f"@new_{person}"},
                        {"text": "This one", "external_reply": {"origin": origin}}):
            post(desk, group, client, **request)
            assert group.session()["unansweredSince"], request
            complete(desk, group.session())


def test_a_username_is_learnt_in_any_served_chat(desk):
    group, client = client_group(desk, mentionsOnly=True), new_person(desk)
    bo, account = colleague(desk), business_account(desk)
    post(desk, client_group(desk), {"id": bo, "username": "bo_renamed"}, text="Hello")
    post(desk, client, {"id": account.owner, "username": "maria_renamed"}, "business_message",
         text="Hello", business_connection_id=account.connection_id)
    for mention in ("@bo_renamed", "@maria_renamed"):
        group.write(client, mention)
        assert group.session()["state"] != "completed", mention
        complete(desk, group.session())


def test_a_mention_counts_in_any_content_but_not_in_an_address(desk):
    group, client = client_group(desk, mentionsOnly=True), new_person(desk)
    bo = {"type": "text_mention", "user": {"id": colleague(desk, username="northwind")}}
    by_name = {**bo, "offset": 0, "length": 2}
    tasks = {"tasks": [{"id": 1, "text": "Bo", "text_entities": [by_name]}]}
    paragraph = {"type": "paragraph", "text": ["Hi ", {**bo, "text": "Bo"}]}
    bold = [{"type": "bold", "offset": place, "length": 1} for place in range(120)]
    email = [{"type": "email", "offset": 5, "length": 15}]
    for content, opens in [
            ({"rich_message": {"blocks": [paragraph]}}, True),
            ({"checklist": tasks}, True), ({"checklist_tasks_added": tasks}, True),
            ({"text": "a" * 120 + "Bo", "entities": [*bold, {**by_name, "offset": 120}]}, True),
            ({"text": "😀😀 a@northwind.com", "entities": email}, False),
            ({"text": "😀😀 a@northwind.com @northwind", "entities": email}, True),
            ({"text": "x.com/@northwind", "entities": [{"type": "url", "offset": 0, "length": 16}]},
             False)]:
        post(desk, group, client, **content)
        assert (group.session()["state"] != "completed") is opens, content
        if opens:
            complete(desk, group.session())


def test_an_edit_that_turns_a_name_into_a_mention_is_a_request_once(desk):
    group, client = client_group(desk, mentionsOnly=True), new_person(desk)
    by_name = {"type": "text_mention", "offset": 0, "length": 2, "user": {"id": colleague(desk)}}
    recent = {"message_id": post(desk, group, client, text="Bo, help")}
    # Reactions to a message from before the approval.
    old = {"message_id": 1, "date": int(time.time()) - 3 * 86_400}
    for message, opens in [(old, False), (old, False), (recent, True), (recent, False)]:
        post(desk, group, client, "edited_message", text="Bo, help", entities=[by_name], **message)
        assert (group.session()["state"] != "completed") is opens, message
        if opens:
            complete(desk, group.session())


def test_the_24_hours_begin_with_the_newest_original_of_an_edit(desk):
    account, person = business_account(desk), new_person(desk)
    now = int(time.time())
    for age, hours_left in [(25, -1), (20, 4), (23, 4)]:
        post(desk, person, person, "edited_business_message", text="Hello?", edit_date=now,
             date=now - age * 3600, business_connection_id=account.connection_id)
        sending = account.session(person)["sending"]
        closes = datetime.fromisoformat(sending["windowClosesAt"]).timestamp()
        assert (closes, sending["canReply"]) == (now + hours_left * 3600, hours_left > 0)


def test_an_answer_that_telegram_repeats_does_not_answer_a_later_request(desk):
    group, bo, number = client_group(desk), colleague(desk), new_update_id()
    group.write(new_person(desk), "Help")
    post(desk, group, bo, update=number, text="Good morning")
    assert len(messages(desk, group.session())) == 2
    assert group.session()["unansweredSince"]


def test_a_change_of_the_group_dates_its_open_session(desk):
    group = client_group(desk)
    group.write(new_person(desk), "Help")
    before = group.session()["updatedAt"]
    group.rename("Acme Ltd")
    assert group.session()["updatedAt"] > before


def test_a_reply_does_not_show_what_moderation_discarded(new_desk):
    desk = new_desk("Ana")
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "both", "action": "block"}]})
    group, client = client_group(desk), new_person(desk)
    for text in ("Chairs", "My casino"):
        group.write(client, "Look", reply_to=group.write(client, text))
    assert [each.get("repliedText") for each in messages(desk, group.session())] == [
        None, "Chairs", None]
