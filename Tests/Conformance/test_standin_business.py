"""The fake Telegram server's Business accounts."""

import pytest
from chat_fixtures import ADA, BRUNO, OWNER, only
from driver.chats import ALL_RIGHTS, BusinessAccount


@pytest.fixture
def account(bot):
    account = bot.account()
    account.customer_writes(ADA, "Hello")
    return account


def to(account, person=ADA):
    return {"business_connection_id": account.connection_id, "chat_id": person}


def test_a_connection_shows_its_rights_until_it_is_disabled(bot):
    assert not bot.call("getMe")["can_connect_to_business"]
    account = bot.account()
    assert bot.call("getMe")["can_connect_to_business"]
    first = only(account, "business_connection")
    assert (first["user"]["id"], first["user_chat_id"], first["is_enabled"]) == (OWNER, OWNER, True)
    assert first["rights"] == dict.fromkeys(ALL_RIGHTS, True)
    assert bot.call("getBusinessConnection", business_connection_id=first["id"]) == first
    account.connect(rights=[])
    assert only(account, "business_connection") == {**first, "can_reply": False, "rights": {}}
    account.disconnect()
    last = only(account, "business_connection")
    assert (last["id"], last["is_enabled"], "rights" in last) == (first["id"], False, False)
    account.customer_writes(ADA, "Anybody?")
    assert account.updates == []
    assert bot.refusal("getBusinessConnection", business_connection_id="other") == (
        "400 Bad Request: business connection not found")


def test_a_reconnection_keeps_the_chats_and_disables_the_old_id(bot, account):
    old = to(account)
    account.reconnect()
    assert account.connection_id != old["business_connection_id"]
    assert bot.refusal("sendMessage", **old, text="x").endswith("BUSINESS_CONNECTION_INVALID")
    assert not bot.call("getBusinessConnection", **old)["is_enabled"]
    assert bot.call("sendMessage", **to(account), text="x")["message_id"] == 2


def test_each_writer_is_marked(bot, account):
    def marks():
        message = only(account, "business_message")
        assert (message["chat"]["id"], message["business_connection_id"]) == (
            ADA, account.connection_id)
        return (message["from"]["id"], message.get("is_from_offline"),
                message.get("sender_business_bot", {}).get("id"))

    assert marks() == (ADA, None, None)
    account.owner_writes(ADA, kind="photo", media_group_id="7", reply_to=1, quote="llo")
    assert marks() == (OWNER, None, None)
    assert only(account, "business_message")["quote"] == {
        "text": "llo", "position": 2, "is_manual": True}
    account.greets(ADA, "I am away")
    assert marks() == (OWNER, True, None)
    sent = bot.call("sendMessage", **to(account), text="Hi")
    account.echo(ADA, sent["message_id"])
    assert marks() == (OWNER, None, bot.id) and only(account, "business_message") == sent
    assert [each["from"] for each in account.chat(ADA)] == ["customer", "owner", "owner", "bot"]


def test_either_side_edits_and_deletes(account):
    for message, author in (1, ADA), (account.owner_writes(ADA, "Hi"), OWNER):
        account.edit(ADA, message, "Changed")
        edited = only(account, "edited_business_message")
        assert (edited["from"]["id"], edited["text"]) == (author, "Changed") and edited["edit_date"]
    account.delete(ADA, 1, 2)
    deleted = only(account, "deleted_business_messages")
    assert (deleted["chat"]["id"], deleted["message_ids"]) == (ADA, [1, 2])
    assert all(each["deleted"] for each in account.chat(ADA))


def test_the_chat_with_the_bot_is_another_chat(bot, account):
    assert bot.refusal("sendMessage", chat_id=ADA, text="x") == (
        "403 Forbidden: bot can't initiate conversation with a user")
    assert bot.standin.customer_opens(bot.name, ADA)["message_id"] == 1
    bot.call("sendMessage", chat_id=ADA, text="As the bot")
    bot.call("sendMessage", **to(account), text="As the owner")
    bot.call("deleteMessage", **to(account), message_id=2)
    assert [each["text"] for each in account.replies(ADA)] == ["As the owner"]
    assert bot.standin.chat(bot.name, ADA)[1]["deleted"]
    assert [each.get("business_connection_id") for each in bot.standin.calls(bot.name)[1:3]] == [
        None, account.connection_id]


