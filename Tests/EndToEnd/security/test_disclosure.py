"""What agents, read-only tokens, a translation service and a bot program do not get to see."""

import json

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.api import Api
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.translation import NODE_SETTINGS, FakeTranslator
from driver.waiting import wait_until

V1 = "/api/v1"


class Shop(Desk):
    """A project with a bot program that the test plays."""

    def __init__(self, cluster, standin, **settings):
        super().__init__(cluster, standin, ["Ana"], {"botProgram": {"enabled": True}, **settings},
                         permissions=("view", "reply"))
        self.fake_telegram, self.url = standin, f"{V1}/projects/{self.id}"
        self.program = BotApi(cluster[1].url + PROGRAM_PATH, self.token)
        self.user = new_user()
        self.sender = {"id": self.user, "is_bot": False, "first_name": "Marta"}

    def send(self, kind, content):
        assert self.post_update(telegram.update(new_update_id(), kind, content)).status == 200

    def message(self, number, **fields):
        return {"message_id": number, "date": 0, "from": self.sender,
                "chat": {"id": self.user, "type": "private"}, **fields}

    def says(self, text, **fields):
        """The customer writes a message that Telegram knows too. Returns its ID."""
        number = self.fake_telegram.customer_writes(self.bot, self.user, text)["message_id"]
        self.send("message", self.message(number, text=text, **fields))
        return number

    def session(self):
        return self.admin.get(f"{self.url}/customers/{self.user}/summary", fresh=1)["session"]

    def history(self):
        return self.admin.history(self.session()["id"])

    def search(self, text):
        return self.admin.get(f"{V1}/search", text=text, status="bot", project=self.id)["items"]

    def translate(self, ordinals, **fields):
        results = self.admin.post(f"{V1}/sessions/{self.session()['id']}/translations", {
            "languages": ["de"], "ordinals": ordinals, **fields})["translations"]
        return [result["state"] for result in results]


@pytest.fixture(scope="module")
def node(module_cluster, standin):
    return module_cluster(1, telegram=standin.url, changes=NODE_SETTINGS)


@pytest.mark.parametrize("method", ["deleteMessage", "deleteMessages"])
def test_a_deleted_message_leaves_previews_search_quotes_and_translations(node, standin, method):
    shop, service = Shop(node, standin), FakeTranslator(standin)
    shop.admin.put(f"{shop.url}/translation", service.settings())
    secret = shop.says("Password hunter2")
    shop.send("edited_message", shop.message(secret, text="My password hunter2"))
    shop.says("Correct?", reply_to_message=shop.message(secret), quote={"text": "hunter2"})
    last = shop.says("Again hunter2")
    wait_until("all are indexed", lambda: len(shop.search("hunter2")) == 4)

    if method == "deleteMessages":
        shop.program.call(method, chat_id=shop.user, message_ids=[secret, last])
    else:
        for number in (secret, last):
            shop.program.call(method, chat_id=shop.user, message_id=number)
    wait_until("the preview is empty", lambda: shop.session()["lastMessage"]["text"] == "")
    assert shop.search("hunter2") == []
    for text in ("correct", "Marta"):
        [found] = shop.search(text)
        assert "hunter2" not in json.dumps(found)
    telling = [item for item in shop.history() if "hunter2" in json.dumps(item)]
    assert [item.get("deleted") for item in telling] == [True] * 3

    ordinals = [item["ordinal"] for item in telling]
    assert shop.translate(ordinals) == ["hidden"] * 3
    assert service.texts() == []
    assert shop.translate(ordinals, revealed=ordinals[:1]) == ["translated", "hidden", "hidden"]
    assert len(service.texts()) == 1


def test_a_message_that_moderation_hides_is_translated_only_once_revealed(node, standin):
    shop, service = Shop(node, standin), FakeTranslator(standin)
    shop.admin.put(f"{shop.url}/translation", service.settings())
    shop.admin.put(f"{shop.url}/moderation", {"rules": [
        {"text": "password", "match": "word", "direction": "in", "action": "confirm"}]})
    shop.says("My password")
    harmless = shop.says("Good morning")
    shop.send("edited_message", shop.message(harmless, text="New password"))
    ordinals = [item["ordinal"] for item in shop.history() if item["from"] == "customer"]
    assert shop.translate(ordinals) == ["hidden", "translated", "hidden"]
    assert service.texts() == ["Good morning"]
    assert shop.translate(ordinals, revealed=ordinals) == ["translated"] * 3
    assert shop.admin.attempt("POST", f"{V1}/sessions/{shop.session()['id']}/translations", {
        "languages": ["de"], "ordinals": ordinals[:1], "revealed": ordinals[1:]}).status == 422


