"""Web Push. Notifications go to a service of the test, which decrypts them with `http-ece`."""

import hashlib
import json
import pathlib
import signal
import ssl
import subprocess
import time
import wsgiref.handlers

import pytest
from api_description import description
from desk import Desk, new_user
from driver.api import Api
from driver.configuration import write_secret
from driver.processes import binary
from driver.waiting import wait_until
from held_levels import outcome, start_signed_in
from push_service import PushService, encode

PUSH, DEVICES = "/api/v1/me/push", "/api/v1/me/push/devices"
CONTACT = "mailto:it@shop.example"
PROJECT = {"name": "Shop", "pushNotifications": True, "assignOffline": {"afterSeconds": 0},
           "openLimit": 0, "newPerMinute": 0}


@pytest.fixture(scope="module")
def service(certificates):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificates / "good.pem", certificates / "good.key")
    with PushService(tls) as made:
        yield made


@pytest.fixture(scope="module")
def hooks(certificates):
    return {"allowPrivate": True, "caFile": str(certificates / "ca.pem")}


@pytest.fixture(scope="module")
def node(module_cluster, standin, hooks):
    return module_cluster(nodes=1, telegram=standin.url, changes={
        "hooks": {**hooks, "pushContact": CONTACT}, "logLevel": "debug"})


@pytest.fixture
def desk(node, standin):
    made = Desk(node, standin, ["Ana"], project=PROJECT)
    yield made
    made.close()


def subscribe(api, service, **choices):
    """A new browser's subscription, with its device as `device`."""
    browser = service.subscribe()
    browser.device = api.post(DEVICES, {**browser.json, **choices})
    return browser


def send_test(api, browser):
    assert api.send("POST", f"{DEVICES}/{browser.device['id']}/test", {}).status == 202


def last_result(api, status):
    """The first device's last result, once it has this status."""
    def found():
        result = api.get(PUSH)["devices"][0]["lastResult"]
        return result if result and result["status"] == status else None
    return wait_until(f"a result with {status}", found)


@pytest.mark.quick("Push")
def test_a_push_is_encrypted_signed_and_shows_text_only_if_allowed(desk, service, node):
    import jsonschema

    ana, user = desk.browser("Ana"), new_user()
    discreet = subscribe(ana, service)
    chinese = subscribe(ana, service, showText=True, language="zh", name="<b>手机")
    desk.write(user, "Where is <my> order?")
    session = desk.session_of(user)
    assert discreet.wait(1) == [{
        "kind": "assigned", "sessionId": session["id"], "projectId": desk.id,
        "title": "New session", "body": "Shop", "tag": f"session-{session['id']}"}]
    assert chinese.wait(1) == [{
        **discreet.payloads[0], "title": f"新会话：{session['customer']['name']}",
        "body": "Where is <my> order?"}]
    last_result(ana, 201)
    desk.write(user, "\x01" * 4096)
    assert discreet.wait(2)[1]["kind"] == "message"
    assert 100 < len(chinese.wait(2)[1]["body"]) < 170

    first, second = discreet.pushes
    assert first.server_key == ana.get(PUSH)["publicKey"]
    assert (first.claims["aud"], first.claims["sub"]) == (service.origin, CONTACT)
    assert 3600 < first.claims["exp"] - time.time() < 86_400
    assert first.headers["Content-Encoding"] == "aes128gcm"
    assert 3500 < int(first.headers["TTL"]) <= 3600 and len(first.headers["Topic"]) == 32
    assert all(first.headers[name] == second.headers[name] for name in ("Authorization", "Topic"))
    assert first.headers["Topic"] != chinese.pushes[0].headers["Topic"]

    for name, value in [("Push", ana.get(PUSH)), ("PushPayload", first.payload)]:
        jsonschema.validate(value, {**description(), "$ref": f"#/components/schemas/{name}"})
    audit = desk.admin.get("/api/v1/audit")["items"]
    assert [line["act"] for line in audit[:2]] == ["changedPushDevices"] * 2
    node.settle()
    stored = b"".join(path.read_bytes() for path in node[1].data.glob("*.db*"))
    shown = node[1].log.read_text() + json.dumps([audit, ana.get(PUSH)])
    assert discreet.path not in shown and discreet.path.encode() not in stored
    assert discreet.auth not in stored


