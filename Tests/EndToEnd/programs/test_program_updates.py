"""A bot program gets its updates from any node, by polling or by webhook, over plain HTTP."""

import concurrent.futures
import contextlib
import http.server
import json
import threading
import time

import pytest
from connected_chats import client_group, new_person
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import free_ports, pause, wait_until
from hurrying import hurried, hurry_until
from markers import assert_removed, new_marker, on_disk
from node_control import next_leader

SETTINGS = {"hooks": {"allowPrivate": True},
            "limits": {"erasureMinutes": 0, "clickSweepSeconds": 1}}
PAYMENT = {"currency": "XTR", "total_amount": 5, "invoice_payload": "order"}


class Shop(Desk):
    """A project with a bot program."""

    def __init__(self, cluster, standin, intake="webhook", **settings):
        program = {"enabled": True, "handoverCommands": ["/agent"], **settings}
        super().__init__(cluster, standin, ["Ana"], {"botProgram": program, "intake": intake},
                         permissions=("view", "reply"))
        self.url = f"/api/v1/projects/{self.id}"
        self.program = self.at(2)

    def at(self, node):
        return BotApi(self.cluster[node].url + PROGRAM_PATH, self.token)

    def send(self, kind, content):
        number = new_update_id()
        assert self.post_update(telegram.update(number, kind, content)).status == 200
        return {"update_id": number, kind: content}

    def press(self, user, data, **sender):
        return self.send("callback_query", {
            "id": data, "from": {"id": user, **sender}, "message": message(user), "data": data})

    def status(self):
        return self.admin.get(f"{self.url}/bot-program", fresh=1)

    def state_of(self, user):
        return self.admin.get(f"{self.url}/customers/{user}/summary", fresh=1)["session"]["state"]


class Webhook:
    """A program's HTTP server. `respond` returns the status and body for an update."""

    def __init__(self, respond=lambda update: (200, None), port=0, headers=()):
        self.calls, self.active, self.most_active = [], 0, 0
        lock, webhook = threading.Lock(), self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                update = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                with lock:
                    webhook.active += 1
                    webhook.most_active = max(webhook.most_active, webhook.active)
                status, document = respond(update)
                with lock:
                    webhook.active -= 1
                    webhook.calls.append((update, status, self.path, self.headers))
                body = json.dumps(document).encode() if document else b""
                self.send_response(status)
                for name, value in headers:
                    self.send_header(name, value)
                self.send_header("Content-Type", "application/json")
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *arguments):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_address[1]}"

    def accepted(self):
        return texts(update for update, status, _, _ in list(self.calls) if status == 200)

    def close(self):
        self.server.shutdown()
        self.server.server_close()


def message(user, chat=None, **fields):
    return {"message_id": new_update_id(), "date": int(time.time()),
            "from": {"id": user, "is_bot": False, "first_name": "Customer"},
            "chat": {"id": chat or user, "type": "group" if chat else "private"}, **fields}


def texts(updates):
    return [update["message"]["text"] for update in updates]


@pytest.fixture(scope="module")
def nodes(module_cluster):
    return module_cluster(nodes=3, own_telegram=True, changes=SETTINGS)


@pytest.fixture
def standin(nodes):
    return nodes.standin


@pytest.fixture
def pool():
    with concurrent.futures.ThreadPoolExecutor() as executor:
        yield executor