@pytest.mark.quick
def test_a_token_without_manage_sees_only_the_hosts_of_urls(node, standin):
    shop = Shop(node, standin)
    url = f"{standin.url}/s3cret"
    shop.program.call("setWebhook", url=f"{url}?key=s3cret")
    BotApi(standin.url, shop.token).call("setWebhook", url=f"{url}/{shop.token}")
    hook = shop.admin.post(f"{shop.url}/hooks", {
        "url": f"{url}-old", "events": ["session.completed"], "enabled": False})["id"]
    shop.admin.put(f"{V1}/hooks/{hook}", {"url": f"{standin.url}?key=s3cret"})
    shop.admin.put(f"{shop.url}/translation", {"service": "libretranslate", "url": url})

    def reader(*scopes):
        token = shop.admin.post(f"{V1}/tokens", {"name": "Tool", "scopes": scopes})["token"]
        return lambda path: Api(node[1].url).attempt(
            "GET", path, None, {"Authorization": f"Bearer {token}"})

    read, manage = reader("read", "sessions"), reader("read", "manage")
    parts = ("bot-program", "webhook", "checkup", "hooks", "translation")
    for path in [*(f"{shop.url}/{part}" for part in parts), f"{V1}/hooks/{hook}",
                 f"{V1}/audit?project={shop.id}", f"{V1}/audit?project={shop.id}&format=csv"]:
        shown, whole = read(path).body.decode(), manage(path).body.decode()
        assert "s3cret" not in shown and standin.url in shown, path
        assert "s3cret" in whole and shop.token not in whole, path
    assert read(f"{shop.url}/bot-program").json()["webhookUrl"] == standin.url
    # A shortened URL that is written back must not replace the real one.
    for path in (f"{V1}/hooks/{hook}", f"{shop.url}/translation"):
        assert shop.admin.attempt("PUT", path, {"url": read(path).json()["url"]}).status == 422


def test_a_handovers_message_is_in_no_pin_and_no_result(node, standin):
    shop = Shop(node, standin)
    known = shop.says("Hello")
    shop.program.call("requestAgent", chat_id=shop.user)
    secret = shop.says("hunter2")
    session = shop.session()
    shop.admin.act(session, "return-to-bot")
    pinned = {known: "Hello", secret: "hunter2"}
    for number, text in pinned.items():
        shop.send("message", shop.message(
            new_update_id(), pinned_message=shop.message(number, text=text)))
    assert [update["message"]["pinned_message"] for update in shop.program.poll()] == [
        shop.message(known, text="Hello"), shop.message(secret)]

    def reply_to(number):
        return shop.program.call(
            "sendMessage", chat_id=shop.user, text="Noted", reply_parameters={"message_id": number})

    assert reply_to(secret)["reply_to_message"].keys() == {"message_id", "date", "chat", "from"}
    own = reply_to(known)
    assert own["reply_to_message"]["text"] == "Hello"
    assert reply_to(own["message_id"])["reply_to_message"]["text"] == "Noted"


def test_the_program_gets_a_limited_customer_within_the_limit_and_a_blocked_ones_payment(
        node, standin):
    shop = Shop(node, standin, messagesPerMinute=3)
    number = shop.says("Hello")
    for count in range(6):
        shop.send("edited_message", shop.message(number, text=f"Edit {count}"))
    shop.admin.post(f"{shop.url}/customers/{shop.user}/block", {"blocked": True})
    payment = {"currency": "XTR", "total_amount": 5, "invoice_payload": "order"}
    shop.send("callback_query", {
        "id": "1", "from": shop.sender, "message": shop.message(number), "data": "buy"})
    shop.send("inline_query", {"id": "2", "from": shop.sender, "query": "tea"})
    shop.send("pre_checkout_query", {"id": "3", "from": shop.sender, **payment})
    shop.send("message", shop.message(number + 1, successful_payment=payment))
    *earlier, paid = shop.program.poll()
    assert [list(update)[1] for update in earlier] == ["message"] + ["edited_message"] * 3
    assert paid["message"]["successful_payment"] == payment


def test_a_password_in_the_login_field_is_not_logged(new_cluster):
    cluster = new_cluster(nodes=1)
    node = cluster[1]
    node.wait_logged("created the first administrator")
    for login in (f"admin{cluster.admin_password}", "admin"):
        body = {"login": login, "password": "wrong password"}
        assert Api(node.url).attempt("POST", f"{V1}/sign-in", body).status == 401
    cluster.settle()
    lines = [line for line in node.log.read_text().splitlines() if "sign-in rejected" in line]
    assert [json.loads(line)["login"] for line in lines] == ["", "admin"]
