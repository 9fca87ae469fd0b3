"""How the updates of Business accounts and groups reach the agents, and which do not."""

import re

import pytest
from connected_chats import business_account, client_group, enable_chats, forum, new_person
from desk import new_update_id
from driver import telegram
from driver.api import request
from driver.seeding import SECRET
from driver.waiting import wait_until
from hurrying import hurry_until
from intake import NEEDED, Intake
from markers import new_marker, on_disk
from node_control import follower, lose_leader, next_leader
from pending_request import PendingRequest

BUSINESS = {"business_connection", "business_message", "edited_business_message",
            "deleted_business_messages"}


@pytest.fixture(scope="module")
def desk(shared_desk):
    return shared_desk("Ana", permissions=("view", "reply"))


def items(desk, session):
    admin = desk.admin.at(desk.cluster.running()[0].url)
    return [item for item in admin.history(session["id"])
            if item["kind"] in ("message", "edited", "reaction")]


def lines(desk, session):
    return [(item["from"], item["text"]) for item in items(desk, session)]


def post(desk, kind, content):
    """Posts an update without waiting for the response."""
    return PendingRequest(desk.admin, "POST", desk.path,
                          {"update_id": new_update_id(), kind: content},
                          {telegram.SECRET_HEADER: SECRET})


def held_message(account, person, text):
    """A message that Telegram has not delivered yet."""
    deliver, account.deliver = account.deliver, lambda update: None
    account.customer_writes(person, text)
    account.deliver = deliver
    return account.updates[0]["business_message"]


def disturb_lookups(desk, **fault):
    desk.standin.post(f"/standin/bots/{desk.bot}/faults",
                      {"method": "getBusinessConnection", "count": 1, **fault})


def lookups(desk):
    metrics = request(f"http://{desk.cluster[1].operations}", "GET", "/metrics").body.decode()
    return sum(map(int, re.findall(
        r'^roundhouse_bot_api_requests_total\{method="getBusinessConnection".* (\d+)$', metrics,
        re.MULTILINE)))


@pytest.mark.quick
def test_nothing_is_stored_before_the_approval(desk):
    account, group = business_account(desk, approve=False), client_group(desk, approve=False)
    text, name = new_marker(), new_marker()
    person = new_person(desk, name)
    account.customer_writes(person, text)
    group.write(person, text)
    assert [chat.listed()["status"] for chat in (account, group)] == ["requested"] * 2
    assert not on_disk(desk.cluster, {"text": text, "name": name})
    group.approve()
    group.write(person, "Now?")
    assert lines(desk, group.session()) == [("customer", "Now?")]


def test_a_group_asks_with_its_first_message_once_the_setting_is_on(new_desk):
    desk = new_desk("Ana")
    group = client_group(desk, enable=False, approve=False)
    group.write(new_person(desk), "Hello")
    assert group.listed() is None
    enable_chats(desk, groups=True)
    group.write(new_person(desk), "Hello")
    assert group.listed()["status"] == "requested"


@pytest.mark.quick
def test_each_writer_of_a_business_chat_is_told_apart(desk):
    account, ada = business_account(desk), new_person(desk, "Ada Byron")
    desk.write(ada, "To the bot")
    first = account.customer_writes(ada, "Is it in stock?")
    account.greets(ada, "Back soon")
    account.owner_writes(ada, "Yes")
    account.owner_writes(ada, "An echo", fields={
        "sender_business_bot": {"id": 7, "is_bot": True, "first_name": "Bot"}})
    account.customer_writes(ada, "Scheduled", fields={"is_from_offline": True})
    account.edit(ada, first, "Is it red?")
    session = account.session(ada)
    assert (session["customer"]["kind"], session["customer"]["name"]) == ("business", "Ada Byron")
    assert [(item.get("staff", {}).get("role"), item["text"]) for item in items(desk, session)] == [
        (None, "Is it in stock?"), ("automatic", "Back soon"), ("owner", "Yes"),
        (None, "Scheduled"), (None, "Is it red?")]
    account.delete(ada, first)
    assert items(desk, session)[0]["deleted"]
    assert lines(desk, desk.session_of(ada)) == [("customer", "To the bot")]


def test_a_customer_waits_again_when_the_answer_is_deleted_in_telegram(desk):
    account, ada = business_account(desk), new_person(desk)
    account.customer_writes(ada, "Is it in stock?")
    first, last = (account.owner_writes(ada, text) for text in ("Hi Tom", "Lunch at one?"))
    account.delete(ada, first)
    assert not account.session(ada).get("unansweredSince")
    account.delete(ada, last)
    assert account.session(ada).get("unansweredSince")


