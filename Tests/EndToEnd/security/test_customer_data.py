"""Deleted and discarded customer data is in no byte of any node's files, nor in a new backup.

A feature that stores a new kind of customer data adds one row to `STORED`, or to `IN_CHATS` for
Business chats and groups. test_customer_tables.py uses both too. A feature that drops an update
adds one to `DISCARDED`.
"""

import concurrent.futures
import random
import time

import pytest
from connected_chats import business_account, client_group, forum, new_person
from desk import Desk, new_update_id
from driver import outcomes, telegram
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.chats import BusinessAccount, Group, set_name
from driver.translation import FakeTranslator
from driver.waiting import wait_until
from markers import assert_removed, in_backups, new_marker, on_disk, user_bytes
from node_control import next_leader, restart
from setup_folders import roundhouse

# The shortest times that the settings allow. The trail keeps its default length.
AT_ONCE = {"limits": {"erasureMinutes": 0, "clickSweepSeconds": 1}}
NO_LIMITS = {"openLimit": 0, "newPerMinute": 0}
RULES = [{"text": "casino", "match": "word", "direction": "both", "action": "block"}]
DAY = 86_400
# A node sends one message per second to a chat. No call to the Bot API times out this soon.
PACING_SECONDS = 5


class Customer:
    """One customer, and the agent who has the session."""

    def __init__(self, desk):
        self.desk, self.project = desk, f"/api/v1/projects/{desk.id}"
        self.user = random.randrange(1 << 40, 1 << 50)
        self.path = f"{self.project}/customers/{self.user}"

    def update(self, kind, content, node=1, times=1):
        body = telegram.update(new_update_id(), kind, content)
        for _ in range(times):
            assert self.desk.post_update(body, node).status == 200

    def person(self, **fields):
        return {"id": self.user, "is_bot": False, "first_name": "Customer", **fields}

    def sends(self, kind="message", sender=None, node=1, times=1, **fields):
        message = {"message_id": new_update_id(), "from": self.person(**sender or {}),
                   "chat": {"id": self.user, "type": "private"}, "date": int(time.time())}
        self.update(kind, {**message, **fields}, node, times)

    def opens_chat(self):
        self.desk.standin.customer_opens(self.desk.bot, self.user)

    def presses(self, data):
        self.update("callback_query", {"id": "1", "from": self.person(), "data": data})

    def blocks_bot(self, name):
        self.update("my_chat_member", {
            "chat": {"id": self.user, "type": "private"}, "from": self.person(first_name=name),
            "date": int(time.time()), "new_chat_member": {"status": "kicked"}})

    def clicks(self, query="", **headers):
        """Returns the text that the link makes the customer send."""
        answer = request(self.desk.cluster[1].url, "GET", f"/{self.desk.links['ad']}?{query}",
                         {"User-Agent": "Firefox", **headers})
        return "/start " + answer.headers["Location"].partition("start=")[2]

    def session(self):
        return self.desk.admin.get(f"{self.path}/summary")["session"]

    def agent(self, action, status=None, **body):
        path = f"/api/v1/sessions/{self.session()['id']}/{action}"
        answer = self.desk.browser("Ana").attempt("POST", path, body)
        assert answer.status == status if status else answer.status < 300, answer.body

    def wait_sent(self, what, condition):
        return self.desk.cluster.advance_until(what, condition, within=PACING_SECONDS)

    def sent_reply(self):
        """Waits until the newest reply is sent, and returns its path."""
        session = self.session()["id"]

        def newest():
            replies = [item for item in self.desk.browser("Ana").history(session)
                       if item.get("delivery")]
            return replies[-1] if replies[-1]["delivery"] == "sent" else None

        reply = self.wait_sent("the reply is sent", newest)
        return f"/api/v1/sessions/{session}/messages/{reply['ordinal']}"

    def complete(self, session=None):
        session = session or self.session()
        if session["state"] != "completed":
            self.desk.admin.act(session, "complete")


