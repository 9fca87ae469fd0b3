"""A bot program's calls pass through any node to Telegram, and appear in the history."""

import concurrent.futures
import http.client
import json
import os
import socket
import time
import urllib.parse

import pytest
from desk import Desk, new_user
from driver.api import Answer, request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.waiting import wait_until
from node_control import follower

FORM = "application/x-www-form-urlencoded"
MULTIPART = "multipart/form-data; boundary=Edge"
INLINE = {"inline_keyboard": [[
    {"text": "Yes", "callback_data": "yes"}, {"text": "Shop", "url": "https://example.com/"}]]}
SHOWN = [[{"text": "Yes", "data": "yes"}, {"text": "Shop", "url": "https://example.com/"}]]


class Program:
    """A desk with a bot program, whose calls Telegram does not limit."""

    def __init__(self, cluster, standin, **settings):
        self.desk = Desk(cluster, standin, ["Ana"], permissions=("view", "reply"),
                         project={"botProgram": {"enabled": True, **settings}})
        self.cluster, self.standin, self.bot = cluster, standin, self.desk.bot
        self.project = f"/api/v1/projects/{self.desk.id}"
        self.path = f"{PROGRAM_PATH}/bot{self.desk.token}"
        standin.configure(self.bot, rate_limited=False)

    def api(self, node=1):
        return BotApi(self.cluster[node].url + PROGRAM_PATH, self.desk.token)

    def raw(self, verb, target, content_type=None, body=None, **options):
        headers = {"Content-Type": content_type} if content_type else {}
        return request(self.cluster[1].url, verb, target, headers, body, **options)

    def customer(self, writes=True):
        """A customer whom Telegram knows, and the cluster too if they write."""
        user = new_user()
        self.standin.customer_writes(self.bot, user, "Hello")
        if writes:
            self.desk.write(user, "Hello")
        return user

    def session(self, user, node=1):
        answer = self.desk.admin.at(self.cluster[node].url).attempt(
            "GET", f"{self.project}/customers/{user}/summary?fresh=1")
        return answer.json()["session"] if answer.status == 200 else None

    def bot_items(self, user, count, node=1):
        def items():
            session = self.session(user, node)
            history = self.desk.browser("Ana", node).history(session["id"]) if session else []
            found = [item for item in history if item["from"] == "bot"]
            return found if len(found) >= count else None

        return wait_until(f"{count} of the bot's messages are recorded", items)

    def texts(self, user):
        return [message.get("text") for message in self.standin.chat(self.bot, user)][1:]

    def fault(self, **fault):
        self.standin.post(f"/standin/bots/{self.bot}/faults", fault)

    def sent_at(self):
        calls = self.standin.get(f"/standin/bots/{self.bot}/calls")
        return [(call["milliseconds"], call["chat"]) for call in calls
                if call["method"].lower() == "sendmessage"]


@pytest.fixture(scope="module")
def program(cluster, standin):
    return Program(cluster, standin)


def multipart(files=(), **fields):
    parts = [(f'name="{name}"', str(value).encode()) for name, value in fields.items()]
    parts += [(f'name="{name}"; filename="{name}.bin"', data) for name, data in files]
    return b"".join(
        f"--Edge\r\nContent-Disposition: form-data; {names}\r\n\r\n".encode() + data + b"\r\n"
        for names, data in parts) + b"--Edge--\r\n"


def chunks(body, size=65536):
    """An iterator, which http.client sends with chunked encoding."""
    return (body[start:start + size] for start in range(0, len(body), size))


def assert_error(answer, status, words=""):
    body = answer.json()
    assert (answer.status, body["ok"], body["error_code"]) == (status, False, status), body
    assert words in body["description"]


def connect(program, head):
    """Sends a request's head alone."""
    url = urllib.parse.urlsplit(program.cluster[1].url)
    connection = socket.create_connection((url.hostname, url.port), timeout=10)
    connection.sendall(f"{head}\r\nHost: a\r\n\r\n".encode())
    return connection


def answer_on(connection):
    with connection:
        response = http.client.HTTPResponse(connection)
        response.begin()
        return Answer(response)


def test_a_library_that_takes_only_a_host_uses_telegrams_own_paths(program):
    user, content, bot = program.customer(), os.urandom(1_500_000), f"bot{program.desk.token}"
    body = multipart([("document", content)], chat_id=user)
    sent = program.raw("POST", f"/{bot}/sendDocument", MULTIPART, chunks(body)).json()["result"]
    query = f"getFile?file_id={sent['document']['file_id']}"
    path = program.raw("GET", f"/{bot.replace(':', '%3A')}/{query}").json()["result"]["file_path"]
    assert program.raw("GET", f"/file/{bot}/{path}").body == content
    assert_error(program.raw("GET", f"/{bot}/a/b"), 404)

    desk = program.desk
    desk.admin.post("/api/v1/links", {"code": "bot24", "name": "Like a token", "project": desk.id})
    desk.wait_known()
    assert program.raw("GET", "/bot24").status == 302


