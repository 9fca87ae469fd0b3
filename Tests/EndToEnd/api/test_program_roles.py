"""Notices, suggestions and the means to keep a copy of the data in step."""

import contextlib

import pytest
from desk import new_user
from driver import menus
from driver.waiting import wait_until
from fixture_level_4 import evicted_sessions
from hook_receiver import Receiver
from markers import new_marker, on_disk, user_bytes
from node_control import lose_leader

CHANGES = {"hooks": {"allowPrivate": True},
           "limits": {"evictionSeconds": 1, "clickSweepSeconds": 1, "erasureMinutes": 0}}
EVENTS = [f"customer.{each}" for each in (
    "erased", "unsubscribed", "subscribed", "blocked", "unblocked")]
EVER = "2020-01-01T00:00:00Z"


@pytest.fixture
def desk(new_cluster, new_desk):
    return new_desk("Ana", on=new_cluster(own_telegram=True, changes=CHANGES),
                    project={"autoCompleteSeconds": 5, "reopenSeconds": 0})


@pytest.fixture
def receiver():
    with contextlib.closing(Receiver()) as made:
        yield made


class Customer:
    def __init__(self, desk):
        self.desk, self.admin, self.id = desk, desk.admin, new_user()
        self.path = f"/api/v1/projects/{desk.id}/customers/{self.id}"
        desk.standin.customer_opens(desk.bot, self.id)
        desk.write(self.id, "Where is my order?")

    def session(self):
        return self.admin.get("/api/v1/sessions", customer=self.id, fresh=1)["items"][0]

    def act(self, verb, by=None, **body):
        session, api = self.session(), by or self.admin
        if not body:
            return api.act(session, verb)
        return api.post(f"/api/v1/sessions/{session['id']}/{verb}", body)

    def notice(self, text, by=None, **headers):
        return (by or self.admin).attempt("POST", f"{self.path}/notices", {"text": text}, headers)

    def wait_received(self, *texts):
        self.desk.cluster.advance_until("the messages arrive", lambda: list(texts) == [
            each["text"] for each in self.desk.standin.chat(self.desk.bot, self.id)
            if each["from"] == "bot"])


def subscribe(desk, receiver, events):
    hook = desk.admin.post(
        f"/api/v1/projects/{desk.id}/hooks", {"url": receiver.url, "events": events})
    return f"/api/v1/hooks/{hook['id']}"


def wait_evicted(desk, count):
    desk.cluster.advance_until("the eviction", lambda: evicted_sessions(desk.cluster[1]) == count)


@pytest.mark.quick
def test_neither_a_notice_nor_an_unassignment_lets_the_timer_end_a_request(desk):
    noticed, passed_on, answered = (Customer(desk) for _ in range(3))
    first, again = (noticed.notice("Shipped", **{"Idempotency-Key": "k"}) for _ in range(2))
    assert (first.status, first.json()) == (201, again.json())
    passed_on.act("reply", desk.browser("Ana"), text="A colleague will answer")
    passed_on.act("give-back", desk.browser("Ana"))
    answered.act("reply", text="Tomorrow")
    noticed.wait_received("Shipped")
    desk.cluster.advance_until("the timer", lambda: answered.session()["completedAt"])
    assert [each.session()["state"] for each in (noticed, passed_on)] == ["unassigned"] * 2
    assert noticed.session()["unansweredSince"]
    item = desk.admin.history(noticed.session()["id"])[-1]
    assert (item["from"], item["outbox"], "notice" in item) == (
        "system", first.json()["outbox"], True)


def test_a_text_after_a_notice_does_not_answer_a_menus_question(desk):
    project, user = f"/api/v1/projects/{desk.id}", new_user()
    desk.admin.put(project, {"intake": "polling"})
    desk.admin.put(f"{project}/customer-schema", {"fields": [{"key": "city", "type": "text"}]})
    menus.publish(desk.admin, desk.id, {"start": "city", "steps": [
        menus.question("city", "Your city?", "text", "city", "bye"), menus.end("bye", "Thanks")]})

    def last_received():
        last = desk.standin.chat(desk.bot, user)[-1]
        return last["from"] == "bot" and last["text"]

    def response_to(text):
        desk.standin.customer_writes(desk.bot, user, text)
        return wait_until("the menu responds", last_received)

    assert response_to("/start") == "Your city?"
    desk.admin.post(f"{project}/customers/{user}/notices", {"text": "Order cancelled"})
    wait_until("the notice arrives", lambda: last_received() == "Order cancelled")
    desk.wait_known()
    assert response_to("Why?") == "Your city?"
    assert response_to("Oslo") == "Thanks"
    [session] = desk.admin.get("/api/v1/sessions", customer=user, fresh=1)["items"]
    assert session["state"] == "unassigned"
    [customer] = desk.admin.get(f"{project}/customers", fresh=1)["items"]
    assert customer["fields"] == {"city": "Oslo"}