class Member(Customer):
    """A person who can also write to two Business accounts, and in a forum with another member."""

    def __init__(self, desk):
        super().__init__(desk)
        self.account, self.second_account = business_account(desk), business_account(desk)
        self.group, self.other = forum(desk), new_person(desk, "Bob")
        self.topic = self.group.create_topic("Billing")

    def is_named(self, name="Ada", username=""):
        set_name(self.desk.standin, self.user, name, username)

    def writes(self, text=None, **content):
        return self.group.write(self.user, text, **content)

    def is_forwarded(self, text, **origin):
        return self.group.write(self.other, text, fields={"forward_origin": {"date": 1, **origin}})

    def complete_chats(self):
        for session in (self.account.session(self.user), self.second_account.session(self.user),
                        self.group.session(), self.group.session(self.topic)):
            self.complete(session)


def edited_reply(customer, marker):
    customer.agent("reply", text="A typo")
    customer.desk.browser("Ana").put(customer.sent_reply(), {"text": marker})


def agent_file(customer, marker):
    ana = customer.desk.browser("Ana")
    path = f"/api/v1/sessions/{customer.session()['id']}/files?kind=document&name={marker}.txt"
    headers = {**ana.browser_headers(), "Content-Type": "text/plain"}
    assert request(ana.url, "POST", path, headers, b"A file").status == 201


def refused_bot_message(customer, marker):
    desk = customer.desk
    desk.admin.put(customer.project, {"botProgram": {"enabled": True, "duringHandover": "refuse"}})
    desk.wait_known()
    program = BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)
    assert program.attempt("sendMessage", chat_id=customer.user, text=marker).status == 400
    desk.admin.put(customer.project, {"botProgram": {"enabled": False, "duringHandover": "pass"}})
    desk.wait_known()


def streamed_answer(customer, marker):
    """The edit replaces the message's history item."""
    desk = customer.desk
    desk.admin.put(customer.project, {"botProgram": {"enabled": True}})
    program = BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)
    sent = program.call("sendMessage", chat_id=customer.user, text="…")
    program.call(
        "editMessageText", chat_id=customer.user, message_id=sent["message_id"], text=marker)
    session = customer.session()["id"]
    customer.wait_sent("the edit is recorded", lambda: marker in str(desk.admin.history(session)))
    desk.admin.put(customer.project, {"botProgram": {"enabled": False}})
    desk.wait_known()


def bot_message(customer, marker):
    desk = customer.desk
    desk.admin.put(customer.project, {"botProgram": {"enabled": True}})
    BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token).call(
        "sendMessage", chat_id=customer.user, text=marker,
        reply_markup={"inline_keyboard": [[{"text": marker, "callback_data": marker}]]})
    desk.admin.put(customer.project, {"botProgram": {"enabled": False}})
    desk.wait_known()


def profile_field(customer, marker):
    admin = customer.desk.admin
    admin.put(f"{customer.project}/customer-schema", {"fields": [{"key": "crm", "type": "text"}]})
    admin.patch(f"{customer.path}/profile", {"fields": {"crm": marker}})


def imported_field(customer, marker):
    admin = customer.desk.admin
    headers = {**admin.browser_headers(), "Content-Type": "text/csv"}
    file = f"telegramId,fields.imported\n{customer.user},{marker}\n".encode()
    answer = request(admin.url, "POST", f"{customer.project}/customers/import", headers, file)
    assert b'"updated":1' in answer.body, answer.body


def transaction_id(customer, marker):
    outcomes.enable(customer.desk.admin, customer.desk.id)
    customer.agent("outcomes", type="sale", transactionId=marker)


def refund_id(customer, marker):
    outcomes.enable(customer.desk.admin, customer.desk.id)
    customer.agent("outcomes", type="refund", transactionId=str(new_update_id()), refundId=marker)


def translation(customer, marker):
    """The node must allow a service on this machine."""
    desk, service = customer.desk, FakeTranslator(customer.desk.standin)
    desk.admin.put(f"{customer.project}/translation", service.settings())
    service.fault(text=marker)
    customer.agent("translations", languages=["zh"], ordinals=["0", "1"])


def translated_edit(customer, marker):
    customer.agent("reply", text="Ein Fehler")
    customer.desk.browser("Ana").put(
        customer.sent_reply(), {"text": "Hallo", "original": {"text": marker, "language": "en"}})