def test_a_query_may_have_text_that_is_not_percent_encoded(program):
    user, text = program.customer(), "привет"
    head = f"GET {program.path}/sendMessage?chat_id={user}&text={text} HTTP/1.1"
    assert answer_on(connect(program, head)).json()["result"]["text"] == text
    assert answer_on(connect(program, f"GET /healthz?{text} HTTP/1.1")).status == 400


@pytest.mark.quick
def test_every_way_to_send_arguments_reaches_telegram_and_the_history(program):
    user, send = program.customer(), f"{program.path}/sendMessage"

    def form(text):
        return urllib.parse.urlencode({"chat_id": user, "text": text})

    long = "😀" * 2048
    calls = {
        "query & more": ("GET", f"{send}?{form('query & more')}"),
        long: ("POST", f"{send}?{form(long)}"),
        "form": ("POST", f"{program.path}/SENDmessage", FORM, form("form")),
        "json": ("POST", send.replace(":", "%3A"), "application/json; charset=utf-8",
                 json.dumps({"chat_id": str(user), "text": "json"})),
        "parts": ("POST", send, MULTIPART, multipart(chat_id=user, text="parts")),
        "chunks": ("POST", send, MULTIPART, chunks(multipart(chat_id=user, text="chunks"), 7)),
        "named": ("POST", f"{program.path}/", FORM, form("named") + "&method=sendMessage"),
    }
    for text, call in calls.items():
        assert program.raw(*call).json()["result"]["text"] == text
    assert program.texts(user) == list(calls)
    assert [item["text"] for item in program.bot_items(user, len(calls))] == list(calls)


def test_responses_are_unchanged_and_no_call_is_repeated(program):
    user, direct = program.customer(), BotApi(program.standin.url, program.desk.token)
    for method, arguments in [("getMe", {}), ("noSuchMethod", {}), ("sendMessage", {"chat_id": 1})]:
        ours, theirs = (api.attempt(method, **arguments) for api in (program.api(), direct))
        assert (ours.status, ours.body) == (theirs.status, theirs.body)
    program.fault(method="sendMessage", effect="fail", code=429, retry_after=7)
    refused = program.api().attempt("sendMessage", chat_id=user, text="refused")
    assert (refused.status, refused.json()["parameters"]) == (429, {"retry_after": 7})
    program.fault(method="sendMessage", effect="drop_afterwards")
    assert_error(program.api().attempt("sendMessage", chat_id=user, text="once"), 502, "may have")
    program.api().call("sendMessage", chat_id=user, text="next")
    assert program.texts(user) == ["once", "next"]
    assert [item["text"] for item in program.bot_items(user, 1)] == ["next"]


@pytest.mark.parametrize("framing", [bytes, chunks])
def test_a_file_goes_both_ways(program, framing):
    user, data = program.customer(), os.urandom(3 << 20)
    body = framing(multipart([("document", data)], chat_id=user, caption="Invoice"))
    sent = program.raw("POST", f"{program.path}/sendDocument", MULTIPART, body).json()["result"]
    path = program.api().call("getFile", file_id=sent["document"]["file_id"])["file_path"]
    files = f"{PROGRAM_PATH}/file/bot{program.desk.token}"
    download = program.raw("GET", f"{files}/{path}")
    assert download.body == data
    assert download.headers["Content-Security-Policy"] == "sandbox"
    assert_error(program.raw("GET", f"{files}/documents/missing"), 404)
    [item] = program.bot_items(user, 1)
    assert (item["messageKind"], item["text"]) == ("document", "Invoice")
    shown = f"/api/v1/sessions/{program.session(user)['id']}/messages/{item['ordinal']}/file"
    assert program.desk.browser("Ana").attempt("GET", shown).body == data


def test_a_client_that_expects_100_continue_gets_it(program):
    user = program.customer()
    body = multipart([("document", bytes(1 << 20))], chat_id=user)
    connection = connect(
        program, f"POST {program.path}/sendDocument HTTP/1.1\r\nExpect: 100-continue\r\n"
        f"Content-Type: {MULTIPART}\r\nContent-Length: {len(body)}")
    assert connection.recv(100) == b"HTTP/1.1 100 Continue\r\n\r\n"
    connection.sendall(body)
    assert answer_on(connection).json()["result"]["document"]["file_size"] == 1 << 20


