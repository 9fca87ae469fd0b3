"""Keyboards, pictures, command lists and language versions, as a node sends them to Telegram."""

import email.policy
import http.server
import json
import threading

import pytest
from command import admin_json
from desk import Desk, new_user
from driver.api import request
from driver.menus import buttons, end, handover, publish, question, store_picture
from hurrying import button, hurry_until, press, prompt
from test_broadcast_sending import Mailing

HELP = {"default": "Help", "zh": "帮助"}


class Recorder(http.server.BaseHTTPRequestHandler):
    """Passes Bot API calls to the stand-in, and keeps them in the server's `calls`."""

    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        kind = self.headers["Content-Type"]
        self.server.calls.append((self.path.rpartition("/")[2], kind, body))
        answer = request(self.server.target, "POST", self.path, {"Content-Type": kind}, body)
        self.send_response(answer.status)
        self.send_header("Content-Length", str(len(answer.body)))
        self.end_headers()
        self.wfile.write(answer.body)

    def log_message(self, *_):
        pass


@pytest.fixture(scope="module")
def recorder():
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Recorder) as server:
        server.calls = []
        # A node closes its connections in the middle of a long poll.
        server.handle_error = lambda *_: None
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture(scope="module")
def node(module_cluster, recorder):
    cluster = module_cluster(
        nodes=1, own_telegram=True, telegram=f"http://127.0.0.1:{recorder.server_port}")
    recorder.target = cluster.standin.url
    return cluster


@pytest.fixture
def standin(node):
    return node.standin


class Shop(Desk):
    """A project that polls, and what its customers see."""

    def __init__(self, cluster, standin, **settings):
        super().__init__(cluster, standin, ["Ana"], project={"intake": "polling", **settings})
        self.project = f"/api/v1/projects/{self.id}"
        standin.configure(self.bot, rate_limited=False)

    def publish(self, *steps, **more):
        publish(self.admin, self.id, {"start": "main", "steps": steps, **more})

    def customer(self, language="en", text="/start"):
        user = new_user()
        self.standin.set_language(user, language)
        self.standin.customer_writes(self.bot, user, text)
        return user

    def received(self, user, count=1):
        def messages():
            found = [each for each in self.standin.chat(self.bot, user) if each["from"] == "bot"]
            return len(found) >= count and found
        return hurry_until(self, f"{count} messages arrive", messages)

    def wait_commands(self, user, **descriptions):
        wanted = [{"command": name, "description": text} for name, text in descriptions.items()]
        hurry_until(self, f"the commands are {wanted}",
                    lambda: self.standin.screen(self.bot, user)["commands"] == wanted)

    def fail(self, method, code, description):
        self.standin.post(f"/standin/bots/{self.bot}/faults", {
            "method": method, "effect": "fail", "code": code, "description": description})


def help_command(description):
    return [{"command": "help", "description": description, "step": "main"}]


def model_of(method, kind, body):
    """A recorded call as aiogram's model."""
    from programs.lazy_aiogram import methods, types  # Only these tests pay for the import.

    if kind.startswith("multipart/"):
        form = email.message_from_bytes(
            f"Content-Type: {kind}\r\n\r\n".encode() + body, policy=email.policy.HTTP)
        fields = {}
        for part in form.iter_parts():
            name = part.get_param("name", header="Content-Disposition")
            data = part.get_payload(decode=True)
            if part.get_filename():
                fields[name] = types.BufferedInputFile(data, part.get_filename())
            else:
                fields[name] = json.loads(data) if name == "reply_markup" else data.decode()
    else:
        fields = json.loads(body)
    return getattr(methods, method[0].upper() + method[1:]).model_validate(fields)


def models_in(value):
    """The models in a value, at any depth."""
    if isinstance(value, list):
        return [model for each in value for model in models_in(each)]
    if not hasattr(value, "model_extra"):
        return []
    return [value, *models_in([getattr(value, name) for name in value.model_fields_set])]


def test_aiogram_accepts_every_call_of_a_menu_and_a_rating(node, standin, recorder):
    shop = Shop(node, standin, assignOffline={"afterSeconds": 0},
                ratings={"enabled": True, "delaySeconds": 0})
    shop.admin.put(f"{shop.project}/customer-schema", {
        "fields": [{"key": "phone", "label": "Phone", "type": "text"}]})
    picture = store_picture(shop.admin, shop.id, "shop.png")
    shop.publish(
        buttons("main", "Hello", ("Call me", "phone"), ("Site", "https://example.com/"),
                picture=picture),
        question("phone", "Your number?", "phone", "phone", "person", picture=picture),
        handover("person", "One moment"), commands=help_command(HELP))
    user = shop.customer()
    shop.wait_commands(user, help="Help")
    call_me = button(shop, user, "Call me")
    assert standin.press(shop.bot, user, call_me) == ""
    hurry_until(shop, "the contact button", lambda: standin.screen(shop.bot, user)["keyboard"])
    standin.share_contact(shop.bot, user, "+12025550100")
    hurry_until(shop, "it is removed", lambda: not standin.screen(shop.bot, user)["keyboard"])
    session = shop.session_of(user)["id"]
    shop.browser("Ana").post(f"/api/v1/sessions/{session}/reply", {"text": "Solved"})
    shop.admin.act(shop.session_of(user), "complete")
    assert press(shop, user, "4 ★") == ""
    standin.reply(shop.bot, user, "Good", to=prompt(shop, user))
    assert standin.press(shop.bot, user, {**call_me, "data": "roundhouse:r:1:1:1"}) == (
        "This button is out of date.")
    shop.admin.post(f"{shop.project}/menu/unpublish")
    shop.wait_commands(user)

    calls = [model_of(*call) for call in list(recorder.calls)]
    models = models_in(calls)
    assert [each for each in models if each.model_extra] == []
    assert {type(each).__name__ for each in models} >= {
        "SendMessage", "SendPhoto", "AnswerCallbackQuery", "SetMyCommands", "DeleteMyCommands",
        "BotCommandScopeAllPrivateChats", "InlineKeyboardMarkup", "ReplyKeyboardMarkup",
        "ReplyKeyboardRemove", "ForceReply"}
    photos = [each.photo for each in calls if getattr(each, "chat_id", 0) in (user, str(user))
              and hasattr(each, "photo")]
    assert [type(each).__name__ for each in photos] == ["BufferedInputFile", "str"]