def test_a_deletion_overtakes_a_first_message_and_its_answer(desk):
    account, ada, held = business_account(desk), new_person(desk), []
    account.deliver = held.append
    wrong = account.customer_writes(ada, "Wrong chat")
    account.customer_writes(ada, "Is it in stock?")
    account.delete(ada, wrong, account.owner_writes(ada, "Lunch at one?"))
    first, second, answer, deletion = held
    for update in (deletion, first):
        account.relay(update)
    assert account.session(ada)["lastMessage"]["kind"] == "deleted"
    for update in (second, answer):
        account.relay(update)
    session = account.session(ada)
    assert [item.get("deleted", False) for item in items(desk, session)] == [True, False, True]
    assert session["unansweredSince"]


def test_a_deletion_does_not_store_an_erased_person_again(new_cluster, new_desk):
    cluster = new_cluster(own_telegram=True, changes={"limits": {"erasureMinutes": 0}})
    desk = new_desk("Ana", on=cluster)
    account, ada = business_account(desk), new_person(desk)
    message = account.customer_writes(ada, "Forget me")
    assert desk.admin.attempt("DELETE", f"/api/v1/projects/{desk.id}/customers/{ada}").status == 202
    cluster.advance_until("she is erased", lambda: account.listed()["customers"] == 0)
    account.delete(ada, message)
    assert account.listed()["customers"] == 0


def test_retention_counts_from_what_the_owner_wrote_last(new_cluster, new_desk):
    limits = {"evictionSeconds": 1, "clickSweepSeconds": 1, "erasureMinutes": 0}
    cluster = new_cluster(own_telegram=True, changes={"limits": limits})
    desk = new_desk("Ana", on=cluster, project={"sessionRetentionSeconds": 60})
    account, offered, greeted = business_account(desk), new_person(desk), new_person(desk)
    for person in (offered, greeted):
        account.customer_writes(person, "Any news?")
        session = account.session(person)
        desk.admin.act(session, "complete")
    cluster.advance(40)
    account.owner_writes(offered, "It is back in stock")
    account.greets(greeted, "I am away")

    cluster.advance_until("the greeting expires", lambda: not account.session(greeted), 40)
    assert account.session(offered)
    cluster.advance_until("the offer expires", lambda: not account.session(offered), 60)


def test_manage_bot_opens_a_conversation_only_for_others(desk):
    owner, stranger = business_account(desk).owner, new_person(desk)
    for person in (owner, stranger):
        desk.write(person, "/start bizChat5550002")
    assert desk.session_of(owner) is None and desk.session_of(stranger)


def test_messages_wait_in_order_for_an_unknown_connection(desk):
    account, ada = business_account(desk), new_person(desk)
    account.customer_writes(ada, "Before")
    late = held_message(account, ada, "Known, but last")
    account.reconnect(announce=False)
    messages = [held_message(account, ada, f"Line {number}") for number in range(3)]
    disturb_lookups(desk, effect="fail", code=502)
    assert post(desk, "business_message", messages[0]).response().status == 503
    disturb_lookups(desk, effect="delay_answer", milliseconds=500)
    before = lookups(desk)
    pending = []
    for message in [*messages, late]:
        pending.append(post(desk, "business_message", message))
        # A later request's response shows that the node has read this one.
        desk.admin.get("/api/v1/me")
    assert [each.response().status for each in pending] == [200] * 4
    assert [text for _, text in lines(desk, account.session(ada))] == [
        "Before", "Line 0", "Line 1", "Line 2", "Known, but last"]
    assert lookups(desk) == before + 1


def test_strangers_cause_few_calls_and_delay_nothing(new_desk):
    desk = new_desk("Ana")
    message = held_message(business_account(desk, approve=False), new_person(desk), "Spam")

    def send(connections):
        before = lookups(desk)
        pending = [post(desk, "business_message", message | {"business_connection_id": each})
                   for each in connections]
        assert {each.response().status for each in pending} == {200}
        return lookups(desk) - before

    assert send(["same"] * 10) == 1
    disturb_lookups(desk, effect="fail", code=429, retry_after=60)
    assert send([f"other{number}" for number in range(30)]) == 1


@pytest.mark.quick
def test_each_writer_of_a_group_is_told_apart(desk):
    group, ada = client_group(desk), new_person(desk, "Ada Byron")
    group.join(ada)
    group.channel_posts("News")
    assert group.session()["state"] == "completed"
    asked = group.write(ada, "Help")
    group.pin(asked)
    group.write_anonymously("From an administrator")
    group.write_as_channel("From a channel", reply_to=asked)
    chat = group.updates[0]["message"]["chat"]
    assert post(desk, "message_reaction", {
        "chat": chat, "message_id": asked, "user": {"id": ada, "first_name": "Ada"},
        "new_reaction": [{"type": "emoji", "emoji": "👍"}]}).response().status == 200
    desk.admin.patch(group.path, {"anonymousAdministrators": "staff"})
    desk.wait_known()
    group.write_anonymously("From the team")
    assert [(item["from"], item["author"]["kind"]) for item in items(desk, group.session())] == [
        ("customer", "person"), ("customer", "anonymousAdministrator"), ("customer", "channel"),
        ("customer", "person"), ("staff", "anonymousAdministrator")]
    group.remove_bot()
    assert group.listed()["membership"] == "removed"