def transfer_remark(customer, marker):
    customer.agent("transfer", to=customer.desk.ids["Wei"], remark=marker, confirm=True,
                   version=customer.session()["version"])


def while_blocked(customer, marker):
    customer.desk.admin.post(f"{customer.path}/block", {"blocked": True})
    customer.sends(text=marker)
    customer.desk.admin.post(f"{customer.path}/block", {"blocked": False})


def rating_comment(customer, marker):
    """Completes the session, and reopens it after the comment."""
    desk = customer.desk
    desk.admin.put(customer.project, {"ratings": {"enabled": True, "delaySeconds": 0}})
    customer.agent("reply", text="Solved")
    customer.complete()
    customer.wait_sent(
        "the question is sent", lambda: "1 ★" in str(desk.standin.chat(desk.bot, customer.user)))
    customer.presses(desk.standin.button(desk.bot, customer.user, "1 ★")["data"])
    prompt = customer.wait_sent(
        "the prompt is sent", lambda: desk.standin.screen(desk.bot, customer.user)["force_reply"])
    customer.sends(text=marker, reply_to_message={"message_id": prompt})
    assert customer.session()["state"] == "completed"
    customer.sends(text="One more thing")


def over_rate_limit(customer, marker):
    customer.desk.admin.put(customer.project, {"messagesPerMinute": 1})
    for text in ("One", "Two", marker):
        customer.sends(text=text)
    customer.desk.admin.put(customer.project, {"messagesPerMinute": 0})


def many_clicks(customer, marker):
    """A session lists only its first clicks and its latest one."""
    for _ in range(17):
        customer.sends(text=customer.clicks())
    customer.sends(text=customer.clicks(**{"User-Agent": marker}))


def click_id(customer, marker):
    """The stored query ends before the marker."""
    customer.desk.admin.put(customer.project, {"clickIdParameter": "subid"})
    customer.desk.wait_known()
    customer.sends(text=customer.clicks(f"gclid={'g' * 1500}{marker}"))


PLACE = {"latitude": 52.5, "longitude": 13.4}
# Each row puts a marker into one kind of data. The rows run in order, in one open session that Ana
# has; the last ones take it away from her.
STORED = {
    "message": lambda c, m: c.sends(text=m),
    "long message": lambda c, m: c.sends(text=f"{m} " * 200),
    "duplicate": lambda c, m: c.sends(text=m, times=2),
    "name": lambda c, m: c.sends(text="Hi", sender={"first_name": m}),
    "username": lambda c, m: c.sends(text="Hi", sender={"username": m}),
    "edit": lambda c, m: c.sends("edited_message", text=m),
    "button": lambda c, m: c.presses(m),
    "start payload": lambda c, m: c.sends(text=f"/start {m}"),
    "link in a text": lambda c, m: c.sends(text="Here", entities=[
        {"type": "text_link", "offset": 0, "length": 4, "url": f"https://example.com/{m}"}]),
    "caption": lambda c, m: c.sends(caption=m, document={"file_id": "a"}),
    "file ID": lambda c, m: c.sends(document={"file_id": m}),
    "file name": lambda c, m: c.sends(document={"file_id": "a", "file_name": m}),
    "contact": lambda c, m: c.sends(contact={"phone_number": "+4930123456", "first_name": m}),
    "venue": lambda c, m: c.sends(
        location=PLACE, venue={"location": PLACE, "title": "Home", "address": m}),
    "forwarded from": lambda c, m: c.sends(text="Look", forward_origin={
        "type": "hidden_user", "date": 1, "sender_user_name": m}),
    "replied text": lambda c, m: c.sends(
        text="This one", reply_to_message={"message_id": 999_999, "text": m}),
    "click's browser": lambda c, m: c.sends(text=c.clicks(**{"User-Agent": m})),
    "click's referrer": lambda c, m: c.sends(text=c.clicks(Referer=f"https://{m}.example/{m}")),
    "click's query": lambda c, m: c.sends(text=c.clicks(f"who={m}")),
    "click ID": click_id,
    "click ID in a start value": lambda c, m: c.sends(text=f"/start {c.desk.links['ad']}__{m}"),
    "one click of many": many_clicks,
    "the latest click": lambda c, m: c.sends(text=c.clicks(f"who={m}")),
    "reply": lambda c, m: c.agent("reply", text=m),
    "agent's file": agent_file,
    "edited reply": edited_reply,
    "notice": lambda c, m: c.desk.admin.post(f"{c.path}/notices", {"text": m}),
    "translation": translation,
    "original of a reply": lambda c, m: c.agent(
        "reply", text="Hallo", original={"text": m, "language": "en"}),
    "original of an edit": translated_edit,
    "bot program's message": bot_message,
    "bot program's streamed answer": streamed_answer,
    "bot program's refused message": refused_bot_message,
    "profile field": profile_field,
    "imported field": imported_field,
    "transaction ID": transaction_id,
    "refund ID": refund_id,
    "charge ID": lambda c, m: c.sends(successful_payment={
        "currency": "XTR", "total_amount": 5, "telegram_payment_charge_id": m}),
    "private note": lambda c, m: c.agent("notes", text=m),
    "team note": lambda c, m: c.agent("remarks", text=m),
    "comment on a rating": rating_comment,
    "transfer remark": transfer_remark,
    "message over the rate limit": over_rate_limit,
    "blocked customer's message": while_blocked,
}