def test_aiogram_accepts_a_broadcast_whose_file_is_uploaded_once(node, standin, recorder):
    shop = Shop(node, standin)
    picture = store_picture(shop.admin, shop.id, "sale.png")
    mailing = Mailing(shop, 3)
    choices = [{"label": "Shop", "url": "https://example.com/"}, {"label": "More"}]
    for kind, field in ("picture", "photo"), ("document", "document"):
        recorder.calls.clear()
        mailing.draft(fileId=picture, fileAs=kind, buttons=choices)
        mailing.do("start")
        mailing.wait_state("done")
        assert mailing.report() == {"sent": 3}
        calls = [model_of(*call) for call in list(recorder.calls) if field in call[0].lower()]
        assert [each for each in models_in(calls) if each.model_extra] == []
        assert [type(getattr(each, field)).__name__ for each in calls] == [
            "BufferedInputFile", "str", "str"]
        for each in calls:
            assert (each.caption, each.allow_paid_broadcast) == ("Sale", None)
            assert [row[0].text for row in each.reply_markup.inline_keyboard] == [
                "Shop", "More", "Unsubscribe"]


def test_a_picture_that_telegram_forgets_or_rejects_does_not_stop_the_menu(node, standin):
    shop = Shop(node, standin)
    shop.publish(
        buttons("main", "Hello", ("More", "more"), picture=store_picture(shop.admin, shop.id, "a")),
        buttons("more", "Banner", ("Done", "end"),
                picture=store_picture(shop.admin, shop.id, "b", width=500, height=2)),
        end("end", "Goodbye"))
    [first] = shop.received(shop.customer())
    shop.fail("sendPhoto", 400, "Bad Request: wrong file identifier/HTTP URL specified")
    user = shop.customer()
    [second] = shop.received(user)
    assert (second["kind"], second["text"]) == ("photo", "Hello")
    assert second["file_id"] != first["file_id"]
    press(shop, user, "More")
    press(shop, user, "Done")
    assert [(each["kind"], each["text"]) for each in shop.received(user, 3)[1:]] == [
        ("text", "Banner"), ("text", "Goodbye")]


def test_commands_follow_the_menu_and_give_way_to_the_bots_own(node, standin):
    shop = Shop(node, standin)
    standin.post(f"/bot{shop.token}/setMyCommands", {
        "commands": [{"command": "old", "description": "Own"}]})
    english, chinese = shop.customer("en"), shop.customer("zh-hans")
    shop.fail("setMyCommands", 502, "Bad Gateway")
    shop.publish(end("main", "Hello"), commands=help_command(HELP))
    shop.wait_commands(english, help="Help")
    shop.wait_commands(chinese, help="帮助")
    shop.publish(end("main", "Hello"), commands=help_command("Questions"))
    shop.wait_commands(chinese, help="Questions")
    shop.admin.post(f"{shop.project}/menu/unpublish")
    shop.wait_commands(chinese, old="Own")
    shop.publish(end("main", "Hello"), commands=help_command(HELP))
    shop.wait_commands(chinese, help="帮助")
    # A customer whose /start was polled before the menu was published has an open session.
    shop.admin.post(f"{shop.project}/archive", {"confirm": True})
    shop.wait_commands(chinese, old="Own")


def test_automatic_messages_are_in_the_customers_language(node, standin, tmp_path):
    shop = Shop(node, standin)
    path = f"{shop.project}/desk"
    translations = {"welcome": {"de": "Hallo", "fr": "Salut", "pt": "Olá", "zh": "你好"},
                    "nobodyAvailable": {"pt-br": "Aguarde"}}
    desk = shop.admin.put(path, {"welcome": "Hello", "nobodyAvailable": "Wait",
                                 "translations": translations})
    for language, texts in [("pt-BR", ["Olá", "Aguarde"]), ("zh-hans", ["你好", "Wait"]),
                            ("it", ["Hello", "Wait"])]:
        assert [each["text"] for each in shop.received(shop.customer(language, "Hi"), 2)] == texts

    refusal = shop.admin.attempt("PUT", path, {"translations": {"welcome": {"de": "x" * 4097}}})
    assert refusal.status == 422 and b"translations.welcome" in refusal.body
    # The order is fixed, because ETags and exports depend on it.
    assert json.dumps(desk["translations"]) == json.dumps(translations)
    assert shop.admin.get(path)["etag"] == desk["etag"]

    [project] = [each for each in admin_json(node, "export")["projects"]
                 if each["botUsername"] == shop.bot]

    def changes():
        file = tmp_path / "import.json"
        file.write_text(json.dumps({"roundhouse": 1, "projects": [project]}))
        return [line for line in admin_json(node, "import", file)["report"] if ": changed" in line]

    assert changes() == []
    del project["desk"]["translations"]["welcome"]["de"]
    assert len(changes()) == 1
    assert shop.admin.get(path)["translations"] == project["desk"]["translations"]
    project["ratings"]["question"] = {"default": "Happy?", "de": "Froh?", "zh": "满意吗？"}
    assert len(changes()) == 1
    del project["ratings"]["question"]["de"]
    assert len(changes()) == 1
    assert changes() == []
