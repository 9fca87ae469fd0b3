"""The fake Telegram server's groups, supergroups and forums."""

import pytest
from aiogram_models import assert_known
from chat_fixtures import ADA, BRUNO, OWNER, only
from driver.chats import ControlError


def change(update, kind="my_chat_member"):
    return tuple(update[kind][f"{age}_chat_member"]["status"] for age in ("old", "new"))


@pytest.mark.parametrize(("kind", "removed"), [("group", "left"), ("supergroup", "kicked")])
def test_the_bot_is_added_promoted_and_removed(bot, kind, removed):
    group = bot.group(supergroup=kind == "supergroup")
    joined, service = group.updates
    assert change(joined) == ("left", "member")
    assert (service["message"]["chat"]["type"], group.chat_id < -10**12) == (
        kind, kind == "supergroup")
    assert [each["id"] for each in service["message"]["new_chat_members"]] == [bot.id]
    group.promote_bot()
    assert [change(each) for each in group.updates] == [("member", "administrator")]
    group.remove_bot()
    left, service = group.updates
    assert change(left) == ("administrator", removed)
    assert service["message"]["left_chat_member"]["id"] == bot.id
    group.write(ADA, "Unseen")
    assert group.updates == []
    assert bot.refusal("sendMessage", chat_id=group.chat_id, text="x") == (
        f"403 Forbidden: bot was kicked from the {kind} chat")
    assert bot.attempt("getChat", chat_id=group.chat_id).status == (200 if kind == "group" else 403)


def test_the_bot_leaves(bot):
    group = bot.group()
    bot.call("leaveChat", chat_id=group.chat_id)
    assert change(bot.poll()[0]) == ("member", "left")
    assert bot.refusal("sendMessage", chat_id=group.chat_id, text="x") == (
        "403 Forbidden: bot is not a member of the supergroup chat")


def test_a_restriction_concerns_the_kinds_that_it_names(bot):
    group = bot.group()
    group.write(ADA, kind="photo")
    arguments = {"chat_id": group.chat_id, "text": "x", "photo": group.chat()[-1]["file_id"]}
    group.restrict_bot(can_send_photos=False)
    member = only(group, "my_chat_member")["new_chat_member"]
    assert (member["can_send_messages"], member["can_send_photos"]) == (True, False)
    assert bot.call("sendMessage", **arguments)
    assert bot.refusal("sendPhoto", **arguments).endswith("rights to send photos to the chat")
    group.restrict_bot()
    assert bot.refusal("sendMessage", **arguments) == (
        "400 Bad Request: not enough rights to send text messages to the chat")
    with pytest.raises(ControlError, match="needs a supergroup"):
        bot.group(supergroup=False).restrict_bot()


def test_privacy_mode_changes_when_the_bot_is_added_again(bot):
    def arrives(text, **content):
        group.write(ADA, text, **content)
        return bool(group.updates)

    bot.configure(privacy_mode=True)
    assert not bot.call("getMe")["can_read_all_group_messages"]
    group = bot.group()
    own = bot.call("sendMessage", chat_id=group.chat_id, text="Hi")["message_id"]
    assert arrives("/help") and arrives(f"/help@{bot.name} me") and arrives("Hi", reply_to=own)
    assert not (arrives("Hello") or arrives(f"@{bot.name}") or arrives("/help@other_bot"))
    group.rename("Acme Inc.")
    assert only(group, "message")["new_chat_title"] == "Acme Inc."
    group.promote_bot()
    assert arrives("Hello")
    group.demote_bot()
    bot.configure(privacy_mode=False)
    assert bot.call("getMe")["can_read_all_group_messages"] and not arrives("Hello")
    group.remove_bot()
    group.add_bot()
    assert arrives("Hello")