def test_the_bot_sends_files_edits_types_reads_and_deletes(bot, account):
    account.customer_writes(ADA, kind="photo")
    photo = {"type": "photo", "media": account.chat(ADA)[-1]["file_id"]}
    album = bot.call("sendMediaGroup", **to(account), media=[photo, photo])
    assert {each["business_connection_id"] for each in album} == {account.connection_id}
    sent = bot.call("sendMessage", **to(account), text="x", reply_parameters={"message_id": 99})
    assert "reply_to_message" not in sent
    bot.call("editMessageText", **to(account), message_id=sent["message_id"], text="y")
    for message, error in (1, "MESSAGE_AUTHOR_REQUIRED"), (99, "MESSAGE_ID_INVALID"):
        assert bot.refusal(
            "editMessageText", **to(account), message_id=message, text="y").endswith(error)
    bot.call("sendChatAction", **to(account), action="typing")
    bot.call("readBusinessMessage", **to(account), message_id=2)
    bot.call("deleteBusinessMessages", business_connection_id=account.connection_id,
             message_ids=[each["message_id"] for each in album])
    screen = account.screen(ADA)
    assert (screen["actions"], screen["read_up_to"]) == (["typing"], 2)
    assert [each["text"] for each in account.replies(ADA)] == ["y"]


def test_only_the_customers_messages_open_the_window(bot, account):
    account.age(ADA, 86_000)
    sent = bot.call("sendMessage", **to(account), text="x")["message_id"]
    account.age(ADA, 400)
    for person in ADA, BRUNO:
        account.owner_writes(person, "Are you there?")
        for method in "sendMessage", "editMessageText", "sendChatAction", "readBusinessMessage":
            assert bot.refusal(
                method, **to(account, person), text="y", message_id=sent, action="typing",
            ) == "400 Bad Request: BUSINESS_PEER_USAGE_MISSING"
    assert bot.call("deleteBusinessMessages", **to(account), message_ids=[sent])
    account.customer_writes(ADA, "Yes")
    assert bot.call("sendMessage", **to(account), text="y")


def test_a_paused_chat_sends_nothing_and_accepts_nothing(bot, account):
    account.pause(ADA)
    account.customer_writes(ADA, "Hello?")
    assert account.updates == []
    assert bot.refusal("sendMessage", **to(account), text="x").endswith("BUSINESS_PEER_INVALID")
    account.resume(ADA)
    assert bot.call("sendMessage", **to(account), text="x")


@pytest.mark.parametrize(("right", "method", "message"), [
    ("can_reply", "sendMessage", 0), ("can_read_messages", "readBusinessMessage", 1),
    ("can_delete_sent_messages", "deleteBusinessMessages", 2),
    ("can_delete_all_messages", "deleteBusinessMessages", 1)])
def test_a_call_needs_its_right(bot, account, right, method, message):
    bot.call("sendMessage", **to(account), text="x")
    arguments = {**to(account), "text": "x", "message_id": message, "message_ids": [message]}
    account.connect(ALL_RIGHTS[:ALL_RIGHTS.index(right)])
    assert bot.refusal(method, **arguments) == "400 Bad Request: BOT_ACCESS_FORBIDDEN"
    account.connect([right])
    assert bot.call(method, **arguments)


@pytest.mark.parametrize(("method", "arguments", "error"), [
    ("sendMessage", {"chat_id": ""}, "chat identifier is empty"),
    ("sendMessage", {"chat_id": "@ada"}, "chat identifier must be a valid Integer"),
    ("sendMessage", {"chat_id": -5}, "chat must be a private chat"),
    ("sendMessage", {"chat_id": OWNER}, "messages must not be sent to self"),
    ("sendMessage", {"chat_id": BRUNO}, "BUSINESS_PEER_INVALID"),
    ("deleteBusinessMessages", {}, "message identifiers are not specified"),
    ("deleteBusinessMessages", {"message_ids": [0]}, "invalid message identifier specified"),
    ("deleteBusinessMessages", {"message_ids": [1] * 101},
     "too many message identifiers specified")])
def test_wrong_arguments(bot, account, method, arguments, error):
    assert bot.refusal(method, **{**to(account), "text": "x", **arguments}) == (
        f"400 Bad Request: {error}")


def test_updates_are_queued_if_their_kind_is_allowed(bot):
    account = BusinessAccount(bot.standin, bot.name, OWNER)
    account.connect()
    assert bot.poll(allowed_updates=["message", "edited_business_message"]) == account.updates != []
    account.customer_writes(ADA, "Discarded")
    assert account.updates == []
    account.edit(ADA, 1, "Kept")
    assert [each["edited_business_message"]["text"] for each in bot.poll()] == ["Kept"]
