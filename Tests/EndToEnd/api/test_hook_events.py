"""A receiver follows whole conversations, with their text only if the webhook opts in."""

import json

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.waiting import wait_until
from hook_receiver import Receiver

EVENTS = ["session.opened", "session.assigned", "session.unassigned", "session.completed",
          "session.reopened", "session.tagged", "message.received", "message.sent",
          "message.failed", "bot.handover", "bot.resumed", "bot.completed"]


@pytest.fixture(scope="module")
def cluster(module_cluster, standin):
    return module_cluster(nodes=3, telegram=standin.url, changes={"hooks": {"allowPrivate": True}})


@pytest.fixture
def desk(cluster, standin):
    desk = Desk(cluster, standin, ["Ana"], permissions=("view", "reply", "transfer"),
                limits={"openLimit": 0, "newPerMinute": 0})
    desk.admin.put(f"/api/v1/projects/{desk.id}/desk", {"tags": ["vip"]})
    desk.open_console("Ana")
    yield desk
    desk.close()


@pytest.fixture
def subscribe(desk):
    """Creates a webhook, and returns its receiver with the webhook's `path` in the API."""
    receivers = []

    def subscribe(events=EVENTS, **more):
        receivers.append(receiver := Receiver())
        hook = desk.admin.post(
            f"/api/v1/projects/{desk.id}/hooks", {"url": receiver.url, "events": events, **more})
        assert hook["includeContent"] is more.get("includeContent", False)
        receiver.path = f"/api/v1/hooks/{hook['id']}"
        return receiver

    yield subscribe
    for receiver in receivers:
        desk.admin.attempt("DELETE", receiver.path)
        receiver.close()


def received(receiver, count):
    """The `data` of the first events, once they have arrived."""
    wait_until(f"{count} events arrive", lambda: len(receiver.taken()) >= count)
    return [call.document["data"] for call in receiver.taken()]


def act(desk, session, action, **body):
    path = f"/api/v1/sessions/{session}"
    if action in ("complete", "claim", "return-to-bot", "give-back"):
        body["version"] = desk.admin.get(path, fresh=1)["version"]
    ana = desk.browser("Ana")
    ana.post(f"{path}/{action}", {**body, **ana.seen_field(session, action)})


def test_a_conversation_is_followed_with_and_without_its_text(desk, standin, subscribe):
    full, bare = subscribe(includeContent=True), subscribe()
    old = subscribe(["session.assigned", "session.completed", "link.clicked"])
    user = new_user()
    standin.customer_opens(desk.bot, user)
    desk.write(user, "Où est ma commande ?", node=2)
    session = desk.session_of(user)
    act(desk, session["id"], "notes", text="A secret note")
    act(desk, session["id"], "tags", add=["vip"])
    act(desk, session["id"], "reply", text="On its way")
    received(full, 5)
    standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "code": 400, "count": 1})
    act(desk, session["id"], "reply", text="Anything else?")
    received(full, 6)
    act(desk, session["id"], "give-back")
    received(full, 7)
    desk.admin.act(full.taken()[-1].document["data"]["session"], "complete")

    data, plain = received(full, 8), received(bare, 8)
    assert full.events() == bare.events() == [
        "session.opened", "session.assigned", "message.received", "session.tagged", "message.sent",
        "message.failed", "session.unassigned", "session.completed"]
    history = {item["ordinal"]: item for item in desk.browser("Ana").history(session["id"])}
    for message in (data[place]["message"] for place in (2, 4, 5)):
        item = history[message["ordinal"]]
        assert (message["from"], message["text"]) == (item["from"], item["text"])
    failed = data[5]["message"]
    assert failed["delivery"] == "failed"
    assert failed["failureCode"] == history[failed["ordinal"]]["failureCode"]
    assert data[0]["session"]["name"] and data[4]["agent"]["name"] == "Ana"
    assert data[3]["tags"] == plain[3]["tags"] == {
        "added": ["vip"], "removed": [], "current": ["vip"]}
    assert (data[6]["cause"], data[6]["agent"]["name"]) == ("giveBack", "Ana")
    assert "secret note" not in json.dumps(data)
    for each in plain:
        assert not {"text", "name", "username"} & {*each["session"], *each.get("message", {})}
    assert all(set(each["session"]) == {"id", "version", "customer", "kind", "telegramId"}
               for each in received(old, 2))
    assert old.events() == ["session.assigned", "session.completed"]