def test_another_bot_is_neither_client_nor_team(desk):
    group = client_group(desk)
    asked = group.write(new_person(desk), "Help")
    assert post(desk, "message", {
        **group.updates[0]["message"], "message_id": asked + 1, "text": "Welcome",
        "from": {"id": 7, "is_bot": True, "first_name": "Bot"}}).response().status == 200
    assert items(desk, group.session())[-1]["staff"] == {"role": "bot", "isAnswer": False}


def test_moderation_reads_a_clients_message(new_desk):
    desk = new_desk("Ana")
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "in", "action": "block"}]})
    group, ada, marker = client_group(desk), new_person(desk), new_marker()
    for text in (f"casino {marker}", "Hello", f"casino {marker}"):
        group.write(ada, text)
    assert lines(desk, group.session()) == [("customer", "Hello")]
    assert not on_disk(desk.cluster, {"blocked": marker})


def test_a_rule_removes_a_quoted_excerpt_and_keeps_the_reply(new_desk):
    desk = new_desk("Ana")
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "in", "action": "block"}]})
    group, marker = client_group(desk, anonymousAdministrators="staff"), new_marker()
    spam = group.write(new_person(desk), f"casino {marker}")
    group.write(new_person(desk), "Is this yours?", reply_to=spam, quote=f"casino {marker}")
    group.write_anonymously("No", reply_to=spam, quote=marker)
    assert lines(desk, group.session()) == [("customer", "Is this yours?"), ("staff", "No")]
    assert not on_disk(desk.cluster, {"blocked": marker})


@pytest.mark.quick
def test_each_topic_is_a_customer(desk):
    group, ada = forum(desk), new_person(desk)
    topic = group.create_topic("Bills")
    assert group.session(topic) is None
    group.write(ada, "In General")
    group.write(ada, "In a topic", topic=topic)
    assert lines(desk, group.session()) == [("customer", "In General")]
    [item] = items(desk, group.session(topic))
    assert item["text"] == "In a topic" and not item.get("replyToNumber")
    assert group.session(topic)["customer"]["name"] == "Acme / Bills"
    group.rename_topic(topic, "Invoices")
    group.close_topic(topic)
    session = group.session(topic)
    assert session["chat"]["topic"]["name"] == "Invoices"
    assert session["customer"]["name"] == "Acme / Invoices"
    assert session["sending"]["obstacle"]["code"] == "topicClosed"


@pytest.mark.parametrize("order", [("member", "to", "from"), ("from", "member", "to")])
def test_an_upgrade_continues_the_conversation(desk, order):
    group, ada = client_group(desk, supergroup=False), new_person(desk)
    group.write(ada, "Before")
    group.upgrade(order=order)
    group.write(ada, "After")
    assert lines(desk, group.session()) == [("customer", "Before"), ("customer", "After")]
    listed = [(chat["telegramId"], chat["status"])
              for chat in desk.admin.all_items(f"/api/v1/projects/{desk.id}/chats")
              if int(chat["telegramId"]) in (group.chat_id, group.former_id)]
    assert listed == [(str(group.chat_id), "approved")]


def test_a_channels_direct_messages_make_no_request(desk):
    enable_chats(desk)
    chat = {"id": -1009999999999, "type": "supergroup", "title": "DM", "is_direct_messages": True}
    message = {"message_id": 1, "from": {"id": new_person(desk)}, "chat": chat, "text": "Hi"}
    assert post(desk, "message", message).response().status == 200
    assert not desk.admin.get(f"/api/v1/projects/{desk.id}/chats", q=chat["id"], fresh=1)["items"]


def test_the_webhook_follows_the_setting(cluster, standin):
    bot = Intake(cluster, standin)
    bot.register()
    for is_on, kinds in ((True, NEEDED | BUSINESS), (False, NEEDED)):
        enable_chats(bot.desk, business=is_on)
        bot.wait_synced()
        assert set(bot.info()["allowed_updates"]) == kinds
        bot.telegram("setWebhook", url=bot.url, secret_token=SECRET, allowed_updates=list(NEEDED))
        assert set(bot.view()["missingUpdates"]) == kinds - NEEDED
    bot.desk.close()


