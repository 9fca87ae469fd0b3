"""Whatever an open console announces also reaches the devices of a closed or lost one."""

import json

import pytest
from api_description import description
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.waiting import wait_until
from hurrying import hurry_until, log_time, press
from push_service import SETTINGS, PushService

AVAILABILITY = "/api/v1/me/phone-availability"
PROJECT = {"name": "Shop", "pushNotifications": True, "phoneAvailabilitySeconds": 3600,
           "openLimit": 0, "newPerMinute": 0}


@pytest.fixture(scope="module")
def node(module_cluster):
    return module_cluster(nodes=1, own_telegram=True, changes=SETTINGS)


@pytest.fixture
def standin(node):
    return node.standin


@pytest.fixture(scope="module")
def validator():
    # Imported here, because every worker collects this module.
    import jsonschema

    return jsonschema.Draft202012Validator(
        {**description(), "$ref": "#/components/schemas/PushPayload"})


@pytest.fixture
def subscribe(validator):
    """Registers a device of an account. Afterwards, every payload must match the API's schema."""
    devices = []
    with PushService() as service:
        def register(api, **choices):
            subscription = service.subscribe()
            devices.append((api, api.post(
                "/api/v1/me/push/devices", {**subscription.json, **choices})))
            return subscription
        yield register
        for api, device in devices:
            api.send("DELETE", f"/api/v1/me/push/devices/{device['id']}")
        for subscription in service.subscriptions.values():
            for payload in subscription.payloads:
                validator.validate(payload)


def arrive(desk):
    user = new_user()
    desk.write(user, "Hello")
    return desk.session_of(user)


def edit(desk, session, text):
    user, update_id = int(session["customer"]["id"]), new_update_id()
    message = json.loads(telegram.message_update(update_id, user, text, message_id=1))["message"]
    body = telegram.update(update_id, "edited_message", {**message, "edit_date": message["date"]})
    assert desk.post_update(body).status == 200


def shown(payload):
    return payload["kind"], payload["title"], payload["body"]


@pytest.mark.parametrize("reports_index", [True, False])
def test_a_session_that_a_lost_console_did_not_show_is_pushed_and_moves_on(
        node, standin, subscribe, reports_index):
    desk = Desk(node, standin, ["Ana"], project={**PROJECT, "phoneOpenSeconds": 8})
    ana = desk.browser("Ana")
    phone = subscribe(ana)
    ana.put(AVAILABILITY, {"seconds": 3600})
    feed = desk.open_console("Ana")
    if reports_index:
        seen = arrive(desk)
        event = feed.wait_for("the session", lambda each: each["type"] == "session")
        feed.socket.send_json({"type": "page", "visible": True, "shown": event["index"]})
    unseen = arrive(desk)
    assert unseen["owner"]["name"] == "Ana" and "isUnopened" not in unseen
    desk.feeds.pop("Ana").socket.abort()

    assert [(each["kind"], each["sessionId"]) for each in phone.wait(1)] == [
        ("assigned", unseen["id"])]
    hurry_until(
        desk, "it moves on", lambda: desk.admin.history(unseen["id"])[-1]["kind"] == "rerouted")
    assert desk.admin.history(unseen["id"])[-1]["text"] == "unopened"
    assert [each["id"] for each in ana.sessions("mine")] == ([seen["id"]] if reports_index else [])
    assert len(phone.payloads) == 1


def test_an_ended_snooze_and_a_late_edit_are_pushed(node, standin, subscribe):
    desk = Desk(node, standin, ["Ana"], project=PROJECT)
    ana = desk.browser("Ana")
    discreet, chinese = subscribe(ana), subscribe(ana, showText=True, language="zh")
    ana.put(AVAILABILITY, {"seconds": 3600})
    session = arrive(desk)
    path = f"/api/v1/sessions/{session['id']}"

    def wait(count):
        return [shown(each.wait(count)[count - 1]) for each in (discreet, chinese)]

    wait(1)
    standin.customer_opens(desk.bot, int(session["customer"]["id"]))
    ana.post(f"{path}/reply", {"text": "Until later"})
    hurry_until(desk, "the reply is sent", lambda: any(
        each.get("delivery") == "sent" for each in ana.history(session["id"])))
    ana.act(session, "snooze", until=log_time(desk, seconds=10).isoformat(timespec="milliseconds"))
    node.advance(10, step=10)
    assert wait(2) == [("woke", "Snooze ended", "Shop"), ("woke", "暂缓已结束：Customer", "Shop")]
    edit(desk, session, "Wrong address")
    assert wait(3) == [
        ("edited", "Message edited", "Shop"), ("edited", "消息已编辑：Customer", "Shop")]
    ana.act(ana.get(path), "complete")
    edit(desk, session, "Cancel the order")
    assert [kind for kind, _, _ in wait(4)] == ["assigned"] * 2, "the edit reopens the session"