def business_name(member, marker):
    member.is_named(marker)
    member.second_account.customer_writes(member.user, "Hi")


def business_field(member, marker):
    admin, number = member.desk.admin, member.account.session(member.user)["customer"]["id"]
    admin.put(f"{member.project}/customer-schema", {"fields": [{"key": "crm", "type": "text"}]})
    admin.patch(f"{member.project}/customers/{number}/profile", {"fields": {"crm": marker}})


def hidden_forward(member, marker):
    member.is_named(marker)
    member.writes("Hi")
    member.is_forwarded(f"By {marker}", type="hidden_user", sender_user_name=marker)


def mention(member, marker):
    member.is_named(username=marker)
    member.writes("Hi")
    member.group.write(member.other, f"Ask @{marker}")


def forward(member, marker):
    member.writes(marker)
    forwarded = member.is_forwarded(marker, type="user", sender_user=member.person())
    member.group.write(member.other, "See this part", reply_to=forwarded, quote=marker)


def forwarded_story(member, marker):
    member.is_named(marker)
    member.writes("Hi")
    member.sends(
        sender={"id": member.other, "first_name": "Bob"},
        chat={"id": member.group.chat_id, "type": "supergroup", "title": "Acme", "is_forum": True},
        story={"id": 1, "chat": {"id": member.user, "type": "private", "first_name": marker}})


def shared_contact(member, marker):
    card = {"phone_number": marker, "first_name": marker, "user_id": member.user}
    for sender in (member.user, member.other):
        member.group.write(sender, kind="contact", value=card)


def indirect_copies(member, marker):
    member.is_named(marker)
    member.writes("Hi")
    bob = {"id": member.other, "first_name": "Bob"}
    chat = {"id": member.group.chat_id, "type": "supergroup", "title": "Acme", "is_forum": True}
    origin = {"type": "user", "date": 1, "sender_user": {"id": 42, "first_name": "Cleo"}}
    card = {"phone_number": marker, "first_name": marker, "user_id": member.user}
    story = {"id": 1, "chat": {"id": member.user, "type": "private", "first_name": marker}}
    for content in {"contact": card}, {"story": story}:
        member.sends(sender=bob, chat=chat, forward_origin=origin, **content)
        member.sends(
            sender=bob, chat=chat, text="Look", external_reply={"origin": origin, **content})
    member.sends(sender=bob, chat=chat, text="True?", quote={"text": marker}, reply_to_message={
        "message_id": 999_999, "from": bob, "text": marker,
        "forward_origin": {"type": "hidden_user", "date": 1, "sender_user_name": marker}})