def test_rights_are_followed_while_accounts_are_turned_off(cluster, standin):
    bot = Intake(cluster, standin)
    bot.register()
    account = business_account(bot.desk, rights=["can_read_messages"], webhook=True)
    before = account.listed()["rights"]
    enable_chats(bot.desk, business=False)
    bot.wait_synced()
    assert set(bot.info()["allowed_updates"]) == NEEDED | {"business_connection"}
    account.connect()
    wait_until("the new rights are known", lambda: account.listed()["rights"] != before)
    bot.desk.close()


def test_a_message_reveals_a_right_to_reply_whose_update_was_missed(desk):
    account, ada = business_account(desk, rights=["can_read_messages"]), new_person(desk)
    account.connect(announce=False)
    account.customer_writes(ada, "Hello")
    assert account.session(ada)["sending"]["canReply"]


def test_a_topic_is_followed_while_its_group_is_not_approved(desk):
    group = forum(desk)
    topic = group.create_topic("Bills")
    group.write(new_person(desk), "Hello", topic=topic)
    group.close_topic(topic)
    desk.admin.post(f"{group.path}/decline", {})
    group.reopen_topic(topic)
    group.rename_topic(topic, "Invoices")
    group.approve()
    session = group.session(topic)
    assert session["sending"]["canReply"] and session["chat"]["topic"]["name"] == "Invoices"


def test_polled_messages_survive_the_leaders_death(new_cluster):
    cluster = new_cluster(nodes=3, own_telegram=True)
    bot = Intake(cluster, cluster.standin, webhookSecret=None)
    desk = bot.desk
    account, group = business_account(desk, webhook=True), client_group(desk, webhook=True)
    account.node = group.node = None
    people = [new_person(desk) for _ in range(3)]

    def write(text):
        for person in people:
            account.customer_writes(person, text)
            group.write(person, text)

    # The leader dies while it has a batch whose first update waits for Telegram.
    account.reconnect(announce=False)
    disturb_lookups(desk, effect="delay_answer", milliseconds=20_000)
    write("First")
    lose_leader(cluster)
    bot.recover()
    write("Second")
    hurry_until(desk, "Telegram's queue is empty", lambda: not bot.info()["pending_update_count"])
    for person in people:
        assert [text for _, text in lines(desk, account.session(person))] == ["First", "Second"]
    assert [text for _, text in lines(desk, group.session())] == ["First"] * 3 + ["Second"] * 3


def test_webhook_messages_survive_the_leaders_death(new_cluster):
    cluster = new_cluster(nodes=3, own_telegram=True)
    bot = Intake(cluster, cluster.standin)
    desk, leader, entrance = bot.desk, cluster.wait_leader(), follower(cluster)
    bot.url = entrance.url + desk.path
    bot.register()
    account, group = business_account(desk, webhook=True), client_group(desk, webhook=True)
    account.node = group.node = entrance.number
    known, new = new_person(desk), new_person(desk)

    def write(*texts):
        for text in texts:
            account.customer_writes(known, text)
            account.customer_writes(new, text)
            group.write(new, text)

    def drain():
        hurry_until(desk, "Telegram's queue is empty",
                    lambda: not bot.info()["pending_update_count"], within=120)

    account.customer_writes(known, "Before")
    drain()
    cluster.settle()
    # While the followers' disks stall, the leader cannot commit the group's registration.
    followers = [node for node in cluster.nodes if node is not leader]
    for node in followers:
        node.shim.slow_syncs(3)
    group.write(new, "Registering")
    wait_until("an entry is not committed",
               lambda: int((status := leader.status())["last"]) > int(status["applied"]))
    write("First", "Second")
    leader.kill()
    for node in followers:
        node.shim.slow_syncs(0)
    next_leader(cluster)
    write("Third")
    drain()
    written = ["First", "Second", "Third"]
    for session, texts in ((account.session(known), ["Before", *written]),
                           (account.session(new), written),
                           (group.session(), ["Registering", *written])):
        assert [text for _, text in lines(desk, session)] == texts
    assert [chat.listed()["customers"] for chat in (account, group)] == [2, 1]


def test_followers_apply_a_repeated_update_once(new_desk, three_nodes):
    desk = new_desk("Ana", on=three_nodes)
    account, ada = business_account(desk, approve=False), new_person(desk)
    update = telegram.update(new_update_id(), "business_message", held_message(account, ada, "Hi"))
    # The other nodes may not have applied the approval yet.
    desk.admin.at(three_nodes.wait_leader().url).post(f"{account.path}/approve", {})
    for node in sorted(three_nodes.nodes, key=lambda node: node is three_nodes.leader()):
        assert desk.post_update(update, node.number).status == 200
    assert lines(desk, account.session(ada)) == [("customer", "Hi")]