def test_bad_requests_get_errors_in_telegrams_format(program):
    token = program.desk.token
    for target in ("", "nothing", f"bot{token}", f"bot{token}/a/b", f"bot{token}/getUpdates%00",
                   f"file/bot{token}/", f"file/bot{token}/..%2F..%2Fbot{token}/getUpdates"):
        assert_error(program.raw("GET", f"{PROGRAM_PATH}/{target}"), 404)
    assert_error(program.raw("PUT", f"{program.path}/getMe"), 405)
    assert_error(program.raw("POST", f"{program.path}/setWebhook", "application/json", "{"), 400)
    upload = f"POST {program.path}/sendDocument HTTP/1.1\r\n"
    for status, head in [
        (413, f"{upload}Content-Type: {MULTIPART}\r\nContent-Length: {65 << 20}"),
        (413, f"{upload}Content-Type: application/json\r\nContent-Length: {2 << 20}"),
        (413, f"{upload}Transfer-Encoding: chunked\r\nHost: a\r\n\r\n{65 << 20:x}"),
        (400, f"{upload}Content-Length: many"),
        (414, f"GET {program.path}/getMe?{'a' * 70_000} HTTP/1.1"),
    ]:
        assert_error(answer_on(connect(program, head)), status)


def test_wrong_tokens_are_limited_without_locking_the_program_out(program):
    def get_me(token):
        return program.raw("GET", f"{PROGRAM_PATH}/bot{token}/getMe", source="127.0.0.34")

    wrong = program.desk.token[:-1] + "Z"
    for token in (wrong, "nonsense"):
        assert get_me(token).json() == {
            "ok": False, "error_code": 401, "description": "Unauthorized"}
    head = f"POST {PROGRAM_PATH}/bot{wrong}/sendDocument HTTP/1.1\r\nTransfer-Encoding: chunked"
    assert_error(answer_on(connect(program, head)), 401)
    assert_error(wait_until(
        "wrong tokens are limited", lambda: (a := get_me(wrong)).status != 401 and a), 429)
    assert get_me(program.desk.token).status == 200
    node, secret = program.cluster[1], wrong.partition(":")[2][:-1]
    metrics = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    assert "/api/telegram/bot*/*" in metrics
    program.cluster.settle()
    assert secret not in metrics + node.log.read_text()


def test_a_valid_token_gets_a_502_while_the_program_is_off(cluster, standin, new_desk):
    program = Program(cluster, standin)
    api = program.api()

    def turn(is_on):
        program.desk.admin.put(program.project, {"botProgram": {"enabled": is_on}})
        program.desk.wait_known()

    turn(False)
    # More calls than the limit of wrong tokens allows.
    for method in ("getUpdates", "getMe", "deleteWebhook", "sendMessage", "requestAgent") * 5:
        assert_error(api.attempt(method), 502, "turned off")
    assert_error(program.raw("GET", f"{PROGRAM_PATH}/file/bot{program.desk.token}/a"), 502)
    upload = f"POST {program.path}/sendDocument HTTP/1.1\r\nTransfer-Encoding: chunked"
    assert_error(answer_on(connect(program, upload)), 502)
    assert_error(program.raw("GET", f"{PROGRAM_PATH}/bot{new_desk('Wei').token}/getMe"), 502)
    turn(True)
    assert api.poll() == []


def test_the_history_has_buttons_edits_and_deletions(three_nodes, standin):
    program = Program(three_nodes, standin)
    user, api = program.customer(), program.api(follower(three_nodes).number)
    first = api.call("sendMessage", chat_id=user, text="<b>Zanzibar</b>?", parse_mode="HTML",
                     reply_markup=INLINE)["message_id"]
    program.bot_items(user, 1)
    program.desk.write(user, "Yes")
    api.call("editMessageText", chat_id=user, message_id=first, text="Ordered")
    api.call("editMessageReplyMarkup", chat_id=user, message_id=first, reply_markup=INLINE)
    menu = api.call("sendMessage", chat_id=user, text="Menu",
                    reply_markup={"keyboard": [["Tea", {"text": "Coffee"}]]})["message_id"]
    api.call("sendChatAction", chat_id=user, action="typing")
    api.call("copyMessage", chat_id=user, from_chat_id=user, message_id=menu)
    api.call("deleteMessages", chat_id=user, message_ids=[first, menu])
    items = program.bot_items(user, 6)
    assert [(item["kind"], item.get("text"), item["bot"]["buttons"]) for item in items] == [
        ("message", "Zanzibar?", SHOWN), ("revised", "Ordered", SHOWN),
        ("message", "Menu", [[{"text": "Tea"}, {"text": "Coffee"}]]), ("message", "", []),
        ("deleted", None, []), ("deleted", None, [])]
    assert items[0]["entities"] == [{"type": "bold", "offset": 0, "length": 8}]
    assert [items[place]["of"] for place in (1, 4)] == [items[0]["ordinal"]] * 2
    assert items[2]["bot"]["replyKeyboard"]
    admin = program.desk.admin
    assert "Zanzibar" in json.dumps(admin.get(f"{program.project}/customers/{user}"))
    found = wait_until("it is indexed", lambda: admin.get(
        "/api/v1/search", text="zanzibar", status="bot", project=program.desk.id)["items"])
    assert len(found) == 1