def group_translation(member, marker):
    desk, service = member.desk, FakeTranslator(member.desk.standin)
    desk.admin.put(f"{member.project}/translation", service.settings())
    member.writes("Guten Tag")
    session = member.group.session()["id"]
    last = [item for item in desk.admin.history(session) if item["kind"] == "message"][-1]
    service.fault(text=marker)
    desk.admin.post(f"/api/v1/sessions/{session}/translations",
                    {"languages": ["zh"], "ordinals": [last["ordinal"]]})


def invitation(member, marker):
    member.is_named(marker)
    Group(member.desk.standin, member.desk.bot, "Unapproved", member.user,
          deliver=member.group.relay).add_bot()


def own_account(member, marker):
    member.is_named(marker)
    BusinessAccount(
        member.desk.standin, member.desk.bot, member.user, member.account.relay).connect()


# Each row puts a marker into one kind of a `Member`'s data. The rows run in order.
IN_CHATS = {
    "Business message": lambda c, m: c.account.customer_writes(c.user, m),
    "Business file": lambda c, m: c.account.customer_writes(c.user, kind="document", file_name=m),
    "owner's answer": lambda c, m: c.account.owner_writes(c.user, m),
    "name at another account": business_name,
    "Business profile": business_field,
    "group message": lambda c, m: c.writes(m),
    "group edit": lambda c, m: c.group.edit(c.writes("A typo"), m),
    "group file": lambda c, m: c.writes(kind="document", file_name=m),
    "another member's quote": lambda c, m: c.group.write(
        c.other, "I agree", reply_to=c.writes(m), quote=m),
    "another member's forward, and a quote of it": forward,
    "another member's forward of a story": forwarded_story,
    "contact, also from another member": shared_contact,
    "forwarded or quoted contact and story, and a quoted hidden forward": indirect_copies,
    "author's name, and a forward under it": hidden_forward,
    "author's username, and a mention": mention,
    "translation in a group": group_translation,
    "preview of a topic": lambda c, m: c.writes(m, topic=c.topic),
    "who added the bot": invitation,
    "request of their own account": own_account,
}


def in_unapproved_group(customer, marker, declined=False):
    group = client_group(customer.desk, approve=declined)
    if declined:
        customer.desk.admin.post(f"{group.path}/decline", {})
    set_name(customer.desk.standin, customer.user, marker, marker)
    group.edit(group.write(customer.user, marker), f"{marker}!")
    assert group.listed()["status"] == ("declined" if declined else "requested")


def to_unapproved_account(customer, marker):
    account = business_account(customer.desk, approve=False)
    set_name(customer.desk.standin, customer.user, marker, marker)
    account.delete(customer.user, account.customer_writes(customer.user, marker))
    account.owner_writes(customer.user, marker)
    assert account.listed()["status"] == "requested"


def from_blocked_member(customer, marker):
    group, blocked = client_group(customer.desk), new_person(customer.desk, marker)
    customer.desk.admin.post(f"{customer.project}/customers/{blocked}/block", {"blocked": True})
    customer.desk.wait_known()
    group.write(blocked, marker)
    assert group.session() is None


def to_archived(customer, marker, delete=False):
    desk = Desk(customer.desk.cluster, customer.desk.standin, ["Ana"])
    customer = Customer(desk)
    desk.admin.post(f"{customer.project}/archive", {"confirm": True})
    if delete:
        assert desk.admin.attempt("DELETE", f"{customer.project}?confirm=true").status == 204
    desk.wait_known()
    body = telegram.message_update(new_update_id(), customer.user, marker, name=marker)
    for node in (1, 2, 3):
        # The response is 503 until the leader has removed the webhook.
        wait_until("the response is final",
                   lambda n=node: desk.post_update(body, n).status == (200 if delete else 409))
    return customer


def blocked_in_session(customer, marker):
    known = Customer(customer.desk)
    known.sends(text="Hello")
    known.sends(text=f"casino {marker}", sender={"username": marker}, node=2)
    known.sends("edited_message", text=f"casino {marker}", node=3)
    known.agent("reply", status=422, text=f"casino {marker}")
    history = customer.desk.browser("Ana").history(known.session()["id"])
    assert [item["kind"] for item in history].count("moderated") == 3


