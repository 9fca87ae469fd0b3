"""Programs written with real client libraries run through nginx and three nodes.

Each library runs by polling and by webhook, and so does Roundhouse's own connection to Telegram.
"""

import base64
import contextlib
import json
import os
import pathlib

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.programs import running_program
from driver.standin import StandIn
from driver.waiting import free_ports, pause, wait_until
from load_balancers import Nginx

SCRIPTS = pathlib.Path(__file__).resolve().parents[1] / "support" / "programs"
# The library, how the program gets its updates, and how Roundhouse gets them.
SETUPS = [
    ("aiogram", "polling", "webhook"), ("aiogram", "webhook", "polling"),
    ("ptb", "polling", "polling"), ("ptb", "webhook", "webhook")]


class Shop:
    """A project with its program, and the customers' side of Telegram."""

    def __init__(self, balancer, standin, mode, intake):
        self.standin, self.mode = standin, mode
        self.desk = Desk(
            balancer.cluster, standin, ["Ana"], permissions=("view", "reply"), tls=balancer.tls,
            project={"messagesPerMinute": 0,
                     "botProgram": {"enabled": True, "handoverCommands": ["/agent"]}})
        self.path = f"/api/v1/projects/{self.desk.id}"
        standin.configure(self.desk.bot, rate_limited=False)
        if intake == "polling":
            self.desk.admin.post(f"{self.path}/polling")
        else:
            self.desk.admin.post(f"{self.path}/webhook", {"url": balancer.url + self.desk.path})
        self.log = self.process = None

    def wait(self, what, condition, seconds=30):
        try:
            return wait_until(what, condition, seconds)
        except TimeoutError as error:
            raise AssertionError(f"{error}\n{self.log.read_text()[-3000:]}") from None

    def status(self):
        return self.desk.admin.get(f"{self.path}/bot-program")

    def act(self, user, action, **fields):
        return self.standin.customer_acts(self.desk.bot, user, action, **fields)

    def reply(self, chat, **wanted):
        """Waits for the bot's message that has these fields."""
        return self.wait(f"a reply with {wanted}", lambda: next((
            message for message in self.standin.chat(self.desk.bot, chat)
            if message["from"] == "bot" and wanted.items() <= message.items()), None))

    def answer(self, query):
        return self.wait(
            "an answer", lambda: self.standin.answers(self.desk.bot)[query["query_id"]])

    def received(self, chat):
        """The chat's texts in the order in which the program first saw them."""
        lines = self.log.read_text().split("\n")[:-1]
        messages = [
            json.loads(line.removeprefix("update ")).get("message")
            for line in lines if line.startswith("update {")]
        return list({
            message["message_id"]: message.get("text")
            for message in messages if message and message["chat"]["id"] == chat}.values())


@pytest.fixture(scope="module")
def balancer(module_cluster):
    [port] = free_ports(1)
    cluster = module_cluster(
        nodes=3, start=False, telegram=f"http://127.0.0.1:{port}",
        changes={"hooks": {"allowPrivate": True}})
    balancer = Nginx(cluster)
    balancer.standin = StandIn(port, cluster.directory / "standin.log")
    balancer.standin.command += ["--webhook-ca", str(balancer.folder / "ca.pem")]
    with balancer.standin:
        cluster.start()
        with balancer.running():
            yield balancer


@contextlib.contextmanager
def running(balancer, library, shop, *others, **environment):
    """Runs the library's program for a shop, and for any others that the environment names."""
    log = balancer.folder / f"{library}-{shop.mode}.log"
    authority = str(balancer.folder / "ca.pem")
    with running_program(
            SCRIPTS / f"{library}_shop.py", balancer.url + PROGRAM_PATH, shop.desk.token, log,
            PYTHONPATH=str(balancer.folder), SSL_CERT_FILE=authority, **environment) as process:
        for each in (shop, *others):
            each.log, each.process = log, process
        yield


@pytest.fixture(scope="module")
def shops(balancer):
    # Both libraries take their CA certificates from certifi.
    authority = str(balancer.folder / "ca.pem")
    (balancer.folder / "certifi.py").write_text(f"def where(): return {authority!r}\n")
    shops = {setup[:2]: Shop(balancer, balancer.standin, *setup[1:]) for setup in SETUPS}
    second, ports = shops["aiogram", "webhook"], [str(port) for port in free_ports(2)]
    with (running(balancer, "aiogram", shops["aiogram", "polling"], second,
                  WEBHOOK_BOT_TOKEN=second.desk.token, WEBHOOK_PORT=ports[0]),
          running(balancer, "ptb", shops["ptb", "polling"]),
          running(balancer, "ptb", shops["ptb", "webhook"], WEBHOOK_PORT=ports[1])):
        for shop in shops.values():
            shop.wait("the program connects", lambda s=shop: s.status()["mode"] == s.mode, 120)
        yield shops


@pytest.fixture(params=SETUPS, ids=lambda setup: "-".join(setup[:2]))
def shop(request, shops):
    return shops[request.param[:2]]