def test_a_poor_rating_is_pushed_to_managers(node, standin, subscribe):
    desk = Desk(node, standin, ["Ana"], project={
        **PROJECT, "intake": "polling", "assignOffline": {"afterSeconds": 0},
        "ratings": {"enabled": True, "delaySeconds": 0}})
    standin.configure(desk.bot, rate_limited=False)
    ana, user, phone = desk.browser("Ana"), new_user(), subscribe(desk.admin)
    standin.customer_writes(desk.bot, user, "Help")
    session = wait_until("the session opens", lambda: desk.session_of(user))
    path = f"/api/v1/sessions/{session['id']}"
    ana.post(f"{path}/reply", {"text": "Solved"})
    ana.act(ana.get(path), "complete")
    press(desk, user, "1 ★")
    [payload] = phone.wait(1)
    assert shown(payload) == ("ratedPoor", "Poor rating", "Shop")
    assert payload["sessionId"] == session["id"]


def test_the_end_of_the_availability_is_pushed_with_its_reason(node, standin, subscribe):
    desk = Desk(node, standin, ["Ana"], project={**PROJECT, "phoneOpenSeconds": 1})
    ana = desk.browser("Ana")
    english, chinese = subscribe(ana), subscribe(ana, language="zh")

    def endings(phone):
        return [each for each in phone.payloads if each["kind"] == "phoneEnded"]

    causes = [
        lambda: ana.put(AVAILABILITY, {"seconds": 1}),
        lambda: ana.put("/api/v1/me/presence", {"away": True}),
        lambda: (arrive(desk), arrive(desk)),
        lambda: desk.admin.put(f"/api/v1/projects/{desk.id}", {"pushNotifications": False})]
    for count, cause in enumerate(causes, 1):
        ana.put(AVAILABILITY, {"seconds": 3600})
        cause()
        hurry_until(desk, "the end", lambda count=count: (
            len(endings(english)) == len(endings(chinese)) == count), within=1)
    assert endings(english)[0] == {
        "kind": "phoneEnded", "sessionId": None, "projectId": None, "tag": "phone",
        "title": "You are no longer available on your phone", "body": "The period has ended."}
    assert [each["body"] for each in endings(english)[1:]] == [
        "It was stopped, or your status is Away.", "You did not open two sessions in a row.",
        "None of your projects allows it any more."]
    assert {each["title"] for each in endings(chinese)} == {"手机接待已结束"}
    assert len({each["body"] for each in endings(chinese)}) == 4


def test_a_reply_that_fails_after_complete_is_pushed(node, standin, subscribe):
    desk = Desk(node, standin, ["Ana"], project={
        **PROJECT, "intake": "polling", "assignOffline": {"afterSeconds": 0}})
    ana, user = desk.browser("Ana"), new_user()
    standin.customer_writes(desk.bot, user, "Help")
    session = wait_until("the session opens", lambda: desk.session_of(user))
    phone, path = subscribe(ana, showText=True), f"/api/v1/sessions/{session['id']}"
    for fault in ({"effect": "fail", "code": 429, "retry_after": 5},
                  {"effect": "fail", "code": 502, "description": "Bad Gateway"}):
        standin.post(f"/standin/bots/{desk.bot}/faults", {"method": "sendMessage", **fault})
    ana.post(f"{path}/reply", {"text": "Solved"})
    ana.act(ana.get(path), "complete")
    payload = hurry_until(desk, "the push", lambda: phone.payloads, within=6)[0]
    assert shown(payload) == (
        "undelivered", f"Reply not delivered: {session['customer']['name']}", "Shop")
    assert payload["sessionId"] == session["id"]