# Each row sends a marker as a customer without a session. It may return another such customer.
DISCARDED = {
    "blocked by a rule": lambda c, m: c.sends(text=f"casino {m}", sender={"first_name": m}),
    "blocked caption": lambda c, m: c.sends(caption="casino", document={"file_id": m}),
    "blocked in a session": blocked_in_session,
    "edit": lambda c, m: c.sends("edited_message", text=m, date=1),
    "button": lambda c, m: c.presses(m),
    "bot blocked": lambda c, m: c.blocks_bot(m),
    "group message": lambda c, m: c.sends(text=m, chat={"id": -5, "type": "group"}),
    "unsupported update": lambda c, m: c.update("inline_query", {"from": c.person(), "query": m}),
    "archived project": to_archived,
    "deleted project": lambda c, m: to_archived(c, m, delete=True),
    "unapproved group": in_unapproved_group,
    "declined group": lambda c, m: in_unapproved_group(c, m, declined=True),
    "unapproved Business account": to_unapproved_account,
    "blocked member of a group": from_blocked_member,
}


def make_desk(cluster, standin=None, **project):
    desk = Desk(cluster, standin, ["Ana", "Wei"], project={"messagesPerMinute": 0, **project},
                permissions=("view", "reply", "transfer"), limits=NO_LIMITS, links=["ad"])
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": RULES})
    if standin:
        # The fake Telegram server's flood limits do not know of skipped time.
        standin.configure(desk.bot, rate_limited=False)
    desk.wait_known()
    return desk


def assert_stored(cluster, markers):
    """Proves that the search can see each marker."""
    cluster.settle()
    assert {line.rpartition(" in ")[0] for line in on_disk(cluster, markers)} == set(markers)


def evicted(node):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    [line] = [line for line in text.splitlines() if line.startswith("roundhouse_sessions_evicted")]
    return int(line.split()[1])


def wait_evicted(cluster, count):
    cluster.advance_until(f"{count} sessions are evicted", lambda: all(
        evicted(node) == count for node in cluster.nodes), within=30)


def erase(customer):
    assert customer.desk.admin.attempt("DELETE", customer.path).status == 202


def expire(customer):
    customer.desk.admin.put(customer.project, {"sessionRetentionSeconds": 1, "confirm": True})


def wait_unknown(customer):
    desk = customer.desk
    desk.cluster.advance_until(
        "the customer is unknown", lambda: desk.admin.attempt("GET", customer.path).status == 404)


def expire_in_deleted_project(customer):
    admin = customer.desk.admin
    admin.post(f"{customer.project}/archive", {"confirm": True})
    wait_until("the project is deleted", lambda: admin.attempt(
        "DELETE", f"{customer.project}?confirm=true").status == 204)
    expire(customer)


@pytest.mark.parametrize("remove", [erase, expire, expire_in_deleted_project])
def test_every_kind_of_customer_data_leaves_every_file(new_cluster, standin, remove):
    cluster = new_cluster(
        nodes=3, telegram=standin.url, changes={**AT_ONCE, "hooks": {"allowPrivate": True}})
    desk = make_desk(cluster, standin)
    desk.open_console("Ana")
    customer, kept = Customer(desk), {"another project's message": new_marker()}
    customer.opens_chat()
    customer.sends(text="Hello")
    markers = {name: new_marker() for name in STORED}
    for name, plant in STORED.items():
        plant(customer, markers[name])
    Customer(make_desk(cluster, standin)).sends(text=kept["another project's message"])
    customer.complete()
    assert_stored(cluster, markers)
    if remove is erase:
        # After retention, the journal keeps the ID for `limits.journalDays`.
        markers["user ID"] = user_bytes(customer.user)
    desk.close()

    # One node misses the removal, and another crashes in the middle of it.
    cluster.wait_level()
    cluster[3].kill()
    next_leader(cluster)
    remove(customer)
    wait_unknown(customer)
    cluster[2].kill()
    restart(cluster, 2, 3)
    assert_removed(cluster, markers)
    assert len(in_backups(cluster, kept)) == 3