def test_a_command_a_button_and_a_payment(shop):
    user = new_user()
    shop.act(user, "send", start="")
    menu = shop.reply(user, text="Welcome")
    assert menu["entities"] == [{"offset": 0, "length": 7, "type": "bold"}]
    press = shop.act(user, "press", message_id=menu["message_id"], data="buy")
    assert shop.answer(press) == {"text": "Good choice"}
    invoice = shop.reply(user, kind="invoice")
    assert "reply_markup" not in shop.reply(user, text="Welcome")
    assert shop.answer(shop.act(user, "pay", message_id=invoice["message_id"])) == {"ok": True}
    shop.reply(user, text="Paid order-1")

    ana = shop.desk.browser("Ana")
    [session] = [
        each for each in ana.get("/api/v1/sessions", state="bot", fresh=1)["items"]
        if each["customer"]["id"] == str(user)]
    shop.wait("the history has the bot's messages", lambda: {"Welcome", "Paid order-1"} <= {
        item.get("text") for item in ana.history(session["id"]) if item["from"] == "bot"})


def test_a_file_each_way(shop):
    user, content = new_user(), os.urandom(100_000)
    shop.act(user, "send", kind="document", bytes=base64.b64encode(content).decode())
    sent = shop.reply(user, kind="document", file_name="reversed.bin")
    url, token = shop.standin.url, shop.desk.token
    path = BotApi(url, token).call("getFile", file_id=sent["file_id"])["file_path"]
    assert request(url, "GET", f"/file/bot{token}/{path}").body == content[::-1]


def test_a_group_message_and_an_inline_query(shop):
    user = new_user()
    shop.act(user, "send", group=-user, text="Hello, all")
    shop.reply(-user, text="Echo: Hello, all")
    [result] = shop.answer(shop.act(user, "inline_query", query="oolong"))["results"]
    assert result["title"] == "oolong"


def test_the_program_misses_what_is_written_to_a_person(shop):
    user = new_user()
    shop.act(user, "send", text="Before")
    shop.reply(user, text="Echo: Before")
    shop.act(user, "send", text="/agent")
    shop.act(user, "send", text="For Ana")
    shop.wait("a person has the message", lambda: (
        (session := shop.desk.session_of(user)) and session["lastMessage"]["text"] == "For Ana"))
    ana, session = shop.desk.browser("Ana"), shop.desk.session_of(user)
    for verb in ("claim", "return-to-bot"):
        session = ana.act(session, verb)
    shop.reply(user, text="Back: returned")
    shop.act(user, "send", text="After")
    shop.reply(user, text="Echo: After")
    assert shop.received(user) == ["Before", "After"]


def test_a_handover_ends_a_conversation_handlers_question(shops):
    shop, user = shops["ptb", "polling"], new_user()
    shop.act(user, "send", text="Order")
    shop.reply(user, text="Your address?")
    shop.act(user, "send", text="/agent")
    session = shop.wait("the chat waits for a person", lambda: (
        (found := shop.desk.session_of(user)) and found["state"] == "unassigned" and found))
    for verb in ("claim", "return-to-bot"):
        session = shop.desk.browser("Ana").act(session, verb)
    shop.act(user, "send", text="Thanks, bye")
    shop.reply(user, text="Echo: Thanks, bye")


def test_the_programs_continue_after_the_setting_was_off(shops):
    pollers = [shop for shop in shops.values() if shop.mode == "polling"]
    for shop in pollers:
        shop.desk.admin.put(shop.path, {"botProgram": {"enabled": False}})
    for shop in pollers:
        shop.wait("the program is refused", lambda s=shop: "turned off" in s.log.read_text())
        shop.desk.admin.put(shop.path, {"botProgram": {"enabled": True}})
        shop.desk.wait_known()
    for shop in pollers:
        user = new_user()
        shop.act(user, "send", text="Still there?")
        shop.reply(user, text="Echo: Still there?")


def test_no_update_is_lost_or_reordered_when_the_leader_is_killed(balancer, shops):
    chats = [(shop, new_user()) for shop in shops.values() for _ in range(2)]
    texts = [f"Message {number}" for number in range(24)]
    leader = balancer.cluster.wait_leader()
    for number, text in enumerate(texts):
        for shop, user in chats:
            shop.act(user, "send", text=text)
        if number == len(texts) // 3:
            leader.kill()
        pause(0.1)
    for shop, user in chats:
        shop.wait("the last message arrives", lambda s=shop, u=user: texts[-1] in s.received(u), 90)
        assert shop.received(user) == texts
        shop.reply(user, text=f"Echo: {texts[-1]}")

    balancer.cluster.settle()
    logs = [balancer.log, *(node.log for node in balancer.cluster.nodes)]
    for shop in shops.values():
        shop.wait("the backlog is empty", lambda s=shop: s.status()["backlog"]["updates"] == 0)
        assert shop.process.poll() is None
        assert not any(shop.desk.token.partition(":")[2] in log.read_text() for log in logs)