def test_a_streamed_answer_is_one_item_whichever_nodes_it_passes(three_nodes, standin):
    program = Program(three_nodes, standin)
    user, admin = program.customer(), program.desk.admin
    answer = program.api().call("sendMessage", chat_id=user, text="…")["message_id"]
    program.bot_items(user, 1)
    for step in range(60):
        text = f"Draft {step} of a long answer" if step < 59 else "Madagascar"
        program.api(step % 3 + 1).call(
            "editMessageText", chat_id=user, message_id=answer, text=text)
    wait_until("the preview has the final text",
               lambda: program.session(user)["lastMessage"]["text"] == "Madagascar")

    def found(text):
        return admin.get(
            "/api/v1/search", text=text, status="bot", project=program.desk.id)["items"]

    assert len(wait_until("it is indexed", lambda: found("madagascar"))) == 1
    assert found("draft") == []
    [item] = program.bot_items(user, 1)
    assert (item["kind"], item["text"], item["changed"]) == ("message", "Madagascar", True)
    exported = json.dumps(admin.get(f"{program.project}/customers/{user}"))
    assert "Madagascar" in exported and "Draft" not in exported


def test_a_notification_opens_no_conversation(program):
    user = program.customer(writes=False)
    program.api().call("sendMessage", chat_id=user, text="Your parcel has left")
    program.bot_items(user, 1)
    assert program.session(user)["state"] == "completed"


@pytest.mark.quick
def test_request_agent_routes_the_chat_and_a_late_answer_is_refused(cluster, standin):
    program = Program(cluster, standin, duringHandover="refuse")
    admin, api, user = program.desk.admin, program.api(), program.customer()
    admin.put(f"{program.project}/desk", {"tags": ["refund"]})
    pool = admin.post(f"{program.project}/pools", {
        "name": "Billing", "only": {"agents": [program.desk.ids["Ana"]]}})
    program.desk.wait_known()
    early = api.call("sendMessage", chat_id=user, text="Wait", reply_markup=INLINE)["message_id"]
    for name, value in [("chat_id", -5), ("pool", "None"), ("tags", ["other"]), ("tags", "refund"),
                        ("language", "not one"), ("note", "n" * 5000)]:
        assert_error(api.attempt("requestAgent", **{"chat_id": user, name: value}), 400, name)
    assert program.session(user)["state"] == "bot"
    for _ in range(2):
        assert api.call("requestAgent", chat_id=user, pool="Billing", tags=["refund"],
                        language="DE", note="Order 17") is True
    session = program.session(user)
    assert (session["state"], session["pool"]["id"], session["tags"],
            session["spokenLanguage"]) == ("unassigned", pool["id"], ["refund"], "de")
    assert_error(api.attempt("sendMessage", chat_id=user, text="Late"), 400, "agent")
    assert_error(api.attempt("editMessageText", chat_id=user, message_id=early, text="Edit"), 400)
    api.call("editMessageReplyMarkup", chat_id=user, message_id=early)

    admin.put(program.project, {"botProgram": {"duringHandover": "pass"}})
    program.desk.wait_known()
    api.call("sendMessage", chat_id=user, text="Shipped")
    assert program.texts(user) == ["Wait", "Shipped"]
    program.bot_items(user, 5)
    assert program.session(user)["unansweredSince"] == session["unansweredSince"] is not None


def test_a_refused_live_photo_is_recorded_as_a_photo(cluster, standin):
    program = Program(cluster, standin, duringHandover="refuse")
    api, user = program.api(), program.customer()
    api.call("requestAgent", chat_id=user)
    assert_error(api.attempt("sendLivePhoto", chat_id=user, live_photo="BAAC", photo="AgAC"), 400)
    assert [item["messageKind"] for item in program.bot_items(user, 1)] == ["photo"]