@pytest.mark.parametrize("remove", [erase, expire])
def test_data_of_business_chats_and_groups_leaves_every_file(new_cluster, standin, remove):
    changes = {"limits": {**AT_ONCE["limits"], "evictionSeconds": 1},
               "hooks": {"allowPrivate": True}}
    cluster = new_cluster(nodes=3, telegram=standin.url, changes=changes)
    desk = make_desk(cluster, standin)
    member, kept = Member(desk), {"another member's message": new_marker()}
    markers = {name: new_marker() for name in IN_CHATS}
    for name, plant in IN_CHATS.items():
        plant(member, markers[name])
    member.group.write(member.other, kept["another member's message"])
    assert_stored(cluster, markers)
    if remove is erase:
        markers["user ID"] = user_bytes(member.user)
        member.complete(member.group.session(member.topic))
        member.complete(member.second_account.session(member.user))
        wait_evicted(cluster, 2)
    else:
        member.complete_chats()

    # One node misses the removal, and another crashes in the middle of it.
    cluster.wait_level()
    cluster[3].kill()
    next_leader(cluster)
    remove(member)
    cluster[2].kill()
    restart(cluster, 2, 3)
    assert_removed(cluster, markers)
    if remove is erase:
        assert member.group.session()["state"] != "completed"
        assert len(desk.admin.get(f"/api/v1/search?text={kept.popitem()[1]}")["items"]) == 1
        [erasure] = desk.admin.get(f"{member.project}/erasures")["items"]
        assert erasure["sessions"] == 2
    else:
        assert [chat["customers"] for chat in desk.admin.get(f"{member.project}/chats")["items"]
                ] == [0, 0, 0]


def test_an_owner_a_colleague_and_a_whole_group_can_be_erased(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=AT_ONCE)
    desk = make_desk(cluster, standin)
    member, author = Member(desk), Customer(desk)
    markers = {name: new_marker() for name in ("owner", "colleague", "author", "topic")}
    member.account.customer_writes(member.user, "A question")
    set_name(standin, member.account.owner, markers["owner"])
    member.account.connect()
    member.account.owner_writes(member.user, markers["owner"])
    member.group.write(author.user, markers["author"])
    desk.admin.put(f"{member.project}/colleagues/{member.other}", {"name": markers["colleague"]})
    member.group.write(member.other, markers["colleague"])
    member.writes(markers["topic"], topic=member.topic)
    assert_stored(cluster, markers)

    [session] = desk.admin.get(author.path)["sessions"]
    assert (session["kind"], session["isPartial"]) == ("group", True)
    assert [item["text"] for item in session["items"]] == [markers["author"]]
    number = member.account.session(member.user)["customer"]["id"]
    assert desk.admin.get(f"{member.project}/customers/{number}")["user"] == str(member.user)
    for method in ("GET", "DELETE"):
        assert desk.admin.attempt(method, Customer(desk).path).status == 404

    topic = member.group.session(member.topic)["customer"]["id"]
    for user in (member.account.owner, member.other, author.user, topic):
        assert desk.admin.attempt("DELETE", f"{member.project}/customers/{user}").status == 202
    assert_removed(cluster, {**markers, "author's ID": user_bytes(author.user)})
    assert desk.admin.get(member.account.path)["status"] == "declined"
    assert "A question" in str(desk.admin.get(member.path))
    assert desk.admin.attempt("GET", author.path).status == 404


def test_groups_lose_the_names_of_people_who_never_wrote_there(new_cluster, standin):
    cluster = new_cluster(nodes=1, telegram=standin.url, changes=AT_ONCE)
    desk = make_desk(cluster, standin)
    member, private, markers = Member(desk), Customer(desk), {}
    people = {"private": private.user, "Business": member.user, "owner": member.account.owner}
    for kind, user in people.items():
        markers[kind] = name = new_marker()
        set_name(standin, user, name, name)
        member.group.write(member.other, f"Ask @{name}")
        member.is_forwarded(f"By {name}", type="hidden_user", sender_user_name=name)
    private.sends(text="Hi", sender=dict.fromkeys(("first_name", "username"), markers["private"]))
    member.account.connect()
    member.account.customer_writes(member.user, "Hi")
    assert_stored(cluster, markers)

    for user in people.values():
        assert desk.admin.attempt("DELETE", f"{member.project}/customers/{user}").status == 202
    assert_removed(cluster, markers)
    texts = [item.get("text") for item in desk.admin.history(member.group.session()["id"])]
    assert texts.count("Ask @" + "*" * len(name)) == len(people)