def test_a_conversation_is_followed_from_the_bot_to_a_person_and_back(desk, standin, subscribe):
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"botProgram": {"enabled": True}})
    crm, old = subscribe(includeContent=True), subscribe(["session.assigned", "session.completed"])
    desk.wait_known()
    user = new_user()

    def program_calls(method, **arguments):
        answer = request(desk.cluster[1].url, "POST", f"/api/telegram/bot{desk.token}/{method}",
                         {"Content-Type": "application/json"},
                         json.dumps({"chat_id": user, **arguments}).encode())
        assert answer.status == 200, answer.body

    standin.customer_opens(desk.bot, user)
    desk.write(user, "A refund, please")
    program_calls("sendMessage", text="One moment")
    session = received(crm, 3)[0]["session"]["id"]
    assert old.events() == []
    program_calls("requestAgent", note="A secret note")
    received(crm, 5)
    act(desk, session, "return-to-bot")

    data = received(crm, 6)
    assert crm.events() == ["session.opened", "message.received", "message.sent", "bot.handover",
                            "session.assigned", "bot.resumed"]
    assert [each["session"].get("withBot") for each in data] == [True] * 3 + [False, None, True]
    assert (data[2]["message"]["from"], data[2]["message"]["text"]) == ("bot", "One moment")
    assert data[3]["cause"] == "program" and "secret note" not in json.dumps(data)
    received(old, 1)
    assert old.events() == ["session.assigned"]


def test_pending_events_outlive_the_leader_but_not_an_erasure_or_an_opt_out(desk, subscribe):
    kept, revoked = (subscribe(["message.received"], includeContent=True) for _ in range(2))
    for receiver in (kept, revoked):
        receiver.answers = [500] * 100
    erased, other = new_user(), new_user()
    desk.write(erased, "Forget me")
    desk.write(other, "Keep me")
    listed = desk.admin.get(f"{kept.path}/deliveries", fresh=1)["items"]
    assert len(listed) == 2 and "Keep me" not in json.dumps(listed)
    path = f"/api/v1/projects/{desk.id}/customers/{erased}"
    assert desk.admin.attempt("DELETE", path).status == 202
    desk.admin.put(revoked.path, {"includeContent": False})
    leader = desk.cluster.wait_leader()
    leader.kill()
    desk.cluster.advance_until("a leader", desk.cluster.leader)
    leader.start()
    leader.wait_ready()
    for receiver in (kept, revoked):
        receiver.answers = []
        # Saving a webhook ends its backoff.
        desk.admin.put(receiver.path, {})

    first, second = sorted(received(kept, 2), key=lambda data: int(data["session"]["customer"]))
    assert "text" not in first["message"] and "name" not in first["session"]
    assert int(first["session"]["customer"]) < 0
    assert second["message"]["text"] == "Keep me"
    assert "Keep me" not in json.dumps(received(revoked, 2))


def test_an_import_of_customers_sends_no_event(desk, subscribe):
    known, new, last = new_user(), new_user(), new_user()
    project = f"/api/v1/projects/{desk.id}"
    desk.write(known, "Hello")
    assert desk.session_of(known)["owner"]["name"] == "Ana"
    receiver = subscribe([*EVENTS, "customer.updated"])
    headers = {**desk.admin.browser_headers(), "Content-Type": "text/csv"}
    file = f"telegramId,tags,fields.city,unsubscribed\n{known},a,Oslo,yes\n{new},a,Rome,yes\n"
    response = request(
        desk.admin.url, "POST", f"{project}/customers/import", headers, file.encode())
    result = json.loads(response.body.splitlines()[-1])
    assert (result["done"], result["created"], result["updated"]) == (True, 1, 1)
    desk.admin.patch(f"{project}/customers/{last}/profile", {"tags": ["a"]})
    wait_until("nothing waits", lambda: not desk.admin.get(receiver.path, fresh=1)["waiting"])
    assert [each["session"]["customer"] for each in received(receiver, 1)] == [str(last)]