def test_a_refused_call_keeps_its_nested_content(cluster, standin):
    program = Program(cluster, standin, duringHandover="refuse")
    api, user = program.api(), program.customer()
    api.call("requestAgent", chat_id=user)
    link = {"type": "url", "text": "Book", "url": "https://example.com/b"}
    blocks = [{"type": "paragraph", "text": [link]},
              {"type": "photo", "photo": {"type": "photo", "media": "AgAC"}}]
    for method, arguments in [
        ("sendRichMessage", {"rich_message": {"markdown": "**K-17**"}}),
        ("editMessageText", {"message_id": 1, "rich_message": {"blocks": blocks}}),
        ("sendPoll", {"question": "Size?", "options": [{"text": "S"}, "M"]}),
    ]:
        assert_error(api.attempt(method, chat_id=user, **arguments), 400, "agent")
    assert [item["text"] for item in program.bot_items(user, 3)] == [
        "**K-17**", "Book\nhttps://example.com/b\nAgAC", "Size?\nS\nM"]


def test_the_history_shows_each_refused_call_once(cluster, standin):
    program = Program(cluster, standin, duringHandover="refuse")
    api, user = program.api(), program.customer()
    api.call("requestAgent", chat_id=user)
    for method, arguments in [
        *[("sendMessage", {"text": "Your key: K-17", "reply_markup": INLINE})] * 30,
        ("sendMessageDraft", {"draft_id": 1, "text": "Your"}),
        ("sendDocument", {"document": "https://example.com/book.pdf", "caption": "Your book"}),
        ("sendVideoNote", {"video_note": "DQAC"}),
        ("sendMediaGroup", {"media": [{"type": "photo", "media": "AgAC", "caption": "Prints"}]}),
        ("copyMessage", {"from_chat_id": -5, "message_id": 1}),
        ("copyMessage", {"from_chat_id": -5, "message_id": 2}),
        ("forwardMessages", {"from_chat_id": -5, "message_ids": [3]}),
        ("sendMessage", {"text": "Download", "entities": [
            {"type": "text_link", "offset": 0, "length": 8, "url": "https://example.com/d"}]}),
    ]:
        assert_error(api.attempt(method, chat_id=user, **arguments), 400, "agent")
    for name in ("book1", "book2"):
        body = multipart([(name, b"%PDF")], chat_id=user, document=f"attach://{name}")
        assert_error(program.raw("POST", f"{program.path}/sendDocument", MULTIPART, body), 400)
    items = program.bot_items(user, 10)
    assert {(item["kind"], item["bot"]["action"]) for item in items} == {("refused", "refused")}
    assert [(item["messageKind"], item["text"]) for item in items] == [
        ("text", "Your key: K-17"), ("document", "Your book\nhttps://example.com/book.pdf"),
        ("video_note", ""), ("media_group", "Prints\nAgAC"),
        ("copy", "from_chat_id: -5\nmessage_id: 1"), ("copy", "from_chat_id: -5\nmessage_id: 2"),
        ("copy", "from_chat_id: -5\nmessage_ids: [3]"), ("text", "Download\nhttps://example.com/d"),
        ("document", "book1.bin"), ("document", "book2.bin")]
    assert items[0]["bot"]["buttons"] == SHOWN and "file" in items[2]
    assert program.texts(user) == []
    assert "K-17" in json.dumps(program.desk.admin.get(f"{program.project}/customers/{user}"))


@pytest.mark.alone
def test_calls_share_the_budget_and_a_reply_goes_ahead(three_nodes, standin):
    program = Program(three_nodes, standin)
    reader, customer = program.customer(), program.customer()
    leader = three_nodes.wait_leader().number
    api = program.api(leader % 3 + 1)
    api.call("requestAgent", chat_id=customer)
    session = program.session(customer)["id"]
    with concurrent.futures.ThreadPoolExecutor(120) as pool:
        calls = [pool.submit(api.call, "sendMessage", chat_id=reader, text=f"News {number}")
                 for number in range(120)]
        wait_until("the budget is used up", lambda: len(program.sent_at()) >= 30)
        program.desk.browser("Ana", leader).post(
            f"/api/v1/sessions/{session}/reply", {"text": "Hello"})
        started = time.monotonic()
        api.call("getMe")
        assert time.monotonic() - started < 0.9
        assert len({call.result()["message_id"] for call in calls}) == 120
    times, chats = zip(*program.sent_at(), strict=True)
    assert chats.index(customer) <= 65
    # Without the budget the calls take no time, and with a pause per chat they take two minutes.
    assert 2900 < times[-1] - times[0] < 6000