def test_discarded_updates_are_never_stored(new_cluster, standin):
    cluster = new_cluster(nodes=3, telegram=standin.url)
    desk, markers = make_desk(cluster, standin), {}
    desk.open_console("Ana")
    for name, send in DISCARDED.items():
        customer, markers[name] = Customer(desk), new_marker()
        customer = send(customer, markers[name]) or customer
        markers[f"{name}: user ID"] = user_bytes(customer.user)
    cluster.settle()
    assert on_disk(cluster, markers) == set()
    desk.close()


def test_retention_leaves_no_copy_among_the_sessions_that_stay(new_cluster):
    """Rows that grow and move leave copies in the unused parts of database pages."""
    cluster = new_cluster(nodes=1, changes=AT_ONCE)
    desk, sizes = make_desk(cluster), random.Random(1)
    customers = [Customer(desk) for _ in range(300)]
    markers = {customer: new_marker() for customer in customers}
    deleted = [customer for place, customer in enumerate(customers) if place % 3]
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        for _ in range(2):
            texts = {c: f"{markers[c]} " * sizes.randrange(1, 12) for c in customers}
            list(pool.map(lambda c, texts=texts: c.sends(text=texts[c]), customers))
        list(pool.map(Customer.complete, deleted))
    expire(deleted[0])
    assert_removed(cluster, {str(c.user): markers[c] for c in deleted})
    assert len(in_backups(cluster, {str(c.user): markers[c] for c in customers})) == 100


def test_only_data_without_a_session_shortens_the_log(new_cluster):
    cluster = new_cluster(nodes=1, changes=AT_ONCE)
    desk, marker = make_desk(cluster), new_marker()
    gone, staying, node = Customer(desk), Customer(desk), cluster[1]
    first = int(node.status()["last"])
    gone.sends(text=marker)
    gone.complete()
    staying.sends(text="Still open")
    last = int(node.status()["last"])
    # Once retention is off again, no period says that the entry is too old.
    node.stop()
    node.start(environment={"ROUNDHOUSE_LIMITS_ERASURE_MINUTES": "60"})
    node.wait_ready()
    expire(gone)
    wait_unknown(gone)
    desk.admin.put(gone.project, {"sessionRetentionSeconds": 0})
    assert node.status()["base"] == 0, "followers have an hour to catch up"
    node.stop()
    cluster.start()
    assert_removed(cluster, {"message": marker})
    assert first < node.status()["base"] < last


def test_old_clicks_and_the_journals_user_ids_leave_every_file(new_cluster):
    cluster = new_cluster(nodes=1, start=False, changes=AT_ONCE)
    [node] = cluster.nodes
    node.shim.set_clock(-12 * DAY)
    cluster.start()
    customer = Customer(make_desk(cluster, clickRetentionDays=1))
    markers = {name: new_marker() for name in ("browser", "campaign", "referrer")}
    for _ in range(40):
        customer.clicks(f"utm_campaign={markers['campaign']}",
                        Referer=f"https://{markers['referrer']}.example/",
                        **{"User-Agent": markers["browser"]})
    customer.sends(text="Hello")
    user = {"user ID": user_bytes(customer.user)}
    cluster.settle()
    assert any("journal" in line for line in on_disk(cluster, user))
    assert any("reports" in line for line in on_disk(cluster, markers))
    customer.complete()
    expire(customer)
    wait_unknown(customer)
    node.shim.set_clock(-10 * DAY)
    roundhouse("clock", "sync", "--config", node.path)
    assert_removed(cluster, markers)
    node.shim.set_clock(0)
    roundhouse("clock", "sync", "--config", node.path)
    assert_removed(cluster, user)