def test_a_reply_to_an_earlier_notice_does_not_answer_a_menus_question(desk):
    project, user = f"/api/v1/projects/{desk.id}", new_user()
    desk.admin.put(project, {"intake": "polling"})
    desk.admin.put(f"{project}/customer-schema", {"fields": [
        {"key": "age", "type": "text"}, {"key": "city", "type": "text"}]})
    menus.publish(desk.admin, desk.id, {"start": "age", "steps": [
        menus.question("age", "Your age?", "number", "age", "city"),
        menus.question("city", "Your city?", "text", "city", "bye"), menus.end("bye", "Thanks")]})

    def receives(text):
        wait_until(text, lambda: desk.standin.chat(desk.bot, user)[-1]["text"] == text)
        wait_until("the delivery is recorded", lambda: all(
            item["delivery"] == "sent" for item in outbound()))
        desk.wait_known()
        return desk.standin.chat(desk.bot, user)[-1]["message_id"]

    def outbound():
        [session] = desk.admin.get("/api/v1/sessions", customer=user, fresh=1)["items"]
        items = desk.admin.get(f"/api/v1/sessions/{session['id']}/history", fresh=1)["items"]
        return [item for item in items if "delivery" in item]

    def exchange(text, response, **fields):
        desk.standin.customer_acts(desk.bot, user, "send", text=text, **fields)
        return receives(response)

    exchange("/start", "Your age?")
    desk.admin.post(f"{project}/customers/{user}/notices", {"text": "Order cancelled"})
    notice = receives("Order cancelled")
    exchange("30", "Your city?")
    question = exchange("Why?", "Your city?", reply_to=notice)
    exchange("Oslo", "Thanks", reply_to=question)
    [session] = desk.admin.get("/api/v1/sessions", customer=user, fresh=1)["items"]
    assert session["state"] == "unassigned"
    [customer] = desk.admin.get(f"{project}/customers", fresh=1)["items"]
    assert customer["fields"] == {"age": "30", "city": "Oslo"}


def test_whom_a_notice_reaches(desk):
    customer = Customer(desk)
    customer.act("complete")
    desk.admin.put(f"{customer.path}/subscription", {"isUnsubscribed": True})
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "both", "action": "block"}]})
    wait_evicted(desk, 1)
    assert customer.notice("casino").json()["code"] == "text_blocked"
    assert customer.notice("Not hers", desk.browser("Ana")).status == 404
    assert customer.notice("Shipped").status == 201
    customer.wait_received("Shipped")
    assert customer.session()["state"] == "completed"
    desk.admin.post(f"{customer.path}/block", {"blocked": True})
    assert customer.notice("Blocked").json()["code"] == "customer_blocked"
    desk.admin.send("DELETE", customer.path)
    assert customer.notice("Erased").status == 404
    desk.admin.put(f"/api/v1/projects/{desk.id}/customer-schema",
                   {"fields": [{"key": "order", "type": "text"}]})
    desk.admin.patch(f"{customer.path}/profile", {"fields": {"order": "1"}})
    assert customer.notice("Known only by ID").status == 404


def test_a_failed_notice_is_reported_and_marks_no_session(desk, receiver):
    subscribe(desk, receiver, ["message.failed"])
    customer = Customer(desk)
    desk.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 400, "count": 1})
    outbox = customer.notice("Shipped").json()["outbox"]
    [call] = wait_until("the event", receiver.taken)
    assert call.document["data"]["message"]["outbox"] == outbox
    assert "undelivered" not in customer.session()