def test_a_text_that_moderation_withholds_is_not_shown(desk, service):
    browser = subscribe(desk.browser("Ana"), service, showText=True)
    desk.admin.put(f"/api/v1/projects/{desk.id}/moderation", {"rules": [
        {"text": "casino", "match": "word", "direction": "both", "action": "confirm"}]})
    desk.write(new_user(), "Visit my casino")
    assert browser.wait(1)[0]["body"] == "Shop"


def test_devices_stay_quiet_while_a_console_is_visible(desk, service):
    ana, unseen = desk.browser("Ana"), new_user()
    browser = subscribe(ana, service)
    desk.open_console("Ana")
    desk.write(new_user(), "Hello")
    send_test(ana, browser)
    browser.wait(1)
    desk.close_console("Ana")
    desk.write(unseen, "Hello")
    assert [(each["kind"], each["sessionId"]) for each in browser.wait(2)] == [
        ("test", None), ("assigned", desk.session_of(unseen)["id"])]


def test_a_manager_hears_of_a_mention_and_a_missed_target(desk, service):
    browser, user = subscribe(desk.admin, service), new_user()
    desk.write(user, "Hello")
    desk.browser("Ana").post(
        f"/api/v1/sessions/{desk.session_of(user)['id']}/remarks",
        {"text": "Please look", "mentions": [desk.admin.get("/api/v1/me")["agent"]["id"]]})
    browser.wait(1)
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"replyTargetSeconds": 1})
    desk.write(new_user(), "Hello")
    assert [(each["kind"], each["title"]) for each in browser.wait(2)[:2]] == [
        ("mention", "You were mentioned"), ("overdue", "Reply overdue")]
    desk.admin.send("DELETE", f"{DEVICES}/{browser.device['id']}")


def test_the_responses_of_a_service_are_obeyed(desk, service, node):
    ana = desk.browser("Ana")
    by_seconds, by_date, edge, gone = (subscribe(ana, service) for _ in range(4))
    by_seconds.answer(403)
    send_test(ana, by_seconds)
    assert "hooks.pushContact" in last_result(ana, 403)["error"]

    # The rejection made the next pause 10 seconds, until a success.
    by_seconds.answer(201)
    node.advance(2)
    send_test(ana, by_seconds)
    assert last_result(ana, 201)["outcome"] == "delivered"
    by_seconds.pushes.clear()
    date = wsgiref.handlers.format_date_time(time.time() + node.skipped + 600)
    by_seconds.answer(429, {"Retry-After": "600"})
    by_date.answer(503, {"Retry-After": date})
    edge.answer(406, {"Retry-After": "600", "X-WNS-Status": "appthrottled"})
    gone.answer(410)
    paused = (by_seconds, by_date, edge)
    for browser in (*paused, gone):
        send_test(ana, browser)
    wait_until("the responses are recorded", lambda: [
        (each["id"], (each["lastResult"] or {}).get("status")) for each in ana.get(PUSH)["devices"]
    ] == [(browser.device["id"], browser.response[0]) for browser in paused])
    for browser in paused:
        browser.answer(201)

    node.advance(540, step=60)
    # A retry that was due by now would be sent before this push.
    send_test(ana, later := subscribe(ana, service))
    later.wait(1)
    assert [len(browser.pushes) for browser in paused] == [1, 1, 1]
    node.advance(60, step=60)
    for browser in paused:
        browser.wait(1)
        assert len(browser.pushes) == 2


def test_a_device_is_renewed_replaced_and_ends_at_sign_out(desk, service):
    ana = desk.browser("Ana")
    old = subscribe(ana, service, showText=True, language="zh", name="Phone")
    assert old.device["endpointHash"] == hashlib.sha256(old.endpoint.encode()).hexdigest()
    renewed = ana.send("POST", DEVICES, old.json)
    assert renewed.status == 200
    assert {**renewed.json(), "expiresAt": None} == {**old.device, "expiresAt": None}
    new = subscribe(ana, service, replaces=old.endpoint)
    assert ana.get(PUSH)["devices"] == [new.device]
    assert [new.device[name] for name in ("showText", "language", "name")] == [True, "zh", "Phone"]
    for method, path in [("DELETE", ""), ("POST", "/test")]:
        assert desk.admin.attempt(method, f"{DEVICES}/{new.device['id']}{path}", {}).status == 404
    ana.post("/api/v1/sign-out", {})
    ana.sign_in(desk.seeded.agents[0]["login"], "password of Ana")
    assert ana.get(PUSH)["devices"] == []


