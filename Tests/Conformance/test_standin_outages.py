"""The fake server's lost data centre, slow 429, long flood waits and unreachable webhooks."""

import contextlib
import json
import select

import pytest
from driver.waiting import wait_until
from standin_process import TOKEN, StandIn, Webhook, multipart

ADA, BRUNO = 7, 8


@pytest.fixture
def standin():
    with StandIn(unlimited=False) as standin:
        for customer in (ADA, BRUNO):
            standin.control("POST", f"customers/{customer}/open", {"bot": "test_bot"})
        yield standin


def control(standin, action, **body):
    standin.control("POST", f"bots/test_bot/{action}", body)


def begin(standin, method, files=None, **fields):
    """Makes a call without waiting for its response, and returns the connection."""
    def arrived():
        return standin.control("GET", "stats")["calls"].get(method.lower(), 0)

    before, connection = arrived(), standin.connection()
    body, kind = multipart({name: str(value) for name, value in fields.items()}, files or {})
    connection.request("POST", f"/bot{TOKEN}/{method}", body, {"Content-Type": kind})
    wait_until("the call arrives", lambda: arrived() > before)
    return connection


def is_answered(connection):
    return bool(select.select([connection.sock], [], [], 0)[0])


def response(connection):
    with contextlib.closing(connection):
        return json.load(connection.getresponse())


def texts(standin, customer):
    return [each["text"] for each in standin.chat(customer)["messages"] if each["from"] == "bot"]


def test_without_the_data_centre_only_local_methods_are_answered(standin):
    control(standin, "lose-data-centre")
    for method in ("getMe", "getUpdates", "getWebhookInfo", "deleteWebhook"):
        standin.result(method)
    probe = begin(standin, "getMyCommands", language_code="en")
    standin.skip(50)
    assert not is_answered(probe)
    control(standin, "restore-data-centre")
    assert response(probe) == {"ok": True, "result": []}


def test_held_messages_arrive_in_order_although_the_caller_gave_up(standin):
    control(standin, "lose-data-centre")
    for number in range(5):
        begin(standin, "sendMessage", chat_id=ADA, text=number).close()
    file = {"document": ("a.txt", "text/plain", b"a")}
    begin(standin, "sendDocument", file, chat_id=ADA, caption="5").close()
    assert (texts(standin, ADA), standin.bot()["held_calls"]) == ([], 6)
    control(standin, "restore-data-centre")
    assert texts(standin, ADA) == list("012345")


def test_new_updates_wait_for_the_data_centre(standin):
    standin.send(ADA, text="before")
    control(standin, "lose-data-centre")
    standin.send(ADA, text="during")
    [update] = standin.result("getUpdates")
    control(standin, "restore-data-centre")
    [update] = standin.result("getUpdates", offset=update["update_id"] + 1)
    assert update["message"]["text"] == "during"


@pytest.mark.parametrize("stored", [False, True])
def test_the_slow_429_takes_seven_seconds_and_may_store_the_message(standin, stored):
    control(standin, "faults", method="messages", effect="slow_429", stored=stored)
    standin.result("sendChatAction", chat_id=ADA, action="typing")
    call = begin(standin, "sendMessage", chat_id=ADA, text="slow")
    standin.skip(3)
    assert not is_answered(call)
    standin.skip(4)
    assert response(call)["parameters"] == {"retry_after": 8}
    standin.result("sendMessage", chat_id=ADA, text="next")
    assert texts(standin, ADA) == ["slow"] * stored + ["next"]


def test_a_flood_wait_concerns_some_chats_or_the_whole_bot(standin):
    def wait_of(chat):
        answer = standin.call("sendMessage", chat_id=chat, text="Hi")[1]
        return answer.get("parameters", {}).get("retry_after", 0)

    control(standin, "flood-wait", seconds=3600, chats=[ADA])
    standin.skip(600)
    assert 2980 < wait_of(ADA) <= 3000
    assert wait_of(BRUNO) == 0
    control(standin, "flood-wait", seconds=60)
    assert 40 < wait_of(BRUNO) <= 60
    standin.result("getMyCommands")
    standin.skip(3000)
    assert wait_of(ADA) == wait_of(BRUNO) == 0


def test_an_unreachable_webhook_shows_errors_until_its_url_changes(standin):
    with Webhook() as cut, Webhook() as other:
        control(
            standin, "webhook-route", address=f"127.0.0.1:{cut.port}", error="Connection timed out")
        standin.result("setWebhook", url=cut.url)
        standin.skip(20)
        assert "last_error_date" not in standin.result("getWebhookInfo")
        standin.send(ADA, text="Hello")
        standin.skip(10)
        assert standin.call("setWebhook", url=cut.url)[1]["description"] == "Webhook is already set"
        info = standin.result("getWebhookInfo")
        assert info["pending_update_count"] == 1
        assert info["last_error_message"] == "Connection timed out"
        standin.shim.set_clock(10)
        standin.skip(10)
        assert standin.result("getWebhookInfo")["last_error_date"] > info["last_error_date"]
        standin.result("setWebhook", url=other.url)
        assert other.next().text == "Hello"
        assert "last_error_date" not in standin.result("getWebhookInfo")
        assert cut.connections == 0


def test_a_restored_route_delivers_the_backlog_and_keeps_the_last_error(standin):
    with Webhook() as webhook:
        address = f"127.0.0.1:{webhook.port}"
        standin.result("setWebhook", url=webhook.url)
        control(standin, "webhook-route", address=address, error="Connection refused")
        standin.send(ADA, text="Hello")
        standin.skip(300)
        control(standin, "webhook-route", address=address)
        assert webhook.next().text == "Hello"
        assert standin.result("getWebhookInfo")["last_error_message"] == "Connection refused"


def test_a_name_keeps_its_cached_address_for_half_an_hour_unless_one_is_fixed(standin):
    def define(*addresses):
        standin.control("POST", "dns", {"name": "shop.test", "addresses": addresses})

    def register(**more):
        standin.skip(1)
        standin.result("deleteWebhook")
        standin.result("setWebhook", url="http://shop.test:8443/", **more)
        return standin.result("getWebhookInfo")["ip_address"]

    define("127.0.0.2", "127.0.0.1")
    assert register() == "127.0.0.2"
    define("127.0.0.1")
    assert register(ip_address="127.0.0.3") == "127.0.0.3"
    assert register() == "127.0.0.2"
    standin.skip(29 * 60)
    assert standin.result("getWebhookInfo")["ip_address"] == "127.0.0.2"
    standin.skip(61)
    assert standin.result("getWebhookInfo")["ip_address"] == "127.0.0.1"