@pytest.mark.quick("Programs")
def test_every_kind_arrives_once_and_intact(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    sent = [
        shop.send("message", message(user, text="Hi 👋", novelty={"list": [1.5, None, 1 << 70]})),
        shop.send("message", message(user, chat=-100, text="In a group")),
        shop.send("inline_query", {"id": "1", "from": {"id": user}, "query": "q"}),
        shop.send("pre_checkout_query", {"id": "2", "from": {"id": user}, **PAYMENT}),
        shop.send("kind_of_next_year", {"padding": "x" * 400_000}),
    ]
    assert shop.post_update(json.dumps(sent[0]).encode(), node=3).status == 200
    shop.send("chat_member", {"chat": {"id": -100}})
    shop.send("kind_of_next_year", {"padding": "x" * 600_000})
    assert shop.program.poll() == sent
    status = shop.status()
    assert (status["mode"], status["connected"]) == ("polling", True)
    assert (status["backlog"]["updates"], status["backlog"]["dropped"]) == (5, 1)
    assert shop.program.poll() == []
    assert shop.at(3).poll() == []
    assert shop.browser("Ana").attempt("GET", f"{shop.url}/bot-program").status == 403


def test_offset_and_limit(nodes, standin):
    shop, users = Shop(nodes, standin), {text: new_user() for text in "abcdef"}
    ids = [shop.write(users[text], text) for text in "abcde"]

    def get(**arguments):
        return "".join(texts(shop.program.call("getUpdates", **arguments)))

    assert get(limit=2) == "ab"
    assert get(limit=-1, offset="junk", timeout=[], allowed_updates=5) == "a"
    assert get(offset=ids[-1] + 1000) == get(offset=-(1 << 63)) == "abcde"
    assert get(offset=ids[1]) == get() == "bcde"
    assert get(offset=-2) == get() == "de"
    assert shop.program.call("getWebhookInfo")["url"] == ""
    assert shop.program.call("close") is True
    assert get() == "de"
    assert shop.program.call("deleteWebhook", drop_pending_updates=True) is True
    assert get() == ""
    shop.write(users["f"], "f")
    assert shop.program.call("logOut") is True
    assert get() == ""
    wait_until("the dropped messages reach a person",
               lambda: all(shop.state_of(users[text]) == "unassigned" for text in "bcdef"))
    assert shop.state_of(users["a"]) == "bot"


def test_a_message_that_the_program_will_not_get_reaches_a_person(nodes, standin):
    shop, idle, unwanted = Shop(nodes, standin, idleSeconds=1), new_user(), new_user()
    shop.write(idle, "My parcel is lost")
    hurry_until(shop, "the conversation ends", lambda: shop.state_of(idle) == "completed")
    shop.program.poll(allowed_updates=["callback_query"])
    shop.write(unwanted, "Refund please")
    wait_until("the unwanted message is queued", lambda: shop.state_of(unwanted) == "unassigned")
    assert shop.state_of(idle) == "completed"
    shop.admin.put(shop.url, {"botProgram": {"enabled": False}})
    wait_until("the unconfirmed message is queued", lambda: shop.state_of(idle) == "unassigned")


def test_a_long_poll_wakes_and_only_one_waits(nodes, standin, pool):
    shop, user = Shop(nodes, standin), new_user()
    started = time.monotonic()
    assert shop.program.poll(timeout=1) == []
    assert time.monotonic() - started >= 1
    for other in (2, 3):
        calls = [pool.submit(shop.at(node).attempt, "getUpdates", timeout=20,
                             offset=shop.program.offset) for node in (2, other)]
        [lost], [waiting] = concurrent.futures.wait(calls, return_when="FIRST_COMPLETED")
        assert lost.result().status == 409
        assert "other getUpdates" in lost.result().json()["description"]
        shop.program.offset = shop.write(user, "Wake up") + 1
        assert texts(waiting.result(timeout=5).json()["result"]) == ["Wake up"]

    waiting = pool.submit(
        shop.program.attempt, "getUpdates", timeout=20, offset=shop.program.offset)
    wait_until("the offset is committed", lambda: shop.status()["backlog"]["updates"] == 0)
    shop.at(1).call("setWebhook", url=f"http://127.0.0.1:{free_ports(1)[0]}")
    assert waiting.result(timeout=5).status == 409
    assert "webhook is active" in shop.program.attempt("getUpdates").json()["description"]


def test_a_repeated_conflict_is_delayed(nodes, standin, pool):
    shop = Shop(nodes, standin)

    def poll():
        return pool.submit(shop.program.attempt, "getUpdates", timeout=20)

    started = time.monotonic()
    [first], [second] = concurrent.futures.wait([poll(), poll()], return_when="FIRST_COMPLETED")
    [second], [third] = concurrent.futures.wait([second, poll()], return_when="FIRST_COMPLETED")
    assert (first.result().status, second.result().status) == (409, 409)
    assert time.monotonic() - started >= 3
    shop.write(new_user(), "Wake up")
    assert texts(third.result().json()["result"]) == ["Wake up"]


def test_a_program_takes_back_only_a_chat_that_waits_in_silence(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    shop.program.poll(allowed_updates=["roundhouse_handover"])

    def news():
        return [(each["roundhouse_handover"]["status"], each["roundhouse_handover"]["cause"])
                for each in shop.program.poll()]

    def refusal():
        answer = shop.at(3).attempt("takeBackChat", chat_id=user)
        assert answer.status == 400
        return answer.json()["description"]

    assert "chat not found" in refusal()
    shop.write(user, "Hello")
    assert texts(shop.program.poll()) == ["Hello"]
    shop.program.call("requestAgent", chat_id=user)
    for node in (1, 3):
        assert shop.at(node).call("takeBackChat", chat_id=user) is True
    assert shop.state_of(user) == "bot"
    assert news() == [("started", "program"), ("ended", "takenBack")]

    shop.write(user, "/agent")
    shop.write(user, "My order is broken")
    assert "only an agent can see" in refusal()
    session = shop.session_of(user)
    shop.browser("Ana").post(
        f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})
    assert "an agent has this conversation" in refusal()
    assert news() == [("started", "command")]
    [item] = [each for each in shop.admin.history(session["id"]) if each["kind"] == "returnedToBot"]
    assert "agent" not in item


@pytest.mark.parametrize("first", ["Hello", "/agent"])
def test_a_program_cannot_take_back_the_answer_to_a_broadcast(nodes, standin, first):
    shop, user = Shop(nodes, standin), new_user()
    standin.customer_opens(shop.bot, user)
    shop.write(user, first)
    while shop.program.poll():
        pass
    draft = shop.admin.post(f"{shop.url}/broadcasts", {
        "name": "Sale", "text": "Sale", "audience": "all", "buttons": [{"label": "Call me"}]})
    shop.admin.post(f"{shop.url}/broadcasts/{draft['id']}/start")
    shop.press(user, standin.button(shop.bot, user, "Call me")["data"])
    assert shop.state_of(user) == "unassigned"
    assert shop.program.poll() == []
    assert b"only an agent can see" in shop.program.attempt("takeBackChat", chat_id=user).body
    assert shop.state_of(user) == "unassigned"


def test_retry_after_postpones_an_update_but_not_the_handover(nodes, standin):
    shop, user = Shop(nodes, standin, unreachableSeconds=3), new_user()
    with contextlib.closing(
            Webhook(lambda _: (429, None), headers=[("Retry-After", "600")])) as webhook:
        shop.program.call("setWebhook", url=webhook.url)
        shop.write(user, "Hello?")
        wait_until("it has failed", lambda: shop.status()["backlog"]["failing"])
        hurry_until(shop, "a person is asked", lambda: shop.state_of(user) != "bot")
        assert len(webhook.calls) == 1


def test_a_program_behind_a_balancer_gets_no_conflict(nodes, standin, pool):
    shop, user = Shop(nodes, standin), new_user()
    sent = [str(number) for number in range(60)]
    writer = pool.submit(lambda: [shop.write(user, text) for text in sent])
    received, turn = [], 0
    while len(received) < len(sent):
        turn += 1
        shop.program.base = shop.at(turn % 3 + 1).base
        received += texts(shop.program.poll(timeout=10))
    writer.result()
    assert received == sent


@pytest.mark.parametrize("intake", ["webhook", "polling"])
def test_telegram_is_asked_for_the_programs_kinds(nodes, standin, intake):
    shop = Shop(nodes, standin, intake)
    if intake == "webhook":
        shop.admin.post(f"{shop.url}/webhook", {"url": nodes[1].url})
    direct = BotApi(standin.url, shop.token)

    def asked():
        return set(direct.call("getWebhookInfo").get("allowed_updates", []))

    hurry_until(shop, "the default kinds are requested", lambda: "pre_checkout_query" in asked())
    shop.program.poll(allowed_updates=["chat_member"])
    hurry_until(shop, "the new kind is requested", lambda: {"chat_member", "message"} <= asked())
    standin.customer_writes(shop.bot, new_user(), "Only for agents")
    member = {"chat": {"id": -100, "type": "group"}, "novelty": True}
    standin.post(f"/standin/bots/{shop.bot}/updates", {"chat_member": member})
    assert [update["chat_member"] for update in shop.program.poll(timeout=10)] == [member]
    assert shop.program.call("getWebhookInfo")["allowed_updates"] == ["chat_member"]


@pytest.mark.parametrize("allowed", [[], ["roundhouse_handover"]])
def test_the_default_kinds_include_the_newest_ones(nodes, standin, allowed):
    shop, user = Shop(nodes, standin, "polling"), new_user()
    shop.program.poll(allowed_updates=allowed)
    direct = BotApi(standin.url, shop.token)
    wait_until("Telegram is polled", lambda: direct.call("getWebhookInfo").get("allowed_updates"))
    for kind, content in [
        ("subscription", {"user": {"id": user}, "state": "canceled"}),
        ("stopped_message_generation", {"chat": {"id": user, "type": "private"}, "draft_id": 1}),
        ("widget_query", {"id": "1", "from": {"id": user}, "inline_message_id": "m", "data": "a"}),
        ("shared_widget_query", {"id": "2", "from": {"id": user}, "widget_id": "3", "data": "b"}),
    ]:
        standin.post(f"/standin/bots/{shop.bot}/updates", {kind: content})
        assert [update[kind] for update in shop.program.poll(timeout=10)] == [content]


@pytest.mark.quick
def test_a_persons_conversation_is_withheld_except_for_payments_and_presses(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()

    def press(data):
        return shop.send("callback_query", {
            "id": data, "from": {"id": user}, "message": message(user), "data": data})

    shop.write(user, "Still in the backlog")
    press("roundhouse:agent")
    private = shop.send("message", message(user, text="For the agent"))["message"]
    passed = [press("buy"), shop.send("message", message(user, successful_payment=PAYMENT))]
    session = shop.session_of(user)
    shop.admin.act(session, "return-to-bot")
    passed.append(shop.send("message", message(user, text="For the bot")))
    assert shop.program.poll() == passed
    shop.send("edited_message", {**private, "text": "For the agent, corrected"})
    assert shop.state_of(user) in ("unassigned", "assigned")
    assert shop.program.poll() == []


@pytest.mark.parametrize("text", ["Ship it to Linz", "/agent"])
def test_an_edit_reaches_a_person_after_a_chat_that_was_taken_back_has_ended(nodes, standin, text):
    shop, user = Shop(nodes, standin, idleSeconds=1), new_user()
    original = shop.send("message", message(user, text="/agent"))["message"]
    shop.program.call("takeBackChat", chat_id=user)
    if text == "/agent":
        original = shop.send("message", message(user, text="/agnet"))["message"]
    hurry_until(shop, "the conversation ends", lambda: shop.state_of(user) == "completed")
    shop.wait_known()
    shop.send("edited_message", {**original, "text": text})
    assert shop.state_of(user) == "unassigned"
    assert shop.program.poll() == []


def test_a_mini_apps_order_passes_like_a_press(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    shop.admin.put(f"{shop.url}/moderation", {
        "rules": [{"text": "oolong", "match": "word", "direction": "both", "action": "block"}]})
    shop.wait_known()

    def order(data):
        return shop.send(
            "message", message(user, web_app_data={"button_text": "Order", "data": data}))

    passed = [order('{"before": 1}')]
    shop.write(user, "/agent")
    shop.send("message", message(user, contact={"phone_number": "+1202555", "first_name": "C"}))
    passed += [
        order('{"during": 2}'), order("oolong, 2 kg"),
        shop.send("message", message(user, users_shared={"request_id": 1, "users": []})),
        shop.send("message", message(user, chat_shared={"request_id": 2, "chat_id": -7}))]
    assert shop.program.poll() == passed
    history = json.dumps(shop.admin.history(shop.session_of(user)["id"]))
    assert "during" in history and "2 kg" not in history


@pytest.mark.parametrize("data", ["support", "roundhouse:agent"])
@pytest.mark.parametrize("was_notified", [False, True])
def test_a_customer_from_before_the_move_gets_a_person(nodes, standin, data, was_notified):
    shop, user = Shop(nodes, standin), new_user()
    if was_notified:
        standin.customer_writes(shop.bot, user, "Before the move")
        shop.program.call("sendMessage", chat_id=user, text="Your parcel has left")
    shop.press(user, data, first_name="Greta", username="greta", language_code="de")
    if data == "support":
        assert shop.program.call("requestAgent", chat_id=user) is True
    session = shop.admin.get(f"{shop.url}/customers/{user}/summary", fresh=1)["session"]
    assert (session["state"], session["customer"]["name"], session["spokenLanguage"]) == (
        "unassigned", "Greta", "de")


def test_a_failing_update_delays_only_its_queue_and_its_chat_gets_a_person(nodes, standin):
    shop = Shop(nodes, standin, unreachableSeconds=3)
    presser, writer, other = new_user(), new_user(), new_user()

    def respond(update):
        is_good = update.get("message", {}).get("text", "Poison") != "Poison"
        return 200 if is_good else 500, None

    def are_handed_over():
        shop.write(other, "All is well")
        return all(shop.state_of(user) == "unassigned" for user in (presser, writer))

    with contextlib.closing(Webhook(respond)) as webhook:
        shop.program.call("setWebhook", url=webhook.url)
        shop.press(presser, "broken")
        shop.write(presser, "After the press")
        shop.write(writer, "Poison")
        hurry_until(shop, "the message passes", lambda: "After the press" in webhook.accepted())
        hurry_until(shop, "both chats have a person", are_handed_over)
        status = shop.status()
    assert (status["connected"], status["unreachable"], status["backlog"]["failing"]) == (
        False, False, 1)
    assert shop.state_of(other) == "bot"


def test_a_press_outside_the_private_chat_is_only_the_programs(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    passed = [shop.send("message", message(user, text="Hello"))]
    for place in {"message": message(user, chat=-100)}, {"inline_message_id": "AgA"}:
        own, _ = [shop.send("callback_query", {"id": "1", "from": {"id": user}, "data": data,
                                               **place}) for data in ("vote", "roundhouse:agent")]
        passed.append(own)
    assert shop.program.poll() == passed
    (session,) = wait_until("the session is exported", lambda: [
        each for each in shop.admin.get("/api/v1/export/sessions", fresh=1)["items"]
        if each["user"] == str(user)])
    assert (session["state"], session["botOnly"], len(session["events"])) == ("bot", True, 1)


def test_roundhouse_answers_only_its_own_button(nodes, standin):
    shop, user = Shop(nodes, standin, "polling"), new_user()
    standin.customer_writes(shop.bot, user, "/start")
    data = ["buy", "roundhouse:agent"]
    menu = shop.program.call("sendMessage", chat_id=user, text="Menu", reply_markup={
        "inline_keyboard": [[{"text": each, "callback_data": each} for each in data]]})
    own, reserved = [
        standin.customer_acts(shop.bot, user, "press", message_id=menu["message_id"], data=each)
        for each in data]
    wait_until("it is answered", lambda: reserved["query_id"] in standin.answers(shop.bot))
    assert [update["callback_query"]["id"] for update in shop.program.poll()] == [own["query_id"]]
    assert shop.program.call("answerCallbackQuery", callback_query_id=own["query_id"]) is True


def test_a_link_gives_the_program_its_own_start_value(nodes, standin):
    shop = Shop(nodes, standin)
    link = {"name": "Ad", "project": shop.id}
    refused = shop.admin.attempt("POST", "/api/v1/links", {**link, "programStart": "a b"})
    assert refused.status == 422
    links = [shop.admin.post("/api/v1/links", {**link, "programStart": value})
             for value in ("spring_1", "")]
    assert [each.get("programStart") for each in links] == ["spring_1", None]
    shop.wait_known()
    for each in links:
        location = request(nodes[1].url, "GET", f"/{each['code']}",
                           {"User-Agent": "Firefox"}).headers["Location"]
        shop.write(new_user(), "/start " + location.partition("start=")[2])
    shop.write(new_user(), "/start own")
    assert texts(shop.program.poll()) == ["/start spring_1", "/start", "/start own"]
    assert shop.admin.get(f"/api/v1/links/{links[0]['id']}", fresh=1)["starts"] == 1


def test_a_webhook_gets_each_chat_in_order_and_its_method_is_run(nodes, standin):
    shop, users, failures = Shop(nodes, standin), [new_user() for _ in range(4)], [500, 503]
    standin.customer_writes(shop.bot, users[0], "/start")

    def respond(update):
        pause(0.05)
        text = update["message"]["text"]
        if text == f"{users[0]} 0" and failures:
            return failures.pop(), None
        reply = {"method": "sendMessage", "chat_id": users[0], "text": "From the response"}
        return 200, reply if text == f"{users[0]} 2" else None

    for number in range(3):
        for user in users:
            shop.write(user, f"{user} {number}")
    with contextlib.closing(Webhook(respond)) as webhook:
        url = f"{webhook.url}/{shop.token}?a=b"
        shop.program.call("setWebhook", url=url, secret_token="s-1", max_connections=2)
        hurry_until(shop, "all are delivered", lambda: shop.status()["backlog"]["updates"] == 0)
    for user in users:
        own = [text for text in webhook.accepted() if text.startswith(str(user))]
        assert own == [f"{user} {number}" for number in range(3)]
    assert webhook.most_active == 2
    assert {(path, headers[telegram.SECRET_HEADER]) for _, _, path, headers in webhook.calls} == {
        (f"/{shop.token}?a=b", "s-1")}
    wait_until("the reply is sent",
               lambda: "From the response" in json.dumps(standin.chat(shop.bot, users[0])))
    info = shop.at(3).call("getWebhookInfo")
    assert (info["url"], info["max_connections"], info["pending_update_count"]) == (url, 2, 0)
    assert info["last_error_message"] == "Wrong response from the webhook: 500"
    secret = shop.token.partition(":")[2]
    assert shop.status()["webhookUrl"] == url.replace(secret, "***")
    nodes.settle()
    assert on_disk(nodes, {"token": secret}) == set()
    assert "programWebhook" in json.dumps(shop.admin.get("/api/v1/audit", project=shop.id))

    shop.admin.put(shop.url, {"token": shop.token})
    assert shop.status()["mode"] == "webhook"
    nodes.standin.post(f"/standin/bots/{shop.bot}/revoke", {"token": shop.token + "new"})
    shop.admin.put(shop.url, {"token": shop.token + "new"})
    assert shop.status()["mode"] == "none"


def test_credentials_in_a_webhooks_url_are_sent_as_basic_authentication(nodes, standin):
    shop = Shop(nodes, standin)
    with contextlib.closing(Webhook()) as webhook:
        url = webhook.url.replace("//", "//shop:s3cret@") + "/a@b"
        shop.program.call("setWebhook", url=url)
        shop.write(new_user(), "Hello")
        [(_, _, path, headers)] = wait_until("it is delivered", lambda: webhook.calls)
    assert (path, headers["Authorization"]) == ("/a@b", "Basic c2hvcDpzM2NyZXQ=")
    assert shop.program.call("getWebhookInfo")["url"] == url
    assert shop.status()["webhookUrl"] == f"{webhook.url}/a@b"
    nodes.settle()
    assert on_disk(nodes, {"password": "shop:s3cret"}) == set()


def test_an_offset_may_have_a_fraction_and_a_polling_loop_is_slowed_down(nodes, standin):
    shop = Shop(nodes, standin)
    shop.write(new_user(), "Hello")
    [update] = shop.program.poll()
    assert shop.program.call("getUpdates", offset=update["update_id"] + 1.0) == []
    started = time.monotonic()
    assert [shop.program.poll() for _ in range(3)] == [[], [], []]
    assert time.monotonic() - started > 0.25


def test_a_bad_webhook_is_refused(new_cluster):
    cluster = new_cluster()
    desk = Desk(cluster, None, ["Ana"], {"botProgram": {"enabled": True}})
    program = BotApi(cluster[1].url + PROGRAM_PATH, desk.token)
    url = f"http://127.0.0.1:{free_ports(1)[0]}/"
    for arguments, reason in [
        ({"url": url}, "hooks.allowPrivate"), ({"url": "ftp://bot.example"}, "invalid webhook URL"),
        ({"url": url.replace("//", "//bot.example@")}, "hooks.allowPrivate"),
        ({"url": "https://a\nb@bot.example"}, "invalid webhook URL"),
        ({"url": "https://bot.example/a\r\nb"}, "invalid webhook URL"),
        ({"url": "https://bot.example", "secret_token": "a\r\nb"}, "secret token"),
    ]:
        answer = program.attempt("setWebhook", **arguments).json()
        assert (answer["ok"], answer["error_code"]) == (False, 400)
        assert reason in answer["description"]
    assert program.call("getWebhookInfo")["url"] == ""


def test_a_poller_is_replaced_when_it_is_gone_but_not_when_it_is_slow(nodes, standin):
    shop = Shop(nodes, standin, unreachableSeconds=4)
    served, stranded, late = new_user(), new_user(), new_user()
    hurried(shop, lambda: shop.program.poll(timeout=6), within=6)
    assert not shop.status()["unreachable"]
    shop.write(served, "A hard question")
    assert len(shop.program.poll()) == 1
    shop.write(stranded, "Hello?")
    for user in (stranded, late):
        if user == late:
            shop.write(late, "Anybody?")
        hurry_until(shop, "a person is asked", lambda u=user: shop.state_of(u) != "bot")
    assert shop.state_of(served) == "bot"
    assert '"unreachable"' in json.dumps(shop.admin.history(shop.session_of(late)["id"]))
    assert shop.program.poll() == []
    assert shop.status()["connected"]


def test_a_webhook_is_replaced_when_it_fails_but_not_when_it_is_slow(nodes, standin):
    shop, [port] = Shop(nodes, standin, unreachableSeconds=1), free_ports(1)
    stranded, served = new_user(), new_user()
    shop.program.call("setWebhook", url=f"http://127.0.0.1:{port}")
    shop.write(stranded, "Hello?")
    hurry_until(shop, "a person is asked", lambda: shop.state_of(stranded) != "bot")
    assert shop.status()["unreachable"]
    has_arrived, may_respond = threading.Event(), threading.Event()

    def respond(update):
        has_arrived.set()
        may_respond.wait(30)
        return 200, None

    with contextlib.closing(Webhook(respond, port)) as webhook:
        shop.write(served, "A hard question")
        wait_until("the update arrives", has_arrived.is_set)
        nodes.advance(2.5)
        may_respond.set()
        wait_until("it is connected", lambda: shop.status()["connected"])
    assert webhook.accepted() == ["A hard question"]
    assert shop.state_of(served) == "bot"


def test_export_and_erasure_cover_a_person_without_a_session(nodes, standin):
    shop, user, marker = Shop(nodes, standin), new_user(), new_marker()
    sent = shop.send("message", message(user, chat=-100, text=marker))
    path = f"{shop.url}/customers/{user}"
    export = shop.admin.get(path, fresh=1)
    assert [json.loads(each) for each in export["programUpdates"]] == [sent]
    assert shop.admin.attempt("DELETE", path).status == 202
    assert shop.program.poll() == []
    hurry_until(shop, "the erasure is done",
                lambda: shop.admin.get(f"{shop.url}/erasures")["items"][0]["done"], within=30)
    assert_removed(nodes, {"group message": marker})


def test_an_export_omits_other_peoples_nested_messages(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    other, quote = {"id": new_user(), "first_name": "secret"}, {"text": "secret"}
    theirs = {**message(user, chat=-100, text="secret"), "from": other}
    for fields in [
            {"reply_to_message": theirs, "quote": quote}, {"pinned_message": theirs},
            {"external_reply": {"origin": {"sender_user": other}}, "quote": quote},
            {"reply_to_message": message(user, chat=-100, quote=quote)},
            {"reply_to_story": {"chat": other, "id": 1}}]:
        shop.send("message", message(user, chat=-100, text="Mine", **fields))
    own = shop.send("message", message(
        user, chat=-100, text="Mine", quote={"text": "Hi"},
        reply_to_message=message(user, chat=-100, text="Hi")))
    updates = shop.admin.get(f"{shop.url}/customers/{user}", fresh=1)["programUpdates"]
    assert texts(map(json.loads, updates)) == ["Mine"] * 6
    assert json.loads(updates[-1]) == own
    assert "secret" not in str(updates)


def test_erasure_masks_a_username_that_only_a_groups_history_has(nodes, standin):
    shop = Shop(nodes, standin)
    group, user = client_group(shop), new_person(shop, "Ada", "ada_l")
    group.write(user, "Hi")
    last = shop.program.call("getUpdates")[-1]["update_id"]
    assert shop.program.call("getUpdates", offset=last + 1) == []
    group.write(new_user(), "Ask @ada_l")
    assert shop.admin.attempt("DELETE", f"{shop.url}/customers/{user}").status == 202
    wait_until("it is masked", lambda: texts(shop.program.call("getUpdates")) == ["Ask @*****"])


def test_erasure_removes_quotes_whose_author_is_not_named(nodes, standin):
    shop, user, other = Shop(nodes, standin), new_user(), new_user()
    shop.send("message", message(user, chat=-100, text="secret"))
    reply = message(other, chat=-100, text="Really?", quote={"text": "secret"})
    shop.send("message", message(other, chat=-100, pinned_message=reply))
    shop.send("message", message(other, chat=-100, reply_to_message=reply, quote={"text": "Real"}))
    assert shop.admin.attempt("DELETE", f"{shop.url}/customers/{new_user()}").status == 404
    assert shop.admin.attempt("DELETE", f"{shop.url}/customers/{user}").status == 202
    pin, answer = (each["message"] for each in shop.program.poll())
    assert (pin["pinned_message"]["text"], answer["quote"]) == ("Really?", {"text": "Real"})
    assert "secret" not in str([pin, answer])


def test_a_handovers_message_is_not_quoted_indirectly(nodes, standin):
    shop, user, quote = Shop(nodes, standin), new_user(), {"text": "secret"}
    shop.send("message", message(user, text="/agent"))
    shop.program.call("takeBackChat", chat_id=user)
    for origin in {"sender_user": {"id": user}}, {"sender_user_name": "Customer"}:
        shop.send("message", message(user, text="This", quote=quote, external_reply={
            "origin": origin, "document": {"file_id": "secret"}}))
    shop.send("message", message(
        user, text="This", reply_to_message=message(user, text="That", quote=quote)))
    public = shop.send("message", message(user, text="This", quote={"text": "Hi"}, external_reply={
        "origin": {"sender_user": {"id": user}}, "chat": {"id": -100}, "message_id": 1}))
    updates = shop.program.poll()
    assert texts(updates) == ["This"] * 4 and updates[-1] == public
    assert "secret" not in str(updates)


def return_to_bot(shop, user):
    session = shop.session_of(user)
    for verb in ("claim", "return-to-bot"):
        session = shop.browser("Ana").act(session, verb)


@pytest.mark.parametrize("stays_on", [True, False])
def test_an_edit_during_a_handover_is_not_quoted(nodes, standin, stays_on):
    shop, user = Shop(nodes, standin), new_user()
    edited, kept = (shop.send("message", message(user, text=text))["message"] for text in "ab")
    assert texts(shop.program.poll()) == ["a", "b"]
    shop.write(user, "/agent")
    shop.admin.put(shop.url, {"botProgram": {"enabled": stays_on}})
    edited |= {"text": "secret", "edit_date": edited["date"]}
    shop.send("edited_message", edited)
    shop.admin.put(shop.url, {"botProgram": {"enabled": True}})
    return_to_bot(shop, user)
    for quoted in (edited, kept):
        shop.send("message", message(user, text="This", reply_to_message=quoted))
    shop.wait_known()
    copies = [update["message"]["reply_to_message"] for update in shop.program.poll()]
    assert [copy.get("text") for copy in copies] == [None, "b"]


def test_changing_the_buttons_of_an_agents_reply_does_not_reveal_it(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    standin.configure(shop.bot, rate_limited=False)
    standin.customer_opens(shop.bot, user)
    own = shop.program.call("sendMessage", chat_id=user, text="Menu")["message_id"]
    shop.send("message", message(user, message_id=own + 1, text="/agent"))
    session, ana = shop.session_of(user), shop.browser("Ana")
    ana.post(f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})
    ana.post(f"/api/v1/sessions/{session['id']}/reply", {"text": "secret"})
    reply, = wait_until("it is sent", lambda: [
        sent["message_id"] for sent in standin.chat(shop.bot, user) if sent["text"] == "secret"])
    for label in "ab":
        shop.wait_known()
        markup = {"inline_keyboard": [[{"text": label, "callback_data": label}]]}
        for number, text in ((reply, None), (own, "Menu")):
            result = shop.program.call(
                "editMessageReplyMarkup", chat_id=user, message_id=number, reply_markup=markup)
            assert (result.get("text"), result["reply_markup"]) == (text, markup)


def test_a_notice_after_a_handover_is_quoted(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    standin.customer_opens(shop.bot, user)
    shop.send("message", message(user, message_id=1, text="/agent"))
    session = shop.session_of(user)["id"]
    return_to_bot(shop, user)
    shop.admin.post(f"{shop.url}/customers/{user}/notices", {"text": "Shipped"})
    wait_until("it is sent", lambda: shop.admin.history(session)[-1]["delivery"] == "sent")
    number = standin.chat(shop.bot, user)[-1]["message_id"]
    reply = shop.send("message", message(
        user, text="When?", reply_to_message=message(user, message_id=number, text="Shipped")))
    assert shop.program.poll() == [reply]


def test_without_the_program_a_press_elsewhere_stays_out_of_the_private_chat(nodes, standin):
    shop, user = Shop(nodes, standin, enabled=False), new_user()
    shop.write(user, "Hello")
    for place in ({"message": message(user, chat=-100)}, {"inline_message_id": "AgA"},
                  {"message": message(user, business_connection_id="b")}):
        shop.send("callback_query", {"id": "1", "from": {"id": user}, "data": "elsewhere", **place})
    shop.press(user, "in-private")
    history = str(shop.admin.history(shop.session_of(user)["id"]))
    assert "in-private" in history
    assert "elsewhere" not in history


def test_a_failover_loses_no_update_and_hands_nobody_over(nodes, standin):
    polled, user = Shop(nodes, standin, unreachableSeconds=4), new_user()
    posted, is_up = Shop(nodes, standin), threading.Event()
    with contextlib.closing(Webhook(lambda _: (200 if is_up.is_set() else 502, None))) as webhook:
        posted.program.call("setWebhook", url=webhook.url)
        polled.program.poll()
        for text in "ab":
            polled.write(user, text)
            posted.write(user, text)
        leader = nodes.wait_leader()
        others = [node for node in nodes.nodes if node is not leader]
        for node in (leader, others[0]):
            node.kill()
        # Longer than the program may be silent.
        nodes.advance(5.5)
        others[0].start()
        wait_until("the node responds", others[0].status)
        is_up.set()
        next_leader(nodes)
        nodes.advance(1)
        program = BotApi(others[1].url + PROGRAM_PATH, polled.token)
        assert texts(program.poll()) == ["a", "b"]
        hurry_until(posted, "the webhook has both", lambda: webhook.accepted() == ["a", "b"])
    nodes.start()


def test_stop_unsubscribes_and_reaches_the_program(nodes, standin):
    shop, user = Shop(nodes, standin), new_user()
    shop.write(user, "/stop")
    subscription = shop.admin.get(f"{shop.url}/customers/{user}/subscription", fresh=1)
    assert subscription["unsubscribedBy"] == "customer"
    wait_until("the program gets it", lambda: texts(shop.program.call("getUpdates")) == ["/stop"])