def test_a_suggestion_is_outdated_by_the_customer_and_ended_by_an_answer(desk):
    customer, secret = Customer(desk), new_marker()
    customer.act("suggestions", text="Tomorrow")
    seen = str(desk.admin.index)
    assert not customer.session()["suggestion"]["isOutdated"]
    desk.write(customer.id, "Or cancel it")
    assert customer.session()["suggestion"]["isOutdated"]
    customer.act("suggestions", text="Late", seen=seen)
    assert customer.session()["suggestion"]["isOutdated"]
    customer.act("reply", text="Cancelled")
    assert "suggestion" not in customer.session()
    customer.wait_received("Cancelled")

    desk.write(customer.id, "Thanks")
    customer.act("suggestions", text=secret)
    assert desk.admin.get(customer.path)["sessions"][-1]["suggestion"] == secret
    desk.admin.send("DELETE", customer.path)
    desk.cluster.advance_until("the erasure", lambda: not on_disk(desk.cluster, {"text": secret}))


def test_suggestions_and_times_of_change_survive_the_leader(new_cluster, new_desk):
    desk = new_desk("Ana", on=new_cluster(nodes=3, own_telegram=True))
    customer = Customer(desk)
    customer.act("suggestions", text="Tomorrow")
    before = customer.session()
    lose_leader(desk.cluster)
    customer.admin = desk.admin.at(desk.cluster.wait_leader().url)
    assert customer.admin.all_items("/api/v1/sessions", updatedSince=EVER) == [before]
    assert customer.notice("Shipped").status == 201
    customer.wait_received("Shipped")


def test_a_poller_finds_evicted_and_changed_sessions(desk):
    first, second = Customer(desk), Customer(desk)
    old = [second.session()["id"], first.session()["id"]]
    second.act("complete")
    first.act("complete")
    wait_evicted(desk, 2)

    def listed(**query):
        found, cursor = [], {}
        while True:
            page = desk.admin.get("/api/v1/sessions", limit=1, **query, **cursor)
            found += [each["id"] for each in page["items"]]
            if not page["next"]:
                return found
            cursor = {"cursor": page["next"]}

    assert listed(updatedSince=EVER) == old
    since = first.session()["updatedAt"]
    second.act("remarks", text="Called back")
    assert listed(updatedSince=since) == old[::-1]
    desk.write(first.id, "Again")
    assert listed(customer=first.id) == [first.session()["id"], old[1]]
    ana = desk.browser("Ana")
    assert len(ana.get("/api/v1/sessions", customer=first.id, fresh=1)["items"]) == 1
    assert ana.attempt("GET", f"/api/v1/sessions?updatedSince={EVER}").status == 403


def test_a_receiver_learns_of_subscriptions_blocks_and_an_erasure(desk, receiver):
    subscribe(desk, receiver, EVENTS)
    customer = Customer(desk)
    for flag in (True, False):
        desk.admin.put(f"{customer.path}/subscription", {"isUnsubscribed": flag})
        desk.admin.post(f"{customer.path}/block", {"blocked": flag})
    desk.write(customer.id, "/stop")
    wait_until("the events", lambda: len(receiver.taken()) == 5)
    desk.admin.send("DELETE", customer.path)
    wait_until("the erasure's event", lambda: len(receiver.taken()) == 6)
    who = {"customer": {"id": str(customer.id)}}
    assert [(call.event, call.document["data"]) for call in receiver.taken()] == [
        *((f"customer.{each}", {**who, "cause": "staff"})
          for each in ("unsubscribed", "blocked", "subscribed", "unblocked")),
        ("customer.unsubscribed", {**who, "cause": "customer"}), ("customer.erased", who)]


def test_an_erasures_event_leaves_the_files_after_a_late_delivery(desk, receiver):
    receiver.answers = [410]
    hook, customer = subscribe(desk, receiver, EVENTS), Customer(desk)
    desk.admin.send("DELETE", customer.path)
    wait_until("the webhook is disabled", lambda: not desk.admin.get(hook)["enabled"])
    assert desk.admin.get(hook)["waiting"] == 1
    desk.cluster.advance(10)
    assert on_disk(desk.cluster, {"ID": user_bytes(customer.id)})
    desk.admin.put(hook, {"enabled": True})
    desk.cluster.advance_until(
        "the ID is gone", lambda: not on_disk(desk.cluster, {"ID": user_bytes(customer.id)}))