def test_bad_registrations_are_refused_with_their_field(desk, service):
    ana, good = desk.browser("Ana"), service.subscribe().json

    def refusal(**changes):
        problem = ana.attempt("POST", DEVICES, {**good, **changes}).json()
        return problem["status"], problem.get("field"), problem["rule"]

    for field, value in [
            ("endpoint", ""), ("endpoint", good["endpoint"].replace("https:", "ftp:")),
            ("endpoint", good["endpoint"] + "\r\nX: 1"), ("endpoint", good["endpoint"] * 50),
            ("name", "n" * 257), ("language", "de"), ("showText", "yes")]:
        assert refusal(**{field: value})[:2] == (422, field)
    for key, value in [("p256dh", encode(b"\4" + b"\1" * 64)), ("p256dh", ""), ("auth", "AAAA")]:
        assert refusal(keys={**good["keys"], key: value}) == (422, f"keys.{key}", "format")
    assert ana.get(PUSH)["devices"] == []

    ana.post(DEVICES, {**service.subscribe().json, "keys": {
        name: value + "=" * (-len(value) % 4) for name, value in good["keys"].items()}})
    for _ in range(9):
        subscribe(ana, service)
    assert refusal() == (422, None, "limit")
    desk.admin.put(f"/api/v1/projects/{desk.id}", {"pushNotifications": False})
    assert refusal() == (422, None, "state") and not ana.get(PUSH)["available"]


def test_api_tokens_have_no_devices(desk, service):
    scopes = ["read", "sessions", "manage"]
    token = desk.admin.post("/api/v1/tokens", {"name": "Script", "scopes": scopes})["token"]
    script = Api(desk.admin.url)
    for method, path, body in [
            ("GET", PUSH, None), ("POST", DEVICES, service.subscribe().json),
            ("DELETE", f"{DEVICES}/1", None), ("POST", f"{DEVICES}/1/test", {})]:
        answer = script.attempt(method, path, body, {"Authorization": f"Bearer {token}"})
        assert answer.status == 403, answer.body


def test_a_device_needs_a_public_endpoint(new_cluster, service):
    _, admin = start_signed_in(new_cluster)
    assert admin.get(PUSH) == {"available": False, "publicKey": None, "devices": []}
    assert outcome(admin, "POST", "/me/push/devices", service.subscribe().json) == "private_address"


def test_devices_and_waiting_notifications_survive_key_rotation_and_failover(
        new_cluster, standin, service, hooks):
    cluster = new_cluster(nodes=3, telegram=standin.url, changes={"hooks": hooks})
    cluster.wait_level()
    desk = Desk(cluster, standin, ["Ana"], project=PROJECT)
    [key] = {desk.browser("Ana", number).get(PUSH)["publicKey"] for number in (1, 2, 3)}
    browser = subscribe(desk.browser("Ana"), service)

    def roundhouse(*words):
        return subprocess.check_output([binary("roundhouse"), *words], text=True).strip()

    file = pathlib.Path(cluster[1].configuration["clusterKeyFile"])
    write_secret(file, f"{file.read_text().strip()}\n{roundhouse('key', 'new')}")
    for each in cluster.nodes:
        each.signal(signal.SIGHUP)
    wait_until("reloaded", lambda: all("reloaded" in n.log.read_text() for n in cluster.nodes))
    roundhouse("key", "rotate", "--config", cluster[1].path)

    browser.answer(503)
    desk.write(new_user(), "Hello")
    wait_until("an attempt", lambda: browser.pushes)
    cluster.wait_leader().kill()
    browser.answer(201)
    cluster.advance_until("a leader", cluster.leader)
    assert browser.wait(1)[0]["kind"] == "assigned"
    assert {push.server_key for push in browser.pushes} == {key}
    assert browser.pushes[-1].claims["sub"] == cluster.wait_leader().url