@pytest.mark.parametrize("supergroup", [False, True])
def test_members_and_the_chat_as_aiogram_reads_them(bot, supergroup):
    from aiogram.types import ChatFullInfo, ResultChatMemberUnion
    from pydantic import TypeAdapter

    def status(user):
        member = bot.call("getChatMember", chat_id=group.chat_id, user_id=user)
        assert_known(TypeAdapter(ResultChatMemberUnion).validate_python(member))
        return member["status"]

    group = bot.group(supergroup=supergroup)
    assert_known(ChatFullInfo.model_validate(bot.call("getChat", chat_id=group.chat_id)))
    group.join(BRUNO)
    assert only(group, "message")["new_chat_members"][0]["id"] == BRUNO
    group.promote(ADA)
    group.leave(BRUNO)
    assert only(group, "message")["left_chat_member"]["id"] == BRUNO
    assert [status(user) for user in (OWNER, ADA, BRUNO, bot.id)] == [
        "creator", "administrator", "left", "member"]
    assert bot.call("getChatMemberCount", chat_id=group.chat_id) == 3
    assert [each["user"]["id"] for each in bot.call(
        "getChatAdministrators", chat_id=group.chat_id)] == [OWNER, ADA]


def test_chat_member_updates_need_a_subscription_and_an_administrator(bot):
    group = bot.group()
    bot.poll(allowed_updates=["chat_member"])
    group.join(ADA)
    assert group.updates == []
    group.promote_bot()
    group.leave(ADA)
    assert [change(each, "chat_member") for each in group.updates] == [("member", "left")]


def test_messages_in_the_name_of_a_chat(bot):
    def sender():
        message = only(group, "message")
        return (message["from"]["id"], message["sender_chat"]["type"],
                message.get("author_signature"), message.get("is_automatic_forward"))

    group = bot.group()
    group.write_anonymously("Hi", signature="Boss")
    assert sender() == (1087968824, "supergroup", "Boss", None)
    group.write_as_channel("Hi")
    assert sender() == (136817688, "channel", None, None)
    group.channel_posts("News")
    assert sender() == (777000, "channel", None, True)
    assert bot.call("getChat", chat_id=group.chat_id)["linked_chat_id"] == (
        group.chat()[-1]["author"])


def test_replies_edits_pins_and_deletions(bot):
    group = bot.group()
    first = group.write(ADA, "😀 Where is it?")
    second = group.write(BRUNO, "Here", reply_to=first, quote="Where")
    assert only(group, "message")["quote"]["position"] == 3
    group.write(ADA, "Thanks", reply_to=second)
    message = only(group, "message")
    assert (message["message_thread_id"], "is_topic_message" in message) == (first, False)
    assert message["reply_to_message"]["from"]["id"] == BRUNO
    group.edit(second, "There")
    assert only(group, "edited_message")["from"]["id"] == BRUNO
    group.pin(second)
    assert only(group, "message")["pinned_message"]["text"] == "There"
    group.delete(second)
    assert group.updates == []
    chat = {"chat_id": group.chat_id, "text": "x"}
    assert bot.refusal("sendMessage", **chat, reply_parameters={"message_id": second}).endswith(
        "message to be replied not found")
    assert "message_thread_id" not in bot.call("sendMessage", **chat, message_thread_id=77)
    assert bot.refusal("deleteMessage", **chat, message_id=first).endswith("can't be deleted")
    group.promote_bot()
    assert bot.call("deleteMessage", **chat, message_id=first)


def test_topics(bot):
    group = bot.group(forum=True)
    chat = {"chat_id": group.chat_id, "text": "x"}
    group.write(ADA, "In General")
    general = only(group, "message")
    assert general["chat"]["is_forum"] and "message_thread_id" not in general
    topic = group.create_topic("Billing")
    group.rename_topic(topic, "Invoices")
    assert only(group, "message")["forum_topic_edited"] == {"name": "Invoices"}
    asked = group.write(ADA, "In a topic", topic)
    message = only(group, "message")
    assert (message["message_thread_id"], message["is_topic_message"]) == (topic, True)
    assert message["reply_to_message"]["forum_topic_created"]["name"] == "Billing"
    bot.call("sendMessage", **chat, message_thread_id=topic)
    bot.call("sendMessage", **chat, reply_parameters={"message_id": asked})
    bot.call("sendMessage", **chat)
    assert [each.get("topic") for each in group.replies()] == [topic, topic, None]
    group.delete_topic(topic)
    assert group.updates == []
    for missing in 1, topic:
        assert bot.refusal("sendMessage", **chat, message_thread_id=missing) == (
            "400 Bad Request: message thread not found")


@pytest.mark.parametrize("is_general", [False, True])
def test_only_administrators_write_in_a_closed_topic(bot, is_general):
    group = bot.group(forum=True)
    topic = None if is_general else group.create_topic("Billing")
    arguments = {"chat_id": group.chat_id, "text": "x", "message_thread_id": topic}
    group.close_topic(topic)
    message = only(group, "message")
    assert (message["forum_topic_closed"], message.get("message_thread_id")) == ({}, topic)
    assert bot.refusal("sendMessage", **arguments) == "400 Bad Request: TOPIC_CLOSED"
    group.promote_bot()
    assert bot.call("sendMessage", **arguments)
    group.demote_bot()
    group.reopen_topic(topic)
    assert only(group, "message")["forum_topic_reopened"] == {}
    assert bot.call("sendMessage", **arguments)


def test_an_upgrade_changes_the_id_and_restarts_the_numbers(bot):
    group = bot.group(supergroup=False)
    old = group.chat_id
    sent = bot.call("sendMessage", chat_id=old, text="Before")["message_id"]
    new = group.upgrade()
    joined, (to, origin) = group.updates[0], (each["message"] for each in group.updates[1:])
    assert (change(joined), joined["my_chat_member"]["chat"]["id"]) == (("left", "member"), new)
    assert (to["chat"]["id"], to["migrate_to_chat_id"]) == (old, new)
    assert (origin["chat"]["id"], origin["migrate_from_chat_id"]) == (new, old)
    arguments = {"chat_id": old, "text": "x", "message_id": sent, "action": "typing"}
    for method in "sendMessage", "deleteMessage", "sendChatAction", "getChatMemberCount":
        assert bot.attempt(method, **arguments).json() == {
            "ok": False, "error_code": 400, "parameters": {"migrate_to_chat_id": new},
            "description": "Bad Request: group chat was upgraded to a supergroup chat"}
    assert bot.refusal("editMessageText", **arguments).endswith("message can't be edited")
    assert (origin["message_id"], group.write(ADA, "After")) == (1, 2)
    assert only(group, "message")["chat"]["type"] == "supergroup"


def test_the_notices_of_an_upgrade_come_in_any_order_or_not_at_all(bot):
    group = bot.group(supergroup=False)
    group.upgrade(order=("from", "to", "member"))
    assert "migrate_from_chat_id" in group.updates[0]["message"]
    assert "my_chat_member" in group.updates[2]
    bot.group(supergroup=False).upgrade(announce=False)
    assert bot.poll() == []


def test_a_group_takes_twenty_messages_a_minute(bot):
    group, other = bot.group(), bot.group()
    group.write(ADA, kind="photo")
    album = [{"type": "photo", "media": group.chat()[-1]["file_id"]}] * 10
    bot.configure(rate_limited=True)
    for _ in range(2):
        bot.call("sendMediaGroup", chat_id=group.chat_id, media=album)
    refused = bot.attempt("sendMessage", chat_id=group.chat_id, text="x")
    assert refused.status == 429 and 30 < refused.json()["parameters"]["retry_after"] <= 60
    assert bot.call("sendMessage", chat_id=other.chat_id, text="x")
    group.use_up_limit(0)
    assert bot.call("sendMessage", chat_id=group.chat_id, text="x")
